//! `netsplit-cutter FROM TO`: the modules of the deployed site. The lab's is cut in two: the first screen, and the tools that are
//! fetched later.

mod glue;

use std::hash::{DefaultHasher, Hasher};
use std::path::{Path, PathBuf};

use wasm_bindgen_cli_support::Bindgen;
use wasm_split_cli_support::{Options, transform};

fn main() -> glue::Outcome<()> {
    glue::write(cut)
}

/// Writes the tools and their loader into `to`, and returns the first module, which `bindgen` is then set up for.
fn cut(module: &Path, to: &Path, bindgen: &mut Bindgen) -> glue::Outcome<PathBuf> {
    let (whole, parts) = (std::fs::read(module)?, module.with_file_name("in-two"));
    let first = parts.join("netsplit-lab-page.wasm");
    let mut options = Options::new(&whole);
    (options.output_dir, options.main_out_path) = (&parts, &first);
    (options.link_name, options.main_module) = ("./netsplit-loader.js", "./netsplit-lab-page.js");
    transform(options)?;
    // The two share their memory. A page that stayed open during an update must never get the tools of another build.
    let mut digest = DefaultHasher::new();
    digest.write(&whole);
    let name = format!("netsplit-tools-{:016x}.wasm", digest.finish());
    std::fs::copy(parts.join("split_tools.wasm"), to.join(&name))?;
    let mut loader = std::fs::read_to_string(parts.join("netsplit-loader.js"))?;
    // By the page's address, since the one file's scripts have none; and from hosts that don't know what .wasm is.
    let changes = [
        (r#"new URL("./split_tools.wasm", import.meta.url)"#, format!("{name:?}")),
        ("instantiateStreaming(src,", "instantiate(await (await src).arrayBuffer(),".to_owned()),
    ];
    for (old, new) in changes {
        if !loader.contains(old) {
            return Err(format!("the loader of the tools no longer has {old}").into());
        }
        loader = loader.replace(old, &new);
    }
    std::fs::write(to.join("netsplit-loader.js"), loader)?;
    bindgen.keep_lld_exports(true);
    Ok(first)
}
