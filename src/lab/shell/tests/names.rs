//! Tests that a node goes by its city's name if it is the only node there, and otherwise by its own.

use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;

use super::driver::Driver;
use super::{c, n, page, play_on};
use crate::Lab;
use crate::state::page::effect::Effect;
use crate::state::playback::caption::caption;
use crate::state::run::selection::Target;
use crate::state::run::side::Side;

fn has_own_name(text: &str) -> bool {
    text.split(|letter: char| !letter.is_alphanumeric()).any(|word| ["n1", "n2", "n3"].contains(&word))
}

/// The menus, the captions, the time bar's marks and the announcements, after a crash.
fn texts(lab: &mut Lab) -> Vec<String> {
    play_on(lab, 2_000);
    let run = lab.run(Side::A);
    let message = run.frame.flights[0].message;
    let mut texts = vec![caption(&lab.workspace, Side::A, Some(message))];
    let [node, client] = [n(1), c(1)].map(Target::Endpoint);
    for target in [node, client, Target::Link(n(1), n(2)), Target::Link(n(1), c(1)), Target::Message(message)]
    {
        let menu = format!("{:?}", lab.map(Side::A).menu_of(target).expect("it has a menu"));
        // All of its strings, however deeply they are nested.
        texts.extend(menu.split('"').skip(1).step_by(2).map(str::to_owned));
    }
    assert!(lab.act(Action::Crash(NodeId(0))));
    texts.extend(lab.workspace.out.take_effects().into_iter().filter_map(|effect| match effect {
        Effect::Announce(text) => Some(text),
        _ => None,
    }));
    texts.push(caption(&lab.workspace, Side::A, None));
    let run = lab.run(Side::A);
    texts.extend(run.marks().into_iter().map(|mark| run.describe_mark(mark)));
    texts.extend(run.note_markers().into_iter().map(|note| note.text));
    texts
}

#[test]
fn the_only_node_of_a_city_goes_by_the_citys_name() {
    let mut lab = page("#/example/three-cities");
    lab.switch_mode(Side::A, "raft");
    let texts = texts(&mut lab);
    assert_eq!(texts.iter().find(|text| has_own_name(text)), None);
    assert!(texts.iter().any(|text| text == "crashed Ashburn"), "{texts:?}");
}

#[test]
fn a_node_that_shares_its_city_keeps_its_own_name() {
    let texts = texts(&mut page("#/example/raft-on-a-ring"));
    assert!(texts.iter().any(|text| text == "crashed n1"), "{texts:?}");
}
