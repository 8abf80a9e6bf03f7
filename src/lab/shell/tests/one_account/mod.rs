//! The screen never contradicts itself, or the run's history.
//!
//! A random user plays with the lab (`gestures`). After each gesture and some frames, `rules` compares what the page would draw
//! (`screen`) with a `recount` of the raw history, and `table` recounts the table of two designs. `panels` plays the frames as the
//! page does. Nothing here imports from the run's account. `cases` has single examples, and `causes` checks the reasons
//! that the screen gives.

mod cases;
mod causes;
mod gestures;
mod offers;
mod panels;
mod recount;
mod rules;
mod screen;
mod table;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;
use std::ops::Range;
use std::panic::{AssertUnwindSafe, catch_unwind};

use netsplit_sim::random::{Purpose, stream};
use netsplit_test_seeds::scaled;

use super::returning::random_use::actions::pick;
use super::returning::same_picture::assert_matches_its_link;
use super::returning::tab::Tab;
use super::*;
use crate::compare::trade::table::Table;
use panels::Panels;
use recount::Recount;
use rules::{Check, RULES};
use screen::Screen;

const GESTURES: usize = 8;

/// Opens a scenario of `tests/cases/`.
fn open_case(name: &str) -> Lab {
    let path = format!("{}/../../tests/cases/{name}.toml", env!("CARGO_MANIFEST_DIR"));
    let source = std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"));
    let mut lab = lab();
    assert!(lab.load(netsplit_scenario::format::text::parse(&source).expect("a scenario")), "{path}");
    lab
}

#[derive(Default)]
struct Tally {
    frames: usize,
    /// How often each rule had something to check, and how often each exception applied.
    cases: BTreeMap<&'static str, usize>,
    /// The seed that is being played.
    seed: u64,
    /// By rule: the seeds that violated it, and the first report.
    contradictions: BTreeMap<&'static str, (BTreeSet<u64>, String)>,
    /// How many sequences had each result.
    sequences: BTreeMap<&'static str, usize>,
    /// The table that was recounted last.
    table: Option<Table>,
}

impl Tally {
    /// `earlier` is the screen before the last frames, unless the user has done something since.
    fn check(&mut self, lab: &mut Lab, earlier: Option<&Screen>, log: &[String]) -> Screen {
        self.frames += 1;
        let table = lab.table().filter(|table| !table.is_counting && !table.is_outdated);
        if let Some(table) =
            table.filter(|table| lab.workspace.compares_designs() && self.table.as_ref() != Some(table))
        {
            let check = table::check(lab, &table);
            self.record(rules::TABLES_ARE_RIGHT, check, &format!("{table:?}"), log);
            self.table = Some(table);
        }
        let screens = lab.workspace.runs.sides().iter().rev().map(|&side| {
            let screen = Screen::of(lab, side);
            let recount = Recount::of(lab.run(side), screen.window());
            for (name, rule) in RULES {
                self.record(name, rule(&screen, &recount, earlier.filter(|_| side == Side::A)), &screen, log);
            }
            for cause in &screen.status.causes {
                let (kind, check) = causes::evidence::check(lab.run(side), cause, None);
                self.record(kind, check, &screen, log);
            }
            screen
        });
        screens.reduce(|_, of_a| of_a).expect("there is a run")
    }

    fn record(&mut self, rule: &'static str, check: Check, shown: &dyn Display, log: &[String]) {
        match check {
            Check::NoCase => {}
            Check::Holds => *self.cases.entry(rule).or_default() += 1,
            Check::Exception(reason) => *self.cases.entry(reason).or_default() += 1,
            Check::Violated(what) => self.report(rule, &format!("{what}\n{shown}"), log),
        }
    }

    fn report(&mut self, rule: &'static str, what: &str, log: &[String]) {
        let report = || (BTreeSet::new(), format!("{what}\n  after: {}", log.join("; ")));
        self.contradictions.entry(rule).or_insert_with(report).0.insert(self.seed);
    }

    fn use_lab(&mut self, seed: u64, log: &mut Vec<String>) {
        let (mut tab, mut random) = (Tab::new(), stream(seed, Purpose::Trials, 0, 0));
        log.push(format!("seed {seed}: {}", gestures::set_up(&mut tab, seed, &mut random)));
        let weighted = gestures::weighted();
        for _ in 0..GESTURES {
            let (name, act) = pick(&mut random, &weighted);
            let details = act(&mut tab, &mut random);
            if name == gestures::ACCEPT && !details.is_empty() {
                *self.cases.entry(rules::OFFERS_ARE_KEPT).or_default() += 1;
            }
            log.push(format!("{name} {details} at {} ms", tab.lab.run(Side::A).session.now().as_ms()));
            let mut screen = self.check(&mut tab.lab, None, log);
            for _ in 0..1 + random.below(3) {
                let mut panels = None;
                gestures::play_with(&mut tab, &mut random, &mut |lab| {
                    panels.get_or_insert_with(|| Panels::of(lab)).frame(lab);
                });
                let panels = panels.expect("a frame was played");
                self.record(rules::PANELS_KEEP_UP, panels.finish(&mut tab.lab), &"", log);
                screen = self.check(&mut tab.lab, Some(&screen), log);
            }
        }
        log.push("compare with the link".to_owned());
        tab.does(|lab| lab.scrub(lab.run(Side::A).session.now()));
        tab.does(|lab| _ = (lab.workspace.drop_explanation(), lab.workspace.drop_explanation()));
        assert_matches_its_link(&mut tab.lab);
        *self.cases.entry(rules::SAME_BY_LINK).or_default() += 1;
    }

    fn of(seeds: Range<u64>, play: fn(&mut Self, u64, &mut Vec<String>)) -> Self {
        let mut tally = Self::default();
        for seed in seeds.clone() {
            tally.seed = seed;
            let mut log = Vec::new();
            if catch_unwind(AssertUnwindSafe(|| play(&mut tally, seed, &mut log))).is_err() {
                tally.report(rules::SAME_BY_LINK, "It panicked: see above.", &log);
            }
        }
        println!("{} frames: {:#?}", tally.frames, tally.cases);
        for (rule, (seeds, first)) in &tally.contradictions {
            println!("\nVIOLATED in {} sequences: {rule}\nseeds {seeds:?}\n{first}", seeds.len());
        }
        let failed: BTreeSet<_> = tally.contradictions.values().flat_map(|(seeds, _)| seeds).collect();
        println!("\n{} sequences\n{} sequences with a violation", seeds.count(), failed.len());
        for (result, count) in &tally.sequences {
            println!("{count} {result}");
        }
        assert!(tally.contradictions.is_empty(), "the screen contradicts itself");
        tally
    }
}

#[test]
fn a_few_gestures_cause_no_contradiction() {
    Tally::of(0..2, Tally::use_lab);
}

/// `NETSPLIT_SCREEN_SEEDS=40..41` replays one seed, and `make swarm` sets it to run many.
fn chosen_seeds() -> Range<u64> {
    let chosen = std::env::var("NETSPLIT_SCREEN_SEEDS").ok().map(|seeds| {
        let (from, to) = seeds.split_once("..").expect("the seeds are a range, such as 0..500");
        from.parse().expect("a seed is a number")..to.parse().expect("a seed is a number")
    });
    chosen.unwrap_or(0..scaled(500))
}

#[test]
#[ignore = "slow"]
fn the_screen_never_contradicts_itself() {
    let seeds = chosen_seeds();
    let tally = Tally::of(seeds.clone(), Tally::use_lab);
    let names = RULES.iter().map(|(name, _)| name).chain([
        &rules::OFFERS_ARE_KEPT,
        &rules::TABLES_ARE_RIGHT,
        &rules::PANELS_KEEP_UP,
    ]);
    for name in names.filter(|_| seeds.end - seeds.start >= 100) {
        assert!(tally.cases.contains_key(name), "no case has tested the rule: {name}");
    }
}
