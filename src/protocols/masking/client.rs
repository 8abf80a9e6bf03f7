//! The client's side of masking quorums. After each response, the client decides whether to wait, to finish
//! the operation or to start another round.
//!
//! A round's token tells the nodes what to do. `[version, value]` asks them to store a value. No token, or a
//! read's `[attempt]`, asks for their copy.

use netsplit_sim::frame::ByzantineLimit;
use netsplit_sim::protocol::{Ballot, Token, Weighed};

use super::{Flaw, Refusal, Settings, Values};
use crate::parts;
use crate::parts::store::Cell;
use crate::prelude::*;

/// How many rounds a read tries before it is refused. One or two are usually enough, even with a concurrent
/// write.
const MAX_ATTEMPTS: u64 = 50;

/// The value and version that a node reports, or `None` if it reports no value.
type Report = Option<(Value, Version)>;

#[derive(Clone, Copy, Debug)]
pub(super) struct Rule {
    pub(super) nodes: u16,
    pub(super) limit: ByzantineLimit,
    /// f: the most Byzantine nodes that a cluster of this size tolerates.
    pub(super) max_byzantine: u16,
    /// The most votes that a forged value can get: f, or 0 if values are signed. A value needs more votes
    /// than this.
    pub(super) max_forged_votes: u16,
    pub(super) quorum: u16,
    /// Whether clients sign their values, so that nodes can't forge them.
    signed: bool,
    pub(super) flaw: Flaw,
}

impl Rule {
    pub(super) fn new(settings: Settings, nodes: u16) -> Self {
        let signed = settings.values == Values::Signed;
        let limit = ByzantineLimit { factor: if signed { 3 } else { 4 } };
        let max_byzantine = limit.tolerated(nodes);
        let max_forged_votes = if signed { 0 } else { max_byzantine };
        Self {
            nodes,
            limit,
            max_byzantine,
            max_forged_votes,
            quorum: (nodes + max_byzantine + max_forged_votes) / 2 + 1,
            signed,
            flaw: settings.flaw,
        }
    }

    /// How many more nodes any two quorums share than they need to.
    pub(super) fn spare(self) -> u16 {
        2 * self.quorum - self.nodes - self.max_byzantine - self.max_forged_votes - 1
    }
}

/// The value that a token asks the node to store, or `None` if the request is a query.
pub(super) fn cell_from_token(token: Option<&[u64]>) -> Option<Cell> {
    let &[counter, value] = token? else { return None };
    let version = Version { counter, node: NodeId(0) };
    Some(Cell { value: Value(value), version, op: OpId(counter as u32) })
}

fn store_round(counter: u64, value: Value) -> Weighed {
    Weighed::AskAgain(Token::from([counter, value.0]))
}

pub(super) fn weigh(settings: &Settings, ballot: &Ballot<'_>) -> Option<Weighed> {
    let mut rule = Rule::new(*settings, ballot.nodes);
    if rule.flaw == Flaw::MajorityIsEnough {
        rule.quorum = rule.nodes / 2 + 1;
    }
    let call = ballot.request.call;
    if !matches!(call, Call::Read { .. } | Call::Write { .. }) {
        return Some(Weighed::Answer(Answer::Refused(parts::Refusal::OnlyRegisters.reason())));
    }
    // A refusal needs as many votes as a value, because a Byzantine node could refuse falsely.
    let mut refusals = ballot.answers.iter().filter_map(|(_, answer)| match answer {
        Answer::Refused(why) => Some(*why),
        _ => None,
    });
    if let Some(why) = refusals.nth(rule.max_forged_votes.into()) {
        return Some(Weighed::Answer(Answer::Refused(why)));
    }
    if ballot.answers.len() < usize::from(rule.quorum) {
        return None;
    }
    let cell = cell_from_token(ballot.token);
    Some(match (call, cell) {
        (Call::Write { .. }, Some(cell)) => Weighed::Answer(Answer::Written(cell.version)),
        (_, Some(cell)) => Weighed::Answer(Answer::Read(Some((cell.value, cell.version)))),
        (Call::Write { value, .. }, None) => {
            // The low 32 bits of a version are the operation's id, so no two writes choose the same version
            // (section 3.2).
            let latest = reported(rule, ballot).flatten().map(|(_, version)| version.counter >> 32).max();
            store_round((latest.unwrap_or(0) + 1) << 32 | u64::from(ballot.request.op.0), value)
        }
        (_, None) => read(rule, ballot),
    })
}

/// The values that the nodes report. If values are signed, forged ones are left out.
fn reported(rule: Rule, ballot: &Ballot<'_>) -> impl Iterator<Item = Report> {
    ballot.answers.iter().filter_map(move |(_, answer)| match *answer {
        Answer::Read(Some((value, _))) if rule.signed && value.is_forged() => None,
        Answer::Read(reported) => Some(reported),
        _ => None,
    })
}

fn read(rule: Rule, ballot: &Ballot<'_>) -> Weighed {
    let all: Vec<Report> = reported(rule, ballot).collect();
    let max_forged_votes =
        if rule.flaw == Flaw::BelievesAnybody { 0 } else { usize::from(rule.max_forged_votes) };
    let version = |reported: &Report| reported.map(|(_, version)| version);
    let votes = |of: &Report| all.iter().filter(|reported| *reported == of).count();
    let newer = |of: &Report| all.iter().filter(|reported| version(reported) > version(of)).count();
    let tries = ballot.token.map_or(1, |token| token[0]);
    match all
        .iter()
        .find(|reported| votes(reported) > max_forged_votes && newer(reported) <= max_forged_votes)
    {
        Some(found @ &Some((value, version)))
            if votes(found) < usize::from(rule.quorum) && rule.flaw != Flaw::NeverWritesBack =>
        {
            store_round(version.counter, value)
        }
        Some(found) => Weighed::Answer(Answer::Read(*found)),
        None if tries < MAX_ATTEMPTS => Weighed::AskAgain(Token::from([tries + 1])),
        None => Weighed::Answer(Answer::Refused(Refusal::NodesDisagree.reason())),
    }
}

#[cfg(test)]
mod tests {
    use netsplit_sim::ids::ClientId;

    use super::*;

    const PLAIN: Settings = Settings { values: Values::Plain, flaw: Flaw::None };
    const SIGNED: Settings = Settings { values: Values::Signed, flaw: Flaw::None };

    /// A read's decision after these responses. Each value has its own number as its version, 0 is no value,
    /// and `LIE` is a forged value with version 1.
    fn weighed(settings: Settings, nodes: u16, values: &[u64]) -> Option<Weighed> {
        let reported = |&value: &u64| match value {
            0 => None,
            LIE => Some((Value::forged(NodeId(0)), Version { counter: 1, node: NodeId(0) })),
            _ => Some((Value(value), Version { counter: value, node: NodeId(0) })),
        };
        let answers: Vec<_> = (0..).map(NodeId).zip(values.iter().map(reported).map(Answer::Read)).collect();
        let request = Request {
            op: OpId(7),
            client: ClientId(0),
            call: Call::Read { key: Key(0) },
            level: Level::Default,
        };
        weigh(&settings, &Ballot { request, token: None, answers: &answers, nodes })
    }
    const LIE: u64 = 9;

    #[test]
    fn quorums_overlap_enough_and_the_honest_nodes_form_one() {
        for (settings, each) in [(PLAIN, 4), (SIGNED, 3)] {
            for nodes in 1..=32 {
                let rule = Rule::new(settings, nodes);
                assert!(
                    nodes > each * rule.max_byzantine && nodes <= each * (rule.max_byzantine + 1),
                    "n > 4f, or n > 3f"
                );
                // The honest nodes in the overlap of two quorums outvote any forged value.
                let honest = 2 * rule.quorum - nodes - rule.max_byzantine;
                assert!(
                    honest > rule.max_forged_votes && rule.quorum <= nodes - rule.max_byzantine,
                    "{rule:?}"
                );
                assert!(rule.spare() <= 1, "no larger than they have to be");
            }
        }
    }

    #[test]
    fn a_read_trusts_a_value_with_more_votes_than_a_forgery_can_get() {
        let found = |value| Some((Value(value), Version { counter: value, node: NodeId(0) }));
        let answer = |value| Some(Weighed::Answer(Answer::Read(value)));
        assert_eq!(weighed(PLAIN, 5, &[1, 1, 1]), None, "four of five have to answer");
        assert_eq!(weighed(PLAIN, 5, &[1, 1, 1, 1]), answer(found(1)));
        assert_eq!(weighed(PLAIN, 5, &[0, 0, 0, 0]), answer(None));
        // The value isn't on a whole quorum yet, so the read writes it back.
        assert_eq!(weighed(PLAIN, 5, &[LIE, 1, 1, 1]), Some(store_round(1, Value(1))));
        assert_eq!(
            weighed(PLAIN, 5, &[3, 1, 1, 1]),
            Some(store_round(1, Value(1))),
            "one node that knows more may lie"
        );
        assert_eq!(
            weighed(SIGNED, 4, &[LIE, 0, 1]),
            Some(store_round(1, Value(1))),
            "signed by who wrote it"
        );
    }

    /// The paper’s read would return 1 here. But two nodes report newer values, and at least one of them is
    /// honest.
    #[test]
    fn a_read_retries_while_the_votes_for_newer_values_are_split() {
        assert_eq!(weighed(PLAIN, 5, &[1, 1, 2, 3]), Some(Weighed::AskAgain(Token::from([2]))));
    }
}
