//! Packs an assignment's terms for its link.
//!
//! The instructions, permissions and goals come first. A list of further rules follows only if there are any, so an older link
//! reads and writes back unchanged.

use netsplit_scenario::link::packing;
use serde::{Deserialize, Serialize};

use super::{Goal, Permission, Terms};

type Basics = (String, Vec<Permission>, Vec<Goal>);

/// Stored by position, so add new rules at the end.
#[derive(Serialize, Deserialize)]
enum Rule {
    GoalsNeeded(u8),
    SiteDistance(u16),
    FixedNode(u16),
    Outage(String),
    PartialCredit,
}

pub(super) fn write(terms: &Terms) -> String {
    let Terms { words, free, goals, goals_needed, site_distance_km, fixed_nodes, outage, has_partial_credit } =
        terms;
    let mut rules: Vec<Rule> = fixed_nodes.iter().copied().map(Rule::FixedNode).collect();
    rules.extend((*goals_needed > 0).then_some(Rule::GoalsNeeded(*goals_needed)));
    rules.extend((*site_distance_km > 0).then_some(Rule::SiteDistance(*site_distance_km)));
    rules.extend((!outage.is_empty()).then(|| Rule::Outage(outage.clone())));
    rules.extend(has_partial_credit.then_some(Rule::PartialCredit));
    let basics = (words, free, goals);
    if rules.is_empty() { packing::write(&basics) } else { packing::write(&(basics, rules)) }
}

pub(super) fn read(packed: &str) -> Option<Terms> {
    // Reading ignores extra bytes, but a rule from a later version must not be ignored.
    let has_rules = packing::read::<(Basics, u8)>(packed).is_some();
    let ((words, free, goals), rules): (Basics, Vec<Rule>) =
        if has_rules { packing::read(packed)? } else { (packing::read(packed)?, Vec::new()) };
    let mut terms = Terms { words, free, goals, ..Terms::default() };
    for rule in rules {
        match rule {
            Rule::GoalsNeeded(count) => terms.goals_needed = count,
            Rule::SiteDistance(km) => terms.site_distance_km = km,
            Rule::FixedNode(node) => terms.fixed_nodes.push(node),
            Rule::Outage(link) => terms.outage = link,
            Rule::PartialCredit => terms.has_partial_credit = true,
        }
    }
    Some(terms)
}
