//! Reads the sharding of a run.

use netsplit_protocols::partitioning::Partitioned;
use netsplit_sim::frame::Frame;
use netsplit_sim::layout::Layout;
use netsplit_sim::protocol::Parameter;
use netsplit_sim::time::Time;

use super::PlayedRun;
use crate::build::sharding;
use crate::metrics::sharding::{Balance, Sharding, Sources};

impl PlayedRun {
    /// The sharding with its current parameters; `None` if every node holds all data. Membership and split points are the
    /// initial ones; [`Self::sharding`] has the current ones.
    pub fn layout(&self) -> Option<Layout> {
        self.runner.script_state.layout().cloned()
    }

    /// Whether each node has only some of the keys, and clients may ask for several keys at once.
    pub fn is_sharded(&self) -> bool {
        self.runner.built.is_sharded()
    }

    /// How many nodes replicate a shard; without sharding, all of them. The bounds of the protocol's parameters
    /// depend on it.
    pub fn group_size(&self) -> u16 {
        self.runner.script_state.group_size()
    }

    /// The sharding's parameters with their values: first those of every scheme, then the scheme's own. Empty without
    /// sharding.
    pub fn partitioning(&self) -> Vec<(Parameter, u64)> {
        let Some(layout) = self.layout() else { return Vec::new() };
        sharding::parameters(layout.partitioner()).into_iter().zip(sharding::values(&layout)).collect()
    }

    /// The metrics of the shards; `None` if every node holds all data.
    pub fn sharding(&self) -> Option<Sharding> {
        self.runner.built.layout()?;
        let mut frame = Frame::default();
        self.runner.cluster.frame(&mut frame);
        self.sharding_in(&frame)
    }

    /// For an instant at which [`Self::frame`] has already been called.
    pub(super) fn sharding_in(&self, frame: &Frame) -> Option<Sharding> {
        self.with_sources(frame, |sources| sources.sharding())
    }

    /// How evenly the operations of a window loaded the nodes, as the data lies now.
    pub(crate) fn balance_between(&self, from: Time, to: Time) -> Option<Balance> {
        let mut frame = Frame::default();
        self.runner.cluster.frame(&mut frame);
        self.with_sources(&frame, |sources| sources.balance(from, to))
    }

    pub(crate) fn is_last_reshape_refused(&self) -> bool {
        let step = self.runner.resharded.last().map(|(action, _)| self.script()[*action].step);
        step.is_some_and(|step| self.refusals().any(|refusal| refusal.step == step))
    }

    fn with_sources<T>(&self, frame: &Frame, tell: impl FnOnce(Sources<'_>) -> Option<T>) -> Option<T> {
        self.runner.built.layout()?;
        let script_state = &self.runner.script_state;
        let contract = |members: u16| self.contract_of(script_state.parameters_by_node(), members);
        let sources = Sources {
            frame,
            trace: self.runner.cluster.trace().kept(),
            history: self.runner.cluster.history(),
            before: self.runner.resharded.last().map(|(_, before)| before),
            is_refused: self.is_last_reshape_refused(),
            contract: &contract,
        };
        tell(sources)
    }
}
