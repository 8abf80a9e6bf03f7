//! Grades a student's own run, random guesses, and a class's submissions. A worker does the grading.

use netsplit_experiments::assignment::guessing::GUESSES;
use netsplit_experiments::assignment::marks::csv;
use netsplit_experiments::assignment::submissions::Submissions;
use netsplit_experiments::assignment::token::Token;
use netsplit_experiments::work::{Report, Task};

use super::{Assignments, texts};
use crate::assignments::{ANSWERS, Marks, UNGRADED};
use crate::page::effect::Effect;
use crate::page::job_queue::{Batch, JobQueue};
use crate::page::outbox::{Outbox, Tone};
use crate::page::panels::Panel;
use crate::workspace::Workspace;

impl Assignments {
    /// After a reload, regrades the stored submissions for the open assignment.
    pub(crate) fn recall_answers(&mut self, workspace: &mut Workspace) {
        let Some((assignment_code, answers)) = self.stored.split_once('\n') else { return };
        if workspace.page.mode.assignment.is_some()
            && self.answers.is_empty()
            && assignment_code == self.assignment.code()
        {
            let (mut tokens, mut ungraded) = (String::new(), Vec::new());
            for line in answers.split_inclusive('\n') {
                match line.strip_prefix(UNGRADED) {
                    Some(why) => ungraded.push(why.trim_end().to_owned()),
                    None => tokens.push_str(line),
                }
            }
            self.add_answers(workspace, Token::all_in(&tokens).unwrap_or_default(), ungraded);
        }
    }

    pub(super) fn submit(&mut self, out: &mut Outbox, batch: Batch, of: usize, answers: Vec<Token>) {
        let round = self.batch(batch).round + 1;
        self.batches[batch as usize] = Marks { round, marks: Vec::new(), of };
        let task = Task::Mark { round, assignment: self.assignment.clone(), answers };
        out.push(if of == 0 {
            Effect::Stop(JobQueue::Grading(batch))
        } else {
            Effect::Work(JobQueue::Grading(batch), task)
        });
    }

    pub(crate) fn on_report(&mut self, out: &mut Outbox, batch: Batch, report: Report) {
        let batch = &mut self.batches[batch as usize];
        match report {
            Report::Marked { round, mark } if round == batch.round => batch.marks.push(mark),
            Report::Failed(why) => out.notify(Tone::Bad, why),
            _ => {}
        }
    }

    /// The token for the user's last graded run, solved or not. `None` until the student has entered a name.
    pub fn own_token(&self) -> Option<String> {
        let own = self.batch(Batch::Own).marks.first().filter(|_| !self.student.trim().is_empty())?;
        Some(Token::new(&self.student, &own.link).to_string())
    }

    pub fn try_guessing(&mut self, out: &mut Outbox) {
        self.submit(out, Batch::Guesses, GUESSES.into(), Vec::new());
    }

    /// Adds the tokens in `text` to the submissions. `file` is empty for pasted text.
    pub fn read_answers(&mut self, workspace: &mut Workspace, file: &str, text: &str) {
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
                        known += usize::from(self.answers.contains(&token));
                        new.push(token);
                    }
                }
                if known > 0 {
                    workspace.out.notify(Tone::Plain, texts::tokens_known(source, known, new.len()));
                }
                self.add_answers(workspace, new, ungraded);
            }
            // A stray key press in the field is not a submission.
            Err(why) if file.is_empty() => workspace.out.notify(Tone::Bad, why),
            Err(why) => self.add_answers(workspace, Vec::new(), vec![format!("{source}: {why}")]),
        }
    }

    /// Skips known submissions, so that a newer export can be opened on top of an older one.
    pub(crate) fn add_answers(
        &mut self,
        workspace: &mut Workspace,
        tokens: Vec<Token>,
        ungraded: Vec<String>,
    ) {
        for token in tokens {
            self.answers.extend((!self.answers.contains(&token)).then_some(token));
        }
        for why in ungraded {
            self.ungraded.extend((!self.ungraded.contains(&why)).then_some(why));
        }
        workspace.page.panel = Some(Panel::ASSIGNMENT);
        self.grade_answers(&mut workspace.out);
    }

    pub fn clear_answers(&mut self, out: &mut Outbox) {
        self.answers.clear();
        self.ungraded.clear();
        self.store_answers(out, String::new());
        self.grade_answers(out);
    }

    fn store_answers(&mut self, out: &mut Outbox, text: String) {
        self.stored.clone_from(&text);
        out.push(Effect::Store(ANSWERS, text));
    }

    pub(super) fn grade_answers(&mut self, out: &mut Outbox) {
        let answers = self.answers.clone();
        let ungraded = self.ungraded.iter().map(|why| format!("\n{UNGRADED}{why}"));
        let lines: String = answers.iter().map(|token| format!("\n{token}")).chain(ungraded).collect();
        if !lines.is_empty() {
            self.store_answers(out, self.assignment.code() + &lines);
        }
        self.submit(out, Batch::Answers, answers.len(), answers);
    }

    pub fn save_marks(&self, out: &mut Outbox) {
        let text = csv(&self.batch(Batch::Answers).marks);
        out.push(Effect::Save { name: "netsplit-marks.csv".to_owned(), text });
    }
}
