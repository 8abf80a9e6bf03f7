//! Describes queries over several keys: how complete the response is, and whether two writes were atomic.

use netsplit_sim::history::{History, Many, Operation, Outcome, Query};
use netsplit_sim::ids::Key;
use netsplit_sim::protocol::About;

use crate::describe::texts;
use crate::describe::units;
use crate::describe::values::key;
use crate::model::names::Names;

/// The most queries in the list.
const LISTED: usize = 5;
/// How far back the last query of a kind is looked for.
const LOOK_BACK: usize = 5_000;
/// The kinds: [`Many::name`].
const KINDS: [&str; 3] = ["scan", "query-all", "pair"];

/// Describes a query's request, such as `scan k3 to k12`.
pub fn request(many: Many) -> String {
    match many {
        Many::Scan { from, count } => {
            let last = Key(from.0.saturating_add(count.saturating_sub(1)));
            texts::scan(key(from), key(last))
        }
        Many::All => texts::READ_ALL.to_owned(),
        Many::Pair { first, second } => texts::write_both(key(first), key(second)),
    }
}

/// `pending`, `exact` or `partial`.
pub fn state(query: &Query) -> &'static str {
    match query.returned {
        None => "pending",
        Some(_) if query.is_exact() => "exact",
        Some(_) => "partial",
    }
}

fn parts<'a>(query: &Query, history: &'a History) -> &'a [Operation] {
    let first = query.first.index();
    history.operations.get(first..first + query.parts as usize).unwrap_or(&[])
}

/// Describes a query's outcome, in one or two sentences without the last full stop.
pub fn outcome(query: &Query, history: &History, about: &About) -> String {
    let Some(returned) = query.returned else { return texts::NO_RESPONSE_YET.to_owned() };
    let took = units::span(returned.since(query.invoked));
    if about.transactions {
        match (parts(query, history).first().map(|part| part.outcome), query.many) {
            (Some(Outcome::Refused(why)), _) => return texts::nothing_done(took, why),
            (Some(Outcome::Unknown(why)), _) => return texts::all_or_nothing(took, why),
            (_, Many::Pair { .. }) => return texts::written_together(took),
            _ => {}
        }
    }
    if let Many::Pair { .. } = query.many {
        let written = |operation: &&Operation| operation.outcome.is_success();
        let which: Vec<String> =
            parts(query, history).iter().filter(written).map(|part| key(part.call.key())).collect();
        return match which.as_slice() {
            [one] if query.parts > 1 => texts::one_of_two_written(one, took),
            [] => texts::neither_written(took),
            _ => texts::both_written(took),
        };
    }
    let keys = units::count(u64::from(query.parts), "key");
    let shards = |text: fn(String) -> String| match query.shards {
        0 => String::new(),
        shards => text(units::count(u64::from(shards), "shard")),
    };
    if query.is_exact() {
        texts::exact(keys, shards(texts::from_shards), took)
    } else {
        let missing = units::grouped(f64::from(query.parts.saturating_sub(query.done)));
        texts::partial(missing, keys, shards(texts::shards_asked), took)
    }
}

/// The event log's sentence for the start of a query.
pub fn request_event(query: &Query, names: &Names) -> String {
    texts::query_asked(names.client(query.client), names.node(query.node), request(query.many))
}

/// The event log's sentence for the end of a query.
pub fn outcome_event(query: &Query, history: &History, about: &About, names: &Names) -> String {
    texts::query_answered(names.client(query.client), request(query.many), outcome(query, history, about))
}

/// The latest queries, newest first. The last one of each kind is always included, so that the clients' regular queries
/// don't push out one that the user sent.
pub fn latest(history: &History) -> Vec<&Query> {
    let mut latest: Vec<&Query> = history.queries.iter().rev().take(LISTED).collect();
    for kind in KINDS {
        let of_kind = |query: &&Query| query.many.name() == kind;
        let last = history.queries.iter().rev().take(LOOK_BACK).find(of_kind);
        if let Some(last) = last.filter(|last| latest.iter().all(|query| query.id != last.id)) {
            let same =
                |query: &Query| latest.iter().filter(|other| other.many.name() == query.many.name()).count();
            if let Some(common) = latest.iter().rposition(|query| same(query) > 1) {
                latest.remove(common);
            }
            latest.push(last);
        }
    }
    latest
}

#[cfg(test)]
mod tests {
    use netsplit_sim::history::{Call, QueryId};
    use netsplit_sim::ids::{ClientId, EventId, NodeId, OpId, Value};
    use netsplit_sim::time::Time;

    use super::*;

    fn history(many: Many, outcomes: &[Outcome]) -> History {
        let mut history = History::default();
        for (place, outcome) in outcomes.iter().enumerate() {
            let key = Key(place as u32);
            history.operations.push(Operation {
                id: OpId(place as u32),
                client: ClientId(0),
                call: match many {
                    Many::Pair { .. } => Call::Write { key, value: Value(place as u64 + 1) },
                    Many::Scan { .. } | Many::All => Call::Read { key },
                },
                query: Some(QueryId(0)),
                node: Some(NodeId(0)),
                invoked: Time(0),
                invoked_event: EventId(0),
                returned: Some(Time(4_200_000)),
                returned_event: EventId(9),
                outcome: *outcome,
                version: None,
            });
        }
        history.queries.push(Query {
            id: QueryId(0),
            client: ClientId(0),
            many,
            node: NodeId(0),
            first: OpId(0),
            parts: outcomes.len() as u32,
            invoked: Time(0),
            invoked_event: EventId(0),
            returned: Some(Time(4_200_000)),
            returned_event: EventId(9),
            done: outcomes.iter().filter(|outcome| outcome.is_success()).count() as u32,
            shards: 2,
        });
        history
    }

    /// The state of a query, and what came of it.
    fn told(many: Many, outcomes: &[Outcome]) -> (&'static str, String) {
        told_by("raft", many, outcomes)
    }

    fn told_by(protocol: &str, many: Many, outcomes: &[Outcome]) -> (&'static str, String) {
        let history = history(many, outcomes);
        let query = latest(&history)[0];
        let about = (netsplit_protocols::find(protocol).expect("registered").about)();
        (state(query), outcome(query, &history, &about))
    }

    const LATE: Outcome = Outcome::Unknown(netsplit_sim::reasons::Reason::ShardTimeout);

    #[test]
    fn an_answer_says_whether_it_is_exact_or_partial() {
        assert_eq!(request(Many::All), "read every key");
        let exact = told(Many::All, &[Outcome::Read(None), Outcome::Read(None)]);
        assert_eq!(exact, ("exact", "complete: all 2 keys from 2 shards, after 4.20 ms".to_owned()));
        let scan = Many::Scan { from: Key(0), count: 3 };
        assert_eq!(request(scan), "scan k1 to k3");
        let (state, came) = told(scan, &[Outcome::Read(None), LATE, LATE]);
        assert_eq!(state, "partial");
        assert_eq!(came, "partial: 2 of 3 keys missed the deadline (2 shards asked), after 4.20 ms");
    }

    #[test]
    fn two_writes_are_said_to_be_two() {
        let pair = Many::Pair { first: Key(0), second: Key(1) };
        assert!(told(pair, &[Outcome::Written, Outcome::Written]).1.contains("not atomically"));
        let one = told(pair, &[Outcome::Written, LATE]).1;
        assert!(one.starts_with("only k1 was acknowledged") && one.contains("aren’t atomic"), "{one}");
        assert!(told(pair, &[LATE, LATE]).1.starts_with("neither write was acknowledged"));
    }

    #[test]
    fn a_transaction_is_said_to_be_one() {
        let pair = Many::Pair { first: Key(0), second: Key(1) };
        let of = |outcome| told_by("two-phase-commit", pair, &[outcome; 2]).1;
        assert_eq!(of(Outcome::Written), "both written after 4.20 ms, in one transaction");
        assert_eq!(
            of(Outcome::Refused(netsplit_sim::reasons::Reason::Own(&"no vote"))),
            "the transaction had no effect, after 4.20 ms: no vote"
        );
        assert!(of(LATE).starts_with("the client doesn’t know whether the transaction committed or aborted"));
        let read = told_by("two-phase-commit", Many::All, &[Outcome::Read(None); 2]).1;
        assert!(read.starts_with("complete: all 2 keys"), "{read}");
    }
}
