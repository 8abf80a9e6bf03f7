//! The meters' numbers as a sentence for screen readers.

use super::numbers::{Count, Headline, Kind, Tone};
use super::{Meter, texts};

/// While the run plays, the minimum time between two announcements, in milliseconds.
const EVERY_MS: f64 = 4_000.0;
/// The smallest changes that are announced: a fraction of the latency, and a difference of two fractions.
const LATENCY_CHANGE: f64 = 0.2;
const SHARE_CHANGE: f64 = 0.15;

#[derive(Default)]
pub(super) struct Speech {
    sentence: String,
    /// For each number, the value and the tone that were last announced.
    announced: Vec<(Option<f64>, Tone)>,
    kinds_of_loss: usize,
    at_ms: f64,
}

impl Speech {
    /// `playing_ms` is the elapsed real time, or `None` while the run is paused. A paused run's sentence has the exact numbers.
    pub(super) fn follow(
        &mut self,
        meters: &[Meter; 3],
        throughput: Option<&Meter>,
        counts: &[Count],
        is_comparing: bool,
        playing_ms: Option<f64>,
    ) -> String {
        let headlines = || meters.iter().flat_map(Meter::parts).map(|(headline, _)| headline);
        let now: Vec<_> = headlines().map(|one| (one.number.value(), one.number.tone)).collect();
        let has_changed = headlines().zip(&now).zip(&self.announced).any(|((headline, new), old)| {
            let least = match headline.kind {
                Kind::Latency { .. } => LATENCY_CHANGE * old.0.unwrap_or(0.0),
                _ => SHARE_CHANGE,
            };
            // A rare stale read flips the tone back and forth, which is not announced. The first failure is.
            let is_news =
                new.1 != old.1 && (headline.kind != Kind::Consistency || old.0.is_none() || new.0.is_none());
            is_news || new.0.zip(old.0).is_some_and(|(new, old)| (new - old).abs() > least)
        });
        // A paused run never finishes measuring, and the earlier sentence may be about any other instant.
        let is_ready = headlines()
            .all(|headline| (playing_ms.is_none() || !headline.is_measuring) && !headline.is_estimate);
        let is_due = playing_ms.is_none_or(|now_ms| {
            (has_changed || now.len() != self.announced.len() || counts.len() != self.kinds_of_loss)
                && (self.sentence.is_empty() || now_ms - self.at_ms >= EVERY_MS)
        });
        if is_ready && is_due {
            let mut parts: Vec<String> =
                throughput.into_iter().chain(meters).map(|meter| describe(meter, is_comparing)).collect();
            parts.extend(counts.iter().map(|count| texts::spoken_count(&count.text)));
            let at_ms = playing_ms.unwrap_or(self.at_ms);
            *self =
                Self { sentence: parts.join(". ") + ".", announced: now, kinds_of_loss: counts.len(), at_ms };
        }
        self.sentence.clone()
    }
}

fn describe(meter: &Meter, is_comparing: bool) -> String {
    let part = |(Headline { number, other, status, .. }, caption): (&Headline, &str)| {
        let value = match other {
            Some(a) if is_comparing => texts::spoken_sides(&a.text, &number.text),
            _ if number.tone == Tone::None => return (*status).to_owned(),
            _ => number.text.clone(),
        };
        let unit = if number.unit == "ms" { " ms" } else { number.unit };
        format!("{caption} {value}{unit}").trim_start().to_owned()
    };
    let mut parts: Vec<String> = meter.parts().map(part).collect();
    parts.dedup();
    if is_comparing || meter.parts().any(|(headline, _)| headline.number.tone != Tone::None) {
        parts.push(meter.subtitle.clone());
    }
    parts.push(meter.headline.warning.clone());
    parts.retain(|part| !part.is_empty());
    texts::of_side(meter.title, parts.join(", "))
}
