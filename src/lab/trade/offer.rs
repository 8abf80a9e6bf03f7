//! Chooses the best remedy that has removed the run's worst consequence in its trial, and states its gain and its price.

use netsplit_scenario::model::Lock;
use netsplit_sim::action::Action;
use netsplit_sim::frame::Status;
use netsplit_sim::ids::{ClientId, Endpoint, NodeId};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Span;

use super::remedy::Remedy;
use super::texts;
use crate::results::status::pause::duration;
use crate::run::Run;
use crate::run::account::Consequence;
use crate::run::side::Side;
use crate::units;
use crate::worker::trial::{Latency, Outcome, Period};
use crate::workspace::Workspace;

/// The first of these wins a tie, because it is the design that people are most likely to know.
pub(super) const PREFERRED: [&str; 8] =
    ["raft", "semisynchronous", "synchronous", "quorum", "failover", "read-replicas", "multi-leader", "one"];
/// A smaller relative change of latency is noise.
const NOISE: f64 = 0.1;
/// So is a change that the network's jitter can explain.
const NOISE_MS: f64 = 0.3;

#[derive(Clone, Debug, PartialEq)]
pub struct Offer {
    /// The value of `data-control`.
    pub control: &'static str,
    pub label: String,
    /// The small line: what the button does, and what that gained and cost in the trial.
    pub details: String,
    pub(super) command: Command,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Command {
    /// With the outcomes without the remedy and with it.
    Replay(Remedy, Box<[Outcome; 2]>),
    Cut(Vec<Action>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Goal {
    Durability,
    Availability,
    Freshness,
}

impl Goal {
    /// For the worst consequence on the screen, and then for the next one.
    pub(super) fn of(run: &Run) -> Vec<Self> {
        let goal = |consequence| match consequence {
            Consequence::Violation => run.account.damage.forged.map(|_| Self::Freshness),
            Consequence::Loss | Consequence::Overwrite => Some(Self::Durability),
            Consequence::Unserved => Some(Self::Availability),
            Consequence::Stale => Some(Self::Freshness),
            Consequence::Pause | Consequence::Calm => None,
        };
        // The headline names an outage before any request is overdue.
        let is_outage = run.frame.leaderless.is_some() && run.incident().start().is_some();
        let present = if is_outage { Consequence::Unserved } else { run.account.present() };
        [run.account.worst().min(present), present].into_iter().filter_map(goal).collect()
    }

    fn label(self) -> &'static str {
        match self {
            Self::Durability => texts::KEEP_WRITES,
            Self::Availability => texts::KEEP_SERVING,
            Self::Freshness => texts::KEEP_READS_FRESH,
        }
    }

    /// A count of zero may be luck, so it needs the design's guarantee too. Some requests may fail before everyone is served,
    /// because clients first wait for their timeout.
    fn is_met(self, remedy: &Remedy, before: &Outcome, after: &Outcome) -> bool {
        let (old, new) = (before.totals(), after.totals());
        let is_unserved = |outcome: &Outcome, client: &ClientId| outcome.clients[client.index()].is_unserved;
        match (self, remedy) {
            (_, Remedy::NoPreVote(_)) => false,
            (_, Remedy::Mode(_)) if after.is_overkill => false,
            (Self::Availability, _) if new.failed >= old.failed => false,
            (Self::Availability, Remedy::ClientFailover(clients)) => {
                clients.iter().any(|one| is_unserved(before, one))
                    && !clients.iter().any(|one| is_unserved(after, one))
            }
            (Self::Availability, _) => !before.serves_everyone() && after.serves_everyone(),
            (Self::Freshness, Remedy::Mode(_)) => old.stale > 0 && new.stale == 0 && after.keeps_reads_fresh,
            (Self::Durability, Remedy::Mode(_)) => old.lost > 0 && new.lost == 0 && after.keeps_writes,
            _ => false,
        }
    }
}

/// One setting is a smaller change than another mode. Among the modes, the mildest consequence wins.
fn rank((remedy, outcome): &&(&Remedy, &Outcome)) -> impl Ord + use<> {
    let Remedy::Mode(id) = remedy else { return None };
    let affected = outcome.clients.iter().filter(|client| client.is_affected).count();
    let preference = PREFERRED.iter().position(|one| one == id).unwrap_or(PREFERRED.len());
    Some((std::cmp::Reverse(outcome.worst), affected, preference))
}

pub(super) fn choose(
    workspace: &Workspace,
    goals: &[Goal],
    current: &Outcome,
    others: &[(&Remedy, &Outcome)],
) -> Option<Offer> {
    let run = &workspace.runs[Side::A];
    let best = goals.iter().find_map(|goal| {
        let qualified = others.iter().filter(|(remedy, outcome)| goal.is_met(remedy, current, outcome));
        Some((Some(*goal), qualified.min_by_key(rank)?))
    });
    let shows_harm = |(remedy, outcome): &&(&Remedy, &Outcome)| {
        matches!(remedy, Remedy::NoPreVote(_)) && current.takeovers == 0 && outcome.takeovers > 0
    };
    let Some((goal, &(remedy, outcome))) = best.or_else(|| Some((None, others.iter().find(shows_harm)?)))
    else {
        let is_masked = current.worst.min(run.account.worst()) >= Consequence::Pause;
        return cut_off(run).filter(|_| is_masked && workspace.page.assignment().is_none());
    };
    let label = goal.map_or(texts::REPLAY_WITHOUT_PRE_VOTE, Goal::label).to_owned();
    let (control, label, action) = match remedy {
        Remedy::Mode(_) => ("trade", label, texts::replays_with(&outcome.design)),
        Remedy::ClientFailover(clients) => {
            ("offer-failover", let_use(run, clients, outcome), texts::replays_with(texts::CLIENT_FAILOVER))
        }
        Remedy::AutomaticFailover(_) => {
            ("story-offer", label, texts::replays_with(texts::AUTOMATIC_FAILOVER))
        }
        Remedy::NoPreVote(_) => ("story-offer", label, texts::CAUSES_AN_ELECTION.to_owned()),
    };
    Some(Offer {
        control,
        label,
        details: format!("{action} {}", gain_and_price(goal, current, outcome)).trim_end().to_owned(),
        command: Command::Replay(remedy.clone(), Box::new([current.clone(), outcome.clone()])),
    })
}

fn let_use(run: &Run, clients: &[ClientId], outcome: &Outcome) -> String {
    let server = |client: &ClientId| outcome.clients[client.index()].server.as_deref();
    let shared =
        server(&clients[0]).filter(|first| clients.iter().all(|client| server(client) == Some(first)));
    let who = match clients {
        [client] => run.names.client(*client).to_owned(),
        _ => units::count(clients.len() as u64, texts::CLIENT),
    };
    texts::let_use(who, shared.unwrap_or(texts::OTHER_NODES))
}

/// Such as `From 5.0 s to 10.0 s`.
pub(super) fn describe(period: Period) -> String {
    let [from, until] = [period.from_ns, period.until_ns].map(|ns| duration(Span(ns)));
    if period.from_ns == 0 { texts::in_the_first(until) } else { texts::from_to(from, until) }
}

/// The goal's own count, and then the two worst things that get worse.
pub(super) fn gain_and_price(goal: Option<Goal>, before: &Outcome, after: &Outcome) -> String {
    let (period, old, new) = (before.period, before.totals(), after.totals());
    let counts = [
        (Goal::Durability, texts::LOST_WRITES, old.lost, new.lost, before.needs_repair || after.needs_repair),
        (Goal::Availability, texts::FAILED_REQUESTS, old.failed, new.failed, false),
        (Goal::Freshness, texts::STALE_READS, old.stale, new.stale, false),
    ];
    let change = |&(_, name, old, new, needs_repair): &(Goal, &str, usize, usize, bool)| {
        let [from, to] = [old, new].map(|count| units::grouped(count as f64));
        let change = if new < old { texts::fall(name, from, to) } else { texts::rise(name, from, to) };
        if needs_repair { texts::after_a_heal(change) } else { change }
    };
    let slowdown = |(kind, old, new): (&str, Latency, Latency)| {
        // Two means over different clients say nothing about the design.
        let (old, new) = old.ms.zip(new.ms).filter(|_| !old.is_partial && !new.is_partial)?;
        (new - old > (NOISE * old).max(NOISE_MS))
            .then(|| texts::take_instead(kind, units::ms(new), units::ms(old)))
    };
    let latencies = [
        (texts::WRITES, old.write_latency, new.write_latency),
        (texts::READS, old.read_latency, new.read_latency),
    ];
    let worse = counts.iter().filter(|(_, _, old, new, _)| new > old).map(change);
    let price = worse.chain(latencies.into_iter().filter_map(slowdown)).take(2).reduce(texts::and);
    // A lucky trial mustn't make a weaker design look free.
    let risk = match (
        before.keeps_writes && !after.keeps_writes,
        before.keeps_reads_fresh && !after.keeps_reads_fresh,
    ) {
        (true, _) => Some(texts::RISKS_WRITES),
        (_, is_weaker) => is_weaker.then_some(texts::RISKS_FRESHNESS),
    };
    let price = price.or(risk.map(str::to_owned));
    match (counts.iter().find(|(own, ..)| Some(*own) == goal).map(change), price) {
        (Some(gain), Some(price)) => texts::gain_but_price(describe(period), gain, price),
        (Some(change), None) | (None, Some(change)) => texts::only(describe(period), change),
        (None, None) => String::new(),
    }
}

/// If the only fault is one cut link, the offer to cut one of its ends off from all other nodes.
fn cut_off(run: &Run) -> Option<Offer> {
    let is_together =
        |a: Endpoint, b: Endpoint| a == b || run.site_of(a).is_some_and(|site| Some(site) == run.site_of(b));
    let nodes = run.members();
    let pairs = nodes.iter().flat_map(|a| nodes.iter().map(move |b| [*a, *b])).filter(|[a, b]| a < b);
    let cuts: Vec<[Endpoint; 2]> =
        pairs.map(|pair| pair.map(Endpoint::from)).filter(|[a, b]| !run.is_connected(*a, *b)).collect();
    let &[a, b] = cuts.first()?;
    let is_one_link = cuts.iter().flatten().all(|end| is_together(*end, a) || is_together(*end, b));
    let are_up = nodes.iter().all(|node| run.frame.nodes[node.index()].status == Status::Up);
    // A cluster that loses its leader has more to show than the choice.
    let end = if run.leader().is_some_and(|leader| is_together(leader.into(), b)) { a } else { b };
    let is_linked =
        |node: &&NodeId| !is_together((**node).into(), end) && run.is_connected((**node).into(), end);
    let links: Vec<Action> =
        nodes.iter().filter(is_linked).map(|node| Action::Cut(end, (*node).into())).collect();
    if !is_one_link || is_together(a, b) || !are_up || links.is_empty() || run.is_locked(Lock::Faults) {
        return None;
    }
    let (name, actions) = match run.site_of(end) {
        Some(site) => (run.names.site(site), vec![Action::Site(site, SiteAction::CutOff)]),
        None => (run.place_name(end), links),
    };
    Some(Offer {
        control: "cut-off",
        label: texts::cut_off(name),
        details: texts::copes(name),
        command: Command::Cut(actions),
    })
}
