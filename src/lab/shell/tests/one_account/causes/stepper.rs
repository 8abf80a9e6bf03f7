//! Operates the stepper, and reads what it shows as plain values.

use netsplit_sim::ids::{EventId, OpId};

use super::*;
pub(super) use crate::explain::finding::bars::Look;
use crate::explain::finding::reasons::Reason;
use crate::explain::finding::step::Fact;
use crate::state::run::causes::Subject;
use crate::state::run::causes::cause::Cause;
use crate::state::views::Start;

pub(super) struct Step {
    pub(super) at: Time,
    /// `None` if it describes the present.
    pub(super) event: Option<EventId>,
    pub(super) fact: Fact,
    pub(super) node: Option<NodeId>,
    pub(super) request: Option<OpId>,
    pub(super) why: Option<Reason>,
    /// Its line in the list.
    pub(super) text: String,
    pub(super) lead: String,
    pub(super) reason: String,
}

/// A row of the chart.
pub(super) struct Bar {
    pub(super) look: Look,
    pub(super) text: String,
    pub(super) from: Time,
}

pub(super) struct Answer {
    pub(super) subject: Subject,
    pub(super) title: String,
    pub(super) sentence: String,
    pub(super) bars: Vec<Bar>,
    pub(super) causes: Vec<Cause>,
}

pub(super) fn wait_for_steps(lab: &mut Lab) {
    settle(lab);
    lab.tick(16.0, &mut || true);
    settle(lab);
}

/// Clicks the headline's “Why?”.
pub(super) fn open(lab: &mut Lab) {
    let why = lab.status(Side::A).and_then(|status| status.why);
    open_at(lab, why);
}

pub(super) fn open_at(lab: &mut Lab, why: Option<Subject>) {
    lab.apply(|lab| lab.workspace.open_steps(Side::A, why, Start::First));
    wait_for_steps(lab);
}

pub(super) fn close(lab: &mut Lab) {
    lab.apply(|lab| lab.workspace.close_explanation());
    settle(lab);
}

/// The index of the current step. `None` if there are no steps.
pub(super) fn position(lab: &Lab) -> Option<usize> {
    lab.steps().map(|(_, index)| index)
}

pub(super) fn is_folded(lab: &Lab) -> bool {
    lab.steps().is_some_and(|(finding, _)| finding.steps.iter().any(|step| step.detail.is_folded))
}

/// The moment up to which it has steps.
pub(super) fn end(lab: &Lab) -> Time {
    lab.workspace.views.steps().unwrap().end
}

/// Clicks Next up to the last step. `visit` sees the lab at each step, after the earlier ones.
pub(super) fn walk(lab: &mut Lab, visit: &mut dyn FnMut(&mut Lab, &Step, &[Step])) -> Vec<Step> {
    let mut steps = Vec::new();
    loop {
        settle(lab);
        let (finding, index) = lab.steps().expect("it stays open");
        let own = &finding.steps[index];
        let [text, lead, reason] = [&own.text, &own.detail.lead, &own.detail.reason].map(|text| words(text));
        let (fact, why) = (own.fact.clone(), own.detail.why.clone());
        let step = Step {
            at: own.at,
            event: own.event,
            fact,
            node: own.node(),
            request: own.request(),
            why,
            text,
            lead,
            reason,
        };
        visit(lab, &step, &steps);
        steps.push(step);
        if !lab.apply(|lab| lab.works.turn(&mut lab.workspace, true)) {
            return steps;
        }
    }
}

pub(super) fn answer(lab: &Lab) -> Option<Answer> {
    let (finding, _) = lab.steps()?;
    let bars =
        finding.bars.iter().map(|bar| Bar { look: bar.look, text: words(&bar.step.text), from: bar.from });
    Some(Answer {
        subject: finding.subject?,
        title: words(&finding.title),
        sentence: words(&finding.says),
        bars: bars.collect(),
        causes: finding.causes.clone(),
    })
}
