//! Explanations of results: which nodes had a lost write, why it was lost, and whether the run left the contract.

use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_sim::protocol::{Fault, Promise, Survives};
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
    assert!(!is_promised && why.contains("guarantees nothing after a wipe"), "{why}");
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
        for tolerance in settings.iter().flat_map(|values| (entry.contract)(values, nodes).tolerances) {
            let is_counted = match tolerance.survives {
                Survives::Any => true,
                Survives::Nodes(_) => counted[..2].contains(&tolerance.fault),
                Survives::None => counted.contains(&tolerance.fault),
            };
            assert!(is_counted, "{}: {tolerance:?}", about.id);
        }
    }
}
