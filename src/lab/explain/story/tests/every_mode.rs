//! Checks the story against the trace and the history, for every mode under random gestures.

use netsplit_experiments::replication_modes::MODES;
use netsplit_scenario::edit::templates;
use netsplit_scenario::metrics::meters::is_served;
use netsplit_sim::action::Action;
use netsplit_sim::frame::Status;
use netsplit_sim::history::{Call, CallKind};
use netsplit_sim::ids::{ClientId, EventId, NodeId, SiteId};
use netsplit_sim::random::{Purpose, Random, stream};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Time;
use netsplit_sim::trace::EventKind;

use super::{link, open};
use crate::explain::finding::step::Step;
use crate::explain::stepper::tests::rules::check_steps;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{lab, play_on, settle};
use crate::state::page::emphasis::plain;
use crate::state::run::Run;
use crate::state::run::account::pauses::{Pause, Scope};
use crate::state::views::Start;
use crate::{Lab, Side};

fn gesture(lab: &Lab, random: &mut Random) -> Action {
    let run = lab.run(Side::A);
    let any = NodeId(random.below(run.frame.nodes.len() as u64) as u16);
    let node = run.leader().filter(|_| random.below(3) > 0).unwrap_or(any);
    let client = ClientId(random.below(3) as u16);
    let calls: Vec<Call> = lab
        .map(Side::A)
        .client_values(client)
        .iter()
        .flat_map(|card| &card.buttons)
        .map(|(_, call)| *call)
        .collect();
    match random.below(if calls.is_empty() { 5 } else { 9 }) {
        0 | 1 => run
            .frame
            .nodes
            .iter()
            .find(|one| one.status == Status::Down)
            .map_or(Action::Crash(node), |down| Action::Restart(down.id)),
        2..5 if run.cut_links().next().is_some() => Action::HealAll,
        2..5 => Action::Site(SiteId(node.0), SiteAction::CutOff),
        _ => Action::Operate(client, calls[random.below(calls.len() as u64) as usize]),
    }
}

fn assert_pause(run: &Run, pause: &Pause) {
    let all = run
        .session
        .cluster()
        .history()
        .operations
        .iter()
        .filter(|one| [Scope::Cluster, Scope::Client(one.client)].contains(&pause.scope));
    let later = all.filter(|one| {
        one.call.kind() != CallKind::Read && one.invoked > pause.from && is_served(one.outcome)
    });
    let end = later.filter_map(|one| one.returned).min();
    assert_eq!(
        (pause.from + pause.length, pause.end.is_some()),
        (end.unwrap_or(run.session.now()), end.is_some())
    );
}

fn assert_event(run: &Run, step: &Step, id: EventId) {
    let (event, text) = (run.session.cluster().trace().get(id.index()).unwrap(), plain(&step.text));
    let name = |node: NodeId| run.place_name(node.into());
    let fits = match event.kind {
        EventKind::Acted { .. } if step.flag.is_some() => true,
        EventKind::Noted { node, note } if text.contains(" won ") => {
            text.starts_with(name(node))
                && run.session.about().notes[usize::from(note)].name
                    == run.session.profile().election_notes.unwrap()[1]
        }
        EventKind::Noted { node, .. } | EventKind::TimerFired { node, .. } if text.contains("timed out") => {
            text.contains(name(node)) || text.contains(" nodes timed out")
        }
        EventKind::Returned { op } if text.contains("resumed") => {
            is_served(run.operation(op).unwrap().outcome)
        }
        EventKind::Returned { op } if text.contains("switched") => {
            text.ends_with("other nodes") || text.ends_with(name(run.operation(op).unwrap().node.unwrap()))
        }
        _ => {
            !step.is_fault
                && [" won ", "timed out", "resumed", "switched"].iter().all(|word| !text.contains(word))
        }
    };
    // A loss is known only once its write has been acknowledged.
    assert!(fits && (event.at == step.at || text.ends_with(" lost")), "{text}: {event:?}");
}

/// Returns the numbers of tallies and of ended pauses that it has checked.
fn check(lab: &Lab) -> [usize; 2] {
    let (run, story, tallies) = (lab.run(Side::A), &lab.explain.story, lab.picture(Side::A).tallies);
    assert!(story.steps.is_sorted_by_key(|step| step.at));
    story.steps.iter().for_each(|step| step.event.into_iter().for_each(|id| assert_event(run, step, id)));
    // Primary/backup counts again each time that it repeats its request.
    for tally in &tallies {
        let received = story.record.campaigns.of(tally.node).unwrap().votes();
        assert!(
            received == tally.votes as usize || run.has_epochs() && received > tally.votes as usize,
            "{received}: {tally:?}"
        );
    }
    run.account.pauses.iter().for_each(|pause| assert_pause(run, pause));
    [tallies.len(), run.account.pauses.iter().filter(|pause| pause.end.is_some()).count()]
}

#[test]
#[ignore = "slow"]
fn every_step_is_true_however_the_playhead_got_there() {
    let (mut checked, mut rounds) = ([0; 2], 0);
    for (index, mode) in (0..).zip(MODES.iter()) {
        for seed in 0..if ["raft", "failover"].contains(&mode.id) { 6 } else { 2 } {
            println!("{}, seed {seed}", mode.id);
            let (mut lab, mut random) = (lab(), stream(100 * index + seed, Purpose::Trials, 1, 1));
            let nodes = 3 + 2 * random.below(2) as usize;
            assert!(
                lab.load(
                    mode.led_by_first_node(&templates::round_robin(
                        "raft",
                        &templates::THE_WORLD[..nodes],
                        nodes
                    ))
                    .0
                )
            );
            play_on(&mut lab, 3_000);
            if seed % 2 == 1 {
                lab.apply(|lab| crate::explain::watch::open(&mut lab.workspace));
            }
            for _ in 0..5 + 4 * (seed % 2) {
                lab.act(gesture(&lab, &mut random));
                for _ in 0..4 + random.below(10) {
                    play_on(&mut lab, 1 + random.below(400));
                    checked.iter_mut().zip(check(&lab)).for_each(|(sum, count)| *sum += count);
                }
            }
            lab.apply(|lab| lab.workspace.open_steps(Side::A, None, Start::First));
            rounds += check_steps(&mut lab);
            lab.apply(|lab| lab.workspace.close_explanation());
            settle(&mut lab);
            let (played, now) = (lab.explain.story.steps.clone(), lab.run(Side::A).session.now());
            let mut guest = open(&link(&lab));
            guest.apply(|guest| guest.choose_key(lab.workspace.chosen_key()));
            assert!(
                played.is_empty() || guest.explain.story.steps == played,
                "{:#?} {played:#?}",
                guest.explain.story.steps
            );
            for at in [Time(now.0 / 2), now] {
                lab.scrub(at);
                settle(&mut lab);
            }
            assert_eq!(lab.explain.story.steps, played);
        }
    }
    assert!(checked.iter().all(|count| *count > 10) && rounds > 3, "{checked:?} {rounds}");
}
