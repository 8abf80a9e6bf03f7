//! Decides whether a run has failed, from the operations that its clients saw.

use netsplit_checkers::{Checker, DEFAULT_BUDGET, Input, Observations, Verdict, recording};
use netsplit_scenario::Scenario;
use netsplit_scenario::describe::{self, Names, units};
use netsplit_sim::cluster::Cluster;
use netsplit_sim::history::{Call, History, Operation, Outcome};
use netsplit_sim::ids::Value;
use netsplit_sim::protocol::Promise;
use netsplit_sim::reasons::Reason;
use netsplit_sim::setup::Home;
use netsplit_sim::time::Time;
use netsplit_sim::trace::EventKind;
use serde::{Deserialize, Serialize};

use crate::driver::MAX_EVENTS;
use crate::{Exercise, headline, texts};

/// Why a run failed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    pub cause: Cause,
    /// A few plain words, without a full stop. A technical name may follow them in brackets.
    pub headline: String,
    pub sentence: String,
    /// The operations that show it, as indices into the run's history.
    pub operations: Vec<u32>,
    /// The line of an error in the script.
    pub line: Option<u32>,
    /// The instant at which it became certain.
    pub at_ns: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Cause {
    /// The script threw an exception, exceeded a limit, or lacks a handler.
    Error,
    /// The checker with this name found a violation.
    Violation(String),
    /// The checker with this name couldn't decide.
    Unknown(String),
    /// A read returned the value of a write that was refused, or that was never made to its key, or a total out of range.
    ImpossibleRead,
    /// A request that has to succeed didn't.
    Unavailable,
    /// A final read didn't succeed.
    NoRecovery,
}

impl Cause {
    /// Its name in JSON and in the page's attributes. For a violation, that is the checker's name.
    pub fn id(&self) -> &str {
        match self {
            Self::Error => "error",
            Self::Violation(checker) => checker,
            Self::Unknown(_) => "unknown",
            Self::ImpossibleRead => "impossible-read",
            Self::Unavailable => "unavailable",
            Self::NoRecovery => "no-recovery",
        }
    }
}

/// The operations that must succeed, by their indices in the history.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Expectations {
    pub(crate) required: Vec<u32>,
    /// All operations from this one on are final reads.
    pub(crate) first_final_read: Option<u32>,
}

pub(crate) struct Checks<'a> {
    pub(crate) exercise: &'a Exercise,
    pub(crate) scenario: &'a Scenario,
    pub(crate) cluster: &'a Cluster,
    pub(crate) names: Names,
    pub(crate) expectations: &'a Expectations,
}

impl Checks<'_> {
    /// The script's error if there is one, and otherwise the earliest finding.
    pub(crate) fn finding(&self) -> Option<Finding> {
        let now = self.cluster.now();
        if let Some(error) = self.cluster.error() {
            let sentence = netsplit_scripting::describe_error(error, &self.names);
            return Some(Finding {
                line: error.line,
                ..Finding::new(Cause::Error, texts::ERROR, sentence, now)
            });
        }
        let mut observations = Observations::from_history(self.history());
        observations.sessions.clone_from(&self.names.clients);
        observations.operations.iter_mut().for_each(|one| one.is_final = self.is_final(one.id.0));
        let violations =
            self.exercise.guarantees.iter().filter_map(|checker| self.check(checker, &observations));
        let too_long = (self.cluster.totals().events >= MAX_EVENTS).then(|| {
            let sentence = texts::too_many_events(units::grouped(MAX_EVENTS as f64), units::playhead(now));
            Finding::new(Cause::Error, texts::TOO_BUSY, sentence, now)
        });
        // Of two findings at the same instant, the first is taken, and an impossible read is the plainer explanation.
        let findings = self
            .impossible_read()
            .into_iter()
            .chain(violations)
            .chain(self.unserved())
            .chain(self.redirect())
            .chain(too_long);
        findings.min_by_key(|finding| finding.at_ns).or_else(|| self.impossible_total())
    }

    fn history(&self) -> &History {
        self.cluster.history()
    }

    fn is_final(&self, op: u32) -> bool {
        self.expectations.first_final_read.is_some_and(|first| op >= first)
    }

    fn check(&self, checker: &Checker, observations: &Observations) -> Option<Finding> {
        let final_reads = || self.history().operations.iter().filter(|one| self.is_final(one.id.0));
        let needs_final_reads =
            [Promise::Converges, Promise::NoLostWrites].map(Promise::checker).contains(&checker.name);
        // A final read that failed is reported by itself.
        let has_final_reads =
            final_reads().next().is_some() && final_reads().all(|one| one.outcome.is_success());
        if needs_final_reads && !has_final_reads {
            return None;
        }
        if checker.name == Promise::Converges.checker() {
            return self.divergence(&final_reads().collect::<Vec<_>>());
        }
        let input = Input::of(observations);
        let verdict = if needs_final_reads {
            recording::judge(checker, &input, DEFAULT_BUDGET)
        } else {
            (checker.check)(&input, DEFAULT_BUDGET)
        };
        let (name, now) = (checker.name.to_owned(), self.cluster.now());
        match verdict {
            Verdict::Holds => None,
            Verdict::Broken(witness) => {
                let operations = witness.operations.iter().map(|op| op.0).collect();
                let headline =
                    headline::of(checker, &witness.operations, self.scenario, self.history(), &self.names);
                let at = witness.at.unwrap_or(now);
                Some(Finding {
                    operations,
                    ..Finding::new(Cause::Violation(name), &headline, witness.sentence, at)
                })
            }
            // More operations may settle it, so it counts only at the end.
            Verdict::Unknown(unknown) => has_final_reads.then(|| {
                Finding::new(Cause::Unknown(name), &texts::undecided(checker.title), unknown.reason, now)
            }),
        }
    }

    /// Unlike in a recorded history, a write that timed out doesn't excuse a difference, because the nodes had time to recover.
    fn divergence(&self, reads: &[&Operation]) -> Option<Finding> {
        let history = self.history();
        let found = |read: &Operation| match read.outcome {
            Outcome::Read(None) if history.counts(read.call.key()) => Outcome::Read(Some(Value(0))),
            outcome => outcome,
        };
        let differ = |pair: &&[&Operation]| pair[0].call == pair[1].call && found(pair[0]) != found(pair[1]);
        let &[first, second] = reads.windows(2).find(differ)? else { return None };
        let value = |read: &Operation| match found(read) {
            Outcome::Read(Some(value)) => describe::stored_value(history, read.call.key(), value),
            _ => texts::NOTHING.to_owned(),
        };
        let client = |read: &Operation| self.names.client(read.client);
        let key = describe::key(first.call.key());
        let sentence =
            texts::final_reads_differ(client(first), value(first), key, client(second), value(second));
        let cause = Cause::Violation(Promise::Converges.checker().to_owned());
        let finding = Finding::new(cause, texts::DIVERGED, sentence, second.returned?);
        Some(Finding { operations: vec![first.id.0, second.id.0], ..finding })
    }

    /// The weaker guarantees constrain only the order of values, but no exercise allows a value that was never written.
    fn impossible_read(&self) -> Option<Finding> {
        let history = self.history();
        let check = |read: &Operation| {
            let (key, client) = (read.call.key(), self.names.client(read.client));
            let Outcome::Read(Some(value)) = read.outcome else { return None };
            let write = history
                .operations
                .iter()
                .find(|one| one.call.key() == key && one.call.writes() == Some(value));
            let (value, key_name) = (describe::value(value), describe::key(key));
            let (headline, sentence) = match write {
                _ if history.counts(key) => return None,
                None => (texts::NEVER_WRITTEN, texts::never_written(client, value, key_name)),
                Some(write) if matches!(write.outcome, Outcome::Refused(_) | Outcome::NotSwapped) => {
                    let writer = self.names.client(write.client);
                    (texts::REFUSED_WRITE, texts::refused_write(writer, value, client, key_name))
                }
                Some(_) => return None,
            };
            let at = read.returned.max(write.and_then(|write| write.returned))?;
            let operations = write.into_iter().chain([read]).map(|one| one.id.0).collect();
            Some(Finding { operations, ..Finding::new(Cause::ImpossibleRead, headline, sentence, at) })
        };
        history.operations.iter().filter_map(check).min_by_key(|finding| finding.at_ns)
    }

    /// A counter's read may be stale, but it must be within the range that the additions so far allow.
    fn impossible_total(&self) -> Option<Finding> {
        let history = self.history();
        history.operations.iter().filter(|one| history.counts(one.call.key())).find_map(|read| {
            let Outcome::Read(Some(value)) = read.outcome else { return None };
            let (key, at, total) = (read.call.key(), read.returned?, value.0 as i64);
            let earlier = history.operations.iter().filter(|one| one.call.key() == key && one.invoked <= at);
            let (least, most) = earlier.fold((0, 0), |(least, most), one| match one.call {
                Call::Add { amount, .. } => (least + amount.min(0), most + amount.max(0)),
                _ => (least, most),
            });
            (!(least..=most).contains(&total)).then(|| {
                let sentence = texts::impossible_total(
                    self.names.client(read.client),
                    total,
                    describe::key(key),
                    least,
                    most,
                );
                let finding = Finding::new(Cause::ImpossibleRead, texts::IMPOSSIBLE_TOTAL, sentence, at);
                Finding { operations: vec![read.id.0], ..finding }
            })
        })
    }

    fn redirect(&self) -> Option<Finding> {
        let events = self.exercise.forbids_redirects.then(|| self.cluster.trace().kept())?;
        events.iter().find_map(|event| {
            let EventKind::Retried { op, node } = event.kind else { return None };
            let client = self.history().operations[op.index()].client;
            let is_away =
                matches!(self.scenario.clients[client.index()].home, Home::Node(home) if home != node);
            is_away.then(|| {
                let sentence = texts::redirected(self.names.client(client), self.names.node(node));
                let finding = Finding::new(Cause::Unavailable, texts::REDIRECTED, sentence, event.at);
                Finding { operations: vec![op.0], ..finding }
            })
        })
    }

    fn unserved(&self) -> Option<Finding> {
        let is_required = |op: u32| self.expectations.required.contains(&op) || self.is_final(op);
        let failed =
            self.history().operations.iter().filter(|one| is_required(one.id.0) && !one.outcome.is_success());
        let (at, operation) =
            failed.filter_map(|one| Some((one.returned?, one))).min_by_key(|(at, _)| *at)?;
        let (client, call) = (self.names.client(operation.client), describe::call(operation.call));
        let outcome = match operation.outcome {
            Outcome::Unknown(Reason::ClientTimeout) => {
                texts::no_response(units::span(at.since(operation.invoked)))
            }
            Outcome::Refused(why) | Outcome::Unknown(why) => why.to_string(),
            _ => unreachable!("the operation has ended without success"),
        };
        let finding = if self.is_final(operation.id.0) {
            Finding::new(
                Cause::NoRecovery,
                texts::NO_RECOVERY,
                texts::final_read_failed(client, call, outcome),
                at,
            )
        } else {
            Finding::new(
                Cause::Unavailable,
                texts::UNAVAILABLE,
                texts::request_failed(client, call, outcome),
                at,
            )
        };
        Some(Finding { operations: vec![operation.id.0], ..finding })
    }
}

impl Finding {
    pub(crate) fn new(cause: Cause, headline: &str, mut sentence: String, at: Time) -> Self {
        if !sentence.ends_with(['.', '?', '!']) {
            sentence.push('.');
        }
        Self {
            cause,
            headline: headline.to_owned(),
            sentence,
            operations: Vec::new(),
            line: None,
            at_ns: at.0,
        }
    }
}
