//! Finds the time span that shows one operation or one election, for [`crate::view::Follow`].

use netsplit_scenario::Session;
use netsplit_sim::ids::{NodeId, OpId};
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::EventKind;

use crate::record::{Recorder, Scope};
use crate::view::{Follow, View};

/// The rounds of voting from the first candidate to a winner.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Election {
    pub began: Time,
    /// `None` while no node has won.
    pub won: Option<(Time, NodeId)>,
}

/// The elections so far, in order.
pub fn elections(session: &Session) -> Vec<Election> {
    let Some([begins, ends]) = session.profile().election_notes else { return Vec::new() };
    let mut elections = Vec::<Election>::new();
    for event in session.cluster().trace().kept() {
        let EventKind::Noted { node, note } = event.kind else { continue };
        let name = session.about().notes.get(usize::from(note)).map_or("", |note| note.name);
        match elections.last_mut().filter(|election| election.won.is_none()) {
            Some(open) if name == ends => open.won = Some((event.at, node)),
            None if name == begins => elections.push(Election { began: event.at, won: None }),
            _ => {}
        }
    }
    elections
}

/// A window around an election. It leaves room for a pre-vote before it, and for the winner's first messages after it.
pub fn election_window(session: &Session, election: Election) -> (Time, Time) {
    let end = election.won.map_or(session.now(), |(at, _)| at);
    let length = end.since(election.began).0.max(1_000);
    (election.began - Span(length * 3 / 2), end + Span(length * 5 / 4))
}

/// A window around an operation and the messages that it has caused so far.
pub fn operation_window(session: &Session, op: OpId) -> Option<(Time, Time)> {
    let operation = session.cluster().history().operations.get(op.index())?;
    let (from, returned) = (operation.invoked, operation.returned.unwrap_or(session.now()));
    // Background replication may take much longer than the operation.
    let horizon = returned + Span(returned.since(from).0 * 2).max(Span::from_ms(500));
    let recording =
        Recorder::record(session, Scope { from, key: operation.call.key(), has_details: false }, horizon);
    let lanes = View::lanes_for(&recording);
    let view = View {
        to: horizon,
        now: horizon,
        lanes,
        follow: Follow::Operation(op),
        hides_repeats: true,
        ..View::default()
    };
    let end = view.arrows(&recording).map(|message| message.end()).fold(returned, Time::max);
    let margin = Span((end.since(from).0 / 8).max(1_000));
    Some((from - margin, end + margin))
}
