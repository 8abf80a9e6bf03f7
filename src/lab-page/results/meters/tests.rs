//! The meters and the headline of sharded runs, as markup.

use netsplit_lab::{Lab, Side, state::examples, state::playback};
use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::{Span, Time};

use crate::shell::tests::driver::Driver;
use crate::shell::tests::{fresh, keep, picture, settle, values};

fn go_to(lab: &mut Lab, ms: u64) {
    lab.apply(|lab| playback::scrub_anywhere(&mut lab.workspace, Side::A, Time::ZERO + Span::from_ms(ms)));
    settle(lab);
}

fn example(id: &str, ms: u64) -> Lab {
    let mut lab = fresh();
    lab.open_example(examples::place_of(id));
    go_to(&mut lab, ms);
    lab
}

fn draw(lab: Lab, part: &'static str, run: &str) -> (Lab, String) {
    let (lab, html) = picture(lab, part);
    keep(part, run, &html);
    (lab, html)
}

#[test]
fn a_shard_without_a_majority_has_a_red_row_and_its_nodes_can_be_restarted() {
    let mut lab = example("six-shards", 4_000);
    for (node, until_ms) in [(0, 5_500), (1, 8_000)] {
        lab.act_by_menu(Action::Crash(NodeId(node)));
        go_to(&mut lab, until_ms);
    }
    let (lab, meters) = draw(lab, "meters", "two-crashes");
    assert_eq!(values(&meters, "data-availability"), ["A", "B", "C", "D", "E", "F"]);
    assert_eq!(
        values(&meters, "data-condition"),
        ["at-risk", "unavailable", "at-risk", "working", "working", "working"]
    );
    assert_eq!(meters.matches("data-flag=\"Crash").count(), 2);
    let (mut lab, status) = draw(lab, "status", "two-crashes");
    assert!(status.contains(">Restart both<"), "{status}");
    lab.results.meters.show_by_client(true);
    let (_, meters) = draw(lab, "meters", "by-client");
    assert!(values(&meters, "data-availability").is_empty() && meters.contains(">Chie"), "{meters}");
}

#[test]
fn a_repair_shows_its_progress_and_a_hot_shard_is_not_unavailable() {
    let (lab, meters) = draw(example("losing-a-rack", 7_500), "meters", "repair");
    assert!(meters.contains("% copied"), "{meters}");
    let (_, status) = draw(lab, "status", "repair");
    assert!(status.contains("being repaired"), "{status}");
    let (_, meters) = draw(example("hot-shard", 4_000), "meters", "hot");
    let conditions = values(&meters, "data-condition");
    assert_eq!(conditions, ["partial", "working", "working", "working"]);
}
