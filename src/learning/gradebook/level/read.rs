//! Reads a level's file. `docs/author/other-content.md` describes the fields.

use netsplit_scenario::claims::condition::Condition;
use netsplit_scenario::format::fields::{Fields, Reader, number, whole};
use netsplit_scenario::format::tree::{Tree, Value};
use netsplit_scenario::format::{read, toml_tree};
use netsplit_scenario::problem::one_of;
use netsplit_scenario::{Problem, Scenario};

use super::{Debrief, Incident, Level, id_of, texts};
use crate::assignment::goals::KINDS;
use crate::assignment::outage::Outage;
use crate::assignment::trials::MEASURED;
use crate::assignment::{Assignment, Goal, Permission, Terms, Trial, WORDS, link_of};

/// More goals wouldn't fit beside the map.
const GOALS: usize = 3;
const LONGEST_LIST: usize = 32;
const TRIALS: [(&str, Trial); 4] = [
    ("nothing-fails", Trial::Calm),
    ("a-node-fails", Trial::AnyMachine),
    ("a-site-fails", Trial::AnySite),
    ("outage", Trial::Outage),
];

pub fn read(file: &str, source: &str) -> Result<Level, Vec<Problem>> {
    let id = id_of(file).ok_or_else(|| vec![Problem::general(texts::FILE_NAME)])?.to_owned();
    let (source, reader) = (toml_tree::read(source)?, Reader::default());
    let mut fields = reader.table("", &source);
    let title = text(&mut fields, "title");
    let designs = designs(&mut fields);
    let mut terms = terms(&mut fields, designs.as_ref().map(|[start, ..]| start));
    let hints = list(&mut fields, "hints", LONGEST_LIST);
    let hints = hints.iter().filter_map(|(path, tree)| reader.text(path, tree)).collect();
    let debrief =
        fields.require("debrief", texts::A_TABLE).map(|tree| debrief(reader.table("debrief", tree)));
    let incident = fields.get("incident").map(|tree| incident(reader.table("incident", tree)));
    fields.finish();
    let problems = reader.problems();
    let Some((designs, debrief)) = designs.zip(debrief).filter(|_| problems.is_empty()) else {
        return Err(problems);
    };
    let located = |problem: Problem| vec![Problem { line: source.line_of(&problem.field), ..problem }];
    terms.outage = outage(&designs, &terms).map_err(located)?;
    let [start, solution, mistake] =
        designs.map(|design| Scenario { title: title.clone(), script: Vec::new(), ..design });
    let assignment = Assignment { terms, start: link_of(start.clone()), wants_check: true };
    if assignment.start.is_empty() {
        return Err(located(Problem::at("start", texts::TOO_LARGE)));
    }
    Ok(Level {
        id,
        file: file.to_owned(),
        title,
        assignment,
        start,
        solution,
        mistake,
        hints,
        debrief,
        incident,
        source,
    })
}

/// The start, the solution and the mistake. The last two are written as changes to the start.
fn designs(fields: &mut Fields<'_>) -> Option<[Scenario; 3]> {
    let [start, solution, mistake] =
        ["start", "solution", "mistake"].map(|name| fields.require(name, texts::A_SCENARIO));
    let design = |name: &str, change: Option<&Tree>| {
        let (mut tree, change) = (start?.clone(), change?);
        if name != "start" {
            tree.merge(change.clone());
        }
        let report = |problems: Vec<Problem>| {
            for Problem { field, message, line } in problems {
                // A value that a merge has replaced keeps the line that it has in the start.
                let line = line.filter(|_| name == "start").or(change.line_of(&field)).or(change.line);
                fields.reader().add(line, format!("{name}.{field}").trim_end_matches('.'), message);
            }
        };
        let mut scenario = read::scenario(&tree).map_err(report).ok()?;
        // The outage is adapted to the other designs when they are tested.
        let script = (name != "start").then(|| std::mem::take(&mut scenario.script));
        netsplit_scenario::build(&scenario).map_err(report).ok()?;
        scenario.script.extend(script.into_iter().flatten());
        Some(scenario)
    };
    Some([design("start", start)?, design("solution", solution)?, design("mistake", mistake)?])
}

fn outage([start, solution, mistake]: &[Scenario; 3], terms: &Terms) -> Result<String, Problem> {
    for (field, design) in [("solution.script", solution), ("mistake.script", mistake)] {
        if design.script != start.script {
            return Err(Problem::at(field, texts::ONLY_START_HAS_A_SCRIPT));
        }
    }
    if let Some(step) =
        start.script.iter().position(|step| step.at >= MEASURED[1] || !Outage::can_have(&step.action))
    {
        return Err(Problem::at(format!("start.script[{}]", step + 1), texts::NOT_AN_OUTAGE_STEP));
    }
    match (terms.goals.iter().position(|goal| goal.trial == Trial::Outage), start.script.is_empty()) {
        (Some(goal), true) => Err(Problem::at(format!("goals[{}].when", goal + 1), texts::NO_SCRIPT)),
        (None, false) => Err(Problem::at("start.script", texts::UNUSED_SCRIPT)),
        (Some(_), false) => Ok(link_of(start.clone())),
        (None, true) => Ok(String::new()),
    }
}

fn terms(fields: &mut Fields<'_>, start: Option<&Scenario>) -> Terms {
    let reader = fields.reader();
    // A level is about a design, so it can't permit faults.
    let permissions: Vec<_> =
        Permission::OFFERED.into_iter().filter(|(_, one)| *one != Permission::Faults).collect();
    let free = list(fields, "may_change", LONGEST_LIST);
    let goals = list(fields, "goals", GOALS);
    let fixed = fields.get("fixed_nodes").filter(|_| start.is_some());
    let fixed = fixed.map(|tree| reader.list("fixed_nodes", tree, LONGEST_LIST)).unwrap_or_default();
    let nodes: Vec<_> =
        start.iter().flat_map(|start| &start.nodes).map(|node| node.name.as_str()).zip(0..).collect();
    let needed =
        |value: &Value| whole(value).filter(|count: &u8| (1..=goals.len()).contains(&(*count).into()));
    Terms {
        words: text(fields, "brief"),
        free: free.iter().filter_map(|(path, tree)| reader.choice(path, tree, &permissions)).collect(),
        goals: goals.iter().filter_map(|(path, tree)| goal(reader.table(path, tree))).collect(),
        goals_needed: fields.value("goals_needed", &texts::up_to(goals.len()), needed).unwrap_or(0),
        site_distance_km: fields.value("site_distance_km", texts::A_DISTANCE, whole).unwrap_or(0),
        fixed_nodes: fixed.iter().filter_map(|(path, tree)| reader.choice(path, tree, &nodes)).collect(),
        ..Terms::default()
    }
}

fn goal(mut fields: Fields<'_>) -> Option<Goal> {
    let reader = fields.reader();
    let trial = fields.get("when").and_then(|tree| reader.choice(&fields.path("when"), tree, &TRIALS));
    let trial = trial.unwrap_or_default();
    let goal = if let Some(tree) = fields.get("condition") {
        let condition = reader.text(&fields.path("condition"), tree)?;
        if let Err(why) = Condition::parse(&condition) {
            reader.add(tree.line, &fields.path("condition"), why);
        }
        Goal { says: text(&mut fields, "says"), trial, condition }
    } else {
        let kinds: Vec<_> = KINDS.iter().map(|kind| (kind.id, kind)).collect();
        let tree = fields.require("kind", &one_of(KINDS.iter().map(|kind| kind.id)))?;
        let kind = reader.choice(&fields.path("kind"), tree, &kinds)?;
        let limit = kind.limit.and_then(|limit| {
            let what = if limit.unit == "%" { texts::A_PERCENTAGE } else { texts::A_LIMIT };
            fields.require_value("limit", what, |value| {
                number(value).filter(|own| (0.0..=limit.most()).contains(own))
            })
        });
        let listed = kind.goal(limit.unwrap_or(0.0), trial);
        Goal { says: fields.get("says").map_or(listed.says, |_| text(&mut fields, "says")), ..listed }
    };
    fields.finish();
    Some(goal)
}

fn debrief(mut fields: Fields<'_>) -> Debrief {
    let [idea, says, mistake, scene] =
        ["idea", "says", "mistake", "scene"].map(|name| text(&mut fields, name));
    let book = address(&mut fields, "book");
    fields.finish();
    Debrief { idea, says, mistake, scene, book }
}

fn incident(mut fields: Fields<'_>) -> Incident {
    let [happened, simplified] = ["happened", "simplified"].map(|name| text(&mut fields, name));
    let post_mortem = address(&mut fields, "post_mortem");
    fields.finish();
    Incident { happened, simplified, post_mortem }
}

fn text(fields: &mut Fields<'_>, name: &'static str) -> String {
    checked_text(fields, name, texts::A_TEXT, |text| (1..=WORDS.0).contains(&text.chars().count()))
}

fn address(fields: &mut Fields<'_>, name: &'static str) -> String {
    checked_text(fields, name, texts::AN_ADDRESS, |text| text.starts_with("https://"))
}

fn checked_text(
    fields: &mut Fields<'_>,
    name: &'static str,
    what: &str,
    is_valid: fn(&str) -> bool,
) -> String {
    let read = |value: &Value| match value {
        Value::Text(text) if is_valid(text.trim()) => Some(text.trim().to_owned()),
        _ => None,
    };
    fields.require_value(name, what, read).unwrap_or_default()
}

fn list<'a>(fields: &mut Fields<'a>, name: &'static str, most: usize) -> Vec<(String, &'a Tree)> {
    let Some(tree) = fields.require(name, texts::A_LIST) else { return Vec::new() };
    if tree.value == Value::List(Vec::new()) {
        fields.reader().add(tree.line, name, texts::expected(texts::A_LIST, "[]"));
    }
    fields.reader().list(name, tree, most)
}
