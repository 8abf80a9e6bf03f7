//! Sharing a run by link, and the locks that a link can carry.

use netsplit_scenario::build::build_count;
use netsplit_scenario::link;
use netsplit_scenario::model::Lock;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{Endpoint, NodeId};
use netsplit_sim::setup::Position;

use super::*;
use crate::shell::tests::driver::Driver;
use crate::state::page::outbox::Tone;
use crate::state::run::selection::Target;
use crate::state::workspace::editing::Reach;

/// The first example, opened from a link with these locks.
fn locked(locks: &[Lock]) -> Lab {
    let mut lab = lab();
    lab.toggle_play();
    frames(&mut lab, 1_000);
    let code = lab.run(Side::A).session.link_with(locks.iter().copied().collect()).expect("short");
    let opened = Lab::new("https://example.org/", &format!("#/lab/{code}"), &Preferences::default());
    assert_eq!(
        opened.run(Side::A).session.hash(),
        lab.run(Side::A).session.hash(),
        "locks are no part of the hash"
    );
    opened
}

type Doing<'a> = &'a dyn Fn(&mut Lab);

#[test]
#[ignore = "slow"]
fn only_locked_actions_are_refused_with_a_reason() {
    let n1 = Endpoint::from(NodeId(0));
    let n2 = Endpoint::from(NodeId(1));
    let place = netsplit_sim::setup::Position { x_km: 7, y_km: 7 };
    let each: [(Lock, Doing<'_>); 8] = [
        (Lock::Time, &|lab| lab.scrub(Time(1))),
        (Lock::Move, &|lab| {
            lab.act(Action::Move(n1, place));
        }),
        (Lock::Faults, &|lab| {
            lab.act(Action::Cut(n1, n2));
        }),
        (Lock::Faults, &|lab| lab.apply(|lab| lab.design.setup.add_faults(&mut lab.workspace))),
        (Lock::Faults, &|lab| lab.apply(|lab| lab.design.setup.add_wear(&mut lab.workspace))),
        (Lock::Workload, &|lab| lab.enter("think_ms", &Entry::Number(3.0), true)),
        (Lock::Protocol, &|lab| lab.enter("base_ms", &Entry::Number(3.0), true)),
        (Lock::Protocol, &|lab| lab.switch_protocol("quorum")),
    ];
    for (lock, _) in &each {
        for (other, does) in &each {
            let mut lab = locked(&[*lock]);
            let before = (lab.run(Side::A).session.scenario().clone(), lab.run(Side::A).session.now());
            does(&mut lab);
            let after = (lab.run(Side::A).session.scenario().clone(), lab.run(Side::A).session.now());
            let said = lab.workspace.out.notices().iter().any(|notice| notice.text.contains("has locked"));
            assert_eq!((before == after, said), (lock == other, lock == other), "{lock:?} and {other:?}");
        }
    }
}

#[test]
fn a_locked_menu_says_why_and_a_locked_node_stays_in_its_place() {
    let mut lab = locked(&[Lock::Faults, Lock::Move]);
    let node = Target::Endpoint(NodeId(0).into());
    lab.open_menu(node);
    let menu = menu(&lab).expect("it is open");
    let crash = menu.items.iter().find(|item| item.name == "crash").expect("it is listed");
    assert_eq!(crash.command.lock(), Some(Lock::Faults));
    lab.apply(|lab| lab.maps[Side::A].close_menu(&mut lab.workspace));
    let before = lab.run(Side::A).session.scenario().clone();
    lab.apply(|lab| {
        lab.maps[Side::A].press_key(
            &mut lab.workspace,
            node,
            crate::state::page::keystroke::MapKey::Enter,
            false,
        );
    });
    lab.apply(|lab| {
        lab.maps[Side::A].press_key(
            &mut lab.workspace,
            node,
            crate::state::page::keystroke::MapKey::Left,
            false,
        );
    });
    lab.apply(|lab| {
        lab.maps[Side::A].press_key(
            &mut lab.workspace,
            node,
            crate::state::page::keystroke::MapKey::Enter,
            false,
        );
    });
    assert_eq!(*lab.run(Side::A).session.scenario(), before);
}

#[test]
fn a_replay_that_differs_is_explained() {
    let mut lab = lab();
    lab.toggle_play();
    frames(&mut lab, 500);
    lab.workspace.clock.pause();
    let payload = lab.run(Side::A).session.link().expect("short");
    let shared = link::decode(&payload).expect("it opens");
    let open = |hash: Option<u64>| {
        let code = link::encode(&link::SharedRun { hash, ..shared.clone() }).expect("short");
        let lab = Lab::new("https://example.org/", &format!("#/lab/{code}"), &Preferences::default());
        lab.workspace.out.notices().last().map(|notice| notice.text.clone()).unwrap_or_default()
    };
    assert_eq!(open(shared.hash), "");
    let differs = open(Some(1));
    for part in [
        "hash 0000000000000001",
        &crate::state::workspace::links::hex(lab.run(Side::A).session.hash()),
        "another version",
    ] {
        assert!(differs.contains(part), "{differs}");
    }
    assert!(open(None).contains("has no hash"));
}

#[test]
fn a_local_address_gets_a_warning() {
    let warns = |address| crate::teach::share::local_address_warning(address).is_some();
    assert!(["http://127.0.0.1:8080/lab.html", "http://localhost/", "?lab/#/lab"].into_iter().all(warns));
    assert!(!["https://localhost.example/", "https://netsplit.example/#/localhost/"].into_iter().any(warns));
}

#[test]
fn a_single_file_without_a_site_offers_no_qr_code_and_no_embed() {
    let mut lab = Lab::new("?lab/", "#/lab", &Preferences::default());
    lab.teach.share.open(&mut lab.workspace);
    assert!(lab.teach.share.card().expect("it is open").code().is_err());
    assert_eq!(lab.snippet(Side::A), None);
}

#[test]
fn a_link_opens_the_same_run_and_is_verified() {
    let mut sender = lab();
    sender.toggle_play();
    frames(&mut sender, 2_000);
    sender.act_by_menu(Action::Crash(NodeId(2)));
    frames(&mut sender, 2_000);
    let effects = sender.dispatch(To::A, &|lab, _| lab.teach.share.open(&mut lab.workspace));
    let address = effects
        .iter()
        .find_map(|effect| match effect {
            Effect::Copy(address) => Some(address.clone()),
            _ => None,
        })
        .expect("the link goes to the clipboard");
    assert!(address.starts_with(&format!("{BASE}#/lab/3.")));
    assert_eq!(sender.teach.share.card().expect("and is shown").address, address);

    let hash = &address[BASE.len()..];
    let mut receiver = Lab::new(BASE, hash, &Preferences::default());
    frames(&mut receiver, 1_000);
    assert!(!receiver.workspace.clock.playing, "it opens at the instant, standing");
    assert_eq!(receiver.run(Side::A).session.now(), sender.run(Side::A).session.now());
    assert_eq!(receiver.run(Side::A).session.hash(), sender.run(Side::A).session.hash());
    assert_eq!(receiver.workspace.out.notices(), [], "a matching hash needs no notice");
}

#[test]
fn a_link_is_built_once_and_a_gesture_never() {
    let mut sender = lab();
    sender.workspace.clock.playing = true;
    frames(&mut sender, 1_000);
    let link = sender.run(Side::A).session.link().expect("short enough");
    let before = build_count();
    let mut lab = Lab::new(BASE, &format!("#/lab/{link}"), &Preferences::default());
    assert_eq!(build_count() - before, 1);
    lab.workspace.clock.playing = true;
    for x_km in 0..5 {
        let moved = Action::Move(NodeId(0).into(), Position { x_km, y_km: 0 });
        assert!(lab.apply(|lab| lab.workspace.act_in_group(Side::A, Reach::BothRuns, moved)));
        frames(&mut lab, 300);
    }
    assert_eq!(build_count() - before, 1);
}

#[test]
fn a_bad_link_is_explained_and_the_page_stays_usable() {
    for hash in ["#/lab/1.%%%", "#/lab/9.abc", "#/lab/1.AAAA", "#/lab/x"] {
        let mut lab = Lab::new(BASE, hash, &Preferences::default());
        let notice =
            lab.workspace.out.notices().first().unwrap_or_else(|| panic!("{hash}: nothing was said")).clone();
        assert_eq!(notice.tone, Tone::Bad);
        frames(&mut lab, 500);
        assert!(lab.run(Side::A).session.now() > Time::ZERO, "{hash}");
        lab.dismiss_notice(notice.number);
        assert!(lab.workspace.out.notices().is_empty());
    }
}

#[test]
fn a_bare_code_opens_its_run() {
    let shared = locked(&[]);
    let session = &shared.run(Side::A).session;
    let code = session.link().expect("it is short");
    for hash in [format!("#{code}"), format!("#/{code}"), format!("#{code}?raft")] {
        assert_eq!(page(&hash).run(Side::A).session.hash(), session.hash(), "{hash}");
    }
    assert!(page(&format!("#%2Fcompare%2F{code}%2F{code}")).workspace.runs.is_comparing());
}

#[test]
fn an_unreadable_fragment_is_reported() {
    let is_reported = |hash: &str| {
        let mut lab = Lab::new(BASE, hash, &Preferences::default());
        lab.apply(|lab| crate::design::setup::examples::welcome(&mut lab.workspace, hash));
        lab.workspace.out.notices().iter().any(|notice| notice.tone == Tone::Bad)
    };
    for hash in ["#what", "#/lba/3.abc", "#3.abc", "#/compare/3.abc", "#/open/x", "#/embed", "#/chapter/x"] {
        assert!(is_reported(hash), "{hash}");
    }
    for hash in ["", "#", "#/", "#/lab/", "#/shops"] {
        assert!(!is_reported(hash), "{hash}");
    }
}

#[test]
fn a_links_panel_is_scrolled_to_and_share_says_if_an_embed_omits_it() {
    use crate::teach::share::texts;

    let mut first = lab();
    first.toggle_play();
    frames(&mut first, 1_000);
    let code = first.run(Side::A).session.link().expect("short");
    for (view, scrolls, omission) in [
        ("node=2", false, None),
        ("tab=inside", true, Some(texts::EMBED_OMITS_PANEL)),
        ("tab=modes", true, Some(texts::EMBED_OMITS_MODES)),
        ("tab=spacetime", true, Some(texts::EMBED_OMITS_DIAGRAM)),
        ("tab=spacetime&full", true, None),
        ("tab=inside&request=0", false, Some(texts::EMBED_OMITS_REQUEST)),
    ] {
        let mut lab =
            Lab::new("https://example.org/", &format!("#/lab/{code}?{view}"), &Preferences::default());
        assert_eq!(lab.tick(0.0, &mut || true).contains(&Effect::Show("panel")), scrolls, "{view}");
        lab.teach.share.open(&mut lab.workspace);
        assert_eq!(lab.teach.share.card().expect("open").embed.omission(lab.page()), omission, "{view}");
    }
}

#[test]
fn an_open_card_follows_the_run_and_keeps_its_locks() {
    let mut lab = lab();
    lab.act_by_menu(Action::Crash(NodeId(2)));
    lab.apply(|lab| lab.teach.share.open(&mut lab.workspace));
    lab.apply(|lab| {
        lab.teach.share.toggle_lock(&lab.workspace.runs[Side::A], &lab.workspace.page, Lock::Faults);
    });
    let changes: [fn(&mut Lab); 2] =
        [|lab| crate::results::reset::reset(&mut lab.workspace), |lab| _ = lab.act(Action::Crash(NodeId(1)))];
    for change in changes {
        let before = lab.teach.share.card().expect("it is open").run.clone();
        lab.apply(change);
        lab.workspace.clock.playing = false;
        frames(&mut lab, 100);
        let now = lab.run(Side::A).session.link_with([Lock::Faults].into()).ok();
        assert_ne!(now, before);
        assert_eq!(lab.teach.share.card().expect("it stays open").run, now);
    }
}
