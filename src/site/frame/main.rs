//! `netsplit-site-frame CONTENT PROTOCOLS OUT` writes the lab's page, and the site's styles, scripts and images, into the folder `OUT`.

use std::path::PathBuf;
use std::process::ExitCode;

use netsplit_site_frame::{assets, lab};

fn main() -> ExitCode {
    match run(&std::env::args_os().skip(1).map(PathBuf::from).collect::<Vec<_>>()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(problem) => {
            eprintln!("{problem}");
            ExitCode::FAILURE
        }
    }
}

fn run(arguments: &[PathBuf]) -> Result<(), String> {
    let [content, protocols, out] = arguments else {
        return Err("expected three folders: CONTENT PROTOCOLS OUT".to_owned());
    };
    assets::write(content, protocols, out)?;
    let page = lab::lab();
    assets::update(&out.join(page.file()), page.document(None).as_bytes())
}
