//! Declares each setting of a scenario once, with its name, texts, range and storage location.
//!
//! Code that handles all settings is a [`Visitor`] of these declarations: the file reader and writer, validation, the
//! lab's controls, and the parameters of a sweep.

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
    /// The name of a time includes its unit. In a file, the table's name is not repeated.
    pub name: &'static str,
    /// A label; empty if no form shows it.
    pub title: &'static str,
    pub help: &'static str,
    /// `share` for 0 to 1, empty for a plain number.
    pub unit: &'static str,
    /// Shown after a 0 instead of the unit, where 0 has a special meaning.
    pub zero: &'static str,
    pub least: f64,
    pub most: f64,
    /// The step of its slider.
    pub step: f64,
    /// Where the slider ends; larger numbers are typed. Without a range there is no slider.
    pub reach: f64,
    /// Whether the field is required. If not, it defaults to its minimum.
    pub needed: bool,
}

/// Unit, least, most, and a slider's step and end.
pub type Scale = (&'static str, f64, f64, f64, f64);

impl Setting {
    /// A number that has a control in the lab.
    pub const fn new(name: &'static str, title: &'static str, help: &'static str, scale: Scale) -> Self {
        let (unit, least, most, step, reach) = scale;
        Self { name, title, help, unit, zero: unit, least, most, step, reach, needed: false }
    }

    /// A number that appears only in files.
    const fn plain(name: &'static str, (unit, least, most): (&'static str, f64, f64)) -> Self {
        Self::new(name, "", "", (unit, least, most, 1.0, least))
    }

    /// A choice, or a yes or no.
    const fn choice(name: &'static str, title: &'static str, help: &'static str) -> Self {
        Self::new(name, title, help, ("", 0.0, 0.0, 0.0, 0.0))
    }

    /// Sets the meaning of 0.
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

/// Visits every setting of a value.
pub trait Visitor {
    /// Returns whether the user has just entered the number, so that dependent settings can adapt.
    fn number(&mut self, setting: &Setting, place: &mut dyn Number) -> bool;

    /// The words are for no and for yes.
    fn truth(&mut self, _setting: &Setting, _words: [&'static str; 2], _place: &mut bool) {}

    /// In a file, a choice within a table is that table's `kind`. Returns `false` if the choice is unknown.
    fn choice(&mut self, _setting: &Setting, _of: Choices<'_>, _chosen: &mut usize) -> bool {
        true
    }

    /// Visits settings that have their own table in a file. Returns whether they were visited.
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

/// A kind's id, title and initial value.
type Kind<K> = (&'static str, &'static str, K);

/// Visits a choice of kind. Switching to another kind resets to that kind's initial value. `false` if the kind is
/// unknown.
fn kind<K: Copy>(each: &mut dyn Visitor, setting: &Setting, kinds: &[Kind<K>], place: &mut K) -> bool {
    choose(each, setting, kinds, variant(kinds, place), place)
}

/// The index of the first kind with this value's variant.
fn variant<K>(kinds: &[Kind<K>], value: &K) -> usize {
    let same = |(.., begins): &Kind<K>| std::mem::discriminant(begins) == std::mem::discriminant(value);
    kinds.iter().position(same).unwrap_or_default()
}

/// Like [`kind`], given the index of the current kind.
fn choose<K: Copy>(
    each: &mut dyn Visitor,
    setting: &Setting,
    kinds: &[Kind<K>],
    old: usize,
    place: &mut K,
) -> bool {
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
