//! Opens every pair of views that a host allows, one after the other, and checks that neither damages the other.

use netsplit_content::scene::Stage;
use netsplit_sim::ids::SiteId;
use netsplit_sim::sites::SiteAction;

use super::*;
use crate::state::page::route::{Embedded, Route};

/// How a host opens the run with the incident, and the views that it then allows.
struct Host {
    name: &'static str,
    open: fn(&mut Lab, &str),
    allowed: &'static [Kind],
    /// The address with the open views. An assignment's and a scene's have none.
    link: fn(&Lab) -> Option<String>,
}

fn go(lab: &mut Lab, hash: &str) {
    idle(lab, |lab| lab.open_address(hash, None));
}

fn as_embed(hash: &str) -> String {
    let Route::Run(code) = Route::parse(hash) else { panic!("{hash} is no run") };
    Route::Embed(code, Embedded::Map).print() + &Suffix::of(hash).after("")
}

/// A slide watches a key only if its link names one.
fn present(lab: &mut Lab, hash: &str) {
    go(lab, &format!("{hash}?key=1"));
    idle(lab, |lab| lab.teach.present.start(&mut lab.workspace));
    idle(lab, |lab| {
        lab.advance_slide();
        lab.pause();
        lab.workspace.close_view(Kind::Watch);
    });
}

fn compare(lab: &mut Lab) {
    idle(lab, |lab| {
        crate::compare::side_by_side::start(&mut lab.workspace);
        lab.workspace.page.panel = None;
    });
}

fn assign(lab: &mut Lab, hash: &str) {
    go(lab, hash);
    // The panel stays open, so that the instructor may cut links.
    idle(lab, Lab::edit_assignment);
    play_to(lab, CUT);
    lab.act(Action::Site(SiteId(2), SiteAction::CutOff));
    play_on(lab, 2_000);
}

fn open_scene(lab: &mut Lab, is_its: fn(&netsplit_content::Scene) -> bool) {
    if lab.teach.guided.scenes().is_empty() {
        lab.apply(|lab| {
            lab.teach.guided.receive_scenes(&mut lab.workspace, Some(&packed_scenes(Stage::Cluster)));
        });
    }
    let slug = lab.teach.guided.scenes().iter().find(|scene| is_its(scene)).unwrap().slug.clone();
    go(lab, &format!("#/chapter/1/{slug}"));
}

const OF_TWO_RUNS: &[Kind] = &[Kind::Meters, Kind::Watch, Kind::Steps];
const IN_LAB: fn(&Lab) -> Option<String> = |lab| Some(hash(lab));

const HOSTS: [Host; 11] = [
    Host { name: "lab", open: go, allowed: &Kind::ALL, link: IN_LAB },
    Host {
        name: "lab, two runs",
        open: |lab, hash| {
            go(lab, hash);
            compare(lab);
        },
        allowed: OF_TWO_RUNS,
        link: IN_LAB,
    },
    Host {
        name: "embed",
        open: |lab, hash| go(lab, &as_embed(hash)),
        allowed: &[Kind::Meters, Kind::Table, Kind::Trend, Kind::Year, Kind::Watch, Kind::Steps],
        link: |lab| Some(as_embed(&hash(lab))),
    },
    Host { name: "slide", open: present, allowed: &Kind::ALL, link: IN_LAB },
    Host {
        name: "slide, two runs",
        open: |lab, hash| {
            present(lab, hash);
            compare(lab);
        },
        allowed: OF_TWO_RUNS,
        link: IN_LAB,
    },
    Host {
        name: "slide before its reveal",
        open: |lab, hash| {
            go(lab, &format!("{hash}?key=1"));
            idle(lab, |lab| lab.teach.present.start(&mut lab.workspace));
        },
        allowed: &[Kind::Meters, Kind::Watch],
        link: |_| None,
    },
    Host {
        name: "assignment",
        open: assign,
        allowed: &[Kind::Meters, Kind::Table, Kind::Watch, Kind::Steps, Kind::Request],
        link: |_| None,
    },
    Host {
        name: "assignment, two runs",
        open: |lab, hash| {
            assign(lab, hash);
            compare(lab);
        },
        allowed: OF_TWO_RUNS,
        link: IN_LAB,
    },
    Host {
        name: "scene",
        open: |lab, _| open_scene(lab, |scene| scene.watches),
        allowed: &[Kind::Meters, Kind::Watch],
        link: |_| None,
    },
    Host {
        name: "scene, two runs",
        open: |lab, _| open_scene(lab, |scene| scene.sides.len() == 2 && !scene.watches),
        allowed: &[Kind::Meters],
        link: |_| None,
    },
    Host { name: "page", open: |lab, _| go(lab, "#/history"), allowed: &[Kind::Meters], link: |_| None },
];

fn check_pair(host: &Host, [lab, guest]: [&mut Lab; 2], [a, b]: [Kind; 2]) {
    let case = format!("{}: {a:?}, then {b:?}", host.name);
    // The meters are on the stack only beside a pinned slider.
    if a != Kind::Meters || lab.workspace.can_show(Kind::Trend) {
        open(lab, a);
    } else {
        idle(lab, |lab| lab.workspace.close_view(Kind::Watch));
    }
    assert_eq!(lab.workspace.front(), a, "{case}");
    let (of_a, is_stacked) = (screen(lab), lab.workspace.views.explanation().is_none());
    open(lab, b);
    assert_eq!(lab.workspace.front(), b, "{case}");
    if let Some(link) = (host.link)(lab) {
        go(guest, &link);
        assert_same(&screen(lab), &screen(guest), &format!("{case}, by its link"));
    }

    idle(lab, |lab| lab.workspace.close_view(b));
    if is_stacked {
        assert_same(&of_a, &screen(lab), &format!("{case}, closed"));
    }

    open(lab, b);
    let stack =
        |lab: &Lab| (Kind::ALL.map(|kind| lab.workspace.views.get(kind).cloned()), lab.workspace.top());
    let before = stack(lab);
    let is_cut = lab.act(Action::Cut(n(1), n(2)));
    assert_eq!(is_cut, lab.page().allowed().gestures, "{case}");
    idle(lab, Lab::pause);
    idle(lab, |lab| lab.workspace.undo());
    assert!(stack(lab) == before, "{case}: a cut and Undo lead to {:?}", lab.workspace.top());
}

#[test]
#[ignore = "slow"]
fn no_view_damages_another() {
    let run = hash(&with_incident());
    // The same two labs open every case, so that each design is tried only once.
    let (mut lab, mut guest, mut pairs) = (lab(), lab(), 0);
    for host in &HOSTS {
        let reopen = |lab: &mut Lab| {
            idle(lab, |lab| lab.teach.present.leave(&mut lab.workspace));
            (host.open)(lab, &run);
        };
        reopen(&mut lab);
        let allowed: Vec<Kind> = Kind::ALL.into_iter().filter(|kind| lab.workspace.can_show(*kind)).collect();
        assert_eq!(allowed, host.allowed, "{}", host.name);
        let has_pin = allowed.contains(&Kind::Trend);
        for (&a, &b) in allowed.iter().flat_map(|a| allowed.iter().map(move |b| (a, b))) {
            if a != b && (b != Kind::Meters || has_pin) {
                reopen(&mut lab);
                check_pair(host, [&mut lab, &mut guest], [a, b]);
                pairs += 1;
            }
        }
    }
    assert!(pairs > 140, "{pairs}");
}
