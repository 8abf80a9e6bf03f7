//! Caches the traces of requests. Tracing scans every event of a request's lifetime, which is too slow to repeat in each frame.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_scenario::request_trace::RequestTrace;
use netsplit_sim::ids::OpId;

use crate::state::run::Run;

/// Enough for all the requests that the map and the headline use in one frame.
const CAPACITY: usize = 128;

/// Each trace with the number of events that the run had then. The most recently used trace is last.
#[derive(Default)]
pub(crate) struct Traces(RefCell<Vec<(Rc<RequestTrace>, usize)>>);

impl Run {
    /// `None` if there is no such operation, or if a long run has discarded its messages. The fate of a message that outlived
    /// its request may be out of date.
    pub(crate) fn request_trace(&self, op: OpId) -> Option<Rc<RequestTrace>> {
        let (cluster, operation) = (self.session.cluster(), self.operation(op)?);
        let (mut cache, events) = (self.traces.0.borrow_mut(), cluster.trace().len());
        let cached = cache.iter().position(|(trace, _)| trace.operation.id == op).map(|at| cache.remove(at));
        let is_current = |(trace, then): &(Rc<RequestTrace>, usize)| {
            trace.operation == *operation
                && (!trace.is_pending() || (trace.end, *then) == (cluster.now(), events))
        };
        let trace = match cached.filter(is_current) {
            Some((trace, _)) => trace,
            None => Rc::new(RequestTrace::of(cluster, op)?),
        };
        if cache.len() == CAPACITY {
            cache.remove(0);
        }
        cache.push((Rc::clone(&trace), events));
        Some(trace)
    }
}
