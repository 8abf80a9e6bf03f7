//! Converts a history's calls, values and outcomes to the actions and states of the search.

use netsplit_sim::ids::Value;

use crate::history::observation::{Call, Observations, Outcome};
use crate::linearizability::search::Search;
use crate::linearizability::specification::{Action, State, Text};

pub(crate) fn feed_return(
    search: &mut Search,
    number: u32,
    outcome: Outcome,
    observations: &Observations,
    encoding: Encoding,
) {
    match outcome {
        Outcome::Read(value) => search.saw(number, encoding.state(observations, value)),
        Outcome::Values(id) => search.saw_set(number, observations.values_of(id)),
        Outcome::Done => search.happened(number),
        Outcome::NotSwapped => search.failed(number),
        Outcome::Refused => search.had_no_effect(number),
        Outcome::Unknown | Outcome::Pending => search.gave_up(number),
    }
}

/// How a key's values are represented as states of the search.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Encoding {
    /// Each value is its own state.
    #[default]
    Values,
    Numbers,
    Texts,
}

impl Encoding {
    /// The key's encoding after this call, given that it was `self` before.
    pub(crate) fn with(self, call: Call) -> Self {
        match (self, call) {
            (_, Call::Append(_)) => Self::Texts,
            (Self::Values, Call::Add(_)) => Self::Numbers,
            _ => self,
        }
    }

    /// The state that represents a value. A text is represented by its hash.
    pub(crate) fn state(self, observations: &Observations, value: Option<Value>) -> State {
        match (self, value) {
            (Self::Values, _) => State::exact(value),
            (Self::Texts, _) => Text::new(observations.text(value)).state(),
            (Self::Numbers, None) => State::default(),
            (Self::Numbers, Some(value)) => match observations.number(value) {
                Some(number) => State::number(number),
                None => State::no_number(value),
            },
        }
    }

    pub(crate) fn action(self, observations: &Observations, call: Call) -> Action {
        let state = |value| self.state(observations, value);
        match call {
            Call::Read => Action::Read,
            Call::Write(value) => Action::Write(state(value)),
            Call::Cas { from, to } => Action::Cas { from: state(from), to: state(to) },
            Call::Append(value) => Action::Append(Text::new(observations.text(value))),
            Call::Add(amount) => Action::Add(amount),
            Call::Insert(element) => Action::Insert(element),
            Call::Remove(element) => Action::Remove(element),
        }
    }
}
