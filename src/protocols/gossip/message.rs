//! The messages of anti-entropy and rumour mongering.

use netsplit_sim::ids::{Key, OpId, Value, Version};
use netsplit_sim::protocol::Label;

use super::data::{Object, Slot};
use crate::parts::crdt::dots::{Dot, Vector};

#[derive(Clone, Debug, Hash)]
pub enum Message {
    /// Push: the sender's version vector. A receiver that lacks updates replies with `Ask`.
    Offer(Vector),
    /// Pull: the sender's version vector. A receiver that has further updates replies with `News`.
    Ask(Vector),
    /// Push-pull: the sender's version vector. If the receiver's differs, it replies with `News`, and asks
    /// for any updates that it lacks.
    Compare(Vector),
    News(News),
    /// The sender's hot rumours, with the objects that they updated.
    Rumors {
        /// The dot and the slot of each update.
        rumors: Vec<(Dot, Slot)>,
        objects: Vec<(Slot, Object)>,
        /// Whether the sender wants rumours in return.
        ask: bool,
    },
    /// Pull: asks for the receiver's hot rumours.
    AskRumors,
    /// Feedback: for each rumour, whether its recipient already knew it.
    Heard(Vec<(Dot, bool)>),
}

/// The updates that the receiver lacks.
#[derive(Clone, Debug, Hash)]
pub struct News {
    /// The version vector that the receiver had sent.
    pub base: Vector,
    /// The sender's version vector. The receiver merges it only if its own vector still covers `base`.
    pub known: Vector,
    /// The objects with updates that `base` doesn't cover.
    pub objects: Vec<(Slot, Object)>,
    /// Whether the sender asks for updates in return.
    pub ask: bool,
}

impl Message {
    pub fn label(&self) -> Label {
        const HEADER: u32 = 24;
        let vector = |vector: &Vector| vector.len() as u32 * 14;
        let slots =
            |objects: &[(Slot, Object)]| objects.iter().map(|(_, object)| 5 + object.bytes()).sum::<u32>();
        let (kind, bytes, told): (u8, u32, &[(Slot, Object)]) = match self {
            Self::Offer(known) => (0, vector(known), &[]),
            Self::Ask(known) => (1, vector(known), &[]),
            Self::Compare(known) => (2, vector(known), &[]),
            Self::News(News { base, known, objects, .. }) => {
                (3, vector(base) + vector(known) + slots(objects), objects)
            }
            Self::Rumors { rumors, objects, .. } => (4, rumors.len() as u32 * 19 + slots(objects), objects),
            Self::AskRumors => (5, 0, &[]),
            Self::Heard(knew) => (6, knew.len() as u32 * 15, &[]),
        };
        let newest = newest(told);
        let version = newest.map(|(key, version, _)| (key, version));
        Label { kind, bytes: HEADER + bytes, op: newest.map(|(_, _, op)| op), version }
    }

    /// Replaces every value, for a Byzantine node.
    pub fn forge(&mut self, value: Value) {
        if let Self::News(News { objects, .. }) | Self::Rumors { objects, .. } = self {
            for (_, object) in objects {
                object.forge(value);
            }
        }
    }
}

fn newest(objects: &[(Slot, Object)]) -> Option<(Key, Version, OpId)> {
    let last = |(slot, object): &(Slot, Object)| {
        let cell = object.newest()?;
        Some((slot.key, cell.version, cell.op))
    };
    objects.iter().filter_map(last).max_by_key(|&(_, version, _)| version)
}
