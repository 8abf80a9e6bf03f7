//! The shards that survive the loss of two servers. The simulator tries a read at each copy of each shard.

use netsplit_sim::action::Action;
use netsplit_sim::history::Call;

use super::{Cases, first_accepted};
use crate::draws::Draws;
use crate::figure::{Cell, Figure, Row, Table};
use crate::question::{Choice, Form, Question, listed};
use crate::script::{KEY, Script, node_id};
use crate::texts;

const SERVERS: [&str; 4] = ["n1", "n2", "n3", "n4"];
const SHARDS: [&str; 4] = ["A", "B", "C", "D"];

pub(super) fn generate(draws: &mut Draws, _: Cases) -> Question {
    let destroyed = draws.distinct(2, SERVERS.len());
    // By shard: the servers that store it.
    let holders = first_accepted(|| {
        let holders = SHARDS.map(|_| {
            let copies = draws.between(1, 2);
            draws.distinct(copies, SERVERS.len())
        });
        let occurs = |lost: usize| {
            holders.iter().any(|own| {
                own.len() == 2 && own.iter().filter(|server| destroyed.contains(server)).count() == lost
            })
        };
        let is_spread =
            |server: usize| (1..=2).contains(&holders.iter().filter(|own| own.contains(&server)).count());
        // One replicated shard loses a copy, and another loses both.
        (occurs(1) && occurs(2) && (0..SERVERS.len()).all(is_spread)).then_some(holders)
    });
    let choice = |(name, servers): (&&str, &Vec<usize>)| {
        let mut script = Script::new("quorum", servers.iter().map(|server| SERVERS[*server]));
        script.set_count("r", 1);
        script.add_clients();
        for (replica, server) in servers.iter().enumerate() {
            if destroyed.contains(server) {
                script.act(1, Action::Crash(node_id(replica)));
            }
            script.call(10, replica, Call::Read { key: KEY });
        }
        let session = script.play(80);
        let is_right = session.cluster().history().operations.iter().any(|read| read.outcome.is_success());
        let places = listed(
            servers
                .iter()
                .filter(|server| destroyed.contains(server) != is_right)
                .map(|server| SERVERS[*server]),
        );
        let reason = if is_right { texts::shard_survives(places) } else { texts::shard_is_lost(places) };
        Choice { label: texts::shard(name), is_right, reason, run: None }
    };
    let row = |server: usize| {
        let (stored, is_absent) = (
            (0..SHARDS.len()).filter(|shard| holders[*shard].contains(&server)),
            destroyed.contains(&server),
        );
        Row {
            name: SERVERS[server].to_owned(),
            cells: stored.map(|shard| Cell::coloured(SHARDS[shard], shard)).collect(),
            note: if is_absent { texts::DESTROYED } else { "" }.to_owned(),
            is_absent,
            choice: None,
        }
    };
    Question {
        given: texts::SHARDS_GIVEN.to_owned(),
        ask: texts::SHARDS_ASK.to_owned(),
        figure: Figure::Table(Table { headings: Vec::new(), rows: (0..SERVERS.len()).map(row).collect() }),
        form: Form::Many(SHARDS.iter().zip(&holders).map(choice).collect()),
        explanation: texts::SHARDS_EXPLAINED.to_owned(),
        runs: Vec::new(),
    }
}
