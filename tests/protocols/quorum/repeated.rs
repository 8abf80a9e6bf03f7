//! Requests that reach a coordinator twice, and requests that it doesn't support.

use netsplit_protocols::atomic_register::{self, AtomicRegister};
use netsplit_protocols::quorum::{Quorum, Rules, Versions};
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::history::{Call, Outcome};
use netsplit_sim::ids::{ClientId, NodeId, Value};
use netsplit_sim::protocol::{Protocol, Settings};
use netsplit_sim::time::Span;

use super::{K, at, copies, line, outcome, read, start, until, values, write};

/// One node. The first client's answer is lost and it asks again, after the second client has written; in between the
/// node may crash.
fn asked_twice<P: Protocol>(settings: impl Settings, crash: bool) -> Cluster {
    let mut setup = line(&[0]);
    let mut second = setup.clients[0].clone();
    second.name = "c2".to_owned();
    setup.clients[0].timeout = Span::from_ms(50);
    setup.clients[0].retries = 1;
    setup.clients.push(second);
    let mut cluster = start::<P>(&setup, settings);
    at(&mut cluster, 1, &Action::CutOneWay(NodeId(0).into(), ClientId(0).into()));
    cluster.act(&write(0, K, 7));
    at(&mut cluster, 20, &Action::HealAll);
    // The second client reads first, so that with vectors its write supersedes the first one.
    cluster.act(&read(1, K));
    at(&mut cluster, 25, &write(1, K, 8));
    if crash {
        at(&mut cluster, 30, &Action::CrashUnsynced(NodeId(0)));
        at(&mut cluster, 31, &Action::Restart(NodeId(0)));
    }
    until(&mut cluster, 200);
    cluster
}

#[test]
fn a_write_that_is_asked_for_twice_is_made_once() {
    fn check<P: Protocol>(settings: impl Settings) {
        for crash in [false, true] {
            let cluster = asked_twice::<P>(settings.clone(), crash);
            assert_eq!(outcome(&cluster, 0), Outcome::Written, "the second attempt is answered");
            assert_eq!(copies(&cluster, K), [[8]], "and brings nothing back");
        }
    }
    check::<Quorum>(Rules::defaults(1));
    check::<Quorum>(Rules { versions: Versions::Vectors, ..Rules::defaults(1) });
    check::<AtomicRegister>(atomic_register::Settings::defaults(1));
}

/// Every message arrives twice. A replica that answers twice counts once.
#[test]
fn a_replica_that_answers_twice_counts_once() {
    fn check<P: Protocol>(settings: impl Settings, down: &[u16]) {
        let mut setup = line(&[0, 100, 200]);
        setup.network.duplicate = 1.0;
        let mut cluster = start::<P>(&setup, settings);
        down.iter().for_each(|&n| cluster.act(&Action::Crash(NodeId(n))));
        at(&mut cluster, 1, &write(0, K, 7));
        at(&mut cluster, 1_500, &read(0, K));
        until(&mut cluster, 4_000);
        assert!(!outcome(&cluster, 0).is_success() && !outcome(&cluster, 1).is_success());
    }
    check::<Quorum>(Rules { r: 3, w: 3, ..Rules::defaults(3) }, &[2]);
    check::<Quorum>(Rules { r: 3, w: 3, versions: Versions::Vectors, ..Rules::defaults(3) }, &[2]);
    check::<AtomicRegister>(atomic_register::Settings::defaults(3), &[1, 2]);
}

#[test]
fn what_needs_agreement_is_refused_by_name() {
    fn check<P: Protocol>() {
        let mut cluster = start::<P>(&line(&[0, 10, 20]), P::Settings::defaults(3));
        let value = Value(1);
        let calls = [
            Call::Cas { key: K, from: None, to: value },
            Call::Add { key: K, amount: 1 },
            Call::Insert { key: K, value },
            Call::Remove { key: K, value },
        ];
        for (i, call) in calls.into_iter().enumerate() {
            at(&mut cluster, 10 * i as u64, &Action::Operate(ClientId(0), call));
        }
        at(&mut cluster, 50, &read(1, K));
        until(&mut cluster, 100);
        assert!(
            (0..4).all(|i| matches!(outcome(&cluster, i), Outcome::Refused(why) if why.text().len() > 20))
        );
        assert!(values(&cluster, 4).is_empty());
    }
    check::<Quorum>();
    check::<AtomicRegister>();
}
