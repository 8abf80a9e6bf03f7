//! Sequences in which one view used to damage another.

use netsplit_sim::history::Call;

use super::*;
use crate::compare::pin::switch_to;
use crate::compare::side_by_side;
use crate::design::load::{self, capacity};
use crate::design::setup::headline::Phrase;
use crate::explain::watch;
use crate::results::reset::reset;
use crate::results::status::note_applies;
use crate::shell::Escape;
use crate::state::on_demand::before_download;
use crate::state::page::panels::Panel;
use crate::state::run::selection::Selected;
use crate::teach::present::list;

/// The first screen after a cut and “Keep serving”.
fn with_table() -> Lab {
    let mut lab = with_incident();
    idle(&mut lab, Lab::accept_trade);
    assert!(lab.table().is_some());
    lab
}

fn pin(lab: &mut Lab) {
    lab.compare.pin.touch(&lab.workspace.runs[Side::A], "cache_ms");
    assert!(lab.compare.pin.is_offered(&lab.workspace, "cache_ms"));
    lab.compare.pin.pin(&mut lab.workspace);
}

#[test]
#[ignore = "slow"]
fn the_table_returns_after_a_year_a_watched_key_and_two_runs() {
    let mut lab = with_table();
    let (table, link) = (lab.table(), hash(&lab));
    let visits: [[fn(&mut Lab); 2]; 3] = [
        [|lab| year::open(&mut lab.workspace), |lab| year::close(&mut lab.workspace)],
        [|lab| watch::open(&mut lab.workspace), |lab| watch::close(&mut lab.workspace)],
        [|lab| side_by_side::start(&mut lab.workspace), |lab| lab.workspace.end_comparison(Side::A)],
    ];
    for [open, close] in visits {
        idle(&mut lab, open);
        assert!(lab.table().is_none() && !hash(&lab).contains("before="));
        idle(&mut lab, close);
        assert_eq!((lab.table(), hash(&lab)), (table.clone(), link.clone()));
    }
}

#[test]
#[ignore = "slow"]
fn a_followed_request_hides_nothing_that_is_opened_next() {
    type Gesture = fn(&mut Lab);
    let actions: [(Gesture, Kind); 3] = [
        (|lab| lab.choose_entry(Side::A, Phrase::Replication, "raft"), Kind::Table),
        (|lab| year::open(&mut lab.workspace), Kind::Year),
        (pin, Kind::Trend),
    ];
    for (action, kind) in actions {
        let mut lab = first_screen(3_000);
        idle(&mut lab, |lab| lab.follow_client(ClientId(0)));
        idle(&mut lab, action);
        assert_eq!(lab.workspace.front(), kind);
        assert_link_reopens(&mut lab, &format!("{kind:?}"));
    }
}

#[test]
#[ignore = "slow"]
fn undoing_a_reset_brings_back_the_view_and_two_runs_keep_the_pin() {
    let mut lab = with_table();
    let before = screen(&mut lab);
    idle(&mut lab, |lab| reset(&mut lab.workspace));
    assert_eq!(lab.workspace.top(), Kind::Meters);
    idle(&mut lab, |lab| lab.workspace.undo());
    assert_same(&before, &screen(&mut lab), "the table");

    open(&mut lab, Kind::Trend);
    let actions: [fn(&mut Lab); 3] = [
        |lab| reset(&mut lab.workspace),
        |lab| lab.workspace.undo(),
        |lab| {
            side_by_side::start(&mut lab.workspace);
            lab.deliver_events();
            lab.workspace.end_comparison(Side::A);
        },
    ];
    for action in actions {
        idle(&mut lab, action);
        assert!(lab.workspace.shows_slider() && lab.trend().is_some());
    }
}

#[test]
#[ignore = "slow"]
fn hiding_the_load_bar_changes_no_figure() {
    let mut lab = first_screen(1_000);
    lab.apply(|lab| capacity::set(&mut lab.workspace, Side::A));
    settle(&mut lab);
    lab.apply(|lab| lab.design.load_controls.release(&mut lab.workspace, Side::A, "8"));
    play_on(&mut lab, 1_500);
    lab.apply(Lab::pause);
    let before = screen(&mut lab);
    assert!(lab.workspace.shows_load() && lab.run(Side::A).has_overloaded_node());
    lab.apply(|lab| load::toggle(&mut lab.workspace));
    assert!(!lab.workspace.shows_load());
    assert_same(&before, &screen(&mut lab), "without the bar");
}

#[test]
#[ignore = "slow"]
fn a_years_card_is_in_the_link_and_never_beside_a_panel() {
    let mut lab = first_screen(3_000);
    lab.workspace.page.panel = Some(Panel::NODE_STATE);
    open(&mut lab, Kind::Year);
    idle(&mut lab, |lab| lab.workspace.choose_preview(Some(2)));
    assert_eq!((lab.page().panel, lab.preview_progress()), (None, Some(1.0)));
    assert!(hash(&lab).ends_with("?year=90&site-uptime=99.9&preview=2"));
    assert_link_reopens(&mut lab, "a card");
    idle(&mut lab, |lab| lab.toggle_tab(&[Panel::NODE_STATE]));
    assert_eq!((lab.workspace.top(), lab.preview_progress()), (Kind::Year, None));
}

#[test]
#[ignore = "slow"]
fn done_returns_the_playhead_after_a_request_has_replaced_the_steps() {
    let mut lab = with_table();
    let (table, now) = (lab.table(), lab.workspace.playhead());
    open(&mut lab, Kind::Steps);
    idle(&mut lab, |lab| lab.follow_client(ClientId(0)));
    assert_eq!((lab.workspace.front(), lab.workspace.playhead()), (Kind::Request, CUT));
    idle(&mut lab, |lab| lab.workspace.close_explanation());
    assert_eq!((lab.table(), lab.workspace.playhead()), (table, now));
}

#[test]
#[ignore = "slow"]
fn undo_restores_the_design_that_a_year_was_compared_with() {
    let mut lab = first_screen(3_000);
    open(&mut lab, Kind::Year);
    idle(&mut lab, |lab| lab.with_work(Year::accept));
    let before = screen(&mut lab);
    idle(&mut lab, |lab| lab.choose_entry(Side::A, Phrase::Nodes, "32"));
    assert!(lab.year().table(&lab.workspace).is_none());
    idle(&mut lab, |lab| lab.workspace.undo());
    assert_same(&before, &screen(&mut lab), "undone");
}

#[test]
fn escape_leaves_a_presentation_but_not_a_students_open_question() {
    let mut author = with_incident();
    author.apply(|lab| lab.teach.present.set_question(&mut lab.workspace.out, None, "Who is served?"));
    author.apply(|lab| lab.teach.present.add_open_run(&mut lab.workspace, &lab.teach.guided));
    for (route, stays) in [("ask", true), ("present", false)] {
        let mut lab = page(&format!("#/{route}/{}", list::write(author.teach.present.list())));
        settle(&mut lab);
        lab.run_mut(Side::A).select(Some(Selected::Target(Target::Endpoint(n(1)))));
        (0..3).for_each(|_| lab.apply(Lab::escape));
        assert_eq!(
            (lab.teach.present.is_on(), lab.workspace.shows_results(Side::A)),
            (stays, !stays),
            "{route}"
        );
        assert_eq!(lab.run(Side::A).selected, None);
    }
}

#[test]
fn escape_ends_one_thing_at_a_time_and_never_a_stacked_view() {
    let mut lab = first_screen(3_000);
    lab.apply(|lab| watch::open(&mut lab.workspace));
    lab.apply(|lab| lab.follow_client(ClientId(0)));
    lab.open_menu(Target::Endpoint(n(1)));
    for expected in [Some(Escape::MapMenu(Side::A)), Some(Escape::Explanation), Some(Escape::Selection), None]
    {
        assert_eq!(lab.escape_target(), expected);
        lab.apply(Lab::escape);
    }
    assert_eq!(lab.workspace.front(), Kind::Watch);
}

#[test]
fn the_run_resumes_when_the_last_view_that_paused_it_closes() {
    let mut lab = first_screen(3_000);
    lab.toggle_play();
    let does = |lab: &mut Lab, action: fn(&mut Lab)| {
        lab.apply(action);
        lab.tick(0.0, &mut || true);
        lab.clock().playing
    };
    assert!(!does(&mut lab, |lab| lab.follow_client(ClientId(0))));
    assert!(!does(&mut lab, |lab| year::open(&mut lab.workspace)));
    assert!(!does(&mut lab, |lab| lab.send_and_follow(ClientId(0), Call::Read { key: Key(0) })));
    assert!(!does(&mut lab, |lab| lab.workspace.close_explanation()) && lab.workspace.top() == Kind::Year);
    assert!(does(&mut lab, |lab| year::close(&mut lab.workspace)));
}

#[test]
fn an_experiments_instruction_hides_while_its_control_is_absent() {
    let mut lab = page("#/experiment/cache-lifetime");
    assert!(note_applies(&lab.workspace));
    lab.apply(|lab| year::open(&mut lab.workspace));
    assert!(!note_applies(&lab.workspace));
    lab.apply(|lab| year::close(&mut lab.workspace));
    assert!(note_applies(&lab.workspace));
    lab.apply(|lab| crate::compare::pin::unpin(&mut lab.workspace));
    assert!(!note_applies(&lab.workspace));
}

#[test]
fn a_covered_table_survives_a_repair_and_a_bookmark_but_no_other_fault() {
    let mut lab = with_table();
    lab.apply(|lab| watch::open(&mut lab.workspace));
    lab.run_mut(Side::A).session.edit().bookmark(CUT, "Tokyo is cut off.").unwrap();
    assert!(lab.act(Action::HealAll) && lab.workspace.views.has(Kind::Table));
    play_on(&mut lab, 100);
    assert!(lab.act(Action::Crash(NodeId(1))) && !lab.workspace.views.has(Kind::Table));
}

#[test]
fn a_run_that_a_year_has_paused_stays_paused_for_a_question_and_behind_another_page() {
    let actions: [fn(&mut Lab); 2] =
        [|lab| lab.teach.present.start(&mut lab.workspace), |lab| lab.open_address("#/history", None)];
    for action in actions {
        let mut lab = first_screen(3_000);
        lab.toggle_play();
        lab.apply(|lab| year::open(&mut lab.workspace));
        lab.tick(0.0, &mut || true);
        lab.apply(action);
        assert!(lab.workspace.top() == Kind::Meters && !lab.clock().playing);
    }
}

#[test]
#[ignore = "slow"]
fn a_covered_table_and_trend_follow_the_playhead() {
    let mut lab = with_table();
    open(&mut lab, Kind::Trend);
    lab.act(Action::HealAll);
    play_on(&mut lab, 1_000);
    let mut guest = page(&hash(&lab));
    for lab in [&mut lab, &mut guest] {
        idle(lab, |lab| switch_to(&mut lab.workspace, Kind::Table));
    }
    assert!(lab.table().is_some() && lab.table() == guest.table());

    open(&mut lab, Kind::Trend);
    idle(&mut lab, |lab| switch_to(&mut lab.workspace, Kind::Meters));
    idle(&mut lab, |lab| lab.workspace.seek(Side::A, Time(1_000_000_000)));
    idle(&mut lab, |lab| lab.move_pin("1"));
    idle(&mut lab, |lab| switch_to(&mut lab.workspace, Kind::Trend));
    let mut guest = page(&hash(&lab));
    idle(&mut guest, |_| {});
    assert!(lab.trend().is_some() && lab.trend() == guest.trend());
}

#[test]
#[ignore = "slow"]
fn a_year_compares_the_kept_run_with_the_one_that_it_replaces() {
    let mut lab = first_screen(3_000);
    open(&mut lab, Kind::Year);
    idle(&mut lab, |lab| lab.with_work(Year::accept));
    lab.start_comparison();
    lab.switch_mode(Side::B, "synchronous");
    idle(&mut lab, |lab| lab.workspace.end_comparison(Side::B));
    assert_eq!(
        lab.year().table(&lab.workspace).unwrap().designs.map(|[name, _]| name),
        ["Leaderless", "Synchronous"]
    );
}

#[test]
fn steps_close_when_the_run_plays_even_before_their_download() {
    let mut lab = with_incident();
    before_download(|| {
        lab.apply(|lab| lab.workspace.open_steps(Side::A, None, Start::First));
        assert!(lab.workspace.front() == Kind::Steps && lab.steps().is_none());
        play(&mut lab, 20);
    });
    assert_eq!(lab.workspace.front(), Kind::Meters);
}
