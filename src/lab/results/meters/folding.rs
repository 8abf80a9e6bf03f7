//! Chooses the lab's one large meter. The others fold to a line.

use super::numbers::Kind;
use super::{Meters, MetersView};
use crate::results::status::Tone;
use crate::state::run::Run;
use crate::state::run::account::Consequence;
use crate::state::run::changes::is_change;

impl Meters {
    /// The meter stays open until the run changes.
    pub fn open(&mut self, run: &Run, kind: Kind) {
        self.opened = Some((kind, run.session.changes().revision()));
    }

    /// The meter that the headline is about. `tone` is the headline's. `None` while all are open.
    pub fn large(&self, run: &Run, view: &MetersView, tone: Tone, is_dragging: bool) -> Option<Kind> {
        let latency = &view.meters[0];
        let opened = self.opened.filter(|(_, revision)| *revision == run.session.changes().revision());
        let mut past = run.session.scenario().script.iter().take_while(|step| step.at <= run.session.now());
        let (has_changed, has_incident) =
            (past.any(|step| is_change(&step.action)), run.incident().start().is_some());
        let is_slower =
            latency.parts().any(|(one, _)| one.other.is_some() && !one.is_unchanged && !one.is_measuring);
        let is_there =
            |kind: &Kind| view.meters.iter().chain(&view.throughput).any(|meter| meter.kind == *kind);
        Some(match (opened.map(|(kind, _)| kind).filter(is_there), tone) {
            _ if is_dragging => latency.kind,
            (Some(kind), _) => kind,
            _ if view.missed.is_some() => return view.missed,
            // A fourth meter and the rows of shards leave no room for all.
            _ if !has_changed && view.throughput.is_none() && view.by_shard.is_none() => return None,
            _ if run.account.worst() == Consequence::Violation => Kind::Consistency,
            (_, Tone::Lost | Tone::Stale) => Kind::Consistency,
            (_, Tone::Failed) if has_incident => Kind::Availability,
            _ if view.throughput.is_some() => Kind::Throughput,
            (_, Tone::Failed) => Kind::Availability,
            (_, Tone::Latency) => latency.kind,
            _ if view.by_shard.is_some() || run.account.worst() == Consequence::Pause => Kind::Availability,
            _ if has_incident && !is_slower => Kind::Availability,
            _ => latency.kind,
        })
    }
}
