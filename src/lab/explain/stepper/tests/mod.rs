//! Tests of the stepper. This file has the shared helpers.

mod cases;
mod elections;
pub(crate) mod rules;
mod sharing;
mod true_at_step;
mod values;

use netsplit_scenario::format::text;

use super::Start;
use crate::explain::finding::Finding;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{lab, play_on, settle};
use crate::state::geometry::Size;
use crate::state::page::emphasis::plain;
use crate::{Lab, Side};

const RAFT: &str =
    "name = 'raft', timeout_ms = 550, spread_ms = 550, heartbeat_ms = 165, first_leader = 'n2'";
const CRASH: &str = "{ at = '5s', action = 'crash', node = 'n2' }";

/// The explanation in the open stepper.
pub(crate) fn explanation(lab: &mut Lab) -> Option<Finding> {
    settle(lab);
    lab.steps().map(|(finding, _)| finding.clone()).filter(|finding| finding.subject.is_some())
}

pub(crate) fn go_to_answer(lab: &mut Lab) {
    let index = lab.steps().and_then(|(finding, _)| finding.answer).expect("it has one");
    does(lab, |lab| lab.go_to_step(index));
}

/// The lab's first screen with this replication mode.
fn three_cities(mode: &str) -> Lab {
    let mut lab = lab();
    lab.open_example(crate::state::examples::place_of("three-cities"));
    lab.switch_mode(Side::A, mode);
    lab.resize(Size { width: 820.0, height: 540.0 });
    settle(&mut lab);
    lab
}

/// Five cities with three clients, after nine seconds.
fn five_cities(protocol: &str, script: &str) -> Lab {
    let cities = [
        ("Ashburn", 39, -77),
        ("London", 51, 0),
        ("Tokyo", 36, 140),
        ("Calgary", 51, -114),
        ("Mumbai", 19, 73),
    ];
    let mut file = format!("seed = 6\nkeys = 6\nprotocol = {{ {protocol} }}\nscript = [{script}]\n");
    for (number, (city, latitude, longitude)) in (1..).zip(cities) {
        file += &format!("[[sites]]\nname = '{city}'\nlatitude = {latitude}\nlongitude = {longitude}\n");
        file += &format!("[[nodes]]\nname = 'n{number}'\nsite = '{city}'\n");
    }
    for (name, (city, ..)) in ["Ada", "Bo", "Chie"].into_iter().zip(cities) {
        file += &format!(
            "[[clients]]\nname = '{name}'\nsite = '{city}'\npace = {{ kind = 'open', per_second = 8 }}\n\
             mix = {{ read = 1, write = 1 }}\ntimeout_ms = 1650\nfailover = true\nother_sites = true\n"
        );
    }
    let mut lab = lab();
    assert!(lab.load(text::parse(&file).unwrap()));
    lab.resize(Size { width: 820.0, height: 540.0 });
    play_on(&mut lab, 9_000);
    lab
}

fn does(lab: &mut Lab, action: impl FnOnce(&mut Lab)) {
    lab.apply(action);
    settle(lab);
    lab.tick(16.0, &mut || true);
    settle(lab);
}

fn press_why(lab: &mut Lab) {
    let why = lab.status(Side::A).unwrap().why;
    does(lab, |lab| lab.workspace.open_steps(Side::A, why, Start::First));
}

fn listed(lab: &Lab) -> Vec<String> {
    let stops = &lab.steps().expect("it is open").0.steps;
    stops.iter().map(|stop| format!("{} {}", plain(&stop.text), stop.detail.time)).collect()
}

fn headline(lab: &mut Lab) -> String {
    let (finding, index) = lab.steps().expect("it is open");
    plain(&format!("{} {}", finding.steps[index].detail.lead, finding.steps[index].detail.reason))
}

/// Goes to the first step with these words, and returns its headline.
#[track_caller]
fn go_to(lab: &mut Lab, words: &str) -> String {
    let index = listed(lab).iter().position(|text| text.contains(words));
    let index = index.unwrap_or_else(|| panic!("{:#?}", listed(lab)));
    does(lab, |lab| lab.go_to_step(index));
    headline(lab)
}
