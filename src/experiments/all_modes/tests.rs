//! The table's numbers are those of ordinary runs, and those runs have the scenario's map, load and faults.

use netsplit_scenario::edit::templates;
use netsplit_scenario::format::text;
use netsplit_scenario::{Session, link};
use netsplit_sim::ids::Endpoint;

use super::*;

fn three_cities(steps: &str) -> Scenario {
    let source = include_str!("../../../static/runs/replication/three-cities.toml");
    text::parse(&format!("{source}\nscript = [{steps}]")).unwrap()
}

fn value(table: &Table, mode: &str, half: usize, column: Column) -> f64 {
    let row = table.rows.iter().find(|row| row.mode == mode).unwrap();
    column.value(&row.runs.as_ref().unwrap()[half]).unwrap()
}

/// The first mode's run with faults, at the start of the window.
fn faulty(scenario: &Scenario) -> Session {
    let scenario = Plan::new(scenario, false).faulty(modes().next().unwrap(), None, &mut Vec::new());
    let mut session = Session::new(scenario).unwrap();
    session.advance(WINDOW.from, u64::MAX);
    session
}

fn is_cut(session: &Session, [a, b]: [u16; 2]) -> bool {
    session.cluster().link(Endpoint::from(NodeId(a)), NodeId(b).into()).unwrap().cut_forward
}

#[test]
#[ignore = "slow"]
fn each_cell_equals_an_ordinary_run_of_its_link() {
    for steps in [
        "",
        "{ at = '90s', action = 'crash', node = 'leader' }",
        "{ at = '1s', action = 'cut', between = ['n1', 'n3'] }",
    ] {
        let table = Comparison::new(&three_cities(steps), false).finish();
        for run in table.rows.iter().flat_map(|row| row.runs.as_ref().unwrap()) {
            let mut session = Session::new(link::decode(&run.meters.link).unwrap().scenario).unwrap();
            session.advance(END, u64::MAX);
            let metrics = session.window_metrics(WINDOW);
            for column in Column::ALL {
                let expected = match column {
                    Column::Lost => Some(session.lost_writes().discarded.len() as f64),
                    Column::Overwritten => Some(session.lost_writes().overwritten.len() as f64),
                    _ => {
                        metrics
                            .iter()
                            .find(|metric| metric.name == format!("meters.{}", column.id()))
                            .unwrap()
                            .value
                    }
                };
                assert_eq!(column.value(run), expected, "{column:?} of {}", run.meters.link);
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn cutting_off_the_leader_shows_each_trade_off_whichever_mode_the_scenario_has() {
    let table = Comparison::new(&three_cities(""), false).finish();
    assert!(value(&table, "raft", 0, Column::Write) > 50.0 * value(&table, "one", 0, Column::Write));
    assert!(value(&table, "failover", 1, Column::Lost) > 0.0 && value(&table, "raft", 1, Column::Lost) < 1.0);
    assert!(value(&table, "one", 1, Column::Fresh) < 0.8 && value(&table, "one", 1, Column::Served) > 0.99);
    let [headline, evidence] = table.summary().unwrap();
    assert!(headline == texts::NONE_IS_FRESH_AND_AVAILABLE && evidence.contains("as Raft"), "{evidence}");
    for mode in modes() {
        assert_eq!(
            Comparison::new(&adopted(mode, &three_cities("")).0, false).finish(),
            table,
            "{}",
            mode.id
        );
    }
}

#[test]
fn only_the_latest_faults_are_replayed_even_if_they_were_short() {
    let session = faulty(&three_cities(
        "{ at = '1s', action = 'cut', between = ['n1', 'n2'] }, { at = '2s', action = 'heal-all' },
        { at = '60s', action = 'cut', between = ['n1', 'n3'] }, { at = '90s', action = 'cut', between = ['n2', 'n3'] },
        { at = '90.1s', action = 'heal', between = ['n1', 'n3'] }, { at = '90.2s', action = 'heal-all' }",
    ));
    assert_eq!([[0, 1], [0, 2], [1, 2]].map(|link| is_cut(&session, link)), [false, true, true]);
    let times: Vec<u64> = session.scenario().script.iter().map(|step| step.at.0 / 1_000_000).collect();
    assert_eq!(times, [3_000, 5_000, 15_001]);
}

#[test]
fn a_node_that_joined_during_a_cut_doesnt_bridge_it() {
    let mut scenario = three_cities("{ at = '1s', action = 'cut', between = ['n1', 'n3'] }");
    scenario.join_node(scenario.new_node(), WINDOW.to);
    assert!(is_cut(&faulty(&scenario), [0, 3]));
    let later = "{ at = '20s', action = 'heal', between = ['n1', 'n3'] }, { at = '30s', action = 'crash', node = 'n2' }";
    scenario.script.extend(three_cities(later).script);
    assert!(!is_cut(&faulty(&scenario), [0, 3]));
}

#[test]
fn loss_is_a_fault_and_a_delay_is_part_of_the_map() {
    let scenario = three_cities(
        "{ at = '1s', action = 'set-network', loss = 0.1 }, { at = '2s', action = 'set-link', between = ['n1', 'n3'], base_ms = 300, loss = 0.9 }",
    );
    let healthy = Session::new(baseline::split(&scenario, &mut Vec::new()).0).unwrap();
    let links = [healthy, faulty(&scenario)].map(|session| {
        let quality = session.cluster().link(NodeId(0).into(), NodeId(2).into()).unwrap().quality;
        (quality.base.as_ms(), quality.loss)
    });
    assert_eq!(links, [(300.0, 0.0), (300.0, 0.9)]);
}

#[test]
fn a_fault_that_a_guarantee_excludes_is_noted() {
    let scenario = three_cities(
        "{ at = '1s', action = 'wipe', node = 'n1' }, { at = '1s', action = 'wipe', node = 'n2' }, { at = '1s', action = 'wipe', node = 'n3' }",
    );
    let mut comparison = Comparison::new(&scenario, false);
    while let Some(scenario) = comparison.next_trial(0) {
        comparison.add(0, trial::play(scenario, &TRIAL));
    }
    assert_eq!(comparison.table().rows[0].notes, [texts::guarantee_ends("synchronous replication")]);
}

#[test]
fn a_mode_that_cant_run_the_scenario_says_why() {
    let last = modes().last().unwrap();
    let problem = |scenario: &Scenario| Plan::new(scenario, false).healthy(last).err().unwrap();
    assert_eq!(problem(&templates::round_robin("raft", &["london"], 2)), texts::needs_nodes(3));
    let mut scenario = three_cities("");
    scenario.clients[0].mix.cas = 1;
    assert!(problem(&scenario).contains("doesn’t support"));
}

#[test]
fn a_single_failure_isnt_rounded_away() {
    assert_eq!([0.0, 0.001, 0.666, 0.999, 1.0].map(columns::percent), [0, 1, 67, 99, 100]);
}

#[test]
fn a_load_that_would_fill_the_history_is_refused_without_a_run() {
    let with_load = |total: f64| {
        let mut scenario = three_cities("");
        let per_second = total / scenario.clients.len() as f64;
        for client in &mut scenario.clients {
            client.pace = netsplit_sim::setup::Pace::Open { per_second };
        }
        Comparison::new(&scenario, false)
    };
    let mut too_much = with_load(51_000.0);
    assert!(
        (0..modes().count()).all(|row| too_much.next_trial(row).is_none()) && too_much.table().is_complete()
    );
    assert!(too_much.table().rows.iter().all(|row| row.runs == Err(texts::TOO_MANY_EVENTS.to_owned())));
    assert!(with_load(49_000.0).next_trial(0).is_some(), "a lower load gets its run");
}

#[test]
fn a_cell_weights_the_clients_by_their_load() {
    let source = "protocol = { name = 'single' }
        nodes = [{ name = 'n1' }]
        clients = [
            { name = 'near', pace = { kind = 'open', per_second = 40 } },
            { name = 'far', x_km = 10000, pace = { kind = 'open', per_second = 10 } },
        ]";
    let healthy = trial::play(text::parse(source).unwrap(), &TRIAL).unwrap();
    let read_ms = Column::Read.value(&healthy).unwrap();
    assert!((19.0..24.0).contains(&read_ms), "{read_ms}");

    let source = format!("{source}\nscript = [{{ at = '1s', action = 'cut', between = ['far', 'n1'] }}]");
    let faulty = trial::play(text::parse(&source).unwrap(), &TRIAL).unwrap();
    assert_eq!(Column::Served.value(&faulty), Some(0.8));
}

#[test]
fn a_latency_is_not_comparable_if_most_requests_fail() {
    let source = "protocol = { name = 'single' }
        network = { loss = 0.5 }
        nodes = [{ name = 'n1' }]
        clients = [{ name = 'c', pace = { kind = 'open', per_second = 50 }, timeout_ms = 50, retries = 0 }]";
    let run = trial::play(text::parse(source).unwrap(), &TRIAL).unwrap();
    assert!(Column::Read.value(&run).is_some() && run.totals().read_latency.is_partial);
    assert_eq!(Column::Read.comparable_value(&run), None);
}

#[test]
fn the_table_says_whether_a_run_reached_its_limit() {
    let mut comparison = Comparison::new(&three_cities(""), false);
    assert!(!comparison.table().has_stopped_runs);
    comparison.add(0, Err(Failure::TooManyEvents));
    assert!(comparison.table().has_stopped_runs);
}
