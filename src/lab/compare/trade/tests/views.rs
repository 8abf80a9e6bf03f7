//! Every view gives the same figure for the same design, events and period.
//!
//! The views have periods of their own, so the clients send only from 5 s to 12 s, which all of those periods include. Only one
//! client writes, because a sweep's mean is over requests, and the tables' means are over clients.

use netsplit_experiments::all_modes::{Column, END, TRIAL, WINDOW, modes};
use netsplit_experiments::trial;
use netsplit_scenario::claims::measure::Window;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::ids::{ClientId, SiteId};
use netsplit_sim::random::{Purpose, stream};
use netsplit_sim::setup::{Mix, Pace};
use netsplit_sim::sites::SiteAction;

use super::*;
use crate::compare::trade::period;
use crate::state::views::Designs;

use crate::state::worker::tests::Pool;

/// The mean time of a write, the fraction of stale reads, and the number of discarded writes.
type Figures = [Option<f64>; 3];

const METRICS: [&str; 3] = ["write.mean_ms", "stale_reads", "thrown_away_writes"];

fn random_scenario(seed: u64) -> Scenario {
    let mut random = stream(seed, Purpose::Trials, 0, 0);
    let mut below = |count: usize| random.below(count as u64) as usize;
    // Random cases hardly ever discard a write. So every tenth cuts off the writer with its primary, before a failover.
    let (mode, [writer, node, fault]) = if seed.is_multiple_of(10) {
        (modes().find(|mode| mode.id == "failover"), [0, 0, 1])
    } else {
        (modes().nth(below(modes().count())), [below(3), below(3), below(3)])
    };
    let (mode, node) = (mode.expect("it is one of them"), node as u16);
    let mut scenario = mode.over(&examples::ALL[examples::place_of("three-cities")].scenario()).0;
    for (index, client) in scenario.clients.iter_mut().enumerate() {
        client.starts = WINDOW.from;
        client.mix = Mix { read: 1, write: u16::from(index == writer), ..Mix::default() };
    }
    let [fault, repair] = match fault {
        0 => [Action::Crash(NodeId(node)), Action::Restart(NodeId(node))],
        1 => [Action::Site(SiteId(node), SiteAction::CutOff), Action::HealAll],
        _ => [Action::Cut(NodeId(node).into(), NodeId((node + 1) % 3).into()), Action::HealAll],
    };
    let silence = (0..3).map(|client| (12_000, Action::SetPace(ClientId(client), Pace::Silent)));
    let steps = [(6_000 + below(2_000), fault), (9_000 + below(2_000), repair)].into_iter().chain(silence);
    let step =
        |(ms, action)| Step { at: Time::ZERO + Span::from_ms(ms as u64), action: StepAction::Do(action) };
    Scenario { seed, script: steps.map(step).collect(), ..scenario }
}

fn of_table(lab: &mut Lab) -> Figures {
    lab.tick(0.0, &mut || true);
    let run = &lab.workspace.runs[Side::A];
    let previous = run.session.scenario().clone();
    lab.workspace.open_table(Designs::new(run, previous, TRIAL.period, period::changed(run)));
    try_remedies(lab);
    let totals = lab
        .works
        .get::<crate::compare::trade::two_designs::TwoDesigns>()
        .and_then(|one| one.shown.as_ref())
        .expect("the table is open")
        .outcomes[1]
        .totals();
    let stale = row(lab, "stale")[1] / totals.reads as f64;
    [totals.write_latency.ms, Some(stale), Some(totals.discarded as f64)]
}

fn of_sweep(lab: &mut Lab) -> Figures {
    let fields =
        [("knob", "loss"), ("values", "0"), ("measure", METRICS[0]), ("seeds", "1"), ("seconds", "20")];
    for (field, text) in fields {
        lab.compare.sweep.fill(&lab.workspace.runs[Side::A], &format!("sweep-{field}"), text.to_owned());
    }
    lab.compare.sweep.start(&mut lab.workspace, Side::A);
    Pool::default().finish(lab);
    let runs = lab.compare.sweep.runs().expect("it has started");
    METRICS.map(|name| {
        let index = runs.sweep.plan().measures.iter().position(|measure| measure == name)?;
        Some(runs.results.summary(0, index)?.mean)
    })
}

fn of_all_modes(scenario: &Scenario) -> Figures {
    let outcome = trial::play(scenario.clone(), &TRIAL).expect("it is valid");
    let [write, fresh, lost] =
        [Column::Write, Column::Fresh, Column::Lost].map(|column| column.value(&outcome));
    [write, fresh.map(|fresh| 1.0 - fresh), lost]
}

fn of_choice_page(scenario: &Scenario) -> Figures {
    let mut session = Session::new(scenario.clone()).expect("it is valid");
    session.advance(END, u64::MAX);
    let mut window = Window::since(&mut session, WINDOW.from);
    [METRICS[0], "read.stale_share", METRICS[2]].map(|name| window.value(name)?.number())
}

#[test]
fn every_view_gives_the_same_figures() {
    let mut sums = [0.0; 3];
    for seed in 0..netsplit_test_seeds::scaled(100) {
        let (scenario, mut lab) = (random_scenario(seed), lab());
        assert!(lab.load(scenario.clone()));
        play_to(&mut lab, END);
        let table = of_table(&mut lab);
        for (view, figures) in [
            ("a sweep", of_sweep(&mut lab)),
            ("all modes", of_all_modes(&scenario)),
            ("a choice page", of_choice_page(&scenario)),
        ] {
            let is_same =
                |(a, b): (Option<f64>, Option<f64>)| a.zip(b).is_some_and(|(a, b)| (a - b).abs() < 1e-6);
            assert!(
                table.into_iter().zip(figures).all(is_same),
                "seed {seed}: {table:?}, but {view} has {figures:?}"
            );
        }
        sums = [0, 1, 2].map(|index| sums[index] + table[index].unwrap_or(0.0));
    }
    assert!(!sums.contains(&0.0), "a figure is always zero: {sums:?}");
}

#[test]
fn a_sweep_varies_the_design_that_the_table_shows() {
    let mut lab = first_screen(0);
    lab.choose_in_sentence(setup::headline::Phrase::Replication, "one");
    play_on(&mut lab, 8_000);
    lab.enter("w", &setup::controls::Entry::Number(3.0), true);
    try_remedies(&mut lab);
    for (field, text) in [("knob", "r"), ("values", "1"), ("measure", METRICS[0]), ("seeds", "3")] {
        lab.compare.sweep.fill(&lab.workspace.runs[Side::A], &format!("sweep-{field}"), text.to_owned());
    }
    lab.compare.sweep.start(&mut lab.workspace, Side::A);
    Pool::default().finish(&mut lab);
    let runs = lab.compare.sweep.runs().expect("it has started");
    let (swept, shown) = (runs.results.summary(0, 0).expect("it has writes").mean, row(&lab, "write-ms")[1]);
    assert!(shown > 80.0 && (swept / shown - 1.0).abs() < 0.1, "{swept} and {shown}");
    assert!(runs.note.contains("apply from the start"), "{}", runs.note);
}
