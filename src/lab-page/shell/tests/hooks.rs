//! Reads the page's markup while a run plays.

use netsplit_lab::design::setup::controls::Entry;
use netsplit_lab::state::page::panels::Panel;
use netsplit_lab::state::run::side::Side;
use netsplit_lab::state::workspace::editing::Reach;
use netsplit_lab::{Lab, state::examples};
use netsplit_sim::action::Action;
use netsplit_sim::ids::{ClientId, Key, NodeId};

use crate::shell::tests::driver::Driver;
use crate::shell::tests::{fresh, open_text, picture, play, values};

/// A part of the page as HTML.
fn html(lab: &mut Lab, of: &'static str) -> String {
    let (back, html) = picture(std::mem::replace(lab, fresh()), of);
    *lab = back;
    html
}

/// The tags that have a hook, such as `data-copy="serving"`, each with the text that follows it.
fn tags<'a>(html: &'a str, hook: &str) -> Vec<&'a str> {
    html.split('<').filter(|tag| tag.contains(hook)).collect()
}

fn value<'a>(tag: &'a str, attribute: &str) -> &'a str {
    values(tag, attribute).first().copied().unwrap_or_else(|| panic!("no {attribute}: {tag}"))
}

fn number(html: &str, hook: &str, attribute: &str) -> f64 {
    let tags = tags(html, hook);
    let tag = tags.first().unwrap_or_else(|| panic!("no {hook}: {html}"));
    value(tag, attribute).parse().unwrap_or_else(|_| panic!("no number: {tag}"))
}

/// Opens an example, playing in real time.
fn open(title: &str) -> Lab {
    let mut lab = fresh();
    let example = examples::ALL.iter().position(|example| example.title == title);
    lab.open_example(example.expect("there is such an example"));
    lab.choose_speed(15);
    lab
}

/// The ring's example with enough keys for their shares to be near the average, and with transfers at full speed.
fn ring_of_60_keys() -> Lab {
    let example = open("A fifth node joins: hash ring");
    let mut scenario = example.run(Side::A).session.scenario().clone();
    scenario.keys = 60;
    let parameters = &mut scenario.partitioning.as_mut().expect("it is sharded").parameters;
    parameters.retain(|name, _| !["chunk", "pause"].contains(&name.as_str()));
    parameters.insert("virtual_nodes".to_owned(), netsplit_scenario::model::ParameterValue::Count(4));
    open_text(&netsplit_scenario::format::text::write(&scenario))
}

/// Plays until something is true, for a minute at most.
fn play_until(lab: &mut Lab, what: &str, is_true: impl Fn(&mut Lab) -> bool) {
    for _ in 0..600 {
        play(lab, 5);
        if is_true(lab) {
            return;
        }
    }
    panic!("never: {what}");
}

/// The shards: label, owners, number of keys, and how many replicas are reachable.
fn shards(split: &str) -> Vec<(String, String, u32, String)> {
    let of = |tag: &str, name: &str| value(tag, name).to_owned();
    let shard = |tag: &&str| {
        let keys = value(tag, "data-keys").parse().expect("a number");
        (of(tag, "data-shard"), of(tag, "data-owner"), keys, of(tag, "data-reach"))
    };
    tags(split, "data-reach=").iter().map(shard).collect()
}

fn keys_of(split: &str, node: &str) -> u32 {
    shards(split).iter().filter(|(_, owner, ..)| owner == node).map(|(_, _, keys, _)| keys).sum()
}

/// The key-space bar, also where the ring would take its place, followed by the guarantees.
fn bar_and_panel(lab: &mut Lab) -> String {
    lab.run_mut(Side::A).prefers_ring = Some(false);
    html(lab, "band") + &html(lab, "clients")
}

fn on_standby(lab: &mut Lab) -> Vec<String> {
    let stage = html(lab, "stage");
    tags(&stage, r#"data-standing-by="true""#)
        .iter()
        .map(|node| value(node, "data-node").to_owned())
        .collect()
}

#[test]
fn a_fifth_node_joins_the_ring_under_load_and_gets_about_a_fifth_of_the_keys() {
    let mut lab = ring_of_60_keys();
    play(&mut lab, 150);
    let before = bar_and_panel(&mut lab);
    assert_eq!(on_standby(&mut lab), ["n5"]);
    lab.apply(|lab| {
        lab.design.sharding.set_membership(&mut lab.workspace, Side::A, Reach::BothRuns, NodeId(4), true);
    });
    lab.choose_speed(12);
    let (mut moves, mut arriving) = (0.0f64, false);
    let mut after = before.clone();
    for step in 0..1_000 {
        play(&mut lab, 4);
        after = bar_and_panel(&mut lab);
        assert!(
            !tags(&after, "data-verdict=").iter().any(|check| check.contains(r#"data-state="broken""#)),
            "{after}"
        );
        moves = moves.max(number(&after, "data-moves=", "data-moves"));
        arriving |= values(&after, "data-transfer").contains(&"n5");
        let rests = number(&after, "data-moves=", "data-moves") == 0.0
            && shards(&after).iter().all(|(.., reach)| reach == "all");
        if keys_of(&after, "n5") > 0 && rests {
            break;
        }
        assert!(step < 999, "n5 never has its share");
    }
    assert!(moves > 0.0 && arriving, "what moves is seen: {moves} {arriving}");
    let version = |split: &str| number(split, "data-map-version=", "data-map-version");
    assert!(version(&after) > version(&before));
    assert!(on_standby(&mut lab).is_empty());
    for split in [&before, &after] {
        assert_eq!(
            shards(split).iter().map(|(_, _, keys, _)| keys).sum::<u32>(),
            60,
            "every key has one owner"
        );
    }
    let gained = keys_of(&after, "n5");
    assert!((6..=20).contains(&gained), "n5 has {gained} of 60 keys");
    for old in ["n1", "n2", "n3", "n4"] {
        assert!(keys_of(&after, old) <= keys_of(&before, old), "nothing moved to {old}");
    }
    let metrics = html(&mut lab, "metrics");
    let figure =
        |name: &str| number(&metrics, &format!(r#"data-metric="{name}" data-window="run""#), "data-value");
    assert!((figure("moved.least_keys") - 12.0).abs() < 1e-9, "its fair share");
    // A key that is written while it is copied is sent again.
    assert!(figure("moved.keys") <= f64::from(2 * gained));
    // The workload continues on the keys that have moved.
    lab.choose_speed(15);
    play(&mut lab, 200);
    lab.workspace.page.panel = Some(Panel::RESULTS);
    let clients = html(&mut lab, Panel::RESULTS.0);
    for promise in ["no-lost-writes", "linearizable"] {
        let check = tags(&clients, &format!(r#"data-verdict="{promise}""#))[0];
        assert_eq!(value(check, "data-state"), "holds", "{promise}");
    }
    let metrics = html(&mut lab, Panel::METRICS.0);
    for name in ["availability", "availability.c1", "availability.c2"] {
        let served = number(&metrics, &format!(r#"data-metric="{name}""#), "data-value");
        assert!(served > 0.98, "{name}: clients went on being served: {served}");
    }
}

#[test]
fn the_chapters_figure_says_what_can_be_read_while_n2_is_down_and_after() {
    let mut lab = open("Shard and replicate: A, B and C");
    play(&mut lab, 20);
    let reach = |lab: &mut Lab| {
        let split = bar_and_panel(lab);
        let reach: Vec<String> = shards(&split).into_iter().map(|(.., reach)| reach).collect();
        (
            reach.join(" "),
            number(&html(lab, "metrics"), r#"data-metric="available.keys" data-window="run""#, "data-value"),
        )
    };
    assert_eq!(reach(&mut lab), ("all all all".to_owned(), 1.0));
    lab.act_by_menu(Action::Crash(NodeId(1)));
    let (shards, available) = reach(&mut lab);
    assert_eq!(shards, "all none some");
    assert!((available - 8.0 / 12.0).abs() < 1e-9, "{available}");
    let split = html(&mut lab, "metrics");
    let said = tags(&split, r#"data-metric="available.keys" data-window="run""#)[0];
    assert!(said.contains("66.7") || said.contains("67"), "{said}");
    lab.act_by_menu(Action::Restart(NodeId(1)));
    play_until(&mut lab, "B can be read again", |lab| reach(lab).0 == "all all all");
    assert_eq!(reach(&mut lab).1.to_bits(), 1.0f64.to_bits());
}

/// The nodes that hold each key, as the map shows them for each key in turn.
fn holders(lab: &mut Lab) -> Vec<String> {
    let holder = |key| {
        lab.apply(|lab| lab.workspace.watch(Key(key)));
        let stage = html(lab, "stage");
        let holds = tags(&stage, "data-values=").into_iter().filter(|node| value(node, "data-values") != "0");
        holds.map(|node| value(node, "data-node")).collect::<Vec<_>>().join(", ")
    };
    (0..60).map(holder).collect()
}

/// Runs a query and returns its list entry: (state, keys answered, keys requested, shards queried), and its text.
fn ask(lab: &mut Lab, kind: &str) -> ((String, u32, u32, u32), String) {
    let newest = |lab: &mut Lab| {
        let split = html(lab, "metrics");
        let mut rows =
            split.split("<li ").filter(|row| row.contains("data-query=") && value(row, "data-kind") == kind);
        rows.next().map(str::to_owned)
    };
    let last = newest(lab).map(|row| value(&row, "data-query").to_owned());
    let item = lab
        .map(Side::A)
        .queries(ClientId(0))
        .into_iter()
        .find(|item| item.name == kind)
        .expect("it is offered");
    lab.run_command(Side::A, &item.command);
    play_until(lab, kind, |lab| {
        newest(lab).is_some_and(|row| {
            Some(value(&row, "data-query")) != last.as_deref() && value(&row, "data-state") != "pending"
        })
    });
    let row = newest(lab).expect("it is there");
    let count = |name| value(&row, name).parse().expect("a number");
    let state = value(&row, "data-state").to_owned();
    ((state, count("data-done"), count("data-parts"), count("data-shards")), row)
}

#[test]
#[ignore = "slow"]
fn queries_over_many_keys_are_exact_and_partial_while_a_node_is_down() {
    let mut lab = ring_of_60_keys();
    // Before the client itself gives up.
    lab.apply(|lab| {
        lab.design.setup.enter(
            &mut lab.workspace,
            Side::A,
            "partitioning.deadline_ms",
            &Entry::Number(100.0),
            true,
        );
    });
    assert!(!html(&mut lab, "metrics").contains("data-query="));
    play(&mut lab, 125);
    let held = holders(&mut lab);
    // Two keys on two nodes, one of which will be down.
    let first =
        (0..60).find(|key| held[*key] == "n2" && held[(key + 30) % 60] != "n2").expect("there is one");
    let second = (first + 30) % 60;
    lab.apply(|lab| lab.workspace.watch(Key(first as u32)));
    let exact = |done, shards| ("exact".to_owned(), done, done, shards);
    let (all, words) = ask(&mut lab, "query-all");
    assert_eq!(all, exact(60, 4), "{words}");
    assert!(
        words.contains("read every key") && words.contains("complete: all 60 keys from 4 shards"),
        "{words}"
    );
    let from = first.min(50);
    let scanned = &held[from..from + 10];
    let shards = scanned.iter().collect::<std::collections::BTreeSet<_>>().len() as u32;
    let (scan, words) = ask(&mut lab, "scan");
    assert_eq!(scan, exact(10, shards), "{words}");
    assert!(words.contains(&format!("scan k{} to k{}", from + 1, from + 10)), "{words}");
    let (pair, words) = ask(&mut lab, "pair");
    assert_eq!(pair, exact(2, 2), "{words}");
    assert!(words.contains("both were written") && words.contains("not atomically"), "{words}");

    lab.act_by_menu(Action::Crash(NodeId(1)));
    let partial = |done, parts| ("partial".to_owned(), done, parts);
    let came = |(state, done, parts, _): (String, u32, u32, u32)| (state, done, parts);
    let on_n2 = |keys: &[String]| keys.iter().filter(|node| *node == "n2").count() as u32;
    let (all, words) = ask(&mut lab, "query-all");
    assert_eq!(came(all), partial(60 - on_n2(&held), 60), "{words}");
    assert!(words.contains(&format!("{} of 60 keys missed the deadline", on_n2(&held))), "{words}");
    let (scan, words) = ask(&mut lab, "scan");
    assert_eq!(came(scan), partial(10 - on_n2(scanned), 10), "{words}");
    let (pair, words) = ask(&mut lab, "pair");
    assert_eq!(came(pair), partial(1, 2), "{words}");
    assert!(
        words.contains(&format!("only k{} was acknowledged", second + 1)) && words.contains("aren’t atomic"),
        "{words}"
    );
}

/// A scenario in which each of the first `clients` nodes has a client beside it.
fn cluster(head: &str, clients: usize) -> String {
    let node = |n| format!("[[nodes]]\nname = \"n{n}\"\nx_km = {}\ny_km = {}\n", n * 1_000, n % 2 * 1_500);
    let client = |n| {
        format!(
            "[[clients]]\nname = \"c{n}\"\nx_km = {}\nhome = \"n{n}\"\ntimeout_ms = 400\n\
             pace = {{ kind = \"closed\", think_ms = 20 }}\nmix = {{ read = 1, write = 1 }}\n",
            n * 1_000 + 300
        )
    };
    let parts = (1..=3).map(node).chain((1..=clients).map(client));
    format!("seed = 11\n{head}{}", parts.collect::<String>())
}

#[test]
fn a_change_that_the_cluster_refuses_says_why() {
    // Every node holds all keys, so none can be removed.
    let head = "keys = 6\n[protocol]\nname = \"quorum\"\n[partitioning]\nscheme = \"ring\"\nreplicas = 3\n";
    let mut lab = open_text(&cluster(head, 1));
    play(&mut lab, 10);
    lab.apply(|lab| {
        lab.design.sharding.set_membership(&mut lab.workspace, Side::A, Reach::BothRuns, NodeId(2), false);
    });
    let refusal = "The controller refused this change: there would be fewer nodes than replicas";
    play_until(&mut lab, "it is refused", |lab| html(lab, "notices").contains(refusal));
    assert!(on_standby(&mut lab).is_empty());
}

#[test]
fn without_epochs_a_partition_makes_two_primaries_and_the_page_names_the_violation() {
    let head = "keys = 1\n[protocol]\nname = \"primary-backup\"\nacks = 0\nfailover = \"automatic\"\nepochs = \"off\"\nreads = \"any\"\n";
    let cut = |other| format!("[[script]]\nat_ms = 500\naction = \"cut\"\nbetween = [\"n1\", \"{other}\"]\n");
    let mut lab = open_text(&(cluster(head, 2) + &cut("n2") + &cut("n3")));
    let leaders = |lab: &mut Lab| tags(&html(lab, "stage"), r#"data-leads="true""#).len();
    play_until(&mut lab, "two nodes lead", |lab| leaders(lab) == 2);
    play(&mut lab, 50);
    assert_eq!(leaders(&mut lab), 2, "both go on");
    lab.workspace.page.panel = Some(Panel::RESULTS);
    let clients = html(&mut lab, Panel::RESULTS.0);
    assert_eq!(value(tags(&clients, r#"data-verdict="linearizable""#)[0], "data-state"), "broken");
}

#[test]
fn the_menu_of_examples_has_headings_and_selects_the_open_example() {
    let top = html(&mut open("A hot shard"), "top");
    let group = top
        .split("<optgroup")
        .find(|group| group.contains("What if one shard is hot?</option>"))
        .expect("it is listed");
    assert_eq!(value(group, "label"), "Sharding");
    let selected: Vec<&str> = tags(group, "selected").iter().map(|tag| value(tag, "value")).collect();
    assert_eq!(selected, [examples::place_of("hot-shard").to_string()]);
    let headings = tags(&top, "optgroup label=");
    assert_eq!((value(headings[0], "label"), headings.len()), ("From the book", 1 + examples::menu().len()));
}

#[test]
fn the_menu_names_a_retired_example_only_while_it_is_open() {
    let title = "A quorum of three";
    assert!(!html(&mut open("Paxos"), "top").contains(title));
    let top = html(&mut open(title), "top");
    assert!(tags(&top, "selected").iter().any(|tag| tag.ends_with(title)), "{top}");
}

#[test]
#[ignore = "slow"]
fn the_map_has_hooks_for_the_state_of_each_protocol() {
    use netsplit_lab::state::geometry::Size;
    use netsplit_scenario::edit::templates::{THREE_CONTINENTS, round_robin};

    for (protocol, hook) in [
        ("chain", r#"data-summary="Position""#),
        ("chain", "data-chain=\"n1"),
        ("lock", r#"data-summary="Tokens""#),
        ("paxos", r#"data-summary="Promised""#),
        ("broadcast", r#"data-summary="Held back""#),
        ("two-phase-commit", r#"data-summary="Locks""#),
        ("masking", "data-tolerates="),
    ] {
        for nodes in [3, 5, 9] {
            let scenario = round_robin(protocol, THREE_CONTINENTS, nodes);
            let mut lab = open_text(&netsplit_scenario::format::text::write(&scenario));
            play(&mut lab, 60);
            lab.act_by_menu(Action::Cut(NodeId(0).into(), NodeId(2).into()));
            play(&mut lab, 40);
            lab.resize(Size { width: 800.0, height: 525.0 });
            let stage = html(&mut lab, "stage");
            assert!(stage.contains(hook), "{protocol}, {nodes} nodes: no {hook}");
            super::keep("summary", &format!("{protocol}-{nodes}-laptop"), &stage);
            lab.resize(Size { width: 500.0, height: 423.0 });
            super::keep("summary", &format!("{protocol}-{nodes}-phone"), &html(&mut lab, "stage"));
        }
    }
}
