//! The sentences that [load on demand](crate::state::on_demand): those about shards, and those about the load.

use super::{Status, health, load, moves, scans};
use crate::state::on_demand::OnDemand;
use crate::state::run::Run;

pub(super) struct Code {
    pub(super) outage: fn(&Run) -> Option<Status>,
    pub(super) at_risk: fn(&Run) -> Option<Status>,
    pub(super) layout: fn(&Run) -> Option<Status>,
    pub(super) moves: fn(&Run) -> Option<Status>,
    pub(super) scans: fn(&Run) -> Option<String>,
    pub(super) explain_load: fn(&mut Run, Option<&Status>) -> Option<Status>,
}

pub(super) static SHARDING: OnDemand<Code> = OnDemand::new(&CODE);

static CODE: Code = Code {
    outage: health::outage,
    at_risk: health::at_risk,
    layout: health::layout,
    moves: moves::status,
    scans: scans::sentence,
    explain_load: load::explain,
};

pub(crate) fn provide() {
    SHARDING.provide(&CODE);
}
