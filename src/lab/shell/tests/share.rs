//! Links and locks without a browser.

use netsplit_scenario::link;
use netsplit_scenario::model::Lock;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{Endpoint, NodeId};

use super::*;
use crate::run::selection::Target;
use crate::shell::tests::driver::Driver;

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
        (Lock::Faults, &|lab| lab.apply(|lab| lab.setup.add_faults(&mut lab.workspace))),
        (Lock::Faults, &|lab| lab.apply(|lab| lab.setup.add_wear(&mut lab.workspace))),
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
    assert_eq!(crash.does.lock(), Some(Lock::Faults));
    lab.apply(|lab| lab.maps[Side::A].close_menu(&mut lab.workspace));
    let before = lab.run(Side::A).session.scenario().clone();
    lab.apply(|lab| {
        lab.maps[Side::A].press_key(&mut lab.workspace, node, crate::page::keystroke::MapKey::Enter, false);
    });
    lab.apply(|lab| {
        lab.maps[Side::A].press_key(&mut lab.workspace, node, crate::page::keystroke::MapKey::Left, false);
    });
    lab.apply(|lab| {
        lab.maps[Side::A].press_key(&mut lab.workspace, node, crate::page::keystroke::MapKey::Enter, false);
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
        &crate::workspace::links::hex(lab.run(Side::A).session.hash()),
        "another version",
    ] {
        assert!(differs.contains(part), "{differs}");
    }
    assert!(open(None).contains("has no hash"));
}

#[test]
fn a_local_address_gets_a_warning() {
    let warns = |address| crate::share::only_here(address).is_some();
    assert!(
        ["http://127.0.0.1:8080/lab.html", "http://localhost/", "file:///E:/netsplit.html"]
            .into_iter()
            .all(warns)
    );
    assert!(!["https://localhost.example/", "https://netsplit.example/#/localhost/"].into_iter().any(warns));
}
