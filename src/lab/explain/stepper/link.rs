//! Writes the open stepper into a link's suffix, and opens it from one.

use netsplit_sim::ids::{Key, OpId};
use netsplit_sim::time::Time;

use super::{Start, Stepper};
use crate::explain::why::GUARANTEES;
use crate::state::page::suffix::{LAST_STEP, STEP, Suffix, WHY};
use crate::state::run::Run;
use crate::state::run::causes::Subject;
use crate::state::run::causes::unserved::is_unserved;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

impl Stepper {
    pub(crate) fn add_to_link(&self, view: &mut Suffix) {
        let Some(open) = &self.open else { return };
        if let Some(subject) = open.subject {
            view.add(WHY, &name(open.side, subject));
        }
        let number = match (&open.finding, open.start) {
            // A link without a step leaves the playhead at its moment too.
            (Some(finding), Start::Here) if finding.steps[open.current].at != open.moment => return,
            (Some(_), _) => open.current + 1,
            (None, Start::Step(number) | Start::Near(_, number)) => number,
            (None, _) => return,
        };
        view.add(STEP, &format_args!("{number},{}", open.end.0));
    }

    /// Does nothing unless the view names a step or a subject. Without a step, the playhead stays at the link's moment.
    pub(crate) fn open_link(&mut self, workspace: &mut Workspace, view: &Suffix) {
        match view.step() {
            // Another version may have numbered the steps differently, but the link's moment is that of its step.
            Some((number, end @ Some(_))) => {
                let moment = workspace.runs[Side::A].session.seek_target();
                self.open_linked(workspace, view, Start::Near(moment, number), end);
            }
            Some((number, None)) => self.open_linked(workspace, view, Start::Step(number), None),
            None if asked(workspace, view).is_some() => self.open_linked(workspace, view, Start::Here, None),
            None => {}
        }
    }

    /// Opens it with the view's subject. Done then leads to `end`.
    pub(crate) fn open_linked(
        &mut self,
        workspace: &mut Workspace,
        view: &Suffix,
        start: Start,
        end: Option<Time>,
    ) {
        let asked = asked(workspace, view);
        let end = end.map(|end| end.max(workspace.runs[Side::A].session.seek_target()));
        self.open = None;
        self.open_until(
            workspace,
            asked.map_or(Side::A, |(side, _)| side),
            asked.map(|(_, one)| one),
            start,
            end,
        );
        if let Some(open) = &mut self.open {
            (open.is_linked, open.came_from) = (true, open.end);
            open.slide_end =
                view.number_and_time(LAST_STEP).and_then(|(number, moment)| Some((moment?, number)));
        }
    }
}

fn asked(workspace: &Workspace, view: &Suffix) -> Option<(Side, Subject)> {
    view.get(WHY).and_then(parse).filter(|(side, _)| workspace.runs.sides().contains(side))
}

/// The other subjects have no explanation unless they have happened.
pub(crate) fn is_real(run: &Run, subject: Subject) -> bool {
    match subject {
        Subject::Unserved(op) => run.operation(op).is_some_and(|one| is_unserved(one, run.session.now())),
        Subject::Shard(key) => key.0 < run.session.scenario().keys,
        _ => true,
    }
}

/// Such as `stale-41`, or `b-stale-41` for run B.
fn name(side: Side, subject: Subject) -> String {
    let side = if side == Side::B { "b-" } else { "" };
    let (kind, number) = match subject {
        Subject::StaleRead(op) => ("stale", op.index()),
        Subject::LostWrite(op) => ("lost", op.index()),
        Subject::OverwrittenWrite(op) => ("overwritten", op.index()),
        Subject::Unserved(op) => ("unserved", op.index()),
        Subject::Shard(key) => ("shard", key.0 as usize + 1),
        Subject::Violation(checker) => return format!("{side}{checker}"),
    };
    format!("{side}{kind}-{number}")
}

fn parse(name: &str) -> Option<(Side, Subject)> {
    let (side, name) = name.strip_prefix("b-").map_or((Side::A, name), |name| (Side::B, name));
    let numbered = name.split_once('-').and_then(|(kind, number)| Some((kind, number.parse::<u32>().ok()?)));
    let subject = match numbered {
        Some(("stale", number)) => Subject::StaleRead(OpId(number)),
        Some(("lost", number)) => Subject::LostWrite(OpId(number)),
        Some(("overwritten", number)) => Subject::OverwrittenWrite(OpId(number)),
        Some(("unserved", number)) => Subject::Unserved(OpId(number)),
        Some(("shard", number)) => Subject::Shard(Key(number.checked_sub(1)?)),
        _ => Subject::Violation(
            GUARANTEES.iter().map(|(one, ..)| one.checker()).find(|checker| *checker == name)?,
        ),
    };
    Some((side, subject))
}
