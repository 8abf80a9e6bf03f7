//! The parts of the meters that [load on demand](crate::state::on_demand): the shards' rows, and the throughput meter.

use netsplit_scenario::metrics::meters::Window;

use super::numbers::Headline;
use super::shards::{self, ByShard, Excluded};
use super::strips::Source;
use super::timeline::Flag;
use super::under_load::{self, Bases, Basis};
use super::{Meter, throughput};
use crate::state::on_demand::OnDemand;
use crate::state::run::Run;
use crate::state::run::account::windows::Windows;
use crate::state::run::side::Side;
use crate::state::workspace::runs::Runs;

pub(super) struct Code {
    pub(super) excluded: fn(&Runs, Option<Window>, bool) -> Option<Excluded>,
    pub(super) by_shard: fn(&Runs, Window, &Bases, bool) -> Option<ByShard>,
    pub(super) remeasure: fn(&mut Headline, &mut Run, Side, &Windows) -> Option<Basis>,
    pub(super) throughput: fn(&mut Runs, &[Source], &Windows, Window, &[Flag]) -> Meter,
}

pub(super) static SHARDING: OnDemand<Code> = OnDemand::new(&CODE);

static CODE: Code = Code {
    excluded: Excluded::of,
    by_shard: shards::by_shard,
    remeasure: under_load::remeasure,
    throughput: throughput::meter,
};

pub(crate) fn provide() {
    SHARDING.provide(&CODE);
}
