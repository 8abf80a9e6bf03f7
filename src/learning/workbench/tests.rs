//! Uses the workbench as a student does, with the real exercises and the real engine.

use std::sync::atomic::{AtomicU32, Ordering};

use netsplit_diagram::Canvas;
use netsplit_diagram::draw::Target;
use netsplit_diagram::draw::geometry::Point;
use netsplit_diagram::edit::Choice;
use netsplit_exercises::{Grader, catalogue};
use netsplit_scenario::link;
use netsplit_sim::ids::MessageId;
use netsplit_sim::time::Span;
use netsplit_workbench::draft::{Draft, Replacement};
use netsplit_workbench::job::{Job, Update};
use netsplit_workbench::replay::{Replay, Selection, Tone};
use netsplit_workbench::{Outcome, State, Workbench, api, diff};

const CANVAS: Canvas = Canvas { width: 690.0, height: 330.0 };
const QUORUM: &str = "quorum-register";
const REFERENCE: &str = include_str!("../../../tests/exercises/quorum-register/reference.js");
const NO_WRITE_BACK: &str =
    include_str!("../../../tests/exercises/quorum-register/mistakes/no-write-back.js");

/// With a short fault search.
fn open(id: &str, draft: Option<&str>) -> Workbench {
    netsplit_scripting::provide();
    let mut exercise = catalogue::find(id).expect("the exercise exists");
    exercise.search.runs = 3;
    let draft = Draft::open(&exercise.starter, draft.map(str::to_owned), None);
    Workbench::new(exercise, draft, || 0.0)
}

fn work(bench: &mut Workbench, job: &Job) {
    job.run(&bench.exercise.clone(), |update| bench.receive(update));
}

fn tested(id: &str, draft: Option<&str>) -> Workbench {
    let mut bench = open(id, draft);
    let job = bench.test();
    work(&mut bench, &job);
    bench
}

fn replay(bench: &mut Workbench) -> &mut Replay {
    bench.replay.as_mut().expect("a run is shown")
}

fn line_with(source: &str, words: &str) -> u32 {
    source.lines().position(|line| line.contains(words)).expect("the source has these words") as u32 + 1
}

fn bad_line(bench: &Workbench) -> Option<u32> {
    bench.marks().iter().find(|mark| mark.tone == Tone::Bad).map(|mark| mark.line)
}

/// The sentences of all events, in order.
fn story(replay: &mut Replay) -> Vec<String> {
    replay.select(None);
    let mut sentences = Vec::new();
    while let Some(index) = replay.neighbour(true) {
        replay.select(Some(Selection::Event(index)));
        let account = replay.account().expect("an event is selected");
        sentences.push(format!("{} {} {}", account.heading, account.sentence, account.data.join(" ")));
    }
    sentences
}

#[test]
#[ignore = "slow"]
fn every_starter_opens_on_the_graders_failure_and_each_of_its_runs_can_be_drawn() {
    for id in catalogue::ids() {
        let mut bench = tested(id, None);
        let exercise = bench.exercise.clone();
        let report = Grader::new(&exercise, &exercise.starter).unwrap().grade(|_| {}).unwrap();
        let failure = report.failure.expect("a starter fails");
        assert_eq!((bench.results.state(), bench.chosen), (State::Failed, failure.test), "{id}");
        assert_eq!(
            bench.lab_address(),
            Ok(format!("lab/#/lab/{}?scripting&tab=spacetime", failure.link().unwrap())),
            "{id}"
        );
        for (test, has_passed) in report.tests.into_iter().enumerate() {
            bench.choose(test);
            let replay = replay(&mut bench);
            assert_eq!(replay.finding().is_none(), has_passed, "{id} {test}");
            assert!(replay.sheet().draw(CANVAS).arrows >= 2 && story(replay).len() >= 2, "{id} {test}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_stale_read_points_at_its_line_and_at_the_replies_that_it_used() {
    let mut bench = tested(QUORUM, Some(NO_WRITE_BACK));
    let line = line_with(NO_WRITE_BACK, "request.reply(entry");
    assert_eq!(bad_line(&bench), Some(line));
    let sheet = replay(&mut bench).sheet();
    let overlay = &sheet.overlay;
    // Each of the two reads asks its own node, and uses one reply from another.
    assert_eq!(overlay.highlighted.len(), 2);
    assert!(!overlay.faded.is_empty() && overlay.highlighted.iter().all(|id| !overlay.faded.contains(id)));
    assert!(sheet.draw(CANVAS).labels.iter().any(|(text, _)| *text == format!("line {line}")));

    let story = story(replay(&mut bench)).join("\n");
    for words in [
        "n2 at 17.0 ms received “get” from n1, and replied to n1 on line",
        "the test crashed n1",
        "“put v1” from n1 to n2 was lost because the link is cut. body: {key: \"k1\", entry: {value: v1, ",
    ] {
        assert!(story.contains(words), "{words} in {story}");
    }

    let blamed = overlay.blamed.expect("a response is wrong");
    replay(&mut bench).tap(Some(Target::Message(blamed)));
    let selected: Vec<_> =
        bench.marks().into_iter().filter(|mark| mark.is_selected).map(|mark| (mark.line, mark.tag)).collect();
    assert_eq!(selected, [(line, "n3 → Chie: empty".to_owned())]);
    bench.select_line(line);
    assert!(replay(&mut bench).sheet().overlay.highlighted.contains(&blamed));
}

#[test]
#[ignore = "slow"]
fn the_line_that_stored_the_wrong_value_is_marked_too() {
    let mut bench = tested("primary-backup", None);
    let line =
        bench.marks().into_iter().find(|mark| mark.tag.starts_with("n3 last stored k1 here")).unwrap().line;
    assert!(bench.exercise.starter.lines().nth(line as usize - 1).unwrap().contains("node.store.set"));
    let replay = replay(&mut bench);
    let mut accounts = (0..30).filter_map(|id| {
        replay.select(Some(Selection::Message(MessageId(id))));
        replay.account()
    });
    assert!(accounts.any(|account| account.sentence.contains(&format!("n3 then stored k1 on line {line}"))));

    let unsynced = include_str!("../../../tests/exercises/survive-a-crash/mistakes/no-sync.js");
    let marks = tested("survive-a-crash", Some(unsynced)).marks();
    assert!(marks.iter().any(|mark| mark.tag == "n1 last stored k1 here, not synced"), "{marks:?}");
}

#[test]
#[ignore = "slow"]
fn an_unanswered_retry_points_at_its_handler_and_not_at_the_lost_response() {
    let source = include_str!("../../../tests/exercises/count-once/mistakes/ignores-retries.js");
    let (mut bench, line) = (tested("count-once", Some(source)), line_with(source, r#"serve("add""#));
    assert_eq!(bad_line(&bench), Some(line));
    assert_eq!(replay(&mut bench).sheet().overlay.blamed, None);
    // The first two messages are the request and its lost response.
    replay(&mut bench).select(Some(Selection::Message(MessageId(2))));
    assert!(replay(&mut bench).account().unwrap().sentence.ends_with("stored and sent nothing."));
    let selected = bench.marks().into_iter().find(|mark| mark.is_selected).unwrap();
    assert_eq!((selected.line, &*selected.tag), (line, "n1 left Ada’s last request unanswered"));
}

#[test]
#[ignore = "needs Node"]
fn a_lost_copy_is_named_on_the_line_that_sent_it() {
    let source = include_str!("../../../tests/exercises/last-writer-wins/mistakes/sends-once.js");
    let marks = tested("last-writer-wins", Some(source)).marks();
    assert!(marks.iter().any(|mark| mark.tag.contains("(lost)")), "{marks:?}");
}

#[test]
#[ignore = "slow"]
fn a_short_reads_label_stays_off_the_bar_of_the_write_before_it() {
    let source = include_str!("../../../tests/exercises/primary-backup/mistakes/backup-replies-too-early.js");
    let labels = replay(&mut tested("primary-backup", Some(source))).sheet().draw(CANVAS).labels;
    let height = |wanted| labels.iter().find(|(text, _)| text == wanted).unwrap().1.centre().y;
    assert!((height("read k1") - height("write k1 = v1")).abs() > 10.0);
}

#[test]
#[ignore = "slow"]
fn marks_follow_their_lines_while_the_picture_is_outdated() {
    let mut bench = tested(QUORUM, None);
    let (starter, line) = (bench.exercise.starter.clone(), bad_line(&bench).unwrap());
    assert!(!bench.is_outdated() && bench.score().is_some());
    bench.draft.edit(format!("// One.\n// Two.\n{starter}"));
    assert!(bench.is_outdated() && bench.score().is_none());
    assert_eq!(bad_line(&bench), Some(line + 2));
    bench.select_line(line + 2);
    assert_eq!(replay(&mut bench).selection(), Some(Selection::Line(line)));
    bench.draft.edit(starter.replace("?? null", "?? 0"));
    assert_eq!(bad_line(&bench), None);
}

#[test]
#[ignore = "slow"]
fn an_error_is_shown_at_its_line_with_its_logs_and_state() {
    let source = "let seen = 0;\nnode.serve('write', (request) => {\n  seen++; node.log('<b>hi</b>');\n  request.nothing();\n});";
    let mut bench = tested(QUORUM, Some(source));
    assert_eq!(bad_line(&bench), Some(4));
    let account = replay(&mut bench).account().expect("the failing event is selected");
    assert!(account.sentence.ends_with("failed on line 4."), "{account:?}");
    assert_eq!(account.data, ["log: <b>hi</b>"]);

    for (source, line) in [("\nnode.serve(;", 2), ("node.serve('write', () => {\n  for (;;) {}\n});", 2)] {
        let mut bench = tested(QUORUM, Some(source));
        assert_eq!(bad_line(&bench), Some(line), "{source}");
        assert!(!replay(&mut bench).sheet().draw(CANVAS).svg().contains("NaN"));
    }
}

#[test]
#[ignore = "needs Node"]
fn a_crashed_node_keeps_only_what_it_has_synced() {
    let source = "let writes = 0;
        node.serve('write', (request) => { writes++; node.store.set(request.key, { value: request.value }); request.reply(); });
        node.serve('read', (request) => request.reply(node.store.get(request.key)?.value ?? null));";
    let mut bench = tested("survive-a-crash", Some(source));
    let replay = replay(&mut bench);
    let mut stages = Vec::new();
    while let Some(index) = replay.neighbour(true) {
        replay.select(Some(Selection::Event(index)));
        let node = replay.states().1.remove(0);
        let writes = node.state.variables.first().map(|row| row.value.clone());
        stages.push((
            node.is_down,
            node.state.store.iter().map(|row| row.is_synced).collect::<Vec<_>>(),
            writes,
        ));
    }
    stages.dedup();
    let up = |store: &[bool], writes: &str| (false, store.to_vec(), Some(writes.to_owned()));
    assert_eq!(stages, [up(&[], "0"), up(&[false], "1"), (true, Vec::new(), None), up(&[], "0")]);
}

#[test]
#[ignore = "slow"]
fn an_edited_run_is_checked_again_and_the_edits_can_be_undone() {
    let mut bench = tested(QUORUM, None);
    let exercise = bench.exercise.clone();
    let replay = replay(&mut bench);
    let cause = |replay: &Replay| replay.finding().map(|finding| finding.cause.id().to_owned());
    let original = cause(replay);
    assert_eq!(original.as_deref(), Some("linearizable"));
    let select = |replay: &mut Replay, words: &str| {
        let index = story(replay).iter().position(|sentence| sentence.contains(words));
        replay.select(index.map(Selection::Event));
    };
    // If Ada's write is still in progress, Chie's read may miss it.
    select(replay, "received “put v1” from n1");
    let grip = replay.sheet().overlay.grips[0].clone();
    replay.grab(grip.clone());
    replay.drag(&exercise, grip.at + Span::from_ms(80));
    replay.release();
    assert_eq!((replay.is_edited(), cause(replay)), (true, None));
    replay.choose(&exercise, Choice::Restore);
    assert_eq!((replay.is_edited(), cause(replay)), (false, original.clone()));
    replay.choose(&exercise, Choice::Drop);
    assert_eq!(cause(replay).as_deref(), Some("unavailable"));
    replay.undo_edits(&exercise);
    assert_eq!((replay.is_edited(), cause(replay)), (false, original));

    // This exercise doesn't lose a client's messages.
    select(replay, "received Chie’s request");
    assert_eq!(replay.menu(&exercise).map(|menu| menu.choices), Some(Vec::new()));
}

#[test]
#[ignore = "needs Node"]
fn the_second_before_the_final_reads_takes_little_room() {
    let mut bench = tested("merging-counter", None);
    let replay = replay(&mut bench);
    let (end, picture) = (replay.end(), replay.sheet().draw(CANVAS));
    let axes = &picture.axes;
    let before = end - Span::from_ms(990);
    assert!(axes.along(end) - axes.along(before) < 0.4 * (axes.end - axes.start));
    assert!(picture.labels.iter().any(|(text, _)| text.ends_with(" skipped")));
    for at in [before - Span::from_ms(50), end - Span::from_ms(500), end] {
        let found = axes.time_at(Point { x: axes.along(at), y: 0.0 });
        assert!(found.0.abs_diff(at.0) < 10, "{found} {at}");
    }
}

#[test]
#[ignore = "slow"]
fn a_pass_keeps_the_last_failure_and_the_search_can_continue() {
    let mut bench = tested(QUORUM, Some(NO_WRITE_BACK));
    bench.draft.edit(REFERENCE.to_owned());
    let job = bench.test();
    assert!(bench.replay.is_some() && bench.results.running() == Some(0), "the old picture stays meanwhile");
    work(&mut bench, &job);
    assert!(bench.is_solved() && bench.replay.is_none());
    assert_eq!((bench.results.cost, bench.results.runs), (bench.exercise.reference, 3));
    assert_eq!(bench.last_failure.as_ref().map(|failure| &*failure.source), Some(NO_WRITE_BACK));
    let playground = link::decode(&bench.lab_address().unwrap()).unwrap().scenario;
    assert_eq!(playground.protocol.script.map(|script| script.source).as_deref(), Some(REFERENCE));
    assert_eq!(bench.search_more().runs, 3..2_003);
    assert_eq!(bench.results.running(), Some(bench.search()));

    bench.draft = Draft::open("", None, Some(REFERENCE.to_owned()));
    let job = bench.test();
    work(&mut bench, &job);
    assert!(
        bench.results.state() == State::Passed && !bench.is_solved(),
        "a shared solution isn't the reader's"
    );
}

#[test]
#[ignore = "slow"]
fn the_search_shows_a_failure_before_it_shrinks_it() {
    let mut bench = open(QUORUM, None);
    bench.exercise.tests.clear();
    bench.exercise.search.runs = 50;
    let (job, mut shown) = (bench.test(), Vec::new());
    job.run(&bench.exercise.clone(), |update| {
        let is_failure = matches!(update, Update::Failed(_));
        bench.receive(update);
        shown.extend(is_failure.then(|| (bench.results.state(), replay(&mut bench).scenario().script.len())));
    });
    assert!(matches!(shown[..], [(State::Shrinking, found), (_, shrunk)] if shrunk < found), "{shown:?}");
    assert!(
        bench.results.state() == State::Failed && matches!(bench.results.outcomes[..], [Outcome::Failed(_)])
    );
}

#[test]
#[ignore = "slow"]
fn a_slow_run_is_drawn_only_in_part_but_keeps_its_result() {
    static NOW_MS: AtomicU32 = AtomicU32::new(0);
    let mut whole = tested(QUORUM, Some(NO_WRITE_BACK));
    let mut slow = Workbench::new(whole.exercise.clone(), whole.draft.clone(), || {
        NOW_MS.fetch_add(1_000, Ordering::Relaxed).into()
    });
    let job = slow.test();
    work(&mut slow, &job);
    let (exercise, whole, slow) = (slow.exercise.clone(), replay(&mut whole), replay(&mut slow));
    assert!(slow.legend().is_cut_short && !whole.legend().is_cut_short && slow.end() < whole.end());
    assert_eq!(slow.finding(), whole.finding());
    slow.select(Some(Selection::Event(2)));
    assert!(slow.menu(&exercise).is_none() && slow.sheet().overlay.grips.is_empty());
}

fn printed(bench: &Workbench) -> Option<(usize, Vec<String>)> {
    bench.output().map(|output| (output.test, output.lines.into_iter().map(|line| line.text).collect()))
}

#[test]
#[ignore = "slow"]
fn the_console_has_output_after_a_pass_a_failure_and_an_error() {
    let with = |rest: &str| {
        let source = format!(
            "node.serve('write', (r) => {{ console.log('got', r.value); {rest}; r.reply(); }});
            node.serve('read', (r) => r.reply(node.store.get(r.key)?.value ?? null));"
        );
        tested("survive-a-crash", Some(&source))
    };
    for (rest, state, test) in [
        ("node.store.set(r.key, { value: r.value }); node.sync()", State::Passed, 0),
        ("node.store.set(r.key, { value: r.value })", State::Failed, 1),
        ("throw new Error('no')", State::Failed, 0),
    ] {
        let bench = with(rest);
        assert_eq!(
            (bench.results.state(), printed(&bench)),
            (state, Some((test, vec!["got v1".to_owned()])))
        );
    }
    let mut bare = with("node.store.set(r.key, r.value)");
    let sentence = &replay(&mut bare).finding().unwrap().sentence;
    assert!(sentence.contains("but got v1."), "{sentence}");

    let flood = with("for (let i = 1; i <= 300; i++) console.log(i)").output().unwrap();
    assert_eq!((flood.total, flood.lines.len(), &*flood.lines[199].text), (301, 200, "300"));
}

#[test]
#[ignore = "slow"]
fn the_console_shows_another_test_if_the_shown_run_printed_nothing() {
    let starter = tested("survive-a-crash", None);
    assert!(starter.output().is_none() && !starter.expects_output());
    for (key, output) in [("k2", Some((4, vec!["here".to_owned()]))), ("k9", None)] {
        let log = format!("if (request.key === '{key}') console.log('here'); values.set(");
        let bench = tested("survive-a-crash", Some(&starter.exercise.starter.replace("values.set(", &log)));
        assert_eq!((bench.chosen, printed(&bench), bench.expects_output()), (Some(1), output, true));
    }
}

#[test]
fn an_exercises_calls_are_the_api_functions_in_its_examples() {
    let calls = |id| api::calls(&catalogue::find(id).unwrap().examples).join(" ");
    assert_eq!(calls("survive-a-crash"), "node.store.set node.store.get node.sync");
    assert_eq!(
        calls("paxos"),
        "node.on message.reply node.gather node.store.set node.sync node.sleep node.random node.label"
    );
}

#[test]
fn a_source_that_is_too_long_is_a_problem_and_no_failure() {
    let bench = tested(QUORUM, Some(&"//\n".repeat(6_000)));
    assert_eq!((bench.results.state(), bench.score()), (State::Problem, None));
    assert!(
        bench.results.problem.as_ref().is_some_and(|problem| problem.contains("18,000"))
            && bench.lab_address().is_err()
    );
}

#[test]
fn a_shared_solution_replaces_a_draft_only_on_request_and_that_can_be_undone() {
    let mut draft = Draft::open("starter", Some("mine".to_owned()), Some("theirs\r\n".to_owned()));
    assert_eq!(draft.text(), "theirs\n");
    draft.edit("edited".to_owned());
    draft.reset();
    assert_eq!((draft.text(), draft.own()), ("edited", Some("mine")));
    draft.adopt();
    assert_eq!((draft.own(), draft.replacement()), (Some("edited"), Some(Replacement::Adoption)));
    draft.undo();
    assert_eq!((draft.text(), draft.own()), ("edited", Some("mine")));
    draft.close_shared();
    draft.reset();
    assert_eq!((draft.text(), draft.own()), ("starter", None));
    draft.undo();
    assert_eq!((draft.text(), draft.replacement()), ("mine", None));

    let mut first = Draft::open("starter", None, Some("theirs".to_owned()));
    assert_eq!(first.own(), None);
    first.edit("edited".to_owned());
    assert_eq!((first.own(), first.is_shared()), (Some("edited"), false));
}

#[test]
fn a_diff_lists_the_changed_lines_in_order() {
    let lines = diff::changed_lines("a\nb\nc\nd", "a\nx\n\n  c\nd\ny");
    let lines: Vec<_> = lines.iter().map(|line| (line.is_added, line.number, line.text)).collect();
    assert_eq!(lines, [(false, 2, "b"), (true, 2, "x"), (true, 6, "y")]);
    assert_eq!(diff::common_lines("a\nb", ""), []);
    assert_eq!(diff::common_lines(&"a\n".repeat(9_000), &"b\n".repeat(9_000)), []);
}

#[test]
fn the_api_has_every_declaration_with_its_comment() {
    let api = api::read();
    let members: Vec<_> = api.interfaces.iter().flat_map(|one| &one.members).chain(&api.types).collect();
    let file = include_str!("../../../static/exercises/node.d.ts");
    let is_declaration =
        |line: &&str| line.starts_with(' ') && line.ends_with(';') && !line.trim().starts_with('*');
    assert_eq!(members.len(), file.lines().filter(is_declaration).count());
    let gather = members.iter().find(|member| member.name == "gather").unwrap();
    assert!(
        gather.signature.starts_with("(to: readonly")
            && gather.signature.ends_with("}): Promise<Reply[] | null>"),
        "{gather:?}"
    );
    assert!(
        gather.says.starts_with("Sends once to each node") && gather.says.ends_with("before a restart."),
        "{gather:?}"
    );
    assert!(api.introduction.len() > 3 && api.interfaces[0].name == "Node");
}
