//! A refused operation never takes effect.

use netsplit_protocols::ALL;
use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_sim::history::Outcome;
use netsplit_sim::protocol::Reason;
use netsplit_test_seeds::scaled;
use netsplit_tests::scripted::{outcomes, seek};
use netsplit_tests::trials::Subject;
use netsplit_tests::{membership_trials, refusal_trials, sharded_trials};

#[test]
fn a_refusal_is_certain_only_if_there_is_no_other_copy_of_the_request() {
    let outcome = |retries: u8, duplicate: u8| {
        let source = format!(
            "protocol = {{ name = 'abd', timeout_ms = 300 }}
            network = {{ base_ms = 20, duplicate = {duplicate} }}
            nodes = [{{ name = 'a' }}, {{ name = 'b' }}, {{ name = 'c' }}]
            clients = [{{ name = 'app', home = 'a', retries = {retries}, timeout_ms = {}, pace = {{ kind = 'silent' }} }}]
            script = [
                {{ at_ms = 0, action = 'partition', groups = [['a'], ['b', 'c']] }},
                {{ at_ms = 10, action = 'write', client = 'app' }},
            ]",
            if retries > 0 { 300 } else { 900 },
        );
        let mut session = Session::new(text::parse(&source).unwrap()).unwrap();
        seek(&mut session, 2_000);
        outcomes(&session)[0]
    };
    assert_eq!(outcome(0, 0), Outcome::Refused(Reason::NoMajorityAndNothingSent));
    assert_eq!([outcome(1, 0), outcome(0, 1)], [Outcome::Unknown(Reason::NoMajorityAndNothingSent); 2]);
}

#[test]
#[ignore = "slow"]
fn no_protocol_applies_a_refused_operation_despite_retries_and_duplicates() {
    let plain = ALL.iter().map(|entry| ((entry.about)().id.to_owned(), Subject::from(entry), scaled(75)));
    let on_a_ring = sharded_trials::subjects().into_iter().filter(|(name, _)| name.starts_with("ring"));
    let with_controller =
        on_a_ring.chain(membership_trials::subjects()).map(|(name, subject)| (name, subject, scaled(25)));
    let mut refused = 0;
    for (name, subject, seeds) in plain.chain(with_controller) {
        let counts: Result<usize, String> =
            (0..seeds).map(|seed| refusal_trials::trial(&subject, seed)).sum();
        refused += counts.unwrap_or_else(|why| panic!("{name}, {why}"));
    }
    assert!(refused > 1_000, "{refused}");
}
