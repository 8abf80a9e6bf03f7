//! The length of links. `--nocapture` prints them.

use netsplit_scenario::link;
use netsplit_scenario::model::cities::CITIES;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{ClientId, NodeId, SiteId};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Time;

use super::{drag, page, play_to, settle};
use crate::design::setup::controls::{Entry, Field};
use crate::design::setup::headline::{self, Phrase};
use crate::design::setup::settings::{self, Settings};
use crate::design::setup::{self, topology};
use crate::shell::tests::driver::Driver;
use crate::state::geometry::Point;
use crate::state::run::selection::Target;
use crate::state::run::side::Side;
use crate::{Lab, state::examples};

/// A lecturer who makes random choices.
struct Lecturer {
    lab: Lab,
    luck: u64,
}

impl Lecturer {
    /// Sets the lab's headline, moves a node to another city, changes three settings and makes six gestures. Every third
    /// lecturer names the run.
    fn builds(number: u64) -> Lab {
        let mut lecturer = Self { lab: page("#/lab"), luck: number };
        lecturer.lab.apply(|lab| setup::examples::welcome(&mut lab.workspace, ""));
        for word in [Phrase::Placement, Phrase::Nodes, Phrase::Replication] {
            let choice = lecturer.picks(headline::choices(lecturer.lab.run(Side::A), word).len());
            lecturer.lab.apply(|lab| lab.choose_phrase(word, choice));
            settle(&mut lecturer.lab);
        }
        let (node, city) = (lecturer.node(), CITIES[lecturer.picks(CITIES.len())]);
        lecturer.lab.apply(|lab| lab.move_to(Side::A, Target::Endpoint(node.into()), city.name));
        for of in [Settings::Protocol, Settings::Network, Settings::Client(ClientId(0))] {
            lecturer.waits();
            lecturer.turns(of);
        }
        for _ in 0..6 {
            lecturer.waits();
            lecturer.acts();
        }
        if number.is_multiple_of(3) {
            let titles = ["Week 5: who can still write?", "Losing a data centre", "Split brain, part two"];
            lecturer
                .lab
                .apply(|lab| topology::retitle(&mut lab.workspace, Side::A, titles[number as usize / 3 % 3]));
        }
        lecturer.waits();
        lecturer.lab
    }

    fn picks(&mut self, among: usize) -> usize {
        self.luck = self.luck.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.luck >> 33) as usize % among
    }

    fn node(&mut self) -> NodeId {
        NodeId(self.picks(self.lab.run(Side::A).names.nodes.len()) as u16)
    }

    /// The user may pause at any nanosecond.
    fn waits(&mut self) {
        settle(&mut self.lab);
        let until = Time(self.lab.run(Side::A).session.now().0 + self.picks(100_000_000) as u64);
        play_to(&mut self.lab, until);
    }

    fn turns(&mut self, of: Settings) {
        let mut controls = settings::controls(self.lab.run(Side::A), of);
        // The limits are for a lecture's settings, not for those that imitate details of a real system.
        controls.retain(|control| {
            !settings::is_advanced(self.lab.run(Side::A), control)
                && !["read_level", "write_level", "persistent"].contains(&control.name.as_str())
        });
        let control = controls.swap_remove(self.picks(controls.len()));
        let entry = match control.field {
            Field::Choice { of, .. } => Entry::Choice(of[self.picks(of.len())].0.clone()),
            Field::Number { least, reach, step, .. } => {
                let notches = self.picks(((reach - least) / step) as usize + 1) as f64;
                // Rounded as a slider rounds it.
                Entry::Number(((least + notches * step) * 1e3).round() / 1e3)
            }
        };
        self.lab.enter(&control.name, &entry, true);
    }

    fn acts(&mut self) {
        let (node, other) = (self.node(), self.node());
        let site = SiteId(self.picks(self.lab.run(Side::A).names.sites.len()) as u16);
        match self.picks(6) {
            0 if node != other => self.lab.toggle_link(node.into(), other.into()),
            1 => _ = self.lab.act(Action::Site(site, SiteAction::CutOff)),
            2 => _ = self.lab.act(Action::Site(site, SiteAction::Lose)),
            3 => {
                let from = self.lab.map(Side::A).point_of(node.into());
                let to = Point::new(from.x + self.picks(80) as f64 - 40.0, from.y + 30.0);
                drag(&mut self.lab, Some(Target::Site(site)), from, to);
            }
            4 if self.lab.run(Side::A).cut_links().next().is_some() => _ = self.lab.act(Action::HealAll),
            4 => self.lab.undo(),
            _ => _ = self.lab.act(Action::Crash(node)),
        }
    }
}

/// The lengths of their links in characters, including the time and the run's hash, shortest first.
fn lengths(labs: impl Iterator<Item = Lab>) -> Vec<usize> {
    let length = |lab: Lab| {
        let code = lab.run(Side::A).session.link().expect("short enough");
        let shared = link::decode(&code).expect("it opens");
        assert!(shared.scenario == *lab.run(Side::A).session.scenario() && shared.hash.is_some());
        code.len()
    };
    let mut all: Vec<usize> = labs.map(length).collect();
    all.sort_unstable();
    all
}

#[test]
#[ignore = "slow"]
fn links_fit_a_qr_code_that_scans_from_a_distance() {
    let open = |number| {
        let mut lab = page("#/lab");
        lab.open_example(number);
        settle(&mut lab);
        play_to(&mut lab, Time(4_321_987_654));
        lab
    };
    let real = "postgresql mysql cassandra redis etcd mongodb kafka redis-cluster";
    let real: Vec<usize> = real.split(' ').map(examples::place_of).collect();
    let watched: Vec<usize> = (examples::place_of("read-your-own-write")..examples::ALL.len()).collect();
    let others = (0..examples::ALL.len())
        .filter(|number| !real.contains(number) && !watched.contains(number))
        .collect();
    let [real, watched, presets] =
        [real, watched, others].map(|numbers| lengths(numbers.into_iter().map(open)));
    let built = lengths((0..30).map(Lecturer::builds));
    println!("presets: {presets:?}\nreal systems: {real:?}\nconsistency: {watched:?}\nbuilt: {built:?}");
    // The link prefixes are frozen, so a new or reworded preset has a longer link. That is not a bug.
    assert!(
        presets[presets.len() / 2] <= 140
            && presets[presets.len() - 3] <= 210
            && presets[presets.len() - 1] <= 235,
        "{presets:?}"
    );
    // Their advanced parameters are newer than the prefixes, so each name is spelled out.
    assert!(real.iter().all(|length| *length <= 245), "{real:?}");
    // The notes and the steps of these are newer than the prefixes too.
    assert!(watched.iter().all(|length| *length <= 300), "{watched:?}");
    assert!(built[15] <= 220 && built[26] <= 255, "{built:?}");
}
