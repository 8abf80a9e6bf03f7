//! Properties of every reader of untrusted text: it never panics, and whatever it accepts survives a round trip.
//! `formats/damaged.rs` and the fuzzer check them.

use std::path::Path;

use netsplit_checkers::formats::{self, Format, Reading};
use netsplit_checkers::{ALL, Input};
use netsplit_scenario::Session;
use netsplit_scenario::format::{plain, text, tree};
use netsplit_scenario::link::{SharedRun, decode, encode};
use netsplit_sim::time::Time;

/// Steps of a checker and events of a run: enough to begin, and little enough for many texts a second.
const BUDGET: u64 = 2_000;

/// A kind of text that the program reads.
pub struct InputKind {
    /// `scenario`, `link` or `history`.
    pub name: &'static str,
    /// Panics if the text crashes its reader or does not survive a round trip.
    pub check: fn(&str),
    /// Files with such texts, as a folder or a file of the repository and their ending.
    from: &'static [(&'static str, &'static str)],
}

/// All of them.
pub static INPUT_KINDS: [InputKind; 3] = [
    InputKind { name: "scenario", check: scenario, from: &[("tests/goldens", "toml")] },
    InputKind {
        name: "link",
        check: link,
        from: &[("src/scenario/link/frozen", "txt"), ("tests/goldens", "toml")],
    },
    InputKind {
        name: "history",
        check: history,
        from: &[("tests/histories", "jsonl"), ("tests/histories", "edn")],
    },
];

impl InputKind {
    /// Valid texts of this kind, from the files of the repository.
    ///
    /// # Panics
    /// If they can't be read.
    #[must_use]
    pub fn texts(&self) -> Vec<String> {
        let mut paths = Vec::new();
        for (folder, ending) in self.from {
            let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(folder);
            let files = std::fs::read_dir(folder).expect("a folder").map(|file| file.expect("a file").path());
            paths.extend(files.filter(|path| path.extension().is_some_and(|found| found == *ending)));
        }
        paths.sort();
        let texts = paths.iter().map(|path| std::fs::read_to_string(path).expect("a text"));
        // A file of links has one to a line.
        let each = |text: String| match text.starts_with("# Links") {
            true => text.lines().map(str::to_owned).collect(),
            false => vec![text],
        };
        texts.flat_map(each).collect()
    }
}

fn scenario(given: &str) {
    let Ok(scenario) = text::parse(given) else { return };
    let written = text::write(&scenario);
    assert_eq!(text::parse(&written).as_ref(), Ok(&scenario), "{written}");
    let shared = SharedRun { scenario, until: Time::ZERO, hash: None };
    if let Ok(link) = encode(&shared) {
        assert_eq!(decode(&link).as_ref(), Ok(&shared), "{link}");
    }
    let mut session = Session::new(shared.scenario).expect("it was checked when it was read");
    session.advance(Time(1_000_000_000), BUDGET);
}

/// The text is a link, or what a link holds: a checksum keeps damage from everything behind it.
fn link(given: &str) {
    if let Ok(shared) = decode(given) {
        assert_eq!(decode(&encode(&shared).expect("it was short enough")).as_ref(), Ok(&shared));
    }
    if let Ok(tree::Tree { value: tree::Value::Table(fields), .. }) = plain::read(given) {
        let written = plain::write(&fields);
        let again = plain::read(&written).expect("it was written by this program");
        let tree::Value::Table(fields) = again.value else { panic!("a text is a table") };
        assert_eq!(plain::write(&fields), written);
    }
}

fn history(given: &str) {
    let Ok((_, recording)) = formats::open(given, Reading::default()) else { return };
    let observations = recording.observations;
    for checker in ALL {
        let _ = (checker.check)(&Input::of(&observations), BUDGET);
    }
    for format in Format::WRITTEN {
        let fitted = formats::fit(format, &observations, None).observations;
        if let Ok(written) = formats::write(format, &fitted) {
            let again =
                formats::read(format, &written).unwrap_or_else(|problem| panic!("{problem}\n{written}"));
            assert_eq!(again.operations.len(), fitted.operations.len(), "{written}");
        }
    }
}
