//! Explanations of results: which nodes had a lost write, why it was lost, and whether the run left the contract.

use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_sim::protocol::{About, Fault, Promise, Range, Survives};
use netsplit_sim::time::{Span, Time};

const NODES: &str = r#"nodes = [{ name = "a" }, { name = "b", x_km = 200 }, { name = "c", y_km = 300 }]"#;

fn played(protocol: &str, client: &str, script: &[&str]) -> Session {
    let write = r#"{ at = "1s", action = "write", client = "u", value = 7 }"#;
    let steps: Vec<String> = script.iter().map(|step| format!("{{ {step} }}")).collect();
    let scenario = format!(
        "protocol = {{ {protocol} }}\n{NODES}\nclients = [{{ name = \"u\", pace = {{ kind = \"silent\" }}{client} }}]\n\
         script = [{write}, {}]",
        steps.join(", ")
    );
    let mut session = Session::new(text::parse(&scenario).expect("a scenario")).expect("valid");
    session.advance(Time::ZERO + Span::from_s(6), u64::MAX);
    session
}

fn loss(mut session: Session) -> String {
    let verdicts = session.check_results();
    let (_, verdict) = verdicts.iter().find(|(name, _)| *name == "no-lost-writes").expect("it is checked");
    verdict.sentence().to_owned()
}

#[test]
fn a_write_that_every_node_had_is_lost_to_a_wiped_primary() {
    let sentence = loss(played(
        r#"name = "primary-backup", acks = 2, failover = "automatic", suspect_after = "9s""#,
        "",
        &[r#"at = "2s", action = "wipe", node = "a""#, r#"at = "3s", action = "restart", node = "a""#],
    ));
    assert!(
        sentence.starts_with("1 of 1 acknowledged write was lost. a, b and c had applied it."),
        "{sentence}"
    );
    let why = "c discarded the only remaining copy to resync from a, whose disk had been wiped at 2.000 s.";
    assert!(sentence.ends_with(why), "{sentence}");
}

#[test]
fn a_write_that_was_never_replicated_is_lost_in_a_failover() {
    let sentence = loss(played(
        r#"name = "primary-backup", acks = 0, failover = "automatic""#,
        "",
        &[
            r#"at = "1s", action = "partition", groups = [["a", "u"], ["b", "c"]]"#,
            r#"at = "3s", action = "heal-all""#,
        ],
    ));
    assert!(sentence.contains("Only a had applied it."), "{sentence}");
    assert!(sentence.ends_with("a resynced from b and discarded the only remaining copy."), "{sentence}");
}

#[test]
fn a_wipe_ends_rafts_guarantees_from_then_on() {
    let mut session = played(r#"name = "raft""#, "", &[r#"at = "2s", action = "wipe", node = "b""#]);
    let (is_promised, why) = session.guarantee_status()("linearizable");
    assert!(!is_promised && why.starts_with("A disk was wiped"), "{why}");
    assert!(session.guarantee_status_without_faults()("linearizable").0);
    session.seek(Time::ZERO + Span::from_s(1), u64::MAX);
    assert!(session.guarantee_status()("linearizable").0);
}

#[test]
fn a_fault_within_the_contract_ends_nothing() {
    let wipe = |node| format!(r#"at = "2s", action = "wipe", node = "{node}""#);
    let is_promised = |steps: &[&str]| {
        played(r#"name = "quorum", r = 3, w = 2"#, "", steps).guarantee_status()(
            Promise::ReadYourWrites.checker(),
        )
        .0
    };
    assert!(is_promised(&[&wipe("a"), &wipe("a")]), "R + W - N - 1 = 1 replica may be wiped");
    assert!(!is_promised(&[&wipe("a"), &wipe("b")]));
}

#[test]
fn a_wrong_clock_ends_fresh_reads_but_not_convergence() {
    let skew = [r#"at = "2s", action = "clock", node = "b", ahead_ms = -500"#];
    let terms = played(r#"name = "quorum", r = 2, w = 2, anti_entropy = "on""#, "", &skew).guarantee_status();
    assert!(terms(Promise::ReadYourWrites.checker()).1.contains("clock"));
    assert!(terms("converges").0);
    assert!(played(r#"name = "raft""#, "", &skew).guarantee_status()("linearizable").0);
}

#[test]
fn a_retry_counts_only_once_it_has_happened() {
    let is_promised =
        |step| played(r#"name = "abd""#, ", retries = 1", &[step]).guarantee_status()("linearizable").0;
    assert!(is_promised(r#"at = "1s", action = "crash", node = "c""#));
    assert!(!is_promised(r#"at = "1s", action = "crash", node = "a""#));
}

#[test]
fn a_violation_is_expected_for_the_reason_in_the_settings() {
    let cases = [
        (
            r#"name = "quorum", r = 1, w = 1"#,
            "linearizable",
            "R + W is not greater than N, so a read can miss",
        ),
        (r#"name = "quorum", r = 2, w = 2"#, "linearizable", "overlapping quorums aren’t enough"),
        (r#"name = "quorum", short = "accept""#, "linearizable", "the coordinator accepts requests without"),
        (r#"name = "quorum", n = 2, sloppy = "on""#, "linearizable", "with a sloppy quorum"),
        (r#"name = "quorum""#, "converges", "anti-entropy is off"),
        (r#"name = "quorum""#, "no-lost-writes", "last-write-wins keeps only"),
        (r#"name = "primary-backup", reads = "any""#, "linearizable", "backups serve reads"),
        (
            r#"name = "primary-backup", acks = 0, reads = "any""#,
            "no-lost-writes",
            "replication is asynchronous",
        ),
        (
            r#"name = "primary-backup", failover = "automatic", epochs = "off""#,
            "linearizable",
            "without epochs",
        ),
        (r#"name = "raft", reads = "any""#, "linearizable", "any replica can serve reads"),
        (
            r#"name = "raft", reads = "lease", keep_leader = "off""#,
            "linearizable",
            "leader stickiness is off",
        ),
        (r#"name = "abd", write_back = "off""#, "linearizable", "read write-back is off"),
        (r#"name = "gossip", mode = "rumor-mongering""#, "converges", "rumour mongering stops"),
    ];
    for (protocol, checker, reason) in cases {
        let expectation = played(protocol, "", &[]).expectation(checker);
        assert!(expectation.starts_with(&format!("This is expected: {reason}")), "{protocol}: {expectation}");
    }
}

#[test]
fn a_violation_in_raft_is_a_bug_unless_a_fault_is_outside_its_model() {
    let after = |action: &str| {
        let step = format!(r#"at = "2s", action = "{action}", node = "b""#);
        played(r#"name = "raft""#, "", &[&step]).expectation("linearizable")
    };
    assert_eq!(
        after("crash"),
        "This is not expected: Raft should guarantee linearizability with these settings and faults, so this is a bug."
    );
    assert_eq!(
        after("wipe"),
        "This is expected: a disk was wiped, and these settings assume that disks keep their data."
    );
}

#[test]
fn a_fault_is_named_even_if_the_settings_lack_the_guarantee() {
    let skew = r#"at = "2s", action = "clock", node = "b", ahead_ms = -500"#;
    let expectation = played(r#"name = "quorum""#, "", &[skew]).expectation("linearizable");
    assert!(expectation.starts_with("This is expected: a node’s clock was wrong"), "{expectation}");
    assert!(expectation.contains("A separate weakness is that overlapping quorums"), "{expectation}");
    let wipe = r#"at = "2s", action = "wipe", node = "a""#;
    let expectation = played(r#"name = "quorum", r = 1, w = 1"#, "", &[wipe]).expectation("no-lost-writes");
    assert!(expectation.starts_with("This is expected: a disk was wiped"), "{expectation}");
}

#[test]
fn the_reason_comes_from_the_node_with_the_weaker_settings() {
    let step = r#"at = "2s", action = "configure", node = "c", parameters = { reads = "any" }"#;
    let expectation = played(r#"name = "raft""#, "", &[step]).expectation("linearizable");
    assert!(expectation.starts_with("This is expected: any replica can serve reads"), "{expectation}");
}

#[test]
fn a_sharded_cluster_tolerates_no_wipe() {
    let is_guaranteed = |partitioning: &str| {
        let scenario = format!(
            "protocol = {{ name = \"quorum\", r = 3, w = 3 }}\n{NODES}\n{partitioning}\n\
             script = [{{ at = \"1s\", action = \"wipe\", node = \"b\" }}]"
        );
        let mut session = Session::new(text::parse(&scenario).expect("a scenario")).expect("valid");
        session.advance(Time::ZERO + Span::from_s(2), u64::MAX);
        session.guarantee_status()(Promise::ReadYourWrites.checker()).0
    };
    assert!(is_guaranteed(""));
    assert!(!is_guaranteed(r#"partitioning = { scheme = "ring" }"#));
}

/// Each protocol's defaults, and every way to change up to two of its counts and choices to one of their first values.
fn settings_to_try(about: &About, nodes: u16) -> Vec<String> {
    let mut changes = Vec::new();
    for parameter in about.parameters.iter().filter(|parameter| !parameter.is_flaw()) {
        let (id, (least, most)) = (parameter.id, parameter.range.bounds(nodes));
        match &parameter.range {
            Range::Choice { of, .. } => changes.extend(of.iter().map(|one| (id, format!("{:?}", one.id)))),
            Range::Time { .. } => {}
            _ => changes.extend((least..=most.min(least + 2)).map(|value| (id, value.to_string()))),
        }
    }
    let name = format!("name = {:?}", about.id);
    let mut all = vec![name.clone()];
    for (place, (id, value)) in changes.iter().enumerate() {
        let one = format!("{name}, {id} = {value}");
        let others = changes[..place].iter().filter(|(other, _)| other != id);
        all.extend(others.map(|(id, value)| format!("{one}, {id} = {value}")));
        all.push(one);
    }
    all
}

#[test]
#[ignore = "slow"]
fn every_protocol_explains_a_violation_of_every_guarantee() {
    for entry in netsplit_protocols::ALL {
        let about = (entry.about)();
        let mut checked = 0;
        for settings in settings_to_try(&about, 3) {
            let scenario = text::parse(&format!("protocol = {{ {settings} }}\n{NODES}"));
            // Some combinations, such as R above N, are invalid.
            let Some(session) = scenario.ok().and_then(|scenario| Session::new(scenario).ok()) else {
                continue;
            };
            let status = session.guarantee_status();
            for checker in session.checkers() {
                let ((is_guaranteed, reason), expectation) =
                    (status(checker.name), session.expectation(checker.name));
                let context = format!("{settings}, {}: {expectation}", checker.name);
                if is_guaranteed {
                    assert!(
                        expectation.starts_with(&format!("This is not expected: {}", about.title)),
                        "{context}"
                    );
                    assert!(expectation.ends_with("so this is a bug."), "{context}");
                } else {
                    assert_ne!(reason, status("no such checker").1, "a generic reason for {context}");
                    assert!(expectation.starts_with("This is expected: "), "{context}");
                    assert!(expectation.ends_with(&reason[1..]) && reason.ends_with('.'), "{context}");
                }
            }
            checked += 1;
        }
        assert!(checked >= about.parameters.len() - 1, "{}: only {checked} valid settings", about.id);
    }
}

/// A session counts only these faults, so no contract may limit another.
#[test]
fn contracts_limit_only_faults_that_are_counted() {
    let counted = [Fault::Wipe, Fault::Lie, Fault::ClockSkew, Fault::ClockDrift, Fault::Retry];
    for (entry, nodes) in netsplit_protocols::ALL.iter().flat_map(|entry| (1..=6).map(move |n| (entry, n))) {
        let about = (entry.about)();
        let defaults: Vec<u64> = about.parameters.iter().map(|one| one.range.default_value(nodes)).collect();
        let mut settings = vec![defaults.clone()];
        for (place, parameter) in about.parameters.iter().enumerate() {
            let (least, most) = parameter.range.bounds(nodes);
            for value in least..=most.min(least + 8) {
                settings.push(defaults.clone());
                settings.last_mut().expect("just pushed")[place] = value;
            }
        }
        for tolerance in
            settings.into_iter().flat_map(|values| (entry.contract)(&values.into(), nodes).tolerances)
        {
            let is_counted = match tolerance.survives {
                Survives::Any => true,
                Survives::Nodes(_) => counted[..2].contains(&tolerance.fault),
                Survives::Within(_) => tolerance.fault == Fault::ClockSkew,
                Survives::None => counted.contains(&tolerance.fault),
            };
            assert!(is_counted, "{}: {tolerance:?}", about.id);
        }
    }
}
