//! Gestures on the map, by pointer, touch and keyboard, and the menus that they open.

use netsplit_sim::frame::Status;

use super::*;

#[test]
fn a_drag_in_a_paused_run_is_one_move_and_one_undo() {
    let mut lab = lab();
    let before = lab.run(Side::A).place_of(n(3));
    let at = place(&lab, n(3));
    press(&mut lab, Some(Target::Endpoint(n(3))), at);
    lab.move_pointer(beside(at, 60.0, 40.0));
    let label =
        lab.picture(Side::A).links.iter().filter(|link| link.b == n(3)).find_map(|link| link.label.clone());
    assert!(label.is_some(), "a link of what is in the hand shows its length");
    assert!(lab.is_holding() && script(&lab).is_empty(), "nothing is in force before the hand lets go");
    lab.release(beside(at, 60.0, 40.0));
    assert!(matches!(script(&lab)[..], [StepAction::Do(Action::Move(..))]));
    let moved = place(&lab, n(3));
    assert!(moved.distance(beside(at, 60.0, 40.0)) < 1.5, "{moved:?}");
    lab.undo();
    frames(&mut lab, 100);
    assert_eq!(lab.run(Side::A).place_of(n(3)), before);
    assert!(!lab.run(Side::A).session.changes().can_undo());
}

#[test]
fn a_drag_while_playing_takes_effect_as_it_moves_and_is_one_undo() {
    let mut lab = lab();
    lab.toggle_play();
    frames(&mut lab, 200);
    let at = place(&lab, n(2));
    press(&mut lab, Some(Target::Endpoint(n(2))), at);
    for step in 1..=20 {
        lab.move_pointer(beside(at, f64::from(step) * 5.0, 0.0));
        frames(&mut lab, 60);
    }
    lab.release(beside(at, 100.0, 0.0));
    let moves = script(&lab).len();
    assert!((4..=7).contains(&moves), "{moves} moves in 1.2 s: about four a second");
    lab.undo();
    assert!(script(&lab).is_empty(), "one gesture, one undo");
    lab.redo();
    assert_eq!(script(&lab).len(), moves);
}

#[test]
fn a_click_selects_and_a_second_opens_the_menu() {
    let mut lab = lab();
    let at = place(&lab, n(1));
    for _ in 0..2 {
        press(&mut lab, Some(Target::Endpoint(n(1))), at);
        lab.release(beside(at, 2.0, 1.0));
    }
    assert!(script(&lab).is_empty(), "a trembling hand moves nothing");
    let menu = menu(&lab).expect("the menu is open");
    let names: Vec<_> = menu.items.iter().map(|item| item.name).collect();
    assert_eq!(names, ["crash", "pause", "slow", "isolate", "look"]);
    let groups: Vec<_> = menu.groups.iter().map(|group| group.name).collect();
    assert!(groups.ends_with(&["lose", "slow", "clock", "lie", "settings", "machine"]), "{groups:?}");
}

#[test]
fn a_long_press_opens_the_menu() {
    let mut lab = lab();
    let at = place(&lab, c(1));
    lab.apply(|lab| lab.press_map(Side::A, Some(Target::Endpoint(c(1))), at, true));
    frames(&mut lab, 400);
    assert!(lab.maps[Side::A].menu().is_none());
    frames(&mut lab, 200);
    let names: Vec<_> = menu(&lab).expect("after half a second").items.iter().map(|i| i.name).collect();
    assert_eq!(names[..2], ["write", "read"]);
    assert!(names.ends_with(&["silence", "isolate"]), "{names:?}");
}

#[test]
fn a_node_crashes_and_restarts_from_its_menu() {
    let mut lab = lab();
    lab.act_by_menu(Action::Crash(NodeId(1)));
    assert_eq!(lab.picture(Side::A).nodes[1].status, Status::Down);
    lab.open_menu(Target::Endpoint(n(2)));
    let effects = press_item(&mut lab, "restart", 0);
    assert_eq!(lab.picture(Side::A).nodes[1].status, Status::Up);
    assert!(effects.contains(&Effect::Announce("restarted n2".to_owned())));
    assert!(
        effects.contains(&Effect::Focus(Side::A, Target::Endpoint(n(2)))),
        "the focus goes back to the node"
    );
}

#[test]
fn a_click_cuts_a_link_and_heals_it() {
    let mut lab = lab();
    let link = Target::Link(n(1), n(2));
    let at = place(&lab, n(1)).lerp(place(&lab, n(2)), 0.5);
    for state in [Cut::Both, Cut::No] {
        press(&mut lab, Some(link), at);
        lab.release(at);
        assert_eq!(cut(&lab, n(1), n(2)), state);
    }
}

#[test]
fn a_node_is_cut_off_and_reconnected() {
    let mut lab = lab();
    lab.act_by_menu(Action::Isolate(n(1)));
    assert_eq!([cut(&lab, n(1), n(2)), cut(&lab, n(1), n(3))], [Cut::Both, Cut::Both]);
    lab.open_menu(Target::Endpoint(n(1)));
    press_item(&mut lab, "reconnect", 0);
    assert_eq!([cut(&lab, n(1), n(2)), cut(&lab, n(1), n(3))], [Cut::No, Cut::No]);
}

#[test]
fn the_keyboard_grabs_moves_drops_and_restores() {
    let mut lab = lab();
    let node = Target::Endpoint(n(1));
    let origin = lab.run(Side::A).place_of(n(1));
    push(&mut lab, node, MapKey::Enter);
    let said = push(&mut lab, node, MapKey::Right);
    assert!(matches!(&said[..], [Effect::Announce(text)] if text.contains("km") && text.contains("ms")));
    push(&mut lab, node, MapKey::Escape);
    assert_eq!(lab.run(Side::A).place_of(n(1)), origin);
    assert!(script(&lab).is_empty());
    push(&mut lab, node, MapKey::Enter);
    push(&mut lab, node, MapKey::Right);
    push(&mut lab, node, MapKey::Down);
    push(&mut lab, node, MapKey::Enter);
    let moved = lab.run(Side::A).place_of(n(1));
    assert!(moved.x_km > origin.x_km && moved.y_km > origin.y_km);
    let step = moved.x_km - origin.x_km;
    push(&mut lab, node, MapKey::Enter);
    lab.apply(|lab| lab.maps[Side::A].press_key(&mut lab.workspace, node, MapKey::Left, true));
    push(&mut lab, node, MapKey::Enter);
    assert!(moved.x_km - lab.run(Side::A).place_of(n(1)).x_km < step, "Shift is finer");
}

#[test]
fn arrows_walk_over_endpoints_and_links() {
    let mut lab = lab();
    let to = |effects: Vec<Effect>| match &effects[..] {
        [Effect::Focus(Side::A, target)] => *target,
        other => panic!("{other:?}"),
    };
    assert_eq!(to(push(&mut lab, Target::Endpoint(n(3)), MapKey::Right)), Target::Endpoint(c(1)));
    assert_eq!(to(push(&mut lab, Target::Endpoint(n(1)), MapKey::Left)), Target::Endpoint(c(3)));
    let first = to(push(&mut lab, Target::Link(n(2), n(3)), MapKey::First));
    assert_eq!(first, Target::Link(n(1), n(2)));
    push(&mut lab, first, MapKey::Enter);
    assert_eq!(cut(&lab, n(1), n(2)), Cut::Both);
    let stops = lab.picture(Side::A).links.iter().filter(|link| link.tab_stop).count();
    assert_eq!(stops, 1, "Tab stops once");
}

#[test]
fn a_client_writes_when_it_is_asked_to() {
    let mut lab = lab();
    for client in 0..3 {
        lab.act(Action::SetPace(ClientId(client), netsplit_sim::setup::Pace::Silent));
    }
    lab.toggle_play();
    frames(&mut lab, 4_000);
    lab.open_menu(Target::Endpoint(c(1)));
    press_item(&mut lab, "write", 0);
    frames(&mut lab, 4_000);
    let last = lab.run(Side::A).session.cluster().history().operations.last().copied().expect("operations");
    assert_eq!((last.client, last.outcome), (ClientId(0), netsplit_sim::history::Outcome::Written));
    let value = crate::describe::value(last.call.writes().expect("it is a write"));
    assert!(
        lab.picture(Side::A).nodes.iter().all(|node| node.endpoint.spoken.contains(&value)),
        "every copy shows {value}"
    );
}
