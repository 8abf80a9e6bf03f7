//! A link from an earlier version plays on today's simulator, with one quiet notice.

use netsplit_sim::ids::NodeId;

use super::{page, settle};
use crate::shell::Lab;
use crate::state::page::outbox::Tone;
use crate::state::run::side::Side;

/// Revision 1, in which the old primary, east, deposes west when it returns.
const FAILOVER: &str = "3.eTFutYHIr6AlTwOs8LKlUn_-FCbzb9xxXuDeSC3EduBPTfa-fubqJeUErX05NRJo9SgaKYq8QaHI8Ageqcgfct0ZDqQz9w3hreBwAiiEaCzxXXuwlB7u";
/// Revision 17. It drops message 999999, which is never sent.
const DROPS_A_MESSAGE: &str = "3.TnXPI4Go1rkHPa0o3a9MyCX-DRdNv-Y3wvDSxX3e8QSbin3qg0vZiK76";

fn open(hash: &str) -> Lab {
    let mut lab = page(hash);
    settle(&mut lab);
    lab
}

/// For each notice: whether it is the one about an earlier version, and whether it warns about numbers.
fn notices(lab: &Lab) -> Vec<[bool; 2]> {
    let notices = lab.workspace.out.notices();
    assert!(notices.iter().all(|notice| notice.tone == Tone::Plain), "{notices:?}");
    notices
        .iter()
        .map(|notice| ["earlier version", "by number"].map(|words| notice.text.contains(words)))
        .collect()
}

#[test]
fn an_earlier_link_plays_with_every_fix_and_says_so_once() {
    let lab = open(&format!("#/lab/{FAILOVER}"));
    assert_eq!(notices(&lab), [[true, false]]);
    let session = &lab.run(Side::A).session;
    assert!(session.cluster().view(NodeId(1)).leads && !session.cluster().view(NodeId(0)).leads);
    let shared_again = open(&format!("#/lab/{}", session.link().expect("it is short")));
    assert!(notices(&shared_again).is_empty());
}

#[test]
fn a_comparison_and_an_embed_get_one_notice() {
    for hash in [format!("#/compare/{FAILOVER}/{FAILOVER}"), format!("#/embed/{FAILOVER}")] {
        assert_eq!(notices(&open(&hash)), [[true, false]], "{hash}");
    }
}

#[test]
fn the_notice_warns_about_a_numbered_message_or_request() {
    let lab = open(&format!("#/lab/{DROPS_A_MESSAGE}"));
    assert_eq!(notices(&lab), [[true, true]]);
    assert_eq!(
        lab.run(Side::A).session.describe_step(0),
        "tried to drop message 999999, which wasn’t in flight"
    );
    for view in ["request=3", "request=999999", "why=stale-999999"] {
        assert_eq!(notices(&open(&format!("#/lab/{FAILOVER}?{view}")))[0], [true, true], "{view}");
    }
}
