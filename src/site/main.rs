//! `netsplit-site CONTENT TERMS OUT [ADDRESS]` writes the site's pages, and the files that they load, into the folder `OUT`.
//!
//! `CONTENT` is the `static` folder, and `TERMS` is the packed glossary. With the site's public `ADDRESS`, the pages also get
//! canonical addresses, link previews and a sitemap.
//!
//! The manual comes from the folder `docs` beside `CONTENT`, and links to the repository that the variable `REPOSITORY_URL` names.
//!
//! The other steps of a build have flags, so that the Makefile repeats each only after a change: see [`USAGE`].

mod algorithms;
mod cache;
mod challenges;
mod content;
mod covers;
mod document;
mod examples;
mod exercises;
mod experiments;
mod generate;
mod main_path;
mod manual;
mod pages;
mod parallel;
mod practice_links;
mod search;
mod sitemap;
mod widgets;

#[cfg(test)]
mod tests;

use std::path::Path;
use std::process::ExitCode;

use netsplit_content::scene::pack;
use netsplit_content::terms;
use netsplit_site_frame::assets;

use crate::cache::BuildCache;
use crate::content::{lines, read_file};
use crate::generate::{Files, files};
use crate::manual::{Manual, repository_address};
use crate::parallel::on_all_cores;

const USAGE: &str = "expected one of:
  [--no-validate] CONTENT TERMS OUT [ADDRESS]   write the pages
  --assets CONTENT PROTOCOLS TERMS OUT          copy the styles, scripts, images and the protocols' source code
  --pictures CONTENT LAB OUT                    draw the examples’ pictures, with the lab’s native program
  --terms FOLDER                                check the glossary, and print it packed
  --validate CONTENT [FILE…]                    play the scenes and levels, or only those in these files, and check their claims
Put --cache FOLDER first to reuse the measurements and pictures of unchanged content.";

/// The folders that hold nothing but generated files. They are replaced, so that a deleted scene leaves nothing behind.
const FOLDERS: [&str; 10] = [
    "algorithms",
    "book",
    "challenges",
    "covers",
    "examples",
    "exercises",
    "glossary",
    "manual",
    "scenes",
    "teach",
];

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match run(&arguments.iter().map(String::as_str).collect::<Vec<_>>(), &BuildCache::default()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(problems) => {
            eprintln!("{}", problems.trim_end());
            ExitCode::FAILURE
        }
    }
}

fn run(arguments: &[&str], cache: &BuildCache) -> Result<(), String> {
    match arguments {
        ["--cache", folder, rest @ ..] => run(rest, &BuildCache::open(folder.as_ref())?),
        ["--terms", folder] => terms::pack(folder.as_ref()).map(|packed| print!("{packed}")).map_err(lines),
        ["--assets", content, protocols, terms, out] => {
            assets::write(content.as_ref(), protocols.as_ref(), out.as_ref())?;
            assets::update(&Path::new(out).join("terms.txt"), read_file(terms.as_ref())?.as_bytes())
        }
        ["--pictures", content, lab, out] => {
            let files = examples::pictures::files(content.as_ref(), lab.as_ref(), cache)?;
            write(&files, &[examples::pictures::FOLDER], out.as_ref())
        }
        ["--validate", content, files @ ..] => validate(content.as_ref(), files, cache),
        ["--no-validate", rest @ ..] => write_pages(rest, false, cache),
        all => write_pages(all, true, cache),
    }
}

fn validate(content: &Path, files: &[&str], cache: &BuildCache) -> Result<(), String> {
    let is_named = |name: &str| files.is_empty() || files.iter().any(|file| Path::new(file).ends_with(name));
    let problems = on_all_cores(|jobs| {
        let scenes = pack::read_content(content).map_err(lines)?;
        jobs.each(scenes.iter().filter(|one| is_named(&one.file)), |one| {
            pack::validate_cached([one], cache).err().unwrap_or_default()
        });
        let levels = challenges::levels(content)?;
        jobs.each(levels.iter().filter(|level| is_named(&level.file)), |level| level.check().err());
        Ok(())
    })?;
    if problems.is_empty() { Ok(()) } else { Err(lines(problems)) }
}

fn write_pages(arguments: &[&str], validates: bool, cache: &BuildCache) -> Result<(), String> {
    let ([content, terms, out] | [content, terms, out, _]) = arguments else {
        return Err(USAGE.to_owned());
    };
    if Path::new(out).join("chapters").is_dir() {
        return Err(format!(
            "{out}: expected the site’s folder, but this one holds content, which would be overwritten"
        ));
    }
    let address = arguments.get(3).map(|address| sitemap::public_address(address)).transpose()?;
    if validates {
        validate(content.as_ref(), &[], cache)?;
    }
    let repository = repository_address(&std::env::var("REPOSITORY_URL").unwrap_or_default())?;
    // A content folder that stands alone gets the manual of the checkout that built the generator.
    let checkout = Some(Path::new(content).join("..")).filter(|folder| folder.join("docs/use").is_dir());
    let checkout = checkout.unwrap_or_else(|| Path::new(env!("CARGO_MANIFEST_DIR")).join("../.."));
    let manual = Manual::read(&checkout, repository)?;
    let files = files(content.as_ref(), &read_file(terms.as_ref())?, &manual, address.as_deref(), cache)?;
    write(&files, &FOLDERS, out.as_ref())?;
    manual.copy_pictures(out.as_ref())
}

fn write(files: &Files, replaced: &[&str], out: &Path) -> Result<(), String> {
    let failed = |path: &Path, error: std::io::Error| format!("{}: {error}", path.display());
    for folder in replaced.iter().map(|folder| out.join(folder)).filter(|folder| folder.is_dir()) {
        std::fs::remove_dir_all(&folder).map_err(|error| failed(&folder, error))?;
    }
    for (file, text) in files {
        let path = out.join(file);
        let folder = path.parent().unwrap_or(out);
        std::fs::create_dir_all(folder)
            .and_then(|()| std::fs::write(&path, text))
            .map_err(|error| failed(&path, error))?;
    }
    Ok(())
}
