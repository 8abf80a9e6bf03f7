//! Tests the ring's layout on real runs, at the sizes of a laptop, a phone and a comparison.

use super::*;
use crate::Pointed;
use crate::health::{Condition, ShardHealth};
use crate::moves::tests::{JOIN, Played, RING};

const SIZES: [(f64, f64); 3] = [(560.0, 420.0), (390.0, 304.0), (250.0, 250.0)];

fn laid_out(run: &Played, health: &Health, focus: Focus<'_>, (width, height): (f64, f64)) -> Option<Ring> {
    let shards = Shards::of(&run.frame, Pointed::default())?;
    Ring::new(Source { shards: &shards, moves: &run.moves, health, names: &run.names, focus }, width, height)
}

fn ring(run: &Played, focus: Focus<'_>) -> Ring {
    laid_out(run, &Health::default(), focus, SIZES[0]).expect("the scheme has a ring")
}

fn texts_of(ring: &Ring) -> Vec<&str> {
    ring.labels.iter().map(|label| label.text.as_str()).collect()
}

fn arc_at(ring: &Ring, position: f64) -> &Arc {
    let covers =
        |arc: &&Arc| [-1.0, 0.0, 1.0].iter().any(|turns| (arc.from..=arc.to).contains(&(position + turns)));
    ring.arcs.iter().find(covers).expect("the arcs cover the ring")
}

#[test]
#[ignore = "slow"]
fn at_every_size_the_arcs_cover_the_ring_and_each_key_is_on_an_arc_of_its_node() {
    for (nodes, virtual_nodes, keys) in
        [(2, 1, 5), (4, 1, 24), (5, 2, 24), (4, 4, 24), (5, 4, 60), (4, 12, 24), (9, 4, 60), (32, 256, 1_000)]
    {
        let partitioning = format!(r#"scheme = "ring", replicas = 1, virtual_nodes = {virtual_nodes}"#);
        let mut run = Played::new(nodes, keys, &partitioning, &JOIN.replace("n4", &format!("n{nodes}")));
        for (ms, size) in [0, 400].into_iter().flat_map(|ms| SIZES.map(|size| (ms, size))) {
            let ring =
                laid_out(run.until(ms), &Health::default(), Focus::default(), size).expect("it has one");
            let case = format!("{nodes} nodes with {virtual_nodes} points at {ms} ms in {size:?}");
            let length: f64 = ring.arcs.iter().map(|arc| arc.to - arc.from).sum();
            assert!((length - 1.0).abs() < 1e-9 && ring.arcs.iter().all(|arc| arc.from <= arc.to), "{case}");
            for (dot, key) in ring.keys.iter().zip(&run.moves.keys) {
                let arc = arc_at(&ring, dot.position);
                let previous = arc.previous.map_or(arc.owner, |(node, _)| node);
                assert_eq!((previous, arc.owner), (key.from, key.to), "{case}");
            }
            for (index, label) in ring.labels.iter().enumerate() {
                assert!(
                    label.size >= 14.0 && !ring.labels[..index].iter().any(|other| other.overlaps(label)),
                    "{case}"
                );
            }
            let centres: Vec<Point> = ring.points.iter().map(|point| ring.at(point.position, 0.0)).collect();
            for (index, centre) in centres.iter().enumerate() {
                let is_clear =
                    |disc| centres[..index].iter().all(|other| other.distance(*centre) >= 2.0 * disc);
                assert!(ring.disc.is_none_or(is_clear), "{case}");
            }
        }
    }
}

#[test]
fn a_join_labels_its_arcs_and_recolours_each_key_once_it_has_been_copied() {
    let mut run = Played::new(4, 24, RING, JOIN);
    let during = ring(run.until(330), Focus::default());
    let counts = during.labels.iter().filter(|label| label.class == "strong" && label.text.contains(" key"));
    assert_eq!(
        counts.filter_map(|label| label.text.split(' ').next()?.parse::<usize>().ok()).sum::<usize>(),
        6
    );
    assert!(
        ["hash 0", "from n3", "4 points on the ring."].iter().all(|text| texts_of(&during).contains(text)),
        "{:?}",
        texts_of(&during)
    );
    let on_n4 =
        |ring: &Ring| ring.keys.iter().filter(|dot| dot.colour == Some(node_colour(NodeId(3)))).count();
    assert!(on_n4(&during) < 6 && !during.transfers.is_empty());
    let after = ring(run.until(2_000), Focus::default());
    assert!(on_n4(&after) == 6 && after.transfers.is_empty());
}

#[test]
fn at_every_size_a_legend_explains_the_arcs_that_move() {
    let legend = |ring: &Ring| -> Vec<(String, bool)> {
        ring.labels.iter().filter_map(|label| Some((label.text.clone(), label.swatch?.is_previous))).collect()
    };
    let mut run = Played::new(4, 24, RING, JOIN);
    assert_eq!(legend(&ring(run.until(0), Focus::default())), []);
    for size in SIZES {
        let ring =
            laid_out(run.until(2_000), &Health::default(), Focus::default(), size).expect("it has one");
        assert_eq!(
            legend(&ring),
            [("new owner".to_owned(), false), ("old owner".to_owned(), true)],
            "{size:?}"
        );
    }
}

#[test]
fn if_any_moved_key_is_named_the_others_are_named_or_counted() {
    for (nodes, keys) in [(4, 24), (5, 24), (5, 40), (5, 60), (4, 200)] {
        let mut run = Played::new(nodes, keys, RING, &JOIN.replace("n4", &format!("n{nodes}")));
        for size in SIZES.into_iter().chain([(570.0, 380.0)]) {
            let ring =
                laid_out(run.until(2_000), &Health::default(), Focus::default(), size).expect("it has one");
            let (texts, case) = (texts_of(&ring), format!("{keys} keys on {nodes} nodes in {size:?}"));
            let moved: Vec<String> =
                ring.keys.iter().filter(|dot| dot.moves).map(|dot| format!("k{}", dot.key.0 + 1)).collect();
            let named: Vec<&str> =
                texts.iter().filter(|text| text.starts_with('k')).flat_map(|text| text.split(", ")).collect();
            let more = |text: &&str| text.strip_prefix('+')?.strip_suffix(" more")?.parse::<usize>().ok();
            let counted: usize = texts.iter().filter_map(more).sum();
            assert!(named.iter().all(|name| moved.iter().any(|key| key == name)), "{case}: {texts:?}");
            let is_laptop = size.0 > 500.0;
            if is_laptop || !named.is_empty() {
                assert_eq!(named.len() + counted, moved.len(), "{case}: {texts:?}");
            }
        }
    }
}

#[test]
fn a_node_that_has_left_keeps_an_outline_and_its_arc_names_the_heir() {
    let leave = r#"{ at_ms = 300, action = "leave", node = "n2" }"#;
    let mut run = Played::new(5, 24, r#"scheme = "ring", replicas = 1, virtual_nodes = 1"#, leave);
    let ring = ring(run.until(2_000), Focus::default());
    let gone: Vec<&str> =
        ring.points.iter().filter(|point| point.has_left).map(|point| point.name.as_str()).collect();
    assert_eq!(gone, ["n2"]);
    assert!(texts_of(&ring).windows(2).any(|lines| lines == ["6 keys", "to n1"]), "{:?}", texts_of(&ring));
}

#[test]
fn a_key_can_be_hit_and_stepped_to_and_then_names_its_replicas() {
    let run = Played::new(4, 24, r#"scheme = "ring", replicas = 2, virtual_nodes = 4"#, "");
    let (mut key, mut positions) = (None, Vec::new());
    for _ in 0..24 {
        key = ring(&run, Focus { key, ..Focus::default() }).next_key(true);
        let (key, ring) = (key.expect("there are keys"), ring(&run, Focus { key, ..Focus::default() }));
        let dot = &ring.keys[key.0 as usize];
        assert_eq!(ring.hit(dot.at), Some(Hit::Key(key)));
        let shards = Shards::of(&run.frame, Pointed::default()).expect("it is sharded");
        let members = &shards.map.owner(key).expect("it has a shard").members;
        let holders = format!("on {}, {}", run.names.node(members[0]), run.names.node(members[1]));
        assert!(
            ring.spoken_key.starts_with(&format!("k{}, hash at ", key.0 + 1))
                && ring.spoken_key.ends_with(&holders)
        );
        assert_eq!(
            ring.points.iter().filter(|point| point.is_lit && members.contains(&point.node)).count(),
            2
        );
        positions.push(dot.position);
    }
    assert!(positions.is_sorted());
    let last = ring(&run, Focus { key, ..Focus::default() });
    assert_eq!(last.next_key(true), ring(&run, Focus::default()).next_key(true), "it wraps around");
    assert_eq!(last.hit(last.at(last.points[0].position, 0.0)), Some(Hit::Node(last.points[0].node)));
    assert_eq!(last.hit(last.centre), None);
}

#[test]
fn all_arcs_of_a_crashed_node_are_unavailable_even_without_keys() {
    let mut run = Played::new(4, 6, RING, r#"{ at_ms = 300, action = "crash", node = "n2" }"#);
    run.until(400);
    let shards = Shards::of(&run.frame, Pointed::default()).expect("it is sharded");
    let mut health = Health::default();
    for shard in &shards.map.shards {
        let condition =
            if shard.members == [NodeId(1)] { Condition::Unavailable } else { Condition::Working };
        health.shards.push(ShardHealth { condition, ..ShardHealth::default() });
    }
    let ring = laid_out(&run, &health, Focus::default(), SIZES[0]).expect("it has one");
    assert!(ring.arcs.iter().any(|arc| arc.keys == 0 && arc.owner == NodeId(1)));
    assert!(
        ring.arcs.iter().all(|arc| (arc.condition == Condition::Unavailable) == (arc.owner == NodeId(1)))
    );
    assert!(texts_of(&ring).windows(2).any(|lines| lines == ["n2", "crashed"]));
}

#[test]
fn a_full_ring_has_ticks_and_counts_and_colours_only_the_selected_node() {
    let run = Played::new(10, 1_000, RING, "");
    let ring = ring(&run, Focus { node: Some(NodeId(2)), ..Focus::default() });
    assert!(ring.disc.is_none() && ring.keys.iter().all(|dot| !dot.is_drawn));
    assert!(ring.arcs.iter().all(|arc| arc.colour.is_some() == (arc.owner == NodeId(2))));
    let most = ring.arcs.iter().map(|arc| arc.keys).max().expect("it has arcs");
    assert!(texts_of(&ring).contains(&most.to_string().as_str()));
}

#[test]
fn the_rule_admits_exceptions_and_modulo_has_no_ring() {
    let bounded =
        Played::new(4, 24, r#"scheme = "bounded", replicas = 1, virtual_nodes = 4, load = 100"#, "");
    assert!(ring(&bounded, Focus::default()).spoken.contains("usually"));
    assert!(!ring(&Played::new(4, 24, RING, ""), Focus::default()).spoken.contains("usually"));
    let modulo = Played::new(4, 24, r#"scheme = "modulo""#, "");
    assert_eq!(laid_out(&modulo, &Health::default(), Focus::default(), SIZES[0]), None);
}

#[test]
fn a_long_name_keeps_its_number() {
    assert_eq!(
        ["n7", "n32", "cache-12", "tokyo", "ü-ber1"].map(short_name),
        ["n7", "n32", "c12", "tok", "ü-1"]
    );
}
