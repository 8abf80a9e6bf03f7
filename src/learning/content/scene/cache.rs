//! Lets a caller keep the measurements of slider stops from one build to the next.

/// Stores results by their whole input. A result also depends on the simulator, so only the build of the program that stored it may use it.
pub trait Cache {
    fn get(&self, input: &str) -> Option<String>;
    fn put(&self, input: &str, result: &str);
}

pub(crate) struct NoCache;

impl Cache for NoCache {
    fn get(&self, _input: &str) -> Option<String> {
        None
    }

    fn put(&self, _input: &str, _result: &str) {}
}
