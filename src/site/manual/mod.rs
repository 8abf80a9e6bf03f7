//! Reads the manual's pages for learners, teachers and engineers from `docs/use`, and its generated reference from
//! `docs/reference`. The same Markdown files are read on GitHub.

mod html;
mod links;
mod moved;
mod outline;
mod table;

use std::path::{Path, PathBuf};

use netsplit_site_frame::assets;
use pulldown_cmark::{Event, HeadingLevel, Options, Parser, Tag};

pub(crate) use links::{Destinations, repository_address};
pub(crate) use outline::Section;

use crate::content::read_file;

pub(crate) const PATH: &str = "manual/";
pub(crate) const TITLE: &str = "Manual";

/// These are relative to the repository's root.
const INDEX: &str = "docs/README.md";
const PAGES: [&str; 2] = ["docs/use/", "docs/reference/"];
const PICTURES: &str = "docs/use/pictures/";

const INDEX_START: &str = "# The Netsplit manual

Find out how to use the lab, teach a class, and model or check your own system.

";
const INDEX_END: &str = "
## For authors and developers

To write your own scenes, or to change the simulator, read [the rest of the manual](./).
";

pub(crate) struct Manual {
    checkout: PathBuf,
    /// The public address of the repository, if the build knows one.
    repository: Option<String>,
    /// The index comes first.
    pub(crate) articles: Vec<Article>,
}

/// One Markdown file.
pub(crate) struct Article {
    /// Relative to the repository's root.
    file: String,
    /// Relative to the site's root.
    pub(crate) path: String,
    markdown: String,
    /// The first one has the title.
    sections: Vec<Section>,
}

impl Manual {
    pub(crate) fn read(checkout: &Path, repository: Option<String>) -> Result<Self, String> {
        let mut articles = vec![Article::new(INDEX, PATH, index(&read_file(&checkout.join(INDEX))?))?];
        for folder in PAGES {
            for file in assets::files(&checkout.join(folder), &["md"])? {
                let id = file.file_stem().unwrap_or_default().display();
                if !file.ends_with("README.md") {
                    articles.push(Article::new(
                        &format!("{folder}{id}.md"),
                        &format!("{PATH}{id}/"),
                        read_file(&file)?,
                    )?);
                }
            }
        }
        Ok(Self { checkout: checkout.to_owned(), repository, articles })
    }

    pub(crate) fn copy_pictures(&self, out: &Path) -> Result<(), String> {
        assets::copy_files(&self.checkout.join(PICTURES), &["webp"], &out.join(picture_path("")))
    }
}

impl Article {
    pub(crate) fn new(file: &str, path: &str, markdown: String) -> Result<Self, String> {
        let sections = outline::sections(&markdown);
        if sections.first().is_none_or(|first| first.level != HeadingLevel::H1) {
            return Err(format!("{file}: expected a title such as “# The lab” as the first heading"));
        }
        Ok(Self { file: file.to_owned(), path: path.to_owned(), markdown, sections })
    }

    pub(crate) fn is_index(&self) -> bool {
        self.path == PATH
    }

    pub(crate) fn title(&self) -> &str {
        &self.sections[0].heading
    }

    pub(crate) fn summary(&self) -> &str {
        &self.sections[0].first_sentence
    }

    /// The names in the tables above the first section.
    pub(crate) fn names(&self) -> &[String] {
        &self.sections[0].names
    }

    /// The sections below the title, at every level.
    pub(crate) fn sections(&self) -> &[Section] {
        &self.sections[1..]
    }
}

fn parser(markdown: &str) -> Parser<'_> {
    Parser::new_ext(markdown, Options::ENABLE_TABLES | Options::ENABLE_STRIKETHROUGH)
}

fn picture_path(name: &str) -> String {
    format!("{PATH}pictures/{name}")
}

/// The site's index has those sections of the whole manual's index that link to one of its pages.
fn index(whole: &str) -> String {
    let mut starts = Vec::new();
    for (event, range) in parser(whole).into_offset_iter() {
        if matches!(event, Event::Start(Tag::Heading { level: HeadingLevel::H2, .. })) {
            starts.push(range.start);
        }
    }
    starts.push(whole.len());
    let sections = starts.windows(2).map(|bounds| &whole[bounds[0]..bounds[1]]);
    [INDEX_START]
        .into_iter()
        .chain(sections.filter(|text| text.contains("](use/") || text.contains("](reference/")))
        .chain([INDEX_END])
        .collect()
}
