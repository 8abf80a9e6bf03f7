//! A presentation without a browser.

use netsplit_content::scene::Stage;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::collections::sorting::InOrder;

use super::*;
use crate::compare::trade::table::Table;
use crate::compare::trade::tests::until_idle;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{packed_scenes, page};
use crate::shell::{Lab, To};
use crate::state::page::outbox::Tone;
use crate::teach::present::STORED;
use crate::teach::present::list::Hidden;
use crate::teach::present::shelf::{Offer, Shelf, offers};
use crate::teach::present::timing::{Change, Timing};
use crate::teach::present::views::elections;
use crate::units::SPEEDS;

/// Runs an action and returns its announcements.
fn say(lab: &mut Lab, what: impl Fn(&mut Lab)) -> Vec<Effect> {
    lab.dispatch(To::A, &|lab, _| what(lab))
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
    say(&mut lab, |lab| lab.teach.present.add_address(&mut lab.workspace.out, Ok(link(11))));
    say(&mut lab, |lab| lab.teach.present.add_address(&mut lab.workspace.out, Ok(link(12))));
    say(&mut lab, |lab| lab.teach.present.set_title(&mut lab.workspace.out, 0, "First"));
    say(&mut lab, |lab| lab.teach.present.set_question(&mut lab.workspace.out, Some(0), "What will happen?"));
    lab
}

/// The index in the list, and how much is revealed.
fn seen(lab: &Lab) -> (Option<usize>, Step) {
    assert!(lab.teach.present.on);
    (lab.teach.present.at, lab.teach.present.step)
}

#[test]
fn the_remote_goes_through_every_step_and_the_same_way_back() {
    let mut lab = prepared();
    say(&mut lab, |lab| {
        lab.apply(|lab| lab.teach.present.start_list(&mut lab.workspace, &mut lab.teach.guided));
    });
    let mut forward = vec![seen(&lab)];
    for _ in 0..6 {
        say(&mut lab, |lab| {
            lab.apply(|lab| lab.teach.present.advance(&mut lab.workspace, &mut lab.teach.guided));
        });
        forward.push(seen(&lab));
    }
    let first = [Step::Hidden, Step::Asked, Step::Revealed].map(|step| (Some(0), step));
    let all = [&first[..], &[(Some(1), Step::Hidden), (Some(1), Step::Revealed)]].concat();
    assert_eq!(forward[..5], all);
    assert_eq!(forward[6], all[4], "after the last there is nothing");
    assert_eq!(lab.run(Side::A).session.scenario().seed, 12);
    for expected in all.iter().rev().skip(1) {
        say(&mut lab, |lab| {
            lab.apply(|lab| lab.teach.present.go_back(&mut lab.workspace, &mut lab.teach.guided));
        });
        assert_eq!(seen(&lab), *expected);
    }
    assert_eq!(lab.run(Side::A).session.scenario().seed, 11);
    say(&mut lab, |lab| {
        lab.apply(|lab| lab.teach.present.go_back(&mut lab.workspace, &mut lab.teach.guided));
    });
    assert_eq!(seen(&lab).0, Some(0));
}

#[test]
fn another_tab_updates_the_list_unless_it_came_from_a_link() {
    let mut lab = prepared();
    say(&mut lab, |lab| {
        lab.apply(|lab| lab.teach.present.start_list(&mut lab.workspace, &mut lab.teach.guided));
    });
    let list = &lab.teach.present.list;
    let longer = [&list[1..], &list[..1], &list[1..]].concat();
    lab.teach.present.remember(&list::write(&longer));
    assert_eq!(seen(&lab).0, Some(1), "the projector shows the same run");
    lab.apply(|lab| lab.teach.present.show_entry(&mut lab.workspace, &mut lab.teach.guided, 2, Step::Hidden));
    lab.teach.present.remember(&list::write(&longer));
    assert_eq!(seen(&lab).0, Some(2), "and not its twin");
    let hash = Route::Present(list::write(&longer), 0, Audience::Class).print();
    let mut other = page(&hash);
    other.teach.present.remember("");
    assert_eq!(other.teach.present.list.len(), 3);
    say(&mut other, |lab| lab.teach.present.remove(&mut lab.workspace.out, 0));
    other.teach.present.remember("");
    assert!(other.teach.present.list.is_empty());
}

#[test]
fn a_listed_comparison_stays_a_comparison_and_plays_when_revealed() {
    let mut lab = prepared();
    lab.start_comparison();
    say(&mut lab, |lab| lab.teach.present.add_open_run(&mut lab.workspace, &lab.teach.guided));
    assert!(matches!(list::route(&lab.teach.present.list[2]), Route::Compare(..)));
    say(&mut lab, |lab| {
        lab.apply(|lab| lab.teach.present.start_list(&mut lab.workspace, &mut lab.teach.guided));
    });
    assert!(!lab.is_comparing(), "the first run of the list is alone");
    for _ in 0..5 {
        say(&mut lab, |lab| {
            lab.apply(|lab| lab.teach.present.advance(&mut lab.workspace, &mut lab.teach.guided));
        });
    }
    assert_eq!((seen(&lab), lab.is_comparing()), ((Some(2), Step::Hidden), true));
    assert!(!lab.workspace.clock.playing);
    say(&mut lab, |lab| {
        lab.apply(|lab| lab.teach.present.advance(&mut lab.workspace, &mut lab.teach.guided));
    });
    assert_eq!((seen(&lab).1, lab.workspace.clock.playing), (Step::Revealed, true));
}

#[test]
fn unblanking_takes_no_step_and_leaving_shows_the_outcome() {
    let mut lab = prepared();
    say(&mut lab, |lab| lab.apply(|lab| lab.teach.present.start(&mut lab.workspace)));
    assert!(lab.teach.present.hides());
    say(&mut lab, |lab| lab.teach.present.set_question(&mut lab.workspace.out, None, "And now?"));
    say(&mut lab, |lab| lab.teach.present.toggle_black(&mut lab.workspace));
    say(&mut lab, |lab| {
        lab.apply(|lab| lab.teach.present.advance(&mut lab.workspace, &mut lab.teach.guided));
    });
    assert_eq!(seen(&lab), (None, Step::Hidden));
    say(&mut lab, |lab| {
        lab.apply(|lab| lab.teach.present.advance(&mut lab.workspace, &mut lab.teach.guided));
    });
    assert_eq!(seen(&lab), (None, Step::Asked));
    let effects = say(&mut lab, |lab| lab.apply(|lab| lab.teach.present.stop_presenting(&mut lab.workspace)));
    assert!(effects.contains(&Effect::Projector(false)));
    assert!(!lab.teach.present.hides() && !lab.teach.present.preparing);
}

#[test]
fn the_list_is_stored_reordered_and_comes_back_from_storage_and_from_a_link() {
    let mut lab = prepared();
    let effects = say(&mut lab, |lab| lab.teach.present.swap(&mut lab.workspace.out, 0));
    let Some(Effect::Store(STORED, stored)) = effects.first() else { panic!("{effects:?}") };
    let titles = |lab: &Lab| -> Vec<String> {
        lab.teach.present.list.iter().map(|entry| entry.title.clone()).collect()
    };
    assert_eq!(titles(&lab)[1], "First");
    // Nothing happens beyond the end or for an entry that is gone.
    say(&mut lab, |lab| lab.teach.present.swap(&mut lab.workspace.out, 1));
    say(&mut lab, |lab| lab.teach.present.set_title(&mut lab.workspace.out, 7, ""));
    assert_eq!(titles(&lab)[1], "First");
    let mut other = page("");
    other.teach.present.remember(stored);
    assert_eq!(titles(&other), titles(&lab));
    let third = page(&Route::Present(list::write(&lab.teach.present.list), 0, Audience::Class).print());
    assert_eq!(seen(&third), (Some(0), Step::Hidden));
    assert_eq!(third.teach.present.list, lab.teach.present.list);
    say(&mut lab, |lab| lab.teach.present.remove(&mut lab.workspace.out, 0));
    say(&mut lab, |lab| lab.teach.present.remove(&mut lab.workspace.out, 9));
    assert_eq!(titles(&lab), ["First"]);
    say(&mut lab, |lab| lab.teach.present.add_address(&mut lab.workspace.out, Ok("nonsense".to_owned())));
    assert!(
        lab.workspace
            .out
            .notices()
            .last()
            .is_some_and(|notice| notice.text.contains("can’t be added to the list"))
    );
}

#[test]
fn default_titles_follow_their_slides_and_the_users_titles_stay() {
    let mut lab = prepared();
    say(&mut lab, |lab| lab.teach.present.add_address(&mut lab.workspace.out, Ok(link(13))));
    let titles = |lab: &Lab| -> Vec<String> {
        list::read(&lab.teach.present.stored).0.into_iter().map(|slide| slide.title).collect()
    };
    say(&mut lab, |lab| lab.teach.present.swap(&mut lab.workspace.out, 0));
    assert_eq!(titles(&lab), ["Slide 1", "First", "Slide 3"]);
    say(&mut lab, |lab| lab.teach.present.remove(&mut lab.workspace.out, 0));
    assert_eq!(titles(&lab), ["First", "Slide 2"]);
    say(&mut lab, |lab| lab.teach.present.set_title(&mut lab.workspace.out, 0, "Slide 7"));
    assert_eq!(titles(&lab)[0], "Slide 7", "the user may go on typing");
}

/// The addresses of the lesson plans, each with all its questions but without its scenes.
fn lessons() -> Vec<String> {
    let lessons = crate::teach::present::views::tests::LESSONS.iter();
    let slides = lessons.map(|lesson| lesson.questions.iter().map(|one| one.slide.clone()));
    slides.map(|slides| format!("#/present/{}", list::write(&slides.collect::<Vec<_>>()))).collect()
}

/// The projector view once the page is idle.
#[derive(Debug, PartialEq)]
struct Screen {
    place: (Option<usize>, Step),
    hash: u64,
    is_decided: bool,
    table: Option<Table>,
}

/// Presses a key of the remote, and gives the page no other input.
fn click(lab: &mut Lab, key: fn(&mut Lab)) -> Screen {
    until_idle(lab, key);
    Screen {
        place: seen(lab),
        hash: lab.run(Side::A).session.hash(),
        is_decided: lab.teach.present.is_decided(&lab.workspace, &lab.teach.guided),
        table: lab.table(),
    }
}

fn start(lab: &mut Lab) {
    lab.teach.present.start_list(&mut lab.workspace, &mut lab.teach.guided);
}

#[test]
#[ignore = "slow"]
fn the_remote_steps_through_every_lesson_to_each_saved_ending_and_back() {
    let mut tables = 0;
    for lesson in lessons() {
        let mut lab = page(&lesson);
        let mut seen = vec![click(&mut lab, start)];
        while !(lab.is_slide_done() && lab.teach.present.next_run().is_none()) {
            let screen = click(&mut lab, Lab::advance_slide);
            assert_eq!(lab.teach.present.caption(&lab.workspace).is_some(), !lab.teach.present.hides());
            assert_eq!(lab.workspace.out.notices(), []);
            let designs = lab.teach.present.showing.change.as_ref().filter(|_| screen.is_decided);
            assert_eq!(screen.table.as_ref().map(|table| &table.designs), designs, "{:?}", screen.place);
            if let Some(table) = &screen.table {
                assert!(!table.is_counting && table.designs[0] != "Before", "{table:?}");
                tables += 1;
            }
            seen.push(screen);
        }
        assert_eq!(seen.iter().filter(|screen| screen.is_decided).count(), lab.teach.present.list.len());
        for expected in seen.into_iter().rev().skip(1) {
            assert_eq!(click(&mut lab, Lab::rewind_slide), expected);
        }
    }
    assert!(tables >= 4);
}

#[test]
#[ignore = "slow"]
fn a_bounce_gives_nothing_away_and_a_live_cut_is_undone() {
    for lesson in lessons() {
        let mut lab = page(&lesson);
        click(&mut lab, start);
        say(&mut lab, Lab::advance_slide);
        assert_eq!(click(&mut lab, Lab::advance_slide).place.1, Step::Asked);
        let planned = click(&mut lab, Lab::advance_slide);
        say(&mut lab, |lab| {
            _ = lab.act(netsplit_sim::action::Action::Isolate(netsplit_sim::ids::NodeId(0).into()));
        });
        (0..5).for_each(|_| drop(lab.tick(100.0, &mut || true)));
        assert!(
            lab.clock().playing
                && lab.teach.present.caption(&lab.workspace).is_none()
                && !lab.teach.present.is_decided(&lab.workspace, &lab.teach.guided)
        );
        assert_eq!(click(&mut lab, Lab::advance_slide), planned);
    }
}

#[test]
#[ignore = "slow"]
fn a_lesson_is_appended_to_the_users_list() {
    let mut lab = prepared();
    lab.apply(|lab| lab.open_address(&lessons()[0], None));
    let linked = lab.teach.present.list.clone();
    let mut edited = prepared();
    edited.apply(|edited| edited.open_address(&lessons()[0], None));
    edited.teach.present.remove(&mut edited.workspace.out, 2);
    assert_eq!(list::read(&edited.teach.present.stored).0[linked.len() - 1].title, "First");
    lab.teach.present.keep_linked_list(&mut lab.workspace.out);
    assert_eq!(
        (lab.teach.present.list[0].title.as_str(), &lab.teach.present.list[2..]),
        ("First", &linked[..])
    );
}

#[test]
#[ignore = "slow"]
fn a_linked_list_and_the_stored_one_together_never_exceed_the_limit() {
    let mut lab = prepared();
    let slide = lab.teach.present.list[0].clone();
    let linked = list::read(lessons()[0].split_once("#/present/").expect("it is a list").1).0.len();
    while lab.teach.present.list.len() + linked < list::RUNS {
        lab.teach.present.add_slide(&mut lab.workspace.out, Ok(slide.clone()));
    }
    let stored = lab.teach.present.stored.clone();
    lab.apply(|lab| lab.open_address(&lessons()[0], None));
    lab.teach.present.add_slide(&mut lab.workspace.out, Ok(slide));
    assert_eq!(lab.teach.present.stored, stored, "a reload would drop the last entry of a longer list");
    assert_eq!(lab.workspace.out.notices().last().map(|notice| notice.tone), Some(Tone::Bad));
}

#[test]
fn a_run_has_its_own_speed_and_hides_what_was_chosen() {
    let mut lab = prepared();
    lab.teach.present.change_entry(&mut lab.workspace.out, 0, |slide| {
        (slide.hidden, slide.speed) = (Hidden::Run, Some(SPEEDS[3]));
    });
    lab.teach.present.change_entry(&mut lab.workspace.out, 1, |slide| {
        (slide.hidden, slide.question) = (Hidden::Nothing, "Look".to_owned());
    });
    say(&mut lab, |lab| {
        lab.apply(|lab| lab.teach.present.start_list(&mut lab.workspace, &mut lab.teach.guided));
    });
    say(&mut lab, |lab| {
        lab.apply(|lab| lab.teach.present.advance(&mut lab.workspace, &mut lab.teach.guided));
    });
    assert!(lab.teach.present.hides_run() && !lab.teach.present.shows_outcome());
    say(&mut lab, |lab| {
        lab.apply(|lab| lab.teach.present.advance(&mut lab.workspace, &mut lab.teach.guided));
    });
    assert_eq!((lab.teach.present.hides_run(), lab.workspace.clock.speed), (false, 3));
    say(&mut lab, |lab| {
        lab.apply(|lab| lab.teach.present.advance(&mut lab.workspace, &mut lab.teach.guided));
    });
    assert_eq!((seen(&lab), lab.teach.present.shows_outcome()), ((Some(1), Step::Asked), true));
    say(&mut lab, |lab| {
        lab.apply(|lab| lab.teach.present.go_back(&mut lab.workspace, &mut lab.teach.guided));
    });
    assert_eq!(seen(&lab), (Some(0), Step::Revealed));
}

/// The guided scenes as the page fetches them, and everything that can be put on a list.
fn shelves() -> (String, Vec<Offer>) {
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../../static");
    let scenes = packed_scenes(Stage::Cluster);
    let terms = netsplit_content::terms::pack(&folder.join("terms")).expect("they are right");
    let offers = offers(&scenes, &terms);
    (scenes, offers)
}

#[test]
#[ignore = "slow"]
fn the_remote_steps_through_scenes_and_terms_to_the_next_entry() {
    let (scenes, offers) = shelves();
    assert!(offers.iter().all(|offer| offer.slide().is_some()));
    let mut lab = page("");
    lab.apply(|lab| lab.teach.guided.receive_scenes(&mut lab.workspace, Some(&scenes)));
    let is_wanted = |offer: &&Offer| {
        offer.shelf == Shelf::GuidedRuns || matches!(&*offer.address, "#/scene/news" | "#/term/term")
    };
    let mut wanted: Vec<&Offer> = offers.iter().filter(is_wanted).collect();
    wanted.put_in_order_by_key(|offer| offer.shelf as usize);
    wanted.iter().for_each(|offer| {
        lab.teach.present.add_slide(&mut lab.workspace.out, Ok(offer.slide().expect("whole")));
    });
    say(&mut lab, |lab| {
        lab.apply(|lab| lab.teach.present.start_list(&mut lab.workspace, &mut lab.teach.guided));
    });
    let mut passed = Vec::new();
    while !(lab.teach.present.is_decided(&lab.workspace, &lab.teach.guided)
        && lab.teach.present.next_run().is_none())
    {
        assert!(passed.len() < 2_000, "stuck in {:?}", lab.teach.present.entry());
        say(&mut lab, |lab| {
            lab.apply(|lab| lab.teach.present.advance(&mut lab.workspace, &mut lab.teach.guided));
        });
        if lab.teach.present.showing.scene_keys.len() == 3 {
            lab.teach.present.set_scene_finished(true);
        }
        (0..8).for_each(|_| drop(lab.tick(100.0, &mut || true)));
        assert_eq!((lab.teach.present.on, lab.workspace.out.notices()), (true, &[][..]));
        passed.extend(lab.teach.present.at);
    }
    passed.dedup();
    assert_eq!(passed.len(), lab.teach.present.list.len());
    assert!(
        lab.teach
            .present
            .caption(&lab.workspace)
            .is_some_and(|caption| caption.starts_with("n1 and n3 both"))
    );

    lab.apply(|lab| lab.teach.present.show_entry(&mut lab.workspace, &mut lab.teach.guided, 1, Step::Hidden));
    let begun = lab.workspace.scene.clone();
    say(&mut lab, |lab| {
        lab.apply(|lab| lab.teach.present.advance(&mut lab.workspace, &mut lab.teach.guided));
    });
    assert_ne!(lab.workspace.scene, begun);
    let mut reloaded =
        page(&Route::Present(list::write(&lab.teach.present.list), 1, Audience::Class).print());
    reloaded.apply(|reloaded| reloaded.teach.guided.receive_scenes(&mut reloaded.workspace, Some(&scenes)));
    say(&mut lab, |lab| {
        lab.apply(|lab| lab.teach.present.go_back(&mut lab.workspace, &mut lab.teach.guided));
    });
    for lab in [&lab, &reloaded] {
        assert_eq!((seen(lab), &lab.workspace.scene), ((Some(1), Step::Hidden), &begun));
    }
    say(&mut lab, |lab| {
        lab.apply(|lab| lab.teach.present.go_back(&mut lab.workspace, &mut lab.teach.guided));
    });
    assert!(matches!(lab.teach.present.kind(), Kind::Scene(_)) && lab.workspace.page.allowed().panels);
    lab.apply(|lab| lab.teach.present.on_scene_loaded(&mut lab.workspace, &mut lab.teach.guided));
    assert_eq!(lab.teach.present.showing.scene_keys, ["End"]);
}

#[test]
fn a_scene_that_has_left_the_lab_opens_on_its_page() {
    let book =
        netsplit_content::chapters::Book::read(concat!(env!("CARGO_MANIFEST_DIR"), "/../../static").as_ref());
    let scenes = netsplit_content::scene::pack::for_lab(&book.expect("the book"));
    // Returns whether the browser is told to leave the lab.
    let load = |lab: &mut Lab| {
        lab.teach.guided.receive_scenes(&mut lab.workspace, Some(&scenes));
        lab.teach.present.on_scene_loaded(&mut lab.workspace, &mut lab.teach.guided);
        lab.tick(0.0, &mut || true).iter().any(|effect| matches!(effect, Effect::OpenScenePage(_)))
    };
    assert!(load(&mut page("#/chapter/1/batching")));
    assert!(!load(&mut page("#/chapter/1/light-floor")));

    let slides = ["guided.the-card", "guided.big-or-many"]
        .map(|code| list::entry(code, String::new(), String::new()).expect(code));
    let mut lab = page(&Route::Present(list::write(&slides), 0, Audience::Class).print());
    assert!(!load(&mut lab));
    assert_eq!(lab.teach.present.kind(), Kind::Scene("the-card"));
    lab.apply(|lab| lab.teach.present.show_entry(&mut lab.workspace, &mut lab.teach.guided, 1, Step::Hidden));
    assert_eq!(lab.teach.present.kind(), Kind::Scene("big-or-many"));
}

#[test]
#[ignore = "slow"]
fn going_back_into_a_guided_scene_leads_to_its_end_and_then_through_its_steps() {
    let (scenes, offers) = shelves();
    // A sample, because the test above plays every scene.
    for offer in offers.iter().filter(|offer| offer.shelf == Shelf::GuidedRuns).step_by(5) {
        let slides = [
            offer.slide().expect("whole"),
            list::entry(&link(11), String::new(), String::new()).expect("a run"),
        ];
        let mut lab = page(&Route::Present(list::write(&slides), 1, Audience::Class).print());
        let back = |lab: &mut Lab| lab.teach.present.go_back(&mut lab.workspace, &mut lab.teach.guided);
        say(&mut lab, back);
        say(&mut lab, |lab| {
            lab.teach.guided.receive_scenes(&mut lab.workspace, Some(&scenes));
            lab.teach.present.on_scene_loaded(&mut lab.workspace, &mut lab.teach.guided);
        });
        assert!(lab.teach.present.is_decided(&lab.workspace, &lab.teach.guided), "{}", offer.address);
        say(&mut lab, back);
        assert!(!lab.teach.present.is_decided(&lab.workspace, &lab.teach.guided), "{}", offer.address);
        assert_eq!(seen(&lab), (Some(0), Step::Revealed), "{}", offer.address);
    }
}

#[test]
fn a_link_opens_on_its_slide_and_leaving_offers_the_list_without_storing_it() {
    let slides = list::write(&prepared().teach.present.list);
    let mut lab = page("");
    lab.teach.present.remember("scene.news~Mine~");
    let mut effects = say(&mut lab, |lab| lab.open_address(&format!("#/present/{slides}/9"), None));
    assert_eq!((seen(&lab), lab.run(Side::A).session.scenario().seed), ((Some(1), Step::Hidden), 12));
    assert!(effects.contains(&Effect::ReplaceAddress(format!("#/present/{slides}/2"))));
    assert!(!effects.iter().any(|effect| matches!(effect, Effect::Address(_))), "Back would stay here");
    effects.extend(say(&mut lab, |lab| lab.teach.present.leave(&mut lab.workspace)));
    assert!(
        lab.teach.present.preparing && lab.teach.present.is_from_link && lab.teach.present.list.len() == 2
    );
    assert!(!effects.iter().any(|effect| matches!(effect, Effect::Store(STORED, _))));

    say(&mut lab, |lab| lab.teach.present.resume_list(&mut lab.workspace, &mut lab.teach.guided));
    assert_eq!(seen(&lab), (Some(1), Step::Hidden));

    let mut reloaded = page(&format!("#/present/{slides}"));
    reloaded.teach.present.remember(&slides);
    assert!(!reloaded.teach.present.is_from_link, "the user's own list stays their own");
    say(&mut reloaded, |lab| lab.open_address("#/lab", None));
    assert!(!reloaded.teach.present.on);
}

#[test]
fn a_shared_slide_opens_at_its_question_with_the_results_hidden() {
    let mut listed = prepared();
    listed.teach.present.share_entry(&mut listed.workspace, 0);
    let mut unlisted = page("");
    say(&mut unlisted, |lab| {
        lab.teach.present.start(&mut lab.workspace);
        lab.teach.present.set_question(&mut lab.workspace.out, None, "What will happen?");
        lab.workspace.seek(Side::A, Time(900_000_000));
        lab.teach.present.share_current(&mut lab.workspace);
    });
    for (lab, start) in [(listed, Time(300_000_000)), (unlisted, Time::ZERO)] {
        let address = &lab.teach.present.shared().expect("a link").address;
        let student = page(&address[address.find('#').expect("a fragment")..]);
        assert_eq!(
            (seen(&student), student.teach.present.question()),
            ((Some(0), Step::Asked), "What will happen?")
        );
        assert_eq!((student.teach.present.list.len(), student.teach.present.showing.begins), (1, start));
        assert!(!student.shows_meters());
    }
}

#[test]
fn a_run_that_is_changed_in_the_lab_keeps_its_slide() {
    let mut lab = prepared();
    say(&mut lab, |lab| {
        lab.teach.present.retime(&mut lab.workspace, &mut lab.teach.guided, 0, &Change::AddStop);
    });
    let before = lab.teach.present.list[0].clone();
    let timing = |slide: &Slide| Timing::of(&slide.code).expect("a run");
    assert_eq!(
        lab.run(Side::A).session.seek_target(),
        timing(&before).stops()[0].at,
        "the map shows the stop"
    );
    say(&mut lab, |lab| lab.teach.present.begin_draft(&mut lab.workspace, &mut lab.teach.guided, Some(0)));
    say(&mut lab, |lab| lab.workspace.seek(Side::A, Time(350_000_000)));
    say(&mut lab, |lab| _ = lab.act(Action::Crash(netsplit_sim::ids::NodeId(0))));
    // Another tab reorders the list meanwhile.
    lab.teach.present.remember(&list::write(&[lab.teach.present.list[1].clone(), before.clone()]));
    say(&mut lab, |lab| lab.teach.present.save_draft(&mut lab.workspace, &lab.teach.guided));
    let after = &list::read(&lab.teach.present.stored).0[1];
    assert_eq!(Slide { code: before.code.clone(), ..after.clone() }, before);
    let (before, after) = (timing(&before), timing(after));
    assert_eq!((after.start(), after.stops(), after.faults().len()), (before.start(), before.stops(), 1));
}

#[test]
#[ignore = "slow"]
fn a_node_starts_an_election_when_its_displayed_timer_expires() {
    let mut lab = page(lessons().iter().find(|lesson| lesson.contains("~votes~")).expect("a lesson has one"));
    lab.apply(|lab| lab.teach.present.start(&mut lab.workspace));
    let at = lab.teach.present.list.iter().position(|slide| slide.view == View::Votes).expect("there");
    lab.apply(|lab| {
        lab.teach.present.show_entry(&mut lab.workspace, &mut lab.teach.guided, at, Step::Hidden);
    });
    let timers = elections(lab.run(Side::A)).rows.into_iter().enumerate();
    let (left, first) =
        timers.filter_map(|(node, row)| Some((row.election?.timer?.left, node))).min().expect("one runs");
    let due = lab.run(Side::A).session.now() + left;
    for (at, votes) in [(Time(due.0 - 1_000), None), (Time(due.0 + 1_000), Some((1, 3)))] {
        lab.run_mut(Side::A).session.seek(at, u64::MAX);
        lab.apply(|lab| lab.workspace.refresh(Side::A));
        assert_eq!(
            elections(lab.run(Side::A)).rows[first].election.and_then(|election| election.votes),
            votes
        );
    }
}

#[test]
fn a_question_typed_while_presenting_is_listed_with_its_run() {
    let mut lab = Lab::new("", "#/lab", &crate::Preferences::default());
    lab.apply(|lab| lab.teach.present.start(&mut lab.workspace));
    lab.teach.present.set_question(&mut lab.workspace.out, None, "Who can write?");
    lab.apply(|lab| lab.teach.present.stop_presenting(&mut lab.workspace));
    lab.teach.present.add_open_run(&mut lab.workspace, &lab.teach.guided);
    lab.teach.present.add_open_run(&mut lab.workspace, &lab.teach.guided);
    assert_eq!(
        lab.teach.present.list.iter().map(|entry| &*entry.question).collect::<Vec<_>>(),
        ["Who can write?", ""]
    );
}
