//! A protocol's description of itself: its name, messages, commands and parameters.

use super::{Choice, Command, Commands, Described, Kind, Message, Parameter, Protocol, Range, Settings};

/// The part of an [`About`] that doesn't follow from the protocol's types.
#[derive(Clone, Copy, Debug)]
pub struct Name {
    pub id: &'static str,
    pub title: &'static str,
    pub summary: &'static str,
    pub paper: &'static str,
}

#[derive(Clone, Debug, PartialEq)]
pub struct About {
    /// In scenarios and links, such as `primary-backup`.
    pub id: &'static str,
    pub title: &'static str,
    /// For newcomers.
    pub summary: &'static str,
    /// The publication that the protocol follows.
    pub paper: &'static str,
    /// In the order of [`super::Configuration::values`].
    pub parameters: Vec<Parameter>,
    /// The trace refers to these three by position.
    pub messages: Vec<Kind>,
    pub timers: Vec<Kind>,
    pub notes: Vec<Kind>,
    pub commands: Vec<Command>,
    /// See [`super::Abilities::transactions`].
    pub transactions: bool,
}

impl About {
    pub fn of<P: Protocol>() -> Self {
        Self {
            parameters: P::Settings::parameters(),
            messages: <P::Message as Message>::Kind::KINDS.to_vec(),
            timers: P::Timer::KINDS.to_vec(),
            notes: P::Note::KINDS.to_vec(),
            commands: P::Command::ALL.to_vec(),
            transactions: const { P::ABILITIES.transactions },
            ..Self::named(P::NAME)
        }
    }

    /// A description with nothing but the name.
    pub fn named(Name { id, title, summary, paper }: Name) -> Self {
        let (parameters, messages, timers, notes, commands) = Default::default();
        Self { id, title, summary, paper, parameters, messages, timers, notes, commands, transactions: false }
    }

    /// The deliberate flaw that these parameter values switch on.
    pub fn flaw(&self, values: &[u64]) -> Option<Choice> {
        let (parameter, &value) = self.parameters.iter().zip(values).find(|(one, _)| one.is_flaw())?;
        let Range::Choice { of, default } = &parameter.range else { return None };
        of.get(value as usize).copied().filter(|_| value != *default)
    }
}
