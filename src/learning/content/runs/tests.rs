//! Tests the lookup of runs, the files in `static/runs`, and the claims in `static/examples.toml`.

use std::fs;
use std::path::{Path, PathBuf};

use netsplit_scenario::format::derived::Instant;
use netsplit_scenario::format::fields::{Fields, Reader};
use netsplit_scenario::format::files::read_folder;
use netsplit_scenario::format::toml_tree;
use netsplit_scenario::format::tree::Tree;
use netsplit_sim::time::Time;

use super::{Moment, Runs, Variant};
use crate::scene::read::{items, texts as list_of_texts};
use crate::{course, terms};

fn in_static(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../static").join(name)
}

fn site_runs() -> Runs {
    Runs::for_folder(&in_static("terms")).expect("no run has a mistake")
}

fn read_tree(path: &Path) -> Tree {
    let text = fs::read_to_string(path).expect("the file is readable");
    toml_tree::read(&text).unwrap_or_else(|problems| panic!("{}: {problems:?}", path.display()))
}

#[test]
fn every_run_is_valid_has_a_unique_id_and_is_used() {
    let files = |folder| read_folder(&in_static(folder), "toml", |_, text| Ok(text.to_owned()));
    let users = ["terms", "course"].map(|folder| files(folder).expect("readable").concat()).concat()
        + &fs::read_to_string(in_static("examples.toml")).expect("readable");
    let runs = site_runs();
    assert!(runs.shared.len() > 100, "{}", runs.shared.len());
    for (id, path) in &runs.shared {
        assert_eq!(runs.find(id).err(), None);
        let is_used = ["run", "beside"].iter().any(|field| users.contains(&format!("{field} = \"{id}\"")));
        assert!(is_used, "no term, lesson or example uses {}", path.display());
    }
}

/// Plays one of an example's `checks`: its run with `change` merged in, and the steps of `do` added to the script.
fn check_example(fields: &mut Fields<'_>, run: Tree) -> Option<()> {
    let session = Variant::of(run).changed_by(fields).start();
    let from = Time::ZERO + fields.span("from_ms").unwrap_or_default();
    let moment = Moment {
        at_ms: Instant(fields.require_time("at_ms")),
        say: fields.require_text("say", "what there is to see"),
        claims: list_of_texts(fields, "claims"),
        claims_beside: Vec::new(),
    };
    assert!(!moment.claims.is_empty(), "{:?} has no claims", moment.say);
    let session = session.unwrap_or_else(|problems| panic!("{:?}: {problems:#?}", moment.say));
    if let Err(problem) = moment.check(&mut [session], from) {
        fields.reader().add(fields.get("claims")?.line, &fields.path(&problem.field), problem.message);
    }
    Some(())
}

#[test]
#[ignore = "slow"]
fn the_claims_of_the_examples_hold() {
    let (runs, list, reader) = (site_runs(), read_tree(&in_static("examples.toml")), Reader::default());
    let mut fields = reader.table("", &list);
    let checks = fields.tables("examples", usize::MAX, |fields| {
        let id = fields.require_text("run", "the id of a run");
        let run = read_tree(runs.shared_file(&id).expect("the id names one run"));
        if fields.boolean("in_lab") != Some(false) {
            fields.require("ms_per_second", "the playback speed");
        }
        // The lab's build and the site's tests check these.
        for name in ["group", "what_if", "in_menu", "retired", "former_texts", "terms", "scenes", "lessons"] {
            fields.get(name);
        }
        items(fields, "checks", |fields| check_example(fields, run.clone())).len()
    });
    fields.get("groups");
    fields.finish();
    let problems: Vec<String> = reader.problems().iter().map(ToString::to_string).collect();
    assert!(problems.is_empty(), "static/examples.toml:\n{}", problems.join("\n"));
    assert!(checks.iter().sum::<usize>() > 0);
}

const TERM: &str = r#"topic = "Reads"
[[terms]]
name = "read"
says = "A request for a value."
see = { run = "one", at_ms = 10, say = "Look.", claims = ["leads.wanted >= 0"] }
"#;

const LESSON: &str = r#"title = "Reads"
says = "One question."
[[questions]]
title = "A read"
run = "one"
at_ms = 5
ask = "Which node?"
answers = ["This", "That"]
right = 1
mistake = "None."
stops = [{ at_ms = 10, say = "Look.", claims = ["leads.wanted >= 0"] }]
"#;

/// The claims above hold only in a run whose node has this name.
const WANTED: &str = "protocol = { name = \"single\" }\nnodes = [{ name = \"wanted\" }]";
const OTHER: &str = "protocol = { name = \"single\" }\nnodes = [{ name = \"other\" }]";

/// Packs a term and a lesson in a temporary folder with these runs, and returns the errors of each.
fn errors(case: &str, runs: &[(&str, &str)]) -> [String; 2] {
    let root = std::env::temp_dir().join(format!("netsplit-runs-{}-{case}", std::process::id()));
    for (file, text) in [("terms/a.toml", TERM), ("course/a.toml", LESSON)].iter().chain(runs) {
        let path = root.join(file);
        fs::create_dir_all(path.parent().expect("it is in a folder")).expect("a folder");
        fs::write(path, text).expect("a file");
    }
    let results = [terms::pack(&root.join("terms")), course::page(&root.join("course"))];
    fs::remove_dir_all(&root).expect("it was just created");
    results.map(|result| {
        let problems = result.err().unwrap_or_default();
        let text = problems.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n");
        text.replace(&format!("{}/", root.display()), "")
    })
}

#[test]
fn a_folders_own_runs_take_precedence_over_the_shared_store() {
    assert_eq!(errors("shared", &[("runs/topic/one.toml", WANTED)]), ["", ""]);
    assert_eq!(errors("terms", &[("terms/runs/one.toml", WANTED), ("runs/one.toml", OTHER)]), ["", ""]);
    let [term, lesson] =
        errors("course", &[("course/runs/one.toml", WANTED), ("terms/runs/one.toml", OTHER)]);
    assert!(term.contains("leads.wanted is not known") && lesson.is_empty(), "{term}\n{lesson}");
}

#[test]
fn unrelated_files_in_a_neighbouring_runs_folder_are_ignored() {
    let runs = [("terms/runs/one.toml", WANTED), ("runs/1/log.toml", "?"), ("runs/2/log.toml", "?")];
    assert_eq!(errors("unrelated", &runs), ["", ""]);
}

#[test]
fn a_missing_ambiguous_or_invalid_run_is_reported_where_it_is_used() {
    let [term, lesson] = errors("missing", &[("runs/topic/ones.toml", WANTED)]);
    assert_eq!(
        term,
        "a.toml: line 5: terms[1].see[1].run: nothing is called \"one\"; did you mean \"ones\"?"
    );
    assert!(lesson.starts_with("a.toml: line 5: questions[1].run: nothing is called"), "{lesson}");
    let [term, _] = errors("twice", &[("runs/a/one.toml", WANTED), ("runs/b/one.toml", WANTED)]);
    assert!(
        term.ends_with("runs/a/one.toml and runs/b/one.toml have the same id; rename one of them"),
        "{term}"
    );
    let [term, _] = errors("invalid", &[("runs/one.toml", &format!("{WANTED}\nkeys = 0"))]);
    assert!(term.starts_with("a.toml: line 5: terms[1].see[1].run: runs/one.toml: line 3: keys: "), "{term}");
}
