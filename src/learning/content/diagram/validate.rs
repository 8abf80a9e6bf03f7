//! Plays a diagram scene while it is packed. A goal must be unmet at first, its solution must meet it, and the claims that
//! follow must hold wherever else it is met.

use std::rc::Rc;

use netsplit_diagram::edit::Choice;
use netsplit_scenario::Problem;
use netsplit_scenario::format::tree::Tree;
use netsplit_sim::time::{Span, Time};

use super::{DiagramPlayer, texts};
use crate::dialogue::Press;
use crate::player::bundle::COURSE;
use crate::player::playthrough::Performer;
use crate::scene::{Cue, Scene};

/// Each handle is tried at this many equal steps of its range.
const POSITIONS: u64 = 24;

pub(crate) fn scene(scene: &Scene, tree: &Tree) -> Result<(), Vec<Problem>> {
    let played = DiagramPlayer::start(Rc::new(scene.clone()), &COURSE).and_then(|player| play(player, None));
    played.map_err(|mut problems| {
        for problem in &mut problems {
            if !["beats", "diagram"].iter().any(|own| problem.field.starts_with(own)) {
                problem.field = format!("run.{}", problem.field);
            }
            problem.line = problem.line.or_else(|| tree.line_of(&problem.field));
        }
        problems
    })
}

/// Plays on by the stored solutions. With `detour`, the reader has met a goal in another way, which matters only until a new run begins.
fn play(mut player: DiagramPlayer, detour: Option<&str>) -> Result<(), Vec<Problem>> {
    let first = player.dialogue().beat;
    loop {
        player.settle();
        let (index, beat) = (player.dialogue().beat, player.dialogue().current_beat().clone());
        if detour.is_some() && index > first && (beat.again || beat.change.is_some()) {
            return Ok(());
        }
        let problem = |field: &str, message: &str| {
            vec![Problem::at(
                format!("beats[{}]{field}", index + 1),
                [message, detour.unwrap_or_default()].concat(),
            )]
        };
        if !player.problems.is_empty() {
            return Err(player.problems);
        }
        if player.dialogue().waits {
            match &beat.cue {
                Cue::Goal(goal) if player.dialogue().holds(goal) => {
                    return Err(problem(".goal", texts::MET_AT_START));
                }
                Cue::Goal(_) => solve(&mut player, detour.is_none(), &problem)?,
                Cue::Bet(_) => _ = player.press(Press::Answer(0)),
                _ => _ = player.press(Press::Go),
            }
            continue;
        }
        if !matches!(beat.cue, Cue::Last | Cue::Press(_) | Cue::Bet(_) | Cue::Goal(_)) {
            return Err(problem("", texts::UNSUPPORTED_CUE));
        }
        check_end(&player).map_err(|(field, message)| problem(&field, &message))?;
        if let Some(index) = player.missing_highlight().filter(|_| detour.is_none()) {
            return Err(problem(&format!(".diagram.highlight[{}]", index + 1), texts::NOT_IN_RUN));
        }
        // A puzzle has too many handles to try at every build, so the tests try them.
        if detour.is_none() && !matches!(beat.cue, Cue::Goal(_)) && !player.setup().is_puzzle {
            explore(&player)?;
        }
        if !player.press(Press::Go) {
            return Ok(());
        }
    }
}

/// Checks the captions and claims of a beat that has ended.
fn check_end(player: &DiagramPlayer) -> Result<(), (String, String)> {
    let dialogue = player.dialogue();
    let beat = dialogue.current_beat();
    if let Some(index) = beat.claims.iter().position(|claim| !dialogue.holds(claim)) {
        return Err((format!(".claims[{}]", index + 1), texts::FALSE_CLAIM.to_owned()));
    }
    if !beat.say.iter().any(|caption| caption.when.as_ref().is_none_or(|when| dialogue.holds(when))) {
        return Err((".say".to_owned(), texts::NO_CAPTION.to_owned()));
    }
    if dialogue
        .render_phrases(dialogue.text())
        .iter()
        .any(|phrase| phrase.text == "…" && !phrase.measures.is_empty())
    {
        return Err((".say".to_owned(), texts::not_measured(dialogue.sentence())));
    }
    let right = dialogue.answers().iter().filter(|answer| dialogue.holds(&answer.right));
    if beat.reveals_bet() && !dialogue.right_answer().is_some_and(|named| right.eq([named])) {
        return Err((".say".to_owned(), texts::ONE_RIGHT_ANSWER.to_owned()));
    }
    Ok(())
}

fn solve(
    player: &mut DiagramPlayer,
    explores: bool,
    problem: &dyn Fn(&str, &str) -> Vec<Problem>,
) -> Result<(), Vec<Problem>> {
    let start = player.clone();
    for (press, number) in start.setup().solution.iter().zip(1..) {
        if !player.edit(*press) {
            return Err(problem(&format!(".diagram.solution[{number}]"), texts::CANT_BE_DONE));
        }
    }
    player.check_goal();
    player.extend_chart();
    if player.dialogue().waits {
        return Err(problem(".goal", texts::NOT_SOLVED));
    }
    if !explores || start.setup().is_puzzle {
        return Ok(());
    }
    let is_missing = |index: &usize| [&start, &*player].iter().all(|one| one.grips()[*index].is_none());
    if let Some(index) = (0..start.setup().handles.len()).find(is_missing) {
        return Err(problem(&format!(".diagram.handles[{}]", index + 1), texts::NOT_IN_RUN));
    }
    if let Some(index) = (0..start.setup().arrows.len())
        .find(|index| [&start, &*player].iter().all(|one| one.menus()[*index].is_none()))
    {
        return Err(problem(&format!(".diagram.arrows[{}]", index + 1), texts::NOT_IN_RUN));
    }
    // The stored solution comes first, so that a plain mistake isn't reported as one of a detour.
    play(player.clone(), Some(""))?;
    [&start, &*player].into_iter().try_for_each(explore)
}

/// Tries every single edit, and plays on from those that meet the goal, if the beat has one.
fn explore(player: &DiagramPlayer) -> Result<(), Vec<Problem>> {
    for press in edits(player, POSITIONS) {
        let detour = match press {
            Press::Move(handle, at) => texts::with_handle(handle + 1, at.as_ms()),
            Press::Edit(arrow, choice) => texts::with_arrow(arrow + 1, Choice::ALL[choice].id()),
            _ => continue,
        };
        let mut other = player.clone();
        let is_possible = other.edit(press);
        other.check_goal();
        if is_possible && !other.dialogue().waits {
            play(other, Some(&detour))?;
        }
    }
    Ok(())
}

/// Every single edit, with each handle at this many equal steps of its range, rounded to milliseconds.
pub(super) fn edits(player: &DiagramPlayer, steps: u64) -> Vec<Press> {
    let mut edits = Vec::new();
    for index in 0..player.menus().len() {
        edits.extend((0..Choice::ALL.len()).map(|choice| Press::Edit(index, choice)));
    }
    for (index, grip) in player.grips().iter().enumerate() {
        let Some((from, to)) = grip.as_ref().map(|grip| grip.range) else { continue };
        let ms = Span::from_ms(1).0;
        let positions = (0..=steps).map(|step| Time((from.0 + to.since(from).0 * step / steps) / ms * ms));
        edits.extend(positions.map(|at| Press::Move(index, at)));
    }
    edits
}
