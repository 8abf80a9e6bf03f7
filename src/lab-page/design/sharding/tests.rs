//! Tests the band, driving the lab as the page does.

use netsplit_lab::design::setup::controls::{Entry, Field};
use netsplit_lab::design::setup::headline::try_scheme;
use netsplit_lab::design::setup::settings::{self, Settings};
use netsplit_lab::state::geometry::Size;
use netsplit_lab::state::run::side::Side;
use netsplit_lab::state::workspace::editing::Reach;
use netsplit_lab::{Lab, state::examples};
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::history::Many;
use netsplit_sim::ids::{ClientId, Key, NodeId};

use crate::shell::tests::driver::Driver;
use crate::shell::tests::{fresh, keep, open_text, picture, play, values};

fn open(title: &str) -> Lab {
    let mut lab = fresh();
    let number = examples::ALL.iter().position(|example| example.title == title);
    lab.open_example(number.expect("there is such an example"));
    lab.choose_speed(15);
    play(&mut lab, 10);
    lab
}

const FIGURE: &str = "Shard and replicate: A, B and C";
const RING: &str = "A fifth node joins: hash ring";
const MODULO: &str = "A fifth node joins: modulo";
const RANGES: &str = "Range or hash sharding";

#[test]
#[ignore = "slow"]
fn it_is_drawn_in_every_state() {
    let shoot = |lab: &mut Lab, name: &str| {
        let taken = std::mem::replace(lab, fresh());
        let (taken, html) = picture(taken, "band");
        keep("split-states", name, &html);
        let (taken, html) = picture(taken, "stage");
        keep("stage-states", name, &html);
        *lab = taken;
    };
    for title in [FIGURE, RING, MODULO, RANGES] {
        let name = |what: &str| format!("{title}, {what}");
        let mut lab = open(title);
        lab.run_mut(Side::A).pointed.select_key(Some(Key(8)));
        lab.run_mut(Side::A).pointed.shard = Some(Key(0));
        lab.design.sharding.show_card(Side::A, true);
        shoot(&mut lab, &name("chosen"));
        lab.run_mut(Side::A).pointed.shard = None;
        lab.run_mut(Side::A).pointed.node = Some(NodeId(1));
        lab.apply(|lab| lab.design.sharding.nudge_split_point(&mut lab.workspace, Side::A, Key(50), 3));
        lab.act_by_menu(Action::Ask(ClientId(0), Many::All));
        shoot(&mut lab, &name("nudged"));
        lab.apply(|lab| lab.design.sharding.drop_split_point(&mut lab.workspace, Side::A));
        lab.choose_speed(10);
        lab.apply(|lab| {
            lab.design.sharding.assign_shard(
                &mut lab.workspace,
                Side::A,
                Key(1),
                Some(NodeId(0)),
                NodeId(1),
                true,
            );
        });
        for number in 0..6 {
            play(&mut lab, 4);
            shoot(&mut lab, &name(&format!("moving {number}")));
        }
        lab.apply(|lab| {
            lab.design.sharding.set_membership(&mut lab.workspace, Side::A, Reach::BothRuns, NodeId(4), true);
        });
        for number in 0..6 {
            play(&mut lab, 6);
            shoot(&mut lab, &name(&format!("joining {number}")));
        }
        lab.act_by_menu(Action::Crash(NodeId(1)));
        play(&mut lab, 6);
        shoot(&mut lab, &name("crashed"));
        lab.apply(|lab| {
            lab.design.sharding.set_membership(
                &mut lab.workspace,
                Side::A,
                Reach::BothRuns,
                NodeId(1),
                false,
            );
        });
        lab.act_by_menu(Action::Reshape(Reshape::Merge(Key(1))));
        play(&mut lab, 20);
        shoot(&mut lab, &name("refused"));
    }
    let mut lab = fresh();
    for id in netsplit_protocols::partitioning::ALL.iter().map(|entry| (entry.about)().id) {
        lab.apply(|lab| try_scheme(&mut lab.workspace, id));
        play(&mut lab, 60);
        shoot(&mut lab, id);
        for control in settings::controls(lab.run(Side::A), Settings::Sharding) {
            let entry = match &control.field {
                Field::Number { most, .. } => Entry::Number(*most),
                Field::Choice { of, .. } => Entry::Choice(of[of.len() - 1].0.clone()),
            };
            lab.apply(|lab| lab.design.setup.enter(&mut lab.workspace, Side::A, &control.name, &entry, true));
            play(&mut lab, 30);
            shoot(&mut lab, &format!("{id}, {}", control.name));
        }
    }
}

#[test]
fn shards_show_their_owners_and_running_replicas() {
    let mut lab = open(FIGURE);
    lab.act_by_menu(Action::Crash(NodeId(1)));
    let (_, html) = picture(lab, "band");
    let shards = html.split("<g ").filter(|group| group.contains("data-reach"));
    let read = |shard: &str, name: &str| {
        let value = shard.split_once(&format!(r#"{name}=""#)).expect("it has one").1;
        value.split_once('"').expect("it ends").0.to_owned()
    };
    let shards: Vec<_> = shards
        .map(|shard| ["data-shard", "data-owner", "data-reach"].map(|name| read(shard, name)))
        .collect();
    assert_eq!(shards, [["A", "n1", "all"], ["B", "n2", "none"], ["C", "n1, n2", "some"]]);
}

#[test]
fn the_selected_shard_has_a_button_for_each_gesture() {
    let mut lab = open(RANGES);
    lab.run_mut(Side::A).pointed.select_key(Some(Key(4)));
    let (mut lab, html) = picture(lab, "band");
    assert_eq!(values(&html, "data-action"), ["split-shard"]);
    assert!(html.contains("Split at k5") && html.contains("k5 → shard A → n1"), "{html}");
    lab.design.sharding.show_card(Side::A, true);
    let (mut lab, html) = picture(lab, "band");
    let mut actions = values(&html, "data-action");
    actions.dedup();
    assert_eq!(actions, ["split-shard", "merge-next", "move-shard", "copy-shard"]);
    lab.run_mut(Side::A).pointed.select_key(None);
    assert!(!picture(lab, "band").1.contains("data-action"));
}

#[test]
fn the_ring_view_has_a_band_but_no_bar() {
    let (_, html) = picture(open(RING), "band");
    assert!(html.contains("shard-band") && !html.contains("data-bar"), "{html}");
    assert!(picture(open(MODULO), "band").1.contains("data-bar"));
    assert_eq!(picture(fresh(), "band").1, "");
}

#[test]
fn the_band_names_the_selected_key_on_every_screen_and_at_every_size() {
    let list = |count: u32, item: &dyn Fn(u32) -> String| (0..count).map(item).collect::<Vec<_>>().join(", ");
    for (shards, keys) in [(4, 60), (6, 60), (10, 60), (100, 1_000)] {
        let text = format!(
            "keys = {keys}\nprotocol = {{ name = \"single\" }}\nnodes = [{}]\n\
             clients = [{{ name = \"Ada\", pace = {{ kind = \"open\", per_second = 400 }}, zipf = {} }}]\n\
             [partitioning]\nscheme = \"range\"\nreplicas = 1\nblocks = [{}]\n",
            list(4, &|node| format!("{{ name = \"n{}\", x_km = {} }}", node + 1, node * 10)),
            if shards == 6 { 0.0 } else { 0.7 },
            list(shards, &|shard| format!("{{ first = {} }}", shard * keys / shards + 1)),
        );
        let mut lab = open_text(&text);
        play(&mut lab, 80);
        for state in ["plain", "selected", "crashed"] {
            lab.run_mut(Side::A).pointed.select_key((state != "plain").then_some(Key(24)));
            if state == "crashed" {
                lab.act_by_menu(Action::Crash(NodeId(3)));
                play(&mut lab, 40);
            }
            for width in [820.0, 390.0] {
                lab.maps[Side::A].resize(&lab.workspace, Size { width, height: 380.0 });
                let html;
                (lab, html) = picture(lab, "band");
                keep("band-states", &format!("{shards} shards, {state}, {width}"), &html);
                assert_eq!(html.contains("k25 → shard"), state != "plain", "{html}");
                assert_eq!(values(&html, "data-headline").len(), usize::from(state != "plain"), "{html}");
            }
        }
    }
}
