//! An assignment is set, solved and graded at random. A reload or the Back button after every step must change neither the
//! stored work nor the saved grades.

use netsplit_gradebook::assignment::{Permission, Trial, goals::KINDS};
use netsplit_gradebook::files::Document;
use netsplit_gradebook::{Counted, Options, Site};
use netsplit_sim::random::{Purpose, stream};
use netsplit_test_seeds::scaled;

use super::tab::{STORAGE, Tab, stored};
use super::*;
use crate::state::page::job_queue::JobQueue;
use crate::state::page::panels::Panel;
use crate::state::worker::{Task, Worker};
use crate::state::workspace::saved_runs::StoredRuns;
use crate::teach::assignments::grading::{self, ANSWERS, OPTIONS};
use crate::teach::assignments::solving::DRAFT;
use crate::teach::unfinished::{self, Kind};

type Step = Box<dyn Fn(&mut Lab)>;

enum Interruption {
    None,
    Reload,
    /// The user opens an example, and presses Back.
    Back,
}

/// A tab with its session storage and its workers. Only one is open at a time.
struct Visit {
    tab: Tab,
    tasks: Vec<(JobQueue, Task)>,
    saved: Vec<String>,
}

impl Visit {
    fn open(address: &str) -> Self {
        STORAGE.with_borrow_mut(|storage| storage.retain(|key, _| ![ANSWERS, OPTIONS, DRAFT].contains(key)));
        Self { tab: Tab::open(address), tasks: Vec::new(), saved: Vec::new() }
    }

    fn does(&mut self, step: impl Fn(&mut Lab)) {
        self.perform_effects();
        self.tab.does(step);
        self.perform_effects();
    }

    fn perform_effects(&mut self) {
        for effect in std::mem::take(&mut self.tab.effects) {
            match effect {
                Effect::Store(key @ (ANSWERS | OPTIONS | DRAFT), value) => {
                    STORAGE.with_borrow_mut(|storage| storage.insert(key, value));
                }
                Effect::Work(queue @ JobQueue::Grading(_), task) => {
                    self.tasks.retain(|(other, _)| *other != queue);
                    self.tasks.push((queue, task));
                }
                Effect::Save { text, .. } => self.saved.push(text),
                _ => {}
            }
        }
    }

    fn finish_grading(&mut self) {
        self.does(|_| {});
        for (queue, task) in std::mem::take(&mut self.tasks) {
            let mut worker = Worker::default();
            worker.begin(task);
            while worker.is_busy() {
                for report in worker.work() {
                    self.does(|lab| lab.on_report(queue, report.clone()));
                }
            }
        }
    }

    /// `reopen` opens the user's panel, which an address doesn't have.
    fn follow(&mut self, steps: &[Step], interrupt: &mut dyn FnMut() -> Interruption, reopen: fn(&mut Lab)) {
        for step in steps {
            self.does(step);
            match interrupt() {
                Interruption::None => continue,
                Interruption::Reload => self.reload(),
                Interruption::Back => {
                    self.tab.follow("#/example/two-shops");
                    self.perform_effects();
                    self.tab.back();
                }
            }
            self.does(reopen);
        }
    }

    /// Unlike [`Tab::reload`], it reads the storage before the first frame, as the page does.
    fn reload(&mut self) {
        let (address, tab) = (self.tab.address(), &mut self.tab);
        if let Some(runs) = tab.lab.workspace.runs_to_store() {
            tab.runs = runs;
        }
        let stored_runs = StoredRuns { runs: tab.runs.clone(), number: tab.number, unused: 0 };
        tab.lab = Lab::new(
            BASE,
            &address,
            &Preferences { reduced_motion: true, stored_runs, ..Default::default() },
        );
        self.tasks.clear();
        self.does(|_| {});
    }
}

#[derive(Debug, PartialEq)]
struct Outcome {
    link: String,
    tokens: Vec<String>,
    /// The kind, id, name and explanation of each draft and attempt.
    work: Vec<(Kind, u64, String, String)>,
    grades: Vec<String>,
}

fn shuffled(seed: u64, mut steps: Vec<Step>) -> Vec<Step> {
    let mut random = stream(seed, Purpose::Trials, 0, 0);
    for last in 1..steps.len() {
        steps.swap(last, random.below(last as u64 + 1) as usize);
    }
    steps
}

fn set(seed: u64, interrupt: &mut dyn FnMut() -> Interruption) -> String {
    let terms = |change: fn(&mut netsplit_gradebook::assignment::Terms)| -> Step {
        Box::new(move |lab| lab.teach.assignments.change_terms(&mut lab.workspace, &change))
    };
    let steps = vec![
        terms(|terms| "Keep writing.".clone_into(&mut terms.words)),
        terms(|terms| terms.goals = vec![KINDS[4].goal(99.0, Trial::Calm)]),
        terms(|terms| terms.toggle(Permission::Faults)),
        Box::new(|lab| lab.retitle(Side::A, "Homework 2")),
    ];
    let mut teacher = Visit::open("#/open/assignment");
    teacher.follow(&shuffled(seed, steps), interrupt, Lab::edit_assignment);
    teacher.tab.lab.teach.assignments.route(None).print()
}

/// A crash makes the student miss the goal.
fn solve(
    seed: u64,
    interrupt: &mut dyn FnMut() -> Interruption,
    link: &str,
    name: &'static str,
    crashes: u16,
) -> String {
    let mut steps: Vec<Step> = vec![
        Box::new(move |lab| {
            lab.teach
                .assignments
                .change_draft(&mut lab.workspace.out, |draft| name.clone_into(&mut draft.name));
        }),
        Box::new(|lab| {
            lab.teach
                .assignments
                .change_draft(&mut lab.workspace.out, |draft| draft.explanation += "It works.");
        }),
        Box::new(move |lab| lab.retitle(Side::A, name)),
    ];
    for node in 0..crashes {
        steps.push(Box::new(move |lab| assert!(lab.workspace.act(Side::A, Action::Crash(NodeId(node))))));
    }
    let mut student = Visit::open(link);
    student.follow(&shuffled(seed, steps), interrupt, |_| {});
    student.finish_grading();
    student.tab.lab.teach.assignments.own_token().expect("the student has a name")
}

fn grade(
    seed: u64,
    interrupt: &mut dyn FnMut() -> Interruption,
    link: &str,
    tokens: &[String],
) -> Vec<String> {
    let file = |id: usize| -> Step {
        let text = Ok(format!("name,id,section,answer\nStudent {id},7{id},A,{}\n", tokens[id]));
        let documents = [Document { name: format!("{id}.csv"), text }];
        Box::new(move |lab| lab.open_submissions(&documents))
    };
    let option = |change: fn(&mut Options)| -> Step {
        Box::new(move |lab| lab.teach.assignments.change_options(&mut lab.workspace.out, change))
    };
    let link = link.to_owned();
    let mut steps: Vec<Step> = vec![Box::new(move |lab| lab.grade_assignment(&link)), file(0)];
    let choices = vec![
        file(1),
        Box::new(|lab| lab.teach.assignments.choose_export(&mut lab.workspace.out, Some(Site::Canvas))),
        option(|options| options.points = Some(20.5)),
        option(|options| "Lab 2, part b".clone_into(&mut options.column)),
        option(|options| options.counted = Counted::Best),
        option(|options| options.replaces_grades = true),
    ];
    steps.extend(shuffled(seed, choices));
    let mut teacher = Visit::open("#/open/grading");
    teacher.follow(&steps, interrupt, |lab| {
        grading::show(&mut lab.workspace);
        assert!(lab.takes_submissions() && lab.page().is_open(Panel::GRADING));
        lab.teach.assignments.recall_submissions(&mut lab.workspace);
    });
    teacher.finish_grading();
    let options = teacher.tab.lab.teach.assignments.options();
    assert!(options.counted == Counted::Best && options.replaces_grades);
    for is_report in [false, true] {
        teacher.does(|lab| lab.teach.assignments.save_grades(&mut lab.workspace.out, is_report));
    }
    teacher.saved
}

fn outcome(seed: u64, interrupt: &mut dyn FnMut() -> Interruption) -> Outcome {
    STORAGE.with_borrow_mut(std::collections::BTreeMap::clear);
    let link = set(seed, interrupt);
    let tokens = Vec::from(
        [("Ana", 0), ("Bo", 2)].map(|(name, crashes)| solve(seed, interrupt, &link, name, crashes)),
    );
    let grades = grade(seed, interrupt, &link, &tokens);
    let list = unfinished::list::read(&stored(unfinished::STORED).unwrap_or_default());
    let work = list.into_iter().map(|work| (work.kind, work.id, work.name, work.explanation)).collect();
    Outcome { link, tokens, work, grades }
}

#[test]
#[ignore = "slow"]
fn a_reload_or_the_back_button_at_every_step_changes_neither_the_work_nor_the_grades() {
    for seed in 0..scaled(15) {
        let expected = outcome(seed, &mut || Interruption::None);
        assert!(
            expected.grades[0].ends_with("Student 0,70,,,A,20.5\r\nStudent 1,71,,,A,0\r\n"),
            "{expected:?}"
        );
        assert_eq!(expected.work.iter().map(|(.., name, _)| name).collect::<Vec<_>>(), ["Bo", "Ana", ""]);
        let mut random = stream(seed, Purpose::Trials, 1, 0);
        for reloads in [1.0, 0.0, 0.5] {
            let mut interrupt =
                || if random.chance(reloads) { Interruption::Reload } else { Interruption::Back };
            assert_eq!(
                outcome(seed, &mut interrupt),
                expected,
                "seed {seed}, with reloads at {reloads} of the steps"
            );
        }
    }
}
