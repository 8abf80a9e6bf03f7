//! Tests that every form of tile keeps its parts apart, and what it drops first.

use netsplit_sim::ids::Key;

use super::*;

fn replica(index: usize, role: Role, has_many_shards: bool) -> Replica {
    let letter = char::from(b'A' + (index % 26) as u8);
    let mut colour = Colour::nth(index);
    colour.is_muted = has_many_shards;
    Replica {
        label: if has_many_shards { format!("B{letter}") } else { letter.to_string() },
        colour,
        key: Key(index as u32),
        role,
        can_serve: true,
        obstacle: "",
        copied: None,
        is_new_leader: false,
        is_lit: false,
        is_dimmed: false,
    }
}

/// A working node that leads every third of its replicas.
fn node(replicas: usize, has_many_shards: bool) -> Content {
    let role = |index: usize| if index.is_multiple_of(3) { Role::Leader } else { Role::Follower };
    Content {
        name: "n1".to_owned(),
        mark: Some(Mark::Working),
        replicas: (0..replicas).map(|index| replica(index, role(index), has_many_shards)).collect(),
        load: NodeLoad { busy: Some(0.5), served: 125.0, ..NodeLoad::default() },
        ..Content::default()
    }
}

fn full(content: &Content) -> Tile {
    Tile::new(Shape { height: 128.0, ..Shape::new(Form::Full, 112.0) }, content)
}

fn words(tile: &Tile) -> Vec<&str> {
    tile.labels.iter().map(|label| label.text.as_str()).collect()
}

fn letters(tile: &Tile) -> String {
    tile.chips.iter().map(|chip| chip.letter.text.as_str()).collect()
}

fn overlap(a: Rect, b: Rect) -> bool {
    a.right().min(b.right()) - a.x.max(b.x) > 0.1 && a.bottom().min(b.bottom()) - a.y.max(b.y) > 0.1
}

#[test]
fn the_parts_of_a_tile_never_overlap() {
    let widths: [(Form, &[f64]); 6] = [
        (Form::Wide, &[84.0, 110.0, 164.0, 178.0]),
        (Form::Keys, &[150.0, 230.0]),
        (Form::Full, &[82.0, 96.0, 112.0, 134.0, 176.0]),
        (Form::Short, &[100.0, 115.0, 176.0]),
        (Form::Line, &[100.0, 150.0, 190.0, 220.0]),
        (Form::Square, &[44.0]),
    ];
    let changes: [fn(&mut Content); 11] = [
        |_| {},
        |node| node.name.clear(),
        |node| node.is_selected = true,
        |node| node.name = "a-node-with-a-very-long-name".to_owned(),
        |node| {
            (node.status, node.mark, node.state) = (Status::Down, Some(Mark::Crashed), "crashed".to_owned());
        },
        |node| (node.mark, node.state) = (Some(Mark::AtRisk), "1,200 writes behind".to_owned()),
        |node| node.replicas.iter_mut().step_by(2).for_each(|replica| replica.obstacle = "no majority"),
        |node| node.replicas.iter_mut().rev().take(1).for_each(|replica| replica.is_new_leader = true),
        |node| node.replicas.iter_mut().for_each(|replica| replica.is_lit = true),
        |node| (node.load.busy, node.load.refused, node.load.served) = (Some(1.0), 12_000.0, 25_000.0),
        |node| node.keys = Some(NodeKeys { label: "joining: 120 keys".to_owned(), ..NodeKeys::default() }),
    ];
    let shapes =
        widths.iter().flat_map(|(form, widths)| widths.iter().flat_map(|width| Shape::all(*form, *width)));
    for shape in shapes {
        for (count, has_many_shards) in (0..=12).map(|count| (count, false)).chain([(3, true), (100, true)]) {
            for (change, aspect) in
                changes.iter().flat_map(|one| [None, Some(1.0), Some(4.0)].map(|aspect| (one, aspect)))
            {
                let mut content = node(count, has_many_shards);
                content.value = aspect
                    .zip(content.replicas.last())
                    .map(|(aspect, last)| ValueRoom { shard: last.label.clone(), aspect });
                change(&mut content);
                let tile = Tile::new(shape, &content);
                let mut parts: Vec<Rect> = tile.labels.iter().map(|label| label.area).collect();
                parts.extend(tile.chips.iter().map(|chip| chip.area));
                parts.extend(tile.flag.iter().map(|flag| flag.area).chain(tile.load_bar));
                parts.extend(tile.mark.map(|(_, area)| area));
                parts.extend(tile.value);
                assert_eq!(
                    tile.value.is_some_and(|area| area.width >= 18.0),
                    content.value.is_some(),
                    "{tile:?}"
                );
                let whole = Rect::new(0.0, 0.0, shape.width, shape.height);
                for (index, part) in parts.iter().enumerate() {
                    assert!(
                        whole.contains(part.x, part.y) && whole.contains(part.right(), part.bottom()),
                        "{tile:?}"
                    );
                    assert!(
                        !parts[..index].iter().any(|other| overlap(*other, *part)),
                        "{part:?} in {tile:?}"
                    );
                }
                assert!(tile.labels.iter().all(|label| label.size >= 12.0), "{tile:?}");
                assert!(tile.chips.iter().all(|chip| chip.letter.text == chip.replica.label), "{tile:?}");
            }
        }
    }
}

#[test]
fn a_tile_has_a_large_chip_for_the_shard_that_it_leads_and_names_the_others() {
    let mut content = node(3, false);
    let tile = full(&content);
    assert_eq!(words(&tile), ["n1", "also copies"]);
    let [b, c, a] = &tile.chips[..] else { panic!("{tile:?}") };
    assert!(b.is_bare && c.is_bare && !a.is_bare && a.area.width > 50.0, "{tile:?}");
    assert_eq!(tile.chip_at(c.area.centre().x, c.area.centre().y), Some(c));

    content.replicas[0].role = Role::Follower;
    assert_eq!((words(&full(&content)), letters(&full(&content)).as_str()), (vec!["n1", "copies"], "ABC"));
    content.status = Status::Down;
    assert!(full(&content).chips.iter().all(|chip| !chip.is_bare), "a crash shows everything that is lost");
}

#[test]
fn more_than_three_shards_are_counted_until_the_node_is_selected() {
    let mut content = node(12, false);
    let tile = full(&content);
    assert_eq!((words(&tile), tile.chips.len()), (vec!["n1", "copies 8 more", "4 shards"], 0));
    content.replicas[4].obstacle = "no leader";
    assert_eq!(letters(&full(&content)), "E");
    content.is_selected = true;
    assert_eq!(letters(&full(&content)), "ABCDEFGHIJKL");
}

#[test]
fn with_many_shards_a_tile_counts_them_and_has_a_chip_for_the_selected_one() {
    let mut content = node(3, true);
    let tile = full(&content);
    assert_eq!((letters(&tile).as_str(), words(&tile)), ("", vec!["n1", "copies 2 more", "1 shard"]));
    content.replicas[1].is_lit = true;
    assert_eq!(letters(&full(&content)), "BB");
    assert_eq!(letters(&Tile::new(Shape::new(Form::Square, 44.0), &content)), "BB");
}

#[test]
fn a_node_at_its_limit_has_a_labelled_bar_and_no_tick() {
    for (busy, refused, has_tick) in [(0.94, 0.0, true), (0.95, 0.0, false), (0.6, 3.0, false)] {
        let mut content = node(1, false);
        (content.load.busy, content.load.refused) = (Some(busy), refused);
        assert_eq!((full(&content).mark.is_some(), full(&content).is_overloaded), (has_tick, !has_tick));
        for (form, width) in [
            (Form::Wide, 84.0),
            (Form::Full, 82.0),
            (Form::Short, 100.0),
            (Form::Line, 110.0),
            (Form::Square, 44.0),
        ] {
            let bar = Tile::new(Shape::new(form, width), &content).load_bar;
            assert!(bar.is_some_and(|bar| bar.height >= crate::load::LABELLED_BAR), "{form:?}");
        }
    }
}

#[test]
fn an_obstacle_is_attached_to_its_chip_and_takes_the_tick_away() {
    let mut content = node(2, false);
    content.replicas[1].obstacle = "no leader";
    let tile = full(&content);
    let flag = tile.flag.as_ref().expect("it has a flag");
    assert_eq!((flag.label.text.as_str(), flag.is_failure), ("no leader", true));
    assert_eq!(flag.stems, [(tile.chips[1].area.centre().x, tile.chips[1].area.bottom())]);
    assert_eq!(tile.mark.map(|(mark, _)| mark), Some(Mark::AtRisk));
}

#[test]
fn the_controller_is_marked_only_on_a_selected_or_failed_node() {
    let content = Content { controller: Some(ControllerRole::Leader), ..node(2, false) };
    let selected = Content { is_selected: true, ..content.clone() };
    let crashed = Content { status: Status::Down, ..content.clone() };
    assert_eq!([content, selected, crashed].map(|one| full(&one).controller.is_some()), [false, true, true]);
}
