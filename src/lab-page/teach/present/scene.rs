//! A scene in a presentation. A drawn scene has its own page, so it plays in an iframe to keep the presentation in full
//! screen. `static/scripts/wall.js` is the other end of the message channel.

use gloo::events::EventListener;
use gloo::utils::window;
use netsplit_lab::teach::present::list::{self, Kind};
use wasm_bindgen::JsCast;
use web_sys::{Element, MessageEvent, Window};

use crate::state::widgets::prelude::*;

pub(super) fn frame(lab: &Lab, handle: &Handle) -> Html {
    match lab.teach.present.kind() {
        // Changing the iframe's address would add an entry to the browser's history.
        Kind::Scene(_) => {
            html! { <div class="wall-scene"><Frame key={lab.teach.present.entries_shown()} handle={handle.clone()} /></div> }
        }
        _ => Html::default(),
    }
}

#[component]
fn Frame(HandleProps { handle }: &HandleProps) -> Html {
    let (frame, sent) = (use_node_ref(), use_mut_ref(|| 0));
    use_effect_with((), {
        let (frame, handle) = (frame.clone(), handle.clone());
        move |()| {
            let listener = EventListener::new(&window(), "message", move |event| {
                let message: &MessageEvent = event.unchecked_ref();
                let is_own = message.source().map(JsCast::unchecked_into) == scene_window(&frame);
                let Some(word) = message.data().as_string().filter(|_| is_own) else { return };
                match action_for(&word) {
                    Some(what) => handle.act(what),
                    None => handle.act(move |lab, _| {
                        lab.teach.present.show_as_guided(&mut lab.workspace, &mut lab.teach.guided, &word);
                    }),
                }
            });
            move || drop(listener)
        }
    });
    let lab = handle.read();
    use_effect_with(lab.teach.present.showing().scene_keys.clone(), {
        let frame = frame.clone();
        move |keys| {
            let Some(scene_window) = scene_window(&frame) else { return };
            for key in keys.iter().skip(sent.replace(keys.len())) {
                // Post to any origin, because the single-file build has none. Fails only for an invalid origin.
                let _ = scene_window.post_message(&(*key).into(), "*");
            }
        }
    });
    let Some(slide) = lab.teach.present.entry() else { return Html::default() };
    html! { <iframe ref={frame} name="netsplit-wall" title={slide.title.clone()} src={list::address(slide)} /> }
}

fn scene_window(frame: &NodeRef) -> Option<Window> {
    let window = js_sys::Reflect::get(&frame.cast::<Element>()?.into(), &"contentWindow".into()).ok()?;
    (!window.is_null()).then(|| window.unchecked_into())
}

fn action_for(word: &str) -> Option<fn(&mut Lab, Side)> {
    Some(match word {
        "ready" => |lab, _| lab.teach.present.on_scene_loaded(&mut lab.workspace, &mut lab.teach.guided),
        "through" => |lab, _| lab.teach.present.set_scene_finished(true),
        "playing" => |lab, _| lab.teach.present.set_scene_finished(false),
        "begun" => |lab, _| lab.teach.present.set_scene_begun(true),
        "at-start" => |lab, _| lab.teach.present.set_scene_begun(false),
        "PageDown" => |lab, _| lab.advance_slide(),
        "PageUp" => |lab, _| lab.rewind_slide(),
        "s" => super::share_by_key,
        "F5" => |lab, _| lab.teach.present.restart_entry(&mut lab.workspace, &mut lab.teach.guided),
        "Escape" => |lab, _| lab.teach.present.leave(&mut lab.workspace),
        "b" | "B" | "." => |lab, _| lab.teach.present.toggle_black(&mut lab.workspace),
        _ => return None,
    })
}
