//! An assignment that is a puzzle: its diagram, and the student's card.

use std::cell::RefCell;

use netsplit_content::diagram::DiagramPlayer;
use netsplit_content::{Performer, Press};
use netsplit_gradebook::assignment::puzzles;
use netsplit_scenario::link::decode;
use netsplit_scenes_page::{Reaction, Staged};

use super::{student, texts};
use crate::state::widgets::buttons::press;
use crate::state::widgets::prelude::*;

pub(super) fn view(lab: &Lab, name: &str, handle: &Handle) -> Html {
    let (run, opening) = lab.teach.assignments.puzzle_run(&lab.workspace);
    html! {
        <div class="puzzle-and-card">
            <Diagram handle={handle.clone()} name={name.to_owned()} run={run.map(str::to_owned)} {opening} />
            { student::card(lab, handle) }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    handle: Handle,
    name: String,
    /// It is loaded only when `opening` changes.
    run: Option<String>,
    opening: u32,
}

#[component]
fn Diagram(Props { handle, name, run, opening }: &Props) -> Html {
    let redraw = use_force_update();
    let loaded = use_memo((name.clone(), *opening), |(name, _)| {
        let puzzle = puzzles::open(name)?;
        let edited = run.as_ref().and_then(|run| puzzle.play(&decode(run).ok()?.scenario));
        Ok::<_, String>((RefCell::new(edited.unwrap_or_else(|| puzzle.start().clone())), puzzle.introduction))
    });
    let report = {
        let handle = handle.clone();
        move |player: &DiagramPlayer| {
            let link = player.link().unwrap_or_default();
            handle.act(move |lab, _| lab.teach.assignments.set_puzzle_run(&mut lab.workspace, &link));
        }
    };
    use_effect_with((name.clone(), *opening), {
        let (loaded, report) = (loaded.clone(), report.clone());
        move |_| loaded.iter().for_each(|(player, _)| report(&player.borrow()))
    });
    let (player, introduction) = match &*loaded {
        Ok((player, introduction)) => (player.borrow(), introduction.clone()),
        Err(why) => return html! { <p role="alert">{ texts::cant_open(why) }</p> },
    };
    let edit = {
        let loaded = loaded.clone();
        Callback::from(move |press: Press| {
            for (player, _) in loaded.iter() {
                player.borrow_mut().press(press);
                let edited = player.borrow().clone();
                report(&edited);
            }
        })
    };
    let input = {
        let (loaded, edit) = (loaded.clone(), edit.clone());
        Callback::from(move |input| {
            let reaction =
                loaded.iter().next().map(|(player, _)| player.borrow_mut().react(input, &mut None));
            match reaction {
                Some(Reaction::Press(press)) => edit.emit(press),
                _ => redraw.force_update(),
            }
        })
    };
    let dialogue = player.dialogue();
    html! {
        <section class="puzzle" id="puzzle" tabindex="-1">
            <h1>{ dialogue.scene.title.clone() }</h1>
            <p>{ introduction }</p>
            { player.stage(false, Callback::noop(), input) }
            // The scene's own caption for a solved puzzle would write the student's explanation for them.
            <p class="puzzle-task">{ dialogue.render(&dialogue.current_beat().ask) }</p>
            <p class="exports">
                <button type="button" data-control="puzzle-undo" disabled={!player.can_undo()} onclick={edit.reform(|_| Press::Undo)}>{ texts::UNDO }</button>
                { press("puzzle-restart", texts::START_OVER, handle.press(|lab, _| lab.teach.assignments.restart_puzzle(&mut lab.workspace))) }
            </p>
        </section>
    }
}
