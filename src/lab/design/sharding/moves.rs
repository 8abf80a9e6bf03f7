//! The headline and the meters of the keys that a change moves. They are hidden while a class is predicting their number.

use netsplit_shards::headline::Headline;
use netsplit_shards::moves::{self, Alternative, Meters, Moves};

use super::actions::can_change_membership;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

/// `None` unless the last change may be shown. No single node knows where all keys are.
pub fn shown(workspace: &Workspace, side: Side) -> Option<&Moves> {
    let run = &workspace.runs[side];
    (run.moves.change.is_some() && workspace.shows_results(side)).then_some(&run.moves)
}

pub fn headline(workspace: &Workspace, side: Side) -> Option<Headline> {
    moves::headline(shown(workspace, side)?, &workspace.runs[side].map_names())
}

/// `None` unless a change is recent, and while the throughput meter needs the room. In a comparison, each run has a row.
pub fn meters(workspace: &Workspace) -> Option<Meters> {
    let of = |side: Side| {
        let run = &workspace.runs[side];
        Meters::of(shown(workspace, side)?, &run.map_names(), &run.scheme()?)
    };
    let own = of(Side::A).filter(|_| !workspace.shows_load())?;
    if workspace.runs.is_comparing() { own.beside(of(Side::B)?) } else { Some(own) }
}

/// The scheme that the last join or leave was compared with, while the lab offers to replay the run with it.
pub fn scheme_to_try(workspace: &Workspace) -> Option<Alternative> {
    let change = shown(workspace, Side::A)?.change.as_ref()?;
    let may_try = workspace.page.has_tools()
        && !workspace.runs.is_comparing()
        && can_change_membership(workspace, Side::A);
    change
        .alternative
        .filter(|_| may_try && !workspace.shows_load() && change.is_last_step)
        .map(|(scheme, _)| scheme)
}
