//! Checks every step of the open stepper against the trace. The generic tests of the story and of the screen call it.

use netsplit_protocols::profile::recovery::{MessageRole, NoteRole};
use netsplit_sim::ids::{EventId, NodeId};
use netsplit_sim::time::Span;
use netsplit_sim::trace::{Event, EventKind};

use crate::explain::finding::step::Fact;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::settle;
use crate::state::run::Run;
use crate::state::run::account::pauses::Scope;
use crate::state::views::Kind;
use crate::{Lab, Side};

/// The winner and the nodes whose votes had reached it, counted backwards from its takeover to its candidacy.
fn recount(run: &Run, winner: NodeId, takeover: EventId) -> Vec<NodeId> {
    let cluster = run.session.cluster();
    let cause = |event: &Event| cluster.trace().get(event.cause.index()).copied();
    let is_candidacy = |event: &Event| matches!(event.kind, EventKind::Noted { node, note } if node == winner && run.roles.note(note) == Some(NoteRole::BecameCandidate));
    let (since, _) = cluster.trace().before(takeover.index()).find(|(_, event)| is_candidacy(event)).unwrap();
    let voter = |(_, event): (EventId, &Event)| {
        let EventKind::Delivered { from, to, label, .. } = event.kind else { return None };
        (to == winner.into() && run.roles.message(label) == Some(MessageRole::Vote)).then_some(())?;
        let sent = cause(event)?;
        let is_granted = cluster.reasons(sent.cause).next().is_none();
        let request = cause(&sent)?;
        let is_request = matches!(request.kind, EventKind::Delivered { label, .. } if run.roles.message(label) == Some(MessageRole::VoteRequest));
        from.node().filter(|_| is_granted && is_request && request.cause > since)
    };
    let events = cluster.trace().before(takeover.index()).take_while(|(id, _)| *id > since);
    let mut voters: Vec<NodeId> = events.filter_map(voter).chain([winner]).collect();
    voters.sort();
    voters.dedup();
    voters
}

/// Returns the number of won elections that it has checked. It leaves the stepper at its last step.
pub(crate) fn check_steps(lab: &mut Lab) -> usize {
    settle(lab);
    let Some((finding, _)) = lab.steps().filter(|_| lab.workspace.can_go_back()) else {
        return 0;
    };
    let (stops, end) = (finding.steps.clone(), lab.workspace.views.steps().unwrap().end);
    assert!(stops.is_sorted_by_key(|stop| stop.at), "{stops:#?}");
    let bars: Vec<_> = (0..stops.len()).filter_map(|index| finding.pause_at(index).cloned()).collect();
    let mut elections = 0;
    for (index, stop) in stops.iter().enumerate().filter(|(_, stop)| !stop.detail.is_folded) {
        lab.apply(|lab| lab.go_to_step(index));
        settle(lab);
        let (step, run) = (stop, lab.run(Side::A));
        assert!(run.session.now() == step.at && step.number == index + 1, "{stop:#?}");
        // A loss is known only once its write has been acknowledged.
        let is_timed = |event| run.time_of(event) == step.at || matches!(step.fact, Fact::Lost(_));
        assert!(step.event.is_none_or(is_timed), "{stop:#?}");
        let picture = lab.picture(Side::A);
        let (Fact::TookOver(Some(_)), Some(winner)) = (&step.fact, step.node()) else {
            continue;
        };
        if picture.is_tiled || lab.shows(Kind::Request) {
            continue;
        }
        let mut voters = recount(run, winner, step.event.unwrap());
        assert!(
            picture
                .tallies
                .iter()
                .all(|tally| tally.votes as usize == voters.len() && tally.votes >= tally.needed),
            "{stop:#?}"
        );
        voters.retain(|voter| picture.nodes.iter().any(|mark| mark.node == *voter));
        let name = Some(run.names.node(winner));
        let marked = picture
            .nodes
            .iter()
            .filter(|mark| mark.vote.as_ref().and_then(|vote| vote.candidate.as_deref()) == name);
        assert_eq!(marked.map(|mark| mark.node).collect::<Vec<_>>(), voters, "{stop:#?}");
        elections += 1;
    }
    let current = lab.steps().unwrap().1;
    // Without a frame, the stepper doesn't notice that the playhead has moved.
    lab.run_mut(Side::A).seek(end, u64::MAX);
    lab.apply(|lab| lab.workspace.refresh(Side::A));
    for bar in bars {
        let (from, total) = (stops[bar.first - 1].at, bar.parts.iter().map(|part| part.length.0).sum());
        let mut pauses = lab.run(Side::A).pauses_since(stops[0].at).into_iter();
        assert!(
            pauses
                .any(|pause| (pause.scope, pause.from, pause.length) == (Scope::Cluster, from, Span(total))),
            "{bar:#?}"
        );
        let mut at = from;
        for part in &bar.parts {
            at += part.length;
            assert_eq!(at, part.until.map_or(end, |number| stops[number - 1].at), "{bar:#?}");
        }
    }
    lab.apply(|lab| lab.go_to_step(current));
    settle(lab);
    elections
}
