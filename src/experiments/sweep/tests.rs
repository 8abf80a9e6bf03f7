//! Compares sweeps with single runs and with formulas, and checks that the order and slicing of jobs don't
//! matter.

use netsplit_scenario::model::{Client, Node, ProtocolChoice, Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::ids::{ClientId, Endpoint, NodeId};
use netsplit_sim::setup::{Home, Mix, Pace, Position};
use netsplit_sim::time::Span;

use super::*;

fn plan(axes: &[(&str, &[f64])], seeds: u16, measures: &[&str]) -> Plan {
    let axis = |(knob, values): &(&str, &[f64])| Axis { knob: (*knob).to_owned(), values: values.to_vec() };
    Plan {
        axes: axes.iter().map(axis).collect(),
        seeds,
        until_ns: 2_000_000_000,
        measures: measures.iter().map(|measure| (*measure).to_owned()).collect(),
    }
}

fn all(sweep: &Sweep) -> Results {
    let mut results = Results::new(sweep);
    for job in 0..sweep.jobs() {
        let outcome = sweep.play(job).expect("it is valid");
        results.add(job, outcome);
    }
    results
}

#[test]
fn a_cell_is_the_run_that_its_scenario_makes() {
    let plan =
        plan(&[("acks", &[0.0, 2.0]), ("base_ms", &[1.0, 5.0, 9.0])], 2, &["write.p50_ms", "messages"]);
    let sweep = Sweep::new(Scenario::default(), plan).expect("the plan is sound");
    assert_eq!((sweep.cells(), sweep.jobs()), (6, 12));
    assert_eq!(sweep.words(4), "acks 2, base_ms 5");
    let results = all(&sweep);
    let mut alone = Session::new(Scenario { seed: 2, ..sweep.scenario_of(4) }).expect("it is valid");
    alone.advance(Time(2_000_000_000), u64::MAX);
    let expected = alone.metrics().value("write.p50_ms").expect("there are writes");
    let of_cell = results.of_cell(4, 0);
    assert_eq!(of_cell[1], expected, "the second round has the next seed");
    // Waiting for two backups takes longer than waiting for none, and a slower link adds to that.
    let mean = |cell| results.summary(cell, 0).expect("measured").mean;
    assert!(mean(3) > mean(0) && mean(5) > mean(3));
}

#[test]
fn the_order_of_jobs_and_the_size_of_slices_change_nothing() {
    let plan = plan(&[("loss", &[0.0, 0.2])], 3, &["read.mean_ms", "broken.linearizable", "cas.p50_ms"]);
    let sweep = Sweep::new(Scenario::default(), plan).expect("the plan is sound");
    let whole = all(&sweep);
    let mut results = Results::new(&sweep);
    for job in (0..sweep.jobs()).rev() {
        let mut session = sweep.trial().start(sweep.scenario_of_job(job)).expect("it is valid");
        let mut trial = trial::Trial::new(sweep.trial());
        while results.outcomes[job].is_none() {
            if let trial::Step::Finished(outcome) = trial.advance(&mut session, 100) {
                results.add(job, outcome.expect("it ends").named);
            }
        }
    }
    assert_eq!(results, whole);
    assert_eq!((results.done(), results.summary(0, 2)), (6, None));
    assert_eq!(results.csv(&sweep), whole.csv(&sweep));
    assert_eq!(whole.csv(&sweep).lines().count(), 1 + 2 * 3);
    assert!(whole.csv(&sweep).starts_with("loss,measure,seeds,mean,low_95,high_95,least,most,formula\n"));
}

#[test]
fn a_plan_that_can_t_be_run_says_why() {
    let refused = |plan: Plan| Sweep::new(Scenario::default(), plan).expect_err("it is wrong");
    let measures: &[&str] = &["read.mean_ms"];
    assert!(refused(plan(&[("nothing", &[1.0])], 1, measures)).contains("has no parameter “nothing”"));
    assert_eq!(
        refused(plan(&[("acks", &[3.0])], 1, measures)),
        "acks: expected a whole number from 0 to 2, but found “3”"
    );
    assert!(refused(plan(&[("acks", &[])], 1, measures)).contains("1 to 64 values"));
    assert!(refused(plan(&[("acks", &[1.0]), ("acks", &[2.0])], 1, measures)).contains("two different"));
    assert!(refused(plan(&[("acks", &[1.0])], 0, measures)).contains("seeds"));
    assert!(refused(plan(&[("acks", &[1.0])], 1, &[])).contains("metrics"));
    assert!(
        refused(plan(&[("acks", &[1.0])], 1, &["broken.nothing"])).contains("no metric “broken.nothing”")
    );
    let many: Vec<f64> = (1..=64).map(f64::from).collect();
    assert!(
        refused(plan(&[("loss", &[0.0]), ("base_ms", &many)], 1_000, measures))
            .contains("the limit is 20000")
    );
    assert!(refused(plan(&[], 1, measures)).contains("one or two parameters"));
}

/// A single node with Poisson arrivals.
fn queue(varies: bool, workers: u16) -> Scenario {
    let node = Node {
        service: Span::from_ms(workers.into()),
        service_varies: varies,
        workers,
        ..Node::new("n1", Position::default())
    };
    let mut scenario =
        Scenario { protocol: ProtocolChoice::named("single"), nodes: vec![node], ..Scenario::default() };
    let client = &mut scenario.clients[0];
    client.pace = Pace::Open { per_second: 100.0 };
    client.mix = Mix { read: 1, ..Mix::default() };
    client.timeout = Span::from_s(60);
    scenario
}

#[test]
#[ignore = "slow"]
fn queues_are_as_long_as_the_formulas_say() {
    for (varies, workers) in [(true, 1), (false, 1), (true, 3)] {
        let mut plan = plan(&[("per_second", &[500.0, 800.0])], 8, &["read.mean_ms", "utilisation.n1"]);
        plan.until_ns = 40_000_000_000;
        let sweep = Sweep::new(queue(varies, workers), plan).expect("the plan is sound");
        let results = all(&sweep);
        for cell in 0..2 {
            for measure in 0..2 {
                let summary = results.summary(cell, measure).expect("measured");
                let theory = sweep.theory(cell, measure).expect("there is a formula").value;
                let (low, high) = summary.interval();
                // Widen the interval, so that only one cell in a few thousand would fall outside it by
                // chance.
                let slack = high - low;
                assert!(
                    (low - slack..=high + slack).contains(&theory),
                    "{varies} {workers} {cell} {measure}: {summary:?} against {theory}"
                );
                assert!(summary.half_width.is_some_and(|half| half < 0.1 * summary.mean), "{summary:?}");
            }
        }
    }
}

/// Several workers share one queue, so the waiting time follows Erlang's C formula.
#[test]
#[ignore = "slow"]
fn the_wait_for_several_workers_is_erlangs() {
    let mut plan = plan(&[("workers", &[1.0, 2.0, 4.0])], 8, &["waiting.n1.mean_ms"]);
    plan.until_ns = 40_000_000_000;
    let mut scenario = queue(true, 1);
    scenario.clients[0].pace = Pace::Open { per_second: 800.0 };
    let sweep = Sweep::new(scenario, plan).expect("the plan is sound");
    let results = all(&sweep);
    // 0.8 messages arrive per millisecond, and each takes 1 ms on average. The probabilities of waiting are
    // 0.8, 0.2286 and 0.0096.
    for (cell, expected) in [4.0, 0.190_476, 0.002_994].into_iter().enumerate() {
        let summary = results.summary(cell, 0).expect("measured");
        let (low, high) = summary.interval();
        let slack = high - low;
        assert!((low - slack..=high + slack).contains(&expected), "{cell}: {summary:?} against {expected}");
        assert!(slack < 0.4 * summary.mean, "{cell}: {summary:?}");
    }
}

#[test]
fn a_sweep_reports_the_cost_of_operations() {
    let plan = plan(&[("price", &[0.0, 1.0, 2.0])], 1, &["price_per_million_operations"]);
    let sweep = Sweep::new(queue(true, 1), plan).expect("the plan is sound");
    let results = all(&sweep);
    let [free, one, two] = [0, 1, 2].map(|cell| results.summary(cell, 0).map(|summary| summary.mean));
    assert_eq!(free, None);
    assert_eq!(one.map(|one| 2.0 * one), two);
}

#[test]
fn no_response_is_faster_than_light() {
    let plan = plan(&[("distances", &[0.5, 1.0, 3.0])], 2, &["read.p50_ms", "write.p50_ms"]);
    let sweep = Sweep::new(Scenario::default(), plan).expect("the plan is sound");
    let results = all(&sweep);
    for cell in 0..3 {
        for measure in 0..2 {
            let floor = sweep.theory(cell, measure).expect("there is a floor");
            assert!(floor.is_floor && results.summary(cell, measure).expect("measured").least >= floor.value);
        }
    }
}

/// Runs three replication modes through the same two partitions, each with a forced promotion.
#[test]
fn replication_modes_are_ranked_by_their_lost_writes() {
    let endpoint = |node| Endpoint::from(NodeId(node));
    let client = |client| Endpoint::from(ClientId(client));
    let cut = |alone: [u16; 1], others: [u16; 2]| {
        let groups = [alone.to_vec(), others.to_vec()];
        let groups = groups.into_iter().zip([client(0), client(1)]);
        let groups = groups.map(|(nodes, client)| nodes.into_iter().map(endpoint).chain([client]).collect());
        StepAction::Do(Action::Partition(groups.collect()))
    };
    let force = |node| StepAction::Command { node: NodeId(node), command: "force".to_owned(), target: None };
    let heal = || StepAction::Do(Action::HealAll);
    let mut scenario = Scenario::default();
    scenario.clients = (0..2)
        .map(|n| Client {
            name: format!("c{}", n + 1),
            home: Home::Node(NodeId(n)),
            retries: 9,
            ..scenario.clients[0].clone()
        })
        .collect();
    let steps = [
        (1_000, cut([0], [1, 2])),
        (1_300, force(1)),
        (2_000, heal()),
        (3_000, cut([0], [1, 2])),
        (3_300, force(0)),
        (4_000, heal()),
    ];
    let step = |(ms, action): (u64, StepAction)| Step { at: Time(ms * 1_000_000), action };
    scenario.script = steps.into_iter().map(step).collect();
    let measures = ["thrown_away_writes", "broken.no-lost-writes"];
    let plan = Plan { until_ns: 6_000_000_000, ..plan(&[("acks", &[0.0, 1.0, 2.0])], 8, &measures) };
    let sweep = Sweep::new(scenario, plan).expect("the plan is sound");
    let results = all(&sweep);
    let [none, one, both] =
        [0, 1, 2].map(|cell| [0, 1].map(|measure| results.summary(cell, measure).expect("measured").mean));
    assert!(none[0] > one[0] && one[0] > both[0], "{none:?}, {one:?}, {both:?}");
    assert_eq!((none[1], both), (1.0, [0.0, 0.0]));
}

/// A forced promotion discards the writes that the new primary lacks. With `acks = 0`, those writes were
/// already acknowledged.
#[test]
fn a_cell_names_its_first_run_with_a_violation() {
    let (n1, n3) = (NodeId(0), NodeId(2));
    let force = StepAction::Command { node: n3, command: "force".to_owned(), target: None };
    let steps = [
        (500, StepAction::Do(Action::Cut(n1.into(), n3.into()))),
        (1_000, force),
        (1_500, StepAction::Do(Action::HealAll)),
    ];
    let script = steps.map(|(ms, action)| Step { at: Time(ms * 1_000_000), action }).into();
    let plan = plan(&[("acks", &[0.0, 2.0])], 2, &["write.p50_ms"]);
    let sweep = Sweep::new(Scenario { script, ..Scenario::default() }, plan).expect("the plan is sound");
    let results = all(&sweep);
    assert_eq!((results.broke(0), results.broke(1)), (Some((0, "no-lost-writes")), None));
    let mut results = Results::new(&sweep);
    results.add(2, NamedMetrics { broke: Some("converges".to_owned()), ..NamedMetrics::default() });
    results.add(0, NamedMetrics::default());
    assert_eq!((results.broke(0), sweep.scenario_of_job(2).seed), (Some((2, "converges")), 2));
}
