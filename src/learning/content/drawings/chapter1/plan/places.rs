//! The positions in the picture. The shops are side by side, or on a phone one below the other.

use super::{ROW, ROWS};
use crate::drawings::props::shop::place_of;
use crate::theatre::shape::{At, Curve, at};

#[derive(Clone, Copy)]
pub(super) struct Places {
    pub(super) is_wide: bool,
    pub(super) shops: usize,
}

/// In a shop's own lengths.
pub(super) fn in_window(seat: usize) -> At {
    place_of(seat as u32, ROWS * ROW)
}

impl Places {
    pub(super) fn shop(self, shop: usize) -> At {
        let share = (shop as f64 + 0.5) / self.shops as f64;
        let size = (3.0 / self.shops as f64).min(1.0);
        if self.is_wide {
            at(24.0 + 1232.0 * share, 156.0, 2.05 * size)
        } else {
            at(112.0, 6.0 + 414.0 * share, 1.2 * size)
        }
    }

    pub(super) fn seat(self, shop: usize, seat: usize) -> (f64, f64) {
        self.shop(shop).point(in_window(seat).x, in_window(seat).y)
    }

    pub(super) fn person(self, shop: usize) -> At {
        let At { x, y, .. } = self.shop(shop);
        if self.is_wide { at(x - 54.0, 340.0, 1.15) } else { at(318.0, y - 20.0, 0.72) }
    }

    pub(super) fn ticket(self, shop: usize) -> At {
        let At { x, y, .. } = self.shop(shop);
        if self.is_wide { at(x + 54.0, 346.0, 1.1) } else { at(318.0, y + 34.0, 0.85) }
    }

    pub(super) fn meter(self) -> (f64, f64) {
        if self.is_wide { (640.0, 460.0) } else { (195.0, 445.0) }
    }

    /// A cable between shops that aren't neighbours goes around those in between.
    pub(super) fn cable(self, a: usize, b: usize) -> Curve {
        let ((from, to), pull) = match (self.is_wide, a.abs_diff(b) == 1) {
            (true, true) => (((56.0, -36.0), (-56.0, -36.0)), (0.0, 56.0)),
            (true, false) => (((24.0, -48.0), (-24.0, -48.0)), (0.0, -66.0)),
            (false, true) => (((-56.0, 20.0), (-56.0, -36.0)), (-32.0, 0.0)),
            (false, false) => (((-56.0, -36.0), (-56.0, 20.0)), (-66.0, 0.0)),
        };
        let (from, to) = (self.shop(a.min(b)).point(from.0, from.1), self.shop(a.max(b)).point(to.0, to.1));
        Curve { from, pull: (from.0.midpoint(to.0) + pull.0, from.1.midpoint(to.1) + pull.1), to }
    }
}
