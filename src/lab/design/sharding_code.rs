//! This folder's calls into the sharding feature, which [loads on demand](crate::state::on_demand).

use netsplit_sim::ids::{Key, NodeId};

use super::sharding::actions::Sharding;
use crate::state::on_demand::OnDemand;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

pub(super) struct Code {
    pub(super) tick: fn(&mut Sharding, &mut Workspace, Side),
    pub(super) drop_replica: fn(&mut Sharding, &mut Workspace, Side, Key, NodeId, NodeId),
}

pub(super) static SHARDING: OnDemand<Code> = OnDemand::new(&CODE);

static CODE: Code = Code { tick: Sharding::tick, drop_replica: Sharding::drop_replica };

pub(crate) fn provide() {
    SHARDING.provide(&CODE);
}
