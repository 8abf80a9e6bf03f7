//! A fault as a value, and its words.

use netsplit_scenario::describe::fault_spans::Fault as Condition;
use netsplit_sim::ids::{Endpoint, NodeId, SiteId};
use netsplit_sim::time::Time;
use netsplit_texts::capitalised;

use super::clauses::without_brackets;
use super::texts;
use crate::state::run::Run;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    pub(crate) from: Time,
    /// [`Time::MAX`] if it never ends.
    pub(crate) to: Time,
    pub(crate) kind: FaultKind,
    /// The ends of a link, or a node twice. `None` if the whole network is affected.
    pub(crate) place: Option<[Endpoint; 2]>,
}

/// One step of the script can cut many links. Their faults have equal kinds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum FaultKind {
    /// Of one node, or else of the network.
    Of(Condition, Option<Endpoint>),
    /// With the moment whose error is told.
    Clock(NodeId, Time),
    Link([Place; 2]),
    /// From the first to the second.
    OneWay([Endpoint; 2]),
    Isolated(Place),
    /// A partition with these two sides.
    Separated([Vec<Endpoint>; 2]),
    /// A partition with more sides.
    Split(usize),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Place {
    Endpoint(Endpoint),
    Site(SiteId),
}

impl Fault {
    pub(crate) fn is_cut(&self) -> bool {
        self.place.is_some_and(|[a, b]| a != b)
    }
}

impl FaultKind {
    /// A name keeps its spelling at the start of a sentence.
    pub(super) fn starts_with_name(&self) -> bool {
        matches!(self, Self::Of(_, Some(_)) | Self::Clock(..) | Self::Link(_) | Self::Isolated(_))
    }
}

/// Capitalises a clause that starts with an ordinary word, which may be in brackets.
pub(super) fn as_sentence(clause: &str) -> String {
    let (markup, words) = clause.split_at(clause.find(char::is_alphabetic).unwrap_or(0));
    markup.to_owned() + &capitalised(words)
}

impl Run {
    /// A site's only node is that site, because the map gives them one name.
    pub(super) fn as_place(&self, endpoint: Endpoint) -> Place {
        endpoint
            .node()
            .and_then(|node| self.whole_site(&[node]))
            .map_or(Place::Endpoint(endpoint), Place::Site)
    }

    pub(super) fn name_of(&self, place: Place) -> &str {
        match place {
            Place::Endpoint(endpoint) => self.place_name(endpoint),
            Place::Site(site) => self.names.site(site),
        }
    }

    /// For the start of a sentence, such as `A partition separates n1 from n2`.
    pub(crate) fn fault_sentence(&self, fault: &FaultKind) -> String {
        let clause = self.fault_clause(fault);
        if fault.starts_with_name() { clause } else { as_sentence(&clause) }
    }

    /// For the middle of a sentence.
    pub(crate) fn fault_clause(&self, fault: &FaultKind) -> String {
        match *fault {
            FaultKind::Of(condition, node) => {
                let node = node.map_or("", |node| self.place_name(node));
                match condition {
                    Condition::Cut => texts::LINKS_ARE_CUT.to_owned(),
                    Condition::Down => texts::is_down(node),
                    Condition::Paused => texts::is_paused(node),
                    Condition::Slow => texts::is_slow(node),
                    Condition::SlowDisk => texts::has_slow_disk(node),
                    Condition::Clock => texts::has_wrong_clock(node),
                    Condition::Lies => texts::is_byzantine(node),
                    Condition::Loss => texts::DROPS_MESSAGES.to_owned(),
                    Condition::Duplicate => texts::DUPLICATES_MESSAGES.to_owned(),
                    Condition::Reorder => texts::REORDERS_MESSAGES.to_owned(),
                }
            }
            FaultKind::Clock(node, at) => self
                .describe_clock(node, at)
                .unwrap_or_else(|| texts::has_wrong_clock(self.place_name(node.into()))),
            FaultKind::Link([one, other]) => texts::link_is_cut(self.name_of(one), self.name_of(other)),
            FaultKind::OneWay([from, to]) => {
                texts::is_cut_one_way(self.place_name(from), self.place_name(to))
            }
            FaultKind::Isolated(place) => texts::is_isolated(self.name_of(place)),
            FaultKind::Separated([ref one, ref other]) => {
                texts::partition_separates(self.side_name(one), self.side_name(other))
            }
            FaultKind::Split(parts) => texts::is_split(parts),
        }
    }

    /// A clause about a cut, crash or pause that may be over, such as `Ashburn was isolated`. It has no brackets.
    pub(crate) fn past_fault(&self, fault: &FaultKind) -> String {
        match *fault {
            FaultKind::Of(Condition::Down, Some(node)) => texts::was_down(self.place_name(node)),
            FaultKind::Of(Condition::Paused, Some(node)) => texts::was_paused(self.place_name(node)),
            FaultKind::Link([one, other]) => texts::link_was_cut(self.name_of(one), self.name_of(other)),
            FaultKind::OneWay([from, to]) => {
                texts::was_cut_one_way(self.place_name(from), self.place_name(to))
            }
            FaultKind::Isolated(place) => texts::was_isolated(self.name_of(place)),
            FaultKind::Separated([ref one, ref other]) => {
                texts::partition_separated(self.side_name(one), self.side_name(other))
            }
            FaultKind::Split(parts) => texts::was_split(parts),
            FaultKind::Of(..) | FaultKind::Clock(..) => without_brackets(&self.fault_clause(fault)),
        }
    }
}
