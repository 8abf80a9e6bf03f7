//! Divides the network's final state in two: delays belong to the map, and added loss, duplication and reordering are faults.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Link, Overrides, StepAction};
use netsplit_sim::setup::LinkQuality;

/// Applies a step from the start of the run, if it changes the network.
pub(super) fn apply(base: &mut Scenario, action: &StepAction) {
    match *action {
        StepAction::SetNetwork { quality } => {
            (base.network, base.links) = (quality.over(&base.network), Vec::new());
        }
        StepAction::SetLink { between, quality } => {
            let old =
                base.links.extract_if(.., |link| between.iter().all(|end| link.between.contains(end))).last();
            let new = quality.over(&old.map_or(base.network, |link| link.quality.over(&base.network)));
            base.links.push(Link { between, quality: Overrides::difference(&base.network, &new) });
        }
        _ => {}
    }
}

/// Takes the faults out of a network that began as `initial`, and returns the steps that bring them back.
pub(crate) fn take_faults(base: &mut Scenario, initial: &LinkQuality) -> Vec<StepAction> {
    let without_faults = |quality: LinkQuality| LinkQuality {
        loss: quality.loss.min(initial.loss),
        duplicate: quality.duplicate.min(initial.duplicate),
        reorder: quality.reorder.min(initial.reorder),
        ..quality
    };
    let (faulty, healthy) = (base.network, without_faults(base.network));
    let mut steps = Vec::from_iter(
        (faulty != healthy)
            .then(|| StepAction::SetNetwork { quality: Overrides::difference(&healthy, &faulty) }),
    );
    for link in &mut base.links {
        let own = link.quality.over(&faulty);
        // A change to the whole network resets every link.
        let before = if faulty == healthy { without_faults(own) } else { faulty };
        steps.extend((own != before).then(|| StepAction::SetLink {
            between: link.between,
            quality: Overrides::difference(&before, &own),
        }));
        link.quality = Overrides::difference(&healthy, &without_faults(own));
    }
    base.links.retain(|link| link.quality != Overrides::default());
    base.network = healthy;
    steps
}
