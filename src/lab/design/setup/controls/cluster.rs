//! The settings of the network or a link, of a node, and of the cluster itself.

use netsplit_scenario::model::{Node, Overrides, Scenario, limits, settings};
use netsplit_sim::ids::NodeId;
use netsplit_sim::setup::LinkQuality;
use netsplit_sim::time::Span;

use super::{Form, texts};

pub fn network(link: &mut LinkQuality, form: &mut Form<'_>) {
    let mut quality = Overrides::full(link);
    form.settings(&|_| true, |each| quality.settings(each));
    *link = quality.over(link);
}

/// The settings of one link. A measured round trip replaces those that depend on the distance.
pub fn link(link: &mut LinkQuality, form: &mut Form<'_>) {
    let measured = link.round_trip.unwrap_or_default();
    let mut quality = Overrides { round_trip: Some(measured), ..Overrides::full(link) };
    let shows = |name: &str| measured == Span::ZERO || !matches!(name, "stretch" | "base_ms");
    form.settings(&shows, |each| quality.link_settings(each));
    let round_trip = if quality.round_trip == Some(measured) { link.round_trip } else { quality.round_trip };
    *link = LinkQuality { round_trip, ..quality.over(link) };
}

pub fn speed(slow: &mut u32, form: &mut Form<'_>) {
    form.setting("slow", texts::SLOWDOWN, texts::SLOWDOWN_HELP)
        .number(("×", 1.0, f64::from(limits::SLOW), 1.0, 50.0), slow);
}

pub fn clock(ahead_ns: &mut i64, drift_ppm: &mut i32, form: &mut Form<'_>) {
    let (most_ms, most_ppm) = (limits::SPAN.as_ms(), f64::from(limits::DRIFT_PPM));
    let mut ahead_ms = libm::round(*ahead_ns as f64 / 1e3) / 1e3;
    let help = texts::CLOCK_OFFSET_HELP;
    let scale = ("ms", -most_ms, most_ms, 1.0, -most_ms);
    if form.setting("skew_ms", texts::CLOCK_OFFSET, help).number(scale, &mut ahead_ms) {
        *ahead_ns = libm::round(ahead_ms * 1e6) as i64;
    }
    let help = texts::DRIFT_HELP;
    form.setting("drift_ppm", texts::DRIFT, help)
        .number(("ppm", -most_ppm, most_ppm, 1.0, -most_ppm), drift_ppm);
}

/// A node's initial settings.
pub fn node(node: &mut Node, may_wait: bool, form: &mut Form<'_>) {
    form.settings(&|name| name != "spare" || may_wait, |each| settings::node(node, each));
}

/// Whether a node can start on standby: only with sharding, and if another node keeps the shard map.
pub fn may_wait(scenario: &Scenario, id: NodeId) -> bool {
    scenario.partitioning.is_some() && id != NodeId(0)
}

/// The three sizes are only listed here, because [`NewValue`](crate::design::setup::change::NewValue) changes them.
pub(crate) fn cluster(scenario: &mut Scenario, form: &mut Form<'_>) {
    for (name, title, help, mut count, most, reach) in [
        ("nodes", texts::NODES, texts::NODES_HELP, scenario.nodes.len(), limits::NODES, 9.0),
        ("clients", texts::CLIENTS, texts::CLIENTS_HELP, scenario.clients.len(), limits::CLIENTS, 9.0),
        ("keys", texts::KEYS, texts::KEYS_HELP, scenario.keys as usize, limits::KEYS as usize, 20.0),
    ] {
        form.setting(name, title, help).number(("", 1.0, most as f64, 1.0, reach), &mut count);
    }
    // An entry applies to all nodes; the control shows the first one's value.
    let count = if form.is_entering() { scenario.nodes.len() } else { 1 };
    for node in scenario.nodes.iter_mut().take(count) {
        form.settings(&|name| !matches!(name, "region" | "spare"), |each| settings::node(node, each));
    }
    let help = texts::SEED_HELP;
    form.setting("seed", texts::SEED, help)
        .number(("", 0.0, limits::WHOLE as f64, 1.0, 0.0), &mut scenario.seed);
}
