//! Puts the stepper's steps together: those of the story and those of an explanation, in the order of time.

use netsplit_sim::history::Operation;
use netsplit_sim::ids::Endpoint;
use netsplit_sim::time::Time;

use super::answer::{self, Answer};
use super::focus::{self, Focus};
use super::pause::{self, PauseBar};
use super::{reasons, texts, values};
use crate::explain::story::Story;
use crate::explain::story::campaigns::{Outcome, Round};
use crate::explain::story::step::{Kind, Step};
use crate::explain::why::Why;
use crate::explain::why::bars::Look;
use crate::results::status::pause::duration;
use crate::state::page::emphasis::plain;
use crate::state::run::Run;
use crate::state::run::account::clients::Trouble;
use crate::state::run::causes::Subject;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

/// A longer list shows only its first and its last steps at first.
const MOST_ROWS: usize = 16;
const KEPT_ROWS: (usize, usize) = (4, 6);

/// A step, with everything that the stepper shows at it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Stop {
    pub step: Step,
    /// Such as `+0.5 s`.
    pub time: String,
    /// The large words of the headline.
    pub lead: String,
    /// The rest of it. See [`Lab::step_reason`](crate::Lab::step_reason).
    pub(crate) reason: Option<String>,
    /// Whether it is in the middle of a long list, which hides it until the stepper gets there.
    pub is_folded: bool,
    /// Where its number appears on the map: between two endpoints, or at one that is named twice.
    pub(super) place: Option<[Endpoint; 2]>,
    pub(super) round: Option<Round>,
    /// The request that the step is about, and its problem. Its client's card would otherwise describe the worst recent one.
    pub(super) request: Option<(Operation, Option<Trouble>)>,
    pub(super) focus: Option<Focus>,
}

impl Stop {
    pub(super) fn spoken(&self) -> String {
        plain(&format!("{} {}", self.lead, self.reason.as_deref().unwrap_or_default()))
    }
}

pub struct Sequence {
    /// In the order of time. A step's number is its index plus one.
    pub stops: Vec<Stop>,
    /// A link's changes from before the first step.
    pub earlier: Option<String>,
    pub answer: Option<Answer>,
    /// The index of the last step that Next reaches.
    pub last: usize,
    pauses: Vec<PauseBar>,
    pub(super) values: values::Cache,
}

pub(crate) struct Sources<'a> {
    pub(crate) workspace: &'a mut Workspace,
    pub(crate) story: &'a mut Story,
    /// The steps of a watched key.
    pub(crate) of_key: &'a dyn Fn(&Run) -> Vec<Step>,
    pub(crate) why: &'a mut Why,
}

impl Sequence {
    /// The playhead has to be at the end of the steps.
    pub(crate) fn new(sources: Sources<'_>, side: Side, subject: Option<Subject>) -> Self {
        let Sources { workspace, story, of_key, why } = sources;
        let mut answer = subject.and_then(|subject| Answer::new(workspace, why, side, subject));
        // A fault can cause an anomaly long after its repair.
        let bars = answer.iter().flat_map(|answer| &answer.explanation.bars);
        let since = bars.filter(|bar| bar.look == Look::Fault).map(|bar| bar.from).min().unwrap_or(Time::MAX);
        let mut steps = story.all_steps(workspace, of_key, since);
        // Only a link's recipient has its changes as steps, so the two would count an explanation's steps differently.
        if answer.is_some() && !Story::has_incident(workspace) {
            steps.clear();
        }
        let run = &workspace.runs[Side::A];
        let played = run.session.played_scenario();
        let stop = |(index, step): (usize, &Step)| {
            let round = match step.kind {
                Kind::TookOver(Some(index)) | Kind::FailedRound(index) => Some(story.round(index).clone()),
                _ => story.open_round(run).filter(|_| step.event.is_none()),
            };
            let (lead, reason) = reasons::headline(run, &played, &steps[..=index], round.as_ref());
            let request = reasons::request(run, step)
                .filter(|_| matches!(step.kind, Kind::Resumed | Kind::Switched(_)));
            let place = step.place.or(request.map(|one| one.client.into())).map(|place| [place; 2]);
            // The timeout that reveals a split vote may be any node's.
            let is_split = round.as_ref().is_some_and(|round| round.outcome == Outcome::Split);
            let place = place.filter(|_| !is_split).or_else(|| reasons::link_of(&played, step));
            let request = request.map(|one| (*one, None));
            Stop { step: step.clone(), lead, reason, place, round, request, ..Stop::default() }
        };
        let mut stops: Vec<Stop> = steps.iter().enumerate().map(stop).collect();
        let present = stops.pop_if(|stop| stop.step.event.is_none());
        if let Some(answer) = &mut answer {
            answer::add_stops(&mut workspace.runs[side], answer, &mut stops);
        }
        focus::add(&mut workspace.runs[side], answer.as_ref(), &mut stops);
        let (run, past) = (&workspace.runs[Side::A], stops.len());
        stops.extend(present);
        let start = stops.first().map_or(Time::ZERO, |first| first.step.at);
        let middle = if stops.len() > MOST_ROWS { KEPT_ROWS.0..stops.len() - KEPT_ROWS.1 } else { 0..0 };
        for (index, stop) in stops.iter_mut().enumerate() {
            (stop.step.number, stop.is_folded) = (index + 1, middle.contains(&index));
            stop.time = match index {
                _ if index == past => texts::NOW.to_owned(),
                0 => texts::at(duration(start.since(Time::ZERO))),
                _ if stop.step.at == start => texts::SAME_TIME.to_owned(),
                _ => format!("+{}", duration(stop.step.at.since(start))),
            };
        }
        let steps: Vec<Step> = stops.iter().map(|stop| stop.step.clone()).collect();
        let pauses = if Story::has_incident(workspace) {
            pause::bars(&run.pauses_since(since), &steps)
        } else {
            Vec::new()
        };
        Self {
            last: stops.len().saturating_sub(1),
            stops,
            earlier: story.earlier(start),
            answer,
            pauses,
            values: values::Cache::default(),
        }
    }

    /// The index of the next or the previous step.
    pub(super) fn neighbour(&self, index: usize, is_forward: bool) -> Option<usize> {
        if is_forward { Some(index + 1).filter(|next| *next <= self.last) } else { index.checked_sub(1) }
    }

    /// See [`Start::Near`](super::Start::Near).
    pub(super) fn nearest(&self, moment: Time, number: usize) -> usize {
        let distance =
            |index: &usize| (self.stops[*index].step.at.0.abs_diff(moment.0), number.abs_diff(index + 1));
        (0..self.stops.len()).min_by_key(distance).unwrap_or(0)
    }

    /// The latest pause that has begun by a step, or else the first.
    pub fn pause_at(&self, index: usize) -> Option<&PauseBar> {
        self.pauses.iter().rfind(|pause| pause.first <= index + 1).or(self.pauses.first())
    }
}
