//! Reads the scenario files in `tests/goldens/` and `tests/cases/`, which script situations that random runs reach only by luck.
//!
//! A file's first line says how long it runs: `# until 250 ms`.

use std::path::{Path, PathBuf};

use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_sim::cluster::Progress;
use netsplit_sim::time::{Span, Time};

pub struct Case {
    pub path: PathBuf,
    /// At its start, until [`Self::play`].
    pub session: Session,
    pub until: Time,
}

impl Case {
    /// `path` is below `tests/`.
    ///
    /// # Panics
    /// If the file is missing or invalid.
    #[must_use]
    pub fn open(path: impl AsRef<Path>) -> Self {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(path);
        let name = path.display();
        let source = std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{name}: {error}"));
        let until =
            until(&source).unwrap_or_else(|| panic!("{name}: expected `# until N ms` on the first line"));
        let session = text::parse(&source).and_then(Session::new);
        let session = session.unwrap_or_else(|problems| panic!("{name}: {problems:?}"));
        Self { path, session, until }
    }

    /// The files in a folder of `tests/` whose names start with `prefix`, in the order of their names.
    ///
    /// # Panics
    /// If there is none.
    #[must_use]
    pub fn all(folder: &str, prefix: &str) -> Vec<Self> {
        let entries =
            std::fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join(folder)).expect("a folder");
        let mut paths: Vec<PathBuf> = entries.map(|entry| entry.expect("an entry").path()).collect();
        paths.retain(|path| {
            path.extension().is_some_and(|extension| extension == "toml")
                && path.file_name().is_some_and(|name| name.to_string_lossy().starts_with(prefix))
        });
        paths.sort();
        assert!(!paths.is_empty(), "tests/{folder} has no scenario whose name starts with “{prefix}”");
        paths.into_iter().map(Self::open).collect()
    }

    /// Plays it to its end.
    pub fn play(&mut self) {
        while self.session.advance(self.until, 10_000) == Progress::OutOfBudget {}
    }
}

fn until(source: &str) -> Option<Time> {
    let ms = source.lines().next()?.strip_prefix("# until ")?.strip_suffix(" ms")?;
    Some(Time::ZERO + Span::from_ms(ms.parse().ok()?))
}
