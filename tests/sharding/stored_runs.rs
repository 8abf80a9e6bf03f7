//! Links of sharded runs from revisions 1 to 5, with crashes, cuts, queues and resharding. Each line of `stored_runs.tsv` has a
//! run's hash and its link. Never regenerate the file: people have shared links like these.

use netsplit_scenario::Session;

#[test]
#[ignore = "slow"]
fn stored_sharded_runs_replay() {
    let lines: Vec<&str> = include_str!("stored_runs.tsv").lines().collect();
    assert_eq!(lines.len(), 18);
    for (number, line) in (1..).zip(lines) {
        let (hash, link) = line.split_once('\t').expect("a hash and a link");
        let (mut session, until, _) = Session::open(link).expect("it opens");
        session.advance(until, u64::MAX);
        assert_eq!(format!("{:016x}", session.hash()), hash, "line {number}");
    }
}
