//! What the lab shows of the keys that a change moves. A class that is asked to predict their number sees none of it.

use netsplit_shards::headline::Headline;
use netsplit_shards::moves::{self, Moves};

use crate::run::side::Side;
use crate::workspace::Workspace;

/// `None` unless the last change may be shown. No single node knows where all keys are.
pub fn shown(workspace: &Workspace, side: Side) -> Option<&Moves> {
    let run = &workspace.runs[side];
    (run.moves.change.is_some() && workspace.shows_results(side) && !run.is_guided).then_some(&run.moves)
}

pub fn headline(workspace: &Workspace, side: Side) -> Option<Headline> {
    moves::headline(shown(workspace, side)?, &workspace.runs[side].names)
}
