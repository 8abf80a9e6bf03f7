//! The parts of a run's update that [load on demand](crate::state::on_demand).

use netsplit_shards::Shards;
use netsplit_shards::health::Health;
use netsplit_shards::moves::Moves;

use super::Run;
use crate::state::on_demand::OnDemand;

pub(super) struct Code {
    pub(super) update_shards: fn(&mut Run),
    pub(super) find_bottleneck: fn(&mut Run),
}

pub(super) static SHARDING: OnDemand<Code> = OnDemand::new(&CODE);

static CODE: Code =
    Code { update_shards, find_bottleneck: |run| run.load.find_bottleneck(&run.session, &run.frame) };

pub(crate) fn provide() {
    SHARDING.provide(&CODE);
}

fn update_shards(run: &mut Run) {
    let shards = Shards::of(&run.frame, run.pointed);
    match &shards {
        Some(shards) => run.moves.follow(&run.session, shards),
        None => run.moves = Moves::default(),
    }
    run.shard_timeline.follow(&run.session);
    run.shard_health = shards
        .map_or_else(Health::default, |shards| Health::at_end_of(&run.shard_timeline, &run.session, &shards));
}
