//! Announces events to screen readers while the run plays, at the verbosity that the user chose and at most once a second.
//! Events that don't fit are only counted.

use netsplit_checkers::VerdictKind;
use netsplit_scenario::Session;
use netsplit_scenario::claims::measure;
use netsplit_sim::frame::{NodeFrame, Status};
use netsplit_sim::history::{History, Outcome};
use netsplit_sim::ids::NodeId;
use netsplit_sim::trace::EventKind;

use super::effect::Effect;
use super::outbox::Outbox;
use super::texts;
use crate::describe::{self, Names};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verbosity {
    /// Only the user's own actions.
    #[default]
    Own,
    /// Also failures, protocol notes, and violated guarantees.
    Remarkable,
    /// Also every operation that ends.
    Operations,
    Everything,
}

impl Verbosity {
    /// From least to most verbose, each with its storage name and its label.
    pub const ALL: [(Self, &'static str, &'static str); 4] = [
        (Self::Own, "own", texts::TELL_OWN),
        (Self::Remarkable, "remarkable", texts::TELL_REMARKABLE),
        (Self::Operations, "operations", texts::TELL_OPERATIONS),
        (Self::Everything, "everything", texts::TELL_EVERYTHING),
    ];

    pub fn find(name: &str) -> Self {
        Self::ALL.iter().find(|level| level.1 == name).map(|level| level.0).unwrap_or_default()
    }
}

/// The least time between two announcements, in milliseconds.
const EVERY_MS: f64 = 1_000.0;
const SENTENCES: usize = 3;
const LOOK_BACK: usize = 2_000;

#[derive(Clone, Debug, Default)]
pub struct Announcer {
    level: Verbosity,
    /// The length of the trace at the last update.
    seen: usize,
    announced_ms: f64,
    sentences: Vec<String>,
    more: u64,
    violated: Vec<&'static str>,
}

impl Announcer {
    pub(crate) fn new(level: Verbosity) -> Self {
        Self { level, ..Self::default() }
    }

    pub fn level(&self) -> Verbosity {
        self.level
    }

    pub fn choose_level(&mut self, name: String, out: &mut Outbox) {
        self.level = Verbosity::find(&name);
        out.push(Effect::Store("netsplit.telling", name));
    }

    /// Processes the events since the last frame if the run is playing, and returns the text to announce. With a `viewpoint`,
    /// only events visible to that node count.
    pub(crate) fn follow(
        &mut self,
        session: &mut Session,
        names: &Names,
        viewpoint: Option<NodeId>,
        is_playing: bool,
        clock_ms: f64,
    ) -> Option<String> {
        let (level, cluster) = (self.level, session.cluster());
        let trace = cluster.trace();
        let from = self.seen.max(trace.len().saturating_sub(LOOK_BACK));
        self.seen = trace.len();
        if level == Verbosity::Own || !is_playing || from >= trace.len() {
            return None;
        }
        for (id, event) in trace.numbered(from) {
            let returned = matches!(event.kind, EventKind::Returned { .. });
            let is_wanted = level == Verbosity::Everything
                || (level == Verbosity::Operations && returned)
                || is_remarkable(event.kind, cluster.history());
            if !is_wanted || !viewpoint.is_none_or(|viewpoint| measure::is_visible_to(event, viewpoint)) {
                continue;
            }
            if self.sentences.len() < SENTENCES {
                self.sentences.push(describe::event(id, cluster, session.about(), names));
            } else {
                self.more += 1;
            }
        }
        if clock_ms - self.announced_ms < EVERY_MS {
            return None;
        }
        self.announce_violations(session);
        let mut sentences = std::mem::take(&mut self.sentences);
        if self.more > 0 {
            sentences.push(texts::more(std::mem::take(&mut self.more)));
        }
        if sentences.is_empty() {
            return None;
        }
        self.announced_ms = clock_ms;
        Some(sentences.join(". "))
    }

    fn announce_violations(&mut self, session: &mut Session) {
        let before = std::mem::take(&mut self.violated);
        for (name, result) in
            session.check_results().iter().filter(|(_, result)| result.kind() == VerdictKind::Broken)
        {
            if !before.contains(name) {
                let title = netsplit_checkers::title(name).unwrap_or(name);
                self.sentences.insert(0, texts::is_violated(title, result.sentence()));
            }
            self.violated.push(name);
        }
    }
}

/// Whether an event is worth slowing down for: an action, a protocol note, a lost message, or a failed operation.
pub(crate) fn is_remarkable(kind: EventKind, history: &History) -> bool {
    match kind {
        EventKind::Acted { .. } | EventKind::Noted { .. } | EventKind::Dropped { .. } => true,
        EventKind::Returned { op } => history
            .operations
            .get(op.index())
            .is_some_and(|operation| matches!(operation.outcome, Outcome::Refused(_) | Outcome::Unknown(_))),
        _ => false,
    }
}

pub fn describe_state(node: &NodeFrame) -> String {
    let mut words = vec![node.replica.role.to_owned()];
    match node.status {
        Status::Up => {}
        Status::Down => words.push(texts::CRASHED.to_owned()),
        Status::Paused => words.push(texts::PAUSED.to_owned()),
    }
    if node.slow > 1 {
        words.push(texts::times_slower(node.slow));
    }
    if let Some(lie) = node.lie {
        words.push(texts::lies(lie.summary()));
    }
    words.retain(|word| !word.is_empty());
    words.join(", ")
}
