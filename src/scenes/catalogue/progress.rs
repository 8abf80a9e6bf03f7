//! Which scenes were played to their end, as the browser keeps it for both pages.

/// The browser's key for their names, with spaces between them.
pub const STORAGE_KEY: &str = "netsplit.played";
/// The lab's older key: `NAME ANSWER done`, with semicolons between them.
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
