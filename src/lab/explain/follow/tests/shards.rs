//! Tests of following a request or a query through the shards.

use netsplit_sim::action::Reshape;
use netsplit_sim::history::{Many, Outcome};

use super::*;
use crate::design::setup::headline::tests::begun;
use crate::explain::follow::shards::is_offered;
use crate::map::picture::tiles::role_in_request;
use crate::state::views::Kind;

const PRIMARY_BACKUP: &str = r#"name = "primary-backup", acks = 1"#;

/// Sixty keys in ranges, with three replicas each.
fn sharded(protocol: &str, pace: &str, nodes: usize) -> Lab {
    let partitioning = r#"partitioning = { scheme = "range", replicas = 3"#;
    cities(&format!("{protocol} }}\nkeys = 60\n{partitioning}"), pace, nodes)
}

fn press_button(lab: &mut Lab) {
    lab.dispatch(To::A, &|lab, _| lab.follow_through_shards());
    draw(lab);
}

fn ask_from_menu(lab: &mut Lab, name: &str) {
    let ada = Target::Endpoint(ADA.into());
    lab.apply(|lab| lab.maps[Side::A].open_menu(&mut lab.workspace, ada));
    let menu = lab.map(Side::A).menu_of(ada).expect("a menu");
    let item = menu.items[..3].iter().find(|item| item.name == name).expect("the queries come first");
    lab.dispatch(To::A, &|lab, side| lab.run_command(side, &item.command));
    draw(lab);
}

fn title(lab: &Lab) -> String {
    lab.band_feedback(Side::A).unwrap_or_default().title
}

fn waterfall(lab: &Lab) -> Waterfall {
    Waterfall::of(lab.run(Side::A), trace(lab), lab.follow().route())
}

fn steps(lab: &Lab) -> usize {
    lab.run(Side::A).session.scenario().script.len()
}

#[test]
fn the_button_follows_a_recent_write_and_highlights_its_key_shard_and_nodes() {
    let mut lab = sharded(PRIMARY_BACKUP, BUSY, 9);
    assert!(is_offered(lab.run(Side::A)));
    press_button(&mut lab);
    let (run, operation) = (lab.run(Side::A), trace(&lab).operation);
    assert_eq!((operation.call.kind(), steps(&lab)), (CallKind::Write, 0));
    let shards = run.shards().expect("it is sharded");
    let holder = shards.holder(operation.call.key()).expect("a shard");
    assert_eq!(
        (lab.workspace.views.lit_shards(run), lab.workspace.views.marked_keys(run)),
        (Some(&[holder.place][..]), &[operation.call.key()][..])
    );
    let key = crate::describe::key(operation.call.key());
    assert!(title(&lab).contains(&format!("writes {key} → shard {} → ", holder.label)), "{}", title(&lab));
    let dimmed = lab.picture(Side::A).dimmed;
    for node in (0..9).map(NodeId) {
        let expected = match holder.shard.members.iter().position(|member| *member == node) {
            Some(0) => Some("leader"),
            Some(_) => Some("follower"),
            None => (operation.node == Some(node)).then_some("forwards"),
        };
        assert_eq!(
            (role_in_request(lab.map(Side::A), node), dimmed.contains(&node.into())),
            (expected, expected.is_none())
        );
    }
    lab.apply(|lab| lab.workspace.close_explanation());
    assert_eq!((lab.workspace.views.lit_shards(lab.run(Side::A)), title(&lab).as_str()), (None, ""));
    lab.act(Action::Crash(NodeId(2)));
    play_on(&mut lab, 100);
    assert!(!is_offered(lab.run(Side::A)));
}

#[test]
fn in_the_example_of_queries_the_button_follows_one_that_finds_values() {
    for ms in [20, 500, 3_000] {
        let mut lab = begun("query-all-shards", ms);
        press_button(&mut lab);
        assert!(title(&lab).starts_with("60 keys from 4 shards"), "{ms}: {}", title(&lab));
        let query = trace(&lab).operation.query;
        let parts = operations(&lab).iter().filter(|one| one.query == query);
        assert_eq!(parts.filter(|one| matches!(one.outcome, Outcome::Read(Some(_)))).count(), 8, "{ms}");
    }
}

#[test]
fn the_button_sends_a_request_for_the_selection_unless_there_is_a_recent_one() {
    let mut lab = sharded(PRIMARY_BACKUP, SILENT, 9);
    // The keys 30 and 31 are in the same shard.
    for (key, is_shard, followed, sent) in
        [(31, false, 31, 1), (31, false, 31, 1), (30, true, 31, 1), (30, false, 30, 2)]
    {
        let pointed = &mut lab.run_mut(Side::A).pointed;
        (pointed.chosen, pointed.chose_shard) = (Some(Key(key)), is_shard);
        press_button(&mut lab);
        assert_eq!(trace(&lab).operation.call.key(), Key(followed));
        assert!(trace(&lab).operation.outcome.is_success() && !lab.clock().playing);
        assert_eq!(steps(&lab), sent);
    }
}

#[test]
fn a_query_from_the_menu_is_followed_as_one_thing_and_a_link_opens_on_it() {
    let mut lab = sharded(PRIMARY_BACKUP, SILENT, 9);
    for (name, shards, headline) in [
        ("pair", 2, "2 keys written to 2 shards in "),
        ("scan", 2, "10 keys from 2 shards in "),
        ("query-all", 9, "60 keys from 9 shards in "),
    ] {
        ask_from_menu(&mut lab, name);
        assert!(title(&lab).starts_with(headline) && lab.maps[Side::A].menu().is_none(), "{}", title(&lab));
        assert_eq!(lab.workspace.views.lit_shards(lab.run(Side::A)).map(<[usize]>::len), Some(shards));
        let Waterfall { rows, fan_out, .. } = waterfall(&lab);
        let marks: Vec<&str> = fan_out.shards.iter().map(|row| row.mark).collect();
        assert_eq!(marks, [vec![""; shards - 1], vec!["slowest"]].concat());
        let sum =
            |range: std::ops::Range<usize>| rows[range].iter().map(|row| row.bar.duration.0).sum::<u64>();
        assert_eq!(sum(0..rows.len()), trace(&lab).latency().0);
        assert_eq!(sum(fan_out.steps), fan_out.shards[shards - 1].bar.duration.0);
        assert!(lab.follow().caption(lab.run(Side::A)).main.contains("for its slowest shard"));
        let Arrows { arrows, .. } = arrows(&lab);
        let route = lab.follow().route().expect("a route");
        for from in route.branches.iter().filter_map(|branch| branch.reply).map(|reply| reply.from.into()) {
            let is_drawn = arrows.iter().any(|arrow| [arrow.route.from, arrow.route.to].contains(&from));
            assert!(is_drawn, "{name}: {from:?}");
        }
    }
    assert!(waterfall(&lab).outcome.starts_with("Result: k1 = v1, k31 = v2."), "{}", waterfall(&lab).outcome);
    let mut opened = page(&lab.workspace.address().expect("a link")[BASE.len()..]);
    draw(&mut opened);
    assert_eq!((title(&opened), waterfall(&opened)), (title(&lab), waterfall(&lab)));
}

#[test]
fn a_query_that_lacks_shards_names_them_and_many_shards_share_a_row() {
    let mut lab = sharded(PRIMARY_BACKUP, SILENT, 20);
    lab.act(Action::Crash(NodeId(8)));
    ask_from_menu(&mut lab, "query-all");
    assert!(title(&lab).ends_with(" of 60 keys: shard I is missing"), "{}", title(&lab));
    let rows = waterfall(&lab).fan_out.shards;
    assert_eq!((rows.len(), rows[0].label.as_str()), (12, "9 faster shards"));
    assert_eq!(
        (rows[11].label.as_str(), rows[11].mark, rows[11].is_missing),
        ("shard I", "no response", true)
    );
    assert!(lab.follow().caption(lab.run(Side::A)).main.ends_with("because shard I didn’t respond in time."));
}

#[test]
fn a_request_from_before_a_move_keeps_its_replicas_and_offers_to_go_back() {
    let mut lab = sharded(PRIMARY_BACKUP, SILENT, 6);
    send(&mut lab, ADA);
    let before = title(&lab);
    lab.act(Action::Reshape(Reshape::Leave(NodeId(1))));
    play_on(&mut lab, 4_000);
    draw(&mut lab);
    follow(&mut lab, &Choice::Operation(OpId(0)));
    let shards = lab.run(Side::A).shards().expect("it is sharded");
    assert!(lab.follow().route().is_some_and(|route| route.has_moved_in(shards.map)));
    assert_eq!((title(&lab), before.contains("n2")), (before.clone(), true));
    assert_eq!(lab.follow().reason_to_go_to_end(lab.run(Side::A)), Some(texts::MAP_IS_LATER));
}

#[test]
fn a_query_in_a_comparison_is_sent_but_not_followed() {
    let mut lab = sharded(PRIMARY_BACKUP, SILENT, 3);
    lab.start_comparison();
    settle(&mut lab);
    ask_from_menu(&mut lab, "query-all");
    let queries = &lab.run(Side::A).session.cluster().history().queries;
    assert!(queries.len() == 1 && queries[0].many == Many::All && !lab.shows(Kind::Request));
}

#[test]
fn the_numbers_stay_clear_of_each_other_and_of_the_tiles_that_took_part() {
    let range = sharded(PRIMARY_BACKUP, SILENT, 9);
    let examples = ["six-shards", "scaling-out", "fifth-node-ring"].into_iter().map(|id| {
        let mut lab = lab();
        lab.open_example(crate::state::examples::ALL.iter().position(|example| example.id == id).expect(id));
        settle(&mut lab);
        play_on(&mut lab, 2_000);
        (id, lab)
    });
    for (name, mut lab) in examples.chain([("range", range)]) {
        for key in [0, 9, 16, 23].map(Key) {
            lab.dispatch(To::A, &|lab, _| lab.send_and_follow(ADA, Call::Write { key, value: Value::FRESH }));
            draw(&mut lab);
            for (width, height) in [(820.0, 370.0), (390.0, 330.0)] {
                lab.resize(Size { width, height });
                let (Arrows { arrows, .. }, map) = (arrows(&lab), lab.map(Side::A));
                let badges: Vec<_> = arrows.iter().filter_map(|arrow| arrow.badge.as_ref()).collect();
                let numbers: usize = arrows.iter().map(|arrow| arrow.route.numbers.len()).sum();
                assert_eq!(numbers, trace(&lab).critical_hops().count(), "{name}, {key:?}, {width}");
                let roles = &lab.follow().route().expect("a route").roles;
                let tiles: Vec<_> =
                    roles.iter().filter_map(|(node, _)| map.tile_area((*node).into())).collect();
                for (index, (text, area)) in badges.iter().enumerate() {
                    let place = format!("{name}, {key:?}, {width}: number {text}");
                    assert!(area.inside(Size { width, height }), "{place} is off the map");
                    let on_numbers: f64 = badges[..index].iter().map(|(_, other)| other.overlap(area)).sum();
                    let on_tiles: f64 = tiles.iter().map(|tile| tile.overlap(area)).sum();
                    assert!(
                        on_numbers < 20.0 && on_tiles < 150.0,
                        "{place} covers {on_numbers} and {on_tiles}"
                    );
                }
            }
        }
    }
}
