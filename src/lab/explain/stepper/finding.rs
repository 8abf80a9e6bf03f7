//! Puts together the finding that the stepper shows, from the answer to “Why?” and the story's steps.

use netsplit_sim::protocol::Promise;
use netsplit_sim::time::Time;

use crate::explain::finding::{Finding, pause};
use crate::explain::story::Story;
use crate::explain::why::{lost_writes, moment_of};
use crate::explain::work::Sources;
use crate::state::run::Run;
use crate::state::run::causes::Subject;
use crate::state::run::causes::unserved::is_unserved;
use crate::state::views::Steps;
use crate::state::workspace::Workspace;

/// The playhead has to be at the end of the steps.
pub(super) fn of(workspace: &mut Workspace, asked: &Steps, sources: Sources<'_>) -> Finding {
    let (Sources { status, story, why, below }, side) = (sources, asked.side);
    // A link can't ask about something that didn't happen.
    let subject = match asked.subject {
        Some(subject) if asked.is_linked && asked.subject != status.why => {
            is_real(&workspace.runs[side], subject).then_some(subject)
        }
        Some(subject) => Some(subject),
        None => status.why.filter(|_| Story::has_incident(workspace)),
    };
    let finding = subject.and_then(|subject| why.explain(&mut workspace.runs[side], side, subject));
    let mut finding = finding.unwrap_or_default();
    if let Some(subject) = finding.subject {
        let is_overwritten = matches!(subject, Subject::OverwrittenWrite(_));
        let is_loss = matches!(subject, Subject::LostWrite(_))
            || subject == Subject::Violation(Promise::NoLostWrites.checker());
        finding.lost =
            (is_overwritten || is_loss).then(|| lost_writes::list(workspace, side, is_overwritten)).flatten();
        finding.logs = why.log_divergence(workspace, side);
    }
    // A fault can cause an anomaly long after its repair.
    let since =
        finding.bars.iter().filter(|bar| bar.step.is_fault).map(|bar| bar.from).min().unwrap_or(Time::MAX);
    let of_view = |run: &Run| below.map_or_else(Vec::new, |work| work.story_steps(run, since));
    let (mut steps, has_incident) =
        (story.all_steps(workspace, &of_view, since), Story::has_incident(workspace));
    // Only a link's recipient has its changes as steps, so the two would count an explanation's steps differently.
    if finding.subject.is_some() && !has_incident {
        steps.clear();
    }
    // A watched key's caption is about the user's last request, and not about the cluster.
    let present = if workspace.is_watching() { "" } else { &status.text };
    let run = &mut workspace.runs[side];
    let known = finding.subject.and_then(|subject| moment_of(run, subject));
    finding.add_steps(run, steps, known, present);
    finding.earlier = story.earlier(finding.steps.first().map_or(Time::ZERO, |first| first.at));
    if has_incident {
        finding.pauses = pause::bars(&run.pauses_since(since), &finding.steps);
    }
    finding
}

/// The other subjects have no explanation unless they have happened.
fn is_real(run: &Run, subject: Subject) -> bool {
    match subject {
        Subject::Unserved(op) => run.operation(op).is_some_and(|one| is_unserved(one, run.session.now())),
        Subject::Shard(key) => key.0 < run.session.scenario().keys,
        _ => true,
    }
}
