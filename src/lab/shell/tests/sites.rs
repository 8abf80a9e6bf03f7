//! Sites on the map: an action on a site applies to all of its nodes and clients.

use netsplit_scenario::edit::templates;
use netsplit_scenario::link::{SharedRun, encode};
use netsplit_scenario::model::cities::CITIES;
use netsplit_sim::action::Action;
use netsplit_sim::frame::Status;
use netsplit_sim::ids::{Endpoint, SiteId};
use netsplit_sim::sites::Coordinates;
use netsplit_sim::time::Time;

use super::{c, cut, drag, n, page, place, press_item, push, script};
use crate::Lab;
use crate::design::setup::{headline, relocation, topology};
use crate::map::picture::Cut;
use crate::shell::tests::driver::Driver;
use crate::state::geometry::{Point, Rect, Size};
use crate::state::page::effect::Effect;
use crate::state::page::keystroke::MapKey;
use crate::state::run::selection::Target;
use crate::state::run::side::Side;

const LONDON: Target = Target::Site(SiteId(1));

/// n1 and n2 are in Ashburn, n3 and n4 in London, and n5 is in Tokyo; each city has a client.
fn lab() -> Lab {
    over(&[("ashburn", 2), ("london", 2), ("tokyo", 1)])
}

fn over(cities: &[(&str, usize)]) -> Lab {
    let shared = SharedRun { scenario: templates::with_sites("raft", cities), until: Time::ZERO, hash: None };
    let mut lab = page(&format!("#/lab/{}", encode(&shared).expect("short enough")));
    lab.resize(Size { width: 880.0, height: 560.0 });
    lab.maps[Side::A].fit(&lab.workspace);
    lab
}

fn up(lab: &Lab) -> Vec<bool> {
    lab.run(Side::A).frame.nodes.iter().map(|node| node.status == Status::Up).collect()
}

#[test]
fn a_site_is_dragged_as_one() {
    let mut lab = lab();
    // Wide enough that no site card has to move aside.
    lab.resize(Size { width: 1_400.0, height: 800.0 });
    let places = |lab: &Lab| [n(3), n(4), c(2)].map(|endpoint| place(lab, endpoint));
    let label = |lab: &Lab| lab.picture(Side::A).links[0].spoken.clone();
    let (before, far) = (places(&lab), label(&lab));
    let (from, to) = (before[0], Point::new(before[0].x + 60.0, before[0].y - 40.0));
    drag(&mut lab, Some(LONDON), from, to);
    let after = places(&lab);
    for (before, after) in before.iter().zip(after) {
        assert!(Point::new(before.x + 60.0, before.y - 40.0).distance(after) < 2.0, "{before:?}, {after:?}");
    }
    assert!(label(&lab) != far, "{far}");
    assert_eq!(script(&lab).len(), 1);
    lab.undo();
    super::settle(&mut lab);
    assert_eq!(places(&lab), before);
}

#[test]
fn a_site_that_is_put_back_keeps_its_position() {
    let mut lab = lab();
    for key in [MapKey::Enter, MapKey::Right, MapKey::Escape] {
        push(&mut lab, Target::Endpoint(n(5)), key);
    }
    assert!(script(&lab).is_empty(), "{:?}", script(&lab));
}

#[test]
fn a_node_says_where_it_is_after_each_key() {
    let mut lab = lab();
    let name = lab.picture(Side::A).nodes[4].endpoint.spoken.clone();
    assert!(name.starts_with("Node n5 in Tokyo, "), "{name}");
    push(&mut lab, Target::Endpoint(n(5)), MapKey::Enter);
    lab.workspace.clock.playing = true;
    lab.tick(0.0, &mut || true);
    let mut said = Vec::new();
    for _ in 0..8 {
        lab.maps[Side::A].press_key(&mut lab.workspace, Target::Endpoint(n(5)), MapKey::Left, false);
        for effect in (0..4).flat_map(|_| lab.tick(100.0, &mut || true)) {
            if let Effect::Announce(text) = effect {
                said.push(text);
            }
        }
    }
    assert!(said.iter().all(|text| text.starts_with("n5 ")), "{said:?}");
    assert!(said.len() == 8 && !said[7].starts_with("n5 in "), "{said:?}");
}

#[test]
fn a_new_site_far_from_its_city_is_not_said_to_be_in_it() {
    for (latitude, longitude, title) in [
        (46.0, -72.0, "Quebec"),
        (47.0, -60.0, "near Quebec"),
        (45.0, -42.0, "east of Quebec"),
        (-55.0, 20.0, "south of Cape-Town"),
        (-35.0, -160.0, "east of Auckland"),
    ] {
        let mut lab = over(&[("ashburn", 1), ("tokyo", 1)]);
        let place = Coordinates { latitude, longitude };
        lab.apply(|lab| relocation::to_place(&mut lab.workspace, Side::A, n(1), place));
        super::settle(&mut lab);
        assert_eq!(lab.picture(Side::A).cards[2].title, title);
        let sentence = format!("{:?}", headline::parts(lab.run(Side::A), lab.page()));
        assert_eq!(sentence.contains("at 2 sites"), title != "Quebec", "{sentence}");
    }
}

#[test]
fn clients_fade_while_a_node_is_dragged_without_its_site() {
    for (node, fades) in [(n(1), true), (n(5), false)] {
        let mut lab = lab();
        let from = place(&lab, node);
        lab.maps[Side::A].press(&mut lab.workspace, Some(Target::Endpoint(node)), from, false);
        lab.maps[Side::A].move_pointer(&mut lab.workspace, Point::new(from.x, from.y + 40.0));
        assert_eq!(lab.picture(Side::A).fades_clients, fades);
        lab.maps[Side::A].cancel(&mut lab.workspace);
        assert!(!lab.picture(Side::A).fades_clients);
    }
}

#[test]
fn a_cable_is_all_links_between_two_sites() {
    let mut lab = lab();
    assert_eq!(lab.picture(Side::A).links.iter().filter(|link| link.b.node().is_some()).count(), 3);
    lab.toggle_link(n(1), n(3));
    assert_eq!(script(&lab).len(), 1);
    assert_eq!([cut(&lab, n(1), n(3)), cut(&lab, n(1), n(5))], [Cut::Both, Cut::No]);
    let carries = |lab: &Lab, a: Endpoint, b: Endpoint| {
        lab.run(Side::A).link(a, b).is_some_and(|link| !link.cut_forward)
    };
    assert!(!carries(&lab, n(2), n(4)) && !carries(&lab, n(4), c(1)) && carries(&lab, n(1), n(2)));
    lab.toggle_link(n(1), n(3));
    assert_eq!(cut(&lab, n(1), n(3)), Cut::No);
    assert!(carries(&lab, n(2), n(4)) && carries(&lab, n(4), c(1)));
    // A link within a site that is cut stays cut.
    lab.act(Action::Cut(n(1), n(2)));
    lab.toggle_link(n(1), n(3));
    assert!(!carries(&lab, n(1), n(2)) && !carries(&lab, n(2), n(4)));
}

#[test]
fn a_site_is_lost_and_comes_back_as_one() {
    let mut lab = lab();
    let mut menu = |name: &str| {
        lab.open_menu(LONDON);
        press_item(&mut lab, name, 0);
        (up(&lab), script(&lab).len(), [n(1), n(3)].map(|other| cut(&lab, other, n(5))))
    };
    let whole = [Cut::No, Cut::No];
    assert_eq!(menu("lose-site"), (vec![true, true, false, false, true], 1, whole));
    assert_eq!(menu("bring-site-back"), (vec![true; 5], 2, whole));
    assert_eq!(menu("cut-site-off"), (vec![true; 5], 3, [Cut::No, Cut::Both]));
    assert_eq!(menu("rejoin-site"), (vec![true; 5], 4, whole));
}

/// This also holds for cities that are close together.
#[test]
fn site_cards_make_room_for_each_other() {
    let near = [("paris", 2), ("london", 2), ("frankfurt", 1)];
    let nine: Vec<(&str, usize)> = CITIES.iter().step_by(8).take(9).map(|city| (city.name, 4)).collect();
    for (cities, width, height) in
        [(&near[..], 390.0, 359.0), (&near, 880.0, 560.0), (&nine, 880.0, 560.0), (&nine, 390.0, 420.0)]
    {
        let mut lab = over(cities);
        lab.resize(Size { width, height });
        lab.maps[Side::A].fit(&lab.workspace);
        let cards: Vec<Rect> = lab.picture(Side::A).cards.iter().map(|card| card.ground).collect();
        assert_eq!(cards.len(), cities.len());
        for (place, card) in cards.iter().enumerate() {
            assert!(card.inside(lab.maps[Side::A].size()), "{card:?}");
            assert!(cards[..place].iter().all(|other| other.overlap(card) == 0.0), "{cities:?}: {cards:?}");
        }
    }
}

#[test]
fn a_link_that_is_cut_shows_on_its_cable() {
    let mut lab = lab();
    lab.open_menu(Target::Link(n(1), n(3)));
    press_item(&mut lab, "cut-one", 3);
    let cable = &lab.picture(Side::A).links[0];
    assert!(cable.is_partly_cut && cable.cut == Cut::No);
    assert_eq!(cable.label.as_ref().expect("it must be shown").1, "1 of 4 links cut");
    assert_eq!(lab.run(Side::A).cut_links().map(|link| (link.a, link.b)).collect::<Vec<_>>(), [(n(2), n(4))]);
    lab.open_menu(Target::Link(n(1), n(3)));
    press_item(&mut lab, "cut-back", 0);
    assert_eq!(cut(&lab, n(1), n(3)), Cut::Back);
}

#[test]
fn a_node_moves_to_another_site_and_shares_its_fate() {
    let mut lab = lab();
    lab.toggle_link(n(1), n(3));
    let mut carry = |one, to: &dyn Fn(&Lab) -> Point| {
        let (from, to) = (place(&lab, one), to(&lab));
        drag(&mut lab, Some(Target::Endpoint(one)), from, to);
        super::play_on(&mut lab, 1);
        (lab.run(Side::A).site_of(one), lab.run(Side::A).link(n(1), one).is_some_and(|link| link.cut_forward))
    };
    assert_eq!(carry(n(2), &|lab| place(lab, n(3))), (Some(SiteId(1)), true));
    let city = crate::state::run::projection::project(
        netsplit_scenario::model::cities::City::find("Delhi").expect("known").place,
    );
    // A node that moves to an empty site keeps its cut links, as a dragged site does.
    assert_eq!(carry(n(2), &|lab| lab.maps[Side::A].view().point(city)), (Some(SiteId(3)), true));
    assert_eq!(lab.run(Side::A).names.sites[3], "Delhi");
}

#[test]
fn realistic_delays_are_offered_with_the_regions_and_can_be_switched_off() {
    let mut lab = lab();
    let london_to_tokyo_ms = |lab: &Lab| lab.run(Side::A).link(n(3), n(5)).expect("there").floor.as_ms();
    let straight = london_to_tokyo_ms(&lab);
    for (name, factor) in [("realistic-cables", 1.7), ("straight-cables", 1.0)] {
        let item = lab.map(Side::A).cable_lengths();
        assert!(item.name == name && item.hint.contains("1.7 times"), "{item:?}");
        lab.run_command(Side::A, &item.command);
        super::play_on(&mut lab, 1);
        assert!((london_to_tokyo_ms(&lab) / straight - factor).abs() < 0.01, "{name}");
    }
}

#[test]
fn an_empty_site_is_hidden() {
    let mut lab = lab();
    for site in [0, 2] {
        lab.open_menu(Target::Site(SiteId(site)));
        press_item(&mut lab, "lose-site", 0);
    }
    [n(1), n(2), c(1)]
        .into_iter()
        .for_each(|one| lab.apply(|lab| lab.move_to(Side::A, Target::Endpoint(one), "London")));
    super::play_on(&mut lab, 1);
    assert_eq!(super::relocation::cards(&lab), ["London", "Tokyo"]);
    assert_eq!(up(&lab), [false, false, true, true, false]);
}

#[test]
fn inside_a_site_nodes_are_to_scale_and_have_their_own_links() {
    let mut lab = lab();
    lab.apply(|lab| lab.maps[Side::A].go_inside(&mut lab.workspace, Some(SiteId(1))));
    let stage = lab.picture(Side::A);
    assert_eq!((stage.nodes.len(), stage.clients.len(), stage.cards.len(), stage.map), (2, 1, 2, None));
    let (from, middle) =
        (lab.map(Side::A).point_of(n(4)), lab.maps[Side::A].view().point(lab.run(Side::A).place_of(n(4))));
    let to = Point::new(middle.x + 20.0 * lab.maps[Side::A].view().scale, middle.y);
    drag(&mut lab, Some(Target::Endpoint(n(4))), from, to);
    assert_eq!(lab.run(Side::A).link(n(3), n(4)).expect("there").distance_km, 20.0);
    lab.toggle_link(n(1), n(4));
    lab.apply(|lab| lab.maps[Side::A].go_inside(&mut lab.workspace, None));
    assert_eq!(lab.map(Side::A).cut_in(n(1), n(3)).count(), 2);
}

#[test]
fn names_change_nothing_else_and_bad_ones_are_refused() {
    let mut lab = lab();
    super::play_on(&mut lab, 500);
    let hash = lab.run(Side::A).session.hash();
    lab.apply(|lab| topology::rename(&mut lab.workspace, Side::A, Target::Endpoint(n(1)), " pg main "));
    lab.apply(|lab| topology::rename(&mut lab.workspace, Side::A, LONDON, "dc2"));
    lab.apply(|lab| topology::retitle(&mut lab.workspace, Side::A, "Last Friday"));
    for bad in ["", "n2", "<b>"] {
        lab.workspace.out.dismiss_all();
        lab.apply(|lab| topology::rename(&mut lab.workspace, Side::A, Target::Endpoint(c(1)), bad));
        assert_eq!(lab.workspace.out.notices().len(), 1, "{bad}");
    }
    super::settle(&mut lab);
    let opened = page(&lab.workspace.own_route().expect("short").print());
    let names = &opened.run(Side::A).names;
    assert_eq!([&names.nodes[0], &names.sites[1], &names.clients[0]], ["pg-main", "dc2", "c1"]);
    assert_eq!(
        (opened.run(Side::A).session.scenario().title.as_str(), opened.run(Side::A).session.hash()),
        ("Last Friday", hash)
    );
}

#[test]
fn nodes_without_sites_make_room_for_each_other() {
    let mut lab = super::lab();
    lab.act(Action::Move(n(2), netsplit_sim::setup::Position { x_km: 5, y_km: 0 }));
    assert!(place(&lab, n(1)).distance(place(&lab, n(2))) > 2.0 * crate::map::picture::NODE_RADIUS);
}

#[test]
fn a_link_has_its_own_speed() {
    let (abroad, mut other) = (lab(), super::lab());
    assert!(abroad.workspace.clock.speed > other.workspace.clock.speed);
    other.choose_speed(0);
    other.apply(|other| other.open_address(&abroad.workspace.own_route().expect("short").print(), None));
    assert_eq!(other.workspace.clock.speed, abroad.workspace.clock.speed);
}

#[test]
fn on_a_phone_a_drag_to_india_leaves_the_other_cards_and_the_corner_alone() {
    let size = Size { width: 390.0, height: 325.0 };
    let mut lab = crate::design::setup::headline::tests::begun(crate::state::examples::WELCOME, 8_000);
    lab.resize(size);
    lab.maps[Side::A].fit(&lab.workspace);
    let ashburn = place(&lab, n(1));
    let delhi = CITIES.iter().find(|city| city.name == "Delhi").expect("it is a city").site().place;
    assert!(lab.act(Action::Site(SiteId(2), netsplit_sim::sites::SiteAction::Move(delhi))));
    super::play_on(&mut lab, 2_000);
    assert!(place(&lab, n(1)).distance(ashburn) < 45.0, "{ashburn:?} became {:?}", place(&lab, n(1)));
    let corner = Rect::around(Point::new(size.width, size.height), 160.0, 30.0);
    assert_eq!(lab.map(Side::A).footprint(c(3)).overlap(&corner), 0.0);
    let links = lab.picture(Side::A).links;
    let label = links.iter().find_map(|link| link.limit.as_ref()?.area).expect("a round trip limits writes");
    assert!(links.iter().all(|link| link.limit.is_some() || !link.curve.meets(&label)), "{links:?}");
}

#[test]
fn on_a_phone_every_cable_has_room_for_a_finger() {
    let mut lab = lab();
    lab.resize(Size { width: 390.0, height: 390.0 });
    for cable in lab.picture(Side::A).links {
        assert!(cable.curve.from.distance(cable.curve.to) >= 43.0, "{cable:?}");
    }
}
