//! Setting a task, solving it, and marking a class's answers. A worker does all the judging.

use netsplit_experiments::assignment::guessing::GUESSES;
use netsplit_experiments::assignment::judge::settled;
use netsplit_experiments::assignment::marks::{csv, most_different};
use netsplit_experiments::assignment::submissions::Submissions;
use netsplit_experiments::assignment::token::Token;
use netsplit_experiments::assignment::{Assignment, Terms};
use netsplit_experiments::work::{Report, Task};
use netsplit_scenario::link::{SharedRun, encode};
use netsplit_sim::time::Time;

use crate::assignments::{ANSWERS, Marks, UNGRADED};
use crate::page::effect::Effect;
use crate::page::job_queue::{Desk, Pile};
use crate::page::panels::Panel;
use crate::page::route::Route;
use crate::present::list;
use crate::shell::{Lab, Tone};
use crate::texts;

impl Lab {
    pub fn task(&self) -> Option<&Assignment> {
        Some(&self.work.homework.assignment)
            .filter(|_| self.work.homework.is_open && self.page.route.is_lab())
    }

    /// A new task begins with the cluster on the stage, without its faults.
    pub fn set_task(&mut self) {
        if self.task().is_none() {
            let mut scenario = settled(self.run.session.scenario().clone(), false);
            // A client that never tries another machine would fail with its own, however good the cluster.
            scenario.clients.iter_mut().for_each(|client| client.retries = client.retries.max(1));
            match encode(&SharedRun { scenario, until: Time::ZERO, hash: None }) {
                Ok(start) => self.go(&Route::Task(Assignment::new(start).code(), None)),
                Err(problem) => return self.complain(&[problem]),
            }
        }
        self.present.preparing = false;
        self.open_panel(Panel::TASK);
    }

    fn go(&mut self, route: &Route) {
        self.navigate(&route.print());
        self.effects.push(Effect::Address(route.print()));
    }

    /// Returns the link of its first cluster.
    pub(crate) fn open_task(&mut self, code: &str) -> Option<String> {
        let task =
            Assignment::read(code).map_err(|why| self.notice(Tone::Bad, texts::link_unreadable(why))).ok()?;
        if task != self.work.homework.assignment {
            self.work.homework.assignment = task.clone();
            self.work.homework.answers.clear();
            self.work.homework.ungraded.clear();
            self.change_terms(&|_| {});
        }
        self.work.homework.is_open = true;
        self.recall_answers();
        Some(task.start)
    }

    /// After a reload, the answers to the open task are marked again.
    pub(crate) fn recall_answers(&mut self) {
        let homework = &self.work.homework;
        let Some((task, answers)) = homework.stored.split_once('\n') else { return };
        if homework.is_open && homework.answers.is_empty() && task == homework.assignment.code() {
            let (mut tokens, mut ungraded) = (String::new(), Vec::new());
            for line in answers.split_inclusive('\n') {
                match line.strip_prefix(UNGRADED) {
                    Some(why) => ungraded.push(why.trim_end().to_owned()),
                    None => tokens.push_str(line),
                }
            }
            self.add_answers(Token::all_in(&tokens).unwrap_or_default(), ungraded);
        }
    }

    pub fn leave_task(&mut self) {
        self.work.homework.is_open = false;
        self.shown.panel = Panel::OVERVIEW;
        self.move_on();
    }

    /// Everything is judged again.
    pub fn change_terms(&mut self, change: &dyn Fn(&mut Terms)) {
        change(&mut self.work.homework.assignment.terms);
        self.work.homework.sent = None;
        self.have_marked(Pile::Guesses, 0, Vec::new());
        self.mark_answers();
    }

    /// What students get.
    pub fn task_address(&self) -> String {
        format!("{}{}", self.page.base, Route::Task(self.work.homework.assignment.code(), None).print())
    }

    fn have_marked(&mut self, pile: Pile, of: usize, answers: Vec<Token>) {
        let homework = &mut self.work.homework;
        let round = homework.pile(pile).round + 1;
        homework.piles[pile as usize] = Marks { round, marks: Vec::new(), of };
        let task = Task::Mark { round, assignment: homework.assignment.clone(), answers };
        self.effects.push(if of == 0 {
            Effect::Stop(Desk::Marks(pile))
        } else {
            Effect::Work(Desk::Marks(pile), task)
        });
    }

    /// In every frame: a run that was changed goes to the judge, once the hand has let go.
    pub(crate) fn follow_task(&mut self) {
        let now = Some((self.saved.open(), self.branches.current, self.touched()));
        if self.task().is_some()
            && !self.is_holding()
            && std::mem::replace(&mut self.work.homework.sent, now) != now
        {
            self.have_marked(
                Pile::Own,
                1,
                vec![Token::new("", &self.run.session.link().unwrap_or_default())],
            );
        }
    }

    pub(crate) fn hear_mark(&mut self, pile: Pile, report: Report) {
        let pile = &mut self.work.homework.piles[pile as usize];
        match report {
            Report::Marked { round, mark } if round == pile.round => pile.marks.push(mark),
            Report::Failed(why) => self.notice(Tone::Bad, why),
            _ => {}
        }
    }

    /// For the run that was judged last, solved or not. `None` without a name.
    pub fn own_token(&self) -> Option<String> {
        let homework = &self.work.homework;
        let own = homework.pile(Pile::Own).marks.first().filter(|_| !homework.student.trim().is_empty())?;
        Some(Token::new(&homework.student, &own.link).to_string())
    }

    pub fn try_guessing(&mut self) {
        self.have_marked(Pile::Guesses, GUESSES.into(), Vec::new());
    }

    /// Adds the tokens in a text to those that are there. `file` is empty for a paste.
    pub fn take_answers(&mut self, file: &str, text: &str) {
        let source = if file.is_empty() { texts::PASTED_TEXT } else { file };
        match Submissions::read(text) {
            Ok(Submissions { tokens, ungraded }) => {
                let mut ungraded: Vec<String> =
                    ungraded.iter().map(|why| format!("{source}: {why}")).collect();
                let mut new: Vec<Token> = Vec::new();
                let mut known = 0;
                for token in tokens {
                    if new.contains(&token) {
                        ungraded.push(texts::token_twice(source, &token.name));
                    } else {
                        known += usize::from(self.work.homework.answers.contains(&token));
                        new.push(token);
                    }
                }
                if known > 0 {
                    self.notice(Tone::Plain, texts::tokens_known(source, known, new.len()));
                }
                self.add_answers(new, ungraded);
            }
            // A stray key press in the field is no submission.
            Err(why) if file.is_empty() => self.notice(Tone::Bad, why),
            Err(why) => self.add_answers(Vec::new(), vec![format!("{source}: {why}")]),
        }
    }

    /// Skips what is there already, so that a newer export can be opened on top of an older one.
    pub(crate) fn add_answers(&mut self, tokens: Vec<Token>, ungraded: Vec<String>) {
        let homework = &mut self.work.homework;
        for token in tokens {
            homework.answers.extend((!homework.answers.contains(&token)).then_some(token));
        }
        for why in ungraded {
            homework.ungraded.extend((!homework.ungraded.contains(&why)).then_some(why));
        }
        self.shown.panel = Panel::TASK;
        self.mark_answers();
    }

    pub fn clear_answers(&mut self) {
        self.work.homework.answers.clear();
        self.work.homework.ungraded.clear();
        self.store_answers(String::new());
        self.mark_answers();
    }

    fn store_answers(&mut self, text: String) {
        self.work.homework.stored.clone_from(&text);
        self.effects.push(Effect::Store(ANSWERS, text));
    }

    fn mark_answers(&mut self) {
        let answers = self.work.homework.answers.clone();
        let ungraded = self.work.homework.ungraded.iter().map(|why| format!("\n{UNGRADED}{why}"));
        let lines: String = answers.iter().map(|token| format!("\n{token}")).chain(ungraded).collect();
        if !lines.is_empty() {
            self.store_answers(self.work.homework.assignment.code() + &lines);
        }
        self.have_marked(Pile::Answers, answers.len(), answers);
    }

    pub fn open_answer(&mut self, link: &str) {
        self.go(&Route::Task(self.work.homework.assignment.code(), Some(link.to_owned())));
        self.clock.playing = true;
    }

    pub fn save_marks(&mut self) {
        let text = csv(&self.work.homework.pile(Pile::Answers).marks);
        self.effects.push(Effect::Save { name: "netsplit-marks.csv".to_owned(), text });
    }

    /// Puts the most different solutions on the list, side by side and without names.
    pub fn list_solutions(&mut self) {
        let marks = &self.work.homework.pile(Pile::Answers).marks;
        let links: Vec<String> = most_different(marks).iter().filter_map(|mark| mark.nameless()).collect();
        let question = if links.len() > 2 { texts::WHICH_SOLUTION } else { "" };
        self.list_slide(list::entry(&links.join("!"), texts::YOUR_SOLUTIONS.to_owned(), question.to_owned()));
        self.present.preparing = true;
    }
}
