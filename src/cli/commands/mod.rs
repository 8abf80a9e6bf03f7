//! One module for each command. A command with many options declares them, and its help, in its own `options.rs`.

pub(crate) mod check;
pub(crate) mod compare;
mod convert;
pub(crate) mod exercise;
pub(crate) mod export;
pub(crate) mod faults;
pub(crate) mod find_failure;
pub(crate) mod grade;
mod messages;
mod pack;
mod partitioners;
mod protocols;
mod real_systems;
pub(crate) mod run;
pub(crate) mod sweep;
mod validate;
pub(crate) mod year;

use clap::CommandFactory;
use netsplit_content::scene::Stage;

use crate::Watcher;
use crate::arguments::{Arguments, Command};
use crate::input::ReadFile;
use crate::reply::Reply;

/// An error is a message about invalid input.
pub(crate) fn execute(command: Command, read: ReadFile<'_>, watcher: Watcher<'_>) -> Result<Reply, String> {
    match command {
        Command::Run(options) => run::run(&options, read),
        Command::Check(options) => check::check(&options, read),
        Command::Export(options) => export::export(&options, read),
        Command::Protocols { only, json } => Ok(protocols::describe(only.as_deref(), json)),
        Command::Partitioners { json } => Ok(partitioners::describe(json)),
        Command::Validate { group, from, full, json } => {
            validate::validate(group.as_deref(), from.as_deref(), full, json, read, watcher)
        }
        Command::Messages { nodes, json } => messages::messages(nodes, json),
        Command::Compare(options) => compare::compare(&options, read),
        Command::Year(options) => year::year(&options, read),
        Command::Sweep(options) => sweep::sweep(&options, read, watcher),
        Command::FindFailure(options) => find_failure::find_failure(&options, read, watcher),
        Command::Exercise(options) => exercise::exercise(&options, read, watcher),
        Command::Faults(options) => faults::faults(&options, read),
        Command::LabScenes { folder } => pack::pack(folder.as_ref(), Stage::Cluster),
        Command::Scenes { folder, first: true } => {
            pack::packed(netsplit_content::scene::pack::pack_first(folder.as_ref()))
        }
        Command::Scenes { folder, first: false } => pack::pack(folder.as_ref(), Stage::Theatre),
        Command::Glossary { folder } => pack::packed(netsplit_content::terms::pack(folder.as_ref())),
        Command::LessonPlans { folder } => pack::packed(netsplit_content::course::page(folder.as_ref())),
        Command::Grade(options) => grade::grade(&options, read, watcher),
        Command::Link { file, until, site } => convert::to_link(&file, until, site.as_deref(), read),
        Command::Text { link, json } => convert::to_text(&link, json, read),
        Command::Completions { shell } => {
            let mut script = Vec::new();
            clap_complete::generate(shell, &mut Arguments::command(), "netsplit", &mut script);
            Ok(Reply::good(String::from_utf8_lossy(&script)))
        }
    }
}
