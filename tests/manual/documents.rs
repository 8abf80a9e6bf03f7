//! Holds the documents to what they say: links and paths lead somewhere, commands run as printed, scenarios are accepted.
//!
//! The words behind a fence say what a block is. `file=NAME` lays its text beside the commands of its page, `scenario` marks a
//! whole scenario, `exit=N` is the exit code of its commands (otherwise 0), and `printed` marks what the command before it prints;
//! a line with only … in it stands for lines that are left out.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use netsplit_scenario::Session;
use netsplit_scenario::format::text;

use crate::{NETSPLIT, root};

/// A fenced block.
struct Block {
    /// Its page and line.
    place: String,
    info: Vec<String>,
    text: String,
}

impl Block {
    fn is(&self, word: &str) -> bool {
        self.info.iter().any(|other| other == word)
    }

    fn says(&self, name: &str) -> Option<&str> {
        self.info.iter().find_map(|word| word.strip_prefix(name)?.strip_prefix('='))
    }
}

/// A page: what stands between its blocks, and the blocks.
struct Page {
    path: PathBuf,
    prose: Vec<String>,
    blocks: Vec<Block>,
}

impl Page {
    fn read(path: PathBuf) -> Self {
        let text = fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
        let (mut prose, mut blocks) = (Vec::new(), Vec::new());
        let mut lines = (1..).zip(text.lines());
        while let Some((number, line)) = lines.next() {
            let info = line.trim_start_matches('`');
            let fence = &line[..line.len() - info.len()];
            if fence.len() < 3 {
                prose.push(line.to_owned());
                continue;
            }
            let inside = lines.by_ref().map(|(_, line)| line).take_while(|line| *line != fence);
            blocks.push(Block {
                place: format!("{} line {number}", path.display()),
                info: info.split_whitespace().map(str::to_owned).collect(),
                text: inside.map(|line| format!("{line}\n")).collect(),
            });
        }
        Self { path, prose, blocks }
    }

    /// Where its links lead.
    fn links(&self) -> Vec<&str> {
        // What stands between backticks is shown, and leads nowhere.
        let told = self.prose.iter().flat_map(|line| line.split('`').step_by(2));
        let ends = told.flat_map(|part| part.split("](").skip(1));
        ends.filter_map(|rest| Some(rest.split_once(')')?.0)).collect()
    }

    /// The paths between backticks, without patterns such as `src/NAME/*.rs`. One that starts with a crate's folder,
    /// such as `sim/queue.rs`, is returned with `src/` in front.
    fn paths(&self) -> Vec<String> {
        let code = self.prose.iter().flat_map(|line| line.split('`').skip(1).step_by(2));
        let is_literal =
            |word: &&str| word.chars().all(|c| matches!(c, 'a'..='z' | '0'..='9' | '/' | '.' | '-' | '_'));
        let from_root = |word: &str| match word.split_once('/')?.0 {
            "src" | "static" | "tests" | "docs" => Some(word.to_owned()),
            folder => {
                root().join("src").join(folder).join("Cargo.toml").exists().then(|| format!("src/{word}"))
            }
        };
        code.flat_map(str::split_whitespace).filter(is_literal).filter_map(from_root).collect()
    }

    /// Whether a heading has this anchor, as GitHub makes them.
    fn has(&self, anchor: &str) -> bool {
        let slug = |heading: &str| -> String {
            let kept = heading.trim().chars().filter(|c| c.is_alphanumeric() || " -_".contains(*c));
            kept.map(|c| if c == ' ' { '-' } else { c.to_ascii_lowercase() }).collect()
        };
        let headings = self.prose.iter().filter(|line| line.starts_with('#'));
        headings.map(|line| slug(line.trim_start_matches('#'))).any(|other| other == anchor)
    }
}

fn pages() -> Vec<Page> {
    let groups = ["use", "author", "develop", "reference"].map(|group| root().join("docs").join(group));
    let docs = groups.iter().flat_map(|group| fs::read_dir(group).expect("there are documents"));
    let mut paths: Vec<PathBuf> = docs.map(|entry| entry.expect("it can be listed").path()).collect();
    paths.retain(|path| path.extension().is_some_and(|ending| ending == "md"));
    paths.extend(
        ["README.md", "docs/README.md", "CONTRIBUTING.md", "CHANGELOG.md"].map(|name| root().join(name)),
    );
    paths.sort();
    paths.into_iter().map(Page::read).collect()
}

#[test]
fn links_lead_somewhere() {
    let mut dead = Vec::new();
    for page in pages() {
        for link in page.links().into_iter().filter(|link| !link.contains("://")) {
            let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
            let target = if file.is_empty() { page.path.clone() } else { page.path.with_file_name(file) };
            if !target.exists() || !(anchor.is_empty() || Page::read(target).has(anchor)) {
                dead.push(format!("{}: {link}", page.path.display()));
            }
        }
    }
    assert!(dead.is_empty(), "these links lead nowhere: {dead:#?}");
}

#[test]
fn paths_exist() {
    let mut missing = Vec::new();
    for page in pages() {
        // The reader creates a tutorial's files, the set-up creates `node_modules`, and the browser tests create their output folder.
        let is_created = |path: &str| {
            path.contains("node_modules")
                || path.starts_with("tests/browser/out/")
                || page.blocks.iter().any(|block| block.says("file") == Some(path))
        };
        for path in page.paths().into_iter().filter(|path| !is_created(path) && !root().join(path).exists()) {
            missing.push(format!("{}: {path}", page.path.display()));
        }
    }
    assert!(missing.is_empty(), "these paths don't exist: {missing:#?}");
}

#[test]
fn the_index_links_to_every_page() {
    let index = Page::read(root().join("docs/README.md"));
    let resolve = |link: &&str| index.path.with_file_name(link).canonicalize().ok();
    let linked: Vec<PathBuf> = index.links().iter().filter_map(resolve).collect();
    for page in pages().iter().filter(|page| !page.path.ends_with("README.md")) {
        let path = page.path.canonicalize().expect("it exists");
        assert!(linked.contains(&path), "add {} to docs/README.md", path.display());
    }
}

#[test]
fn the_written_pages_stay_short() {
    let is_written = |page: &Page| {
        page.path.starts_with(root().join("docs")) && !page.path.starts_with(root().join("docs/reference"))
    };
    let words = |page: Page| fs::read_to_string(page.path).expect("it was read").split_whitespace().count();
    let sizes: Vec<usize> = pages().into_iter().filter(is_written).map(words).collect();
    let (pages, words) = (sizes.len(), sizes.iter().sum::<usize>());
    assert!(pages <= 25 && words <= 30_000, "the manual has {pages} pages and {words} words");
}

#[test]
#[ignore = "needs Node"]
fn scenarios_are_accepted() {
    netsplit_scripting::provide();
    let pages = pages();
    let scenarios = pages.iter().flat_map(|page| &page.blocks).filter(|block| block.is("scenario"));
    for block in scenarios {
        let session = text::parse(&block.text).and_then(Session::new);
        assert!(session.is_ok(), "{}: {:?}", block.place, session.err());
    }
}

#[test]
#[ignore = "slow"]
fn commands_run_as_printed() {
    let commands = Path::new(NETSPLIT).parent().expect("it lies in a folder");
    let path = format!("{}:{}", commands.display(), std::env::var("PATH").unwrap_or_default());
    for page in pages() {
        let name = page.path.file_stem().expect("it has a name");
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("documents").join(name);
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder).expect("a folder for its files");
        for block in &page.blocks {
            if let Some(file) = block.says("file") {
                let file = folder.join(file);
                fs::create_dir_all(file.parent().expect("it is in the folder")).expect("a folder");
                fs::write(file, &block.text).expect("it can be written");
            }
        }
        let mut printed = String::new();
        for block in &page.blocks {
            if block.is("printed") {
                let missing =
                    block.text.lines().find(|line| *line != "…" && !printed.lines().any(|it| it == *line));
                assert_eq!(missing, None, "{}: it is not in\n{printed}", block.place);
            }
            let lines = block.text.lines().filter(|line| block.is("sh") && line.starts_with("netsplit "));
            for line in lines {
                let mut shell = Command::new("sh");
                let output = shell.args(["-c", line]).env("PATH", &path).current_dir(&folder).output();
                let output = output.expect("there is a shell");
                printed = [output.stdout, output.stderr]
                    .map(|text| String::from_utf8_lossy(&text).into_owned())
                    .concat();
                let expected = block.says("exit").map_or(0, |code| code.parse().expect("a number"));
                assert_eq!(output.status.code(), Some(expected), "{}: {line}\n{printed}", block.place);
            }
        }
    }
}
