//! The workload of a client: the node that it asks first, and the settings that matter for it now.

use netsplit_scenario::model::{Client, Home, settings};
use netsplit_sim::ids::NodeId;
use netsplit_sim::setup::Mix;
use netsplit_sim::time::Span;

use super::{Form, texts};
use crate::design::setup::settings::WRITE_SHARE;

/// The weights of reads and writes as one percentage. A client with neither has no such control.
pub(crate) fn write_share(mix: &mut Mix, form: &mut Form<'_>) {
    let all = f64::from(mix.read) + f64::from(mix.write);
    let mut percent = libm::round(1_000.0 * f64::from(mix.write) / all) / 10.0;
    if all > 0.0
        && form
            .setting(WRITE_SHARE, texts::WRITE_SHARE, texts::WRITE_SHARE_HELP)
            .number(("%", 0.0, 100.0, 1.0, 100.0), &mut percent)
    {
        mix.write = libm::round(10.0 * percent) as u16;
        mix.read = 1_000 - mix.write;
    }
}

/// Everything except when the client sends.
pub fn workload(client: &mut Client, nodes: &[String], is_sharded: bool, form: &mut Form<'_>) {
    let mut home = match client.home {
        Home::Nearest => "nearest",
        Home::RoundRobin => "round-robin",
        Home::Node(node) => nodes.get(node.index()).map_or("", String::as_str),
    }
    .to_owned();
    let of = [("nearest", texts::NEAREST), ("round-robin", texts::IN_TURN)];
    let of = of.into_iter().chain(nodes.iter().map(|name| (name.as_str(), name.as_str())));
    if form.setting("home", texts::HOME, texts::HOME_HELP).choice(of, &mut home) {
        let node = nodes.iter().position(|name| *name == home);
        client.home = match home.as_str() {
            "round-robin" => Home::RoundRobin,
            _ => node.map_or(Home::Nearest, |node| Home::Node(NodeId(node as u16))),
        };
    }
    let can_batch = client.pace.rate().is_some();
    let (retries, backs_off, has_breaker) =
        (client.retries > 0, client.backoff > Span::ZERO, client.breaker > 0);
    let resends = retries || client.hedge > Span::ZERO;
    let fails_over = client.failover != netsplit_sim::setup::Failover::Off;
    let shows = |name: &str| match name {
        "mix_scan" | "mix_query_all" | "mix_pair" | "scan_keys" | "apart" | "caches_map" => is_sharded,
        "other_sites" => fails_over,
        "batch" | "linger_ms" => can_batch,
        "backoff_ms" => retries,
        "backoff_jitter" => retries && backs_off,
        "retry_budget" => resends,
        "breaker_ms" => has_breaker,
        _ => true,
    };
    form.settings(&shows, |each| settings::workload(client, each));
}
