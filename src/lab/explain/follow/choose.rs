//! Finds the request that the user means, and finds it again after the run's past has changed.

use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::history::{CallKind, Operation};
use netsplit_sim::ids::{ClientId, Key};
use netsplit_sim::setup::Pace;
use netsplit_sim::time::Time;

use super::texts;
use crate::state::run::Run;
use crate::state::views::Choice;

/// The most characters of a link's operation number that a notice quotes.
const QUOTED: usize = 20;

/// Identifies a request. Its number can't, because a different past gives that number to another request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Identity {
    pub(super) invoked: Time,
    client: ClientId,
    call: (CallKind, Key),
    /// The number of identical calls that came before it in the same instant.
    twins: usize,
}

impl Identity {
    pub(super) fn of(run: &Run, operation: &Operation) -> Self {
        let Operation { invoked, client, call, id, .. } = *operation;
        let identity = Self { invoked, client, call: (call.kind(), call.key()), twins: 0 };
        Self { twins: identity.candidates(run).take_while(|other| other.id != id).count(), ..identity }
    }

    pub(super) fn find(self, run: &Run) -> Option<&Operation> {
        self.candidates(run).nth(self.twins)
    }

    fn candidates(self, run: &Run) -> impl Iterator<Item = &Operation> {
        let same_instant = since(run, self.invoked).iter().take_while(move |one| one.invoked == self.invoked);
        same_instant
            .filter(move |one| one.client == self.client && (one.call.kind(), one.call.key()) == self.call)
    }
}

pub(super) enum NotFound {
    /// The client will send the request if the run continues.
    NotYet,
    /// With the reason, for a notice.
    Never(String),
}

pub(super) fn choose<'a>(
    run: &'a Run,
    choice: &Choice,
    current: Option<Identity>,
) -> Result<&'a Operation, NotFound> {
    let all = since(run, Time::ZERO);
    let latest_of = |client: ClientId| all.iter().rev().filter(move |one| one.client == client);
    let found = match choice {
        Choice::Latest(client) => {
            latest_of(*client).find(|one| one.returned.is_some()).or_else(|| latest_of(*client).next())
        }
        Choice::Sent(client) => latest_of(*client).next(),
        Choice::Operation(op) => all.get(op.index()),

        Choice::Linked(number) => return linked(all, number),
        Choice::Next => return next(run, current),
    };
    found.ok_or_else(|| NotFound::Never(texts::NO_REQUEST.to_owned()))
}

/// The operations that were called at this time or later.
fn since(run: &Run, from: Time) -> &[Operation] {
    let all = &run.session.cluster().history().operations;
    &all[all.partition_point(|one| one.invoked < from)..]
}

fn linked<'a>(all: &'a [Operation], number: &str) -> Result<&'a Operation, NotFound> {
    number.parse().ok().and_then(|index: usize| all.get(index)).ok_or_else(|| {
        let quoted: String = number.chars().take(QUOTED).collect();
        NotFound::Never(match all.len() {
            0 => texts::link_without_operations(quoted),
            count => texts::link_with_unknown_operation(quoted, count - 1),
        })
    })
}

/// The same client's next request. If that client has stopped sending, it is the next request of any client.
fn next(run: &Run, current: Option<Identity>) -> Result<&Operation, NotFound> {
    let none = || NotFound::Never(texts::NO_LATER_REQUEST.to_owned());
    let current = current.ok_or_else(none)?;
    let followed = current.find(run);
    let is_later = |one: &&Operation| match followed {
        Some(followed) => one.id.0 > followed.id.0 && (one.query.is_none() || one.query != followed.query),
        None => one.invoked > current.invoked,
    };
    let later = || since(run, current.invoked).iter().filter(is_later);
    match later().find(|one| one.client == current.client) {
        Some(own) => Ok(own),
        None if will_send(run, current.client) => Err(NotFound::NotYet),
        None => later().next().ok_or_else(|| {
            let mut clients = (0..).map(ClientId).take(run.names.clients.len());
            if clients.any(|client| will_send(run, client)) { NotFound::NotYet } else { none() }
        }),
    }
}

fn will_send(run: &Run, client: ClientId) -> bool {
    let (scenario, now) = (run.session.scenario(), run.session.now());
    let mut pace = scenario.clients.get(client.index()).map_or(Pace::Silent, |one| one.pace);
    for step in &scenario.script {
        let is_ahead = step.at > now;
        match &step.action {
            StepAction::Do(Action::SetPace(of, new)) if *of == client && !is_ahead => pace = *new,
            StepAction::Do(Action::SetPace(of, new)) if *of == client && !new.sends_nothing() => return true,
            StepAction::Do(Action::Operate(of, _) | Action::Ask(of, _)) if *of == client && is_ahead => {
                return true;
            }
            _ => {}
        }
    }
    !pace.sends_nothing()
}
