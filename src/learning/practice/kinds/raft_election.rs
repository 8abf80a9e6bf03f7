//! The nodes that can win a Raft election. The logs come from a run with crashes and partitions, so they can really occur.
//! The simulator then lets each node time out first.

use netsplit_diagram::view::Bands;
use netsplit_scenario::Session;
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::time::Span;

use super::Cases;
use crate::draws::Draws;
use crate::figure::{Cell, Figure, Row, Table};
use crate::question::{Choice, Form, Question, Run, listed};
use crate::script::{DELAY_MS, NEVER_MS, Script, ms, node, node_id, node_name, record, write};
use crate::texts;

pub(super) const NODES: usize = 5;
/// The time for one election and its leader's writes.
const ROUND_MS: u64 = 400;
/// From the start of a round until the votes are back, but the new leader's first entries are still in flight.
const ELECTED_MS: u64 = 5 + 2 * DELAY_MS + 4;
/// The longest log that fits on a phone.
pub(super) const MOST_ENTRIES: usize = 6;

pub(super) fn lagging(draws: &mut Draws, cases: Cases) -> Question {
    Question { explanation: texts::LAGGING_EXPLAINED.to_owned(), ..generate(draws, cases, 2, only_lag) }
}

pub(super) fn diverged(draws: &mut Draws, cases: Cases) -> Question {
    generate(draws, cases, 4, lengths_mislead)
}

fn generate(
    draws: &mut Draws,
    cases: Cases,
    most_rounds: usize,
    is_worth_asking: fn(&[Vec<u64>]) -> bool,
) -> Question {
    loop {
        let rounds = draws.between(2, most_rounds) as u64;
        let (mut script, start) = (draw_past(draws, rounds), (rounds + 1) * ROUND_MS);
        let crashed = draws.one_in(3).then(|| draws.below(NODES));
        let session = script.play(start - 2);
        let logs: Vec<_> = (0..NODES).map(|node| terms(&session, node)).collect();
        if !logs.iter().all(|log| (1..=MOST_ENTRIES).contains(&log.len()))
            || !is_worth_asking(&logs)
            || !cases.allow(is_diagnostic(&logs, crashed))
        {
            continue;
        }
        script.act(start - 1, Action::HealAll);
        if let Some(crashed) = crashed {
            script.act(start - 1, Action::Crash(node_id(crashed)));
        }
        return question(&script, start, &logs, crashed);
    }
}

pub(super) fn cluster() -> Script {
    let mut script = Script::new("raft", (0..NODES).map(node_name));
    // As in the paper's figure 2. No node times out unless the script says so.
    for extension in ["prevote", "keep_leader", "check_quorum"] {
        script.set_choice(extension, "off");
    }
    script.set_time("timeout", NEVER_MS);
    script.set_time("spread", 0);
    script.set_time("heartbeat", NEVER_MS);
    script.add_clients();
    script
}

/// In each round, every node hears the election, but the winner reaches only some of them before it crashes.
fn draw_past(draws: &mut Draws, rounds: u64) -> Script {
    let mut script = cluster();
    let mut writes = 0;
    for round in 1..=rounds {
        let (start, order) = (round * ROUND_MS, draws.distinct(NODES, NODES));
        script.act(start - 1, Action::HealAll);
        campaign(&mut script, start, order[0]);
        let mut reached = if round == 1 { draws.between(4, NODES) } else { draws.between(1, 3) };
        script.connect_only(start + ELECTED_MS, &order[..reached]);
        for at in (0..draws.below(3) as u64).map(|index| start + 200 + 50 * index) {
            reached = draws.between(1, reached);
            script.connect_only(at, &order[..reached]);
            writes += 1;
            script.call(at, order[0], write(writes));
        }
        restart(&mut script, start + ROUND_MS - 50, order[0]);
    }
    script
}

fn restart(script: &mut Script, at_ms: u64, node: usize) {
    script.act(at_ms, Action::Crash(node_id(node)));
    script.act(at_ms, Action::Restart(node_id(node)));
}

/// A running timer can't be shortened, so the node restarts and sets a new one.
pub(super) fn campaign(script: &mut Script, at_ms: u64, node: usize) {
    let (timer, after) = ("Silence".to_owned(), Span::from_ms(5));
    script.step(at_ms, StepAction::SetTimeout { node: node_id(node), timer, nth: Some(1), after });
    restart(script, at_ms, node);
}

pub(super) fn terms(session: &Session, node: usize) -> Vec<u64> {
    let log = session.inspect(node_id(node)).log.unwrap_or_default();
    log.entries.iter().filter_map(|entry| entry.term).collect()
}

/// Some log is longer than another but ends in an older term, so comparing only lengths goes wrong.
fn lengths_mislead(logs: &[Vec<u64>]) -> bool {
    logs.iter().any(|one| logs.iter().any(|other| one.len() > other.len() && one.last() < other.last()))
}

/// The logs differ only in length, and the shortest ones are too few to elect one of their own.
fn only_lag(logs: &[Vec<u64>]) -> bool {
    let shortest = logs.iter().map(Vec::len).min();
    logs.iter().any(|longest| logs.iter().all(|log| longest.starts_with(log)))
        && logs.iter().filter(|log| Some(log.len()) == shortest).count() <= NODES / 2
}

/// Some node can't win, and some node wins without the best log. If the logs have diverged, their lengths elect other nodes.
fn is_diagnostic(logs: &[Vec<u64>], crashed: Option<usize>) -> bool {
    let running = || (0..NODES).filter(|node| crashed != Some(*node)).map(|node| &logs[node]);
    let winners = |needed: usize, compares_terms: bool| -> Vec<bool> {
        let rank = |log: &[u64]| (log.last().copied().filter(|_| compares_terms), log.len());
        running().map(|own| running().filter(|voter| rank(voter) <= rank(own)).count() >= needed).collect()
    };
    let (majority, all) = (NODES / 2 + 1, running().count());
    let right = winners(majority, true);
    right.contains(&false)
        && right != winners(all, true)
        && (only_lag(logs) || right != winners(majority, false))
}

fn question(script: &Script, start: u64, logs: &[Vec<u64>], crashed: Option<usize>) -> Question {
    let (mut rows, mut choices, mut runs) = (Vec::new(), Vec::new(), Vec::new());
    for (candidate, log) in logs.iter().enumerate() {
        let row = row(candidate, log);
        if crashed == Some(candidate) {
            rows.push(Row { note: texts::CRASHED.to_owned(), is_absent: true, ..row });
            continue;
        }
        let mut script = script.clone();
        campaign(&mut script, start, candidate);
        let session = script.play(start + ELECTED_MS + 5);
        let view = |node: usize| session.cluster().view(node_id(node));
        let is_voter = |voter: &usize| {
            crashed != Some(*voter)
                && view(*voter).ballot.and_then(|ballot| ballot.voted_for) == Some(node_id(candidate))
        };
        let (voters, wins) = (listed((0..NODES).filter(is_voter).map(node_name)), view(candidate).leads);
        let reason = if wins { texts::wins_with(voters) } else { texts::loses_with(voters) };
        rows.push(Row { choice: Some(choices.len()), ..row });
        choices.push(Choice { label: node_name(candidate), is_right: wins, reason, run: Some(runs.len()) });
        runs.push(Run::new(texts::times_out_first(node_name(candidate)), move || {
            let mut diagram = record(&session, start + 1, (0..NODES).map(node));
            diagram.view.bands = Bands::Roles;
            diagram.recording.messages.retain(|message| message.sent < ms(start + 2 * DELAY_MS));
            diagram
        }));
    }
    Question {
        given: texts::RAFT_GIVEN.to_owned(),
        ask: texts::RAFT_ASK.to_owned(),
        figure: Figure::Table(table(rows)),
        form: Form::Many(choices),
        explanation: texts::RAFT_EXPLAINED.to_owned(),
        runs,
    }
}

pub(super) fn row(node: usize, log: &[u64]) -> Row {
    let cells = log.iter().map(|term| Cell::coloured(term, *term as usize - 1)).collect();
    Row { name: node_name(node), cells, ..Row::default() }
}

pub(super) fn table(rows: Vec<Row>) -> Table {
    let longest = rows.iter().map(|row| row.cells.len()).max().unwrap_or_default();
    let indices = (1..=longest).map(|index| index.to_string());
    Table { headings: [texts::INDEX_HEADING.to_owned()].into_iter().chain(indices).collect(), rows }
}
