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

const LAB: &str = "netsplit-lab-page";
/// These run both on a page and in its workers. Not every browser lets a worker load JavaScript's modules, so they get a classic
/// script, which defines `startModule`.
const ALSO_IN_WORKERS: [&str; 2] = [LAB, "netsplit-course"];

/// Gets the lab's module and the destination, and returns the lab's first module.
type Cut = fn(&Path, &Path, &mut Bindgen) -> Outcome<PathBuf>;
pub(crate) type Outcome<T> = Result<T, Box<dyn Error + Send + Sync>>;

/// The program's arguments are the names of the modules and the two folders.
pub(crate) fn write(cut: Option<Cut>) -> Outcome<()> {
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
        let (module, start) = match cut.filter(|_| name == LAB) {
            // The loader is a JavaScript module. esbuild later joins the two into a classic script.
            Some(cut) => (cut(&module, to, bindgen.web(true)?)?, Some("__wbg_init")),
            None if ALSO_IN_WORKERS.iter().any(|other| name == other) => {
                bindgen.no_modules(true)?;
                (module, Some("wasm_bindgen"))
            }
            None => {
                bindgen.web(true)?;
                (module, None)
            }
        };
        bindgen.input_path(module).typescript(false).generate(to)?;
        if let Some(start) = start {
            let script = to.join(name).with_extension("js");
            fs::write(&script, format!("{}self.startModule = {start};\n", fs::read_to_string(&script)?))?;
        }
        Ok(())
    };
    std::thread::scope(|scope| {
        let threads: Vec<_> = names.iter().map(|name| scope.spawn(move || one(name))).collect();
        threads.into_iter().try_for_each(|thread| thread.join().map_err(|_| "wasm-bindgen has crashed")?)
    })
}
