//! The share card without a browser.

use netsplit_lab::compare::To;
use netsplit_scenario::format::text;
use netsplit_scenario::link;

use super::*;
use crate::shell::tests::{TestWorkers, fresh, keep, page, picture, play};

fn shared() -> Lab {
    let mut lab = fresh();
    play(&mut lab, 50);
    lab.make_share();
    lab
}

fn card(lab: &Lab) -> &Card {
    lab.share().as_ref().expect("the card is open")
}

#[test]
fn the_card_says_what_became_of_the_link() {
    let draw = |lab: Lab, run: &str| {
        let (lab, html) = picture(lab, "share");
        keep("share", run, &html);
        (lab, html)
    };
    let (mut lab, html) = draw(shared(), "open");
    assert!(html.contains("A link opens exactly this run."));
    let (link, snippet) = (card(&lab).address.clone(), lab.snippet().expect("one run"));
    for (text, taken, name, said) in [
        (&link, true, "copied", "The link is on your clipboard."),
        (&snippet, true, "snippet", "The snippet is on your clipboard."),
        (&snippet, false, "refused", "Select the text and copy it yourself."),
    ] {
        lab.copied(text, taken);
        let html;
        (lab, html) = draw(lab, name);
        assert!(html.contains(said), "{name}");
    }
    lab.show_code(true);
    lab.toggle_lock(Lock::Time);
    assert!(!card(&lab).showing, "another link has another code");
    (lab, _) = draw(lab, "code");
    lab.show_code(true);
    let (mut lab, html) = draw(lab, "wall");
    assert!(html.contains("share-wall"));
    for is_left in [true, false] {
        lab.close_share();
        assert_eq!(lab.share().is_some(), is_left, "the code goes before the card");
    }
    lab.begin_comparison();
    lab.make_share();
    let (_, html) = draw(lab, "pair");
    assert!(!html.contains("share-embed") && html.contains("both runs side by side"));
}

#[test]
fn a_lock_is_in_the_link_and_taken_out_again_gives_the_first_link() {
    let mut lab = shared();
    let free = card(&lab).address.clone();
    lab.copied(&free, true);
    lab.toggle_lock(Lock::Time);
    let shared = link::decode(&card(&lab).address).expect("it opens");
    assert_eq!(shared.scenario.locked, [Lock::Time].into());
    assert!(lab.locks().is_empty(), "the run at hand stays free");
    assert!(!card(&lab).said.contains("clipboard"), "another link than the one that was copied");
    lab.toggle_lock(Lock::Time);
    assert_eq!(card(&lab).address, free);
}

#[test]
fn what_is_locked_is_told_with_the_way_out() {
    let mut lab = shared();
    lab.toggle_lock(Lock::Time);
    lab.toggle_lock(Lock::Move);
    let hash = card(&lab).address.split_once('#').expect("it has a fragment").1.to_owned();
    let (lab, html) = picture(page(&hash), "locked");
    keep("locked", "time", &html);
    assert!(html.contains("moving nodes and clients; and time travel."), "{html}");
    let way = html.split_once("href=\"").expect("a way out").1.split_once('"').expect("it ends").0;
    let free = page(way);
    assert_eq!(free.run().session.hash(), lab.run().session.hash());
    assert!(free.locks().is_empty());
    assert_eq!(picture(free, "locked").1, "");
}

#[test]
fn a_file_opens_whole_or_not_at_all() {
    let mut lab = fresh();
    let read = |lab: &mut Lab, text: &str| {
        let mut workers = TestWorkers::default();
        workers.take(lab.does(To::Page, &|lab| lab.open_file("a.toml", Ok(text.to_owned()))));
        workers.all(lab);
        lab.page().notices.last().map(|notice| notice.text.clone()).unwrap_or_default()
    };
    let before = lab.run().session.scenario().clone();
    let said = read(&mut lab, "[protocol]\nname = \"paxos\"\nw = = 1\n");
    assert!(said.starts_with("a.toml can’t be opened; nothing was changed. line 3: "), "{said}");
    let said = read(&mut lab, &" ".repeat(limits::TEXT_BYTES + 1));
    assert!(said.contains("at most 1048576 bytes"), "{said}");
    assert_eq!(*lab.run().session.scenario(), before);
    let said = read(&mut lab, "[protocol]\nname = 'single' # by hand\n[[nodes]]\nname = \"only\"\n");
    assert_eq!(said, "a.toml is open, at its start.");
    assert_eq!(lab.run().session.scenario().nodes[0].name, "only");
    let effects = lab.does(To::Page, &Lab::save_scenario);
    let [Effect::Save { name, text: saved }] = effects.as_slice() else { panic!("{effects:?}") };
    assert_eq!(name, "netsplit.toml");
    assert_eq!(text::parse(saved).as_ref(), Ok(lab.run().session.scenario()));
}

#[test]
fn pictures_and_tables_are_saved_under_the_name_of_the_run() {
    let name = |save: fn(&mut Lab)| {
        let mut lab = page("#/lab");
        lab.choose_example(1);
        match lab.does(To::Page, &save).pop() {
            Some(Effect::Save { name, .. } | Effect::SavePixels { name, .. }) => name,
            other => panic!("{other:?}"),
        }
    };
    assert_eq!(name(|lab| lab.save_stage("svg", picture::svg)), "netsplit-answer-first-copy-later.svg");
    assert_eq!(name(|lab| lab.save_diagram("png")), "netsplit-answer-first-copy-later-space-time.png");
    let effects = shared().does(To::Page, &|lab| lab.save_csv("latency", Series::Operations));
    assert!(matches!(effects.last(), Some(Effect::Save { name, .. }) if name == "netsplit-latency.csv"));
}
