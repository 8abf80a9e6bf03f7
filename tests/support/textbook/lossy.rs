//! Failover does no harm: on lossy links, a client is served as often as without failover.

use netsplit_scenario::format::text;
use netsplit_scenario::model::{Link, Overrides};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::ids::ClientId;
use netsplit_sim::random::{Purpose, stream};
use netsplit_sim::setup::{Failover, Pace};
use netsplit_sim::time::{Span, Time};

use super::Case;

const SEEDS: u64 = 10;
/// The most by which the fraction of served requests may be lower.
const TOLERANCE: f64 = 0.02;

/// The case's cluster without its fault, and with one client whose link to its nearest node is lossy. Its other links are
/// perfect, equally lossy or worse.
pub fn scenario(seed: u64) -> Scenario {
    let (case, random) = (Case::new(seed), &mut stream(seed, Purpose::Faults, 14, 0));
    let mut scenario = case.scenario(Time::ZERO, Time::ZERO);
    scenario.script.clear();
    scenario.nodes.iter_mut().for_each(|node| node.spare = false);
    scenario.clients.truncate(1);
    scenario.clients[0].failover = Failover::AnySite;
    scenario.clients[0].pace = if random.chance(0.5) {
        Pace::Open { per_second: 10.0 }
    } else {
        Pace::Closed { think: Span::from_ms(50) }
    };
    let client = ClientId(0).into();
    let delay = |node| case.delay_ms(client, node);
    let home = case.node_ids().min_by(|a, b| delay((*a).into()).total_cmp(&delay((*b).into())));
    let own = [0.05, 0.1, 0.2][random.below(3) as usize];
    let others = [0.0, 0.0, own, 0.4][random.below(4) as usize];
    for node in case.node_ids() {
        let loss = Some(if Some(node) == home { own } else { others });
        scenario.links.push(Link {
            between: [client, node.into()],
            quality: Overrides { loss, ..Overrides::default() },
        });
    }
    scenario
}

/// The mean fraction of the requests from 2 s to 60 s that succeed.
pub fn served(scenario: &Scenario) -> f64 {
    let (from, to) = (Time::ZERO + Span::from_s(2), Time::ZERO + Span::from_s(60));
    let of_seed = |seed: u64| {
        let mut session = Session::new(Scenario { seed, ..scenario.clone() }).expect("it is valid");
        session.advance(to, u64::MAX);
        let ended = session
            .cluster()
            .history()
            .operations
            .iter()
            .filter(|one| one.invoked >= from && one.returned.is_some());
        ended.clone().filter(|one| one.outcome.is_success()).count() as f64 / ended.count() as f64
    };
    (1..=SEEDS).map(of_seed).sum::<f64>() / SEEDS as f64
}

/// `flaw` changes only the run with failover.
///
/// # Errors
/// Gives both fractions, followed by the scenario as a file.
pub fn check(scenario: &Scenario, flaw: fn(&mut Scenario)) -> Result<(), String> {
    let (mut with, mut without) = (scenario.clone(), scenario.clone());
    flaw(&mut with);
    without.clients[0].failover = Failover::Off;
    let [own, without] = [&with, &without].map(served);
    if own + TOLERANCE < without {
        return Err(format!(
            "{own:.3} are served, but {without:.3} without failover
{}",
            text::write(&with)
        ));
    }
    Ok(())
}
