//! The list of events, compared with the trace.

use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Time;

use super::*;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::played;
use crate::state::page::panels::Panel;
use crate::state::run::selection::Selected;
use crate::state::run::side::Side;
use crate::{Lab, state::playback};

/// The first example after some milliseconds, with the list open.
fn open(ms: u64) -> Lab {
    let mut lab = played(ms);
    lab.workspace.page.panel = Some(Panel::EVENTS);
    settle(&mut lab);
    lab
}

/// Finishes the search in short frames and returns the number of matches.
fn settle(lab: &mut Lab) -> usize {
    for _ in 0..100_000 {
        lab.tick(1.0, &mut || false);
        if !lab.is_animating() {
            return lab.inspect.views[Side::A].events.matches.len();
        }
    }
    panic!("the search never ends");
}

#[test]
fn a_closed_list_costs_nothing() {
    let mut lab = open(50);
    lab.workspace.page.panel = None;
    lab.run_mut(Side::A).session.advance(Time(90_000_000), u64::MAX);
    let known = lab.inspect.views[Side::A].events.known;
    lab.tick(1.0, &mut || true);
    assert_eq!(lab.inspect.views[Side::A].events.known, known);
    assert!(!lab.is_animating());
}

#[test]
fn the_list_is_as_long_as_the_trace() {
    let mut lab = open(2_000);
    let length = lab.run(Side::A).session.cluster().trace().len();
    assert!(length > 500, "{length}");
    assert_eq!(lab.inspect.views[Side::A].events.listed().len(), length);
    lab.apply(|lab| playback::go_to(&mut lab.workspace, Side::A, EventId(100)));
    let shorter = settle(&mut lab);
    assert_eq!(shorter, lab.run(Side::A).session.cluster().trace().len());
    assert!(shorter <= 130 && lab.inspect.views[Side::A].events.listed().contains(&100));
}

#[test]
fn filters_and_search_find_what_is_there_and_nothing_else() {
    let mut lab = open(1_500);
    let trace = lab.run(Side::A).session.cluster().trace().kept().to_vec();
    for (name, _) in KINDS {
        lab.inspect.views[Side::A].events.filter.hidden = [name].into();
        let left = trace.iter().filter(|event| kind(event.kind) != name).count();
        assert_eq!(settle(&mut lab), left, "{name}");
    }
    let endpoint = Some(Endpoint::from(NodeId(0)));
    lab.inspect.views[Side::A].events.filter = Filter { endpoint, ..Filter::default() };
    let history = lab.run(Side::A).session.cluster().history();
    let there = trace.iter().filter(|event| endpoints(event.kind, history).contains(&endpoint)).count();
    assert_eq!(settle(&mut lab), there);
    lab.inspect.views[Side::A].events.filter = Filter { search: " WRITE ".to_owned(), ..Filter::default() };
    let words = (0..trace.len() as u32)
        .filter(|id| lab.run(Side::A).describe_event(EventId(*id)).to_lowercase().contains("write"));
    let words: Vec<u32> = words.collect();
    settle(&mut lab);
    assert_eq!(lab.inspect.views[Side::A].events.listed(), words);
    assert!(!words.is_empty() && words.len() < trace.len());
    lab.inspect.views[Side::A].events.filter.search = "no such thing".repeat(50);
    assert_eq!(settle(&mut lab), 0);
}

#[test]
fn a_search_runs_in_slices_and_reports_its_progress() {
    let mut lab = open(3_000);
    let length = lab.run(Side::A).session.cluster().trace().len();
    lab.inspect.views[Side::A].events.filter.search = "sent".to_owned();
    lab.tick(1.0, &mut || false);
    assert!(lab.is_animating());
    assert!(lab.inspect.views[Side::A].events.count(length).contains("so far"));
    assert_eq!(lab.inspect.views[Side::A].events.known, BATCH);
    settle(&mut lab);
    assert!(lab.inspect.views[Side::A].events.count(length).ends_with(" match"));
}

#[test]
fn events_that_changed_while_the_list_was_closed_are_searched_again() {
    let mut lab = open(1_000);
    lab.inspect.views[Side::A].events.filter.hidden = ["sent"].into();
    settle(&mut lab);
    lab.workspace.page.panel = None;
    lab.apply(|lab| playback::go_to(&mut lab.workspace, Side::A, EventId(100)));
    lab.act_by_menu(Action::Crash(NodeId(1)));
    lab.run_mut(Side::A).session.advance(Time(2_000_000_000), u64::MAX);
    lab.apply(|lab| lab.workspace.refresh(Side::A));
    lab.workspace.page.panel = Some(Panel::EVENTS);
    settle(&mut lab);
    let trace = lab.run(Side::A).session.cluster().trace().kept().iter().enumerate();
    let left = trace.filter(|(_, event)| kind(event.kind) != "sent").map(|(id, _)| id as u32);
    assert!(lab.inspect.views[Side::A].events.listed().iter().copied().eq(left));
}

#[test]
fn a_new_run_resets_the_list() {
    let mut lab = open(1_000);
    lab.open_example(1);
    for _ in 0..2_000 {
        lab.tick(16.0, &mut || true);
    }
    assert_eq!(settle(&mut lab), lab.run(Side::A).session.cluster().trace().len());
}

#[test]
fn a_nodes_viewpoint_lists_only_events_that_it_observes() {
    let mut lab = open(1_000);
    let all = lab.inspect.views[Side::A].events.matches.len();
    lab.run_mut(Side::A).viewpoint = Some(NodeId(0));
    lab.tick(1.0, &mut || true);
    let seen = settle(&mut lab);
    assert!(seen < all && seen > 0);
    let trace = lab.run(Side::A).session.cluster().trace().kept();
    assert!(
        lab.inspect.views[Side::A]
            .events
            .listed()
            .iter()
            .all(|id| lab.run(Side::A).is_visible(&trace[*id as usize]))
    );
}

#[test]
fn keys_move_the_selection() {
    let mut lab = open(500);
    let last = lab.inspect.views[Side::A].events.matches.len() as u32 - 1;
    let mut walk = |by| {
        lab.inspect.views[Side::A].events.move_selection(&mut lab.workspace.runs[Side::A], by);
        lab.run(Side::A).selected_event().map(|(id, _)| id.0)
    };
    assert_eq!(walk(-1), Some(last), "from below the list");
    assert_eq!(walk(-1), Some(last - 1));
    assert_eq!(walk(-10), Some(last - 11));
    assert_eq!(walk(isize::MAX), Some(last));
    assert_eq!(walk(1), Some(last));
    assert_eq!(walk(isize::MIN), Some(0));
    assert_eq!(walk(10), Some(10));
    lab.inspect.views[Side::A].events.search("no such thing".to_owned());
    settle(&mut lab);
    lab.inspect.views[Side::A].events.move_selection(&mut lab.workspace.runs[Side::A], 1);
    assert_eq!(lab.run(Side::A).selected, Some(Selected::Event(EventId(10))), "nowhere to go");
}
