//! Assignments: the student's card, a level's card, the lecturer's two panels, and the page of a puzzle or an exercise.

mod cluster_choice;
mod debrief;
mod exercise;
mod files;
mod goals;
pub(crate) mod grading;
mod level;
mod main_path;
pub(crate) mod on_demand;
mod puzzle;
mod results;
mod rules;
pub(crate) mod setting;
pub(crate) mod student;
mod task_page;
mod test_run;
#[cfg(test)]
mod tests;
pub(crate) mod texts;
