//! Makes a finding's fault bars agree with what the replays showed.

use super::texts;
use crate::explain::finding::Finding;
use crate::explain::finding::bars::Bar;
use crate::explain::finding::evidence::Necessity;
use crate::explain::finding::step::Fact;
use crate::state::run::Run;
use crate::state::run::causes::Subject;

/// The faults in the bars so far were merely in the way. They are replaced by those that the anomaly depends on.
pub(super) fn blame(run: &Run, finding: &mut Finding, necessity: &Necessity) {
    finding.necessity.clone_from(necessity);
    if *necessity == Necessity::Unknown {
        return;
    }
    finding.bars.retain(|bar| !matches!(bar.step.fact, Fact::Change(_)));
    finding.bars.extend(necessity.blamed().iter().filter_map(|index| Bar::of_script(run, *index)));
    // One gesture can have many steps.
    finding.bars.dedup_by(|later, earlier| earlier.step.covers(&later.step));
    let is_violation = matches!(finding.subject, Some(Subject::Violation(_)));
    finding.says += match necessity {
        Necessity::NoFault | Necessity::Anyway if has_faults_from_start(run) => "",
        Necessity::NoFault | Necessity::Anyway if is_violation => texts::NO_FAULT_NEEDED,
        Necessity::Anyway => texts::HAPPENS_ANYWAY,
        Necessity::Together(_) => texts::SEVERAL_CAUSES,
        Necessity::NoFault | Necessity::Each(_) | Necessity::Unknown => "",
    };
}

/// Whether the settings themselves have a wrong clock or an unreliable link.
fn has_faults_from_start(run: &Run) -> bool {
    let setup = run.session.setup();
    let mut qualities = setup.links.iter().map(|link| link.quality).chain([setup.network]);
    qualities.any(|link| link.loss + link.duplicate + link.reorder > 0.0)
        || setup.nodes.iter().any(|node| node.clock_skew_ns != 0 || node.clock_drift_ppm != 0)
}
