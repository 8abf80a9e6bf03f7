//! Links, embeds and slides of the stepper.

use netsplit_sim::time::Time;

use super::*;
use crate::shell::tests::page;
use crate::state::views::Kind;
use crate::teach::present::list;
use crate::teach::present::timing::Timing;

const SECOND: u64 = 1_000_000_000;

fn open(hash: &str) -> Lab {
    let mut lab = page(hash);
    does(&mut lab, |_| {});
    lab
}

fn hash(lab: &Lab) -> String {
    let address = lab.workspace.address().unwrap();
    address[address.find('#').unwrap()..].to_owned()
}

fn now(lab: &Lab) -> Time {
    lab.run(Side::A).session.now()
}

fn embed(lab: &mut Lab) -> Lab {
    does(lab, |lab| lab.teach.share.open(&mut lab.workspace));
    let snippet = lab.snippet(Side::A).unwrap().replace("&amp;", "&");
    open(snippet[snippet.find('#').unwrap()..].split('"').next().unwrap())
}

fn add_slide(lab: &mut Lab) -> Timing {
    does(lab, |lab| lab.teach.present.add_open_run(&mut lab.workspace, &lab.teach.guided));
    Timing::of(&lab.teach.present.list().last().unwrap().code).unwrap()
}

#[test]
fn a_link_and_an_embed_open_at_their_step() {
    let mut lab = five_cities(RAFT, CRASH);
    let mut from_start = embed(&mut lab);
    does(&mut lab, |lab| lab.teach.share.close());
    press_why(&mut lab);
    assert_eq!((listed(&from_start), headline(&mut from_start)), (listed(&lab), headline(&mut lab)));
    let won = go_to(&mut lab, "won");
    for mut guest in [open(&hash(&lab)), embed(&mut lab)] {
        assert_eq!(
            (listed(&guest), headline(&mut guest), now(&guest)),
            (listed(&lab), won.clone(), now(&lab))
        );
        does(&mut guest, |guest| guest.workspace.close_explanation());
        assert_eq!(now(&guest), Time(9 * SECOND));
    }
}

#[test]
fn an_older_link_opens_the_stepper_at_its_own_moment_and_nonsense_opens_nothing() {
    let mut lab = five_cities(RAFT, CRASH);
    let plain = hash(&lab);
    press_why(&mut lab);
    let why = hash(&lab).split(['?', '&']).find(|part| part.starts_with("why=")).unwrap().to_owned();
    let guest = open(&format!("{plain}?{why}"));
    assert_eq!(
        (guest.subject(), listed(&guest), now(&guest)),
        (lab.subject(), listed(&lab), Time(9 * SECOND))
    );
    let nonsense = [
        "unserved-0",
        "stale-0",
        "lost-99999",
        "overwritten-3",
        "shard-0",
        "shard-900",
        "b-stale-1",
        "fencing",
        "x",
    ];
    for part in nonsense.map(|name| format!("why={name}")).into_iter().chain(["step=x".to_owned()]) {
        let guest = open(&format!("{plain}?{part}"));
        assert_eq!((guest.shows(Kind::Steps), now(&guest)), (false, Time(9 * SECOND)), "{part}");
    }
    for part in ["step=0", "step=99,1", "step=2,99999999999999999"] {
        assert_eq!(listed(&open(&format!("{plain}?{part}"))), listed(&lab), "{part}");
    }
}

#[test]
fn a_slide_starts_at_its_fault_and_the_remote_moves_step_by_step() {
    let mut lab = five_cities(RAFT, CRASH);
    add_slide(&mut lab);
    press_why(&mut lab);
    let steps = listed(&lab);
    does(&mut lab, |lab| lab.workspace.close_explanation());
    add_slide(&mut lab);
    let mut class = open(&format!("#/present/{}", list::write(lab.teach.present.list())));
    for slide in 0..2 {
        assert_eq!(
            (class.teach.present.at(), now(&class), class.shows(Kind::Steps)),
            (Some(slide), Time(5 * SECOND), false)
        );
        for index in 0..steps.len() {
            does(&mut class, Lab::advance_slide);
            assert_eq!((listed(&class), class.steps().unwrap().1), (steps.clone(), index));
        }
        does(&mut class, Lab::advance_slide);
        assert!(!class.shows(Kind::Steps) && class.shows_meters() && now(&class) == Time(9 * SECOND));
        does(&mut class, Lab::advance_slide);
    }
    for index in (0..steps.len()).rev() {
        does(&mut class, Lab::rewind_slide);
        assert_eq!(class.steps().unwrap().1, index);
    }
    does(&mut class, Lab::rewind_slide);
    assert!(class.teach.present.hides() && !class.shows(Kind::Steps) && now(&class) == Time(5 * SECOND));
}

#[test]
fn an_older_slide_with_why_plays_to_its_stop_and_opens_the_stepper_there() {
    let mut lab = five_cities(RAFT, CRASH);
    press_why(&mut lab);
    add_slide(&mut lab);
    let mut slides = lab.teach.present.list().to_vec();
    slides[0].suffix = slides[0].suffix.split("&step=1").next().unwrap().to_owned();
    let mut class = open(&format!("#/present/{}", list::write(&slides)));
    does(&mut class, Lab::advance_slide);
    assert!(class.clock().playing);
    (0..100).for_each(|_| _ = class.tick(100.0, &mut || true));
    assert_eq!((class.subject(), now(&class)), (lab.subject(), Time(9 * SECOND)));
}

#[test]
fn a_presented_slide_leaves_no_stop_behind() {
    let mut lab = five_cities(RAFT, CRASH);
    add_slide(&mut lab);
    does(&mut lab, |lab| lab.teach.present.start_list(&mut lab.workspace, &mut lab.teach.guided));
    does(&mut lab, |lab| lab.teach.present.leave(&mut lab.workspace));
    does(&mut lab, |lab| lab.workspace.seek(Side::A, Time(15 * SECOND)));
    let stops: Vec<Time> = add_slide(&mut lab).stops().iter().map(|stop| stop.at).collect();
    assert_eq!(stops, [Time(15 * SECOND)]);
}
