//! The messages of anti-entropy and rumour mongering.

use netsplit_sim::observe::caption::Caption;

use super::captions;
use super::data::{Object, Slot};
use crate::parts::crdt::dots::{Dot, Vector};
use crate::prelude::*;

kinds! {
    #[derive(Clone, Debug, Hash)]
    pub enum Message {
        // Push: a receiver that lacks updates replies with `Ask`.
        /// The sender summarises the updates that it has, so that the peer can request the ones it is missing.
        Offer(Vector),
        // Pull: a receiver that has further updates replies with `News`.
        /// The sender summarises the updates that it has, and requests the rest.
        Ask(Vector),
        // Push-pull: if the receiver's vector differs, it replies with `News`, and asks for any updates that it lacks.
        /// The sender summarises the updates that it has, so that both nodes can exchange the missing ones.
        Compare(Vector),
        /// The sender delivers the updates that the peer is missing.
        News(News),
        /// The sender spreads updates that may still be new to the peer.
        Rumors {
            /// The dot and the slot of each update.
            rumors: Vec<(Dot, Slot)>,
            /// The objects that they updated.
            objects: Vec<(Slot, Object)>,
            /// Whether the sender wants rumours in return.
            ask: bool,
        } = "Rumours",
        /// The sender requests the peer’s rumours.
        AskRumors = "Ask rumours",
        /// The sender says which of the rumours it already knew.
        Heard(Vec<(Dot, bool)>),
    }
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

impl protocol::Message for Message {
    type Kind = Self;

    fn label(&self) -> Label {
        const HEADER: u32 = 24;
        let vector = |vector: &Vector| vector.len() as u32 * 14;
        let slots =
            |objects: &[(Slot, Object)]| objects.iter().map(|(_, object)| 5 + object.bytes()).sum::<u32>();
        let (bytes, told): (u32, &[(Slot, Object)]) = match self {
            Self::Offer(known) | Self::Ask(known) | Self::Compare(known) => (vector(known), &[]),
            Self::News(News { base, known, objects, .. }) => {
                (vector(base) + vector(known) + slots(objects), objects)
            }
            Self::Rumors { rumors, objects, .. } => (rumors.len() as u32 * 19 + slots(objects), objects),
            Self::AskRumors => (0, &[]),
            Self::Heard(knew) => (knew.len() as u32 * 15, &[]),
        };
        let newest = newest(told);
        let version = newest.map(|(key, version, _)| (key, version));
        Label { op: newest.map(|(_, _, op)| op), version, ..Label::new(self, HEADER + bytes) }
    }

    fn forge(&mut self, value: Value) {
        if let Self::News(News { objects, .. }) | Self::Rumors { objects, .. } = self {
            for (_, object) in objects {
                object.forge(value);
            }
        }
    }

    fn carries(&self, each: &mut dyn FnMut(OpId)) {
        if let Self::News(News { objects, .. }) | Self::Rumors { objects, .. } = self {
            objects.iter().flat_map(|(_, object)| object.cells()).for_each(|cell| each(cell.op));
        }
    }

    fn caption(&self) -> Option<Caption> {
        captions::caption(self)
    }
}

fn newest(objects: &[(Slot, Object)]) -> Option<(Key, Version, OpId)> {
    let last = |(slot, object): &(Slot, Object)| {
        let cell = object.newest()?;
        Some((slot.key, cell.version, cell.op))
    };
    objects.iter().filter_map(last).max_by_key(|&(_, version, _)| version)
}
