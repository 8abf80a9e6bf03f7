//! Changing the cluster.

pub mod load;
pub mod membership;
pub mod setup;
pub mod sharding;

use load::LoadControls;
use membership::AddBar;
use setup::Setup;
use setup::headline::Headline;
use sharding::actions::Sharding;

#[derive(Default)]
pub struct Design {
    pub setup: Setup,
    pub headline: Headline,
    pub sharding: Sharding,
    pub load_controls: LoadControls,
    pub add_bar: AddBar,
}
