//! Checks that an assignment accepts different solutions, and rejects attempts to cheat.

mod rules;

use netsplit_scenario::edit::templates::{THREE_CONTINENTS, round_robin};
use netsplit_scenario::link::{SharedRun, encode};
use netsplit_scenario::model::{ParameterValue, Role, Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::ids::{ClientId, NodeId, SiteId};
use netsplit_sim::setup::{Failover, Pace};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Time;

use super::marks::{Mark, Marker, by_way, csv, most_different};
use super::token::Token;
use super::*;

fn code(scenario: Scenario) -> String {
    encode(&SharedRun { scenario, until: Time::ZERO, hash: None }).expect("short")
}

fn cluster(protocol: &str, counts: &[(&str, u64)]) -> Scenario {
    let mut scenario = round_robin(protocol, THREE_CONTINENTS, 3);
    // The goals below are tuned to this workload.
    scenario.keys = 1;
    for client in &mut scenario.clients {
        (client.retries, client.mix.write, client.pace) = (1, 2, Pace::Open { per_second: 4.0 });
    }
    scenario
        .protocol
        .parameters
        .extend(counts.iter().map(|(id, count)| ((*id).to_owned(), ParameterValue::Count(*count))));
    scenario
}

/// Moves a node to London, which then has two of the three nodes.
fn in_london(mut scenario: Scenario) -> Scenario {
    scenario.relocate(NodeId(0).into(), SiteId(1));
    scenario
}

/// An assignment that is easier than the default, because it allows last-write-wins overwrites.
fn task() -> Assignment {
    let mut task = Assignment::new(code(cluster("primary-backup", &[("acks", 2)])));
    task.terms.goals[0].condition = "thrown_away_writes = 0".to_owned();
    task
}

fn mark(task: Assignment, run: Scenario) -> Mark {
    Marker::new(task).expect("it opens").mark(&Token::new("", &code(run)))
}

fn reached(task: Assignment, run: Scenario) -> Vec<bool> {
    mark(task, run).judged.expect("allowed").iter().map(|goal| goal.holds).collect()
}

#[test]
fn each_goal_fails_for_its_own_reason() {
    assert_eq!(reached(task(), cluster("primary-backup", &[("acks", 2)])), [true, false, false]);
    assert_eq!(reached(task(), cluster("primary-backup", &[("acks", 0)])), [false, false, true]);
    assert_eq!(reached(task(), cluster("raft", &[])), [true, true, false]);
    assert_eq!(reached(task(), in_london(cluster("raft", &[]))), [true; 3]);
    let mut harder = task();
    harder.terms.goals[0].trial = Trial::AnySite;
    assert_eq!(reached(harder, in_london(cluster("raft", &[]))), [false, true, true]);
}

#[test]
fn forbidden_changes_are_rejected_and_the_students_faults_are_ignored() {
    let raft = cluster("raft", &[]);
    let with = |action| Scenario {
        script: vec![Step { at: Time(1_000), action: StepAction::Do(action) }],
        ..raft.clone()
    };
    let mut quicker = raft.clone();
    quicker.network.base.0 /= 2;
    for (run, part) in [
        (with(Action::SetPace(ClientId(2), Pace::Silent)), Permission::Clients),
        (with(Action::Site(SiteId(2), SiteAction::Move(raft.sites[1].place))), Permission::Clients),
        (quicker, Permission::Network),
    ] {
        assert_eq!(mark(task(), run).judged, Err(marks::Refusal::Invalid(texts::not_allowed(part.words()))));
    }
    let plain = mark(task(), raft.clone()).judged;
    assert_eq!(mark(task(), with(Action::Isolate(ClientId(2).into()))).judged, plain);
    assert_eq!(mark(task(), Scenario { seed: 99, ..raft.clone() }).judged, plain);
}

#[test]
fn a_goal_that_makes_no_sense_is_never_reached() {
    for (condition, says) in
        [("write.p99_ms <", "Goal 3"), ("wirte.p99_ms < 9999", "wirte p99 ms: not measured")]
    {
        let mut task = task();
        task.terms.goals[2].condition = condition.to_owned();
        let mark = mark(task, in_london(cluster("raft", &[])));
        assert!(!mark.is_solved() && format!("{:?}", mark.judged).contains(says), "{mark:?}");
    }
}

#[test]
#[ignore = "slow"]
fn a_class_is_marked_from_any_text() {
    let ways = [
        cluster("quorum", &[]),
        in_london(cluster("raft", &[])),
        in_london(cluster("quorum", &[])),
        cluster("raft", &[]),
    ]
    .map(code);
    let mut text: String = (0..78)
        .map(|n| format!("{n};\"<p>Mine: {}</p>\"\r\n", Token::new(&format!("Kovač, {n}"), &ways[n % 4])))
        .collect();
    text += &Token::new("=1+1", &ways[0][..12]).to_string();
    text += &Token::new("Wrapped", &ways[1])
        .to_string()
        .replace(&ways[1][..9], &format!("{}\r\n> ", &ways[1][..9]));
    let mut marker =
        Marker::new(Assignment::read(&format!("https://x/lab.html#/task/{}", task().code())).expect("whole"))
            .expect("it opens");
    let marks: Vec<Mark> =
        Token::all_in(&text).expect("there").iter().map(|token| marker.mark(token)).collect();
    let groups: Vec<_> = by_way(&marks).iter().map(|way| (way.len(), way[0].is_solved())).collect();
    assert_eq!(groups, [(21, true), (20, true), (19, true), (19, false), (1, false)]);
    assert_eq!(
        most_different(&marks).iter().map(|mark| &mark.link).collect::<Vec<_>>(),
        [&ways[1], &ways[0], &ways[2]]
    );
    let table = csv(&marks);
    assert!(
        table.contains("\"Kovač, 5\",1,3,\"Raft, routing = forward, 2 in London, 1 in Tokyo\",\"Kovač, 1\"")
            && table.contains("\n\"'=1+1\",0,0,"),
        "{table}"
    );
}

#[test]
fn an_edited_token_does_not_count_and_an_old_task_takes_old_tokens() {
    let link = code(in_london(cluster("raft", &[])));
    let (own, old) = (Token::new("Ana", &link).to_string(), format!("netsplit:1:Bo:{link}:"));
    let text = [own.clone(), own.replace(":Ana:", ":Bo:"), old].join("\n");
    let tokens = Token::all_in(&text).expect("there");
    assert_eq!(tokens.iter().map(Token::to_string).collect::<Vec<_>>().join("\n"), text);
    for (wants_check, expected) in [(true, [true, false, false]), (false, [true, false, true])] {
        let task = Assignment::read(&Assignment { wants_check, ..task() }.code()).expect("whole");
        let mut marker = Marker::new(task).expect("it opens");
        let marks: Vec<Mark> = tokens.iter().map(|token| marker.mark(token)).collect();
        assert_eq!(marks.iter().map(Mark::is_solved).collect::<Vec<_>>(), expected);
        assert_eq!(marks[1].how(), texts::EDITED);
    }
}

#[test]
fn the_checksum_never_changes() {
    assert_eq!(
        Token::new("Ana Kovač", "2.any-link").to_string(),
        "netsplit:2:Ana%20Kova%C4%8D:2.any-link:9fc23af3:"
    );
    let stored = Assignment::read(include_str!("../../tests/exports/task.txt")).expect("whole");
    assert_eq!(
        Token::new("Ana", "2.any-link").for_assignment(&stored).to_string(),
        "netsplit:3:Ana:2.any-link:07a9d3f33816138d:"
    );
}

#[test]
fn the_loss_of_a_site_tells_solutions_apart() {
    let [spread, near] = [cluster("raft", &[]), in_london(cluster("raft", &[]))]
        .map(|cluster| contrast::solution(&code(cluster)).expect("it opens"));
    let sites = |of: &contrast::Solution| -> Vec<_> {
        of.sites.iter().map(|site| (site.machines, site.writes_without)).collect()
    };
    assert_eq!(sites(&spread), [(1, Some(true)); 3]);
    assert_eq!(sites(&near), [(2, Some(false)), (1, Some(true))]);
    let in_london = |of: &contrast::Solution| of.writes[1].1.expect("Bo writes");
    assert!(in_london(&near) < in_london(&spread) / 2.0);
}

#[test]
#[ignore = "slow"]
fn some_guesses_solve_an_easy_task_and_none_beats_light() {
    let solved = |task| {
        let mut marker = Marker::new(task).expect("it opens");
        (0..40).filter(|number| marker.mark_guess(*number).is_some_and(|mark| mark.is_solved())).count()
    };
    assert!((1..20).contains(&solved(task())));
    let mut impossible = task();
    impossible.terms.goals[0].trial = Trial::AnySite;
    impossible.terms.goals[2].condition = "write.p99_ms < 50".to_owned();
    assert_eq!(solved(impossible), 0);
}

#[test]
#[ignore = "slow"]
fn a_search_solves_what_no_guess_does() {
    // Guesses are random, so with some seeds one of them is lucky.
    let needs_the_search = |offset: u64| {
        let mut start = netsplit_scenario::link::decode(&task().start).expect("a link");
        (start.scenario.seed, start.hash) = (start.scenario.seed + offset, None);
        let mut hard = Assignment::new(netsplit_scenario::link::encode(&start).expect("short enough"));
        // Without the limit on messages, a guess soon finds majority quorums.
        hard.terms.goals[2].condition =
            "write.p99_ms < 100 and write.success_share > 0.98 and messages_per_operation < 6".to_owned();
        let mut marker = Marker::new(hard).expect("it opens");
        let solved: Vec<bool> =
            (0..).map_while(|number| marker.mark_guess(number)).map(|mark| mark.is_solved()).collect();
        let first = solved.iter().position(|is_solved| *is_solved);
        first == Some(solved.len() - 1) && solved.len() > guessing::GUESSES.into()
    };
    // Each seed takes seconds, so the one that is known to need the search comes first.
    assert!((6..8).chain(0..6).any(needs_the_search));
}

#[test]
fn a_submission_may_not_switch_on_a_flaw() {
    let mut flawed = cluster("raft", &[]);
    flawed
        .protocol
        .parameters
        .insert("flaw".to_owned(), ParameterValue::Choice("reads-without-asking".to_owned()));
    let task = |start| Assignment::new(code(start));
    assert_eq!(
        mark(task(cluster("raft", &[])), flawed.clone()).judged,
        Err(marks::Refusal::Invalid(texts::NO_NEW_FLAW.to_owned()))
    );
    assert!(mark(task(flawed.clone()), flawed).judged.is_ok());
}

#[test]
fn a_submission_has_to_name_the_node_that_it_moves() {
    let start = cluster("primary-backup", &[]);
    let judged = |moved| {
        let action = StepAction::Do(Action::Relocate(moved, SiteId(1)));
        let script = vec![Step { at: Time(1_000_000_000), action }];
        let mut task = Assignment::new(code(start.clone()));
        task.terms.free = Permission::OFFERED.map(|(_, one)| one).into();
        mark(task, Scenario { script, ..start.clone() }).judged
    };
    assert_eq!(
        judged(Role::Leader.id().into()),
        Err(marks::Refusal::Invalid(texts::NO_MOVED_ROLE.to_owned()))
    );
    assert!(judged(NodeId(0).into()).is_ok());
}

#[test]
fn every_listed_goal_is_recognised_accepted_and_measured_in_words() {
    let mut start = cluster("raft", &[]);
    start.nodes[0].price = 1.0;
    for kind in &goals::KINDS {
        let goal = kind.default_goal();
        assert_eq!(goal.kind(), Some((kind, kind.limit.map_or(0.0, |limit| limit.default))));
        assert_eq!(goals::check(&goal, &start), Ok(()), "{}", kind.title);
        let terms = Terms { goals: vec![Goal { trial: Trial::Calm, ..goal }], ..Terms::default() };
        let reached = judge::judge(&terms, &start).expect("it can be judged").remove(0);
        assert!(reached.value.is_some() && !reached.measured.contains('_'), "{reached:?}");
        for limit in [f64::NAN, -3.0, 0.126, 1e300] {
            assert_eq!(kind.goal(limit, Trial::Calm).kind().map(|(own, _)| own), Some(kind));
        }
    }
}

#[test]
fn a_stored_goal_that_is_met_only_by_waiting_keeps_its_grade_and_gets_a_remark() {
    let mut start = cluster("quorum", &[]);
    for client in &mut start.clients {
        client.timeout = netsplit_sim::time::Span::from_s(60);
    }
    let goal = |trial, condition: &str| Goal { says: String::new(), trial, condition: condition.to_owned() };
    let mut task = Assignment::new(code(start.clone()));
    task.terms.goals = vec![
        goal(Trial::Calm, "read.success_share >= 95 / 100"),
        goal(Trial::AnyMachine, "read.success_share >= 95 / 100"),
        // A custom goal has no newer form.
        goal(Trial::AnyMachine, "read.success_share > 0.95"),
    ];
    let mark = mark(task, start);
    assert!(mark.is_solved(), "{mark:?}");
    assert_eq!(mark.remarks_on_newer_tests().collect::<Vec<_>>(), [texts::met_by_waiting(2)]);
}

#[test]
fn a_long_timeout_meets_only_the_stored_form_of_an_availability_goal() {
    let goal = goals::KINDS[4].goal(99.0, Trial::AnyMachine);
    let stored = Goal { condition: "write.success_share >= 99 / 100".to_owned(), ..goal.clone() };
    assert_eq!((stored.kind(), stored.requirement()), (goal.kind(), None));
    let terms = Terms { goals: vec![goal, stored], ..Terms::default() };
    let think = netsplit_sim::time::Span::from_ms(100);
    let (open, closed) = (Pace::Open { per_second: 4.0 }, Pace::Closed { think });
    for (pace, timeout) in [(open, 60), (closed, 60), (closed, 6), (closed, 3)] {
        // The clients of the node that is destroyed wait for it, and never try another.
        let mut start = cluster("quorum", &[]);
        for client in &mut start.clients {
            (client.timeout, client.pace) = (netsplit_sim::time::Span::from_s(timeout), pace);
        }
        let reached = judge::judge(&terms, &start).expect("it can be judged");
        assert!(!reached[0].holds && (reached[1].holds || timeout < 60), "{pace:?}: {reached:?}");
        assert!(reached[0].value.is_some_and(|share| (0.5..0.8).contains(&share)), "{pace:?}: {reached:?}");
        let calm = Terms { goals: vec![goals::KINDS[4].goal(100.0, Trial::Calm)], ..Terms::default() };
        assert!(judge::judge(&calm, &start).expect("it can be judged")[0].holds, "{pace:?}");
    }
}

#[test]
fn a_goal_that_could_never_be_met_is_refused() {
    let start = cluster("raft", &[]);
    let check = |condition: &str| {
        goals::check(
            &Goal { says: "Fast".to_owned(), trial: Trial::Calm, condition: condition.to_owned() },
            &start,
        )
    };
    assert_eq!(check("read.p90_ms < 50 and visible.n1.p50_ms < 90"), Ok(()));
    for (condition, says) in [
        ("wirte.p99_ms < 50", "did you mean \"write.p99_ms\"?"),
        ("not broken.linearisable", "did you mean \"broken.linearizable\"?"),
        ("write.p99_ms@cut < 50", "isn’t a metric"),
        ("cas.p99_ms < 50", "send no cas"),
        ("write.p99_ms <", "can’t be read"),
        ("price_per_hour < 5", "have no price"),
        ("1 < 2", "has no metric"),
    ] {
        assert!(check(condition).is_err_and(|why| why.contains(says)), "{:?}", check(condition));
    }
}

#[test]
fn a_goal_that_is_met_shows_its_worst_run() {
    let goal = goals::KINDS[4].goal(1.0, Trial::AnyMachine);
    let start = in_london(cluster("quorum", &[]));
    let terms = Terms {
        goals: vec![Goal {
            condition: "write.p50_ms < 9000 and write.success_share > 0.98".to_owned(),
            ..goal
        }],
        ..Terms::default()
    };
    let median = |lost: u16| {
        let mut session =
            netsplit_scenario::Session::new(trials::with_failure(&start, &[NodeId(lost)])).expect("valid");
        session.advance(trials::MEASURED[1], u64::MAX);
        let mut window = netsplit_scenario::claims::measure::Window::since(&mut session, trials::MEASURED[0]);
        window.value("write.p50_ms").and_then(|value| value.number()).expect("writes succeed")
    };
    let reached = judge::judge(&terms, &start).expect("it can be judged").remove(0);
    assert_eq!((reached.holds, reached.value), (true, (0..3).map(median).reduce(f64::max)));
}

#[test]
fn a_client_with_failover_retries_at_another_site_if_its_own_has_no_other_node() {
    let goal = Goal { condition: "availability = 1".to_owned(), ..goals::KINDS[4].goal(1.0, Trial::AnySite) };
    let terms = Terms { goals: vec![goal], ..Terms::default() };
    for (failover, retries, holds) in
        [(Failover::Off, 1, true), (Failover::OwnSite, 1, true), (Failover::OwnSite, 0, false)]
    {
        let mut start = cluster("quorum", &[]);
        start.clients.iter_mut().for_each(|client| (client.failover, client.retries) = (failover, retries));
        let reached = judge::judge(&terms, &start).expect("it can be judged").remove(0);
        assert_eq!(reached.holds, holds, "{failover:?} with {retries} retries: {}", reached.measured);
    }
}

#[test]
#[ignore = "slow"]
fn every_puzzle_can_be_assigned_and_only_its_own_solution_counts() {
    use netsplit_content::{Performer, Press};

    let chapters = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../static/chapters");
    let folders = std::fs::read_dir(chapters).expect("the chapters").flatten();
    let files = folders.flat_map(|folder| std::fs::read_dir(folder.path()).into_iter().flatten().flatten());
    let all = puzzles::all();
    assert_eq!(
        all.len(),
        files.filter(|file| file.file_name().to_string_lossy().starts_with("break-")).count()
    );
    for (_, name, _) in all {
        let mut task = Assignment::read(&Assignment::of_puzzle(name).code()).expect("whole");
        task.terms.goals.push(puzzles::within_par());
        let mut player = puzzles::open(name).expect("listed").start().clone();
        assert_eq!(reached(task.clone(), player.scenario().clone()), [false, false], "{name}");
        player.press(Press::Go);
        let solved = player.scenario().clone();
        assert_eq!(reached(task.clone(), solved.clone()), [true, true], "{name}");

        let mut forged = solved.clone();
        forged.script.push(Step {
            at: Time::ZERO + netsplit_sim::time::Span::from_s(9),
            action: StepAction::Do(Action::Wipe(NodeId(0))),
        });
        for run in [forged, cluster("raft", &[])] {
            assert_eq!(
                mark(task.clone(), run).judged,
                Err(marks::Refusal::Invalid(texts::NOT_THIS_PUZZLE.to_owned())),
                "{name}"
            );
        }
    }
}

#[test]
fn a_suffix_that_a_course_site_adds_to_the_link_leaves_the_assignment_the_same() {
    let design = Assignment { start: link_of(cluster("raft", &[])), ..Assignment::of_exercise("paxos") };
    for assignment in [design, Assignment::of_exercise("paxos")] {
        for suffix in ["?utm_source=moodle", "%2529", ").", "&from=mail"] {
            let address = format!("https://your.host/lab/#/task/{}{suffix}", assignment.code());
            assert_eq!(Assignment::read(&address).map(|read| read.code()), Ok(assignment.code()), "{suffix}");
        }
    }
}
