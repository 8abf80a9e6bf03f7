//! Grades a class's submissions, groups them by their approach, and writes them as CSV.

use std::cmp::Reverse;
use std::fmt;

use netsplit_content::diagram::puzzle::Puzzle;
use netsplit_files::csv::quoted;
use netsplit_scenario::Scenario;
use netsplit_scenario::edit::parts::settled;
use netsplit_scenario::link::decode_variant;
use netsplit_scenario::model::ParameterValue;
use netsplit_sim::collections::sorting::InOrder;
use serde::{Deserialize, Serialize};

use super::guessing::{GUESSES, TRIES, guess};
use super::judge::{Reached, judge};
use super::rules::admitted;
use super::solutions::Tested;
use super::texts;
use super::token::Token;
use super::{Assignment, Terms, first_problem, link_of, open, puzzles};
use crate::csv::without_formulas;
use crate::index::Index;

/// The reason why a submission can't be graded.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Refusal {
    OtherAssignment,
    /// Its token was truncated or edited.
    Damaged,
    /// The work itself breaks a rule of the assignment, or can't be played. The sentence says how.
    Invalid(String),
}

impl fmt::Display for Refusal {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(match self {
            Self::OtherAssignment => texts::OTHER_LINK,
            Self::Damaged => texts::EDITED,
            Self::Invalid(sentence) => sentence,
        })
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Mark {
    pub name: String,
    /// The link of the submitted run, or empty if it can't be decoded. For an exercise, it is the solution's address
    /// from the site's root.
    pub link: String,
    /// The submission's approach, such as `Raft` and `2 in London`.
    pub way: Vec<String>,
    pub judged: Result<Vec<Reached>, Refusal>,
    /// How many goals a solution has to meet.
    pub needed: usize,
    pub tested: Option<Box<Tested>>,
}

/// Grades the submissions to a design or a puzzle. Each distinct cluster is run only once, however many students submit it.
pub struct Marker {
    terms: Terms,
    start: Scenario,
    start_link: String,
    puzzle: Option<Puzzle>,
    wants_check: bool,
    checksum: String,
    known: Vec<(Scenario, Result<Vec<Reached>, String>)>,
    /// The latest guess that met the most goals, and the number of goals that it met.
    best: (Scenario, usize),
}

impl Marker {
    pub fn new(assignment: Assignment) -> Result<Self, String> {
        let puzzle = assignment.puzzle().map(puzzles::open).transpose()?;
        let checksum = assignment.checksum();
        let Assignment { terms, start: start_link, wants_check } = assignment;
        let start = match &puzzle {
            Some(puzzle) => puzzle.start().scenario().clone(),
            None => open(&start_link)?,
        };
        Ok(Self {
            best: (start.clone(), 0),
            start,
            start_link,
            puzzle,
            terms,
            wants_check,
            checksum,
            known: Vec::new(),
        })
    }

    pub fn mark(&mut self, token: &Token) -> Mark {
        let refuse = |link: String, why: Refusal| Mark {
            name: token.name.clone(),
            link,
            way: Vec::new(),
            judged: Err(why),
            needed: self.terms.needed(),
            tested: None,
        };
        if token.is_for_other_than(&self.checksum) {
            return refuse(String::new(), Refusal::OtherAssignment);
        }
        let run = decode_variant(&token.link, &self.start_link).map_err(first_problem);
        let is_edited = token.is_edited(self.wants_check);
        // Opening a link starts its script, but a script is refused with or without an engine.
        let lacks_engine = netsplit_scripting::take_engine_problem().is_some();
        match run {
            Ok(run) if is_edited => refuse(link_of(run), Refusal::Damaged),
            Ok(run) => self.mark_run(token.name.clone(), run),
            Err(_) if lacks_engine && !is_edited => {
                refuse(token.unwrapped_link(), Refusal::Invalid(texts::NO_SCRIPT.to_owned()))
            }
            Err(why) => refuse(String::new(), Refusal::Invalid(texts::cant_be_replayed(why))),
        }
    }

    /// Generates and grades a random guess. Call it with consecutive numbers, starting at 0. Returns `None`
    /// once the first [`GUESSES`] are done and a solution has been found, or after [`TRIES`] attempts.
    pub fn mark_guess(&mut self, number: u16) -> Option<Mark> {
        if number >= if self.best.1 >= self.terms.needed().max(1) { GUESSES } else { TRIES } {
            return None;
        }
        let own = guess(&self.terms, &self.start, &self.best.0, number);
        let mark = self.mark_run(String::new(), own.clone());
        if mark.judged.is_ok() && mark.reached() >= self.best.1 {
            self.best = (own, mark.reached());
        }
        Some(mark)
    }

    fn mark_run(&mut self, name: String, run: Scenario) -> Mark {
        let (link, needed) = (link_of(run.clone()), self.terms.needed());
        if let Some(puzzle) = &self.puzzle {
            let (way, judged) = (
                puzzles::approach(&self.start, &run),
                puzzles::judge(&self.terms, puzzle, &run).map_err(Refusal::Invalid),
            );
            return Mark { needed, name, link, way, judged, tested: None };
        }
        let own = match admitted(&self.terms, &self.start, run).map_err(Refusal::Invalid) {
            Ok(own) => own,
            Err(why) => return Mark { needed, name, link, way: Vec::new(), judged: Err(why), tested: None },
        };
        let place = self.known.iter().position(|(known, _)| *known == own).unwrap_or_else(|| {
            self.known.push((own.clone(), judge(&self.terms, &own)));
            self.known.len() - 1
        });
        Mark {
            needed,
            name,
            link,
            way: approach(&own),
            judged: self.known[place].1.clone().map_err(Refusal::Invalid),
            tested: None,
        }
    }
}

/// A solution's protocol and its settings. Durations are left out, because they are only tuning.
pub(super) fn protocol_summary(own: &Scenario) -> Vec<String> {
    let mut idea: Vec<String> = netsplit_protocols::find(&own.protocol.name)
        .map(|entry| (entry.about)().title.to_owned())
        .into_iter()
        .collect();
    idea.extend(own.protocol.parameters.iter().filter_map(|(id, value)| match value {
        ParameterValue::Count(count) => Some(format!("{id} = {count}")),
        ParameterValue::Choice(choice) => Some(format!("{id} = {choice}")),
        ParameterValue::Time(_) => None,
    }));
    idea.extend(own.partitioning.as_ref().map(|sharding| texts::sharding(&sharding.scheme)));
    idea
}

/// A solution's protocol, its settings, and the placement of its nodes.
fn approach(own: &Scenario) -> Vec<String> {
    let mut way = protocol_summary(own);
    let sites = own.site_ids().map(|site| (own.nodes_at(site).count(), &own.sites[site.index()].name));
    way.extend(sites.filter(|(count, _)| *count > 0).map(|(count, name)| texts::nodes_in(count, name)));
    way.extend(
        own.sites
            .is_empty()
            .then(|| netsplit_scenario::describe::units::count(own.nodes.len() as u64, texts::NODE)),
    );
    way
}

impl Mark {
    pub fn is_solved(&self) -> bool {
        self.reached() >= self.needed.max(1)
    }

    pub fn is_for_other_assignment(&self) -> bool {
        self.judged == Err(Refusal::OtherAssignment)
    }

    /// Whether the token was truncated or edited, or is for another assignment, so that the student's work is unknown.
    pub fn is_damaged(&self) -> bool {
        self.link.is_empty() || self.judged == Err(Refusal::Damaged)
    }

    /// The number of goals that the submission met.
    pub fn reached(&self) -> usize {
        self.judged.iter().flatten().filter(|goal| goal.holds).count()
    }

    /// The submission's part of the points. A partial grade is rounded to two decimals, as in the course sites' exports.
    pub fn grade(&self, points: f64) -> f64 {
        match self.partial_credit() {
            _ if self.is_solved() => points,
            Some((passed, all)) => (100.0 * points * passed as f64 / all as f64).round() / 100.0,
            None => 0.0,
        }
    }

    /// [`Tested::progress`], if the assignment gives points for it.
    pub(crate) fn partial_credit(&self) -> Option<(usize, usize)> {
        self.tested.as_ref().filter(|tested| tested.has_partial_credit)?.progress
    }

    /// The numbers of the goals that the submission missed, counted from 1.
    pub fn missed(&self) -> impl Iterator<Item = usize> {
        (1..).zip(self.judged.iter().flatten()).filter(|(_, goal)| !goal.holds).map(|(number, _)| number)
    }

    /// A sentence for each result that a newly created assignment would no longer accept.
    pub fn remarks_on_newer_tests(&self) -> impl Iterator<Item = String> {
        let goals = (1..).zip(self.judged.iter().flatten()).filter(|(_, goal)| goal.is_met_by_waiting);
        let code = self.tested.as_ref().filter(|tested| tested.fails_newer_tests);
        goals
            .map(|(number, _)| texts::met_by_waiting(number))
            .chain(code.map(|_| texts::FAILS_NEWER_TESTS.to_owned()))
    }

    /// A link to the submitted cluster without its title and note, which might identify the student.
    pub fn nameless(&self) -> Option<String> {
        Some(link_of(Scenario { title: String::new(), ..settled(open(&self.link).ok()?, false) }))
    }

    /// Describes the submission's approach, or the reason why it couldn't be graded.
    pub fn how(&self) -> String {
        self.judged.as_ref().map_or_else(Refusal::to_string, |_| self.way.join(", "))
    }
}

/// Groups submissions by their approach and their missed goals. Solutions come before failed attempts, and
/// larger groups before smaller ones.
pub fn by_way(marks: &[Mark]) -> Vec<Vec<&Mark>> {
    let mut ways: Vec<Vec<&Mark>> = Vec::new();
    for mark in marks {
        match ways.iter_mut().find(|way| way[0].missed().eq(mark.missed()) && way[0].how() == mark.how()) {
            Some(way) => way.push(mark),
            None => ways.push(vec![mark]),
        }
    }
    ways.put_in_order_by_key(|way| (!way[0].is_solved(), Reverse(way.len())));
    ways
}

/// Picks up to three solutions: first the most common one, and then each time the one that differs most from
/// those already picked.
pub fn most_different(marks: &[Mark]) -> Vec<&Mark> {
    let mut left: Vec<&Mark> =
        by_way(marks).into_iter().map(|way| way[0]).filter(|mark| mark.is_solved()).collect();
    let only = |one: &Mark, other: &Mark| one.way.iter().filter(|part| !other.way.contains(part)).count();
    let mut chosen: Vec<&Mark> = Vec::new();
    for _ in 0..3 {
        let apart = |place: &usize| {
            Reverse(chosen.iter().map(|one| only(one, left[*place]) + only(left[*place], one)).min())
        };
        let Some(place) = (0..left.len()).min_by_key(apart) else { break };
        chosen.push(left.remove(place));
    }
    chosen
}

/// If any mark is that of a tested solution, the table has two more columns.
pub fn csv(marks: &[Mark]) -> String {
    // Names are untrusted input, so keep a spreadsheet from running them as formulas.
    let cell = |text: &str| quoted(&without_formulas(text));
    let has_tests = marks.iter().any(|mark| mark.tested.is_some());
    let mut out = "name,solved,goals_reached,how,same_run_as,link".to_owned();
    out += if has_tests { ",details,failing_run\n" } else { "\n" };
    let mut links = Index::default();
    for (place, mark) in marks.iter().enumerate() {
        let result = if mark.is_for_other_assignment() {
            ",".to_owned()
        } else {
            format!("{},{}", u8::from(mark.is_solved()), mark.reached())
        };
        let first = links.add(&mark.link, place)[0];
        let same = (first < place && !mark.link.is_empty()).then(|| &marks[first]);
        let [name, how, same] =
            [mark.name.as_str(), &mark.how(), same.map_or("", |other| &other.name)].map(cell);
        out += &format!("{name},{result},{how},{same},{}", mark.link);
        if has_tests {
            let Tested { details, failing_run, .. } = *mark.tested.clone().unwrap_or_default();
            out += &format!(",{},{failing_run}", cell(&details));
        }
        out.push('\n');
    }
    out
}
