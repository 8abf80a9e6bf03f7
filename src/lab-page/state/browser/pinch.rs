//! Two-finger gestures on the map: pinch to zoom, and move both fingers to pan.

use std::collections::BTreeMap;

use netsplit_lab::state::geometry::Point;

/// The zoom factor of one click or one notch of the wheel.
pub(crate) const ZOOM: f64 = 1.25;

pub(crate) enum Moved {
    Pointer(Point),
    /// Pan first, then zoom around the middle of the fingers.
    Fingers {
        push: Point,
        around: Point,
        closer: f64,
    },
}

#[derive(Default)]
pub(crate) struct Pinch {
    fingers: BTreeMap<i32, Point>,
    /// Stays true until all fingers have left, so that none of them drags or cuts.
    pinching: bool,
}

impl Pinch {
    /// Returns how many fingers are down. A second finger cancels the first one's gesture.
    pub(crate) fn down(&mut self, finger: i32, at: Point) -> usize {
        self.fingers.insert(finger, at);
        self.pinching |= self.fingers.len() > 1;
        self.fingers.len()
    }

    pub(crate) fn moved(&mut self, pointer: i32, at: Point) -> Option<Moved> {
        if !self.pinching {
            return self.leads(pointer).then_some(Moved::Pointer(at));
        }
        let before = self.spread()?;
        if let Some(known) = self.fingers.get_mut(&pointer) {
            *known = at;
        }
        let after = self.spread()?;
        let push = Point::new(after.0.x - before.0.x, after.0.y - before.0.y);
        let closer = if before.1 > 1.0 && after.1 > 1.0 { after.1 / before.1 } else { 1.0 };
        Some(Moved::Fingers { push, around: after.0, closer })
    }

    /// Returns whether it counts as a release. After a pinch it does not.
    pub(crate) fn up(&mut self, pointer: i32) -> bool {
        let counts = !self.pinching && self.leads(pointer);
        self.fingers.remove(&pointer);
        self.pinching &= !self.fingers.is_empty();
        counts
    }

    /// Whether this pointer controls the gesture. Another one may be on a button at the same time.
    fn leads(&self, pointer: i32) -> bool {
        self.fingers.is_empty() || self.fingers.contains_key(&pointer)
    }

    /// The middle of the first two fingers, and their distance.
    fn spread(&self) -> Option<(Point, f64)> {
        let mut fingers = self.fingers.values();
        let (one, other) = (fingers.next()?, fingers.next()?);
        Some((one.lerp(*other, 0.5), one.distance(*other)))
    }
}
