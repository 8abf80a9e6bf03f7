//! Reads the list of completed scenes, which both pages keep in browser storage.

/// The storage key for their names, separated by spaces.
pub const STORAGE_KEY: &str = "netsplit.played";
/// The lab's older key, whose entries are `NAME ANSWER done`, separated by semicolons.
pub const LEGACY_STORAGE_KEY: &str = "netsplit.progress";

/// The names under either key.
pub fn read(stored: &str, once: &str) -> Vec<String> {
    let done = |entry: &str| entry.strip_suffix(" done")?.split(' ').next().map(str::to_owned);
    let mut names: Vec<String> = stored.split_whitespace().map(str::to_owned).collect();
    for name in once.split(';').filter_map(done) {
        if !names.contains(&name) {
            names.push(name);
        }
    }
    names
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_was_done_before_both_pages_shared_a_list_stays_done() {
        let names = read("news doors", "light-floor floor done;batching one begun;news none done");
        assert_eq!(names, ["news", "doors", "light-floor"]);
        assert!(read("", "").is_empty());
    }
}
