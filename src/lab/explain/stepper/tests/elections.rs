//! The steps of each kind of election, and of explanations without one.

use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;

use super::rules::check_steps;
use super::*;
use crate::map::picture::election::Slot;
use crate::state::run::causes::Subject;
use crate::state::views::Kind;

/// The words on each node's card.
fn cards(lab: &Lab) -> Vec<String> {
    lab.picture(Side::A)
        .nodes
        .iter()
        .map(|mark| format!("{} {}", mark.label, mark.badge).trim().to_owned())
        .collect()
}

fn tallies(lab: &Lab) -> Vec<String> {
    lab.picture(Side::A).tallies.into_iter().map(|tally| tally.text).collect()
}

#[test]
fn an_election_keeps_its_votes_and_done_returns() {
    let mut lab = five_cities(RAFT, CRASH);
    let end = lab.run(Side::A).session.hash();
    press_why(&mut lab);
    assert!(headline(&mut lab).starts_with("London, the leader, crashed."));
    assert!(!lab.apply(|lab| lab.works.turn(&mut lab.workspace, false)));
    assert!(go_to(&mut lab, "won term 2").contains("was elected, because 3 of 5 votes is a majority."));
    let picture = lab.picture(Side::A);
    assert_eq!(picture.tallies[0].slots, [Slot::Yes, Slot::Yes, Slot::Yes, Slot::Pending, Slot::Down]);
    assert!(
        picture.hides_clients && cards(&lab).contains(&"voted for itself".to_owned()),
        "{:?}",
        cards(&lab)
    );
    let names: Vec<_> =
        lab.steps().unwrap().0.pause_at(0).unwrap().parts.iter().map(|part| part.name).collect();
    assert_eq!(names, ["detection", "election", "first commit"]);
    assert_eq!(check_steps(&mut lab), 1);
    does(&mut lab, |lab| lab.workspace.close_explanation());
    assert_eq!((lab.run(Side::A).session.hash(), lab.picture(Side::A).steps.len()), (end, 0));
}

#[test]
fn a_split_vote_has_a_tally_for_each_candidate() {
    let early = |node| {
        format!(
            "{{ at = '4900ms', action = 'set-timeout', node = '{node}', timer = 'Election', after = '1ms' }}"
        )
    };
    let mut lab = five_cities(
        &format!("{RAFT}, prevote = 'off'"),
        &format!("{}, {}, {CRASH}", early("n1"), early("n5")),
    );
    press_why(&mut lab);
    assert!(go_to(&mut lab, "Ashburn and Mumbai split the vote").contains("no candidate got the 3 of 5"));
    assert_eq!(tallies(&lab), ["Ashburn: 2 of 5", "Mumbai: 2 of 5"]);
    assert_eq!(
        cards(&lab),
        ["voted for itself", "crashed", "voted for Mumbai", "voted for Ashburn", "voted for itself"]
    );
    assert_eq!(check_steps(&mut lab), 1);
}

#[test]
fn a_refused_pre_vote_gives_the_voters_reason() {
    let mut lab = five_cities(RAFT, "{ at = '5s', action = 'cut', between = ['n2', 'n3'] }");
    press_why(&mut lab);
    assert!(go_to(&mut lab, "timed out").ends_with("(a pre-vote)."));
    assert!(
        go_to(&mut lab, "Tokyo lost the pre-vote")
            .contains("3 nodes had refused, each because it still has a leader.")
    );
    assert_eq!(cards(&lab)[..3], ["refused: it still has a leader", "no response", "would vote for itself"]);
    assert_eq!(tallies(&lab), ["1 of 5 pre-votes"]);
}

#[test]
fn a_minority_has_a_tally_and_a_pause_without_an_end() {
    let crashes = [1, 2, 3].map(|node| format!("{{ at = '5s', action = 'crash', node = 'n{node}' }}"));
    let mut lab = five_cities(RAFT, &crashes.join(", "));
    press_why(&mut lab);
    assert!(go_to(&mut lab, "lost the pre-vote").contains("of 5 pre-votes is no majority."));
    go_to(&mut lab, "No node can win");
    assert!(tallies(&lab)[0].ends_with("of 5 pre-votes"));
    assert_eq!(lab.steps().unwrap().0.pause_at(0).unwrap().parts.last().unwrap().until, None);
    assert_eq!(check_steps(&mut lab), 0);
}

#[test]
fn a_backup_is_elected_in_order_or_promoted_without_votes() {
    let crash = "{ at = '5s', action = 'crash', node = 'n1' }";
    let mut lab = five_cities("name = 'primary-backup', acks = 0, failover = 'automatic'", crash);
    press_why(&mut lab);
    assert!(go_to(&mut lab, "London won epoch").contains("next in the order of nodes"));
    assert_eq!(check_steps(&mut lab), 1);

    let force = format!("{crash}, {{ at = '7s', action = 'command', node = 'n3', command = 'force' }}");
    let mut lab = five_cities("name = 'primary-backup', acks = 0", &force);
    press_why(&mut lab);
    assert!(go_to(&mut lab, "Tokyo became").contains("because an operator promoted it"));
    assert!(tallies(&lab).is_empty());
}

#[test]
fn a_stale_read_has_steps_without_a_fault() {
    let mut lab = five_cities("name = 'quorum', n = 5, r = 1, w = 1", "");
    let mut points = lab.run_mut(Side::A).session.metrics().points().iter();
    let read = points.rfind(|read| read.versions_behind > Some(0)).expect("a stale read").op;
    does(&mut lab, |lab| {
        crate::explain::stepper::open(&mut lab.workspace, Side::A, Subject::StaleRead(read));
    });
    let steps = listed(&lab);
    assert!(
        steps.len() == 3
            && ["acknowledged", "lag", "stale"].iter().zip(&steps).all(|(word, step)| step.contains(word)),
        "{steps:?}"
    );
    assert!(headline(&mut lab).contains("acknowledged"), "it opens at the first step");
    assert!(go_to(&mut lab, "stale").contains("The read began"));
    check_steps(&mut lab);
}

#[test]
fn a_replay_stops_at_every_step_and_playing_or_a_gesture_closes_the_stepper() {
    let mut lab = five_cities(RAFT, CRASH);
    does(&mut lab, |lab| lab.workspace.open_steps(Side::A, None, Start::Replay));
    let mut held_ms = 0;
    for _ in 0..300 {
        held_ms += if tallies(&lab) == ["3 of 5 votes"] { 100 } else { 0 };
        lab.tick(100.0, &mut || true);
    }
    assert!((1_900..=2_300).contains(&held_ms) && !lab.clock().playing, "{held_ms}");
    assert_eq!(lab.steps().unwrap().1 + 1, listed(&lab).len());
    does(&mut lab, Lab::toggle_play);
    assert!(!lab.shows(Kind::Steps));
    press_why(&mut lab);
    does(&mut lab, |lab| _ = lab.act(Action::Pause(NodeId(3))));
    assert!(!lab.shows(Kind::Steps));
}
