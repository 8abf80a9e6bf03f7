//! Numbered jobs on all cores.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc;

/// Does the jobs below `count`, on one thread for each core if `threads` is `None`. `heard` gets each result as it comes, and
/// says whether more are wanted.
pub(crate) fn share<T: Send>(
    count: usize,
    threads: Option<usize>,
    job: impl Fn(usize) -> T + Sync,
    mut heard: impl FnMut(usize, T) -> bool,
) {
    let cores = std::thread::available_parallelism().map_or(1, std::num::NonZero::get);
    let next = AtomicUsize::new(0);
    std::thread::scope(|scope| {
        let (sender, receiver) = mpsc::channel();
        for _ in 0..threads.unwrap_or(cores).min(count).clamp(1, 1_024) {
            let (sender, next, job) = (sender.clone(), &next, &job);
            scope.spawn(move || {
                let mut numbers = std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed))
                    .take_while(|number| *number < count);
                numbers.all(|number| sender.send((number, job(number))).is_ok());
            });
        }
        drop(sender);
        receiver.into_iter().all(|(number, result)| heard(number, result));
    });
}
