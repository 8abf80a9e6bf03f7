//! A user who goes from the scenes page to the lab finds the same shops, people, colours and seat there.

use crate::map::layout::detail::CLIENT_LINES;
use std::rc::Rc;

use netsplit_content::player::bundle;
use netsplit_content::scene::{Stage, display_name, pack};
use netsplit_content::theatre::recording::Reply;
use netsplit_content::{Player, Press, Scene};
use netsplit_scenario::format::tree;
use netsplit_sim::ids::Key;

use crate::shell::tests::driver::Driver;
use crate::shell::tests::packed_scenes;
use crate::state::geometry::Size;
use crate::state::run::side::Side;
use crate::{Lab, Preferences};

/// The size of the map on a desktop and on a phone.
const SIZES: [Size; 2] = [Size { width: 880.0, height: 560.0 }, Size { width: 390.0, height: 359.0 }];

/// Plays a scene to its end, and leaves it for the lab after every beat.
fn ways_into_the_lab(scene: &Rc<Scene>, mut go: impl FnMut(&Player)) {
    let mut player = Player::new(Rc::clone(scene), &bundle::COURSE);
    for _ in 0..100 {
        for _ in 0..3_000 {
            if player.tick(0.1).is_none() {
                break;
            }
        }
        go(&player);
        if player.is_over() {
            return;
        }
        player.press(player.next_press().unwrap_or(Press::Go));
    }
    panic!("{} does not end", scene.slug);
}

/// Including those that a knob or a beat adds, and the places that a shop is dragged to.
fn shops(scene: &Scene) -> Vec<String> {
    let options = scene.knobs.iter().flat_map(|knob| &knob.options).map(|option| &option.change);
    let changes = options.chain(scene.beats.iter().map(|beat| &beat.change)).flatten();
    let lists = changes.chain([&scene.run]).filter_map(|run| match tree::field(run, "nodes")? {
        tree::Value::List(nodes) => Some(nodes),
        _ => None,
    });
    let named = lists.flatten().filter_map(|node| tree::text_field(node, "name")).map(display_name);
    let dragged = scene.beats.iter().flat_map(|beat| &beat.drag).map(|place| place.say.clone());
    named.chain(dragged).collect()
}

#[test]
#[ignore = "slow"]
fn a_scene_keeps_its_shops_and_people_in_the_lab() {
    let scenes = pack::unpack(&packed_scenes(Stage::Theatre), &bundle::all_drawings());
    let scenes = scenes.expect("what was packed").into_iter().filter(|scene| !scene.beats.is_empty());
    let mut opened = 0;
    for scene in scenes.map(Rc::new) {
        let people: Vec<String> = scene.people.iter().map(|person| display_name(&person.name)).collect();
        let shops = shops(&scene);
        ways_into_the_lab(&scene, |player| {
            let link = player.link().expect("short enough");
            let mut lab = Lab::new("", &format!("#/lab/{link}"), &Preferences::default());
            while lab.clock().rebuilding {
                lab.tick(20.0, &mut || true);
            }
            opened += 1;
            let place = format!("{} at {:?}", scene.slug, player.sentence());
            let told = player.recording().snapshots.last().into_iter().flat_map(|shot| &shot.people);
            let sold: Vec<Key> = told
                .filter_map(|one| if let Reply::Yours(seat) = one.told { Some(Key(seat)) } else { None })
                .collect();
            let shown = lab.workspace.watched();
            assert!(sold.is_empty() || sold.contains(&shown), "{place}: {shown:?} is shown, not {sold:?}");
            for size in SIZES {
                lab.resize(size);
                let stage = lab.picture(Side::A);
                assert_eq!(
                    stage.clients.iter().map(|one| &one.endpoint.name).collect::<Vec<_>>(),
                    people.iter().collect::<Vec<_>>()
                );
                for node in &stage.nodes {
                    let name = &node.endpoint.name;
                    assert!(shops.contains(name), "{place}: {name}");
                }
                let map = lab.map(Side::A);
                if map.is_tiled() {
                    // Tiles and labels are rectangles, and may be stacked closely.
                    let clients = stage.clients.iter().map(|one| one.client.into());
                    let all = stage.nodes.iter().map(|one| one.node.into()).chain(clients);
                    let areas: Vec<_> = all.map(|one| map.tile_area(one).expect("it has an area")).collect();
                    for (number, area) in areas.iter().enumerate() {
                        assert!(
                            areas[..number].iter().all(|other| other.overlap(area) <= 0.0),
                            "{place}, {size:?}"
                        );
                    }
                    continue;
                }
                // In a crowd, clients are closer together, but still clear of the nodes.
                let is_crowd = stage.nodes.len() + stage.clients.len() > 12;
                let apart = if is_crowd { 40.0 } else { CLIENT_LINES.0 + CLIENT_LINES.1 - 0.5 };
                for (number, person) in stage.clients.iter().enumerate() {
                    let at = person.endpoint.at;
                    let nodes = stage.nodes.iter().map(|node| node.endpoint.at);
                    let others = stage.clients[..number].iter().map(|other| other.endpoint.at);
                    let nearest =
                        nodes.chain(others).map(|other| other.distance(at)).fold(f64::MAX, f64::min);
                    assert!(
                        nearest >= apart,
                        "{place}, {size:?}: {} is {nearest:.0} px from another",
                        person.endpoint.name
                    );
                }
            }
        });
    }
    assert!(opened > 80, "{opened}");
}
