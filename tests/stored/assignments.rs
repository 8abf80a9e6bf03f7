//! Assignments and tokens open with all their contents, and each token keeps its grade.

use netsplit_gradebook::assignment::marks::{Mark, Marker};
use netsplit_gradebook::assignment::token::Token;
use netsplit_gradebook::assignment::{Assignment, Permission, Trial, exercises, solutions};
use netsplit_gradebook::level;
use netsplit_scenario::link::open;
use serde_json::{Map, Value, json};

use super::{Record, scenario_fields};

const LEVELS: &str = include_str!("levels.txt");

fn permission_name(permission: Permission) -> &'static str {
    match permission {
        Permission::Protocol => "protocol",
        Permission::Nodes => "nodes",
        Permission::Network => "network",
        Permission::Clients => "clients",
        Permission::Faults => "faults",
        Permission::NodeCount => "node-count",
        Permission::Placement => "placement",
        Permission::Hardware => "hardware",
        Permission::Replication => "replication",
        Permission::Settings => "settings",
        Permission::Sharding => "sharding",
        Permission::Retries => "retries",
    }
}

fn trial_name(trial: Trial) -> &'static str {
    match trial {
        Trial::Calm => "calm",
        Trial::AnyMachine => "any-node",
        Trial::AnySite => "any-site",
        Trial::Outage => "outage",
    }
}

fn link_fields(link: &str) -> Value {
    scenario_fields(&open(link).unwrap_or_else(|why| panic!("{link} doesn't open: {why}")))
}

/// Null for a puzzle or an exercise.
fn start_fields(assignment: &Assignment) -> Value {
    if assignment.is_design() { link_fields(&assignment.start) } else { Value::Null }
}

/// The fields of a link's scenario that differ from `start`. A field that only `start` has is null.
fn changes(start: &Value, link: &str) -> Value {
    let run = link_fields(link);
    let names = [start, &run].into_iter().filter_map(Value::as_object).flat_map(Map::keys);
    names.filter(|name| run[name] != start[name]).map(|name| (name, run[name].clone())).collect()
}

fn assignment_contents(assignment: &Assignment, start: &Value) -> Value {
    let terms = &assignment.terms;
    let goals = terms.goals.iter().map(|goal| json!([goal.says, trial_name(goal.trial), goal.condition]));
    let exercise = assignment.exercise().map(|id| {
        let runs = exercises::graded_runs(assignment, &solutions::open(id).expect("the exercise exists"));
        json!({ "id": id, "graded_runs": runs })
    });
    json!({
        "instructions": terms.words,
        "may_change": terms.free.iter().copied().map(permission_name).collect::<Value>(),
        "goals": goals.collect::<Value>(),
        "rules": {
            "goals_needed": terms.goals_needed,
            "site_distance_km": terms.site_distance_km,
            "fixed_nodes": terms.fixed_nodes,
            "partial_credit": terms.has_partial_credit,
            "checksum": assignment.wants_check,
        },
        "puzzle": assignment.puzzle(),
        "exercise": exercise,
        "start": start,
        "outage": (!terms.outage.is_empty()).then(|| changes(start, &terms.outage)),
    })
}

fn grade(mark: &Mark) -> Value {
    let Ok(goals) = &mark.judged else { return json!("refused") };
    json!({ "solved": mark.is_solved(), "goals": goals.iter().map(|goal| goal.holds).collect::<Value>() })
}

fn token_contents(text: &str, start: &Value, marker: &mut Marker) -> Value {
    let token = Token::all_in(text).expect("it is a token").remove(0);
    json!({
        "student": token.name,
        "explanation": token.explanation,
        "changes": changes(start, &token.link),
        "grade": grade(&marker.mark(&token)),
    })
}

/// Checks a fixture in which each assignment is followed by its tokens, and returns the numbers of both.
fn check(fixture: &'static str) -> (usize, usize) {
    let records = Record::all_in(fixture);
    let classes: Vec<_> = records.chunk_by(|_, next| next.kind == "token").collect();
    for class in &classes {
        let (record, tokens) = (&class[0], &class[1..]);
        let assignment =
            Assignment::read(record.text).unwrap_or_else(|why| panic!("{} doesn't open: {why}", record.name));
        let start = start_fields(&assignment);
        record.assert_matches(&assignment_contents(&assignment, &start));
        if !tokens.is_empty() {
            let mut marker = Marker::new(assignment).expect(record.name);
            for token in tokens {
                token.assert_matches(&token_contents(token.text, &start, &mut marker));
            }
        }
    }
    (classes.len(), records.len() - classes.len())
}

#[test]
fn assignments_keep_their_terms_and_tokens_their_grades() {
    assert_eq!(check(include_str!("assignments.txt")), (7, 11));
}

#[test]
fn tokens_keep_their_grades_in_assignments_that_need_an_upgrade() {
    assert_eq!(check(include_str!("upgraded_assignments.txt")), (2, 6));
}

#[test]
fn tokens_for_puzzles_keep_their_grades() {
    assert_eq!(check(include_str!("puzzles.txt")), (13, 26));
}

#[test]
#[ignore = "slow"]
fn tokens_for_levels_keep_their_grades() {
    assert_eq!(check(LEVELS), (13, 26));
}

/// A level's own address has only its id, so a stored solution is graded against the level's current file.
#[test]
#[ignore = "slow"]
fn solutions_still_win_the_current_levels() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../static/challenges");
    let (levels, records) = (level::read_all(folder.as_ref()).expect("valid"), Record::all_in(LEVELS));
    for class in records.chunks(3) {
        let (id, solution) = (class[0].name, &class[1]);
        let level = levels.iter().find(|level| level.id == id).expect(id);
        let token = Token::all_in(solution.text).expect("it is a token").remove(0);
        let mark = Marker::new(level.assignment.clone()).expect(id).mark(&token);
        assert!(mark.is_solved(), "{id}: {:?}", mark.judged);
    }
}

#[test]
fn tokens_keep_their_grades_while_writes_are_only_at_risk() {
    assert_eq!(check(include_str!("writes_at_risk.txt")), (1, 3));
}
