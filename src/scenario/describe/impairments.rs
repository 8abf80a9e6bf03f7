//! Follows a script step by step, and keeps how much more its links lose, duplicate and reorder than at the start.

use netsplit_sim::action::Action;
use netsplit_sim::ids::Endpoint;
use netsplit_sim::setup::LinkQuality;

use super::fault_spans::Fault;
use crate::model::{Scenario, StepAction};

pub struct Impairments<'a> {
    scenario: &'a Scenario,
    network: LinkQuality,
    /// The links that have a quality of their own, with their ends in order.
    links: Vec<([Endpoint; 2], LinkQuality)>,
}

fn ordered([a, b]: [Endpoint; 2]) -> [Endpoint; 2] {
    [a.min(b), a.max(b)]
}

fn fractions(quality: &LinkQuality) -> [f64; 3] {
    [quality.loss, quality.duplicate, quality.reorder]
}

/// The quality with no fraction above its limit.
fn capped(quality: &LinkQuality, [loss, duplicate, reorder]: [f64; 3]) -> LinkQuality {
    LinkQuality {
        loss: quality.loss.min(loss),
        duplicate: quality.duplicate.min(duplicate),
        reorder: quality.reorder.min(reorder),
        ..*quality
    }
}

impl<'a> Impairments<'a> {
    pub fn new(scenario: &'a Scenario) -> Self {
        let links =
            scenario.links.iter().map(|link| (ordered(link.between), link.quality.over(&scenario.network)));
        Self { scenario, network: scenario.network, links: links.collect() }
    }

    pub fn apply(&mut self, action: &StepAction) {
        match action {
            StepAction::SetNetwork { quality } => {
                self.network = quality.over(&self.network);
                self.links.clear();
            }
            StepAction::SetLink { between, quality } => {
                let own = self.links.iter().position(|(ends, _)| *ends == ordered(*between));
                let old = own.map_or(self.network, |index| self.links.remove(index).1);
                self.links.push((ordered(*between), quality.over(&old)));
            }
            _ => {}
        }
    }

    /// The fractions that a link had at the start, or that it shares with the whole network.
    fn usual(&self, ends: [Endpoint; 2]) -> [f64; 3] {
        let own = self.scenario.links.iter().find(|link| ordered(link.between) == ends);
        let first =
            fractions(&own.map_or(self.scenario.network, |link| link.quality.over(&self.scenario.network)));
        std::array::from_fn(|index| first[index].max(fractions(&self.network)[index]))
    }

    /// For each kind of fault, the added fractions of the network and of all links together.
    pub fn by_fault(&self) -> [(Fault, f64); 3] {
        let mut sums = [Fault::Loss, Fault::Duplicate, Fault::Reorder].map(|fault| (fault, 0.0));
        let links = self.links.iter().map(|(ends, quality)| (quality, self.usual(*ends)));
        for (quality, usual) in links.chain([(&self.network, fractions(&self.scenario.network))]) {
            for (index, (_, sum)) in sums.iter_mut().enumerate() {
                *sum += (fractions(quality)[index] - usual[index]).max(0.0);
            }
        }
        sums
    }

    /// Zero if no link is worse than at the start. The network's fractions count once for each link.
    pub fn total(&self) -> f64 {
        let ends = (self.scenario.nodes.len() + self.scenario.clients.len()) as f64;
        let of_network: f64 = Self { network: self.network, ..Self::new(self.scenario) }.sum();
        self.sum() + of_network * (ends * (ends - 1.0) / 2.0 - 1.0).max(0.0)
    }

    fn sum(&self) -> f64 {
        self.by_fault().iter().map(|(_, sum)| sum).sum()
    }

    /// The actions that end the impairments, and keep the links' delays.
    pub fn repairs(&self) -> Vec<Action> {
        let healthy = Self {
            network: capped(&self.network, fractions(&self.scenario.network)),
            ..Self::new(self.scenario)
        };
        // A change of the network resets every link.
        let resets = healthy.network != self.network;
        let links = self.links.iter().filter_map(|(ends, quality)| {
            let repaired = capped(quality, healthy.usual(*ends));
            (resets || repaired != *quality).then_some(Action::SetLink(ends[0], ends[1], repaired))
        });
        resets.then_some(Action::SetNetwork(healthy.network)).into_iter().chain(links).collect()
    }
}

#[cfg(test)]
mod tests {
    use netsplit_sim::ids::NodeId;

    use super::*;
    use crate::model::Overrides;

    #[test]
    fn a_links_loss_counts_until_it_is_removed() {
        let (scenario, [a, b]) = (Scenario::default(), [0, 1].map(|node| Endpoint::from(NodeId(node))));
        let loss = |between, loss| StepAction::SetLink {
            between,
            quality: Overrides { loss: Some(loss), ..Overrides::default() },
        };
        let mut links = Impairments::new(&scenario);
        links.apply(&loss([b, a], 0.3));
        assert_eq!(
            (links.by_fault()[0], links.repairs()),
            ((Fault::Loss, 0.3), vec![Action::SetLink(a, b, scenario.network)])
        );
        links.apply(&loss([a, b], 0.0));
        assert_eq!((links.total(), links.repairs()), (0.0, Vec::new()));
    }
}
