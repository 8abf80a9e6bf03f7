//! The exercises in `static/exercises/`, which are compiled in.

use netsplit_scenario::format::files::{FileProblem, with_file_name};
use netsplit_sim::collections::sorting::InOrder;

use crate::Exercise;

/// Each exercise's id, its description and its starter.
const FILES: &[[&str; 3]] = include!(concat!(env!("OUT_DIR"), "/exercises.rs"));

/// In alphabetical order. This links neither the exercises' reader nor their tests.
pub fn ids() -> impl Iterator<Item = &'static str> + Clone {
    FILES.iter().map(|[id, ..]| *id)
}

/// All exercises, sorted by number. The site's generator reports their problems, so a build that has passed has none.
pub fn all() -> Result<Vec<Exercise>, Vec<FileProblem>> {
    let read = |[id, text, starter]: &[&str; 3]| {
        with_file_name(&format!("exercises/{id}/exercise.toml"), Exercise::read(id, text, starter))
    };
    let mut exercises = FILES.iter().map(read).collect::<Result<Vec<_>, _>>()?;
    exercises.put_in_order_by_key(|exercise| exercise.number);
    Ok(exercises)
}

pub fn find(id: &str) -> Option<Exercise> {
    let [id, text, starter] = FILES.iter().find(|[known, ..]| *known == id)?;
    Exercise::read(id, text, starter).ok()
}
