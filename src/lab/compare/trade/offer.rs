//! Chooses the best remedy that has met a goal in its trial, and states its gain and its price.

use netsplit_experiments::trial::Period;
use netsplit_scenario::model::Lock;
use netsplit_sim::action::Action;
use netsplit_sim::frame::Status;
use netsplit_sim::ids::{ClientId, Endpoint, NodeId};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Span;

use super::difference::{Effect, Measure, Pair};
use super::remedy::Remedy;
use super::texts;
use crate::design::setup::headline::sharding;
use crate::results::status::pause::duration;
use crate::state::run::Run;
use crate::state::run::account::Consequence;
use crate::state::run::causes::faults::Faults;
use crate::state::run::side::Side;
use crate::state::views::Goal;
use crate::state::worker::tried::Tried;
use crate::state::workspace::Workspace;
use crate::units;

/// The first of these wins a tie, because it is the design that people are most likely to know.
pub(super) const PREFERRED: [&str; 8] =
    ["raft", "semisynchronous", "synchronous", "quorum", "failover", "read-replicas", "multi-leader", "one"];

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
    /// A remedy that shows some harm has no goal.
    Replay(Remedy, Option<Goal>),
    /// The actions that cut this node off.
    Cut(Endpoint, Vec<Action>),
}

impl Offer {
    /// The node that the button cuts off.
    pub(crate) fn cuts_off(&self) -> Option<Endpoint> {
        if let Command::Cut(node, _) = self.command { Some(node) } else { None }
    }
}

/// For the worst consequence on the screen, and then for the next one.
pub(super) fn goals_of(run: &Run) -> Vec<Goal> {
    let goal = |consequence| match consequence {
        Consequence::Violation => run.account.damage.forged.map(|_| Goal::Freshness),
        Consequence::Loss | Consequence::Overwrite => Some(Goal::Durability),
        Consequence::Unserved => Some(Goal::Availability),
        Consequence::Stale => Some(Goal::Freshness),
        Consequence::Pause | Consequence::Calm => None,
    };
    if run.has_overloaded_node() && !has_fault(run) {
        return vec![Goal::Throughput];
    }
    // The headline names an outage before any request is overdue.
    let is_outage = run.frame.leaderless.is_some() && run.incident().start().is_some();
    let present = if is_outage { Consequence::Unserved } else { run.account.present() };
    [run.account.worst().min(present), present].into_iter().filter_map(goal).collect()
}

fn label_for(goal: Goal) -> &'static str {
    match goal {
        Goal::Durability => texts::KEEP_WRITES,
        Goal::Availability => texts::KEEP_SERVING,
        Goal::Freshness => texts::KEEP_READS_FRESH,
        Goal::Speed => texts::RESPOND_FASTER,
        Goal::Throughput => texts::SERVE_MORE,
    }
}

/// The row of the table that shows the goal as a real gain.
pub(super) fn gain_for(goal: Goal, pair: Pair<'_>) -> Option<Measure> {
    let rows = match goal {
        Goal::Durability => &[Measure::Lost][..],
        Goal::Availability => &[Measure::Failed, Measure::Throughput],
        Goal::Freshness => &[Measure::Stale],
        Goal::Speed => &[Measure::WriteTime, Measure::ReadTime],
        Goal::Throughput => &[Measure::Throughput],
    };
    pair.all(Effect::Gain).into_iter().find(|gain| rows.contains(gain))
}

/// A count of zero may be luck, so it needs the design's guarantee too. Some requests may fail before everyone is served,
/// because clients first wait for their timeout.
fn is_met(goal: Goal, remedy: &Remedy, pair: Pair<'_>, has_fault: bool) -> bool {
    let Pair { before, after } = pair;
    let (old, new) = (before.totals(), after.totals());
    let is_unserved = |outcome: &Tried, client: &ClientId| outcome.screen.clients[client.index()].is_unserved;
    match (goal, remedy) {
        (_, Remedy::NoPreVote(_)) => false,
        (_, Remedy::Mode(_)) if after.screen.is_overkill => false,
        // Only a fault forces a choice between availability and the other goals. Otherwise the button would alternate.
        _ if gain_for(goal, pair).is_none() || new.failed > old.failed && !has_fault => false,
        (Goal::Availability, Remedy::ClientFailover(clients)) => {
            clients.iter().any(|one| is_unserved(before, one))
                && !clients.iter().any(|one| is_unserved(after, one))
        }
        (Goal::Availability, _) => {
            before.screen.unserved_clients() > 0 && after.screen.unserved_clients() == 0
        }
        (Goal::Freshness, Remedy::Mode(_)) => new.stale == Some(0) && after.keeps_reads_fresh,
        (Goal::Durability, Remedy::Mode(_)) => {
            old.lost() > old.raced && new.lost() == 0 && after.keeps_writes
        }
        // With a hot key, shards would only serve more of the other keys.
        (Goal::Throughput, Remedy::Scale { .. }) => before.screen.is_overloaded && !before.screen.has_hot_key,
        (Goal::Speed, Remedy::Mode(_)) => total_ms(after) < total_ms(before),
        _ => false,
    }
}

/// Whether the run has an incident, or a fault that has outlasted one.
pub(super) fn has_fault(run: &Run) -> bool {
    let now = run.session.now();
    run.incident().start().is_some() || Faults::during(run, now, now).start().is_some()
}

type Candidate<'a> = (&'a Remedy, &'a Tried);

/// The time of a read plus that of a write.
fn total_ms(outcome: &Tried) -> f64 {
    let totals = outcome.totals();
    totals.write_latency.ms.unwrap_or(0.0) + totals.read_latency.ms.unwrap_or(0.0)
}

/// One setting is a smaller change than another mode, so it comes first.
fn preference(remedy: &Remedy) -> Option<usize> {
    let Remedy::Mode(id) = remedy else { return None };
    Some(PREFERRED.iter().position(|one| one == id).unwrap_or(PREFERRED.len()))
}

/// Under a fault, the mildest consequence wins. Otherwise the fastest design does.
fn best(mut candidates: Vec<Candidate<'_>>, has_fault: bool) -> Option<Candidate<'_>> {
    if has_fault {
        return candidates.into_iter().min_by_key(|(remedy, outcome)| {
            let affected = outcome.screen.clients.iter().filter(|client| client.is_affected).count();
            preference(remedy)
                .map(|preference| (std::cmp::Reverse(outcome.screen.worst), affected, preference))
        });
    }
    let (_, fastest) = *candidates.iter().min_by(|a, b| total_ms(a.1).total_cmp(&total_ms(b.1)))?;
    candidates.retain(|(_, outcome)| {
        let pair = Pair { before: fastest, after: outcome };
        !pair.times_differ(pair.both(total_ms))
    });
    candidates.into_iter().min_by_key(|(remedy, _)| preference(remedy))
}

/// The candidates come with the fewest nodes first, and ranges before the ring.
fn serves_most<'a>(candidates: &[Candidate<'a>]) -> Option<Candidate<'a>> {
    let (_, most) = candidates.iter().max_by(|a, b| a.1.throughput.total_cmp(&b.1.throughput))?;
    let is_close = |(_, outcome): &Candidate<'a>| {
        Pair { before: outcome, after: most }.effect(Measure::Throughput).is_none()
    };
    candidates.iter().copied().find(is_close)
}

pub(super) fn choose(
    workspace: &Workspace,
    goals: &[Goal],
    current: &Tried,
    others: &[Candidate<'_>],
) -> Option<Offer> {
    let run = &workspace.runs[Side::A];
    let has_fault = has_fault(run);
    let best = goals.iter().find_map(|goal| {
        let mut qualified = others.to_vec();
        qualified.retain(|(remedy, after)| is_met(*goal, remedy, Pair { before: current, after }, has_fault));
        let best =
            if *goal == Goal::Throughput { serves_most(&qualified) } else { best(qualified, has_fault) };
        Some((Some(*goal), best?))
    });
    let shows_harm = |(remedy, outcome): &&Candidate<'_>| {
        matches!(remedy, Remedy::NoPreVote(_))
            && current.screen.takeovers == 0
            && outcome.screen.takeovers > 0
    };
    let Some((goal, (remedy, outcome))) = best.or_else(|| Some((None, *others.iter().find(shows_harm)?)))
    else {
        let is_masked = current.screen.worst.min(run.account.worst()) >= Consequence::Pause;
        return cut_off(run).filter(|_| is_masked && workspace.page.assignment().is_none());
    };
    let label = goal.map_or(texts::REPLAY_WITHOUT_PRE_VOTE, label_for).to_owned();
    let (control, label, action) = match remedy {
        Remedy::Mode(_) => ("trade", label, texts::replays_with(&outcome.design)),
        Remedy::ClientFailover(clients) => {
            ("offer-failover", let_use(run, clients, outcome), texts::replays_with(texts::CLIENT_FAILOVER))
        }
        Remedy::AutomaticFailover(_) => {
            ("story-offer", label, texts::replays_with(texts::AUTOMATIC_FAILOVER))
        }
        Remedy::NoPreVote(_) => ("story-offer", label, texts::CAUSES_AN_ELECTION.to_owned()),
        Remedy::Scale { scheme, nodes } => {
            let nodes = nodes.map(|count| units::count(count as u64, texts::NODE));
            let changes = nodes.into_iter().chain(scheme.map(|id| sharding::name_of(id).to_owned()));
            ("serve-more", label, texts::replays_with(changes.reduce(texts::and).unwrap_or_default()))
        }
    };
    Some(Offer {
        control,
        label,
        details: format!("{action} {}", gain_and_price(goal, Pair { before: current, after: outcome }))
            .trim_end()
            .to_owned(),
        command: Command::Replay(remedy.clone(), goal),
    })
}

fn let_use(run: &Run, clients: &[ClientId], outcome: &Tried) -> String {
    let server = |client: &ClientId| outcome.screen.clients[client.index()].server.as_deref();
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

/// The goal's own gain, and then the two worst prices.
pub(super) fn gain_and_price(goal: Option<Goal>, pair: Pair<'_>) -> String {
    let mut prices = pair.all(Effect::Price);
    // A lost guarantee is named only without a measured price, so that a lucky trial doesn't make a weaker design look free.
    let measured =
        prices.iter().filter(|price| !matches!(price, Measure::Durability | Measure::Linearizability));
    prices.truncate(measured.count().clamp(1, 2));
    let clause = |measure| pair.clause_with(measure, super::difference::Contrast::InsteadOf);
    let price = prices.into_iter().map(clause).reduce(texts::and);
    let gain = goal.and_then(|goal| gain_for(goal, pair)).map(clause);
    let period = describe(pair.after.period);
    match (gain, price) {
        (Some(gain), Some(price)) => texts::gain_but_price(period, gain, price),
        (Some(change), None) | (None, Some(change)) => texts::only(period, change),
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
        command: Command::Cut(end, actions),
    })
}
