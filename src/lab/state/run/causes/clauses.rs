//! Puts causes into words.

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{Endpoint, NodeId};

use super::cause::{Cause, Mishap, Shortfall};
use super::fault::as_sentence;
use super::faults::Faults;
use super::texts;
use crate::state::run::Run;
use crate::units;

fn nodes_of(endpoints: &[Endpoint]) -> Vec<NodeId> {
    let mut nodes: Vec<NodeId> = endpoints.iter().filter_map(|one| one.node()).collect();
    nodes.put_in_order();
    nodes
}

/// For a place that a phone leaves out anyway, because brackets don't nest.
pub(crate) fn without_brackets(clause: &str) -> String {
    clause.replace(['⟦', '⟧'], "")
}

impl Run {
    /// The clauses of some faults, for the start of a sentence.
    pub(crate) fn opening_clauses(&self, causes: &[Cause]) -> String {
        let starts_with_name = match causes.first() {
            Some(Cause::Fault(fault)) => fault.kind.starts_with_name(),
            Some(Cause::Cuts(links)) => {
                matches!(&Faults::now(self).cuts_of(links)[..], [first] | [first, _] if first.starts_with_name())
            }
            _ => true,
        };
        if starts_with_name { self.clauses(causes) } else { as_sentence(&self.clauses(causes)) }
    }

    /// A phone shows only the first clause. The clauses after a rule name the faults that break it.
    pub(crate) fn clauses(&self, causes: &[Cause]) -> String {
        let Some((first, rest)) = causes.split_first() else { return String::new() };
        let has_rule = first.is_rule();
        let (faults, others): (Vec<&Cause>, Vec<&Cause>) = rest.iter().partition(|cause| {
            has_rule && matches!(cause, Cause::Down(_) | Cause::Cuts(_) | Cause::Fault(_))
        });
        let listed = |causes: &[&Cause]| {
            let clauses: Vec<String> =
                causes.iter().map(|cause| without_brackets(&self.clause(cause))).collect();
            netsplit_texts::listed(&clauses, texts::AND)
        };
        let main = if faults.is_empty() {
            self.clause(first)
        } else {
            texts::rule_and_faults(self.clause(first), listed(&faults))
        };
        match others.len() {
            0 => main,
            _ if has_rule => texts::and_besides(main, listed(&others)),
            1 => texts::and_also(main, listed(&others)),
            _ => texts::and_several(main, listed(&others)),
        }
    }

    /// Empty for a cause that has a sentence of its own.
    pub(crate) fn clause(&self, cause: &Cause) -> String {
        let role = self.role_word();
        match cause {
            Cause::Down(nodes) => {
                let mut nodes = nodes.clone();
                nodes.put_in_order();
                self.are_down(&nodes)
            }
            Cause::Cuts(links) => Faults::now(self).describe_cuts(links),
            Cause::Fault(fault) => self.fault_clause(&fault.kind),
            Cause::Unreachable { from, to, role } => {
                let (who, verb) =
                    (self.endpoint_names(from), self.lost_contact(&nodes_of(from), &nodes_of(to)));
                match role {
                    Some(role) => texts::cant_reach_the(who, verb, role),
                    None => texts::cant_reach(who, verb, self.endpoint_names(to)),
                }
            }
            Cause::ResponsesLost([from, to]) => {
                texts::responses_cant_reach(self.place_name(*from), self.place_name(*to))
            }
            Cause::Shortfall(shortfall) => self.shortfall_clause(shortfall),
            Cause::Stranded(clients) => texts::reaches_no_node(self.endpoint_names(clients)),
            Cause::Request { place, mishap, .. } => {
                let name = self.place_name(*place);
                match mishap {
                    Mishap::Overloaded => texts::is_overloaded(name),
                    Mishap::Slow => texts::is_slow(name),
                    Mishap::RandomLoss => texts::NETWORK_DROPS_MESSAGES.to_owned(),
                    Mishap::Dropped => texts::MESSAGE_WAS_DROPPED.to_owned(),
                    Mishap::Error(why) if place.node().is_none() => why.to_string(),
                    Mishap::Error(why) => texts::responds_with_error(name, why),
                    Mishap::OutOfTime(timeout) => texts::timeout_is_too_short(units::span(*timeout)),
                    Mishap::Stalled => texts::requests_stall_at(name),
                }
            }
            Cause::Failover(_, one) if one.accepted_afterwards => {
                texts::kept_accepting(self.node_name(one.old), self.node_name(one.new), role)
            }
            Cause::Failover(_, one) if one.wipe.is_some() => {
                texts::wiped_and_promoted(self.node_name(one.new), role)
            }
            Cause::Failover(_, one) => match &one.fault {
                Some(fault) => {
                    texts::missed_data(self.past_fault(&fault.kind), self.node_name(one.new), role)
                }
                None => texts::lagged(self.node_name(one.new), role),
            },
            Cause::Missed { miss, .. } => self.summarise_miss(miss).unwrap_or_default(),
            Cause::Destroyed(_, reason) => self.describe_loss(*reason),
            Cause::Overloaded(nodes) => match self.whole_site(nodes) {
                Some(site) => texts::is_overloaded(self.names.site(site)),
                None => texts::are_overloaded(self.place_names(nodes)),
            },
            Cause::Separated { .. } => texts::CANT_CROSS.to_owned(),
            Cause::TookOver(node) => texts::has_taken_over(self.node_name(*node), role),
            Cause::Leaderless(_) | Cause::Shard(_) | Cause::Lacks(..) | Cause::Concurrent { .. } => {
                String::new()
            }
        }
    }

    /// Names the nodes among these endpoints, or the clients if there are no nodes.
    pub(super) fn endpoint_names(&self, endpoints: &[Endpoint]) -> String {
        match (nodes_of(endpoints), endpoints) {
            (nodes, _) if !nodes.is_empty() => self.place_names(&nodes),
            (_, [one]) => self.place_name(*one).to_owned(),
            (_, [one, other]) => texts::both(self.place_name(*one), self.place_name(*other)),
            _ => units::count(endpoints.len() as u64, texts::CLIENT),
        }
    }

    fn shortfall_clause(&self, Shortfall { groups, is_partition, needed, voters }: &Shortfall) -> String {
        match &groups[..] {
            [(node, reached)] if *is_partition => {
                let site = self.whole_site(reached).map(|site| self.names.site(site));
                texts::lacks_quorum(site.unwrap_or(self.node_name(*node)), reached.len(), voters, needed)
            }
            [(node, reached)] => texts::reaches_too_few(self.node_name(*node), reached.len(), voters, needed),
            _ => {
                let nodes: Vec<Endpoint> = groups.iter().map(|(node, _)| (*node).into()).collect();
                texts::each_reaches_too_few(self.endpoint_names(&nodes), needed, voters)
            }
        }
    }
}
