//! Tests that a run with a thinned trace reports the same results as one with a complete trace.

use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_sim::cluster::Progress;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::{Span, Time};

/// Many heartbeats, work that takes time, and writes that are lost early on.
const BUSY: &str = r#"
    protocol = { name = "primary-backup", acks = 0, failover = "automatic", heartbeat_ms = 5 }
    nodes = [{ name = "n1", service_ms = 0.1 }, { name = "n2", x_km = 2000 }, { name = "n3", y_km = 2000, fsync_ms = 1 }]
    clients = [{ name = "c1", home = "n1", pace = { kind = "open", per_second = 5 } }]
    script = [{ at = "1s", action = "partition", groups = [["n1"], ["n2", "n3"]] }, { at = "5s", action = "heal-all" }]
"#;

fn busy() -> Session {
    Session::new(text::parse(BUSY).expect("a scenario")).expect("valid")
}

/// All that it says at an instant, and its latest events.
fn says(session: &mut Session, at: Time) -> impl PartialEq + std::fmt::Debug + use<> {
    assert_eq!(session.seek(at, u64::MAX), Progress::Reached);
    let trace = session.cluster().trace();
    let latest: Vec<_> = trace.before(trace.len()).take(5_000).map(|(id, event)| (id, *event)).collect();
    let (whole, lately) =
        (session.metrics().list().to_vec(), session.metrics().window(at - Span::from_s(1), at));
    (session.hash(), session.loss_groups(), session.check_results().clone(), whole, lately, latest)
}

#[test]
#[ignore = "slow"]
fn thinning_changes_no_figure_and_going_back_brings_the_messages_back() {
    let (mut whole, mut long) = (busy(), busy().with_thinning());
    assert_eq!(whole.advance(Time::MAX, u64::MAX), Progress::TraceFull);
    let full = whole.now();
    let beyond = Time(full.0 / 10 * 11);
    let first_time = says(&mut long, beyond);
    let thinned = long.thinned_until().expect("the record was full");
    assert!(long.cluster().trace().kept().len() < long.cluster().trace().len() / 4);
    assert!(!long.lost_writes().discarded.is_empty());
    let metrics = long.metrics();
    assert_eq!(metrics.traffic(Time(1), beyond), None, "nothing is made up");
    assert_eq!(metrics.node_work(NodeId(0), Time::ZERO, thinned), None);

    for at in [full - Span(1), thinned, Time(full.0 / 3), Time(2_000_000_000)] {
        assert!(says(&mut long, at) == says(&mut whole, at), "at {at:?}");
    }
    assert_eq!(long.cluster().trace(), whole.cluster().trace());
    assert!(says(&mut long, beyond) == first_time);
}
