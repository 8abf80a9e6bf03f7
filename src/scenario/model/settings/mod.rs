//! The settings of a scenario, each declared once: its name, its texts, its range, and where its value is kept.
//!
//! Everything that is done with all settings goes through these declarations as a [`Visitor`]: reading and writing
//! texts, checks, the page's controls, the knobs of a sweep.

mod client;
mod link;
mod node;
mod texts;

use netsplit_sim::time::{Span, Time};

pub use client::{client, pace, workload};
pub(crate) use node::{coordinates, position};
pub use node::{node, site};

use crate::problem::texts as problems;

/// A setting without its value.
#[derive(Clone, Copy, Debug)]
pub struct Setting {
    /// With the unit of a time. In a text it stands without the table's name.
    pub name: &'static str,
    /// A label; empty if no form shows it.
    pub title: &'static str,
    pub help: &'static str,
    /// `share` for 0 to 1, empty for a plain number.
    pub unit: &'static str,
    /// Stands behind a 0 instead of the unit, where 0 is no amount.
    pub zero: &'static str,
    pub least: f64,
    pub most: f64,
    /// Of a slider.
    pub step: f64,
    /// Where the slider ends; larger numbers are typed. Without a range there is no slider.
    pub reach: f64,
    /// Whether the field is required. If not, it defaults to its minimum.
    pub needed: bool,
}

/// Unit, least, most, and a slider's step and end.
pub type Scale = (&'static str, f64, f64, f64, f64);

impl Setting {
    /// A number that forms show.
    pub const fn new(name: &'static str, title: &'static str, help: &'static str, scale: Scale) -> Self {
        let (unit, least, most, step, reach) = scale;
        Self { name, title, help, unit, zero: unit, least, most, step, reach, needed: false }
    }

    /// A number that only texts have.
    const fn plain(name: &'static str, (unit, least, most): (&'static str, f64, f64)) -> Self {
        Self::new(name, "", "", (unit, least, most, 1.0, least))
    }

    /// A choice, or a yes or no.
    const fn choice(name: &'static str, title: &'static str, help: &'static str) -> Self {
        Self::new(name, title, help, ("", 0.0, 0.0, 0.0, 0.0))
    }

    /// What 0 means.
    const fn zero(mut self, means: &'static str) -> Self {
        self.zero = means;
        self
    }

    /// Makes the field required.
    const fn needed(mut self) -> Self {
        self.needed = true;
        self
    }

    /// Its name in a table of the text.
    pub(crate) fn name_in(&self, table: &str) -> &'static str {
        let rest = self.name.strip_prefix(table).and_then(|rest| rest.strip_prefix('_'));
        rest.unwrap_or(self.name)
    }

    pub(crate) fn expected(&self, is_whole: bool) -> String {
        let (least, most) = (self.least, self.most);
        match self.unit {
            "ms" => problems::ms_between(least, most),
            _ if is_whole => problems::whole_between(least, most),
            _ => problems::number_between(least, most),
        }
    }

    /// NaN never is.
    pub(crate) fn allows(&self, number: f64) -> bool {
        self.least <= number && number <= self.most
    }
}

/// Does something with every setting of a thing.
pub trait Visitor {
    /// Returns whether a person has just entered it, so that others can follow.
    fn number(&mut self, setting: &Setting, place: &mut dyn Number) -> bool;

    /// The words are for no and for yes.
    fn truth(&mut self, _setting: &Setting, _words: [&'static str; 2], _place: &mut bool) {}

    /// `false` if the choice is unknown.
    fn choice(&mut self, _setting: &Setting, _of: Choices<'_>, _chosen: &mut usize) -> bool {
        true
    }

    /// Settings with a table of their own in texts. Returns whether they were visited.
    fn table(&mut self, name: &'static str, is_there: bool, inner: Inner<'_>) -> bool;
}

/// Ids and titles.
pub type Choices<'a> = &'a [(&'static str, &'static str)];
pub type Inner<'a> = &'a mut dyn FnMut(&mut dyn Visitor);

/// A number as it is stored. Times are in milliseconds.
pub trait Number {
    /// `None` if it is not given.
    fn get(&self) -> Option<f64>;
    /// Rounds to what can be stored.
    fn put(&mut self, number: f64);
    fn is_whole(&self) -> bool {
        false
    }
}

impl Number for f64 {
    fn get(&self) -> Option<f64> {
        Some(*self)
    }
    fn put(&mut self, number: f64) {
        *self = number;
    }
}

impl Number for Span {
    fn get(&self) -> Option<f64> {
        Some(self.as_ms())
    }
    fn put(&mut self, ms: f64) {
        *self = Self::from_ms_f64(ms);
    }
}

impl Number for Time {
    fn get(&self) -> Option<f64> {
        Some(self.as_ms())
    }
    fn put(&mut self, ms: f64) {
        *self = Self(Span::from_ms_f64(ms).0);
    }
}

macro_rules! whole {
    ($($kind:ty),*) => {$(
        impl Number for $kind {
            fn get(&self) -> Option<f64> {
                Some(*self as f64)
            }
            fn put(&mut self, number: f64) {
                *self = libm::round(number) as Self;
            }
            fn is_whole(&self) -> bool {
                true
            }
        }
    )*};
}

whole!(u8, u16, u32, u64, usize, i32);

impl<T: Number + Default> Number for Option<T> {
    fn get(&self) -> Option<f64> {
        self.as_ref()?.get()
    }
    fn put(&mut self, number: f64) {
        self.get_or_insert_default().put(number);
    }
    fn is_whole(&self) -> bool {
        T::default().is_whole()
    }
}

/// Its id, its title, and the values that it begins with.
type Kind<K> = (&'static str, &'static str, K);

/// Chooses a kind; another kind begins with its own values. `false` if the kind is unknown.
fn kind<K: Copy>(each: &mut dyn Visitor, setting: &Setting, kinds: &[Kind<K>], place: &mut K) -> bool {
    let same = |(.., begins): &Kind<K>| std::mem::discriminant(begins) == std::mem::discriminant(place);
    let old = kinds.iter().position(same).unwrap_or_default();
    let names: Vec<_> = kinds.iter().map(|(id, title, _)| (*id, *title)).collect();
    let mut chosen = old;
    let is_known = each.choice(setting, &names, &mut chosen);
    if let Some((.., begins)) = kinds.get(chosen)
        && chosen != old
    {
        *place = *begins;
    }
    is_known
}
