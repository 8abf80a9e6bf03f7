//! Turns an explanation into steps. A bar gets the number of the story's step for the same event, or else a step of its own.

use netsplit_scenario::metrics::meters::is_forged;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::{CallKind, Operation, Outcome};
use netsplit_sim::ids::{Endpoint, EventId};
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::Time;

use super::sequence::Stop;
use super::texts;
use crate::explain::story::step::{Kind, Step};
use crate::explain::why::bars::{Bar, Look};
use crate::explain::why::explanation::Explanation;
use crate::explain::why::log_divergence::LogDivergence;
use crate::explain::why::{Why, lost_writes, moment_of};
use crate::state::page::emphasis::{Screens, for_screen, plain};
use crate::state::run::Run;
use crate::state::run::account::clients::Trouble;
use crate::state::run::causes::Subject;
use crate::state::run::causes::faults::Faults;
use crate::state::run::causes::losses::Failover;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::units;

/// The answer to “Why?”, as of the end of the steps.
pub struct Answer {
    pub(super) subject: Subject,
    pub explanation: Explanation,
    /// For each bar, the number of its step.
    pub numbers: Vec<Option<usize>>,
    /// The index of the step that shows it.
    pub stop: usize,
    /// Whether that step's headline is the explanation's title and sentence. Otherwise it is a step of the story.
    pub is_headline: bool,
    pub lost: Option<LostWrites>,
    pub logs: Option<LogDivergence>,
}

pub struct LostWrites {
    pub title: String,
    pub count: usize,
    /// Each reason, with the writes that each client lost to it.
    pub list: Vec<(String, Vec<(String, String)>)>,
}

impl Answer {
    pub(super) fn new(
        workspace: &mut Workspace,
        why: &mut Why,
        side: Side,
        subject: Subject,
    ) -> Option<Self> {
        let explanation = why.explain(&mut workspace.runs[side], side, subject)?;
        let is_overwritten = matches!(subject, Subject::OverwrittenWrite(_));
        let is_loss = matches!(subject, Subject::LostWrite(_))
            || subject == Subject::Violation(Promise::NoLostWrites.checker());
        let lost =
            (is_overwritten || is_loss).then(|| lost_writes::list(workspace, side, is_overwritten)).flatten();
        let lost = lost.map(|lost| LostWrites {
            list: lost.list(&workspace.runs[side]),
            title: lost.title,
            count: lost.count,
        });
        let logs = why.log_divergence(workspace, side);
        Some(Self { subject, explanation, numbers: Vec::new(), stop: 0, is_headline: false, lost, logs })
    }
}

/// The request that a bar stands for.
pub(super) fn operation<'a>(run: &'a Run, bar: &Bar) -> Option<&'a Operation> {
    let client = bar.place?[0].client().filter(|_| !matches!(bar.look, Look::Fault | Look::Lag))?;
    run.operations_from(bar.from)
        .iter()
        .take_while(|one| one.invoked == bar.from)
        .find(|one| one.client == client)
}

/// A request's step is at its response. Lag matters when the last request begins.
fn time_of(run: &Run, bar: &Bar, bars: &[Bar]) -> Time {
    match operation(run, bar) {
        Some(request) => request.returned.unwrap_or(run.session.now()),
        None if bar.look == Look::Lag => bars.iter().map(|one| one.from).fold(bar.from, Time::max),
        None => bar.from,
    }
}

/// Inserts the explanation's steps among those of the story, and fills in the answer's numbers.
pub(super) fn add_stops(run: &mut Run, answer: &mut Answer, stops: &mut Vec<Stop>) {
    let (now, subject) = (run.session.now(), answer.subject);
    let moment = moment_of(run, subject).map_or(now, |moment| moment.min(now));
    let (run, Explanation { title, bars, says, .. }) = (&*run, &answer.explanation);
    // This bar is the anomaly itself.
    let is_anomaly = |index: &usize| matches!(bars[*index].look, Look::Stale | Look::Lost | Look::Failed);
    let last = (0..bars.len()).filter(is_anomaly).max_by_key(|index| time_of(run, &bars[*index], bars));
    let same_event = |bar: &Bar| {
        let is_it = |index: &usize| {
            let Stop { step, place, .. } = &stops[*index];
            step.at == bar.from
                && match step.kind {
                    Kind::Change(_) => bar.look == Look::Fault,
                    Kind::TookOver(_) => bar.look == Look::Plain && bar.place == *place,
                    _ => false,
                }
        };
        let mut same = (0..stops.len()).filter(is_it);
        same.clone().find(|index| stops[*index].place == bar.place).or(same.next())
    };
    // By bar, and then for the answer: the index of its step.
    let mut indices: Vec<Option<usize>> =
        bars.iter().map(same_event).chain([shared_stop(run, subject, moment, stops)]).collect();
    answer.is_headline = indices[bars.len()].is_none();
    // The sentence about an unserved request already says where it got stuck.
    let is_step = |bar: &Bar| bar.look == Look::Fault || !matches!(subject, Subject::Unserved(_));
    // The story has the loss of a write, but not the write itself.
    let is_told = |index: usize| {
        Some(index) == last
            && !(matches!(subject, Subject::LostWrite(_) | Subject::OverwrittenWrite(_))
                && operation(run, &bars[index]).is_some())
    };
    let mut own: Vec<(usize, Stop)> = (0..bars.len())
        .filter(|index| indices[*index].is_none() && !is_told(*index) && is_step(&bars[*index]))
        .map(|index| (index, stop_of_bar(run, subject, &bars[index], time_of(run, &bars[index], bars))))
        .filter(|(_, stop)| stop.step.at <= moment)
        .collect();
    own.put_in_order_by_key(|(_, stop)| stop.step.at);
    own.extend(answer.is_headline.then(|| {
        let anomaly = Stop {
            lead: texts::sentence(plain(title)),
            reason: Some(says.clone()),
            request: trouble(run, subject).map(|(request, trouble)| (request, Some(trouble))),
            ..stop(run, last.and_then(|index| bars[index].place), moment, short_title(title))
        };
        (bars.len(), anomaly)
    }));
    for (bar, stop) in own {
        let place = stops.partition_point(|other| other.step.at <= stop.step.at);
        indices.iter_mut().flatten().filter(|index| **index >= place).for_each(|index| *index += 1);
        stops.insert(place, stop);
        indices[bar] = Some(place);
    }
    answer.stop = indices.pop().flatten().unwrap_or(0);
    // A step of the story may show the answer, but be about another event.
    let is_its_step = answer.is_headline || matches!(stops[answer.stop].step.kind, Kind::Lost(..));
    last.into_iter().filter(|_| is_its_step).for_each(|index| _ = indices[index].get_or_insert(answer.stop));
    answer.numbers = indices.into_iter().map(|index| Some(index? + 1)).collect();
}

fn stop_of_bar(run: &Run, subject: Subject, bar: &Bar, at: Time) -> Stop {
    let request = operation(run, bar).filter(|one| bar.look != Look::Stale && one.outcome.is_success());
    let lone = request
        .filter(|write| subject == Subject::LostWrite(write.id))
        .and_then(|write| lone_write(run, write));
    let (text, reason) = match lone {
        Some((text, reason)) => (text, Some(reason)),
        None => {
            // At this step, nothing has happened to a write yet.
            let own = request.map(|one| Bar::of_operation(run, one, Look::Plain).text);
            (
                format!("{} {}", bar.who, own.as_ref().unwrap_or(&bar.text)).trim_start().to_owned(),
                reason(run, bar),
            )
        }
    };
    let mut stop = Stop {
        lead: texts::sentence(plain(&text)),
        reason,
        request: request.map(|one| (*one, None)),
        ..stop(run, bar.place, at, for_screen(&text, Screens::Narrow))
    };
    stop.step.is_fault = bar.look == Look::Fault;
    stop
}

/// The words for a write that a primary acknowledged while a fault separated it from its successor.
fn lone_write(run: &Run, write: &Operation) -> Option<(String, String)> {
    let Failover { old, new, .. } = run.failover(write, None, &run.takeovers())?;
    let applied = run.origin(write)?.0;
    Faults::during(run, applied, applied).between(old.into(), new.into())?;
    let what =
        plain(&Bar::of_operation(run, &Operation { outcome: Outcome::Pending, ..*write }, Look::Plain).text);
    let reason =
        texts::only_on(run.names.client(write.client), what, run.node_name(new), holders(run, write)?);
    Some((texts::kept_acknowledging(run.node_name(old)), reason))
}

/// The index of the story's step that shows the answer. `None` if it needs a step of its own.
fn shared_stop(run: &Run, subject: Subject, moment: Time, stops: &[Stop]) -> Option<usize> {
    let follows = |step: &Step| match (subject, step.kind) {
        (Subject::LostWrite(_), Kind::Lost(..)) => step.at <= moment && run.account.damage.doomed.is_none(),
        (Subject::Unserved(op), Kind::Switched(_)) => {
            run.operation(op).map(|one| one.client.into()) == step.place
        }
        _ => false,
    };
    // One of many unserved requests isn't worth a step in the middle of a recovery.
    let next = stops
        .iter()
        .position(|stop| stop.step.at > moment)
        .filter(|_| matches!(subject, Subject::Unserved(_)));
    stops.iter().rposition(|stop| follows(&stop.step)).or(next)
}

/// The subject's request, if a card can show its problem.
fn trouble(run: &Run, subject: Subject) -> Option<(Operation, Trouble)> {
    let (Subject::StaleRead(op) | Subject::Unserved(op)) = subject else { return None };
    let request = *run.operation(op)?;
    let trouble = match (subject, request.outcome) {
        (Subject::StaleRead(_), _) if is_forged(run.session.cluster().history(), &request) => {
            Trouble::Forged(op)
        }
        (Subject::StaleRead(_), _) => Trouble::Stale(op),
        (_, Outcome::Unknown(why)) if why.is_timeout() => Trouble::TimedOut(op),
        (_, Outcome::Refused(_)) => Trouble::Refused(op),
        _ => return None,
    };
    Some((request, trouble))
}

/// A list has no room for the guarantee before the colon.
fn short_title(title: &str) -> String {
    let title = plain(title);
    title.split_once(": ").map_or(title.as_str(), |(_, what)| what).to_owned()
}

fn stop(run: &Run, place: Option<[Endpoint; 2]>, at: Time, text: String) -> Stop {
    // The last event up to that moment.
    let event = run.first_event_from(Time(at.0 + 1)).checked_sub(1).map(|index| EventId(index as u32));
    Stop { step: Step { at, event, text, ..Step::default() }, place, ..Stop::default() }
}

/// The nodes that had applied a write when it was acknowledged. `None` if there are none.
fn holders(run: &Run, write: &Operation) -> Option<String> {
    let mut holders: Vec<_> = run.applied(write, write.returned?).map(|(_, node)| node).collect();
    holders.put_in_order();
    holders.dedup();
    (!holders.is_empty()).then(|| run.place_names(&holders))
}

fn reason(run: &Run, bar: &Bar) -> Option<String> {
    if bar.look == Look::Lag {
        return Some(texts::LAG_NEEDS_NO_FAULT.to_owned());
    }
    let request = operation(run, bar)?;
    let took = units::span(request.returned?.since(request.invoked));
    Some(match holders(run, request).filter(|_| request.call.kind() != CallKind::Read) {
        Some(holders) => texts::write_took(took, holders),
        None => texts::request_took(took),
    })
}
