//! The fault search, histories and validation.

pub mod fault_search;
pub mod history_check;
pub mod validation;

use fault_search::FaultSearch;
use history_check::History;
use validation::evidence::Evidence;
use validation::real_systems::RealSystems;

#[derive(Default)]
pub struct Check {
    pub fault_search: FaultSearch,
    pub history: History,
    pub evidence: Evidence,
    pub real_systems: RealSystems,
}
