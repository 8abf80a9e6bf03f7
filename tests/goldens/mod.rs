//! Golden transcripts: a scenario in, every event of its run out, line by line. A change of any rule shows
//! as a difference that a person can read. `UPDATE=1` rewrites them; every fixed bug leaves one here.

mod quorum_model;

use std::path::Path;

use netsplit_scenario::export::transcript::transcript;
use netsplit_tests::cases::Case;

/// What the run of a scenario looks like: its events, then the verdicts and the hash.
fn play(case: &mut Case) -> String {
    case.play();
    let session = &mut case.session;
    let mut out = transcript(session.cluster(), &|endpoint| session.name_of(endpoint).to_owned());
    out.push('\n');
    for (name, verdict) in session.check_results().iter() {
        out.push_str(format!("{name}: {} {}", verdict.name(), verdict.sentence()).trim_end());
        out.push('\n');
    }
    out.push_str(&format!("hash: {:016x}\n", session.hash()));
    out
}

#[test]
fn every_golden_run_is_as_it_was() {
    let update = std::env::var_os("UPDATE").is_some();
    let scenarios = Case::all("goldens", "");
    assert!(scenarios.len() >= 4, "the goldens are gone");
    let mut differ = Vec::new();
    for mut case in scenarios {
        let golden = case.path.with_extension("txt");
        let run = play(&mut case);
        if update {
            std::fs::write(&golden, run).expect("the golden can be written");
        } else if std::fs::read_to_string(&golden).ok().as_deref() != Some(&run) {
            differ.push(first_difference(&golden, &run));
        }
    }
    assert!(differ.is_empty(), "UPDATE=1 rewrites the goldens\n{}", differ.join("\n"));
}

fn first_difference(golden: &Path, run: &str) -> String {
    let old = std::fs::read_to_string(golden).unwrap_or_default();
    let (mut old_lines, mut new_lines) = (old.lines(), run.lines());
    for line in 1.. {
        match (old_lines.next(), new_lines.next()) {
            (None, None) => break,
            (a, b) if a == b => {}
            (a, b) => {
                let name = golden.file_name().unwrap_or_default().to_string_lossy().into_owned();
                return format!(
                    "{name} line {line}:\n  was {}\n  is  {}",
                    a.unwrap_or("-"),
                    b.unwrap_or("-")
                );
            }
        }
    }
    String::new()
}
