//! A headline's claims about the service and the data, as values. Their sentences come from these values and their causes alone.

use netsplit_sim::ids::{ClientId, NodeId};
use netsplit_sim::protocol::Promise;

use super::{Status, Tone, texts};
use crate::design::setup::headline::listed;
use crate::state::run::Run;
use crate::state::run::causes::cause::Cause;
use crate::state::run::causes::fault::FaultKind;
use crate::units;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Claim {
    Violated(Promise),
    /// This client has read a forged value.
    Forged(ClientId),
    /// The new leader lacks this many acknowledged writes.
    WillBeLost(usize, NodeId),
    /// It has a cause for each lost write. `more` further ones will be lost.
    Lost {
        count: usize,
        more: usize,
    },
    /// In earlier incidents.
    LostEarlier(usize),
    /// `were_apart` says that a fault separated their nodes from those of the concurrent writes.
    Overwritten {
        count: usize,
        were_apart: bool,
    },
    Unserved(Problem, Link),
    /// The clients with a lesser problem than the first line's.
    AlsoUnserved(Problem),
    Stale(Link),
    NoRecentWrite,
    /// The cluster or a shard can't serve, or is overloaded. Its own diagnosis has the words.
    Outage,
}

/// How a claim relates to its causes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Link {
    /// It has none.
    Alone,
    /// They hold at the same time, but no trace shows that they are to blame.
    While,
    Because,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    pub(crate) extent: Extent,
    pub(crate) clients: Vec<ClientId>,
}

/// How much service is lost, from the most to the least.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Extent {
    /// The writes of every client.
    AllWrites,
    Everything,
    Writes,
    SomeRequests,
}

impl Claim {
    fn tone(&self) -> Tone {
        match self {
            Self::Forged(_) | Self::Stale(_) => Tone::Stale,
            Self::WillBeLost(..) | Self::Lost { .. } | Self::LostEarlier(_) | Self::Overwritten { .. } => {
                Tone::Lost
            }
            Self::Violated(_) | Self::Unserved(..) | Self::AlsoUnserved(_) | Self::Outage => Tone::Failed,
            Self::NoRecentWrite => Tone::Plain,
        }
    }

    pub(super) fn status(self, run: &Run, causes: Vec<Cause>) -> Status {
        Status {
            causes: causes.clone(),
            ..Status::new(self.tone(), self.sentence(run, &causes)).claiming(self)
        }
    }

    pub(super) fn sentence(&self, run: &Run, causes: &[Cause]) -> String {
        match *self {
            Self::Violated(guarantee) => violation(guarantee).to_owned(),
            Self::Forged(client) => texts::read_forged(run.names.client(client)),
            Self::WillBeLost(count, leader) => {
                texts::will_be_lost(counted(count), run.will_or_may(), run.role_word(), run.node_name(leader))
            }
            Self::Lost { count, more: 0 } => lost(run, count, causes),
            Self::Lost { count, more } => {
                lost(run, count, causes) + &texts::more_will_be_lost(more, run.will_or_may())
            }
            Self::LostEarlier(count) => texts::lost_earlier(were(count)),
            Self::Overwritten { count, were_apart } => texts::overwritten(
                were(count),
                if were_apart { texts::BY_THE_FAULT } else { texts::JUST_NOW },
            ),
            Self::Unserved(ref problem, Link::Alone) => texts::problem_alone(problem.clause(run)),
            Self::Unserved(ref problem, Link::While) => {
                texts::problem_while(problem.clause(run), run.clauses(causes))
            }
            Self::Unserved(ref problem, Link::Because) => {
                texts::problem_because(problem.clause(run), run.clauses(causes))
            }
            Self::AlsoUnserved(ref problem) => texts::too(problem.clause(run)),
            Self::Stale(Link::Alone) => texts::STALE_WITHOUT_CAUSE.to_owned(),
            Self::Stale(Link::While) => texts::stale_during(run.clauses(causes)),
            Self::Stale(Link::Because) => texts::stale_because(run.clauses(causes)),
            Self::NoRecentWrite => texts::NO_RECENT_WRITE.to_owned(),
            Self::Outage => String::new(),
        }
    }
}

impl Problem {
    /// Such as `Ada and Bo can’t write`.
    pub(crate) fn clause(&self, run: &Run) -> String {
        let who = match self.clients.len() {
            count @ 3.. => units::count(count as u64, texts::CLIENT),
            _ => listed(
                &self.clients.iter().map(|client| run.names.client(*client).to_owned()).collect::<Vec<_>>(),
            ),
        };
        match self.extent {
            Extent::AllWrites => texts::NO_WRITE_SUCCEEDS.to_owned(),
            // A single request says nothing about the next one.
            _ if run.axis_span.is_none() => texts::last_was_unserved(who),
            Extent::Everything if self.clients.len() == 1 => texts::is_unserved(who),
            Extent::Everything => texts::are_unserved(who),
            Extent::Writes => texts::cant_write(who),
            Extent::SomeRequests => texts::some_are_unserved(who),
        }
    }
}

fn violation(guarantee: Promise) -> &'static str {
    match guarantee {
        Promise::Agreement => texts::TWO_VALUES,
        Promise::Fencing => texts::UNFENCED,
        Promise::MutualExclusion => texts::TWO_HOLDERS,
        Promise::DeliveryOrder => texts::OUT_OF_ORDER,
        Promise::ConsistentSnapshot => texts::INCONSISTENT_SNAPSHOT,
        Promise::NoRetraction => texts::RETRACTED,
        _ => texts::WRONG_TIMESTAMP,
    }
}

fn lost(run: &Run, count: usize, causes: &[Cause]) -> String {
    let (Some(latest), writes) = (causes.last(), counted(count)) else { return String::new() };
    if let Some(counts) = counts_by_cause(run, causes) {
        texts::are_lost(writes, texts::ARE, counts)
    } else if causes.iter().all(|cause| cause.is_same_loss(latest)) {
        texts::are_lost(writes, if count == 1 { texts::IS } else { texts::ARE }, run.clause(latest))
    } else {
        texts::latest_is_lost(writes, run.clause(latest))
    }
}

/// Such as `1 to replication lag, 3 to a cut`. `None` unless failovers lost all the writes, in several ways and with at most one fault.
fn counts_by_cause(run: &Run, causes: &[Cause]) -> Option<String> {
    let (mut lagged, mut blocked, mut afterwards, mut fault) = (0, 0, 0, None::<(&FaultKind, bool)>);
    for cause in causes {
        let Cause::Failover(_, one) = cause else { return None };
        match &one.fault {
            Some(own) if *fault.get_or_insert((&own.kind, own.is_cut())).0 != own.kind => return None,
            Some(_) => blocked += 1,
            None if one.accepted_afterwards => afterwards += 1,
            None => lagged += 1,
        }
    }
    let mut counts = Vec::new();
    counts.extend((lagged > 0).then(|| texts::to_lag(lagged)));
    counts.extend(fault.map(|(fault, is_cut)| {
        if is_cut {
            texts::to_cut(blocked, run.past_fault(fault))
        } else {
            texts::to_downtime(blocked, run.past_fault(fault))
        }
    }));
    counts.extend((afterwards > 0).then(|| texts::to_old_leader(afterwards, run.role_word())));
    (counts.len() > 1).then(|| counts.join(", "))
}

/// Such as `12 acknowledged writes`. A phone leaves out the adjective.
fn counted(writes: usize) -> String {
    units::count(writes as u64, texts::ACKNOWLEDGED_WRITE)
}

fn were(writes: usize) -> String {
    format!("{} {}", counted(writes), if writes == 1 { texts::WAS } else { texts::WERE })
}
