//! A presentation without a browser.

use netsplit_scenario::{Scenario, Session};
use netsplit_scenes::scene::Stage;
use netsplit_sim::sorting::InOrder;

use super::*;
use crate::compare::To;
use crate::present::list::Hidden;
use crate::present::shelf::{Offer, Shelf, offers};
use crate::shell::tests::page;
use crate::units::SPEEDS;

/// Does something and returns what is announced.
fn say(lab: &mut Lab, what: impl Fn(&mut Lab)) -> Vec<Effect> {
    lab.does(To::Page, &what)
}

fn link(seed: u64) -> String {
    let scenario = Scenario { seed, ..Scenario::default() };
    let mut session = Session::new(scenario).expect("valid");
    session.seek(netsplit_sim::time::Time(300_000_000), u64::MAX);
    format!("https://example.org/#/lab/{}", session.link().expect("short"))
}

/// A list of two runs, the first with a question.
fn prepared() -> Lab {
    let mut lab = page("");
    say(&mut lab, |lab| lab.list_run(Ok(link(11))));
    say(&mut lab, |lab| lab.list_run(Ok(link(12))));
    say(&mut lab, |lab| lab.title_listed(0, "First"));
    say(&mut lab, |lab| lab.ask_class(Some(0), "What will happen?"));
    lab
}

/// The place in the list, and how much is revealed.
fn seen(lab: &Lab) -> (Option<usize>, Step) {
    assert!(lab.present.on);
    (lab.present.at, lab.present.step)
}

#[test]
fn the_remote_goes_through_every_step_and_the_same_way_back() {
    let mut lab = prepared();
    say(&mut lab, Lab::present_list);
    let mut forward = vec![seen(&lab)];
    for _ in 0..6 {
        say(&mut lab, Lab::tell_on);
        forward.push(seen(&lab));
    }
    let first = [Step::Hidden, Step::Asked, Step::Revealed].map(|step| (Some(0), step));
    let all = [&first[..], &[(Some(1), Step::Hidden), (Some(1), Step::Revealed)]].concat();
    assert_eq!(forward[..5], all);
    assert_eq!(forward[6], all[4], "after the last there is nothing");
    assert_eq!(lab.run.session.scenario().seed, 12);
    for expected in all.iter().rev().skip(1) {
        say(&mut lab, Lab::tell_back);
        assert_eq!(seen(&lab), *expected);
    }
    assert_eq!(lab.run.session.scenario().seed, 11);
    say(&mut lab, Lab::tell_back);
    assert_eq!(seen(&lab).0, Some(0));
}

#[test]
fn what_another_tab_put_on_the_list_is_there_but_a_lent_list_stays() {
    let mut lab = prepared();
    say(&mut lab, Lab::present_list);
    let list = &lab.present.list;
    let longer = [&list[1..], &list[..1], &list[1..]].concat();
    lab.present.remember(&list::write(&longer));
    assert_eq!(seen(&lab).0, Some(1), "the run on the wall is the same");
    lab.put_on_wall(2, Step::Hidden);
    lab.present.remember(&list::write(&longer));
    assert_eq!(seen(&lab).0, Some(2), "and not its twin");
    let hash = Route::Present(list::write(&longer)).print();
    let mut other = page(&hash);
    other.present.remember("");
    assert_eq!(other.present.list.len(), 3);
    say(&mut other, |lab| lab.unlist(0));
    other.present.remember("");
    assert!(other.present.list.is_empty());
}

#[test]
fn a_comparison_stays_one_on_the_list_and_revealing_lets_it_run() {
    let mut lab = prepared();
    lab.begin_comparison();
    say(&mut lab, Lab::list_this_run);
    assert!(matches!(list::route(&lab.present.list[2]), Route::Compare(..)));
    say(&mut lab, Lab::present_list);
    assert!(!lab.is_comparing(), "the first run of the list is alone");
    for _ in 0..5 {
        say(&mut lab, Lab::tell_on);
    }
    assert_eq!((seen(&lab), lab.is_comparing()), ((Some(2), Step::Hidden), true));
    assert!(!lab.clock.playing);
    say(&mut lab, Lab::tell_on);
    assert_eq!((seen(&lab).1, lab.clock.playing), (Step::Revealed, true));
}

#[test]
fn black_is_left_without_a_step_and_leaving_shows_the_outcome() {
    let mut lab = prepared();
    say(&mut lab, Lab::present_run);
    assert!(lab.present.hides());
    say(&mut lab, |lab| lab.ask_class(None, "And now?"));
    say(&mut lab, Lab::toggle_black);
    say(&mut lab, Lab::tell_on);
    assert_eq!(seen(&lab), (None, Step::Hidden));
    say(&mut lab, Lab::tell_on);
    assert_eq!(seen(&lab), (None, Step::Asked));
    let effects = say(&mut lab, Lab::leave_wall);
    assert!(effects.contains(&Effect::Projector(false)));
    assert!(!lab.present.hides() && !lab.present.preparing);
}

#[test]
fn the_list_is_stored_reordered_and_comes_back_from_storage_and_from_a_link() {
    let mut lab = prepared();
    let effects = say(&mut lab, |lab| lab.swap_listed(0));
    let Some(Effect::Store(STORED, stored)) = effects.first() else { panic!("{effects:?}") };
    let titles =
        |lab: &Lab| -> Vec<String> { lab.present.list.iter().map(|entry| entry.title.clone()).collect() };
    assert_eq!(titles(&lab)[1], "First");
    // Nothing happens beyond the end or for an entry that is gone.
    say(&mut lab, |lab| lab.swap_listed(1));
    say(&mut lab, |lab| lab.title_listed(7, ""));
    assert_eq!(titles(&lab)[1], "First");
    let mut other = page("");
    other.present.remember(stored);
    assert_eq!(titles(&other), titles(&lab));
    let third = page(&Route::Present(list::write(&lab.present.list)).print());
    assert!(third.present.preparing);
    assert_eq!(third.present.list, lab.present.list);
    say(&mut lab, |lab| lab.unlist(0));
    say(&mut lab, |lab| lab.unlist(9));
    assert_eq!(titles(&lab), ["First"]);
    say(&mut lab, |lab| lab.list_run(Ok("nonsense".to_owned())));
    assert!(lab.page.notices.last().is_some_and(|notice| notice.text.contains("can’t be put on the list")));
}

/// The addresses of the ready lessons, each with all its questions but without its scenes.
fn lessons() -> Vec<String> {
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../../static/course");
    let html = netsplit_scenes::course::page(&folder).expect("every claim holds");
    let lists = html.split('"').filter_map(|part| part.strip_prefix("lab.html#/present/"));
    lists.skip(1).step_by(3).map(|list| format!("#/present/{list}")).collect()
}

/// A press of the remote, and the frames until the wall stands still.
fn click(lab: &mut Lab, key: fn(&mut Lab)) -> (Option<usize>, Step, u64, bool) {
    say(lab, key);
    for frame in 0.. {
        lab.tick(100.0, &mut || true);
        if !(lab.is_playing() || lab.is_rebuilding() || lab.is_holding()) {
            break;
        }
        assert!(frame < 70, "no stop within seven seconds");
    }
    (lab.present.at, lab.present.step, lab.run.session.hash(), lab.is_decided())
}

#[test]
fn every_lesson_is_given_with_the_remote_and_back_is_really_back() {
    for lesson in lessons() {
        let mut lab = page(&lesson);
        let mut seen = vec![click(&mut lab, Lab::present_list)];
        while !(lab.is_decided() && lab.present.next_run().is_none()) {
            seen.push(click(&mut lab, Lab::tell_on));
            assert_eq!(lab.wall_caption().is_some(), !lab.present.hides());
            assert_eq!(lab.page.notices, []);
        }
        assert_eq!(seen.iter().filter(|(.., is_decided)| *is_decided).count(), lab.present.list.len());
        for expected in seen.into_iter().rev().skip(1) {
            assert_eq!(click(&mut lab, Lab::tell_back), expected);
        }
    }
}

#[test]
fn a_bounce_gives_nothing_away_and_a_live_cut_is_taken_back() {
    for lesson in lessons() {
        let mut lab = page(&lesson);
        click(&mut lab, Lab::present_list);
        say(&mut lab, Lab::tell_on);
        assert_eq!(click(&mut lab, Lab::tell_on).1, Step::Asked);
        let planned = click(&mut lab, Lab::tell_on);
        say(&mut lab, |lab| {
            _ = lab.act(netsplit_sim::action::Action::Isolate(netsplit_sim::ids::NodeId(0).into()));
        });
        (0..5).for_each(|_| drop(lab.tick(100.0, &mut || true)));
        assert!(lab.is_playing() && lab.wall_caption().is_none() && !lab.is_decided());
        assert_eq!(click(&mut lab, Lab::tell_on), planned);
    }
}

#[test]
fn a_lesson_goes_behind_ones_own_list() {
    let mut lab = prepared();
    lab.navigate(&lessons()[0]);
    let lent = lab.present.list.clone();
    let mut edited = prepared();
    edited.navigate(&lessons()[0]);
    edited.unlist(2);
    assert_eq!(list::read(&edited.present.stored).0[2].title, "First");
    lab.keep_lent_list();
    assert_eq!((lab.present.list[0].title.as_str(), &lab.present.list[2..]), ("First", &lent[..]));
}

#[test]
fn a_run_has_its_own_speed_and_hides_what_was_chosen() {
    let mut lab = prepared();
    lab.change_entry(0, |slide| (slide.hidden, slide.speed) = (Hidden::Run, Some(SPEEDS[3])));
    lab.change_entry(1, |slide| (slide.hidden, slide.question) = (Hidden::Nothing, "Look".to_owned()));
    say(&mut lab, Lab::present_list);
    say(&mut lab, Lab::tell_on);
    assert!(lab.present.hides_run() && !lab.present.tells_outcome());
    say(&mut lab, Lab::tell_on);
    assert_eq!((lab.present.hides_run(), lab.clock.speed), (false, 3));
    say(&mut lab, Lab::tell_on);
    assert_eq!((seen(&lab), lab.present.tells_outcome()), ((Some(1), Step::Asked), true));
    say(&mut lab, Lab::tell_back);
    assert_eq!(seen(&lab), (Some(0), Step::Revealed));
}

/// The guided runs as the page fetches them, and all that can be put on a list.
fn shelves() -> (String, Vec<Offer>) {
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../../static");
    let scenes =
        netsplit_scenes::scene::read::pack(&folder.join("scenes"), Stage::Cluster).expect("they are right");
    let terms = netsplit_scenes::terms::pack(&folder.join("terms")).expect("they are right");
    let offers = offers(&scenes, &terms);
    (scenes, offers)
}

#[test]
fn the_remote_leads_through_scenes_guided_runs_and_terms_to_the_next_entry() {
    let (scenes, offers) = shelves();
    assert!(offers.iter().all(|offer| offer.slide().is_some()));
    let mut lab = page("");
    lab.take_scenes(Some(&scenes));
    let is_wanted = |offer: &&Offer| {
        offer.shelf == Shelf::GuidedRuns || matches!(&*offer.address, "#/scene/news" | "#/term/raft")
    };
    let mut wanted: Vec<&Offer> = offers.iter().filter(is_wanted).collect();
    wanted.put_in_order_by_key(|offer| offer.shelf as usize);
    wanted.iter().for_each(|offer| lab.list_slide(Ok(offer.slide().expect("whole"))));
    say(&mut lab, Lab::present_list);
    let mut passed = Vec::new();
    while !(lab.is_decided() && lab.present.next_run().is_none()) {
        assert!(passed.len() < 2_000, "stuck in {:?}", lab.present.entry());
        say(&mut lab, Lab::tell_on);
        if lab.present.showing.scene_keys.len() == 3 {
            lab.hear_scene(true);
        }
        (0..8).for_each(|_| drop(lab.tick(100.0, &mut || true)));
        assert_eq!((lab.present.on, &lab.page.notices[..]), (true, &[][..]));
        passed.extend(lab.present.at);
    }
    passed.dedup();
    assert_eq!(passed.len(), lab.present.list.len());
    assert!(lab.wall_caption().is_some_and(|caption| caption.starts_with("n1 leads")));

    lab.put_on_wall(1, Step::Hidden);
    let begun = lab.chapter.visit.clone();
    say(&mut lab, Lab::tell_on);
    assert_ne!(lab.chapter.visit, begun);
    let stored = format!("1 {}", list::write(&lab.present.list));
    let mut reloaded = page(&lab.page.route.print());
    reloaded.return_to_wall(&stored);
    reloaded.take_scenes(Some(&scenes));
    say(&mut lab, Lab::tell_back);
    for lab in [&lab, &reloaded] {
        assert_eq!((seen(lab), &lab.chapter.visit), ((Some(1), Step::Hidden), &begun));
    }
    say(&mut lab, Lab::tell_back);
    assert!(matches!(lab.present.kind(), Kind::Scene(_)) && lab.page.route.is_lab());
}

#[test]
fn a_node_stands_for_election_when_the_wall_said_that_its_timer_runs_out() {
    let mut lab = page(lessons().iter().find(|lesson| lesson.contains("~votes~")).expect("a lesson has one"));
    lab.present_run();
    let at = lab.present.list.iter().position(|slide| slide.view == View::Votes).expect("there");
    lab.put_on_wall(at, Step::Hidden);
    let timers = lab.wall_voters().into_iter().enumerate();
    let (left, first) =
        timers.filter_map(|(node, voter)| Some((voter.timer?.0, node))).min().expect("one runs");
    let due = lab.run.session.now() + left;
    for (at, votes) in [(Time(due.0 - 1_000), None), (Time(due.0 + 1_000), Some((1, 3)))] {
        lab.run.session.seek(at, u64::MAX);
        lab.refresh();
        assert_eq!(lab.wall_voters()[first].votes, votes);
    }
}

#[test]
fn a_question_that_was_typed_on_the_wall_goes_into_the_list_with_its_run() {
    let mut lab = Lab::new("", "#/lab", &crate::Preferences::default());
    lab.present_run();
    lab.ask_class(None, "Who can write?");
    lab.leave_wall();
    lab.list_this_run();
    lab.list_this_run();
    assert_eq!(
        lab.present.list.iter().map(|entry| &*entry.question).collect::<Vec<_>>(),
        ["Who can write?", ""]
    );
}
