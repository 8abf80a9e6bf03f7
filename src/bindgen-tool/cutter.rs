//! `netsplit-cutter MODULE... FROM TO`: the modules of the deployed site. The lab's is cut in two: the first screen, and the tools
//! that are fetched later.

mod glue;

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
    std::fs::copy(parts.join("split_tools.wasm"), to.join("netsplit-tools.wasm"))?;
    let mut loader = std::fs::read_to_string(parts.join("netsplit-loader.js"))?;
    // The page names the folder, because scripts in the single file have no address. Streaming fails on hosts that don't know the
    // type of .wasm.
    let changes = [
        (
            r#"new URL("./split_tools.wasm", import.meta.url)"#,
            r#"(document.documentElement.dataset.files ?? "") + "netsplit-tools.wasm""#,
        ),
        ("instantiateStreaming(src,", "instantiate(await (await src).arrayBuffer(),"),
    ];
    for (old, new) in changes {
        if !loader.contains(old) {
            return Err(format!("the loader of the tools no longer has {old}").into());
        }
        loader = loader.replace(old, new);
    }
    std::fs::write(to.join("netsplit-loader.js"), loader)?;
    bindgen.keep_lld_exports(true);
    Ok(first)
}
