//! Makes an explanation's fault bars agree with what the replays showed.

use netsplit_sim::time::Time;

use super::bars::{Bar, Look};
use super::explanation::Explanation;
use super::necessity::Necessity;
use super::texts;
use crate::state::run::Run;
use crate::state::run::causes::Subject;
use crate::state::run::causes::steps::is_command;

/// The faults in the bars so far were merely in the way. They are replaced by those that the anomaly depends on.
pub(super) fn blame(run: &Run, subject: Subject, explanation: &mut Explanation, necessity: &Necessity) {
    explanation.necessity.clone_from(necessity);
    if *necessity == Necessity::Unknown {
        return;
    }
    let (played, is_violation) = (run.session.played_scenario(), matches!(subject, Subject::Violation(_)));
    let (bars, script) = (&mut explanation.bars, &played.script);
    let is_scripted = |bar: &Bar| {
        bar.look == Look::Fault
            && (bar.from > Time::ZERO || script.first().is_some_and(|step| step.at == Time::ZERO))
    };
    let in_the_way: Vec<Bar> = bars.iter().filter(|bar| is_scripted(bar)).cloned().collect();
    bars.retain(|bar| !is_scripted(bar) && (bar.look != Look::Lag || necessity.is_faultless()));
    for step in necessity.blamed().iter().map(|index| &script[*index]) {
        let Some(mut bar) = run.fault_of_step(step).map(Bar::of_fault) else { continue };
        // The bar from the trace also says which message the fault stopped.
        let is_only_one = !is_violation && script.iter().filter(|other| other.at == step.at).count() == 1;
        if let Some(traced) = in_the_way.iter().find(|traced| is_only_one && traced.from == step.at) {
            bar = traced.clone();
        }
        if is_command(step) {
            // A promotion and the takeover that it causes are one event.
            bars.retain(|other| (other.from, other.place, other.look) != (bar.from, bar.place, Look::Plain));
            texts::OPERATOR.clone_into(&mut bar.who);
        }
        bars.push(bar);
    }
    explanation.says += match necessity {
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
