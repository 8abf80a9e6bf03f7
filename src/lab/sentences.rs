//! What the clients saw, in three sentences: how much was answered, how long that took, and whether it was right. They
//! are the first thing that people read about a run.

mod change;
mod seat;

use std::collections::BTreeSet;

use netsplit_checkers::Verdict;
use netsplit_scenario::layouts::longest_way;
use netsplit_scenario::metrics::Ended;
use netsplit_sim::frame::Status;
use netsplit_sim::history::{CallKind, Operation};
use netsplit_sim::sorting::{InOrder, gathered};
use netsplit_sim::time::{Span, Time};

use crate::state::Lab;
use crate::texts::{aftermath, runs as texts};
use crate::{units, words};
use change::{Change, changes};

/// Report requests that wait this many times the median.
const LONG: u64 = 3;
/// Longer explanations, in characters, are left to the other panels.
const SHORT: usize = 160;
/// A smaller change, as a share, is not worth a word.
const SLIGHT: f64 = 0.1;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sentence {
    pub text: String,
    pub bad: bool,
}

fn plain(text: String) -> Sentence {
    Sentence { text, bad: false }
}

fn median<'o>(answered: impl Iterator<Item = &'o Operation>) -> Option<Span> {
    let mut took: Vec<Span> = answered.filter_map(|one| Some(one.returned?.since(one.invoked))).collect();
    took.put_in_order();
    took.get(took.len().saturating_sub(1) / 2).copied()
}

pub(crate) fn answered_so_far(reads: u64, writes: u64) -> String {
    let (reads, writes) = (units::count(reads, texts::READ), units::count(writes, texts::WRITE));
    texts::answered_so_far(reads, writes)
}

/// The change since which no request was answered, if there is one. Of several, it is the first, since later trouble
/// did not cause it. After a repair the search starts again.
fn stopped(changes: &[Change], latest: Option<Time>) -> Option<&Change> {
    let since = changes.iter().filter(|change| latest.is_none_or(|latest| change.to > latest));
    since.reduce(|before, change| if before.mends || change.mends { change } else { before })
}

impl Lab {
    pub fn sentences(&mut self) -> Vec<Sentence> {
        if let Some(told) = seat::told(&self.run, self.shown.watched) {
            return told.into_iter().map(|(text, bad)| Sentence { text, bad }).collect();
        }
        let Some(answered) = self.answered() else {
            let text = if self.clock.playing { texts::NO_ANSWERS_YET } else { texts::PRESS_PLAY };
            return vec![plain(text.to_owned())];
        };
        let stuck = self.run.frame.leaderless.filter(|_| self.tells_why_beside());
        let mut all =
            vec![stuck.map_or(answered, |why| Sentence {
                text: words::leaderless(why, &self.run.names),
                bad: true,
            })];
        all.extend(self.took());
        all.push(self.right());
        all
    }

    /// On the map, the reason why nobody leads would cover a plate. On the wall it would give the answer away.
    pub(crate) fn tells_why_beside(&self) -> bool {
        self.present.on || self.is_calm() && self.run.has_sites()
    }

    fn answered(&self) -> Option<Sentence> {
        let [reads, writes, failed] = self.ended();
        let is_late = self.late();
        let waiting = self.asked().filter(|operation| is_late(operation)).count() as u64;
        let good = reads + writes;
        if good + failed == 0 {
            return None;
        }
        Some(if waiting > 0 {
            let told = units::count(failed, texts::OTHER);
            let others = if failed > 0 { texts::others_got_none(&told) } else { String::new() };
            let still = units::count(waiting, texts::REQUEST);
            Sentence { text: texts::still_waiting(&still, &others), bad: true }
        } else if failed == 0 {
            // More may be on their way.
            plain(answered_so_far(reads, writes))
        } else {
            let were = |count| if count == 1 { texts::WAS } else { texts::WERE };
            let (requests, others) = (units::count(good, texts::REQUEST), units::grouped(failed as f64));
            Sentence { text: texts::answered(requests, were(good), others, were(failed)), bad: true }
        })
    }

    /// How many reads and writes were answered, and how many requests were refused or given up.
    pub(crate) fn ended(&self) -> [u64; 3] {
        let mut ended = [0; 3];
        for operation in self.asked().filter(|operation| operation.returned.is_some()) {
            ended[match (operation.outcome.is_success(), operation.call.kind()) {
                (true, CallKind::Read) => 0,
                (true, _) => 1,
                (false, _) => 2,
            }] += 1;
        }
        ended
    }

    fn asked(&self) -> impl Iterator<Item = &Operation> {
        self.run.session.machine().history().operations.iter()
    }

    /// Whether an operation has waited much longer than others of its kind.
    fn late(&self) -> impl Fn(&Operation) -> bool + Copy + use<> {
        let reads = |operation: &Operation| operation.call.kind() == CallKind::Read;
        let usual = |read| median(self.asked().filter(|one| one.outcome.is_success() && reads(one) == read));
        let (now, usual) = (self.run.session.now(), [usual(false), usual(true)]);
        // Where most answers come from next door, one from overseas is not late.
        let far =
            if self.run.has_sites() { longest_way(self.run.session.scenario()) * 2 } else { Span::ZERO };
        move |operation| {
            let usual =
                usual[usize::from(reads(operation))].or(usual[0]).or(usual[1]).map(|usual| usual.max(far));
            let waits = now.since(operation.invoked);
            operation.returned.is_none() && usual.is_some_and(|usual| waits > usual * LONG)
        }
    }

    /// How long answers take, and how the last change affected that. Only requests after the change count, not those
    /// that were on their way.
    fn took(&self) -> Option<Sentence> {
        let (now, is_late, changes) = (self.run.session.now(), self.late(), changes(&self.run));
        let writes = self.asked().map(|operation| operation.call.kind()).find(|kind| *kind != CallKind::Read);
        let kind = writes.unwrap_or(CallKind::Read);
        let what = if kind == CallKind::Read { texts::READ } else { texts::WRITE };
        let asked = |kind: CallKind, from: Time| {
            self.asked().filter(move |one| one.call.kind() == kind && one.invoked >= from)
        };
        let answered = |kind: CallKind, from: Time, to: Time| {
            let in_time = move |one: &&Operation| one.returned.is_some_and(|at| at <= to);
            asked(kind, from).filter(|one| one.outcome.is_success()).filter(in_time)
        };
        // Between cities one median would hide what matters, and get better when the farthest is cut off.
        let doomed: BTreeSet<_> = gathered(self.run.doomed().into_iter().flat_map(|(_, writes)| writes));
        let by_site = |from: Time, to: Time| {
            let took = |site| {
                let there = answered(kind, from, to)
                    .filter(|one| !doomed.contains(&one.id))
                    .filter(|one| self.run.site_of(one.client.into()) == Some(site));
                Some((median(there)?, self.run.names.site(site)))
            };
            let all: Vec<_> = self.run.session.scenario().site_ids().filter_map(took).collect();
            let [near, far] = [all.iter().min()?, all.iter().max()?]
                .map(|(took, site)| texts::from_site(units::span(*took), site));
            Some(if near == far { near } else { format!("{near}, {far}") })
        };
        let Some(last) = changes.last() else {
            if let Some(took) = by_site(Time::ZERO, now) {
                return Some(plain(texts::takes_about(what, took, "")));
            }
            let other = median(answered(CallKind::Read, Time::ZERO, now)).filter(|_| kind != CallKind::Read);
            let reads = other.map_or_else(String::new, |took| texts::and_a_read(units::span(took)));
            let took = units::span(median(answered(kind, Time::ZERO, now))?);
            return Some(plain(texts::takes_about(what, &took, &reads)));
        };
        // Requests that failed or have waited for long.
        let unanswered = |from: Time| {
            asked(kind, from).filter(move |one| match one.returned {
                Some(_) => !one.outcome.is_success(),
                None => is_late(one),
            })
        };
        let latest = answered(kind, Time::ZERO, now).map(|one| one.invoked).max();
        let none_since = |change: &Change, client: &str| {
            let text = if change.mends {
                texts::none_yet_since(&change.what, what, client)
            } else {
                texts::none_since(&change.what, what, client)
            };
            Some(Sentence { text, bad: true })
        };
        if let Some(stopped) = stopped(&changes, latest)
            && unanswered(latest.unwrap_or_default()).next().is_some()
        {
            return none_since(stopped, "");
        }
        // The time before the last change starts with the change before.
        let before = changes.iter().rev().nth(1).map_or(Time::ZERO, |change| change.to);
        let served: BTreeSet<_> = gathered(answered(kind, last.to, now).map(|one| one.client));
        let had: BTreeSet<_> = gathered(answered(kind, before, last.from).map(|one| one.client));
        let asking: BTreeSet<_> = gathered(unanswered(last.to).map(|one| one.client));
        let lost = asking.into_iter().filter(|client| had.contains(client) && !served.contains(client));
        let lost: Vec<&str> = lost.take(3).map(|client| self.run.names.client(client)).collect();
        if !lost.is_empty() {
            return none_since(last, &texts::from_client(lost.join(texts::OR)));
        }
        if let Some(took) = by_site(last.to, now) {
            return Some(plain(texts::since(self.took_over(), &last.what, what, texts::now_takes(took))));
        }
        let was = median(answered(kind, before, last.from));
        let Some(is) =
            median(answered(kind, last.to, now).filter(|one| had.is_empty() || had.contains(&one.client)))
        else {
            return Some(plain(texts::before(
                &last.what,
                what,
                by_site(before, last.from).or(was.map(units::span))?,
            )));
        };
        let (is_ms, is) = (is.as_ms(), units::span(is));
        // A client that still waits may be the farthest. Without it, writes would look faster than they are.
        let text = match was.filter(|_| had.is_subset(&served)) {
            None => texts::now_takes(&is),
            Some(was) if (is_ms - was.as_ms()).abs() <= SLIGHT * was.as_ms() => texts::still_takes(&is),
            Some(was) => texts::takes_now_took_before(&is, units::span(was)),
        };
        Some(plain(texts::since(self.took_over(), &last.what, what, &text)))
    }

    /// The new leader after the old one crashed; empty if there is none.
    fn took_over(&self) -> String {
        let leads = |status: Status| {
            let nodes = self.run.frame.nodes.iter();
            let leads = nodes.filter(move |node| node.replica.leads && node.status == status);
            leads.max_by_key(|node| node.replica.term)
        };
        match (leads(Status::Down), leads(Status::Up)) {
            (Some(old), Some(new)) if new.replica.term > old.replica.term => {
                texts::took_over(self.run.names.node(new.id))
            }
            _ => String::new(),
        }
    }

    fn right(&mut self) -> Sentence {
        if let Some((leader, writes)) =
            self.run.doomed().filter(|_| self.run.session.machine().losses().is_empty())
        {
            let writes = units::count(writes.len() as u64, texts::WRITE);
            return Sentence { text: aftermath::doomed(self.run.names.node(leader), writes), bad: true };
        }
        let verdicts = self.run.session.verdicts();
        let broken = |name: &str| {
            verdicts.iter().find_map(|(known, verdict)| match verdict {
                Verdict::Broken(_) if *known == name => Some(verdict.sentence().to_owned()),
                _ => None,
            })
        };
        if let Some(how) = broken("no-lost-writes") {
            return Sentence { text: how, bad: true };
        }
        let linearizable = broken("linearizable");
        let fates = self.run.session.fates();
        let overwritten = fates.overwritten.len() as u64;
        if overwritten > 0 {
            let them = if overwritten == 1 { texts::ONE_OVERWRITTEN } else { texts::SEVERAL_OVERWRITTEN };
            let text = texts::overwritten(overwritten, fates.acknowledged, them);
            return Sentence { text, bad: true };
        }
        if let Some(how) = linearizable {
            let is_short = how.chars().count() <= SHORT;
            let text = if is_short { how } else { texts::CONTRADICTION.to_owned() };
            return Sentence { text, bad: true };
        }
        let all = self.run.session.metrics().points().iter().all(|point| point.outcome == Ended::Success);
        let came = if all { "" } else { texts::THAT_CAME };
        plain(texts::all_right(came))
    }
}

#[cfg(test)]
mod tests;
