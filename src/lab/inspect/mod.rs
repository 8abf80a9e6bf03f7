//! The State and Timeline tabs.

pub mod charts;
pub mod views;

use crate::state::run::side::PerSide;
use charts::percentiles::Percentiles;
use views::Views;

#[derive(Default)]
pub struct Inspect {
    pub views: PerSide<Views>,
    pub percentiles: Percentiles,
}
