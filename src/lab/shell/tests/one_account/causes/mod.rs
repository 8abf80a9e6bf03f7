//! Every cause that the screen states is real, under two to four overlapping faults.
//!
//! `evidence` checks a sentence's causes against the trace and the simulator's state, and `steps` does so for the stepper. `replays`
//! plays the run again with only the faults that a sentence names, and without any.

mod cases;
pub(super) mod evidence;
mod replays;
mod steps;

use netsplit_sim::ids::SiteId;
use netsplit_sim::random::Random;
use netsplit_sim::setup::LinkQuality;
use netsplit_sim::sites::SiteAction;

use super::*;
use crate::design::setup::headline::{self, Phrase};
use crate::explain::stepper::Start;

/// Each of these has to meet a case, besides the kinds of [`evidence`].
const CHECKS: [&str; 4] = [replays::OF_HEADLINE, replays::OF_EXPLANATION, steps::NEXT, evidence::PAUSES];

fn set_up(seed: u64, random: &mut Random) -> (Lab, String) {
    let mut lab = lab();
    let modes = headline::choices(lab.run(Side::A), Phrase::Replication);
    // Elections and failovers have the most kinds of cause.
    let mode = [modes[(seed / 2) as usize % modes.len()].id, pick(random, &["raft", "failover"])]
        [usize::from(seed % 4 == 3)];
    let (nodes, is_sharded) = (pick(random, &["3", "3", "5", "9"]), seed % 7 == 6);
    let placement =
        if nodes == "3" { "continents" } else { pick(random, &["continents", "world", "two-data-centres"]) };
    lab.switch_mode(Side::A, mode);
    for (phrase, id) in [(Phrase::Nodes, nodes), (Phrase::Placement, placement)] {
        if headline::choices(lab.run(Side::A), phrase).iter().any(|choice| choice.id == id) {
            lab.apply(|lab| lab.choose_entry(Side::A, phrase, id));
        }
    }
    if is_sharded {
        lab.shard_by(Side::A, "range");
    }
    settle(&mut lab);
    play_on(&mut lab, 3_000);
    (lab, format!("seed {seed}: {mode}, {nodes} nodes, {placement}, sharded: {is_sharded}"))
}

fn any_fault(lab: &Lab, random: &mut Random) -> Action {
    let run = lab.run(Side::A);
    let [any, other] = [(); 2].map(|()| pick(random, &run.members()));
    let node = run.leader().filter(|_| random.chance(0.5)).unwrap_or(any);
    let site = run.site_of(node.into()).unwrap_or(SiteId(0));
    match random.below(22) {
        0..5 => Action::Site(site, SiteAction::CutOff),
        5..9 if node != other => Action::Cut(node.into(), other.into()),
        9..11 if node != other => Action::CutOneWay(other.into(), node.into()),
        11..13 => Action::Pause(node),
        13 => Action::Wipe(node),
        14 => Action::SetNetwork(LinkQuality { loss: 0.4, ..run.scenario_now().network }),
        15 => Action::Cut(ClientId(0).into(), run.frame.clients[0].home.into()),
        16 | 17 => {
            let sites: Vec<_> = run
                .occupied_sites()
                .into_iter()
                .filter(|other| *other == site || random.chance(0.3))
                .collect();
            let (inside, outside): (Vec<_>, Vec<_>) = run
                .names
                .endpoints()
                .into_iter()
                .partition(|end| run.site_of(*end).is_some_and(|own| sites.contains(&own)));
            if outside.is_empty() { Action::Crash(node) } else { Action::Partition(vec![inside, outside]) }
        }
        _ => Action::Crash(node),
    }
}

impl Tally {
    fn check_headline(&mut self, lab: &mut Lab, is_replayed: bool, log: &[String]) {
        let status = lab.status(Side::A).expect("results are shown");
        let (run, shown) = (
            lab.run(Side::A),
            format!("  at {} ms: {}", lab.run(Side::A).session.now().as_ms(), status.text),
        );
        for cause in &status.causes {
            let (kind, check) = evidence::check(run, cause, None);
            self.record(kind, check, &shown, log);
        }
        self.record(evidence::NAMES, evidence::check_names(run, &status), &shown, log);
        self.record(evidence::PAUSES, evidence::check_pauses(run, &status), &shown, log);
        if is_replayed {
            self.record(replays::OF_HEADLINE, replays::check_headline(run, &status), &shown, log);
        }
    }

    fn check_why(&mut self, lab: &mut Lab, log: &[String]) {
        let why = lab.status(Side::A).and_then(|status| status.why);
        lab.apply(|lab| lab.explain.stepper.open_at(&mut lab.workspace, Side::A, why, Start::First));
        settle(lab);
        lab.tick(16.0, &mut || true);
        settle(lab);
        for (rule, check, shown) in steps::check(lab) {
            self.record(rule, check, &shown, log);
        }
        lab.apply(|lab| lab.explain.stepper.close(&mut lab.workspace));
        settle(lab);
    }

    fn overlap_faults(&mut self, seed: u64, log: &mut Vec<String>) {
        let mut random = stream(seed, Purpose::Trials, 1, 0);
        let (mut lab, description) = set_up(seed, &mut random);
        log.push(description);
        let mut does = |tally: &mut Self, lab: &mut Lab, action: Action, ms: u64, is_last: bool| {
            log.push(format!("{action:?} at {} ms", lab.run(Side::A).session.now().as_ms()));
            lab.act(action);
            for is_end in [false, true] {
                play_on(lab, ms / 2);
                tally.frames += 1;
                tally.check_headline(lab, is_last && is_end, log);
            }
            if is_last {
                tally.check_why(lab, log);
            }
        };
        for left in (0..2 + random.below(3)).rev() {
            let ms = if left == 0 { 3_600 } else { pick(&mut random, &[200, 1_200, 2_600, 5_000]) };
            let fault = any_fault(&lab, &mut random);
            does(self, &mut lab, fault, ms, left == 0);
        }
        let stopped = lab.run(Side::A).frame.nodes.iter().filter_map(|node| match node.status {
            netsplit_sim::frame::Status::Up => None,
            netsplit_sim::frame::Status::Down => Some(Action::Restart(node.id)),
            netsplit_sim::frame::Status::Paused => Some(Action::Resume(node.id)),
        });
        let mut repairs: Vec<Action> = stopped.collect();
        repairs.insert(random.below(repairs.len() as u64 + 1) as usize, Action::HealAll);
        for (left, repair) in (0..repairs.len()).rev().zip(repairs) {
            does(self, &mut lab, repair, if left == 0 { 3_000 } else { 600 }, left == 0);
        }
    }
}

#[test]
fn a_few_overlapping_faults_get_no_false_cause() {
    Tally::of(3..4, Tally::overlap_faults);
}

#[test]
#[ignore = "slow"]
fn every_stated_cause_is_real() {
    let seeds = chosen_seeds();
    let tally = Tally::of(seeds.clone(), Tally::overlap_faults);
    let kinds = evidence::COMMON
        .iter()
        .chain(&steps::COMMON)
        .chain(&CHECKS)
        .filter(|_| seeds.end - seeds.start >= 100);
    for kind in
        kinds.chain(evidence::RARE.iter().chain(&steps::RARE).filter(|_| seeds.end - seeds.start >= 500))
    {
        assert!(tally.cases.contains_key(kind), "no case has tested: {kind}");
    }
}
