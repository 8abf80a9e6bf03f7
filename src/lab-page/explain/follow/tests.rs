//! Renders the view that follows a request.

use netsplit_lab::map::menu::model::Command;
use netsplit_lab::state::geometry::Size;
use netsplit_lab::state::playback;
use netsplit_lab::state::views::Choice;
use netsplit_sim::action::Action;
use netsplit_sim::history::{Call, Many};
use netsplit_sim::ids::Value;

use crate::shell::tests::driver::Driver;
use crate::shell::tests::{keep, lab_at, open_text, page, picture, settle, values};
use crate::state::widgets::prelude::*;
use netsplit_lab::explain::follow::Follow;

/// Ada's write in three cities, after these actions.
fn written(settings: &str, nodes: usize, actions: &[Action]) -> Lab {
    let city = |index: usize| ["Ashburn", "London", "Tokyo"][index % 3];
    let nodes: Vec<String> = (0..nodes)
        .map(|index| format!(r#"{{ name = "n{}", site = "{}" }}"#, index + 1, city(index)))
        .collect();
    let mut lab = open_text(&format!(
        r#"{settings}
sites = [{{ name = "Ashburn", latitude = 39, longitude = -77.5 }}, {{ name = "London", latitude = 51.5, longitude = -0.1 }},
  {{ name = "Tokyo", latitude = 35.7, longitude = 139.7 }}]
nodes = [{}]
clients = [{{ name = "Ada", site = "London", timeout = "1650ms" }}, {{ name = "Bo", site = "Tokyo" }}]"#,
        nodes.join(", ")
    ));
    lab.apply(|lab| playback::scrub_anywhere(&mut lab.workspace, Side::A, Time(4_000_000_000)));
    settle(&mut lab);
    actions.iter().for_each(|action| lab.act_by_menu(action.clone()));
    lab.apply(|lab| lab.send_and_follow(ClientId(0), Call::Write { key: Key(0), value: Value::FRESH }));
    lab
}

#[test]
fn the_page_shows_the_same_numbers_on_the_map_and_in_the_waterfall() {
    let cut = Action::Cut(NodeId(0).into(), NodeId(2).into());
    let mut plain = lab_at(2_000);
    plain.apply(|lab| lab.follow_request(Choice::Latest(ClientId(1))));
    // A `Lab` is large, and unoptimised code copies an array so often that five of them would overflow the stack.
    let runs = vec![
        ("plain", plain, false),
        ("cities", written(r#"protocol = { name = "primary-backup", acks = 1 }"#, 3, &[]), false),
        (
            "nine",
            written(r#"protocol = { name = "raft", timeout_ms = 900, spread_ms = 900 }"#, 9, &[]),
            false,
        ),
        (
            "sharded",
            written(
                "keys = 30\nprotocol = { name = \"quorum\" }\npartitioning = { scheme = \"ring\" }",
                6,
                &[],
            ),
            false,
        ),
        ("failed", written(r#"protocol = { name = "primary-backup", acks = 2 }"#, 3, &[cut]), true),
    ];
    for (name, mut lab, has_failed) in runs {
        lab.tick(20.0, &mut || true);
        let trace = lab.works.get::<Follow>().unwrap().trace().expect(name).clone();
        let (map, waterfall);
        lab.resize(Size { width: 819.0, height: 489.0 });
        (lab, map) = picture(lab, "stage");
        (lab, waterfall) = picture(lab, "column");
        let hops = values(&waterfall, "data-path-part").iter().filter(|kind| **kind == "network").count();
        assert!(hops > 0 && hops == trace.critical_hops().count(), "{name}");
        let labels = map.split("class=\"label\"").skip(1).filter_map(|rest| rest.split(['>', '<']).nth(1));
        let mut numbers: Vec<usize> =
            labels.flat_map(|label| label.split(", ")).filter_map(|number| number.parse().ok()).collect();
        numbers.sort_unstable();
        assert_eq!(numbers, (1..=hops).collect::<Vec<_>>(), "{name}");
        assert_eq!(values(&waterfall, "data-value")[0], trace.latency().0.to_string());
        assert_eq!(values(&waterfall, "data-control")[..2], ["follow-next", "follow-done"]);
        assert!(map.contains("dimmed"), "{name}");
        for sign in [
            map.contains("data-stop=\"n1\""),
            map.contains("data-hop=\"lost\""),
            waterfall.contains("was lost"),
        ] {
            assert_eq!(sign, has_failed, "{name}");
        }
        lab.resize(Size { width: 390.0, height: 321.0 });
        let (_, small) = picture(lab, "stage");
        for (part, html) in [("map", map), ("small-map", small), ("waterfall", waterfall)] {
            keep("follow", &format!("{name}-{part}"), &html);
        }
    }
}

#[test]
fn a_clients_menu_and_an_operations_card_offer_to_follow_except_in_a_comparison() {
    for is_comparing in [false, true] {
        let mut lab = lab_at(2_000);
        if is_comparing {
            lab.apply(|lab| netsplit_lab::compare::side_by_side::start(&mut lab.workspace));
            settle(&mut lab);
        }
        let client = Target::Endpoint(ClientId(0).into());
        lab.apply(|lab| lab.maps[Side::A].open_menu(&mut lab.workspace, client));
        let (mut lab, menu) = picture(lab, "menu");
        assert_eq!(values(&menu, "data-action").contains(&"follow"), !is_comparing);
        let side = lab.shown_side();
        lab.run_mut(side).select(Some(Selected::Operation(OpId(0))));
        let (_, panel) = picture(lab, "operations");
        assert!(panel.contains("op-card") && panel.contains("operation-follow") != is_comparing);
    }
}

#[test]
#[ignore = "slow"]
fn a_sharded_map_names_each_nodes_part_and_a_query_has_a_row_for_each_shard() {
    let write = Action::Operate(ClientId(0), Call::Write { key: Key(22), value: Value::FRESH });
    let all = Action::Ask(ClientId(0), Many::All);
    for (name, id, is_crashed, action, shards) in [
        ("cities-write", "six-shards", false, &write, 0),
        ("cities-query", "six-shards", false, &all, 6),
        ("row-write", "query-all-shards", false, &write, 0),
        ("row-query", "query-all-shards", false, &all, 4),
        ("row-missing", "query-all-shards", true, &all, 4),
        ("ring-write", "fifth-node-ring", false, &write, 0),
    ] {
        let mut lab = page(&format!("#/example/{id}"));
        lab.apply(|lab| playback::scrub_anywhere(&mut lab.workspace, Side::A, Time(3_000_000_000)));
        settle(&mut lab);
        let status;
        (lab, status) = picture(lab, "status");
        assert!(
            lab.run(Side::A).shows_ring() || values(&status, "data-control").contains(&"follow"),
            "{name}"
        );
        if is_crashed {
            lab.act_by_menu(Action::Crash(NodeId(1)));
        }
        let ada = Target::Endpoint(ClientId(0).into());
        lab.apply(|lab| lab.maps[Side::A].open_menu(&mut lab.workspace, ada));
        let menu;
        (lab, menu) = picture(lab, "menu");
        assert_eq!(values(&menu, "data-action")[..4], ["follow", "scan", "query-all", "pair"], "{name}");
        lab.apply(|lab| match action {
            Action::Operate(client, call) => lab.send_and_follow(*client, *call),
            query => lab.run_command(Side::A, &Command::One(query.clone())),
        });
        lab.tick(20.0, &mut || true);
        let waterfall;
        (lab, waterfall) = picture(lab, "column");
        assert_eq!(values(&waterfall, "data-query-shard").len(), shards, "{name}");
        let mark = if is_crashed { "no response" } else { "slowest" };
        assert_eq!(values(&waterfall, "data-mark").last(), (shards > 0).then_some(&mark), "{name}");
        let wide = if lab.run(Side::A).shows_ring() { (248.0, 390.0) } else { (819.0, 345.0) };
        for (part, (width, height)) in [("map", wide), ("small-map", (390.0, 380.0))] {
            lab.resize(Size { width, height });
            let map;
            (lab, map) = picture(lab, "stage");
            keep("follow", &format!("{name}-{part}"), &map);
            let roles = &lab.works.get::<Follow>().unwrap().route().expect(name).roles;
            assert!(!roles.is_empty(), "{name}");
            for (_, role) in roles {
                assert!(map.contains(&format!(">{}<", role.word())), "{name}, {part}: {role:?}");
            }
        }
        for (part, html) in [("waterfall", waterfall), ("status", status), ("menu", menu)] {
            keep("follow", &format!("{name}-{part}"), &html);
        }
    }
}
