//! Elections and failovers, from the first screen.

use netsplit_scenario::format::text;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{NodeId, SiteId};
use netsplit_sim::sites::SiteAction;

use super::example;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{play_on, settle};
use crate::state::geometry::Size;
use crate::state::page::emphasis::plain;
use crate::{Lab, Side};

fn with_mode(id: &str) -> Lab {
    let mut lab = example("three-cities");
    lab.resize(Size { width: 820.0, height: 480.0 });
    lab.switch_mode(Side::A, id);
    settle(&mut lab);
    play_on(&mut lab, 4_000);
    (lab.workspace.page.reduced_motion, lab.workspace.clock.playing) = (false, true);
    lab
}

/// The steps and the caption.
fn told(lab: &mut Lab) -> Vec<String> {
    let caption = lab.status(Side::A).unwrap().text;
    let texts = lab.explain.story.steps().iter().map(|step| &step.text).chain([&caption]);
    texts.map(|text| plain(text)).collect()
}

#[track_caller]
fn assert_told(lab: &mut Lab, parts: &[&str]) {
    let told = told(lab);
    assert!(
        told.len() == parts.len() && told.iter().zip(parts).all(|(text, part)| text.contains(part)),
        "{told:#?}"
    );
}

/// Plays to the end of the slow motion. Returns each text that the election has put on the map.
fn watch_election(lab: &mut Lab) -> Vec<String> {
    let mut seen = Vec::new();
    for _ in 0..102 {
        if lab.slowdown().is_none() {
            return seen;
        }
        let picture = lab.picture(Side::A);
        assert!(
            picture.nodes.iter().any(|node| node.ring.is_some() || node.vote.is_some()),
            "{:?}",
            picture.nodes
        );
        for text in picture
            .tallies
            .into_iter()
            .map(|one| one.text)
            .chain(picture.votes.into_iter().map(|one| one.text))
        {
            seen.extend((!seen.contains(&text)).then_some(text));
        }
        lab.tick(100.0, &mut || true);
    }
    panic!("slow motion lasts longer than ten seconds");
}

#[test]
fn a_crashed_leader_is_replaced_in_slow_motion_that_holds_the_tally() {
    for (mode, won) in
        [("raft", "won term 2 with 2 of 3 votes"), ("failover", "London won epoch 1 with 2 of 3 votes")]
    {
        let mut lab = with_mode(mode);
        lab.act(Action::Crash(NodeId(0)));
        let seen = watch_election(&mut lab);
        assert!(
            ["1 vote, needs 2", "vote?", "yes", "2 of 3 votes"]
                .iter()
                .all(|text| seen.contains(&(*text).to_owned())),
            "{seen:?}"
        );
        play_on(&mut lab, 6_000);
        assert_told(
            &mut lab,
            &[
                "crashed",
                "timed out",
                won,
                "Writes resumed",
                "Ada switched from Ashburn to London",
                "Writes paused for ",
            ],
        );
    }
}

#[test]
fn a_minority_cant_win_and_skip_ends_the_slow_motion_for_good() {
    let mut lab = with_mode("raft");
    lab.act(Action::Crash(NodeId(1)));
    assert_eq!(lab.slowdown(), None);
    lab.act(Action::Crash(NodeId(0)));
    assert!(watch_election(&mut lab).contains(&"1 pre-vote, needs 2".to_owned()));
    assert_told(
        &mut lab,
        &["crashed", "crashed", "Tokyo timed out", "1 of 3 is no majority", "no working leader"],
    );
    lab.apply(|lab| lab.explain.story.skip());
    lab.act(Action::Restart(NodeId(0)));
    play_on(&mut lab, 5_000);
    lab.act(Action::Crash(lab.run(Side::A).leader().unwrap()));
    assert_eq!(lab.slowdown(), None);
}

#[test]
fn a_setting_that_prevents_a_takeover_is_named() {
    let isolation = vec![Action::Site(SiteId(2), SiteAction::CutOff), Action::HealAll];
    for (mode, actions, reason) in [
        ("raft", isolation, "Pre-vote kept Tokyo"),
        ("asynchronous", vec![Action::Crash(NodeId(0))], "failover is manual"),
    ] {
        let mut lab = with_mode(mode);
        for action in actions {
            lab.act(action);
            play_on(&mut lab, 4_000);
        }
        assert!(told(&mut lab).concat().contains(reason), "{:?}", told(&mut lab));
    }
}

#[test]
fn a_split_vote_shows_its_refusals_and_is_one_step() {
    let scenario = "protocol = { name = 'raft', first_leader = 'n1', prevote = 'off' }
        nodes = [{ name = 'n1' }, { name = 'n2', x_km = 2000 }, { name = 'n3', y_km = 2000 }]
        clients = [{ name = 'c1', pace = { kind = 'open', per_second = 8 } }]
        script = [
            { at = '2s', action = 'set-timeout', node = 'n2', timer = 'Election', after = '1ms' },
            { at = '2s', action = 'set-timeout', node = 'n3', timer = 'Election', after = '1ms' },
        ]";
    let mut lab = with_mode("raft");
    assert!(lab.load(text::parse(scenario).unwrap()));
    play_on(&mut lab, 3_000);
    lab.workspace.clock.playing = true;
    lab.act(Action::Crash(NodeId(0)));
    let seen = watch_election(&mut lab);
    assert!(seen.contains(&"no: it has already voted".to_owned()), "{seen:?}");
    play_on(&mut lab, 2_000);
    assert!(told(&mut lab).concat().contains("n2 and n3 split the vote"), "{:?}", told(&mut lab));
}

#[test]
fn a_shards_takeover_is_a_step_however_few_writes_it_gets() {
    for ms in [4_000, 4_700, 5_400] {
        let mut lab = with_mode("raft");
        lab.shard_by(Side::A, "range");
        settle(&mut lab);
        play_on(&mut lab, ms);
        lab.act(Action::Crash(NodeId(0)));
        play_on(&mut lab, 4_000);
        assert!(told(&mut lab).concat().contains(" took over shard "), "{:?}", told(&mut lab));
    }
}
