//! The page of the site that compares the same two designs as the table.

use netsplit_experiments::replication_modes::MODES;

/// The id of each page, with the modes that match its first design and its second.
const PAGES: [(&str, &[&str], &[&str]); 8] = [
    ("sync-or-async", &["synchronous", "semisynchronous"], &["asynchronous"]),
    ("one-backup-or-all", &["semisynchronous"], &["synchronous"]),
    ("standby-or-read-replica", &["synchronous", "semisynchronous"], &["read-replicas"]),
    ("primary-or-replica-reads", &["asynchronous"], &["read-replicas"]),
    (
        "one-leader-or-several",
        &["synchronous", "semisynchronous", "asynchronous", "read-replicas", "failover", "raft"],
        &["multi-leader"],
    ),
    ("leader-or-leaderless", &["raft"], &["quorum"]),
    ("majority-or-one", &["quorum"], &["one"]),
    ("local-or-global-quorum", &["local-quorum"], &["quorum"]),
];

/// `designs` are the phrases of two modes.
pub(super) fn page(designs: [&str; 2]) -> Option<&'static str> {
    // Several modes can have the same phrase.
    let has = |ids: &[&str], phrase| MODES.iter().any(|mode| mode.says == phrase && ids.contains(&mode.id));
    let compares = |first, second| has(first, designs[0]) && has(second, designs[1]);
    PAGES
        .into_iter()
        .find(|(_, first, second)| compares(first, second) || compares(second, first))
        .map(|(id, ..)| id)
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;

    #[test]
    fn each_pair_of_modes_leads_to_a_page_that_exists_in_either_order() {
        let phrase = |id: &&str| MODES.iter().find(|mode| mode.id == *id).expect(id).says;
        for (id, first, second) in PAGES {
            let file = format!("../../static/answers/choices/{id}.toml");
            assert!(Path::new(env!("CARGO_MANIFEST_DIR")).join(file).is_file(), "{id}");
            for (a, b) in first.iter().flat_map(|a| second.iter().map(move |b| (phrase(a), phrase(b)))) {
                assert_eq!([page([a, b]), page([b, a])], [Some(id); 2], "{a}, {b}");
            }
        }
        assert_eq!(page([phrase(&"raft"); 2]), None);
    }
}
