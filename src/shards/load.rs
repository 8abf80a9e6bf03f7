//! How busy each node has been recently. This doesn't depend on sharding.

use netsplit_scenario::Session;
use netsplit_sim::frame::Frame;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct NodeLoad {
    /// The fraction of its capacity that is in use. `None` if its capacity is unlimited.
    pub busy: Option<f64>,
    /// Requests per second.
    pub served: f64,
    pub refused: f64,
    /// The requests in its queue.
    pub waiting: usize,
    /// `None` if the queue is unlimited.
    pub queue_limit: Option<usize>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Load {
    /// By the node's index.
    pub nodes: Vec<NodeLoad>,
}

impl Load {
    pub fn of(_session: &Session, frame: &Frame) -> Self {
        let node = |node: &netsplit_sim::frame::NodeFrame| NodeLoad {
            busy: Some(node.utilisation),
            waiting: node.queue,
            ..NodeLoad::default()
        };
        Self { nodes: frame.nodes.iter().map(node).collect() }
    }
}
