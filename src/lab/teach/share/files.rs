//! Saves a run as a file, and opens a scenario file.

use crate::state::worker::{Report, Task};
use netsplit_scenario::format::text;
use netsplit_scenario::metrics::csv::Series;
use netsplit_sim::time::Time;

use super::texts;
use crate::state::page::effect::Effect;
use crate::state::page::job_queue::JobQueue;
use crate::state::page::outbox::{Offer, Outbox, Tone};
use crate::state::page::route::Route;
use crate::state::page::saved_picture::file_name;
use crate::state::run::Run;
use crate::state::workspace::links::hex;
use crate::units;

/// Saves the scenario, with an explanatory comment at the top.
pub fn save_scenario(run: &Run, out: &mut Outbox) {
    let session = &run.session;
    let text = texts::scenario_file(
        units::playhead(session.now()),
        hex(session.hash()),
        text::write(session.scenario()),
    );
    out.push(Effect::Save { name: format!("{}.toml", file_name(run.session.scenario())), text });
}

pub fn save_csv(run: &mut Run, name: &str, data: Series, out: &mut Outbox) {
    let end = Time(run.session.now().0.saturating_add(1));
    let text = run.session.metrics().csv(data, Time::ZERO, end);
    out.push(Effect::Save { name: format!("netsplit-{name}.csv"), text });
}

/// Exports the run up to the playhead in one of the formats of [`netsplit_experiments::history_check`]. A worker replays it for
/// that, so the page needs no JSON writer.
pub fn export(run: &Run, format: &str, out: &mut Outbox) {
    match run.session.link() {
        Ok(link) => {
            let task = Task::Export { link, until_ns: run.session.now().0, format: format.to_owned() };
            out.push(Effect::Work(JobQueue::Export, task));
        }
        Err(problem) => out.report(&[problem]),
    }
}

pub(crate) fn on_export_report(report: Report, out: &mut Outbox) {
    match report {
        Report::Written(written) => {
            if !written.left_out.is_empty() {
                out.notify(Tone::Plain, written.left_out);
            }
            out.push(Effect::Save { name: written.name, text: written.text });
        }
        Report::Failed(why) => out.notify(Tone::Bad, why),
        _ => {}
    }
}

/// Sends a scenario file to a worker, because the page has no TOML parser.
pub(crate) fn read_scenario(name: &str, text: Result<String, String>, out: &mut Outbox) {
    match text {
        Ok(text) => {
            out.announce(texts::reading(name));
            out.push(Effect::Work(JobQueue::Scenario, Task::ReadScenario { name: name.to_owned(), text }));
        }
        Err(why) => out.notify(Tone::Bad, texts::nothing_changed(&why)),
    }
}

/// Returns the file's name and its run, if the worker could read it.
pub(crate) fn on_scenario_report(report: Report, out: &mut Outbox) -> Option<(String, Route)> {
    match report {
        Report::Scenario { name, link } => return Some((name, Route::Run(link))),
        Report::Problems { name, lines } => {
            let first = lines.iter().take(3).map(|line| format!("{line}.")).collect::<Vec<_>>().join(" ");
            let more = if lines.len() > 3 { texts::and_more_lines(lines.len() - 3) } else { String::new() };
            out.notify(Tone::Bad, texts::file_unreadable(&name, &first, &more));
        }
        Report::Failed(why) => out.notify(Tone::Bad, why),
        _ => {}
    }
    None
}

pub(crate) fn confirm_opened(name: &str, out: &mut Outbox) {
    let has_replaced_work = out.offers_undo();
    out.dismiss_all();
    if has_replaced_work {
        out.offer(Tone::Good, texts::file_is_open(name), Offer::Undo);
    } else {
        out.notify(Tone::Good, texts::file_is_open(name));
    }
}
