//! The data of all replicas side by side. Keys are rows and nodes are columns, so a replica that lags is a cell that
//! differs from its neighbours. For logs, each index is a row, so entries that ought to be equal are beside each other.

pub mod keys;
pub mod log;

#[derive(Clone, Debug, Default)]
pub struct Data {
    pub logs: bool,
    pub differing: bool,
    pub from: usize,
    /// The first log entry in view; `None`: it follows the run.
    pub log_from: Option<usize>,
}

#[cfg(test)]
mod tests;
