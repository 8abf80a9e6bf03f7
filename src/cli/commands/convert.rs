//! `netsplit link` and `netsplit text`: convert a scenario file to a link, and back.

use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_scenario::link::{SharedRun, encode};
use netsplit_sim::cluster::Progress;
use netsplit_sim::time::{Span, Time};
use serde_json::json;

use crate::input::{ReadFile, open};
use crate::reply::{Reply, sentences};
use crate::{json, warnings};

/// The link of a scenario, with the hash of its run at an instant. Without the address of a `lab`, it is
/// only the code.
pub(crate) fn to_link(
    file: &str,
    until: Option<Time>,
    lab: Option<&str>,
    read: ReadFile<'_>,
) -> Result<Reply, String> {
    let shared = open(file, read)?;
    let until = until.unwrap_or(shared.opens_at());
    let mut session =
        Session::new(shared.scenario).map_err(|problems| sentences(file, &problems))?.with_thinning();
    let progress = session.seek(until, u64::MAX);
    let code = warnings::exit_code(&session, progress);
    let error = if progress == Progress::TraceFull {
        warnings::stopped_early(&session, until)
    } else {
        String::new()
    };
    let shared =
        SharedRun { scenario: session.scenario().clone(), until: session.now(), hash: Some(session.hash()) };
    let link = encode(&shared).map_err(|problem| format!("{file}: {problem}\n"))?;
    let address = lab.map(|lab| format!("{lab}#/lab/")).unwrap_or_default();
    Ok(Reply { code, out: format!("{address}{link}\n"), error })
}

/// The text of a link. As JSON: `scenario`, with the fields of the text; `time_ns`, the instant that the link shows; and
/// `hash`, that of the run there, or `null`.
pub(crate) fn to_text(link: &str, json: bool, read: ReadFile<'_>) -> Result<Reply, String> {
    let shared = open(link, read)?;
    let hash = shared.hash.map(|hash| format!("{hash:016x}"));
    if json {
        let scenario =
            serde_json::to_value(&shared.scenario).map_err(|error| format!("{link}: {error}\n"))?;
        let file = json!({ "scenario": scenario, "time_ns": shared.opens_at().0, "hash": hash });
        return Ok(Reply::good(json::print(file)));
    }
    let until = Span(shared.opens_at().0).as_ms();
    let hash = hash.map(|hash| format!(", where the hash of the run is {hash}")).unwrap_or_default();
    let text = text::write(&shared.scenario);
    Ok(Reply::good(format!("# Shared at {until} ms{hash}.\n{text}")))
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use crate::tests::{json, netsplit, perform, with_files};

    #[test]
    fn a_link_for_a_site_is_a_whole_address() {
        let link = |site: &str| netsplit(&["link", "a.toml", "--until", "1ms", "--site", site]);
        let code = netsplit(&["link", "a.toml", "--until", "1ms"]).out;
        for end in ["", "/", "/index.html", "/lab", "/lab/", "/lab.html", "/lab/#/lab/3.old?raft"] {
            let address = link(&format!("https://example.org/ds{end}")).out;
            assert_eq!(address, format!("https://example.org/ds/lab/#/lab/{code}"));
        }
        assert_eq!(link("file:///netsplit.html").out, format!("file:///netsplit.html?lab/#/lab/{code}"));
        for wrong in ["", "example.org", "https://", "ftp://example.org"] {
            assert_eq!(link(wrong).code, 64, "{wrong}");
        }
    }

    #[test]
    fn an_empty_file_is_not_taken_for_a_history() {
        let reply = with_files(&["run", "new.toml"], &[("new.toml", "\n")]);
        assert_eq!((reply.code, reply.error.as_str()), (64, "new.toml: This file is empty\n"));
        let reply = with_files(&["run", "cut.json"], &[("cut.json", "{\"nodes\": [")]);
        assert!(reply.error.contains("the file ends in the middle of a list"), "{}", reply.error);
    }

    #[test]
    fn a_link_is_the_same_run_and_its_hash_is_verified() {
        let link = netsplit(&["link", "a.toml"]).out;
        let link = link.trim();
        assert!(link.starts_with("3.") && link.len() < 200, "{}", link.len());
        let report = json(&netsplit(&["run", link, "--json"]));
        assert_eq!(report["replay"], "verified");
        assert_eq!(report["hash"], json(&netsplit(&["run", "a.toml", "--json"]))["hash"]);
        let address = format!("https://example.org/netsplit/#{link}");
        assert_eq!(json(&netsplit(&["run", &address, "--json", "--seed", "9"]))["replay"], Value::Null);
        let text = netsplit(&["text", link]);
        assert!(text.out.starts_with("# Shared at 10000 ms, where the hash of the run is "));
        assert!(text.out.contains("\ntitle = \"A cut\"\n") && text.out.contains("\naction = \"isolate\"\n"));
    }

    #[test]
    fn a_link_and_its_json_are_the_same_run() {
        let link = netsplit(&["link", "a.toml", "--until", "750ms"]).out;
        let as_json = netsplit(&["text", link.trim(), "--json"]).out;
        let link_run = json(&netsplit(&["run", link.trim(), "--json"]));
        assert_eq!(link_run["time_ns"], 750_000_000);
        let read = |name: &str| Ok((name == "pair.json").then(|| as_json.clone()));
        let words: Vec<String> =
            ["run", "pair.json", "--until", "750ms", "--json"].iter().map(|&word| word.to_owned()).collect();
        assert_eq!(json(&perform(&words, &read))["hash"], link_run["hash"]);
    }

    #[test]
    fn a_link_with_another_hash_differs() {
        use netsplit_scenario::link::{decode, encode};
        let link = netsplit(&["link", "a.toml"]).out;
        let mut shared = decode(&link).expect("valid");
        shared.hash = shared.hash.map(|hash| hash ^ 1);
        let reply = netsplit(&["run", &encode(&shared).expect("short"), "--json"]);
        assert_eq!((reply.code, &json(&reply)["replay"]), (1, &"differs".into()));
    }

    #[test]
    fn a_history_is_no_scenario() {
        let reply = netsplit(&["run", "holds.jsonl"]);
        let expected = "holds.jsonl: this is a history, not a scenario; use netsplit check for it\n";
        assert_eq!((reply.code, reply.error.as_str()), (64, expected));
    }
}
