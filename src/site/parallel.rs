//! Divides the generator's work among the cores.
//!
//! Scenes and Yew's trees use `Rc`, so they can't move between threads, as a thread pool would need. Instead, each thread reads the
//! content itself and lists the same jobs, and the first thread that reaches a job runs it.

use std::num::NonZero;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

/// As much as the main thread has on Linux and macOS.
const STACK_BYTES: usize = 8 << 20;

pub(crate) struct Jobs<'a, T> {
    /// The number of jobs that all threads together have started.
    started: &'a AtomicUsize,
    /// The number of jobs that this thread has listed.
    listed: usize,
    results: Vec<(usize, T)>,
}

impl<T> Jobs<'_, T> {
    /// Adds one job for each item.
    pub(crate) fn each<I, R: IntoIterator<Item = T>>(
        &mut self,
        items: impl IntoIterator<Item = I>,
        job: impl Fn(I) -> R,
    ) {
        for item in items {
            self.listed += 1;
            if self.started.fetch_max(self.listed, Ordering::Relaxed) < self.listed {
                self.results.extend(job(item).into_iter().map(|result| (self.listed, result)));
            }
        }
    }
}

/// Calls `list` on each core, and returns the results in the order of the jobs.
pub(crate) fn on_all_cores<T: Send>(
    list: impl Fn(&mut Jobs<'_, T>) -> Result<(), String> + Sync,
) -> Result<Vec<T>, String> {
    let started = AtomicUsize::new(0);
    let work = || {
        let mut jobs = Jobs { started: &started, listed: 0, results: Vec::new() };
        list(&mut jobs).map(|()| jobs.results)
    };
    thread::scope(|scope| {
        let spawn = |_| thread::Builder::new().stack_size(STACK_BYTES).spawn_scoped(scope, work).ok();
        let helpers: Vec<_> =
            (1..thread::available_parallelism().map_or(1, NonZero::get)).filter_map(spawn).collect();
        let mut results = work()?;
        for helper in helpers {
            results.extend(helper.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))?);
        }
        results.sort_by_key(|(job, _)| *job);
        Ok(results.into_iter().map(|(_, result)| result).collect())
    })
}

#[cfg(test)]
mod tests {
    use std::sync::Barrier;

    use super::*;

    #[test]
    fn every_core_takes_jobs_and_each_result_comes_once_in_order() {
        let cores = thread::available_parallelism().map_or(1, NonZero::get);
        // A job ends only while every core runs one.
        let together = Barrier::new(cores);
        let results = on_all_cores(|jobs| {
            jobs.each(0..5 * cores, |job| {
                together.wait();
                [2 * job, 2 * job + 1]
            });
            Ok(())
        });
        assert_eq!(results, Ok((0..10 * cores).collect()));
    }
}
