//! A node of a sharded cluster as a tile: its name, its health, its replicas and its load.
//!
//! [`Content`] is everything that could be shown. [`Tile::new`] lays out as much of it as a [`Shape`] has room for, in pixels
//! from the tile's upper left corner. A smaller shape drops detail rather than shrinking its text.

mod chips;
mod forms;
mod holdings;
pub mod label;
mod note;
mod replica;
#[cfg(test)]
mod tests;
mod texts;

use netsplit_geometry::Rect;
use netsplit_sim::frame::Status;
use netsplit_sim::sharding::ControllerRole;

use crate::load::{HIGH, NodeLoad};
use crate::moves::NodeKeys;
use crate::names::Colour;
use label::Label;
pub use replica::{Highlight, Replica, Role, Surroundings};

/// From the most detailed to the least.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Form {
    /// A card with a header.
    Wide,
    /// Beside the ring: a disc in the node's colour, and its keys.
    Keys,
    /// The name, the chips and the load bar, one below the other.
    #[default]
    Full,
    /// The chips are beside the name.
    Short,
    /// Everything is on one line.
    Line,
    /// The name, the health and the load.
    Square,
    /// Only the colour of the health.
    Dot,
}

impl Form {
    /// The value of `data-tile`.
    pub fn id(self) -> &'static str {
        ["wide", "keys", "full", "short", "line", "square", "dot"][self as usize]
    }

    /// The heights that suit it, from the highest. A higher tile has larger chips.
    pub fn heights(self) -> &'static [f64] {
        match self {
            Self::Wide => &[164.0, 134.0, 106.0],
            Self::Keys => &[62.0, 44.0],
            Self::Full => &[128.0, 108.0, 90.0],
            Self::Short => &[74.0, 62.0],
            Self::Line => &[26.0],
            Self::Square => &[44.0],
            Self::Dot => &[12.0],
        }
    }

    /// The least of its [`Self::heights`].
    pub fn height(self) -> f64 {
        self.heights()[self.heights().len() - 1]
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Shape {
    pub form: Form,
    pub width: f64,
    pub height: f64,
}

impl Shape {
    pub fn new(form: Form, width: f64) -> Self {
        Self { form, width, height: form.height() }
    }

    /// From the highest to the lowest.
    pub fn all(form: Form, width: f64) -> impl Iterator<Item = Self> {
        form.heights().iter().map(move |&height| Self { form, width, height })
    }
}

/// The symbol for a node's health.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    Working,
    AtRisk,
    /// The node is running, but some of its work fails.
    Failing,
    Crashed,
    Paused,
    Unknown,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Content {
    /// Empty if the header of its city's card names it.
    pub name: String,
    pub status: Status,
    /// A selected tile lists the replicas that it would otherwise count.
    pub is_selected: bool,
    /// `None` if the reader shouldn't know it yet.
    pub mark: Option<Mark>,
    /// The node's state in a word or two, such as “crashed”. It is empty if the node is working.
    pub state: String,
    /// The node's role in the followed request, such as “forwards”.
    pub role_in_request: Option<&'static str>,
    pub is_standby: bool,
    pub controller: Option<ControllerRole>,
    pub replicas: Vec<Replica>,
    pub load: NodeLoad,
    /// Beside the ring, these take the place of the replicas.
    pub keys: Option<NodeKeys>,
    pub value: Option<ValueRoom>,
}

/// Asks for room for the value of one key, which the tile's owner draws.
#[derive(Clone, Debug, PartialEq)]
pub struct ValueRoom {
    /// The label of the key's shard.
    pub shard: String,
    /// The value's width divided by its height.
    pub aspect: f64,
}

impl Content {
    /// The parts of the node's description for screen readers that are about sharding.
    pub fn spoken(&self) -> Vec<String> {
        let mut parts = Vec::new();
        if let Some(keys) = &self.keys {
            parts.push(keys.label.clone());
        } else if !self.replicas.is_empty() {
            let replicas: Vec<String> = self.replicas.iter().map(Replica::spoken).collect();
            parts.push(texts::holds_shards(replicas.join(", ")));
        }
        parts.extend(self.is_standby.then(|| texts::SPOKEN_STANDBY.to_owned()));
        parts.extend(self.controller.map(|_| texts::SPOKEN_CONTROLLER.to_owned()));
        parts.extend(self.busy().map(|_| self.load.spoken()));
        parts
    }

    fn busy(&self) -> Option<f64> {
        self.load.busy.filter(|_| self.status == Status::Up && !self.is_standby)
    }

    /// Whether its load matters more than the details that a small tile has to give up for the bar's label.
    fn is_busy(&self) -> bool {
        self.busy().is_some_and(|busy| busy >= HIGH) || self.is_overloaded()
    }

    fn is_overloaded(&self) -> bool {
        self.busy().is_some() && self.load.is_at_limit()
    }

    /// A node gets no tick if it is overloaded, or if it can't serve one of its shards through no fault of its own.
    fn shown_mark(&self) -> Option<Mark> {
        let is_blocked = self.replicas.iter().any(|replica| !replica.obstacle.is_empty());
        match self.mark? {
            Mark::Working | Mark::AtRisk if is_blocked => Some(Mark::AtRisk),
            Mark::Working | Mark::AtRisk if self.is_overloaded() => None,
            Mark::Working if self.is_standby => None,
            mark => Some(mark),
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Tile {
    pub shape: Shape,
    pub status: Status,
    /// Whether it is on standby, joining or leaving.
    pub is_outside: bool,
    pub is_overloaded: bool,
    pub is_lit: bool,
    /// `None` unless the node is selected or has failed, because the controller rarely matters otherwise.
    pub controller: Option<ControllerRole>,
    /// The node's own colour, beside the ring.
    pub colour: Option<Colour>,
    /// The header or the disc behind the name.
    pub badge: Option<Rect>,
    pub labels: Vec<Label>,
    pub mark: Option<(Mark, Rect)>,
    pub chips: Vec<Chip>,
    pub flag: Option<Flag>,
    pub load_bar: Option<Rect>,
    pub load: NodeLoad,
    pub keys: Option<(NodeKeys, Rect)>,
    /// The area that is kept free for [`Content::value`].
    pub value: Option<Rect>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Chip {
    pub replica: Replica,
    pub area: Rect,
    pub letter: Label,
    /// Whether it is only a letter among words.
    pub is_bare: bool,
}

/// A word or two that is attached to the chips that it is about, such as “no leader”.
#[derive(Clone, Debug, PartialEq)]
pub struct Flag {
    pub label: Label,
    pub area: Rect,
    pub is_failure: bool,
    pub colour: Colour,
    /// Where it touches each of its chips, if they are above it.
    pub stems: Vec<(f64, f64)>,
}

impl Tile {
    pub fn new(shape: Shape, content: &Content) -> Self {
        let keys = content.keys.as_ref();
        let mut tile = Self {
            shape,
            status: content.status,
            is_outside: content.is_standby || keys.is_some_and(|keys| keys.is_in_transit),
            is_overloaded: content.is_overloaded(),
            is_lit: content.replicas.iter().any(|replica| replica.is_lit),
            controller: content
                .controller
                .filter(|_| shape.form != Form::Dot && (content.is_selected || content.status != Status::Up)),
            colour: keys.map(|keys| keys.colour),
            ..Self::default()
        };
        match shape.form {
            Form::Wide => tile.lay_out_wide(content),
            Form::Keys => tile.lay_out_keys(content),
            Form::Full => tile.lay_out_full(content),
            Form::Short => tile.lay_out_short(content),
            Form::Line => tile.lay_out_line(content),
            Form::Square => tile.lay_out_square(content),
            Form::Dot => {
                tile.value = content.value.as_ref().map(|_| Rect::new(0.0, 0.0, shape.width, shape.height));
            }
        }
        if tile.load_bar.is_some() {
            tile.load = content.load.clone();
        }
        tile
    }

    /// The chip at a point, measured from the tile's upper left corner.
    pub fn chip_at(&self, x: f64, y: f64) -> Option<&Chip> {
        self.chips.iter().find(|chip| chip.area.contains(x, y))
    }
}
