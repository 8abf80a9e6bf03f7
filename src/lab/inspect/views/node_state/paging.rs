//! The part of the keys and of the logs that the State panel shows.

#[derive(Clone, Debug, Default)]
pub struct Paging {
    pub(super) differing: bool,
    pub(super) from: usize,
    /// The first log entry in view; `None` follows the run.
    log_from: Option<usize>,
}

impl Paging {
    pub fn log_from(&self) -> Option<usize> {
        self.log_from
    }

    pub fn only_differing(&self) -> bool {
        self.differing
    }

    /// Switches between all keys and those on which the replicas differ.
    pub fn toggle_differing(&mut self) {
        (self.differing, self.from) = (!self.differing, 0);
    }

    pub fn show_keys_from(&mut self, from: usize) {
        self.from = from;
    }

    pub fn show_logs_from(&mut self, from: Option<usize>) {
        self.log_from = from;
    }
}
