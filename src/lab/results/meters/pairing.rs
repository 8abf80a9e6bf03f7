//! Puts a second number beside a meter's: the one from before the last change, or run A's.
//!
//! Both numbers must be about the same clients. Otherwise a cut that blocks the slowest client would seem to make the cluster faster.

use netsplit_scenario::metrics::meters::{Estimate, Reading};
use netsplit_sim::ids::ClientId;

use super::numbers::{Headline, Kind, Number};
use super::{Meter, texts};
use crate::describe::Names;
use crate::run::side::Side;
use crate::run::time_scale::milliseconds;
use crate::units;

/// A change is shown if it is larger than this many standard errors.
const SIGNIFICANT: f64 = 2.0;
/// However exactly it is measured, a smaller relative change of latency is not worth an arrow.
const NOTICEABLE: f64 = 0.05;

/// The clients that a meter's numbers are about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Coverage {
    All,
    /// These clients were measured on only one side, so both sides leave them out.
    Without(Vec<ClientId>),
    /// The number includes these clients, but the earlier one didn't.
    NowWith(Vec<ClientId>),
}

/// Two numbers over the clients that both of their readings have measured.
struct Pair {
    first: Number,
    second: Number,
    /// The clients that only the first reading has measured, and those that only the second has.
    only_first: Vec<ClientId>,
    only_second: Vec<ClientId>,
}

impl Pair {
    /// `None` if the readings have no client in common.
    fn of(kind: Kind, readings: [&Reading; 2]) -> Option<Self> {
        let [first, second] = readings.map(|reading| Number::of(kind, reading));
        let [of_first, of_second] = match kind {
            Kind::Latency { of_writes } if first.tone == "latency" && second.tone == "latency" => {
                readings.map(|reading| reading.measured_clients(of_writes))
            }
            Kind::Consistency => readings.map(Reading::checked_clients),
            // An outage is compared as a whole, and availability includes the clients that are blocked.
            _ => Default::default(),
        };
        let (common, only_first): (Vec<_>, Vec<_>) =
            of_first.into_iter().partition(|one| of_second.contains(one));
        let only_second: Vec<_> = of_second.into_iter().filter(|one| !common.contains(one)).collect();
        // Leaving a client out of the current consistency could hide its stale reads.
        if kind == Kind::Consistency && !only_second.is_empty() {
            return Some(Self { first, second, only_first: Vec::new(), only_second: Vec::new() });
        }
        let narrowed = |number: Number, reading: &Reading, others: &[ClientId]| match (others, &common[..]) {
            ([], _) => Some(number),
            (_, []) => None,
            _ => Some(Number { metric: String::new(), ..Number::of(kind, &reading.only(&common)) }),
        };
        let first = narrowed(first, readings[0], &only_first)?;
        let second = narrowed(second, readings[1], &only_second)?;
        Some(Self { first, second, only_first, only_second })
    }

    fn coverage(&self) -> Coverage {
        let left_out = [&self.only_first[..], &self.only_second[..]].concat();
        if left_out.is_empty() { Coverage::All } else { Coverage::Without(left_out) }
    }

    /// Whether the two numbers differ by more than sampling noise.
    fn differs(&self, kind: Kind) -> bool {
        let (before, now) = (&self.first, &self.second);
        let is_stalled = |number: &Number| number.text == texts::STALLED;
        if now.text == before.text || is_stalled(now) || is_stalled(before) {
            return now.text != before.text;
        }
        let (Some(a), Some(b)) = (now.estimate, before.estimate) else { return true };
        if let Kind::Latency { .. } = kind {
            return latency_differs(b, a, SIGNIFICANT);
        }
        // The two-proportion z-test.
        let (n, m) = (f64::from(a.samples), f64::from(b.samples));
        let pooled = (a.value * n + b.value * m) / (n + m);
        (a.value - b.value).abs() > SIGNIFICANT * libm::sqrt(pooled * (1.0 - pooled) * (1.0 / n + 1.0 / m))
    }
}

/// Whether a latency has changed noticeably, and by more than this many standard errors.
pub(super) fn latency_differs(before: Estimate, now: Estimate, errors: f64) -> bool {
    let noise = errors * libm::sqrt(before.variance + now.variance);
    (now.value - before.value).abs() > noise.max(NOTICEABLE * before.value)
}

impl Headline {
    pub(super) fn compare_with(&mut self, before: &Reading, label: &str) {
        self.show_change(Pair::of(self.kind, [before, &self.reading]), label);
    }

    /// For two numbers that cover all clients, and don't come from readings.
    pub(super) fn compare_with_number(&mut self, first: Number, label: &str) {
        let pair =
            Pair { first, second: self.number.clone(), only_first: Vec::new(), only_second: Vec::new() };
        self.show_change(Some(pair), label);
    }

    fn show_change(&mut self, pair: Option<Pair>, label: &str) {
        if self.is_measuring || self.number.tone == "none" {
            return;
        }
        let Some(pair) = pair.filter(|pair| pair.first.tone != "none") else { return };
        if pair.differs(self.kind) {
            self.coverage = pair.coverage();
            (self.other, self.number) = (Some((pair.first, label.to_owned())), pair.second);
        } else if pair.only_second.is_empty() {
            self.coverage = pair.coverage();
            self.status =
                if pair.first.text == pair.second.text { texts::NO_CHANGE } else { texts::ABOUT_THE_SAME };
        } else {
            (self.status, self.coverage) = (texts::OTHERS_UNCHANGED, Coverage::NowWith(pair.only_second));
        }
    }

    /// Makes this headline run B's, and shows run A's number next to it.
    pub(super) fn put_beside(&mut self, mut a: Self) {
        let sides = [(Side::A, &a.warning), (Side::B, &self.warning)].into_iter();
        let warnings = sides.filter(|(_, warning)| !warning.is_empty());
        self.warning = warnings
            .map(|(side, warning)| texts::of_side(side.letter(), warning))
            .collect::<Vec<_>>()
            .join("; ");
        // Consistency keeps every client: that one run gives stale reads where the other gives none is the point of comparing them.
        if let Kind::Latency { .. } = self.kind
            && a.number.tone == "latency"
            && self.number.tone == "latency"
            && let Some(pair) = Pair::of(self.kind, [&a.reading, &self.reading])
        {
            self.coverage = pair.coverage();
            (a.number, self.number) = (pair.first, pair.second);
        }
        (self.other, self.status) = (Some((a.number, Side::A.letter().to_owned())), Side::B.letter());
        self.why = self.why.or(a.why);
    }

    /// Shows the latency that a dragged node's new position would give.
    pub(super) fn predict(&mut self, estimate_ms: f64, before: Option<&Reading>) {
        let reading = before.unwrap_or(&self.reading);
        let measured = Number::of(self.kind, reading);
        // The estimate is for all clients, so a mean that lacks some of them can't be compared with it.
        let is_comparable = reading.measured_clients(true).len() == reading.active_clients(true);
        let text = format!("≈{}", milliseconds(estimate_ms));
        self.number =
            Number { metric: String::new(), estimate: None, text, unit: "ms", tone: "latency", ..measured };
        self.other = is_comparable.then(|| (measured, texts::BEFORE.to_owned()));
        (self.status, self.is_measuring, self.coverage) = (texts::ESTIMATE, false, Coverage::All);
    }
}

/// Names the clients and shards that a meter leaves out, and the clients that it has gained.
pub(super) fn name_coverage(meter: &mut Meter, names: &Names, is_comparing: bool) {
    let who = |clients: &[ClientId]| match clients {
        [one] => names.client(*one).to_owned(),
        _ => units::count(clients.len() as u64, texts::CLIENT),
    };
    let qualified = |headline: &Headline, quantity: &str| {
        let short = match quantity {
            texts::MEAN_OF_WRITES => texts::WRITES,
            texts::MEAN_OF_READS => texts::READS,
            texts::FRESH_READS => texts::FRESH,
            other => other,
        };
        let text = match &headline.coverage {
            Coverage::All => None,
            Coverage::Without(clients) => Some(texts::without(short, who(clients))),
            Coverage::NowWith(clients) => Some(texts::now_with(short, who(clients))),
        };
        match headline.excluded.as_str() {
            "" => text,
            shards => Some(texts::excluding(text.as_deref().unwrap_or(quantity), shards)),
        }
    };
    let Meter { subtitle, headline, reads, .. } = meter;
    // In a comparison, a warning takes the place of the subtitle.
    let is_in_warning = is_comparing && !headline.warning.is_empty();
    let notes = match reads {
        Some(reads) if reads.coverage != headline.coverage || reads.excluded != headline.excluded => {
            [qualified(reads, texts::READS), qualified(headline, texts::WRITES)]
        }
        _ => [qualified(headline, if is_in_warning { texts::BOTH } else { subtitle.as_str() }), None],
    };
    let notes: Vec<String> = notes.into_iter().flatten().collect();
    match notes.join("; ") {
        note if note.is_empty() => {}
        note if is_in_warning => headline.warning = format!("{}; {note}", headline.warning),
        note => *subtitle = note,
    }
}
