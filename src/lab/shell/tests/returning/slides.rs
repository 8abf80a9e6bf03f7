//! A slide shows the picture that its author had in the lab.

use netsplit_sim::history::{Call, Operation};
use netsplit_sim::ids::{Key, Value};

use super::*;
use crate::explain::follow::Follow;
use crate::state::views::Choice;
use crate::state::views::Kind;
use crate::teach::present::list::{self, Slide};
use crate::teach::present::{STORED_SCREEN, Step};
use crate::{design::sharding, state::examples};

const SIZE: Size = Size { width: 819.0, height: 400.0 };
const QUESTION: &str = "What happens next?";

/// Performs an action, and the frames that finish it, without letting time pass.
fn does(lab: &mut Lab, action: impl Fn(&mut Lab)) -> Vec<Effect> {
    let effects = lab.dispatch(To::A, &|lab, _| action(lab));
    settle(lab);
    for _ in 0..2 {
        lab.tick(0.0, &mut || true);
    }
    effects
}

fn open(hash: &str) -> Lab {
    let mut lab = page(hash);
    does(&mut lab, Lab::pause);
    lab
}

/// Plays on to a whole second, because a new slide rounds its stop.
fn wait(lab: &mut Lab, seconds: u64) {
    let at = Time((lab.run(Side::A).session.now().0 / 1_000_000_000 + seconds) * 1_000_000_000);
    does(lab, |lab| lab.workspace.seek(Side::A, at));
}

fn advance(lab: &mut Lab) {
    does(lab, Lab::advance_slide);
}

fn look(lab: &mut Lab) -> Vec<String> {
    let mut parts = vec![format!(
        "{:?}",
        (lab.works.get::<Follow>().map(|follow| &follow.followed), lab.subject(), lab.is_comparing())
    )];
    for &side in lab.workspace.runs.sides() {
        lab.maps[side].resize(&lab.workspace, SIZE);
        lab.maps[side].fit(&lab.workspace);
        let (run, bar) = (lab.run(side), lab.design.sharding.bar(&lab.workspace, side, SIZE.width));
        parts.push(format!("{:?}", (run.session.now(), run.session.hash(), lab.picture(side))));
        parts.push(format!(
            "{:?}",
            (lab.band_feedback(side), bar, sharding::ring::ring(&lab.workspace, side, SIZE))
        ));
    }
    let view = lab.still_meters();
    for meter in view.meters.iter().chain(&view.throughput) {
        for (headline, _) in meter.parts() {
            parts.push(format!("{:?}", (&headline.kind, &headline.number, &headline.other, &meter.strip)));
        }
    }
    parts
}

/// Adds the run to the list, and opens the list's link in another lab, at the question.
fn ask(lab: &mut Lab) -> Lab {
    does(lab, |lab| {
        lab.teach.present.set_question(&mut lab.workspace.out, None, QUESTION);
        lab.teach.present.add_open_run(&mut lab.workspace, &lab.teach.guided);
    });
    let mut slide = open(&format!("#/present/{}", list::write(lab.teach.present.list())));
    advance(&mut slide);
    assert_eq!(slide.teach.present.step(), Step::Asked);
    assert!(!slide.shows_meters() && !slide.shows(Kind::Request) && slide.subject().is_none());
    slide
}

fn assert_reveals(slide: &mut Lab, lab: &mut Lab) {
    let title = lab.run(Side::A).session.scenario().title.clone();
    while !slide.is_slide_done() {
        advance(slide);
    }
    does(slide, Lab::pause);
    let (here, there) = (look(lab), look(slide));
    for (here, there) in here.iter().zip(&there) {
        let same = here.chars().zip(there.chars()).take_while(|(here, there)| here == there).count();
        let excerpt = |text: &str| text.chars().skip(same.saturating_sub(200)).take(400).collect::<String>();
        assert!(here == there, "{title}\n  lab: {}\nslide: {}", excerpt(here), excerpt(there));
    }
    assert_eq!(here.len(), there.len(), "{title}");
    assert!(slide.teach.present.shows_question() && slide.teach.present.question() == QUESTION, "{title}");
    assert_eq!(slide.workspace.out.notices(), [], "{title}");
}

#[test]
#[ignore = "slow"]
fn every_example_has_the_same_picture_on_its_slide() {
    for example in examples::ALL {
        let mut lab = open(&format!("#/example/{}", example.id));
        wait(&mut lab, 1);
        let mut slide = ask(&mut lab);
        // An example's bookmarks become the slide's stops.
        if let Some(end) = slide.teach.present.showing().stops.last().map(|stop| stop.at) {
            does(&mut lab, |lab| lab.workspace.seek(Side::A, end));
        }
        assert_reveals(&mut slide, &mut lab);
    }
}

#[test]
#[ignore = "slow"]
fn a_request_through_the_shards_appears_at_every_reveal_and_can_be_closed() {
    let mut lab = open("#/example/six-shards");
    does(&mut lab, Lab::follow_through_shards);
    let mut slide = ask(&mut lab);
    for _ in 0..2 {
        advance(&mut slide);
        assert!(slide.follow().route().is_some() && !slide.clock().playing);
        assert_reveals(&mut slide, &mut lab);
        does(&mut slide, |lab| lab.workspace.close_explanation());
        assert!(!slide.shows(Kind::Request));
        does(&mut slide, |lab| lab.teach.present.go_back(&mut lab.workspace, &mut lab.teach.guided));
    }
}

fn after_a_partition() -> Lab {
    let mut lab = open("#/example/three-cities");
    assert!(lab.act(Action::Isolate(n(3))));
    wait(&mut lab, 3);
    lab
}

#[test]
fn a_request_after_a_fault_appears_at_the_stop_and_survives_editing() {
    let mut lab = after_a_partition();
    does(&mut lab, |lab| lab.follow_request(Choice::Latest(ClientId(0))));
    let mut slide = ask(&mut lab);
    advance(&mut slide);
    while slide.needs_frame() {
        slide.tick(100.0, &mut || true);
    }
    assert!(slide.follow().trace().is_some());
    assert_reveals(&mut slide, &mut lab);
    let before = lab.teach.present.list().to_vec();
    does(&mut lab, |lab| lab.teach.present.begin_draft(&mut lab.workspace, &mut lab.teach.guided, Some(0)));
    does(&mut lab, |lab| lab.teach.present.save_draft(&mut lab.workspace, &lab.teach.guided));
    assert_eq!(lab.teach.present.list(), before);
}

#[test]
fn a_run_on_no_list_keeps_its_request_after_a_reload_and_for_students() {
    let mut lab = after_a_partition();
    does(&mut lab, |lab| lab.follow_request(Choice::Latest(ClientId(0))));
    let followed = lab.followed_operation().expect("the client has sent one");
    let effects = does(&mut lab, |lab| lab.teach.present.start(&mut lab.workspace));
    let stored = effects.iter().find_map(|effect| match effect {
        Effect::Store(STORED_SCREEN, stored) => Some(stored),
        _ => None,
    });
    let mut reloaded = open(&lab.page().route.print());
    does(&mut reloaded, |lab| {
        lab.teach.present.resume_after_reload(&mut lab.workspace, stored.expect("stored"));
    });
    lab.teach.present.share_current(&mut lab.workspace);
    let mut student = open(&lab.teach.present.shared().expect("a link").address[BASE.len()..]);
    for lab in [&mut lab, &mut reloaded, &mut student] {
        assert!(!lab.shows(Kind::Request));
        advance(lab);
        assert_eq!(lab.followed_operation(), Some(followed));
    }
}

#[test]
fn a_key_is_watched_from_the_question_on_but_not_in_an_older_list() {
    let mut lab = open("#/example/three-cities");
    does(&mut lab, |lab| lab.workspace.watch(Key::QUIET));
    assert!(lab.act(Action::Operate(ClientId(0), Call::Write { key: Key::QUIET, value: Value::FRESH })));
    play_on(&mut lab, 43);
    does(&mut lab, Lab::pause);
    let mut slide = ask(&mut lab);
    assert!(slide.run(Side::A).is_watched);
    assert_reveals(&mut slide, &mut lab);

    // The view that is open in the lab must not reach the slide either.
    let older = Slide { suffix: String::new(), ..lab.teach.present.list()[0].clone() };
    lab.teach.present.remember(&list::write(&[older]));
    does(&mut lab, |lab| lab.teach.present.start_list(&mut lab.workspace, &mut lab.teach.guided));
    assert!(!lab.run(Side::A).is_watched);
}

#[test]
#[ignore = "slow"]
fn a_hot_shard_shows_its_skew_with_the_question_and_its_queue_at_the_reveal() {
    let mut lab = open("#/example/hot-shard");
    wait(&mut lab, 6);
    does(&mut lab, |lab| lab.run_mut(Side::A).pointed.select_shard(Key(0)));
    let mut slide = ask(&mut lab);
    let bar = slide.design.sharding.bar(&slide.workspace, Side::A, SIZE.width).expect("it has ranges");
    let histogram = bar.histogram.expect("the keys are skewed");
    assert!(histogram.groups[0].columns[0].height > 0.0 && histogram.note.is_none());
    assert!(
        slide.teach.present.is_detailed(&slide.workspace) && !slide.page().hosting.slide.unwrap().hides_load
    );
    assert_reveals(&mut slide, &mut lab);
    assert!(slide.run(Side::A).load.nodes[0].refused > 0.0);
}

#[test]
fn a_comparison_keeps_both_pictures_and_its_question() {
    let mut lab = after_a_partition();
    does(&mut lab, Lab::start_comparison);
    does(&mut lab, |lab| lab.switch_mode(Side::B, "raft"));
    does(&mut lab, Lab::pause);
    let mut slide = ask(&mut lab);
    assert_reveals(&mut slide, &mut lab);
    let Lab { teach: crate::teach::Teach { present, .. }, workspace, .. } = &slide;
    assert!(present.is_detailed(workspace) && present.caption(workspace).is_some());
    assert_eq!(present.shown_caption(workspace), None);
}

const WRITE: Call = Call::Write { key: Key::QUIET, value: Value::FRESH };
const READ: Call = Call::Read { key: Key::QUIET };

fn requests(lab: &Lab) -> Vec<Operation> {
    let all = &lab.run(Side::A).session.cluster().history().operations;
    all.iter().filter(|one| one.call.key() == Key::QUIET).copied().collect()
}

fn play_to_response(lab: &mut Lab) {
    while requests(lab).iter().any(|one| one.returned.is_none()) {
        assert!(lab.is_animating());
        lab.tick(100.0, &mut || true);
    }
}

fn send(lab: &mut Lab, client: ClientId, call: Call) {
    does(lab, |lab| lab.send_watched(client, call));
    play_to_response(lab);
}

#[test]
fn a_slide_asks_about_the_last_read_and_its_fix_works_until_the_next_press() {
    let mut lab = open("#/example/read-your-own-write");
    send(&mut lab, ClientId(2), WRITE);
    send(&mut lab, ClientId(2), READ);
    let mut slide = ask(&mut lab);
    let answered: Vec<bool> = requests(&slide).iter().map(|one| one.returned.is_some()).collect();
    assert_eq!(answered, [true, true, false]);
    assert_reveals(&mut slide, &mut lab);
    let stale = requests(&slide)[2].outcome;
    assert_eq!(slide.watch().offer(), Some("Use a session token"));
    does(&mut slide, |lab| lab.with_work(crate::explain::watch::Watch::accept_offer));
    play_to_response(&mut slide);
    assert!(requests(&slide)[2].outcome.is_success() && requests(&slide)[2].outcome != stale);
    advance(&mut slide);
    assert_eq!(requests(&slide)[2].outcome, stale);
}

#[test]
fn a_slide_starts_after_the_cut_and_before_the_request_or_the_heal_that_follows_it() {
    for heals in [false, true] {
        let mut lab = open("#/example/overlapping-quorums");
        wait(&mut lab, 1);
        send(&mut lab, ClientId(0), WRITE);
        if heals {
            wait(&mut lab, 1);
            assert!(lab.act(Action::HealAll));
            wait(&mut lab, 1);
        }
        let slide = ask(&mut lab);
        assert!(crate::results::status::can_heal(slide.run(Side::A)));
        assert_eq!(requests(&slide).len(), 1 + usize::from(heals));
    }
}
