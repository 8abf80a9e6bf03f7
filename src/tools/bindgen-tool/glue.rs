//! Takes the modules that cargo wrote into one folder and puts them into another, each with the JavaScript between it and the
//! browser. One that has not changed since stays as it is.
//!
//! It is what the program `wasm-bindgen` does, from the library that program is made of: that compiles in a third of the
//! time, and has the version that the page's code needs, because one Cargo.lock names both.

use std::error::Error;
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};

use wasm_bindgen_cli_support::Bindgen;

/// The module that runs both on a page and in that page's worker.
const PAGE_AND_WORKER: &str = "netsplit-exercise-page";

pub(crate) type Outcome<T> = Result<T, Box<dyn Error + Send + Sync>>;

/// The program's arguments are the names of the modules and the two folders. `prepare` gets the lab's module and the second
/// folder, and returns the module to use.
pub(crate) fn write(prepare: fn(&Path, &Path, &mut Bindgen) -> Outcome<PathBuf>) -> Outcome<()> {
    let arguments: Vec<OsString> = std::env::args_os().skip(1).collect();
    let Some((names @ [_, ..], [from, to])) = arguments.split_last_chunk() else {
        return Err("expected names of modules and two folders: MODULE... FROM TO".into());
    };
    let (from, to) = (Path::new(from), Path::new(to));
    let one = |name: &OsString| -> Outcome<()> {
        let module = from.join(name).with_extension("wasm");
        let written = |path: &Path| path.metadata().and_then(|file| file.modified()).ok();
        if written(&to.join(name).with_extension("js")) > written(&module) {
            return Ok(());
        }
        let mut bindgen = Bindgen::new();
        // Not every browser lets a worker load JavaScript's modules.
        let is_for_worker = name == "netsplit-worker" || name == PAGE_AND_WORKER;
        let bindgen = if is_for_worker { bindgen.no_modules(true)? } else { bindgen.web(true)? };
        let module = if name == "netsplit-lab-page" { prepare(&module, to, bindgen)? } else { module };
        bindgen.input_path(module).typescript(false).generate(to)?;
        if name == PAGE_AND_WORKER {
            // The page imports this classic script as a module, whose top-level names are private (`static/scripts/boot.js`).
            let script = to.join(name).with_extension("js");
            fs::write(&script, fs::read_to_string(&script)? + "self.startModule = wasm_bindgen;\n")?;
        }
        Ok(())
    };
    std::thread::scope(|scope| {
        let threads: Vec<_> = names.iter().map(|name| scope.spawn(move || one(name))).collect();
        threads.into_iter().try_for_each(|thread| thread.join().map_err(|_| "wasm-bindgen has crashed")?)
    })
}
