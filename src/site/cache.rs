//! Keeps the generator's slow results, so that an edit measures and draws only what it changed.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard};
use std::{fs, io};

use netsplit_content::scene::cache::Cache;

const FOLDER_PREFIX: &str = "netsplit-site-cache-";

/// Clones share their results. The default keeps them only in memory.
#[derive(Clone, Default)]
pub(crate) struct BuildCache {
    memory: Arc<Mutex<BTreeMap<String, String>>>,
    folder: Option<PathBuf>,
}

impl BuildCache {
    /// Also keeps the results in a subfolder, for later runs of this build of the generator.
    pub(crate) fn open(parent: &Path) -> Result<Self, String> {
        let open = || {
            let program = std::env::current_exe()?.metadata()?;
            Self::for_build(parent, (program.len(), program.modified()?))
        };
        open().map_err(|error| format!("{}: expected a folder for the cache: {error}", parent.display()))
    }

    /// Deletes the results of other builds, whose simulator may differ.
    pub(crate) fn for_build(parent: &Path, build: impl Hash) -> io::Result<Self> {
        let folder = parent.join(format!("{FOLDER_PREFIX}{}", digest(build)));
        fs::create_dir_all(&folder)?;
        for entry in fs::read_dir(parent)?.flatten() {
            if entry.file_name().to_string_lossy().starts_with(FOLDER_PREFIX) && entry.path() != folder {
                fs::remove_dir_all(entry.path())?;
            }
        }
        Ok(Self { folder: Some(folder), ..Self::default() })
    }

    /// `input` must include everything that `compute` depends on.
    pub(crate) fn get_or_compute(&self, input: &str, compute: impl FnOnce() -> String) -> String {
        self.get(input).unwrap_or_else(|| {
            let result = compute();
            self.put(input, &result);
            result
        })
    }

    /// Like [`Self::get_or_compute`]. An error isn't kept.
    pub(crate) fn get_or_try(
        &self,
        input: &str,
        compute: impl FnOnce() -> Result<String, String>,
    ) -> Result<String, String> {
        self.get(input).map_or_else(|| compute().inspect(|result| self.put(input, result)), Ok)
    }

    fn memory(&self) -> MutexGuard<'_, BTreeMap<String, String>> {
        self.memory.lock().expect("nothing panics while it holds the lock")
    }
}

impl Cache for BuildCache {
    fn get(&self, input: &str) -> Option<String> {
        let key = digest(input);
        let known = self.memory().get(&key).cloned();
        known.or_else(|| {
            let text = fs::read_to_string(self.folder.as_ref()?.join(key)).ok()?;
            // Ctrl-C can leave a file half written.
            let (length, result) = text.split_once('\n')?;
            (length.parse() == Ok(result.len())).then(|| result.to_owned())
        })
    }

    fn put(&self, input: &str, result: &str) {
        let key = digest(input);
        if let Some(folder) = &self.folder {
            // If this fails, the next run only computes the result again.
            let _ = fs::write(folder.join(&key), format!("{}\n{result}", result.len()));
        }
        self.memory().insert(key, result.to_owned());
    }
}

fn digest(value: impl Hash) -> String {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    format!("{:016x}", hasher.finish())
}
