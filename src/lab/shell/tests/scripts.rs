//! Runs whose protocol is a script. They use the real engine.

use netsplit_scenario::format::text;
use netsplit_scenario::link::{self, SharedRun};
use netsplit_scenario::session::Stride;
use netsplit_sim::ids::Key;

use super::*;
use crate::design::setup::headline::{self, Phrase};
use crate::explain::stepper::tests::explanation;
use crate::inspect::views::code::lines::Lookup;
use crate::map::health::ReplicaState;
use crate::state::downloads::Needs;
use crate::state::on_demand::before_download;
use crate::state::page::job_queue::JobQueue;
use crate::state::page::outbox::{Offer, Tone};
use crate::state::run::causes::Subject;
use crate::state::run::script::MOST_EVENTS;
use crate::state::worker::{Report, Task, Worker};
use crate::state::workspace::saved_runs::{StoredRuns, needs_scripting};

const COPIES_ONCE: &str = r#"node.label("replica " + node.id);
node.on("copy", ({ body }) => node.store.set(body.key, { value: body.value }));
node.serve("read", (request) => request.reply(node.store.get(request.key)?.value ?? null));
node.serve("write", (request) => {
  const { key, value } = request;
  node.store.set(key, { value });
  node.send(node.others, "copy", { key, value });
  request.reply();
});
"#;
const MS: u64 = 1_000_000;

fn file(source: &str) -> String {
    let client = |name, home, write| {
        format!(
            r#"{{ name = "{name}", home = "{home}", mix = {{ read = 1, write = {write} }}, pace = {{ kind = "open", per_second = 10 }} }}"#
        )
    };
    let clients = [client("Ada", "n1", 3), client("Bo", "n2", 0)].join(", ");
    format!(
        "keys = 1\nnodes = [{{ name = 'n1' }}, {{ name = 'n2', x_km = 900 }}, {{ name = 'n3', y_km = 900 }}]\nclients = [{clients}]\n\
         [protocol]\nname = 'script'\nsource = \'\'\'{source}\'\'\'"
    )
}

fn code(source: &str, until_ms: u64) -> String {
    netsplit_scripting::provide();
    let scenario = text::parse(&file(source)).expect("a scenario");
    link::encode(&SharedRun { scenario, until: Time(until_ms * MS), hash: None }).expect("it is short")
}

fn open(source: &str, until_ms: u64) -> Lab {
    let mut lab = page(&format!("#/lab/{}", code(source, until_ms)));
    settle(&mut lab);
    lab
}

fn events(lab: &Lab) -> u64 {
    lab.run(Side::A).session.cluster().totals().events
}

fn has_notice(lab: &Lab, words: &str) -> bool {
    lab.workspace.out.notices().iter().any(|notice| notice.text.contains(words))
}

fn work(task: Task) -> Vec<Report> {
    let (mut worker, mut reports) = (Worker::default(), Vec::new());
    worker.begin(task);
    while worker.is_busy() {
        reports.extend(worker.work());
    }
    reports
}

#[test]
#[ignore = "slow"]
fn only_an_address_with_a_script_needs_scripting() {
    let (scripted, plain) = (code(COPIES_ONCE, 0), lab().run(Side::A).session.link().expect("it is short"));
    for address in [
        "#/lab/CODE",
        "#/lab/CODE?tab=spacetime",
        "#%2Flab%2FCODE",
        "#/embed/CODE",
        "#/embed/diagram/CODE",
        "#/compare/PLAIN/CODE?side=a",
        "#/present/PLAIN~One~,PLAIN!CODE~Two~",
    ] {
        for is_return in [false, true] {
            let needs =
                |code| Needs::of_address(&address.replace("CODE", code).replace("PLAIN", &plain), is_return);
            assert_eq!([needs(&scripted).scripting, needs(&plain).scripting], [true, false], "{address}");
        }
    }
    assert_eq!(Needs::of_address(&format!("#/lab/{scripted}"), false).link_suffix(), "?scripting");
}

#[test]
#[ignore = "slow"]
fn a_file_waits_for_scripting_in_the_worker_and_on_the_page() {
    netsplit_scripting::provide();
    let task = Task::ReadScenario { name: "mine.toml".to_owned(), text: file(COPIES_ONCE) };
    let (mut lab, mut worker) = (lab(), Worker::default());
    let failure = before_download(|| {
        worker.begin(task.clone());
        assert!(worker.needs_engine() && !worker.is_busy());
        worker.on_engine_loaded().expect("the engine is missing")
    });
    lab.on_report(JobQueue::Scenario, failure);
    assert!(lab.workspace.out.notices().iter().any(|notice| notice.tone == Tone::Retry));
    let retried = lab.dispatch(To::A, &|lab, side| lab.retry_jobs(side));
    assert!(retried.contains(&Effect::Work(JobQueue::Scenario, task.clone())));

    let report = work(task).remove(0);
    let effects =
        before_download(|| lab.dispatch(To::A, &|lab, _| lab.on_report(JobQueue::Scenario, report.clone())));
    assert!(effects.contains(&Effect::LoadScripting) && !lab.run(Side::A).is_scripted());
    lab.apply(Lab::continue_with_scripting);
    assert!(lab.run(Side::A).is_scripted() && has_notice(&lab, "mine.toml"));
}

#[test]
#[ignore = "slow"]
fn a_reload_can_undo_the_switch_to_a_built_in_protocol() {
    let mut lab = open(COPIES_ONCE, 500);
    let hash = lab.run(Side::A).session.hash();
    lab.switch_protocol("raft");
    settle(&mut lab);
    assert!(lab.workspace.out.notices().iter().any(|notice| notice.offer == Some(Offer::Undo)));
    let (address, number) = (lab.workspace.own_route().expect("a link").print(), lab.workspace.run_id());
    let runs = lab.workspace.runs_to_store().expect("it has changed");
    assert!(!Needs::of_address(&address, true).scripting && needs_scripting(&runs, number));

    let preferences = Preferences {
        stored_runs: StoredRuns { runs, number: Some(number), unused: 0 },
        ..Preferences::default()
    };
    let early = before_download(|| Lab::new(BASE, &address, &preferences));
    assert!(!early.run(Side::A).session.changes().can_undo(), "without the engine, only the address opens");
    let mut lab = Lab::new(BASE, &address, &preferences);
    lab.undo();
    settle(&mut lab);
    assert_eq!(lab.run(Side::A).session.hash(), hash);
}

#[test]
#[ignore = "needs Node"]
fn the_sentence_switches_to_a_built_in_protocol_and_back() {
    let mut lab = open(COPIES_ONCE, 500);
    let hash = lab.run(Side::A).session.hash();
    let sentence = headline::sentence(lab.run(Side::A), lab.page());
    assert!(sentence.ends_with("a custom protocol, no built-in sharding."), "{sentence}");
    for id in ["raft", "script"] {
        let choices = headline::choices(lab.run(Side::A), Phrase::Replication);
        let number = choices.iter().position(|choice| choice.id == id).expect("it is offered");
        lab.apply(|lab| lab.choose_phrase(Phrase::Replication, number));
        settle(&mut lab);
        assert_eq!(lab.run(Side::A).session.about().id, id);
    }
    assert_eq!(lab.run(Side::A).session.hash(), hash);
}

#[test]
#[ignore = "slow"]
fn no_action_waits_for_a_link_that_is_a_day_into_the_run() {
    let mut lab = page(&format!("#/lab/{}", code(COPIES_ONCE, 24 * 3_600 * 1_000)));
    let actions: [fn(&mut Lab); 7] = [
        |lab| _ = lab.tick(16.0, &mut || false),
        |lab| _ = lab.act(Action::Crash(NodeId(0))),
        |lab| playback::step_back(&mut lab.workspace, Side::A),
        |lab| playback::branches::fork(&mut lab.workspace, Side::A),
        |lab| lab.check.fault_search.start(&mut lab.workspace, Side::A, 1),
        |lab| lab.start_comparison(),
        |lab| _ = lab.tick(16.0, &mut || false),
    ];
    assert!(events(&lab) < MOST_EVENTS);
    for (number, action) in actions.into_iter().enumerate() {
        let before = events(&lab);
        lab.apply(action);
        assert!(lab.clock().rebuilding && events(&lab) - before <= MOST_EVENTS, "action {number}");
    }
    assert!(has_notice(&lab, "still being replayed"));
    lab.inspect.update_diagram(&lab.workspace, Side::A);
    let (recording, _) = lab.inspect.views[Side::A].spacetime.shown().expect("it was recorded");
    assert!(recording.to <= lab.run(Side::A).session.now());
}

#[test]
#[ignore = "slow"]
fn a_busy_script_leaves_no_work_for_the_next_gesture_and_a_step_gives_up() {
    let mut lab = open("node.every(1, () => {});", 0);
    lab.choose_speed(usize::MAX);
    lab.toggle_play();
    lab.tick(100.0, &mut || false);
    assert!(events(&lab) < 100 && !lab.run(Side::A).session.is_replaying());

    lab.act(Action::SetPace(ClientId(0), netsplit_sim::setup::Pace::Silent));
    lab.act(Action::SetPace(ClientId(1), netsplit_sim::setup::Pace::Silent));
    play_on(&mut lab, 200);
    let before = events(&lab);
    lab.workspace.clock.stride = Stride::Operation;
    lab.step();
    assert!(has_notice(&lab, "No client sent a request") && events(&lab) - before <= 2 * MOST_EVENTS);
}

#[test]
#[ignore = "slow"]
fn an_endless_loop_pauses_the_run_at_its_line_and_can_be_rewound() {
    for is_compared in [false, true] {
        let mut lab = open("node.after(1500, () => {\n  for (;;) {}\n});", 0);
        lab.workspace.out.dismiss_all();
        if is_compared {
            lab.start_comparison();
        }
        lab.workspace.clock.play_at(10.0);
        lab.toggle_play();
        let last_frame =
            (0..50).map(|_| (lab.tick(20.0, &mut || true), lab.clock().playing)).find(|(_, plays)| !plays);
        assert!(!last_frame.expect("it stops").0.is_empty(), "the page draws the card only after an effect");
        let error = lab.run(Side::A).script_error().expect("it has failed");
        assert_eq!((error.line, lab.clock().playing), (Some(2), false));
        assert!(lab.workspace.out.notices().is_empty(), "{:?}", lab.workspace.out.notices());
        assert!(lab.status(Side::A).expect("it is shown").text.contains("The script has failed"));
        lab.dispatch(To::A, &|lab, side| playback::rewind_before_error(&mut lab.workspace, side));
        settle(&mut lab);
        assert!(lab.run(Side::A).script_error().is_none() && lab.act(Action::Crash(NodeId(0))));
    }
}

#[test]
#[ignore = "slow"]
fn the_map_and_why_claim_only_what_the_run_proves() {
    let mut lab = open(COPIES_ONCE, 1_000);
    let node = |lab: &Lab, index: usize| lab.picture(Side::A).nodes.swap_remove(index);
    assert_eq!([node(&lab, 1).label, node(&lab, 1).badge], ["running", "replica n2"]);
    lab.toggle_link(n(1), n(2));
    play_on(&mut lab, 2_000);
    assert!(matches!(node(&lab, 1).state, Some(ReplicaState::Behind(_))));
    assert_eq!(node(&lab, 2).label, "running");
    let subject = lab.status(Side::A).and_then(|status| status.why).expect("Bo’s reads are stale");
    assert!(matches!(subject, Subject::StaleRead(_)));
    lab.apply(|lab| crate::explain::stepper::open(&mut lab.workspace, Side::A, subject));
    settle(&mut lab);
    let explanation = explanation(&mut lab).expect("it is open");
    assert!(explanation.bars.iter().any(|bar| bar.step.text.starts_with("Cut ")), "{explanation:?}");

    // This script keeps its data in a variable, so the simulator sees no replica at all.
    let hidden = COPIES_ONCE
        .replace("node.store", "data")
        .replace("node.label(", "const data = new Map(); node.label(");
    let lab = open(&hidden, 2_000);
    assert!(
        lab.run(Side::A)
            .session
            .cluster()
            .history()
            .operations
            .iter()
            .any(|one| one.call.key() == Key(0) && one.outcome.is_success())
    );
    assert!((0..3).all(|index| node(&lab, index).label == "running"));
}

#[test]
#[ignore = "slow"]
fn a_worker_finds_the_lines_of_an_event_until_the_run_changes() {
    let mut lab = open(COPIES_ONCE, 1_000);
    let effects = lab.dispatch(To::A, &|lab, side| {
        lab.inspect.views[side].code.lines.request(&lab.workspace.runs[side], &mut lab.workspace.out);
    });
    let [Effect::Work(queue, task)] = &effects[..] else { panic!("{effects:?}") };
    work(task.clone()).into_iter().for_each(|report| lab.on_report(*queue, report));
    let lines = |lab: &Lab| -> Vec<Vec<u32>> {
        let run = lab.run(Side::A);
        let of_event = |(id, _)| match lab.inspect.views[Side::A].code.lines.of(run, id) {
            Lookup::Found(effects) => Some(effects.iter().map(|effect| effect.line).collect()),
            _ => None,
        };
        run.session.cluster().trace().numbered(0).filter_map(of_event).collect()
    };
    for expected in [&[1][..], &[2], &[3], &[6, 8, 7, 7]] {
        assert!(lines(&lab).iter().any(|found| found == expected), "{expected:?} in {:?}", lines(&lab));
    }
    lab.act(Action::Crash(NodeId(0)));
    assert!(lines(&lab).is_empty());
}

#[test]
#[ignore = "needs Node"]
fn a_sweep_of_many_scripted_nodes_uses_fewer_workers_and_reports_errors() {
    let mut lab = open("throw new Error('oops');", 0);
    lab.workspace.trials = crate::state::workspace::trials::Trials::new(8);
    let mut start = |nodes: &str| {
        lab.dispatch(To::A, &|lab, side| {
            let run = &lab.workspace.runs[side];
            for (field, text) in [("sweep-knob", "nodes"), ("sweep-values", nodes), ("sweep-seeds", "8")] {
                lab.compare.sweep.fill(run, field, text.to_owned());
            }
            lab.compare.sweep.start(&mut lab.workspace, side);
        })
        .into_iter()
        .filter_map(|effect| match effect {
            Effect::Work(JobQueue::Trials(_), task) => Some(task),
            _ => None,
        })
        .collect::<Vec<_>>()
    };
    assert_eq!(start("3, 16").len(), 3);
    let mut tasks = start("3");
    assert_eq!(tasks.len(), 8);
    for report in work(tasks.remove(0)) {
        lab.on_report(JobQueue::Trials(0), report);
    }
    let runs = lab.compare.sweep.runs().expect("it has started");
    let warning = runs.results.stop_warning(&runs.sweep, 0).expect("a run failed");
    assert!(warning.contains("1 of 8 runs") && warning.contains("oops"), "{warning}");
}
