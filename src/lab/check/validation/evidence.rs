//! Reproduces published measurements in this browser.

use std::collections::BTreeMap;

use crate::state::worker::{Report, Task};
use netsplit_experiments::literature::{Effort, Figure, HEADINGS, Heading};
use netsplit_files::csv;

use super::texts;
use crate::state::page::effect::Effect;
use crate::state::page::job_queue::JobQueue;
use crate::state::page::outbox::{Outbox, Tone};
use crate::units;

#[derive(Default)]
pub struct Evidence {
    full: bool,
    /// The groups to measure; the first one is being measured.
    queue: Vec<Heading>,
    figures: BTreeMap<&'static str, Vec<Figure>>,
}

impl Evidence {
    pub fn figures(&self) -> &BTreeMap<&'static str, Vec<Figure>> {
        &self.figures
    }

    pub fn queue(&self) -> &[Heading] {
        &self.queue
    }

    pub fn is_full(&self) -> bool {
        self.full
    }

    pub fn toggle_full(&mut self) {
        self.full = !self.full;
    }

    pub fn measure(&mut self, out: &mut Outbox, groups: impl IntoIterator<Item = Heading>) {
        let queue = &mut self.queue;
        let begins = queue.is_empty();
        for group in groups {
            if queue.iter().all(|waiting| waiting.id != group.id) {
                queue.push(group);
            }
        }
        if begins {
            self.measure_first(out);
        }
    }

    fn measure_first(&self, out: &mut Outbox) {
        let first = self.tasks().next();
        out.extend(first.map(|task| Effect::Work(JobQueue::Evidence, task)));
    }

    pub fn stop(&mut self, out: &mut Outbox) {
        self.queue.clear();
        out.push(Effect::Stop(JobQueue::Evidence));
    }

    pub fn save(&self, out: &mut Outbox) {
        let mut text = "group,what,measured,published,difference,tolerance\n".to_owned();
        for group in HEADINGS {
            for figure in self.figures.get(group.id).into_iter().flatten() {
                let Figure { what, measured, published, within, .. } = figure;
                let numbers =
                    [*measured, *published, figure.difference(), *within].map(|one| one.to_string());
                let cells = [group.id, what].into_iter().chain(numbers.iter().map(String::as_str));
                text += &(csv::record(cells, ',') + "\n");
            }
        }
        out.push(Effect::Save { name: "netsplit-figures.csv".to_owned(), text });
    }

    pub(crate) fn on_report(&mut self, out: &mut Outbox, report: Report) {
        let Some(group) = self.queue.first().copied() else { return };
        match report {
            Report::Figures(figures) => {
                out.announce(texts::group_measured(
                    group.title,
                    units::count(figures.len() as u64, texts::RESULT),
                ));
                self.figures.insert(group.id, figures);
            }
            Report::Done => {
                self.queue.remove(0);
                self.measure_first(out);
            }
            Report::Failed(why) => {
                self.queue.clear();
                out.notify(Tone::Bad, why);
            }
            _ => {}
        }
    }

    pub fn tasks(&self) -> impl Iterator<Item = Task> {
        let effort = if self.full { Effort::Full } else { Effort::Quick };
        self.queue.iter().map(move |group| Task::Measure { group: group.id.to_owned(), effort })
    }
}
