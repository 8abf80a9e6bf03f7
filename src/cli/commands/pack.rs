//! The commands that pack a folder of content for a site, such as `netsplit scenes` and `netsplit lab-scenes`.

use std::path::Path;

use netsplit_content::chapters::{section_names, unknown_section};
use netsplit_content::scene::{Stage, pack};
use netsplit_scenario::format::files::FileProblem;

use crate::reply::Reply;

/// Prints the packed text, or every problem in the files.
pub(crate) fn packed(text: Result<String, Vec<FileProblem>>) -> Result<Reply, String> {
    text.map(Reply::good).map_err(|problems| problems.iter().map(|problem| format!("{problem}\n")).collect())
}

/// Warnings go to the standard error, and the command still succeeds.
pub(crate) fn pack(folder: &Path, stage: Stage) -> Result<Reply, String> {
    let reply = packed(pack::pack(folder, stage))?;
    // A chapter lists its scenes itself. Those of any other folder join the first chapter.
    let is_chapter = folder.join(pack::CHAPTER_FILE).is_file();
    let scenes = if is_chapter { Vec::new() } else { pack::read_scenes(folder).unwrap_or_default() };
    let headings = section_names(include_str!("../../../static/chapters/1/chapter.toml"));
    let warnings = scenes.iter().filter_map(|one| unknown_section(one, &headings));
    let warnings = warnings.chain(pack::retired_drawings(folder));
    Ok(Reply { error: warnings.map(|warning| format!("warning: {warning}\n")).collect(), ..reply })
}

#[cfg(test)]
mod tests {
    use crate::reply::Reply;
    use crate::tests::netsplit;

    #[test]
    fn a_scene_without_a_known_section_or_with_a_retired_drawing_is_packed_with_a_warning() {
        let folder = std::env::temp_dir().join(format!("netsplit-sections-{}", std::process::id()));
        std::fs::create_dir_all(&folder).expect("a folder");
        let run = "run = { protocol = { name = \"quorum\" }, nodes = [{ name = \"oslo\" }] }";
        for (file, fields) in [
            ("1-start.toml", ""),
            ("2-right.toml", "card = \"c\"\nsection = \"Scalability\""),
            ("3-misspelt.toml", "card = \"c\"\nsection = \"Scalabilty\""),
            ("4-missing.toml", "card = \"c\""),
            ("5-retired.toml", "below = \"bus\""),
        ] {
            std::fs::write(folder.join(file), format!("title = \"t\"\n{fields}\n{run}\n")).expect("a file");
        }
        let replies = ["scenes", "lessons"].map(|command| netsplit(&[command, &folder.to_string_lossy()]));
        std::fs::remove_dir_all(&folder).expect("it was made");
        for Reply { code, out, error } in replies {
            assert!(code == 0 && out.contains("3-misspelt.toml"), "{error}");
            let [misspelt, missing, retired] = error.lines().collect::<Vec<_>>()[..] else {
                panic!("{error}")
            };
            assert!(misspelt.starts_with("warning: 3-misspelt.toml: line 3: section: "), "{misspelt}");
            assert!(misspelt.ends_with("did you mean \"Scalability\"?"), "{misspelt}");
            assert!(
                retired.starts_with("warning: 5-retired.toml: line 2: below: the drawing \"bus\""),
                "{retired}"
            );
            assert!(missing.starts_with("warning: 4-missing.toml: section: "), "{missing}");
            assert!(missing.contains("“Other”") && missing.ends_with("found no section"), "{missing}");
        }
    }

    #[test]
    #[ignore = "slow"]
    fn scenes_are_one_text_for_each_page() {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/chapters/1");
        let reply = netsplit(&["lessons", folder]);
        assert!(reply.code == 0 && reply.out.contains("light-floor"), "{}", reply.error);
        let reply = netsplit(&["lessons", "nowhere"]);
        assert!(reply.code == 64 && reply.error.starts_with("nowhere: "), "{}", reply.error);
    }
}
