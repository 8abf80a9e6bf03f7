//! Tests the moving keys against what real clusters do.

use netsplit_scenario::Session;
use netsplit_scenario::describe::Names;
use netsplit_scenario::format::text;
use netsplit_sim::frame::Frame;
use netsplit_sim::time::Time;

use super::*;
use crate::Pointed;

pub(crate) const JOIN: &str = r#"{ at_ms = 300, action = "join", node = "n4" }"#;

pub(crate) struct Played {
    pub(crate) session: Session,
    pub(crate) frame: Frame,
    pub(crate) moves: Moves,
    pub(crate) names: Names,
}

impl Played {
    /// The last node is on standby. A client writes the first 24 keys before the script begins.
    pub(crate) fn new(nodes: usize, keys: usize, partitioning: &str, script: &str) -> Self {
        let node = |number| {
            format!("{{ name = \"n{number}\", x_km = {}, spare = {} }},", 100 * number, number == nodes)
        };
        let nodes: String = (1..=nodes).map(node).collect();
        let scenario = text::parse(&format!(
            r#"keys = {keys}
            protocol = {{ name = "primary-backup" }}
            partitioning = {{ {partitioning} }}
            nodes = [{nodes}]
            clients = [{{ name = "Ada", pace = {{ kind = "open", per_second = 200 }}, mix = {{ write = 1 }}, keys = {{ kind = "sequential" }}, operations = 24 }}]
            script = [{script}]"#
        ))
        .expect("a scenario");
        let names = Names::of(&scenario);
        let session = Session::new(scenario).expect("it is valid");
        let mut played = Self { session, frame: Frame::default(), moves: Moves::default(), names };
        played.until(0);
        played
    }

    pub(crate) fn until(&mut self, ms: u64) -> &Self {
        self.session.seek(Time(ms * 1_000_000), u64::MAX);
        self.session.frame(&mut self.frame);
        let shards = Shards::of(&self.frame, Pointed::default()).expect("it is sharded");
        self.moves.follow(&self.session, &shards);
        self
    }

    fn title(&self) -> Option<String> {
        headline(&self.moves, &self.names).map(|headline| headline.title)
    }

    fn meters(&self) -> Option<Meters> {
        let scheme = netsplit_protocols::partitioning::find("ring").expect("it exists");
        Meters::of(&self.moves, &self.names, &(scheme.about)())
    }

    fn labels(&self) -> Vec<String> {
        self.frame.nodes.iter().map(|node| self.moves.node(node.id).label).collect()
    }

    fn dots(&self, node: u16, state: DotState) -> usize {
        self.moves.node(NodeId(node)).dots.iter().filter(|dot| dot.state == state).count()
    }
}

pub(crate) const RING: &str = r#"scheme = "ring", replicas = 1, virtual_nodes = 4, chunk = 2, pause_ms = 50"#;

#[test]
fn a_key_is_on_its_new_node_only_once_it_has_been_copied() {
    let mut run = Played::new(4, 24, RING, JOIN);
    assert_eq!(run.until(290).labels(), ["4 keys", "9 keys", "11 keys", "standby"]);
    assert_eq!(run.title(), None);
    let mut seen = Vec::new();
    for ms in (320..1_500).step_by(10) {
        run.until(ms);
        let received =
            run.frame.nodes[3].replica.sharding.as_ref().map_or(0, |view| view.traffic.keys_in) as usize;
        let (arrived, meters) = (run.dots(3, DotState::Arrived), run.meters().expect("it is recent"));
        assert_eq!((meters.copied, meters.to_copy), (arrived, 6));
        // The handover sends the keys a second time.
        assert_eq!(arrived, received.min(6), "at {ms} ms");
        assert_eq!(
            [DotState::Leaving, DotState::Left].map(|state| run.dots(2, state)),
            [6 - arrived, arrived]
        );
        seen.push((arrived, meters.meanwhile));
    }
    seen.dedup();
    assert!(seen.contains(&(3, "n3 serves these keys meanwhile".to_owned())), "{seen:?}");
    assert_eq!(seen.last(), Some(&(6, "n4 now serves these keys".to_owned())));
}

#[test]
fn the_headline_and_the_meters_compare_the_ring_with_modulo() {
    let mut run = Played::new(4, 24, RING, JOIN);
    assert_eq!(run.until(330).title().as_deref(), Some("6 of 24 keys move to n4"));
    assert_eq!(run.labels(), ["4 keys, no change", "9 keys, no change", "11 → 5 keys", "joining: 6 keys"]);
    let meters = run.meters().expect("it is recent");
    let rows: Vec<_> = meters.schemes.iter().map(|row| (row.scheme.as_str(), row.moved)).collect();
    assert_eq!(
        (rows, meters.occasion.as_str()),
        (vec![("Hash ring", 6), ("Modulo", 19)], "when 3 nodes become 4")
    );
    assert_eq!(run.until(21_000).title().as_deref(), Some("6 of 24 keys moved to n4"));
    assert_eq!(run.meters(), None);

    let mut modulo = Played::new(4, 24, r#"scheme = "modulo", replicas = 1"#, JOIN);
    assert_eq!(modulo.until(2_000).title().as_deref(), Some("19 of 24 keys moved"));
}

#[test]
fn moving_a_follower_counts_as_a_new_replica() {
    let assign = r#"{ at_ms = 300, action = "assign", key = 1, owners = ["n1", "n3"] }"#;
    let mut run = Played::new(4, 24, r#"scheme = "range", replicas = 2"#, assign);
    assert_eq!(run.until(2_000).title().as_deref(), Some("8 of 24 keys got a new replica on n3"));
    assert_eq!(run.until(21_000).title(), None);
}

#[test]
fn a_move_that_the_cluster_starts_by_itself_is_shown_too() {
    let crash =
        r#"{ at_ms = 300, action = "join", node = "n4" }, { at_ms = 2000, action = "crash", node = "n4" }"#;
    let mut run = Played::new(4, 24, &format!("{RING}, replace_ms = 1000"), crash);
    assert_eq!(run.until(6_000).title().as_deref(), Some("6 of 24 keys move to n3"));
    assert_eq!(run.labels()[3], "leaving: 6 keys");
    assert_eq!(run.meters().map(|meters| (meters.copied, meters.schemes.len())), Some((0, 0)));
}

#[test]
fn a_hidden_change_leaves_no_trace() {
    let mut run = Played::new(4, 24, RING, JOIN);
    run.until(400);
    run.moves = run.moves.without_change();
    assert_eq!(run.labels(), ["4 keys", "9 keys", "11 keys", "0 keys"]);
    assert_eq!((run.title(), run.dots(2, DotState::Staying), run.dots(3, DotState::Arrived)), (None, 11, 0));
}
