//! Searches for the fewest edits that solve a puzzle, which is its par. The search has the reader's handles and menus.

use netsplit_diagram::edit::Choice;

use crate::diagram::DiagramPlayer;
use crate::diagram::validate::edits;
use crate::dialogue::Press;
use crate::player::playthrough::Performer;

/// No puzzle may need more edits than this, because each further edit multiplies the search's time by about fifty.
const MOST_EDITS: usize = 3;

/// One of the shortest sequences of edits that meet the goal.
pub(super) fn shortest(player: &DiagramPlayer) -> Option<Vec<Press>> {
    (1..=MOST_EDITS).find_map(|count| solve(player, count, &mut Vec::new()))
}

/// `seen` has the hashes of the runs that were already searched with this many edits left.
fn solve(player: &DiagramPlayer, count: usize, seen: &mut Vec<(usize, u64)>) -> Option<Vec<Press>> {
    // A single edit is cheap, so it gets a finer search.
    let steps = if seen.is_empty() && count == 1 { 48 } else { 8 };
    edits(player, steps).into_iter().find_map(|press| {
        let mut next = player.clone();
        if !next.edit(press) || seen.contains(&(count, next.hash())) {
            return None;
        }
        next.check_goal();
        if count > 1 {
            seen.push((count, next.hash()));
        }
        let rest = if count > 1 {
            solve(&next, count - 1, seen)?
        } else {
            (!next.dialogue().waits).then(Vec::new)?
        };
        Some([vec![press], rest].concat())
    })
}

/// The moves as they are written in a scene's file.
pub(super) fn as_toml(presses: &[Press]) -> String {
    let written = presses.iter().filter_map(|press| match *press {
        Press::Move(handle, to) => Some(format!("{{ handle = {}, to_ms = {} }}", handle + 1, to.as_ms())),
        Press::Edit(arrow, choice) => {
            Some(format!("{{ arrow = {}, choice = {:?} }}", arrow + 1, Choice::ALL[choice].id()))
        }
        _ => None,
    });
    format!("[{}]", written.collect::<Vec<_>>().join(", "))
}
