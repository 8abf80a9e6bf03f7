//! The assumptions that the user has chosen for a year, and their parts of a link.

use netsplit_sim::time::Span;

use crate::state::page::suffix::{self, Suffix};

/// The stops of the year's slider: the percentage of the time that each node is up, and the fraction.
pub const UPTIMES: [(&str, f64); 5] =
    [("90", 0.9), ("95", 0.95), ("99", 0.99), ("99.9", 0.999), ("99.99", 0.9999)];
pub const SITE_UPTIMES: [(&str, f64); 5] =
    [("90", 0.9), ("99", 0.99), ("99.9", 0.999), ("99.99", 0.9999), ("100", 1.0)];
/// Each with its name in a link.
pub const REPAIRS: [(&str, Span); 4] = [
    ("10min", Span::from_s(600)),
    ("1h", Span::from_s(3_600)),
    ("1d", Span::from_s(86_400)),
    ("7d", Span::from_s(7 * 86_400)),
];

/// The numbers are indices of [`UPTIMES`], [`SITE_UPTIMES`] and [`REPAIRS`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct YearChoice {
    pub uptime: usize,
    pub site_uptime: usize,
    pub repair: usize,
    /// The link of the previous design. `None` while the left column is one node.
    pub(crate) previous: Option<String>,
    /// The link of the design that was last shown. It becomes the previous one if another placement starts a new run.
    pub(crate) shown: Option<String>,
}

impl Default for YearChoice {
    fn default() -> Self {
        Self { uptime: 0, site_uptime: 2, repair: 2, previous: None, shown: None }
    }
}

fn position<T>(stops: &[(&str, T)], name: Option<&str>) -> Option<usize> {
    stops.iter().position(|(own, _)| Some(*own) == name)
}

impl YearChoice {
    /// Without an uptime for them, the sites of a link never fail.
    pub(crate) fn of_link(link: &Suffix) -> Option<Self> {
        let default = Self::default();
        Some(Self {
            uptime: position(&UPTIMES, Some(link.get(suffix::YEAR)?)).unwrap_or(default.uptime),
            site_uptime: position(&SITE_UPTIMES, link.get(suffix::SITE_UPTIME))
                .unwrap_or(SITE_UPTIMES.len() - 1),
            repair: position(&REPAIRS, link.get(suffix::REPAIR)).unwrap_or(default.repair),
            previous: link.get(suffix::PREVIOUS).map(str::to_owned),
            shown: None,
        })
    }

    pub(crate) fn add_to_link(&self, link: &mut Suffix) {
        link.add(suffix::YEAR, &UPTIMES[self.uptime].0);
        link.add(suffix::SITE_UPTIME, &SITE_UPTIMES[self.site_uptime].0);
        if self.repair != Self::default().repair {
            link.add(suffix::REPAIR, &REPAIRS[self.repair].0);
        }
        self.previous.iter().for_each(|code| link.add(suffix::PREVIOUS, code));
    }
}
