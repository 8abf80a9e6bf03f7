//! Describes a request's route through the shards, for the lab and the command line.

use netsplit_scenario::describe::{self, units};
use netsplit_scenario::request_trace::RequestTrace;
use netsplit_scenario::request_trace::words::Words;
use netsplit_sim::history::{CallKind, History, Many, Operation, Outcome};

use super::{Branch, Role, Route, parts, query, texts};
use crate::headline::{Headline, Tone};

/// The most replicas or shards that a headline names.
const MOST_NAMES: usize = 4;
/// The most values that a query's result lists.
const MOST_VALUES: usize = 10;

impl Route {
    /// Such as “Ada writes k25 → shard C → n2, n7, n3”, or “60 keys from 4 shards in 19 ms”. Above a picture that has no
    /// letters, a key leads straight to its replicas.
    pub fn headline(&self, trace: &RequestTrace, words: Words<'_>, has_letters: bool) -> Headline {
        let request = self.request(trace, words);
        let Some(query) = query(words.history, trace) else {
            let title = self.branches.iter().fold(request, |request, branch| {
                let replicas = branch.replicas.iter().map(|node| words.names.node(*node).to_owned());
                let shard =
                    if has_letters { texts::route(request, texts::shard(&branch.label)) } else { request };
                texts::route(shard, first_few(&replicas.collect::<Vec<_>>(), MOST_NAMES + 1))
            });
            let aside = if trace.stop.is_some() && !trace.is_pending() { texts::DID_NOT_SUCCEED } else { "" };
            return Headline {
                title,
                shard_part: has_letters.then_some(1),
                aside: aside.to_owned(),
                aside_tone: Tone::Bad,
                ..Headline::default()
            };
        };
        let keys = units::count(query.parts.into(), texts::KEY);
        let shards = units::count(labels(self.branches.iter()).len() as u64, texts::SHARD);
        if trace.is_pending() {
            return Headline { title: texts::route(request, shards), ..Headline::default() };
        }
        let (title, tone) = if query.is_exact() {
            let time = units::span(trace.latency());
            let is_write = matches!(query.many, Many::Pair { .. });
            let title = if is_write {
                texts::written_in(keys, shards, time)
            } else {
                texts::read_in(keys, shards, time)
            };
            (title, Tone::Plain)
        } else {
            let keys = texts::some_keys(query.done, keys);
            let missing: Vec<&Branch> = self.missing(trace).collect();
            let title = match labels(missing.iter().copied()).len() {
                0 => texts::no_response(keys),
                1 => texts::one_is_missing(keys, named(&missing)),
                _ => texts::several_are_missing(keys, named(&missing)),
            };
            (title, Tone::Bad)
        };
        Headline { title, tone, aside: format!("{request}."), ..Headline::default() }
    }

    fn request(&self, trace: &RequestTrace, words: Words<'_>) -> String {
        let (client, call) = (words.names.client(trace.operation.client), trace.operation.call);
        let key = describe::key(call.key());
        match (query(words.history, trace).map(|query| query.many), call.kind()) {
            (Some(Many::All), _) => texts::reads(client, texts::ALL_KEYS),
            (Some(Many::Scan { from, .. }), _) => {
                texts::scans(client, describe::key(from), describe::key(self.keys().max().unwrap_or(from)))
            }
            (Some(Many::Pair { first, second }), _) => {
                texts::writes(client, texts::and(describe::key(first), describe::key(second)))
            }
            (None, CallKind::Read) => texts::reads(client, key),
            (None, CallKind::Write) => texts::writes(client, key),
            (None, CallKind::Delete) => texts::deletes(client, key),
            (None, _) => texts::updates(client, key),
        }
    }

    /// The shards that a query asked, but that had given no result when it ended.
    fn missing(&self, trace: &RequestTrace) -> impl Iterator<Item = &Branch> {
        let has_ended = self.fan_out.is_some() && !trace.is_pending();
        self.branches.iter().filter(move |branch| has_ended && branch.is_missing())
    }

    /// Sentences that name the shards without a result, and how many keys they have.
    pub fn describe_missing(&self, trace: &RequestTrace, words: Words<'_>) -> Vec<String> {
        let sentence = |has_replied: bool| {
            let missing: Vec<&Branch> =
                self.missing(trace).filter(|branch| branch.reply.is_some() == has_replied).collect();
            // If the client gave up before the coordinator did, the silent shards cost it every key.
            let lacks = |part: &&Operation| {
                let mut failed = self.missing(trace).filter(|branch| branch.reply.is_some());
                !part.outcome.is_success()
                    && failed.any(|branch| branch.keys.contains(&part.call.key())) == has_replied
            };
            let keys =
                units::count(parts(words.history, trace).iter().filter(lacks).count() as u64, texts::KEY);
            let client = words.names.client(trace.operation.client);
            (!missing.is_empty()).then(|| match has_replied {
                true => texts::refused(client, keys, named(&missing)),
                false => texts::silent(client, keys, named(&missing)),
            })
        };
        [false, true].into_iter().filter_map(sentence).collect()
    }

    /// Two sentences that compare a query's slowest shard with the others. `None` unless it has several, and all have replied.
    pub fn describe_slowest(&self) -> Option<(String, String)> {
        let fan_out = self.fan_out?;
        let slowest = &self.branches[fan_out.slowest?];
        let others = self.branches.iter().filter(|branch| branch.id != slowest.id);
        let second = others.max_by_key(|branch| fan_out.wait_for(branch))?;
        let time = |branch| units::span(fan_out.wait_for(branch));
        let others = match self.branches.len() - 1 {
            1 => texts::other_shard(&second.label, time(second)),
            number => texts::other_shards(number, time(second)),
        };
        Some((texts::waited_for(time(slowest), &slowest.label), others))
    }

    /// The label of a shard's row in a query's waterfall, and a word that singles the row out, which may be empty.
    pub fn describe_branch(
        &self,
        index: usize,
        trace: &RequestTrace,
        words: Words<'_>,
    ) -> (String, &'static str) {
        let branch = &self.branches[index];
        let shard = texts::shard(&branch.label);
        let Some(reply) = branch.reply else {
            return (shard, if trace.is_pending() { "" } else { texts::NO_RESPONSE });
        };
        let is_slowest =
            self.branches.len() > 1 && self.fan_out.is_some_and(|all| all.slowest == Some(index));
        let mark = match (reply.has_failed, is_slowest) {
            (true, _) => texts::FAILED,
            (false, true) => texts::SLOWEST,
            (false, false) => "",
        };
        (texts::shard_on(shard, words.names.node(reply.from)), mark)
    }

    /// The values that a query has read. It is empty if it has read nothing.
    pub fn describe_values(trace: &RequestTrace, words: Words<'_>) -> String {
        let (mut values, mut empty) = (Vec::new(), 0);
        for part in parts(words.history, trace) {
            let key = part.call.key();
            let value = match part.outcome {
                Outcome::Read(Some(value)) => describe::stored_value(words.history, key, value),
                Outcome::Values(found) if !words.history.values(found).is_empty() => {
                    describe::values_of(key, words.history.values(found))
                }
                other => {
                    empty += usize::from(matches!(other, Outcome::Read(None) | Outcome::Values(_)));
                    continue;
                }
            };
            values.push(texts::has_value(describe::key(key), value));
        }
        if empty > 1 && empty == parts(words.history, trace).len() && is_unwritten(words.history, trace) {
            return texts::nothing_written(empty);
        }
        let values = (!values.is_empty()).then(|| texts::result(first_few(&values, MOST_VALUES)));
        let empty = match empty {
            0 => None,
            1 => Some(texts::ONE_IS_EMPTY.to_owned()),
            number => Some(texts::are_empty(number)),
        };
        values.into_iter().chain(empty).collect::<Vec<_>>().join(" ")
    }
}

/// Whether no client had tried to change a key in the query's range before the query ended. Otherwise an empty result is due to
/// a deletion, a stale replica or a lost write.
fn is_unwritten(history: &History, trace: &RequestTrace) -> bool {
    let (mut first, mut last, mut end) = (u32::MAX, 0, trace.operation.invoked);
    for part in parts(history, trace) {
        let key = part.call.key().0;
        (first, last, end) = (first.min(key), last.max(key), end.max(part.returned.unwrap_or(end)));
    }
    let mut earlier = history.operations.iter().take_while(|one| one.invoked <= end);
    !earlier.any(|one| one.call.kind() != CallKind::Read && (first..=last).contains(&one.call.key().0))
}

impl Role {
    pub fn word(self) -> &'static str {
        match self {
            Self::Coordinator => texts::COORDINATOR,
            Self::Leader => texts::LEADER,
            Self::Follower => texts::FOLLOWER,
            Self::Replica => texts::REPLICA,
            Self::Forwards => texts::FORWARDS,
            Self::Redirects => texts::REDIRECTS,
            Self::Returns => texts::RETURNS,
        }
    }
}

/// Such as “shard B”, “shards B and C”, or “7 shards”.
fn named(branches: &[&Branch]) -> String {
    let labels = labels(branches.iter().copied());
    match labels.as_slice() {
        [only] => texts::shard(only),
        [_, ..] if labels.len() < MOST_NAMES => texts::shards(netsplit_texts::listed(&labels, "and")),
        _ => units::count(labels.len() as u64, texts::SHARD),
    }
}

/// Without repetitions.
fn labels<'a>(branches: impl Iterator<Item = &'a Branch>) -> Vec<&'a str> {
    let mut labels = Vec::new();
    for label in branches.map(|branch| branch.label.as_str()) {
        if !labels.contains(&label) {
            labels.push(label);
        }
    }
    labels
}

fn first_few(all: &[String], most: usize) -> String {
    if all.len() <= most {
        all.join(", ")
    } else {
        texts::and_more(all[..most - 1].join(", "), all.len() + 1 - most)
    }
}
