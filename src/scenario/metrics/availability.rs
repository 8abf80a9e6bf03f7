//! Measures availability by time, as clients experience it.
//!
//! **Availability** is the fraction of time in which a client's request would have been served. Each call covers the time
//! until that client's next call: if the call failed, the client was not served in that time, and if the response was
//! late, not until the response. The time between two consecutive failed writes is an outage even if reads were served
//! meanwhile, and likewise for the other kinds. So a client that waits through an outage counts all of it, however few
//! requests it sends. A client's time runs from its first call to its last response.
//!
//! A response is **late** if it took [`LATE`] longer than the client's median for that kind of operation, so a long
//! distance alone is not an outage.
//!
//! The **fraction of operations** that succeeded is a different metric, and usually a higher one, because a waiting
//! client sends fewer requests.
//!
//! MTBF is the time served divided by the number of outages, MTTR is the time not served divided by that number, and
//! availability is MTBF / (MTBF + MTTR). **Nines** are -log10(1 - a): 0.999 has three. **Downtime per year** is (1 - a)
//! of 365.25 days. A run without a failure has no number of nines.

use netsplit_sim::history::{CallKind, History};
use netsplit_sim::time::{Span, Time};

pub const YEAR_S: f64 = 365.25 * 24.0 * 3_600.0;

/// How much later than usual an answer may come and still count as served.
pub const LATE: Span = Span::from_ms(250);

/// A client's median latency, by kind in the order of [`CallKind::ALL`].
pub type MedianLatencies = [Span; CallKind::ALL.len()];

/// When each client was served, and when it was not.
#[derive(Clone, Debug, Default)]
pub struct Outages(Vec<Client>);

#[derive(Clone, Debug, Default)]
struct Client {
    from: Option<Time>,
    /// Its last answer, or now if it has waited too long for one.
    to: Time,
    outages: Vec<(Time, Time)>,
    /// The start and end of the current outage.
    down: Option<(Time, Time)>,
    /// By kind: when the last call was made, if it failed.
    failed: [Option<Time>; CallKind::ALL.len()],
}

impl Client {
    /// A call fails, and the client is not served until then.
    fn fail(&mut self, kind: CallKind, called: Time, until: Time) {
        self.end_outage(called);
        let since = self.failed[kind as usize].replace(called).unwrap_or(called);
        // The time between two failures of one kind belongs to them.
        let first = self.outages.partition_point(|outage| outage.1 < since);
        let from = self.outages.get(first).map_or(since, |outage| outage.0.min(since));
        self.outages.truncate(first);
        self.down = Some((from, until));
    }

    /// Ends the current outage at `to` at the latest.
    fn end_outage(&mut self, to: Time) {
        self.outages.extend(self.down.take().map(|(from, until)| (from, until.min(to))));
    }
}

impl Outages {
    /// The outages up to now, based on operations of the selected kinds. `usual` has an entry for each client.
    pub fn new(
        history: &History,
        now: Time,
        usual: &[MedianLatencies],
        has: impl Fn(CallKind) -> bool,
    ) -> Self {
        let mut clients = vec![Client::default(); usual.len()];
        for operation in history.operations.iter().filter(|operation| operation.query.is_none()) {
            let (kind, place) = (operation.call.kind(), operation.client.index());
            if !has(kind) {
                continue;
            }
            let ends = operation.returned.unwrap_or(now);
            let is_late = ends.since(operation.invoked) > usual[place][kind as usize] + LATE;
            let client = &mut clients[place];
            match operation.returned {
                // It may still be served in time.
                None if !is_late => continue,
                Some(_) if !operation.outcome.is_success() => client.fail(kind, operation.invoked, Time::MAX),
                _ if is_late => client.fail(kind, operation.invoked, ends),
                _ => {
                    client.end_outage(operation.invoked);
                    client.failed[kind as usize] = None;
                }
            }
            client.from = client.from.or(Some(operation.invoked));
            client.to = client.to.max(ends);
        }
        clients.iter_mut().for_each(|client| client.end_outage(client.to));
        Self(clients)
    }

    pub fn between(&self, from: Time, to: Time) -> Uptime {
        let mut sum = Uptime::default();
        for client in &self.0 {
            let from = client.from.map_or(Time::MAX, |first| first.max(from));
            let to = client.to.min(to);
            sum.asked = sum.asked + to.since(from);
            let first = client.outages.partition_point(|outage| outage.1 <= from);
            for outage in client.outages[first..].iter().take_while(|outage| outage.0 < to) {
                sum.down = sum.down + outage.1.min(to).since(outage.0.max(from));
                sum.failures += 1;
            }
        }
        sum
    }
}

/// Uptime and downtime in a window, summed over all clients.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Uptime {
    /// How long clients were active.
    pub asked: Span,
    /// How long they were not served.
    pub down: Span,
    pub failures: u32,
}

impl Uptime {
    /// The fraction of time in which a client would have been served; `None` if there were no requests.
    pub fn availability(&self) -> Option<f64> {
        (self.asked > Span::ZERO).then(|| (self.asked.0 - self.down.0) as f64 / self.asked.0 as f64)
    }

    /// The mean time from the end of a failure to the next one.
    pub(crate) fn mtbf_ms(&self) -> Option<f64> {
        self.for_each_failure(Span(self.asked.0 - self.down.0))
    }

    pub(crate) fn mttr_ms(&self) -> Option<f64> {
        self.for_each_failure(self.down)
    }

    fn for_each_failure(&self, time: Span) -> Option<f64> {
        (self.failures > 0).then(|| time.as_ms() / f64::from(self.failures))
    }
}

/// -log10(1 - a); `None` if nothing failed.
pub fn nines(availability: f64) -> Option<f64> {
    (availability < 1.0).then(|| -libm::log10(1.0 - availability))
}

pub fn downtime_per_year_s(availability: f64) -> f64 {
    (1.0 - availability) * YEAR_S
}

#[cfg(test)]
mod tests {
    use netsplit_sim::history::{Call, Operation, Outcome};
    use netsplit_sim::ids::{ClientId, EventId, Key, NodeId, OpId, Value};

    use super::*;

    #[test]
    fn nines_and_a_year() {
        // The published table: 90 % is 36.53 days, 99 % 3.653 days, 99.9 % 8.766 hours, 99.99 % 52.60 minutes,
        // 99.999 % 5.260 minutes, 99.9999 % 31.56 seconds.
        let table = [
            (0.9, 1.0, 36.53 * 86_400.0),
            (0.99, 2.0, 3.653 * 86_400.0),
            (0.999, 3.0, 8.766 * 3_600.0),
            (0.999_9, 4.0, 52.60 * 60.0),
            (0.999_99, 5.0, 5.260 * 60.0),
            (0.999_999, 6.0, 31.56),
        ];
        for (availability, expected, downtime) in table {
            let nines = nines(availability).expect("something failed");
            assert!((nines - expected).abs() < 1e-6, "{nines} for {availability}");
            let got = downtime_per_year_s(availability);
            assert!((got / downtime - 1.0).abs() < 2e-4, "{got} for {downtime}");
        }
        assert_eq!((nines(1.0), nines(0.0)), (None, Some(0.0)));
        assert_eq!(downtime_per_year_s(1.0).to_bits(), 0.0f64.to_bits());
    }

    /// Operations by kind, call and end in milliseconds, and whether they succeeded; without an end the client waits.
    fn felt(operations: &[(char, u64, u64, bool)], now_ms: u64) -> Uptime {
        let ms = |ms: u64| Time(ms * 1_000_000);
        let mut history = History::default();
        for &(kind, called, ended, success) in operations {
            let returned = (ended > 0).then(|| ms(ended));
            let (key, value) = (Key(0), Value(1));
            let (call, found) = match kind {
                'r' => (Call::Read { key }, Outcome::Read(None)),
                _ => (Call::Write { key, value }, Outcome::Written),
            };
            history.operations.push(Operation {
                id: OpId(history.operations.len() as u32),
                client: ClientId(0),
                call,
                query: None,
                node: Some(NodeId(0)),
                invoked: ms(called),
                invoked_event: EventId::NONE,
                returned,
                returned_event: EventId::NONE,
                outcome: match returned {
                    None => Outcome::Pending,
                    Some(_) if success => found,
                    Some(_) => Outcome::Unknown(netsplit_sim::reasons::Reason::ClientTimeout),
                },
                version: None,
            });
        }
        let usual = [[Span::from_ms(10); CallKind::ALL.len()]];
        Outages::new(&history, ms(now_ms), &usual, |_| true).between(Time::ZERO, Time::MAX)
    }

    fn told(operations: &[(char, u64, u64, bool)], now_ms: u64) -> (f64, f64, u32) {
        let felt = felt(operations, now_ms);
        (felt.asked.as_ms(), felt.down.as_ms(), felt.failures)
    }

    #[test]
    fn a_client_that_waits_in_vain_is_not_served_until_it_asks_again() {
        let waits = [('w', 0, 10, true), ('w', 100, 1_100, false), ('w', 1_200, 2_200, false)];
        assert_eq!(told(&waits, 2_200), (2_200.0, 2_100.0, 1));
        let again = [&waits[..], &[('w', 2_300, 2_310, true), ('w', 2_400, 2_410, false)]].concat();
        assert_eq!(
            told(&again, 9_000),
            (2_410.0, 2_210.0, 2),
            "and what comes after the last answer is not known"
        );
        assert_eq!(felt(&again, 9_000).mttr_ms(), Some(1_105.0));
        assert_eq!(felt(&again, 9_000).mtbf_ms(), Some(100.0));
    }

    #[test]
    fn a_late_answer_ends_an_outage_and_a_usual_one_is_none() {
        assert_eq!(
            told(&[('w', 0, 260, true), ('w', 300, 900, true), ('w', 950, 960, true)], 960),
            (960.0, 600.0, 1)
        );
        // An open call may still be answered in time; after that it is late.
        assert_eq!(told(&[('w', 0, 10, true), ('w', 100, 0, false)], 300), (10.0, 0.0, 0));
        assert_eq!(told(&[('w', 0, 10, true), ('w', 100, 0, false)], 400), (400.0, 300.0, 1));
    }

    #[test]
    fn reads_do_not_make_up_for_writes_that_fail() {
        let reads = [('r', 0, 10, true), ('r', 500, 510, true), ('r', 900, 910, true)];
        assert_eq!(told(&reads, 910), (910.0, 0.0, 0));
        let once = [reads[0], ('w', 100, 400, false), reads[1], reads[2]];
        assert_eq!(told(&once, 910), (910.0, 400.0, 1), "up to the next read");
        let again = [reads[0], once[1], reads[1], ('w', 600, 800, false), reads[2]];
        assert_eq!(told(&again, 910), (910.0, 800.0, 1), "nobody could write at 500 ms");
    }

    #[test]
    fn overlapping_calls_count_by_the_moment_of_the_call() {
        // Calls overlap: those of 100 and 200 ms fail much later than that of 300 ms succeeds.
        let open =
            [('r', 0, 10, true), ('r', 100, 1_100, false), ('r', 200, 1_200, false), ('r', 300, 310, true)];
        assert_eq!(told(&open, 2_000), (1_200.0, 200.0, 1));
    }

    #[test]
    fn a_client_that_never_asks_says_nothing() {
        assert_eq!((felt(&[], 5_000).availability(), felt(&[], 5_000).mttr_ms()), (None, None));
    }
}
