//! What another design would do.

pub mod all_modes;
pub mod pin;
pub mod side_by_side;
pub mod sweep;
pub mod trade;

use all_modes::AllModes;
use pin::Pin;
use side_by_side::titles::Titles;
use sweep::ParameterSweep;
use trade::Trade;

#[derive(Default)]
pub struct Compare {
    pub trade: Trade,
    pub pin: Pin,
    pub(crate) titles: Titles,
    pub all_modes: AllModes,
    pub sweep: ParameterSweep,
}

impl Compare {
    pub(crate) fn new(cores: u8) -> Self {
        Self { trade: Trade::new(cores), ..Self::default() }
    }
}
