//! A guided scene as one part of a scene's page, in a frame. That page shows the steps and the end card, and
//! stores the reader's place and prediction.
//! `static/scripts/site/part.js` is the other end of the message channel.

use gloo::events::EventListener;
use gloo::utils::window;
use netsplit_content::Press;
use netsplit_lab::Route;
use netsplit_lab::state::page::site_address;
use netsplit_lab::teach::guided::column::lab_route;
use netsplit_lab::teach::guided::steps::can_go_back;
use wasm_bindgen::JsCast;
use web_sys::{MessageEvent, Window};

use super::{column, texts};
use crate::state::widgets::prelude::*;

/// Reports the step to the scene's page and takes its commands. At the end of the scene, it draws the last two buttons.
#[component]
pub(super) fn Part(HandleProps { handle }: &HandleProps) -> Html {
    // Reports wait for the stored place, which they would overwrite.
    let is_resumed = use_state_eq(|| false);
    use_effect_with((), {
        let (handle, is_resumed) = (handle.clone(), is_resumed.setter());
        move |()| {
            let listener = commands(handle, is_resumed);
            tell("ready");
            move || drop(listener)
        }
    });
    let lab = &*handle.read();
    let current = lab.teach.guided.current(&lab.workspace).filter(|_| *is_resumed);
    let dialogue = current.map(|(scene, guide)| guide.dialogue(scene));
    let step = dialogue.as_ref().map(|dialogue| {
        format!("step {} {} {}", dialogue.beat + 1, dialogue.scene.beats.len(), can_go_back(&lab.workspace))
    });
    let prediction = dialogue.as_ref().map(|dialogue| format!("prediction {}", dialogue.prediction()));
    let version = (*is_resumed && !lab.is_holding()).then(|| lab.teach.guided.place_version(&lab.workspace));
    use_effect_with(version, {
        let handle = handle.clone();
        move |version| {
            let lab = handle.read();
            if let Some(place) = version.as_ref().and_then(|_| lab.teach.guided.place(&lab.workspace)) {
                tell(&format!("place {place}"));
            }
        }
    });
    use_effect_with([prediction, step], |messages| messages.iter().flatten().for_each(|text| tell(text)));
    html! {
        if let Some(dialogue) = dialogue.filter(|dialogue| dialogue.is_over()) {
            if !column::leads_to_lab(&dialogue) {
                <a class="button" data-control="open-in-lab" href={site_address(&run_path(lab))}>{ texts::OPEN_IN_LAB }</a>
            }
            <button type="button" class="primary" data-control="takeaway" onclick={handle.press(|lab, _| show_takeaway(lab))}>{ texts::SHOW_TAKEAWAY }</button>
        }
    }
}

/// The address of the scene's run in the lab, relative to the site's root.
pub(super) fn run_path(lab: &Lab) -> String {
    let asked = lab
        .teach
        .guided
        .current(&lab.workspace)
        .and_then(|(scene, guide)| lab_route(scene, guide, lab.run(Side::A)));
    format!("lab/{}", asked.or_else(|| lab.workspace.own_route().ok()).unwrap_or(Route::Lab).print())
}

fn show_takeaway(lab: &Lab) {
    tell(&format!("end {}", run_path(lab)));
}

fn scene_page() -> Option<Window> {
    window().parent().ok().flatten()
}

fn tell(message: &str) {
    if let Some(page) = scene_page() {
        // Post to any origin, because the single-file build has none. Fails only for an invalid origin.
        let _ = page.post_message(&message.into(), "*");
    }
}

fn commands(handle: Handle, is_resumed: UseStateSetter<bool>) -> EventListener {
    EventListener::new(&window(), "message", move |event| {
        let message: &MessageEvent = event.unchecked_ref();
        let is_own = message.source().map(JsCast::unchecked_into) == scene_page();
        let text = message.data().as_string().filter(|_| is_own).unwrap_or_default();
        match text.split(' ').collect::<Vec<_>>()[..] {
            ["previous-step"] => handle.act(|lab, _| lab.teach.guided.previous_step(&mut lab.workspace)),
            ["start-over"] => handle.act(|lab, _| lab.teach.guided.start_over(&mut lab.workspace)),
            ["next-step"] => handle.act(|lab, _| next_step(lab)),
            ["resume", is_revisit, was_at_end, place] => {
                let (is_revisit, was_at_end) = (is_revisit == "true", was_at_end == "true");
                let place = place.to_owned();
                handle.act(move |lab, _| {
                    lab.teach.guided.resume(&mut lab.workspace, &place, is_revisit);
                    let current = lab.teach.guided.current(&lab.workspace);
                    if was_at_end && current.is_some_and(|(scene, guide)| guide.dialogue(scene).is_over()) {
                        show_takeaway(lab);
                    }
                });
                is_resumed.set(true);
            }
            _ => {}
        }
    })
}

fn next_step(lab: &mut Lab) {
    let Some((scene, guide)) = lab.teach.guided.current(&lab.workspace) else { return };
    let press = {
        let dialogue = guide.dialogue(scene);
        let buttons = dialogue.buttons(Vec::new());
        if dialogue.is_finished(&buttons) { Some(Press::Next) } else { dialogue.next_press(&buttons) }
    };
    match press {
        Some(Press::Next) => show_takeaway(lab),
        Some(press) => lab.press_scene_button(press),
        None => {}
    }
}
