//! A step's map mustn't contradict the step.

use netsplit_sim::action::Action;
use netsplit_sim::ids::{NodeId, SiteId};
use netsplit_sim::sites::SiteAction;

use super::*;
use crate::design::setup::headline::Phrase;

#[test]
fn a_timeout_and_its_number_are_on_its_own_node_of_a_shared_card() {
    let mut lab = three_cities("raft");
    lab.choose_in_sentence(Phrase::Nodes, "5");
    settle(&mut lab);
    play_on(&mut lab, 3_000);
    assert!(lab.act(Action::Crash(lab.run(Side::A).leader().unwrap())));
    play_on(&mut lab, 4_000);
    press_why(&mut lab);
    go_to(&mut lab, "timed out");
    let (picture, (finding, index)) = (lab.picture(Side::A), lab.steps().unwrap());
    let own = finding.steps[index].node().unwrap();
    let timed_out =
        picture.nodes.iter().filter(|mark| [&mark.label, &mark.badge].contains(&&"timed out".to_owned()));
    assert_eq!(
        timed_out.map(|mark| (mark.node, mark.ring.as_ref().unwrap().left)).collect::<Vec<_>>(),
        [(own, 0.0)]
    );
    for number in &picture.steps {
        let distance = |node: &NodeId| picture.nodes[node.index()].endpoint.at.distance(number.at);
        let nearest = (0..5).map(NodeId).min_by(|a, b| distance(a).total_cmp(&distance(b)));
        assert_eq!(nearest, finding.steps[number.number - 1].node());
    }
}

#[test]
fn the_winner_and_its_voters_show_the_new_term() {
    let mut lab = five_cities(RAFT, CRASH);
    press_why(&mut lab);
    go_to(&mut lab, "won term 2");
    let nodes = lab.picture(Side::A).nodes;
    let voters = nodes.iter().filter(|mark| mark.vote.as_ref().is_some_and(|vote| vote.candidate.is_some()));
    assert_eq!(voters.map(|mark| mark.term.as_deref()).collect::<Vec<_>>(), [Some("term 2"); 3]);
    assert_eq!(nodes[1].term.as_deref(), Some("term 1"));
    go_to(&mut lab, "resumed");
    assert_eq!(
        lab.picture(Side::A).nodes.iter().find(|mark| mark.leads).unwrap().term.as_deref(),
        Some("term 2")
    );
}

#[test]
fn no_cross_is_left_after_a_repair() {
    let crosses = |lab: &Lab| {
        let mut flights = Vec::new();
        lab.map(Side::A).flights(&mut flights);
        flights.iter().filter(|flight| flight.lost).count()
            + lab.picture(Side::A).links.iter().filter(|link| link.cross.is_some()).count()
    };
    for (fault, repair, words) in [
        (Action::Site(SiteId(0), SiteAction::CutOff), Action::HealAll, "healed"),
        (Action::Crash(NodeId(2)), Action::Restart(NodeId(2)), "restarted"),
    ] {
        let mut lab = three_cities("failover");
        assert!(lab.act(fault));
        play_on(&mut lab, 3_000);
        assert!(crosses(&lab) > 0 && lab.act(repair));
        play_on(&mut lab, 1_000);
        does(&mut lab, |lab| lab.workspace.open_steps(Side::A, None, Start::Last));
        go_to(&mut lab, words);
        assert_eq!(crosses(&lab), 0, "{words}");
    }
}
