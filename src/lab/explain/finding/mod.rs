//! A finding is the answer to “Why?”: what happened, its causes, and its steps. The [stepper](crate::explain::stepper) shows it.
//!
//! [`why`](crate::explain::why) states the anomaly and picks the steps that prove it. The [story](crate::explain::story) and the
//! watched key add the steps around them. None of them words a step: `lines` and `reasons` do, so an event reads the same everywhere.

pub mod bars;
pub(crate) mod campaigns;
pub mod evidence;
pub(crate) mod focus;
pub(crate) mod lines;
pub mod pause;
pub(crate) mod reasons;
pub mod step;
pub(crate) mod texts;

use netsplit_scenario::metrics::meters::is_forged;
use netsplit_sim::history::Outcome;
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::Time;

use crate::results::status::pause::duration;
use crate::state::page::emphasis::plain;
use crate::state::run::Run;
use crate::state::run::account::clients::Trouble;
use crate::state::run::causes::cause::Cause;
use crate::state::run::causes::{Subject, Wait};
use bars::{Bar, Look};
use evidence::{LogDivergence, LostWrites, Necessity};
use pause::PauseBar;
use step::{Fact, Step, in_order};

/// A longer list shows only its first and its last steps at first.
const MOST_ROWS: usize = 16;
const KEPT_ROWS: (usize, usize) = (4, 6);

/// It is as of the end of its steps.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Finding {
    /// `None` if it only tells an incident, or the changes of a link. It then has no sentences and no bars.
    pub subject: Option<Subject>,
    pub title: String,
    /// The title without the guarantee, if it has both. A list has no room for that.
    pub(crate) short_title: Option<String>,
    /// The cause in words.
    pub says: String,
    /// A sentence that says whether these settings rule it out.
    pub terms: String,
    /// The guarantee that would rule it out. `None` for an unserved request.
    pub(crate) guarantee: Option<Promise>,
    /// The evidence for `says`.
    pub causes: Vec<Cause>,
    /// The faults that it blames.
    pub(crate) necessity: Necessity,
    /// The links that it says a request waits for.
    pub waits: Vec<Wait>,
    /// The steps that prove it, in the order in which they begin.
    pub bars: Vec<Bar>,
    /// In the order of time. A step's number is its index plus one.
    pub steps: Vec<Step>,
    /// The index of the step that shows the sentences.
    pub answer: Option<usize>,
    /// Whether they are that step's headline. Otherwise the step has its own, and they go with the chart.
    pub is_headline: bool,
    pub lost: Option<LostWrites>,
    pub logs: Option<LogDivergence>,
    /// A link's changes from before the first step.
    pub earlier: Option<String>,
    pub(super) pauses: Vec<PauseBar>,
}

impl Finding {
    /// Makes one list of the story's steps and its own. The playhead has to be at their end, and `present` describes that moment.
    /// `known` is when the anomaly became known.
    pub(super) fn add_steps(
        &mut self,
        run: &mut Run,
        mut steps: Vec<Step>,
        known: Option<Time>,
        present: &str,
    ) {
        let now = run.session.now();
        let moment = known.map_or(now, |at| at.min(now));
        let is_unserved = matches!(self.subject, Some(Subject::Unserved(_)));
        let anomaly = self.subject.map(|_| self.anomaly(moment));
        // One of many unserved requests isn't worth a step in the middle of a recovery.
        let host = anomaly.as_ref().filter(|_| is_unserved).and_then(|own| host(&steps, own));
        let host = host.or_else(|| self.late_acknowledgement(moment)).cloned();
        // The sentence about an unserved request already says where it got stuck.
        let proofs =
            self.bars.iter().filter(|bar| bar.step.at <= moment && (bar.look == Look::Fault || !is_unserved));
        for own in proofs.map(|bar| &bar.step).chain(anomaly.iter().filter(|_| host.is_none())) {
            match steps.iter_mut().find(|step| step.covers(own)) {
                // The story knows more about these: the other losses, the votes, or the repeats.
                Some(Step { fact: Fact::Lost(_) | Fact::TookOver(_) | Fact::Request { .. }, .. }) => {}
                Some(told @ Step { fact: Fact::Promoted(_), .. }) => told.is_fault |= own.is_fault,
                Some(told) => *told = own.clone(),
                None => steps.push(own.clone()),
            }
        }
        self.steps = in_order(steps);
        self.answer = host.as_ref().or(anomaly.as_ref()).and_then(|step| self.index_of(step));
        self.add_details(run, present);
        if let Some(step) = self.answer.map(|index| &mut self.steps[index]) {
            self.is_headline = host.is_none() && !matches!(step.fact, Fact::Lost(_));
            if self.is_headline {
                (step.detail.lead, step.detail.reason) =
                    (texts::sentence(plain(&self.title)), self.says.clone());
                step.detail.why = None;
                step.detail.trouble = self.subject.and_then(|subject| trouble(run, subject));
            }
        }
        focus::add(run, self);
    }

    /// The step at which the anomaly became known. If that is none of its bars, the title is a step.
    fn anomaly(&self, moment: Time) -> Step {
        let bars = self.bars.iter().filter(|bar| matches!(bar.look, Look::Stale | Look::Lost | Look::Failed));
        let last = bars.map(|bar| &bar.step).max_by_key(|step| (step.at, step.event));
        last.filter(|step| step.at >= moment).cloned().unwrap_or_else(|| {
            let text = plain(self.short_title.as_ref().unwrap_or(&self.title));
            Step { text: text.clone(), ..Step::state(moment, Fact::Told(text)) }
        })
    }

    /// The acknowledgement that came after an overwrite, and made it an anomaly. The overwrite has its own step already.
    fn late_acknowledgement(&self, moment: Time) -> Option<&Step> {
        let mut steps = self.bars.iter().map(|bar| &bar.step);
        steps.clone().find(|step| matches!(step.fact, Fact::Overwritten(_)) && step.at < moment)?;
        steps.rfind(|step| step.at == moment && step.request().is_some())
    }

    fn add_details(&mut self, run: &Run, present: &str) {
        let (played, count) = (run.session.played_scenario(), self.steps.len());
        let start = self.steps.first().map_or(Time::ZERO, |first| first.at);
        let middle = if count > MOST_ROWS { KEPT_ROWS.0..count - KEPT_ROWS.1 } else { 0..0 };
        for index in 0..count {
            let why = reasons::of(run, &played, &self.steps[index]);
            let (lead, reason) = reasons::headline(run, &self.steps[index], why.as_ref());
            let Step { at, fact, detail, .. } = &mut self.steps[index];
            (detail.lead, detail.reason, detail.why, detail.is_folded) =
                (lead, reason, why, middle.contains(&index));
            detail.time = match index {
                _ if matches!(fact, Fact::Present(..)) => {
                    present.clone_into(&mut detail.reason);
                    texts::NOW.to_owned()
                }
                0 => texts::at(duration(start.since(Time::ZERO))),
                _ if *at == start => texts::SAME_TIME.to_owned(),
                _ => format!("+{}", duration(at.since(start))),
            };
        }
    }

    /// The index of the step that tells the same event. `None` if there is none.
    pub fn index_of(&self, step: &Step) -> Option<usize> {
        self.steps.iter().position(|one| one.covers(step))
    }

    /// See [`Start::Near`](crate::state::views::Start::Near).
    pub(super) fn nearest(&self, moment: Time, number: usize) -> usize {
        let distance = |step: &&Step| (step.at.0.abs_diff(moment.0), number.abs_diff(step.number));
        self.steps.iter().min_by_key(distance).map_or(0, |step| step.number - 1)
    }

    /// The latest pause that has begun by a step, or else the first.
    pub fn pause_at(&self, index: usize) -> Option<&PauseBar> {
        self.pauses.iter().rfind(|pause| pause.first <= index + 1).or(self.pauses.first())
    }
}

/// The story's step that shows an unserved request's sentences: its client's switch, or else the next one.
fn host<'a>(steps: &'a [Step], request: &Step) -> Option<&'a Step> {
    let switch =
        steps.iter().rfind(|step| matches!(step.fact, Fact::Switched(..)) && step.place == request.place);
    let next = steps.iter().find(|step| step.at > request.at && step.event.is_some());
    switch.or(next).filter(|_| !steps.iter().any(|step| step.covers(request)))
}

/// The problem of the subject's request, if a card can show it.
fn trouble(run: &Run, subject: Subject) -> Option<Trouble> {
    let (Subject::StaleRead(op) | Subject::Unserved(op)) = subject else { return None };
    let request = run.operation(op)?;
    match (subject, request.outcome) {
        (Subject::StaleRead(_), _) if is_forged(run.session.cluster().history(), request) => {
            Some(Trouble::Forged(op))
        }
        (Subject::StaleRead(_), _) => Some(Trouble::Stale(op)),
        (_, Outcome::Unknown(why)) if why.is_timeout() => Some(Trouble::TimedOut(op)),
        (_, Outcome::Refused(_)) => Some(Trouble::Refused(op)),
        _ => None,
    }
}
