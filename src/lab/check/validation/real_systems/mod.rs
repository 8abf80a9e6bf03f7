//! Has a worker compare the simulator with the recording of real systems, and keeps the result.

pub mod chart;

use std::rc::Rc;

use netsplit_experiments::real_systems::Comparison;

use crate::state::page::effect::Effect;
use crate::state::page::job_queue::JobQueue;
use crate::state::page::outbox::{Outbox, Tone};
use crate::state::worker::{Report, Task};

#[derive(Clone, Default)]
pub enum RealSystems {
    #[default]
    NotStarted,
    Running,
    Failed,
    Done(Rc<Comparison>),
}

impl RealSystems {
    /// The result is always the same, so this does nothing once there is one.
    pub fn compare(&mut self, out: &mut Outbox) {
        if matches!(self, Self::NotStarted | Self::Failed) {
            *self = Self::Running;
            out.push(Effect::Work(JobQueue::RealSystems, Task::CompareRealSystems));
        }
    }

    pub(crate) fn on_report(&mut self, out: &mut Outbox, report: Report) {
        match report {
            Report::RealSystems(comparison) => *self = Self::Done(Rc::new(*comparison)),
            Report::Failed(why) => {
                *self = Self::Failed;
                out.notify(Tone::Bad, why);
            }
            _ => {}
        }
    }
}
