//! Published figures, measured again in this browser.

use std::collections::BTreeMap;

use netsplit_experiments::literature::{Effort, Figure, Heading};
use netsplit_experiments::work::Task;

#[derive(Default)]
pub struct Evidence {
    pub full: bool,
    /// The groups to measure; the first one is being measured.
    pub queue: Vec<Heading>,
    pub figures: BTreeMap<&'static str, Vec<Figure>>,
}

impl Evidence {
    pub fn tasks(&self) -> impl Iterator<Item = Task> {
        let effort = if self.full { Effort::Full } else { Effort::Quick };
        self.queue.iter().map(move |group| Task::Measure { group: group.id.to_owned(), effort })
    }
}
