//! Links of sharded runs from revisions 1 to 5, with crashes, cuts, queues and resharding. Never regenerate `stored_runs.txt`: people
//! have shared links like these.

use netsplit_scenario::Session;

#[test]
#[ignore = "slow"]
fn stored_sharded_runs_play_with_their_one_controller() {
    let links: Vec<&str> = include_str!("stored_runs.txt").lines().collect();
    assert_eq!(links.len(), 18);
    for (number, link) in (1..).zip(links) {
        let (mut session, until, hash) = Session::open(link).expect("it opens");
        session.advance(until, u64::MAX);
        assert_eq!((session.now(), hash), (until, None), "line {number}");
        assert!(
            session.cluster().history().operations.iter().any(|one| one.outcome.is_success()),
            "line {number}"
        );
        let file = netsplit_scenario::format::text::write(session.scenario());
        assert!(file.contains("\ncontrollers = 1\n"), "line {number}");
    }
}
