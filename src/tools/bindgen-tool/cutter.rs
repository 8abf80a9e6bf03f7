//! `netsplit-cutter MODULE... FROM TO`: writes the modules of the deployed site, and cuts the lab into its first module and
//! those that it loads on demand (`lab-page/shell/modules.rs`).

mod glue;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use wasm_bindgen_cli_support::Bindgen;
use wasm_encoder::{CustomSection, Module, RawSection};
use wasm_split_cli_support::{Options, transform};

/// Code that several modules share becomes a chunk, one for each combination of modules. That makes about a hundred, nearly all
/// tiny, so the chunks below this size are delivered together, as the custom sections of one file.
const SMALL_CHUNK_BYTES: usize = 16_000;
const SMALL_CHUNKS: &str = "netsplit-small-chunks.wasm";
/// The functions that the generated loader is changed to call.
const FETCH_MODULES: &str = include_str!("fetch-modules.js");

fn main() -> glue::Outcome<()> {
    glue::write(Some(cut))
}

/// Writes the later modules and their loader into `to`, and returns the first module, which `bindgen` is then set up for.
fn cut(module: &Path, to: &Path, bindgen: &mut Bindgen) -> glue::Outcome<PathBuf> {
    let (whole, parts) = (fs::read(module)?, module.with_file_name("split"));
    let first = parts.join("netsplit-lab-page.wasm");
    let mut options = Options::new(&whole);
    (options.output_dir, options.main_out_path) = (&parts, &first);
    (options.link_name, options.main_module) = ("./netsplit-loader.js", "./netsplit-lab-page.js");
    let split = transform(options)?;

    let mut loader = fs::read_to_string(parts.join("netsplit-loader.js"))?;
    let (mut small_chunks, mut files) = (Module::new(), BTreeMap::new());
    for path in &split.split_modules {
        let name = path.file_stem().unwrap_or_default().to_string_lossy();
        let bytes = fs::read(path)?;
        let code = without_custom_sections(&bytes)?;
        let (file, call) = if name.starts_with("chunk") && code.len() < SMALL_CHUNK_BYTES {
            small_chunks.section(&CustomSection { name: name.as_ref().into(), data: code.into() });
            (SMALL_CHUNKS.to_owned(), format!("smallChunk({name:?})"))
        } else {
            let file = format!("netsplit-{}.wasm", name.trim_start_matches("split_").replace('_', "-"));
            fs::write(to.join(&file), bytes)?;
            (file.clone(), format!("loadFile({file:?})"))
        };
        // The loader doesn't fetch an empty module.
        loader = loader.replace(&format!(r#"fetch(new URL("./{name}.wasm", import.meta.url))"#), &call);
        files.insert(name.into_owned(), file);
    }
    fs::write(to.join(SMALL_CHUNKS), small_chunks.finish())?;
    // Those two functions compile the modules.
    loader = loader.replace("instantiateStreaming(src,", "instantiate(await src,");
    if loader.contains("fetch(") || loader.contains("instantiateStreaming") {
        return Err("the generated loader fetches its modules in a way that the cutter doesn't know".into());
    }

    let files_by_module: BTreeMap<&String, BTreeSet<&String>> = (split.prefetch_map.iter())
        .map(|(module, names)| (module, names.iter().filter_map(|name| files.get(name)).collect()))
        .collect();
    let entries =
        files_by_module.iter().map(|(module, files)| format!("[{module:?}, {:?}]", Vec::from_iter(files)));
    let start = format!("startLoader(new Map([{}]));", entries.collect::<Vec<_>>().join(", "));
    fs::write(to.join("netsplit-loader.js"), format!("{FETCH_MODULES}\n{loader}\n{start}\n"))?;
    bindgen.keep_lld_exports(true);
    Ok(first)
}

/// Removes the functions' names and the like, which wasm-opt can't reach inside a custom section.
fn without_custom_sections(bytes: &[u8]) -> glue::Outcome<Vec<u8>> {
    let mut module = Module::new();
    for payload in wasmparser::Parser::new(0).parse_all(bytes) {
        if let Some((id, range)) = payload?.as_section().filter(|(id, _)| *id != 0) {
            module.section(&RawSection { id, data: &bytes[range.start as usize..range.end as usize] });
        }
    }
    Ok(module.finish())
}
