//! Tests the pictures of shards on the book's scenes.

use std::path::Path;

use netsplit_geometry::Rect;
use netsplit_protocols::partitioning::hash;
use netsplit_scenario::format::toml_tree;
use netsplit_sim::time::Time;

use super::*;
use crate::scene::read;
use crate::slider::setup::Setup;
use crate::theatre::bundle::all_drawings;

const PHONE: (f64, f64) = (336.0, 158.0);
const LOOKS: u64 = 60;

/// Plays the loop of every stop, and passes the stop's name and its picture to `look` along the way.
fn watch(file: &str, look: &mut dyn FnMut(&str, &ShardsPicture)) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("../../../static/chapters/{file}.toml"));
    let tree = toml_tree::read(&std::fs::read_to_string(path).unwrap()).unwrap();
    let scene = read::scene("scene.toml", &tree, &all_drawings()).unwrap();
    for round in Setup::read(&scene).unwrap().rounds {
        for (index, stop) in round.stops.iter().enumerate() {
            let mut session = Session::new(round.scenario(&scene, index, 0).unwrap()).unwrap();
            let (mut picture, mut frame) =
                (ShardsPicture::new(round.shards.as_ref().unwrap()), Frame::default());
            let (from, to) = (round.shown.from.0, round.shown.to.0);
            for step in 0..=LOOKS {
                session.advance(Time(from + (to - from) * step / LOOKS), u64::MAX);
                session.frame(&mut frame);
                picture.update(&mut session, &frame);
                look(&stop.name, &picture);
            }
        }
    }
}

/// The bar and the ring have their own tests.
fn assert_legible(layout: Layout, (width, height): (f64, f64), place: &str) {
    assert!(!layout.tiles.is_empty() || !layout.boxes.is_empty(), "{place}");
    let mut labels = layout.labels;
    for PlacedTile { x, y, tile, .. } in layout.tiles {
        assert!(x + tile.shape.width < width + 0.1 && y + tile.shape.height < height + 0.1, "{place}");
        let shift = |area: Rect| Rect { x: area.x + x, y: area.y + y, ..area };
        labels.extend(tile.labels.into_iter().map(|label| Label { area: shift(label.area), ..label }));
    }
    for (index, Label { text, size, area, .. }) in labels.iter().enumerate() {
        assert!(*size >= 11.0 && !text.ends_with('…'), "{place}: {text}");
        for other in labels[..index].iter().map(|label| label.area) {
            let is_beside = area.x >= other.right() || other.x >= area.right();
            assert!(is_beside || area.y >= other.bottom() || other.y >= area.bottom(), "{place}: {text}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn every_label_is_whole_and_apart_from_the_others() {
    for file in [
        "1/range-and-hash-sharding",
        "1/leaky-abstractions",
        "5/consistent-hashing",
        "5/hot-shards",
        "5/moving-a-shard-under-load",
    ] {
        watch(file, &mut |stop, picture| {
            for size in [PHONE, (366.0, 190.0), (366.0, 238.0), (678.0, 398.0)] {
                assert_legible(picture.layout(size), size, &format!("{file}, {stop}, {size:?}"));
            }
        });
    }
}

#[test]
fn each_key_shows_its_real_hash_and_leads_to_the_node_of_its_remainder() {
    watch("1/range-and-hash-sharding", &mut |stop, picture| {
        let layout = picture.layout(PHONE);
        assert_eq!(layout.keys.len(), 12);
        let asked = layout.tiles.iter().filter(|placed| placed.tile.is_lit).count();
        assert_eq!(asked, if stop == "hash" { 3 } else { 1 });
        for (cell, key) in layout.keys.iter().zip(0..).filter(|_| stop == "hash") {
            let inside = layout.labels.iter().filter(|label| cell.area.contains(label.area.x, label.area.y));
            let numbers: Vec<u64> = inside.filter_map(|label| label.text.parse().ok()).collect();
            assert_eq!(numbers, [hash::of_tag(key) % 100, hash::of_tag(key) % 4]);
            let owner = &layout.tiles[numbers[1] as usize];
            assert_eq!(cell.target, Some((owner.x + owner.tile.shape.width / 2.0, owner.y)));
        }
    });
}

#[test]
fn a_move_shows_its_phases_in_order() {
    let mut phases = Vec::new();
    watch("5/moving-a-shard-under-load", &mut |stop, picture| {
        if stop == "half" {
            phases.push(picture.layout(PHONE).labels[0].text[..7].to_owned());
        }
    });
    phases.dedup();
    assert_eq!(phases, ["Before ", "1. Copy", "2. Hand", "3. Done"]);
}

#[test]
fn the_worked_key_is_the_same_before_and_after_the_join() {
    let mut lines = Vec::new();
    watch("5/consistent-hashing", &mut |_, picture| {
        lines.extend(
            picture
                .layout(PHONE)
                .labels
                .into_iter()
                .map(|label| label.text)
                .filter(|text| text.contains(" mod ")),
        );
    });
    lines.sort();
    lines.dedup();
    assert!(
        matches!(&lines[..], [before, after] if before.contains("mod 3 = 0") && after.contains("mod 4")),
        "{lines:?}"
    );
}

#[test]
fn a_join_renumbers_no_server_so_a_key_moves_only_if_its_remainder_changes() {
    let (mut heads, mut moved) = (Vec::new(), 0);
    watch("5/consistent-hashing", &mut |_, picture| {
        if !picture.is_modulo {
            // The picture of remainders takes the ring's colours from this list.
            assert_eq!(picture.names.nodes, picture.options.colours);
            return;
        }
        let layout = picture.layout(PHONE);
        assert!(layout.tiles.is_empty(), "the keys fit on the cards throughout the move");
        let texts = layout.labels.into_iter().map(|label| label.text);
        heads.extend(texts.filter(|text| text.get(1..3) == Some(": ")));
        moved = picture.moves.keys.iter().filter(|key| key.shown_on() != key.from).count();
    });
    heads.sort();
    heads.dedup();
    assert_eq!(heads, ["0: London", "1: Cairo", "2: Tokyo", "3: Rio"]);
    assert_eq!(moved, (0..24).map(hash::of_tag).filter(|hash| hash % 3 != hash % 4).count());
}
