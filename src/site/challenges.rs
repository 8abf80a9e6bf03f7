//! Reads and checks the levels of the design challenges, and measures their starting clusters.

use std::path::Path;

use netsplit_content::scene::cache::Cache;
use netsplit_gradebook::assignment::Goal;
use netsplit_gradebook::assignment::judge::Reached;
use netsplit_gradebook::level::{self, Level};
use netsplit_scenario::format::files::FileProblem;

use crate::cache::BuildCache;
use crate::content::lines;
use crate::document::RenderedPage;
use crate::parallel::on_all_cores;

pub(crate) const PATH: &str = "challenges/";
pub(crate) const TITLE: &str = "System design challenges";
pub(crate) const SUMMARY: &str = "Redesign a cluster until it meets its goals, then survive famous outages.";
/// The chapter whose end leads to the challenges.
pub(crate) const AFTER_CHAPTER: u32 = 1;

/// A level, with what its pages need besides its file.
pub(crate) struct Challenge {
    pub(crate) level: Level,
    /// From 1.
    pub(crate) number: usize,
    start_results: Vec<Reached>,
}

impl Challenge {
    pub(crate) fn path(&self) -> String {
        format!("{PATH}{}/", self.level.id)
    }

    pub(crate) fn lab_path(&self) -> String {
        format!("lab/#/challenge/{}", self.level.id)
    }

    /// The name of its picture among the scenes' covers.
    pub(crate) fn cover(&self) -> String {
        format!("level-{}", self.level.id)
    }

    pub(crate) fn kind(&self) -> &'static str {
        if self.level.incident.is_some() { "Outage replay" } else { "Design challenge" }
    }

    pub(crate) fn brief(&self) -> &str {
        &self.level.assignment.terms.words
    }

    /// Each goal, with the starting cluster's result.
    pub(crate) fn goals(&self) -> impl Iterator<Item = (&Goal, &Reached)> {
        self.level.assignment.terms.goals.iter().zip(&self.start_results)
    }
}

pub(crate) fn read(content: &Path, cache: &BuildCache) -> Result<Vec<Challenge>, String> {
    let measure = |(level, number): (Level, usize)| {
        let start_results = measure_start(&level, cache).map_err(|problem| problem.to_string())?;
        Ok(Challenge { level, number, start_results })
    };
    levels(content)?.into_iter().zip(1..).map(measure).collect()
}

/// Puts the results of every level's starting cluster into the cache.
pub(crate) fn measure_starts(content: &Path, cache: &BuildCache) -> Result<(), String> {
    let problems = on_all_cores(|jobs| {
        jobs.each(levels(content)?, |level| measure_start(&level, cache).err());
        Ok(())
    })?;
    report(problems.into_iter())
}

fn measure_start(level: &Level, cache: &BuildCache) -> Result<Vec<Reached>, FileProblem> {
    let input = format!("level {level:?}");
    if let Some(known) = cache.get(&input).and_then(|text| serde_json::from_str(&text).ok()) {
        return Ok(known);
    }
    let results = level.measure_start()?;
    // JSON has no infinity, so it can't hold every result.
    if results.iter().filter_map(|result| result.value).all(f64::is_finite) {
        cache.put(&input, &serde_json::to_string(&results).expect("the results are plain data"));
    }
    Ok(results)
}

/// Only the lab shows a debrief, so a crawl of the pages wouldn't find its dead link.
pub(crate) fn check_links(content: &Path, pages: &[RenderedPage]) -> Result<(), String> {
    report(levels(content)?.iter().filter_map(|level| {
        let scene = &level.debrief.scene;
        let message = format!("expected a page of the site, such as book/1/latency/, but found “{scene}”");
        pages.iter().all(|page| page.path != *scene).then(|| level.problem("debrief.scene", message))
    }))
}

pub(crate) fn levels(content: &Path) -> Result<Vec<Level>, String> {
    level::read_all(&content.join("challenges")).map_err(lines)
}

fn report(problems: impl Iterator<Item = FileProblem>) -> Result<(), String> {
    let problems: Vec<_> = problems.collect();
    if problems.is_empty() { Ok(()) } else { Err(lines(problems)) }
}
