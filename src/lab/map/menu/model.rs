//! A menu as plain data: facts, actions and settings.

use netsplit_gradebook::assignment::Permission;
use netsplit_scenario::model::Lock;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{EventId, NodeId, SiteId};

use crate::design::setup::controls::Control;
use crate::state::workspace::locks::lock_of;

#[derive(Clone, Debug, PartialEq)]
pub struct Item {
    pub name: &'static str,
    pub text: String,
    pub hint: String,
    pub command: Command,
    /// Whether the map's menu hides this item until the user clicks “More”.
    pub is_under_more: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Command {
    One(Action),
    OneOf(Vec<(String, Action)>),
    /// All of these, undone together.
    All(Vec<Action>),
    Inspect(NodeId),
    GoInside(SiteId),
    /// Moves the playhead to just after this event.
    GoTo(EventId),
}

impl Command {
    pub fn lock(&self) -> Option<Lock> {
        match self {
            Self::One(action) => Some(lock_of(action)),
            Self::OneOf(choices) => choices.first().map(|(_, action)| lock_of(action)),
            Self::All(actions) => actions.first().map(lock_of),
            Self::Inspect(_) | Self::GoInside(_) => None,
            Self::GoTo(_) => Some(Lock::Time),
        }
    }
}

impl From<Action> for Command {
    fn from(action: Action) -> Self {
        Self::One(action)
    }
}

impl Item {
    pub(crate) fn new(
        name: &'static str,
        text: impl Into<String>,
        hint: impl Into<String>,
        command: impl Into<Command>,
    ) -> Self {
        Self { name, text: text.into(), hint: hint.into(), command: command.into(), is_under_more: false }
    }
}

/// The state of a target, and the actions that it offers.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Menu {
    pub title: String,
    /// The stable name of a group, such as `clock`.
    pub name: &'static str,
    /// A short state to show beside the heading; may be empty.
    pub now: String,
    pub facts: Vec<(String, String)>,
    /// How many of the facts are shown above the items.
    pub leading_facts: usize,
    pub items: Vec<Item>,
    pub fields: Vec<Control>,
    /// The permission that an assignment has to give for the fields.
    pub needs: Option<Permission>,
    /// Collapsed groups of rarely used actions.
    pub groups: Vec<Self>,
}

impl Menu {
    pub fn new(title: impl Into<String>) -> Self {
        Self { title: title.into(), ..Self::default() }
    }

    pub fn fact(&mut self, name: &str, value: impl Into<String>) {
        self.facts.push((name.to_owned(), value.into()));
    }

    /// Adds an item, unless there is nothing to choose from.
    pub fn item(
        &mut self,
        name: &'static str,
        text: impl Into<String>,
        hint: impl Into<String>,
        command: impl Into<Command>,
    ) {
        let item = Item::new(name, text, hint, command);
        if !matches!(&item.command, Command::OneOf(none) if none.is_empty()) {
            self.items.push(item);
        }
    }

    /// The states of the groups, such as `Slowdown: 10 ×`. They are shown beside “More”, which hides the groups.
    pub fn in_effect(&self) -> String {
        let groups = self.groups.iter().filter(|group| !group.now.is_empty());
        groups.map(|group| format!("{}: {}", group.title, group.now)).collect::<Vec<_>>().join("; ")
    }

    pub(crate) fn group(&mut self, name: &'static str, title: &str, fields: Vec<Control>) -> &mut Self {
        self.groups.push(Self { name, fields, ..Self::new(title) });
        let last = self.groups.len() - 1;
        &mut self.groups[last]
    }
}
