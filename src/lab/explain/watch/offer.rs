//! Offers one change of the settings that fixes the anomaly, or one that would cause it. A replay decides whether the change
//! does that, and measures its price.

use netsplit_experiments::replication_modes::replication_factor;
use netsplit_protocols::profile::PresetValue;
use netsplit_protocols::profile::alternatives::{Aim, Alternative};
use netsplit_scenario::Scenario;
use netsplit_scenario::metrics::difference::Quantity;
use netsplit_scenario::model::{ParameterValue, StepAction};
use netsplit_sim::history::Operation;
use netsplit_sim::ids::OpId;
use netsplit_sim::time::{Span, Time};

use super::caption::{Words, is_untouched_example, latency};
use super::close_call::CloseCall;
use super::news::{News, has_old_copy, news};
use super::pace::Pace;
use super::replay::Replayed;
use super::{Watch, texts, values};
use crate::state::page::effect::Effect;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::run::values::copies::{Held, returned};
use crate::state::run::values::{Look, Loss, entries_of};
use crate::state::workspace::Workspace;

/// How long a replay continues after a write was lost in the user's run, because its own replicas may merge later.
const SETTLING: Span = Span::from_s(1);

#[derive(Clone)]
struct Offer {
    label: &'static str,
    /// The start of the sentence that states the price, and the rest of it.
    phrase: &'static str,
    price: String,
    scenario: Scenario,
    /// Where the playhead goes.
    at: Time,
    /// The position of the read that is played again from there.
    read: Option<usize>,
}

#[derive(Default)]
pub(super) struct Offers {
    /// The last search, with its news and the run's edit revision.
    searched: Option<((News, u64), Option<Offer>)>,
    /// The price of the accepted offer. It stays until the run has another edit revision.
    accepted: Option<(u64, String)>,
}

impl Offers {
    pub(super) fn invalidate(&mut self) {
        self.searched = None;
    }

    fn current(&self) -> Option<&Offer> {
        self.searched.as_ref()?.1.as_ref()
    }
}

impl Watch {
    /// Searches again if the news or the run has changed. That takes a replay, so don't call it during a drag.
    pub(crate) fn find_offer(&mut self, workspace: &Workspace) {
        let run = &workspace.runs[Side::A];
        let is_free =
            run.locks().is_empty() && workspace.page.assignment().is_none() && !workspace.runs.is_comparing();
        let values = values(run).filter(|_| {
            is_free && !workspace.clock.rebuilding && !run.has_shops() && !is_untouched_example(run)
        });
        let found = values.and_then(|values| Some((Words { run, values }, news(run, values)?)));
        let Some((words, news)) = found else { return self.offers.invalidate() };
        let question = (news, run.session.changes().revision());
        if self.offers.searched.as_ref().is_none_or(|(asked, _)| *asked != question) {
            self.offers.searched = Some((question, search(&words, news)));
        }
    }

    /// The text of the offer's button.
    pub fn offer(&self) -> Option<&'static str> {
        self.offers.current().map(|offer| offer.label)
    }

    /// The price of the offer, or else that of the offer that the user has just accepted.
    pub fn price(&self, workspace: &Workspace) -> Option<String> {
        let revision = workspace.runs[Side::A].session.changes().revision();
        let accepted =
            self.offers.accepted.as_ref().filter(|(then, _)| *then == revision && workspace.is_watching());
        match (self.offers.current(), accepted) {
            // Its usual sentence would seem to describe the replay that has just happened.
            (Some(offer), Some(_)) => Some(texts::was_replayed(texts::if_chosen(offer.label, &offer.price))),
            (Some(offer), None) => Some(texts::with_price(offer.phrase, &offer.price)),
            (None, accepted) => accepted.map(|(_, price)| texts::was_replayed(price)),
        }
    }

    pub fn accept_offer(&mut self, workspace: &mut Workspace) {
        self.find_offer(workspace);
        let Some(Offer { phrase, price, scenario, at, read, .. }) = self.offers.current().cloned() else {
            return;
        };
        workspace.begin_undo_group();
        if workspace.edit(Side::A, scenario) {
            workspace.example = None;
            workspace.seek(Side::A, at);
            self.pace = read.map(|number| Pace::start(workspace, number));
            self.offers.accepted = Some((
                workspace.runs[Side::A].session.changes().revision(),
                texts::with_price(phrase, price),
            ));
            workspace.out.push(Effect::Show("status"));
        }
    }
}

fn search(words: &Words<'_>, news: News) -> Option<Offer> {
    let Words { run, values } = *words;
    let (aim, op) = match news {
        News::StaleRead(op) => (Aim::FreshRead, op),
        News::Lost(loss) => (Aim::KeptWrite, loss.op()),
        News::Read(op) if has_old_copy(run) => (Aim::StaleRead, op),
        News::Siblings(op) => (Aim::OverwrittenWrite, op),
        News::Survived(op) => return lose_in_flight(words, op),
        _ => return None,
    };
    let (request, number) = (run.operation(op)?, values.history.requests.binary_search(&op).ok()?);
    let attempt = |label, phrase, scenario: Scenario| {
        let mut replay =
            Replayed::of(run, values, Some(scenario).filter(|new| new != run.session.scenario())?)?;
        let (price, at, read) = match news {
            News::Lost(loss) => (kept_write(words, loss, number, &mut replay)?, replay.session.now(), None),
            News::Siblings(_) => (overwritten_write(words, &mut replay)?, replay.session.now(), None),
            _ => {
                (other_read(words, request, number, &replay)?, replay.request(number)?.invoked, Some(number))
            }
        };
        Some(Offer { label, phrase, price, scenario: replay.session.scenario().clone(), at, read })
    };
    if aim == Aim::FreshRead && request.is_from_cache() {
        let mut scenario = run.session.scenario().clone();
        scenario.clients[request.client.index()].cache = Span::ZERO;
        return attempt(texts::TURN_CACHE_OFF, texts::WITHOUT_CACHE, scenario);
    }
    let mut candidates = run.session.profile().alternatives.iter().filter(|one| one.aim == aim);
    candidates.find_map(|one| attempt(one.label, one.phrase, changed(run, one)?))
}

fn lose_in_flight(words: &Words<'_>, op: OpId) -> Option<Offer> {
    let close_call = CloseCall::of(words.run, words.values, words.run.operation(op)?)?;
    Some(Offer {
        label: texts::LOSE_IT,
        phrase: texts::IF_MESSAGES_ARE_LOST,
        price: texts::price_only_copy(words.node(close_call.node)),
        scenario: close_call.without_messages(words.run),
        at: words.run.session.now(),
        read: None,
    })
}

/// The run's scenario with other settings from start to end.
fn changed(run: &Run, alternative: &Alternative) -> Option<Scenario> {
    let mut scenario = run.session.scenario().clone();
    for &(id, setting) in alternative.settings {
        let parameter = run.session.about().parameters.iter().find(|parameter| parameter.id == id)?;
        let value = match setting {
            PresetValue::Choice(choice) => ParameterValue::Choice(choice.to_owned()),
            PresetValue::Exactly(count) => ParameterValue::Count(count),
            PresetValue::Majority => ParameterValue::Count(replication_factor(&run.session) / 2 + 1),
            PresetValue::Max => ParameterValue::Count(parameter.range.bounds(scenario.group_size()).1),
        };
        scenario.protocol.parameters.insert(id.to_owned(), value);
        scenario.script.retain_mut(|step| match &mut step.action {
            StepAction::Configure { parameters, partitioning, .. } => {
                parameters.remove(id).is_none() || !parameters.is_empty() || !partitioning.is_empty()
            }
            _ => true,
        });
    }
    Some(scenario)
}

/// The price, if the replay turns a stale read into one that isn't stale, or the reverse.
fn other_read(words: &Words<'_>, read: &Operation, number: usize, replay: &Replayed) -> Option<String> {
    let new = replay.request(number)?;
    let is_stale = replay.history.is_stale(new.id);
    if is_stale == words.values.history.is_stale(read.id) {
        return None;
    }
    if !new.outcome.is_success() {
        return Some(texts::price_failure(latency(&new), latency(read)));
    }
    let found = returned(replay.session.cluster(), new.outcome);
    let value =
        words.list(&found.into_iter().map(|value| Held { value, look: Look::Plain }).collect::<Vec<_>>());
    // The same value isn't stale if the write that it misses has failed in the replay, but that is no fix for the read.
    if value == words.result(read) {
        return None;
    }
    let price = if is_stale {
        texts::price_stale(value, latency(&new), latency(read))
    } else {
        texts::price_fresh(value, latency(&new), latency(read))
    };
    Some(price + &slower_write(words, number, replay).unwrap_or_default())
}

/// A further sentence, if the write before a read takes longer or fails in the replay.
fn slower_write(words: &Words<'_>, read: usize, replay: &Replayed) -> Option<String> {
    let number =
        (0..read).rfind(|number| replay.request(*number).is_some_and(|one| one.call.writes().is_some()))?;
    let (old, new) = (words.run.operation(words.values.history.requests[number])?, replay.request(number)?);
    if old.outcome.is_success() && !new.outcome.is_success() {
        return Some(texts::WRITE_IS_UNACKNOWLEDGED.to_owned());
    }
    let ms = [old.returned?.since(old.invoked), new.returned?.since(new.invoked)].map(Span::as_ms);
    let is_slower = ms[1] > ms[0] && Quantity::Milliseconds.differs(ms);
    is_slower.then(|| texts::write_is_slower(latency(&new), latency(old)))
}

fn is_lost(replay: &mut Replayed, write: OpId) -> bool {
    let lost = replay.session.lost_writes();
    lost.overwritten.iter().any(|one| one.op == write) || lost.discarded.iter().any(|one| one.op == write)
}

/// The price, if the replay doesn't lose the write.
fn kept_write(words: &Words<'_>, loss: Loss, number: usize, replay: &mut Replayed) -> Option<String> {
    let known = if let Loss::Discarded(lost) = loss { lost.certain } else { words.run.time_of(loss.event()) };
    replay.play_to(known + replay.delay + SETTLING)?;
    let (old, new) = (words.run.operation(loss.op())?, replay.request(number)?);
    if is_lost(replay, new.id) || new.returned.is_none() {
        return None;
    }
    if !new.outcome.is_success() {
        return Some(texts::price_unacknowledged(latency(&new), latency(old)));
    }
    if let Loss::Discarded(_) = loss {
        return Some(texts::price_kept(latency(&new), latency(old)));
    }
    words.values.copies.iter().find_map(|copy| {
        let view = replay.session.cluster().view(copy.node);
        let entries = entries_of(&view.keys, old.call.key());
        let held: Vec<Held> =
            entries.iter().map(|entry| Held { value: Some(entry.value), look: Look::Plain }).collect();
        (held.len() > 1 && entries.iter().any(|entry| entry.op == new.id))
            .then(|| texts::price_siblings(words.list(&held)))
    })
}

/// The price, if the replay overwrites one of the siblings.
fn overwritten_write(words: &Words<'_>, replay: &mut Replayed) -> Option<String> {
    let siblings = &words.values.copies.iter().find(|copy| copy.has_siblings())?.held;
    replay.play_to(words.values.history.changed + replay.delay + SETTLING)?;
    words.values.history.requests.iter().enumerate().find_map(|(number, op)| {
        let (old, new) = (words.run.operation(*op)?, replay.request(number)?);
        let is_sibling = siblings.iter().any(|held| held.value == old.call.writes());
        (is_sibling && is_lost(replay, new.id))
            .then(|| texts::price_overwritten(words.client(old), words.result(old)))
    })
}
