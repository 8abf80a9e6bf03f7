//! A failure's headline says in plain words what the clients saw.

use super::*;

#[test]
#[ignore = "slow"]
fn a_headline_describes_its_run_before_it_names_the_guarantee() {
    netsplit_scripting::provide();
    let cases = [
        ("survive-a-crash", "", "Ada's write is missing after a crash (not linearizable)"),
        ("survive-a-crash", "always-null", "Bo's read missed Ada's completed write ("),
        ("survive-a-crash", "reads-before-the-flush", "A value was read, and then it disappeared ("),
        ("count-once", "", "Bo read a total that is too high ("),
        ("count-once", "no-sync", "Bo read a total that is too low ("),
        ("merging-counter", "", "Ada read a total that is too low"),
        ("primary-backup", "", "A client saw an older value after a newer one (violates monotonic reads)"),
        ("last-writer-wins", "", "Two writes were seen in opposite orders (not sequentially consistent)"),
        ("last-writer-wins", "wall-clock", "A client didn't see its own write ("),
        ("last-writer-wins", "sends-once", "The nodes ended up with different values ("),
        ("quorum-register", "", "Chie's read missed Ada's completed write ("),
        ("quorum-register", "no-tie-break", "Two writes were seen in opposite orders ("),
        ("move-a-shard", "", "Bo's read missed Ada's completed write ("),
        ("paxos", "", "Chie's write was rejected, but no other write had won ("),
        ("paxos", "keeps-its-own-value", "Two competing writes both won ("),
    ];
    for (id, mistake, start) in cases {
        let exercise = catalogue::find(id).unwrap();
        let source = match mistake {
            "" => exercise.starter.clone(),
            _ => read(&folder(&exercise).join(format!("mistakes/{mistake}.js"))),
        };
        let grader = Grader::new(&exercise, &source).unwrap();
        let finding = (0..exercise.tests.len()).find_map(|test| grader.test(test).unwrap()).unwrap().finding;
        assert!(finding.headline.starts_with(start), "{id} {mistake}: {finding:?}");
    }
}
