//! Generates the text of every page, and of the files that the pages load.

use std::collections::BTreeMap;
use std::path::Path;

use netsplit_content::scene::{Stage, pack};

use crate::cache::BuildCache;
use crate::content::Content;
use crate::document::RenderedPage;
use crate::manual::Manual;
use crate::parallel::{Jobs, on_all_cores};
use crate::{challenges, covers, examples, pages, search, sitemap};

/// The text of each file, by its path in the site.
pub(crate) type Files = BTreeMap<String, String>;

pub(crate) enum Output {
    Page(RenderedPage),
    /// Its path, and its text or an error.
    File(String, Result<String, String>),
}

pub(crate) fn files(
    folder: &Path,
    terms: &str,
    manual: &Manual,
    address: Option<&str>,
    cache: &BuildCache,
) -> Result<Files, String> {
    // Every thread's content needs these results, so they go into the cache first.
    challenges::measure_starts(folder, cache)?;
    examples::play_all(folder, cache)?;
    let outputs = on_all_cores(|jobs| {
        let content = Content::read(folder, terms, cache)?;
        list_files(&content, manual, jobs);
        pages::list(&content, jobs);
        Ok(())
    })?;
    let (mut files, mut pages) = (Files::new(), Vec::new());
    for output in outputs {
        match output {
            Output::Page(page) => pages.push(page),
            Output::File(path, text) => files.extend([(path, text?)]),
        }
    }
    pages.extend(pages::manual::pages(manual, &pages)?);
    challenges::check_links(folder, &pages)?;
    files.extend(pages.iter().map(|page| (page.file(), page.document(address))));
    files.extend(address.into_iter().flat_map(|address| sitemap::files(&pages, address)));
    Ok(files)
}

fn list_files(content: &Content, manual: &Manual, jobs: &mut Jobs<'_, Output>) {
    let scenes = || content.book.scenes.iter().map(|one| &**one);
    jobs.each(scenes().filter(|one| one.scene.stage != Stage::Cluster), |one| {
        let packed = pack::for_stage_cached([one], one.scene.stage, &content.cache);
        [Output::File(pages::scene::file(&one.scene), Ok(packed))]
    });
    jobs.each(scenes(), |one| {
        [Output::File(covers::path(&one.scene.slug), covers::draw(content, &one.scene))]
    });
    jobs.each(&content.challenges, |one| {
        [Output::File(
            covers::path(&one.cover()),
            covers::draw_cluster(content, &one.level.start, one.level.incident.is_some()),
        )]
    });
    jobs.each([covers::QUIZ], |name| [Output::File(covers::path(name), covers::draw_quiz(content))]);
    jobs.each(["lessons.txt"], |path| [Output::File(path.to_owned(), Ok(pack::for_lab(&content.book)))]);
    jobs.each(["search.txt"], |path| [Output::File(path.to_owned(), Ok(search::index(content, manual)))]);
}
