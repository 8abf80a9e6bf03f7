//! The latency of a replicated write, from a map with the delays of its links. The simulator measures the write.

use netsplit_sim::action::Action;

use super::{Cases, first_accepted};
use crate::draws::Draws;
use crate::figure::{Figure, Map, Mark, Shape};
use crate::question::{Field, Form, Question, Run};
use crate::script::{Script, client, node, node_id, node_name, record, write};
use crate::texts;

const START_MS: u64 = 10;

pub(super) fn generate(draws: &mut Draws, cases: Cases) -> Question {
    let replicas = draws.pick(&[3, 4, 5, 5]);
    // By replica. The first is the coordinator, whose link leads to the client.
    let delays: Vec<u64> =
        draws.distinct(replicas, 12).into_iter().map(|step| 10 + 5 * step as u64).collect();
    let crashed = (replicas > 3 && draws.one_in(2)).then(|| draws.between(1, replicas - 1));
    let running = replicas - usize::from(crashed.is_some());
    let quorum = first_accepted(|| {
        let quorum = if draws.one_in(10) { 1 } else { draws.between(2, running) };
        // The write waits for another replica, but not for the slowest.
        cases.allow((2..running).contains(&quorum)).then_some(quorum)
    });

    let mut script = Script::new("quorum", (0..replicas).map(node_name));
    script.set_count("w", quorum);
    script.add_client("Ada", 0);
    let far_end = |link: usize| if link == 0 { client(0) } else { node(link) };
    for (link, delay) in delays.iter().enumerate() {
        script.set_delay([node(0), far_end(link)], *delay);
    }
    if let Some(crashed) = crashed {
        script.act(1, Action::Crash(node_id(crashed)));
    }
    script.call(START_MS, 0, write(1));
    let operation = script.play(500).cluster().history().operations[0];
    let returned =
        operation.returned.filter(|_| operation.outcome.is_success()).expect("a quorum is running");
    let latency = returned.since(operation.invoked).0 / 1_000_000;

    let awaited = (1..replicas).find(|link| 2 * (delays[0] + delays[*link]) == latency);
    let explanation = match awaited {
        Some(link) => texts::latency_explained(quorum - 1, node_name(link), delays[0], delays[link], latency),
        None => texts::latency_explained_alone(delays[0], latency),
    };
    let figure = Figure::Map(map(&delays, crashed, awaited));
    let run = Run::new(texts::THE_WRITE, move || {
        let lanes = [client(0)].into_iter().chain((0..replicas).map(node));
        let mut diagram = record(&script.play(START_MS + latency + 20), START_MS, lanes);
        diagram.view.hides_details = true;
        diagram
    });
    Question {
        given: texts::latency_given(quorum),
        ask: texts::LATENCY_ASK.to_owned(),
        figure,
        form: Form::Numbers(vec![Field::whole(texts::LATENCY_FIELD, "ms", latency)]),
        explanation,
        runs: vec![run],
    }
}

/// The coordinator is in the centre, and a slower link is longer.
fn map(delays: &[u64], crashed: Option<usize>, awaited: Option<usize>) -> Map {
    let centre = Map::point(0.0, 0.0);
    let mut map = Map::default();
    for (link, delay) in delays.iter().enumerate() {
        let (turn, length) = (0.75 + link as f64 / delays.len() as f64, 100.0 + *delay as f64 * 0.7);
        let end = Map::point(turn, length);
        let line = Map::line(centre, end);
        map.lines += &line;
        if link == 0 || awaited == Some(link) {
            map.decisive_lines += &line;
        }
        let (name, shape) = match link {
            0 => ("Ada".to_owned(), Shape::Client),
            _ if crashed == Some(link) => (node_name(link), Shape::CrashedNode),
            _ => (node_name(link), Shape::Node),
        };
        map.description += &texts::link_described(&name, delay);
        if shape == Shape::CrashedNode {
            map.description += &texts::crash_described(&name);
        }
        map.marks.push(Mark { at: end, text: name, shape });
        let at = Map::point(turn, length / 2.0);
        map.marks.push(Mark { at, text: texts::delay(delay), shape: Shape::Label });
    }
    map.marks.push(Mark { at: centre, text: node_name(0), shape: Shape::MainNode });
    map
}
