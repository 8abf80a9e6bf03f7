//! Runs the program on the real content.

use std::fs::{self, File};
use std::path::Path;
use std::process::Command;
use std::time::UNIX_EPOCH;

use netsplit_site_frame::Page;

fn write_into(out: &Path) {
    let mut program = Command::new(env!("CARGO_BIN_EXE_netsplit-site-frame"));
    program.current_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("../../.."));
    assert!(program.args(["static", "src/protocols"]).arg(out).status().unwrap().success());
}

#[test]
fn the_labs_page_lacks_only_its_module_and_a_second_run_keeps_unchanged_files() {
    let out = std::env::temp_dir().join(format!("netsplit-frame-{}", std::process::id()));
    write_into(&out);
    let page = fs::read_to_string(out.join("lab/index.html")).unwrap();
    let (head, _) = page.split_once("</head>").unwrap();
    let files = head.split("=\"../").skip(1).map(|rest| rest.split_once('"').unwrap().0);
    let missing: Vec<_> = files.filter(|file| !out.join(file).exists()).collect();
    assert_eq!(missing, ["netsplit-lab-page.js", "netsplit-lab-page_bg.wasm"]);
    assert!(!head.contains(r#"as="fetch""#), "Safari would download a preloaded module twice");

    let styles = out.join("style.css");
    File::options().write(true).open(&styles).unwrap().set_modified(UNIX_EPOCH).unwrap();
    fs::write(out.join("lab/index.html"), "outdated").unwrap();
    write_into(&out);
    assert_eq!(styles.metadata().unwrap().modified().unwrap(), UNIX_EPOCH);
    assert_eq!(fs::read_to_string(out.join("lab/index.html")).unwrap(), page);
    fs::remove_dir_all(out).unwrap();
}

#[test]
fn markup_in_a_pages_details_stays_text() {
    let text = "\"><b>";
    let page = Page::<String> { styles: vec![text.to_owned()], ..Page::new(format!("{text}/"), text, text) };
    let document = page.document(Some(text));
    assert!(document.contains("content=\"&quot;&gt;&lt;b&gt;\"") && !document.contains("<b>"), "{document}");
}
