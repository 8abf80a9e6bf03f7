//! The share card without a browser.

use netsplit_lab::Effect;
use netsplit_lab::compare::side_by_side;
use netsplit_scenario::format::text;
use netsplit_scenario::link;

use super::*;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{TestWorkers, fresh, keep, page, picture, play};

fn shared() -> Lab {
    let mut lab = fresh();
    play(&mut lab, 50);
    lab.teach.share.open(&mut lab.workspace);
    lab
}

fn card(lab: &Lab) -> &Card {
    lab.teach.share.card().as_ref().expect("the card is open")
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
    let (link, snippet) = (card(&lab).address.clone(), lab.snippet(Side::A).expect("one run"));
    for (text, taken, name, said) in [
        (&link, true, "copied", "The link is on your clipboard."),
        (&snippet, true, "snippet", "The snippet is on your clipboard."),
        (&snippet, false, "refused", "Select the text and copy it yourself."),
    ] {
        lab.report_copy(text, taken);
        let html;
        (lab, html) = draw(lab, name);
        assert!(html.contains(said), "{name}");
    }
    lab.teach.share.show_code(true);
    lab.teach.share.toggle_lock(&lab.workspace.runs[Side::A], &lab.workspace.page, Lock::Time);
    assert!(!card(&lab).showing, "another link has another code");
    (lab, _) = draw(lab, "code");
    lab.teach.share.show_code(true);
    let (mut lab, html) = draw(lab, "wall");
    assert!(html.contains("share-wall"));
    for is_left in [true, false] {
        lab.teach.share.close();
        assert_eq!(lab.teach.share.card().is_some(), is_left, "the code goes before the card");
    }
    lab.apply(|lab| side_by_side::start(&mut lab.workspace));
    lab.teach.share.open(&mut lab.workspace);
    let (_, html) = draw(lab, "pair");
    assert!(!html.contains("share-embed") && html.contains("both runs side by side"));
}

#[test]
fn adding_and_removing_a_lock_restores_the_link() {
    let mut lab = shared();
    let free = card(&lab).address.clone();
    lab.report_copy(&free, true);
    lab.teach.share.toggle_lock(&lab.workspace.runs[Side::A], &lab.workspace.page, Lock::Time);
    let shared = link::decode(&card(&lab).address).expect("it opens");
    assert_eq!(shared.scenario.locked, [Lock::Time].into());
    assert!(lab.run(Side::A).locks().is_empty(), "the run at hand stays free");
    assert!(!card(&lab).said.contains("clipboard"), "another link than the one that was copied");
    lab.teach.share.toggle_lock(&lab.workspace.runs[Side::A], &lab.workspace.page, Lock::Time);
    assert_eq!(card(&lab).address, free);
}

#[test]
fn locks_are_listed_with_a_way_to_unlock() {
    let mut lab = shared();
    lab.teach.share.toggle_lock(&lab.workspace.runs[Side::A], &lab.workspace.page, Lock::Time);
    lab.teach.share.toggle_lock(&lab.workspace.runs[Side::A], &lab.workspace.page, Lock::Move);
    let hash = card(&lab).address.split_once('#').expect("it has a fragment").1.to_owned();
    let (lab, html) = picture(page(&hash), "locked");
    keep("locked", "time", &html);
    assert!(html.contains("moving nodes and clients; and rewinding."), "{html}");
    let way = html.split_once("href=\"").expect("a way out").1.split_once('"').expect("it ends").0;
    let free = page(way);
    assert_eq!(free.run(Side::A).session.hash(), lab.run(Side::A).session.hash());
    assert!(free.run(Side::A).locks().is_empty());
    assert_eq!(picture(free, "locked").1, "");
}

#[test]
fn a_file_opens_whole_or_not_at_all() {
    let mut lab = fresh();
    let read = |lab: &mut Lab, text: &str| {
        let mut workers = TestWorkers::default();
        workers.take(lab.dispatch(To::A, &|lab, _| lab.open_file("a.toml", Ok(text.to_owned()))));
        workers.all(lab);
        lab.workspace.out.notices().last().map(|notice| notice.text.clone()).unwrap_or_default()
    };
    let before = lab.run(Side::A).session.scenario().clone();
    let said = read(&mut lab, "[protocol]\nname = \"paxos\"\nw = = 1\n");
    assert!(said.starts_with("a.toml can’t be opened, so nothing was changed. line 3: "), "{said}");
    let said = read(&mut lab, &" ".repeat(limits::TEXT_BYTES + 1));
    assert!(said.contains("at most 1048576 bytes"), "{said}");
    assert_eq!(*lab.run(Side::A).session.scenario(), before);
    let said = read(&mut lab, "[protocol]\nname = 'single' # by hand\n[[nodes]]\nname = \"only\"\n");
    assert_eq!(said, "Opened a.toml at the start of its run.");
    assert_eq!(lab.run(Side::A).session.scenario().nodes[0].name, "only");
    let effects = lab.dispatch(To::A, &|lab, side| {
        netsplit_lab::teach::share::files::save_scenario(&lab.workspace.runs[side], &mut lab.workspace.out);
    });
    let [Effect::Save { name, text: saved }] = effects.as_slice() else { panic!("{effects:?}") };
    assert_eq!(name, "netsplit.toml");
    assert_eq!(text::parse(saved).as_ref(), Ok(lab.run(Side::A).session.scenario()));
}

#[test]
fn pictures_and_tables_are_saved_under_the_name_of_the_run() {
    let name = |save: fn(&mut Lab)| {
        let mut lab = page("#/lab");
        lab.open_example(1);
        match lab.dispatch(To::A, &|lab, _| save(lab)).pop() {
            Some(Effect::Save { name, .. } | Effect::SavePixels { name, .. }) => name,
            other => panic!("{other:?}"),
        }
    };
    assert_eq!(
        name(|lab| lab.save_map(Side::A, "svg", picture::svg)),
        "netsplit-asynchronous-replication.svg"
    );
    assert_eq!(
        name(|lab| lab.save_diagram(Side::A, "png")),
        "netsplit-asynchronous-replication-space-time.png"
    );
    let effects = shared().dispatch(To::A, &|lab, _| {
        netsplit_lab::teach::share::files::save_csv(
            &mut lab.workspace.runs[Side::A],
            "latency",
            Series::Operations,
            &mut lab.workspace.out,
        );
    });
    assert!(matches!(effects.last(), Some(Effect::Save { name, .. }) if name == "netsplit-latency.csv"));
}
