//! The code that ran, for events of real runs.

use netsplit_scenario::session::code_trace::handler;
use netsplit_sim::trace::EventKind;

use super::*;
use crate::shell::Lab;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::played;
use crate::state::run::selection::Selected;

fn shown(lab: &mut Lab) -> (EventId, Option<CodeTrace>) {
    lab.inspect.views[Side::A].code.follow(&mut lab.workspace, Side::A);
    lab.inspect.views[Side::A].code.shown.clone().expect("something was handled")
}

fn text(path: &str) -> String {
    let path = format!("{}/../protocols/{path}", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"))
}

#[test]
fn the_latest_handled_event_is_shown_with_its_handler() {
    let mut lab = played(800);
    let (id, found) = shown(&mut lab);
    let event = lab.run(Side::A).session.cluster().trace()[id.index()];
    assert!(handler(event.kind).is_some());
    let functions = found.expect("code ran").functions;
    let function = lab.inspect.views[Side::A].code.function().expect("a function");
    assert!(function.name.contains("::on_") && function == &functions[0], "{functions:?}");
    let file = File::new(function.path, &text(function.path));
    assert!(file.is_compiled);
    assert!(file.documented(function.from) <= function.from);
    let first = &file.lines[function.from as usize - 1];
    let words: String = first.iter().map(|(_, text)| text.as_str()).collect();
    let name = function.name.rsplit("::").next().expect("a name");
    assert!(words.contains(&format!("fn {name}")), "{words}");
    assert_eq!(ran(&functions, function.path, function.from, first), Some(true));
}

#[test]
fn every_kind_of_event_has_its_code_or_says_why_not() {
    let mut lab = played(2_500);
    let trace = lab.run(Side::A).session.cluster().trace().kept().to_vec();
    let (mut with, mut without) = (0, 0);
    for (index, event) in trace.iter().enumerate().step_by(7) {
        let id = EventId(index as u32);
        lab.run_mut(Side::A).select(Some(Selected::Event(id)));
        let (shown, found) = shown(&mut lab);
        assert_eq!(shown, id);
        if let Some(found) = found {
            with += 1;
            assert!(found.functions[0].executed.contains(&true), "{event:?}");
            assert!(handler(event.kind).is_some() || found.handled != id);
            continue;
        }
        without += 1;
        let why = event::why_none(event.kind);
        assert!(!matches!(event.kind, EventKind::TimerFired { .. }), "{event:?}");
        if matches!(event.kind, EventKind::Delivered { .. } | EventKind::Returned { .. }) {
            assert!(why.contains("a client did this"), "{event:?}: {why}");
        }
    }
    assert!(with > 20 && without > 20, "{with} {without}");
}

#[test]
fn steps_go_to_what_the_same_node_handled() {
    let mut lab = played(800);
    let of = |lab: &Lab, id: EventId| handler(lab.run(Side::A).session.cluster().trace()[id.index()].kind);
    let (now, _) = shown(&mut lab);
    let node = of(&lab, now);
    lab.apply(|lab| lab.inspect.views[Side::A].code.go_to_handled(&mut lab.workspace, Side::A, false));
    let (before, _) = shown(&mut lab);
    assert!(before < now);
    assert_eq!((of(&lab, before), lab.run(Side::A).selected), (node, Some(Selected::Event(before))));
    // The trace ends at the playhead, so the run plays on to the next event.
    lab.apply(|lab| lab.inspect.views[Side::A].code.go_to_handled(&mut lab.workspace, Side::A, true));
    let (after, _) = shown(&mut lab);
    assert_eq!((after, of(&lab, after)), (now, node));
}

#[test]
fn a_source_file_that_differs_from_the_compiled_one_is_detected() {
    let mut lab = played(800);
    shown(&mut lab);
    let path = lab.inspect.views[Side::A].code.function().expect("a function").path;
    assert!(!File::new(path, &text(path).replacen("self", "elf", 1)).is_compiled);
    assert!(!File::new("elsewhere", "").is_compiled);
}

#[test]
fn looking_at_code_leaves_the_run_alone() {
    let mut lab = played(800);
    let (hash, now) = (lab.run(Side::A).session.hash(), lab.run(Side::A).session.now());
    shown(&mut lab);
    lab.run_mut(Side::A).select(Some(Selected::Event(EventId(40))));
    shown(&mut lab);
    assert_eq!((lab.run(Side::A).session.hash(), lab.run(Side::A).session.now()), (hash, now));
}
