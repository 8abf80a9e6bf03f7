//! How many requests a node can process per second, according to its settings.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::Node;

/// The highest load that the lab offers, in requests per second. A browser can't simulate much more in real time.
pub const HIGHEST_LOAD: f64 = 2_000.0;

/// If the node did nothing but process writes. Infinite if that takes no time. With group commit, the disk sets no limit.
pub fn per_second(node: &Node) -> f64 {
    let processing_ms = (node.service + node.service_per_operation).as_ms() / f64::from(node.workers);
    1_000.0 / (processing_ms + if node.group_commit { 0.0 } else { node.fsync.as_ms() })
}

/// Whether the highest load is more than some node can process.
pub fn is_limited(scenario: &Scenario) -> bool {
    scenario.nodes.iter().any(|node| per_second(node) < HIGHEST_LOAD)
}

/// Whether a node's capacity and its queue are both limited. Such a cluster was built to be loaded.
pub fn is_bounded(scenario: &Scenario) -> bool {
    scenario.nodes.iter().any(|node| node.queue > 0 && per_second(node) < HIGHEST_LOAD)
}
