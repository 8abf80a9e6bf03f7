//! The state that all kinds of background jobs share.

use super::Task;

pub struct Jobs {
    /// As reported by the browser.
    cores: u8,
    /// The tasks whose worker didn't load.
    failed: Vec<Task>,
}

impl Jobs {
    pub(crate) fn new(cores: u8) -> Self {
        Self { cores, failed: Vec::new() }
    }

    pub fn cores(&self) -> u8 {
        self.cores
    }

    pub(crate) fn retry_later(&mut self, tasks: impl IntoIterator<Item = Task>) {
        self.failed.extend(tasks);
    }

    pub(crate) fn take_failed(&mut self) -> Vec<Task> {
        std::mem::take(&mut self.failed)
    }
}
