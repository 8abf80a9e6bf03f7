//! A protocol's settings as a struct, in which each setting's name, range, default and help are declared once.

use std::ops::RangeInclusive;

use super::{Choice, Parameter, Range};
use crate::layout::Layout;
use crate::regions::Regions;
use crate::time::Span;

/// The settings of any protocol, in the form in which scenarios, controls and sweeps change them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Configuration {
    /// One for each [`Parameter`]: a count, nanoseconds, or the position of a choice.
    pub values: Vec<u64>,
    /// The regions of the group's nodes. With shards, the layout has them instead.
    pub regions: Regions,
    /// `None` unless the data is sharded.
    pub layout: Option<Box<Layout>>,
}

impl<T: Into<Vec<u64>>> From<T> for Configuration {
    fn from(values: T) -> Self {
        Self { values: values.into(), ..Self::default() }
    }
}

/// [`settings!`](crate::settings!) implements it.
pub trait Settings: Clone + 'static {
    fn parameters() -> Vec<Parameter>;

    /// A value that the configuration lacks counts as 0.
    fn read(configuration: &Configuration) -> Self;

    fn values(&self) -> Vec<u64>;

    /// The defaults in a cluster of this size.
    fn defaults(nodes: u16) -> Self {
        let values = Self::parameters().into_iter().map(|parameter| parameter.range.default_value(nodes));
        Self::read(&values.collect::<Vec<_>>().into())
    }
}

impl Settings for () {
    fn parameters() -> Vec<Parameter> {
        Vec::new()
    }

    fn read(_configuration: &Configuration) {}

    fn values(&self) -> Vec<u64> {
        Vec::new()
    }
}

/// The type of a setting.
pub trait SettingValue: Copy {
    fn from_value(value: u64) -> Self;

    fn value(self) -> u64;
}

/// An enum of a setting's choices. [`choices!`](crate::choices!) implements it.
pub trait Choices: SettingValue {
    const CHOICES: &'static [Choice];
}

macro_rules! setting_values {
    ($($type:ty: $from:expr, $to:expr;)+) => {
        $(impl SettingValue for $type {
            fn from_value(value: u64) -> Self {
                $from(value)
            }

            fn value(self) -> u64 {
                $to(self)
            }
        })+
    };
}

setting_values! {
    u64: u64::from, u64::from;
    u16: |value| u16::try_from(value).unwrap_or(u16::MAX), u64::from;
    bool: |value| value != 0, u64::from;
    Span: Span, |Span(ns)| ns;
}

/// The title, the range and the default of a setting of type `T`.
pub struct Setting<T> {
    parameter: Parameter,
    value: std::marker::PhantomData<T>,
}

impl<T> Setting<T> {
    fn new(title: &'static str, range: Range) -> Self {
        let parameter = Parameter { id: "", title, symbol: None, summary: "", range };
        Self { parameter, value: std::marker::PhantomData }
    }

    /// Gives it a symbol for formulas.
    #[must_use]
    pub fn called(mut self, symbol: &'static str) -> Self {
        self.parameter.symbol = Some(symbol);
        self
    }

    pub fn parameter(self, id: &'static str, summary: &'static str) -> Parameter {
        Parameter { id, summary, ..self.parameter }
    }
}

pub const fn ms(milliseconds: u64) -> Span {
    Span::from_ms(milliseconds)
}

pub const fn seconds(seconds: u64) -> Span {
    Span::from_s(seconds)
}

pub fn time(title: &'static str, range: RangeInclusive<Span>, default: Span) -> Setting<Span> {
    Setting::new(title, Range::Time { least: *range.start(), most: *range.end(), default })
}

pub fn count(title: &'static str, range: RangeInclusive<u64>, default: u64) -> Setting<u64> {
    Setting::new(title, Range::Count { least: *range.start(), most: *range.end(), default })
}

/// A number of replicas, from `least` up to the number of nodes.
pub fn replicas(title: &'static str, least: u16, default: u16) -> Setting<u16> {
    Setting::new(title, Range::Replicas { least: least.into(), spare: 0, default: default.into() })
}

/// Like [`replicas`], but it leaves out one node, such as the primary.
pub fn other_replicas(title: &'static str, least: u16, default: u16) -> Setting<u16> {
    Setting::new(title, Range::Replicas { least: least.into(), spare: 1, default: default.into() })
}

pub fn choice<T: Choices>(title: &'static str, default: T) -> Setting<T> {
    Setting::new(title, Range::Choice { of: T::CHOICES, default: default.value() })
}

/// The choices `off` and `on`.
pub fn switch(title: &'static str, default: bool) -> Setting<bool> {
    const OFF_ON: &[Choice] = &[Choice { id: "off", title: "off" }, Choice { id: "on", title: "on" }];
    Setting::new(title, Range::Choice { of: OFF_ON, default: default.into() })
}

/// Declares a struct of settings. A field's name is the setting's id in scenarios, and its doc comment is the help that users
/// read. The functions of [this module](crate::protocol::settings) give its title, range and default. Stored links have the ids, so
/// a field's name can't change. A last line `..Flaw` adds the field `flaw`, which switches on a deliberate flaw.
///
/// ```
/// use netsplit_sim::protocol::Settings as _;
/// use netsplit_sim::time::Span;
///
/// netsplit_sim::settings! {
///     struct Settings {
///         /// How long a follower waits for its leader.
///         timeout: Span = time("Election timeout", ms(1)..=seconds(60), ms(150)),
///         /// Before it starts a new term, a node asks whether it could win.
///         prevote: bool = switch("Pre-vote", true),
///     }
/// }
/// assert_eq!(Settings::defaults(3), Settings { timeout: Span::from_ms(150), prevote: true });
/// assert_eq!(Settings::parameters()[1].id, "prevote");
/// ```
#[macro_export]
macro_rules! settings {
    ($(#[$meta:meta])* $visibility:vis struct $type:ident {
        $($(#[doc = $help:literal])+ $field:ident: $value:ty = $setting:expr,)*
        $(..$flaw:ty)?
    }) => {
        $(#[$meta])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        #[allow(clippy::doc_markdown, clippy::struct_excessive_bools)]
        $visibility struct $type {
            $($(#[doc = $help])+ $visibility $field: $value,)*
            $($visibility flaw: $flaw,)?
        }

        impl $crate::protocol::Settings for $type {
            fn parameters() -> Vec<$crate::protocol::Parameter> {
                #[allow(unused_imports)]
                use $crate::protocol::settings::{choice, count, ms, other_replicas, replicas, seconds, switch, time};
                vec![
                    $($crate::protocol::settings::Setting::<$value>::parameter(
                        $setting,
                        stringify!($field),
                        const { concat!($($help),+).trim_ascii_start() },
                    ),)*
                    $($crate::protocol::Parameter::flaw(<$flaw as $crate::protocol::settings::Choices>::CHOICES),)?
                ]
            }

            fn read(configuration: &$crate::protocol::Configuration) -> Self {
                use $crate::protocol::settings::SettingValue;
                let mut values = configuration.values.iter().copied();
                Self {
                    $($field: SettingValue::from_value(values.next().unwrap_or(0)),)*
                    $(flaw: <$flaw>::from_value(values.next().unwrap_or(0)),)?
                }
            }

            fn values(&self) -> Vec<u64> {
                use $crate::protocol::settings::SettingValue;
                vec![$(self.$field.value(),)* $(<$flaw>::value(self.flaw),)?]
            }
        }
    };
}

/// Declares an enum for [`choice`]. Each variant has its id in scenarios, and its title.
///
/// ```
/// netsplit_sim::choices! {
///     enum Routing {
///         Redirect = "redirect" | "redirect the client",
///         Forward = "forward" | "forward the request",
///     }
/// }
/// ```
#[macro_export]
macro_rules! choices {
    ($(#[$meta:meta])* $visibility:vis enum $type:ident {
        $($(#[$inner:meta])* $variant:ident = $id:literal | $title:literal),+ $(,)?
    }) => {
        $(#[$meta])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        $visibility enum $type {
            $($(#[$inner])* $variant),+
        }

        impl $crate::protocol::settings::SettingValue for $type {
            fn from_value(value: u64) -> Self {
                const ALL: &[$type] = &[$($type::$variant),+];
                *ALL.get(value as usize).unwrap_or(&ALL[0])
            }

            fn value(self) -> u64 {
                self as u64
            }
        }

        impl $crate::protocol::settings::Choices for $type {
            const CHOICES: &'static [$crate::protocol::Choice] =
                &[$($crate::protocol::Choice { id: $id, title: $title }),+];
        }
    };
}
