//! Grades the solutions to an exercise. That takes seconds for each, so the caller spreads the distinct [`Solution`]s over its
//! threads or workers, runs a [`Testing`] for each, and collects their marks in [`Results`].
//!
//! A mark has one result for each fixed test, and a last one for the fault search.

use netsplit_exercises::{Cause, Exercise, Failure, Finding, Grader, address, catalogue};
use serde::{Deserialize, Serialize};

use super::exercises::Edition;
use super::judge::Reached;
use super::marks::{Mark, Refusal};
use super::token::Token;
use super::{Assignment, exercises, texts};

/// A test's run is too short for the lab's meters, so its link opens the space-time diagram.
const DIAGRAM: &str = "?tab=spacetime";

/// The part of a token that decides its grade.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Solution {
    /// The assignment's exercise.
    exercise: String,
    /// Empty if the token was edited.
    link: String,
    is_for_other_assignment: bool,
    edition: Edition,
}

/// The part of a mark that only a tested solution has.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Tested {
    /// Sentences that name the failed tests, and say why the first one failed.
    pub details: String,
    /// The address of that failure in the lab, from the site's root. It is empty after a pass, unless
    /// the solution fails newer tests.
    pub failing_run: String,
    /// Whether it fails a run of today's tests that its assignment's edition lacks, or lets it pass.
    pub fails_newer_tests: bool,
    pub is_starter: bool,
    pub has_partial_credit: bool,
    /// How many of the tests that the starter fails it passes, and the number of those tests. `None` after a pass, or if it
    /// fails the first test, because a script that does nothing violates few guarantees.
    pub progress: Option<(usize, usize)>,
}

impl Solution {
    /// Each token's solution, in order. It is empty unless the assignment is an exercise.
    pub fn all_in(assignment: &Assignment, tokens: &[Token]) -> Vec<Self> {
        let Some((edition, exercise)) = exercises::edition_and_id(assignment) else { return Vec::new() };
        let checksum = assignment.checksum();
        let solution = |token: &Token| Self {
            is_for_other_assignment: token.is_for_other_than(&checksum),
            exercise: exercise.to_owned(),
            edition,
            link: if token.is_edited(assignment.wants_check) {
                String::new()
            } else {
                token.unwrapped_link()
            },
        };
        tokens.iter().map(solution).collect()
    }
}

/// The marks of the solutions that have been tested.
#[derive(Default)]
pub struct Results(Vec<(Solution, Mark)>);

impl Results {
    pub fn add(&mut self, solution: Solution, mark: Mark) {
        self.0.push((solution, mark));
    }

    fn get(&self, solution: &Solution) -> Option<&Mark> {
        self.0.iter().find(|(known, _)| known == solution).map(|(_, mark)| mark)
    }

    /// The indices of the solutions that have no mark yet. Of identical ones, it has only the first.
    pub fn untested(&self, solutions: &[Solution]) -> Vec<usize> {
        let is_new = |index: &usize| !solutions[..*index].contains(&solutions[*index]);
        (0..solutions.len()).filter(|index| self.get(&solutions[*index]).is_none()).filter(is_new).collect()
    }

    /// The marks of the tokens whose solutions have been tested, in order.
    pub fn marks(&self, assignment: &Assignment, tokens: &[Token], solutions: &[Solution]) -> Vec<Mark> {
        let mark = |(token, solution): (&Token, &Solution)| {
            let mut mark = Mark { name: token.name.clone(), ..self.get(solution)?.clone() };
            if let Some(tested) = &mut mark.tested {
                tested.has_partial_credit = assignment.terms.has_partial_credit;
            }
            Some(mark)
        };
        tokens.iter().zip(solutions).filter_map(mark).collect()
    }
}

pub fn open(id: &str) -> Result<Exercise, String> {
    catalogue::find(id).ok_or_else(|| texts::no_such_exercise(id))
}

/// The names of a mark's results.
pub fn test_names(exercise: &Exercise) -> impl Iterator<Item = &str> {
    exercise.tests.iter().map(|test| test.name.as_str()).chain([texts::FAULT_SEARCH])
}

/// Tests one solution, one run at a time.
pub struct Testing {
    /// With the rules of the assignment's edition.
    exercise: Exercise,
    /// With today's rules, if they are stricter.
    stricter: Option<Exercise>,
    /// The source, or the mark of a token that has none for this exercise.
    source: Result<String, Mark>,
    /// Whether each fixed test has passed so far.
    tests: Vec<bool>,
    /// The runs of the fault search that have been played.
    runs: u32,
    /// A failure after this many runs gets a remark, and doesn't change the grade.
    graded_runs: u32,
    /// The first failure that counts for the grade.
    failure: Option<Failure>,
    /// The first failure that only a newer edition would count.
    newer_failure: Option<Failure>,
}

impl Testing {
    /// Fails if there is no such exercise.
    pub fn new(solution: &Solution) -> Result<Self, String> {
        let mut exercise = open(&solution.exercise)?;
        let is_lenient = exercise.forbids_redirects && solution.edition != Edition::Current;
        let stricter = is_lenient.then(|| exercise.clone());
        exercise.forbids_redirects &= !is_lenient;
        let refuse = |link: String, why: Refusal| Err(mark(&exercise, link, Err(why)));
        let other_exercise = || Refusal::Invalid(texts::NOT_THIS_EXERCISE.to_owned());
        let source = match exercises::unpack(&solution.link) {
            _ if solution.is_for_other_assignment => refuse(String::new(), Refusal::OtherAssignment),
            Some((id, source)) => match Grader::new(&exercise, &source) {
                _ if id != exercise.id => {
                    // The id is the student's text, so only a known one becomes part of an address.
                    let id = catalogue::ids().find(|known| *known == id).unwrap_or(&exercise.id);
                    refuse(address::solution_address(id, &source), other_exercise())
                }
                Err(why) => refuse(
                    address::solution_address(id, &source),
                    Refusal::Invalid(texts::cant_be_tested(why)),
                ),
                Ok(_) => Ok(source),
            },
            None if solution.link.starts_with(|first: char| first.is_ascii_digit()) => {
                refuse(run_address(&solution.link), other_exercise())
            }
            None => refuse(String::new(), Refusal::Damaged),
        };
        let graded_runs = solution.edition.runs(&exercise);
        Ok(Self {
            exercise,
            stricter,
            source,
            tests: Vec::new(),
            runs: 0,
            graded_runs,
            failure: None,
            newer_failure: None,
        })
    }

    /// Plays the next run, or returns the mark if there is none. An error is a problem of the engine, and says nothing about
    /// the solution.
    pub fn step(&mut self) -> Result<Option<Mark>, String> {
        let source = match &self.source {
            Ok(source) => source,
            Err(mark) => return Ok(Some(mark.clone())),
        };
        let is_fixed = self.tests.len() < self.exercise.tests.len();
        let is_graded = is_fixed || self.runs < self.graded_runs;
        let seeks_newer_failure = self.newer_failure.is_none() && self.runs < self.exercise.search.runs;
        if !is_fixed && (self.failure.is_some() || !is_graded && !seeks_newer_failure) {
            return self.mark(source).map(Some);
        }
        let play = |exercise: &Exercise| {
            let grader = Grader::new(exercise, source)?;
            if is_fixed { grader.test(self.tests.len()) } else { grader.search(self.runs) }
        };
        let stricter = self.stricter.as_ref().filter(|_| self.newer_failure.is_none());
        let failure = play(stricter.unwrap_or(&self.exercise))?;
        // A run that passes the stricter rules also passes the edition's, so only a failure is played again.
        let graded_failure = match &failure {
            Some(_) if !is_graded => None,
            Some(_) if stricter.is_some() => play(&self.exercise)?,
            _ => failure.clone(),
        };
        if is_fixed {
            self.tests.push(graded_failure.is_none());
        } else {
            self.runs += 1;
        }
        match graded_failure {
            Some(_) => self.failure = self.failure.take().or(graded_failure),
            None => self.newer_failure = self.newer_failure.take().or(failure),
        }
        Ok(None)
    }

    /// Plays all runs.
    pub fn finish(mut self) -> Result<Mark, String> {
        loop {
            if let Some(mark) = self.step()? {
                return Ok(mark);
            }
        }
    }

    /// How much of a full pass has been played, from 0 to 100.
    pub fn percent(&self) -> u8 {
        let all = self.exercise.tests.len() + self.exercise.search.runs as usize;
        (100 * (self.tests.len() + self.runs as usize) / all.max(1)) as u8
    }

    fn mark(&self, source: &str) -> Result<Mark, String> {
        let results = self.tests.iter().copied().chain([self.failure.is_none()]);
        let judged = results.map(|holds| Reached { holds, ..Reached::default() }).collect();
        let mut mark = mark(&self.exercise, address::solution_address(&self.exercise.id, source), Ok(judged));
        let is_starter = source.split_whitespace().eq(self.exercise.starter.split_whitespace());
        let mut tested = Tested { is_starter, ..Tested::default() };
        if let Some(failure) = &self.failure {
            let test = failure.test.map_or(texts::FAULT_SEARCH, |index| &self.exercise.tests[index].name);
            mark.way = vec![texts::finding(test, &failure.finding.headline)];
            tested.details = self.explain(failure, mark.reached(), mark.needed);
            tested.progress = self.progress()?;
        } else {
            mark.way = vec![texts::PASSED.to_owned()];
            tested.details = texts::passed_all(mark.needed);
        }
        if let Some(failure) = &self.newer_failure {
            tested.fails_newer_tests = true;
            tested.details =
                [&tested.details, texts::NEWER_TESTS_FAIL, &describe(&failure.finding)].join(" ");
        }
        // Only a run that is too long has no link.
        let code =
            self.failure.as_ref().or(self.newer_failure.as_ref()).and_then(|failure| failure.link().ok());
        tested.failing_run = code.map(|code| run_address(&code) + DIAGRAM).unwrap_or_default();
        mark.tested = Some(tested.into());
        // Making the link has replayed the run.
        netsplit_scripting::take_engine_problem().map_or(Ok(mark), Err)
    }

    /// See [`Tested::progress`].
    fn progress(&self) -> Result<Option<(usize, usize)>, String> {
        if self.tests.first() != Some(&true) {
            return Ok(None);
        }
        // The starter never gets to the fault search, and this solution hasn't passed it.
        let (starter, mut passed, mut all) = (Grader::new(&self.exercise, &self.exercise.starter)?, 0, 1);
        for (index, has_passed) in self.tests.iter().enumerate() {
            if starter.test(index)?.is_some() {
                (passed, all) = (passed + usize::from(*has_passed), all + 1);
            }
        }
        Ok(Some((passed, all)))
    }

    fn explain(&self, failure: &Failure, passed: usize, all: usize) -> String {
        let finding = describe(&failure.finding);
        let Some(first) = failure.test else { return texts::search_failed(passed, all, finding) };
        let mut sentences = vec![texts::test_failed(passed, all, &self.exercise.tests[first].name, finding)];
        if passed > 0 {
            let later = self.exercise.tests.iter().zip(&self.tests).skip(first + 1);
            let failed = later.filter(|(_, has_passed)| !**has_passed);
            let names: Vec<String> = failed.map(|(test, _)| texts::quoted(&test.name)).collect();
            sentences.extend((!names.is_empty()).then(|| texts::also_failed(names.join(", "))));
            sentences.push(texts::SEARCH_WAS_SKIPPED.to_owned());
        }
        sentences.join(" ")
    }
}

fn describe(finding: &Finding) -> String {
    match finding {
        // An error's sentence already says that the script failed.
        Finding { cause: Cause::Error, sentence, .. } => sentence.clone(),
        Finding { headline, sentence, .. } => texts::finding(headline, sentence),
    }
}

fn mark(exercise: &Exercise, link: String, judged: Result<Vec<Reached>, Refusal>) -> Mark {
    let needed = test_names(exercise).count();
    Mark { name: String::new(), link, way: Vec::new(), judged, needed, tested: None }
}

fn run_address(code: &str) -> String {
    format!("lab/#/lab/{code}")
}
