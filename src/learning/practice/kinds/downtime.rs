//! The downtime of a shop that needs any or all of its machines. The simulator tries a read for each combination of failures.

use netsplit_sim::action::Action;
use netsplit_sim::history::Call;

use super::Cases;
use crate::draws::Draws;
use crate::figure::{Figure, Map, Shape};
use crate::question::{Choice, Form, Question, decimal, joined};
use crate::script::{KEY, Script, node_id, node_name};
use crate::texts;

/// The tenths of a percent in the whole.
const ALWAYS: u64 = 1000;

pub(super) fn needing_any(draws: &mut Draws, _: Cases) -> Question {
    generate(draws, false)
}

pub(super) fn needing_all(draws: &mut Draws, _: Cases) -> Question {
    generate(draws, true)
}

fn generate(draws: &mut Draws, needs_all: bool) -> Question {
    let (machines, down) = (draws.between(2, 3), draws.pick(&[100, 200]));
    let [with_any, with_all] = [1, machines].map(|needed| downtime(machines, needed, down));
    let percent = |tenths| texts::percent(decimal(tenths));
    let product = |factor| joined(vec![percent(factor); machines], " × ");
    let (given, answer, explanation) = if needs_all {
        let (formula, open) = (product(ALWAYS - down), percent(ALWAYS - with_all));
        (texts::needs_all(machines), with_all, texts::needs_all_explained(formula, open, percent(with_all)))
    } else {
        (texts::needs_any(machines), with_any, texts::needs_any_explained(product(down), percent(with_any)))
    };
    // The choices are far apart, so a reader who has the idea needs no exact arithmetic.
    let offered = [with_any, down / 2, down, with_all];
    let choice = |index: usize| Choice {
        label: percent(offered[index]),
        is_right: offered[index] == answer,
        ..Choice::default()
    };
    Question {
        given,
        ask: texts::DOWNTIME_ASK.to_owned(),
        figure: Figure::Map(map(machines, &percent(down))),
        form: Form::One(draws.distinct(offered.len(), offered.len()).into_iter().map(choice).collect()),
        explanation,
        runs: Vec::new(),
    }
}

/// The result and each machine's downtime are in tenths of a percent.
fn downtime(machines: usize, needed: usize, down: u64) -> u64 {
    let mut total = 0;
    // A bit is set for each failed machine.
    for failed in 0..1_usize << machines {
        let is_down = |machine: usize| failed >> machine & 1 == 1;
        let mut script = Script::new("quorum", (0..machines).map(node_name));
        script.set_count("r", needed);
        script.add_client("Ada", (0..machines).find(|machine| !is_down(*machine)).unwrap_or(0));
        let mut probability = ALWAYS;
        for machine in 0..machines {
            if is_down(machine) {
                script.act(1, Action::Crash(node_id(machine)));
            }
            probability = probability * if is_down(machine) { down } else { ALWAYS - down } / ALWAYS;
        }
        script.call(10, 0, Call::Read { key: KEY });
        if !script.play(80).cluster().history().operations[0].outcome.is_success() {
            total += probability;
        }
    }
    total
}

fn map(machines: usize, down: &str) -> Map {
    let mut map = Map::with_height(164.0);
    map.description = texts::machines_described(machines, down);
    let shop = map.add(Map::SIZE / 2.0, 25.0, texts::THE_SHOP, Shape::Shop);
    for machine in 0..machines {
        let x = Map::SIZE * (machine as f64 + 0.5) / machines as f64;
        let at = map.add(x, 96.0, texts::machine(machine + 1), Shape::Node);
        map.lines += &Map::line(shop, at);
        map.add(x, 135.0, texts::down(down), Shape::Label);
        map.add(x, 154.0, texts::OF_THE_TIME, Shape::Label);
    }
    map
}
