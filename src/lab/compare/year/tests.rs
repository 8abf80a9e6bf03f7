//! The year in the lab: its columns, its offer, its preview and its links.

use netsplit_sim::action::Action;
use netsplit_sim::frame::Status;
use netsplit_sim::ids::NodeId;

use super::view::Table;
use super::*;
use crate::Lab;
use crate::compare::trade::tests::{first_screen, run_trials};
use crate::design::setup::headline::Phrase;
use crate::results::status::result::Headline;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{page, settle};
use crate::state::page::emphasis::plain;
use crate::state::views::Kind;

fn opened() -> Lab {
    let mut lab = first_screen(5_000);
    lab.apply(|lab| open(&mut lab.workspace));
    run_trials(&mut lab);
    lab
}

fn headline(lab: &mut Lab) -> String {
    let Headline { gain, status, .. } = lab.result_headline().unwrap();
    format!("{gain} {}", plain(&status.text)).trim().to_owned()
}

fn table(lab: &Lab) -> Table {
    lab.year().table(&lab.workspace).unwrap()
}

fn stay_up_longer(lab: &mut Lab) {
    assert!(lab.year().button(&lab.workspace).unwrap().is_ready);
    lab.apply(|lab| lab.with_work(Year::accept));
    run_trials(lab);
}

fn choose(lab: &mut Lab, word: Phrase, id: &str) {
    lab.apply(|lab| lab.choose_entry(Side::A, word, id));
    run_trials(lab);
}

#[test]
#[ignore = "slow"]
fn three_clicks_lead_from_the_first_screen_to_three_nines() {
    let mut lab = opened();
    assert_eq!(
        headline(&mut lab),
        "Writes are down 100 days a year, more than with one node, because a write needs all 3 nodes."
    );
    assert_eq!(
        table(&lab).designs,
        [["One node", "needs its only node"], ["Synchronous", "needs all 3 nodes"]]
    );
    stay_up_longer(&mut lab);
    assert!(
        headline(&mut lab)
            .starts_with("Writes are down 10 days a year, not 100 days, because a write needs 2 of 3")
    );
    assert_eq!(table(&lab).designs[1][0], "Leaderless");
    assert_eq!(table(&lab).cards[1].before.as_deref(), Some("before: fail"));
    stay_up_longer(&mut lab);
    let (said, Table { writes, rows, .. }) = (headline(&mut lab), table(&lab));
    assert!(
        said.starts_with("Writes are down 9 hours a year, not 10 days,") && said.ends_with("stale."),
        "{said}"
    );
    assert_eq!((writes.cells[1].note.as_str(), rows[2].id), ("99.9% up: three nines", "stale"));
    assert!(!lab.year().button(&lab.workspace).unwrap().is_ready);
    assert!(lab.table().is_none() && !lab.compare.trade.has_button());
}

#[test]
#[ignore = "slow"]
fn the_slider_runs_nothing_and_a_link_restores_both_designs() {
    let mut lab = opened();
    choose(&mut lab, Phrase::Replication, "raft");
    lab.apply(|lab| assume(&mut lab.workspace, Assumption::Uptime, "2"));
    assert!(run_trials(&mut lab).is_empty());
    assert_eq!(table(&lab).writes.cells.map(|cell| cell.text), ["12 days", "3 hours"]);
    let address = lab.workspace.address().unwrap();
    assert!(address.contains("year=99&site-uptime=99.9&previous="), "{address}");
    let hash = &address[address.find('#').unwrap()..];
    for hash in [hash.to_owned(), hash.replace("#/lab/", "#/embed/")] {
        let mut other = page(&hash);
        run_trials(&mut other);
        assert_eq!((table(&other), headline(&mut other)), (table(&lab), headline(&mut lab)));
    }
    let mut damaged = page(&hash.replace("previous=", "previous=x"));
    run_trials(&mut damaged);
    assert_eq!(
        (table(&damaged).designs[0][0].as_str(), damaged.workspace.out.notices().len()),
        ("One node", 1)
    );
}

#[test]
#[ignore = "slow"]
fn a_card_plays_on_the_map_and_leaves_the_run_alone() {
    let mut lab = opened();
    let (address, revision) = (lab.workspace.address(), lab.run(Side::A).session.changes().revision());
    let down = |lab: &Lab| {
        lab.on_map().run(Side::A).frame.nodes.iter().filter(|one| one.status == Status::Down).count()
    };
    lab.apply(|lab| lab.workspace.choose_preview(Some(2)));
    (0..5).for_each(|_| _ = lab.tick(100.0, &mut || true));
    assert_eq!((down(&lab), lab.preview_progress()), (2, Some(1.0)));
    let address = address.map(|address| address + "&preview=2");
    assert_eq!((lab.workspace.address(), lab.run(Side::A).session.changes().revision()), (address, revision));
    lab.apply(|lab| close(&mut lab.workspace));
    lab.tick(0.0, &mut || true);
    assert_eq!((down(&lab), lab.preview_progress()), (0, None));
}

#[test]
#[ignore = "slow"]
fn a_fault_closes_the_year_and_a_large_design_has_no_figure() {
    let mut lab = opened();
    assert!(lab.act(Action::Crash(NodeId(1))));
    run_trials(&mut lab);
    assert!(!lab.shows(Kind::Year));

    let mut scenario = lab.run(Side::A).session.scenario().clone();
    netsplit_experiments::design::resize(&mut scenario, None, 10);
    assert!(lab.load(scenario));
    lab.apply(|lab| open(&mut lab.workspace));
    settle(&mut lab);
    assert!(run_trials(&mut lab).is_empty() && lab.year().table(&lab.workspace).is_none());
    assert!(headline(&mut lab).ends_with("limited to 9 nodes. This design has 10."));
}

#[test]
#[ignore = "slow"]
fn nodes_in_one_city_fail_together_and_are_offered_three_sites() {
    let mut lab = opened();
    choose(&mut lab, Phrase::Replication, "raft");
    lab.apply(|lab| assume(&mut lab.workspace, Assumption::Uptime, "3"));
    choose(&mut lab, Phrase::Placement, "city");
    let said = headline(&mut lab);
    assert!(
        said.starts_with("Writes are down 9 hours a year, not ")
            && said.contains("all nodes fail together when"),
        "{said}"
    );
    assert_eq!(table(&lab).designs.map(|[name, _]| name), ["At 3 sites", "At one site"]);
    assert!(table(&lab).cards[3].cause.is_some());
    assert!(
        lab.year().button(&lab.workspace).unwrap().details.starts_with("With the nodes spread over 3 sites")
    );
    stay_up_longer(&mut lab);
    assert!(headline(&mut lab).contains("minutes a year, not 9 hours"), "{}", headline(&mut lab));
}

#[test]
#[ignore = "slow"]
fn a_link_has_the_sites_and_the_repairs_and_an_older_one_has_sites_that_never_fail() {
    let mut lab = opened();
    let repairs = |lab: &Lab| table(lab).rows[1].cells[1].text.clone();
    assert_eq!(repairs(&lab), "111");
    lab.apply(|lab| assume(&mut lab.workspace, Assumption::SiteUptime, "0"));
    lab.apply(|lab| assume(&mut lab.workspace, Assumption::Repair, "3"));
    assert!(run_trials(&mut lab).is_empty());
    assert_eq!(repairs(&lab), "31");
    let address = lab.workspace.address().unwrap();
    let hash = &address[address.find('#').unwrap()..];
    for (hash, days) in
        [(hash.to_owned(), "171 days"), (hash.replace("&site-uptime=90&repair=7d", ""), "99 days")]
    {
        let mut other = page(&hash);
        run_trials(&mut other);
        assert_eq!(table(&other).writes.cells[1].text, days);
    }
}
