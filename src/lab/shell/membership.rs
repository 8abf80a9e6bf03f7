//! Adds and removes nodes and clients in both runs of a comparison.

use netsplit_sim::ids::Endpoint;

use super::Lab;
use crate::compare::trade::Source;
use crate::design::membership::{BUTTON, Newcomer, Place, Plan, plan_addition, plan_removal};
use crate::state::page::effect::Effect;
use crate::state::run::side::Side;

impl Lab {
    /// The plan that the user should read first.
    pub fn addition(&self, newcomer: Newcomer, place: &Place) -> Plan {
        self.most_drastic(&|side| plan_addition(&self.workspace, side, newcomer, place))
    }

    /// The endpoint is on the map of `side`.
    pub fn removal(&self, side: Side, endpoint: Endpoint) -> Plan {
        let plan = |each| match self.run(each).names.find(self.run(side).names.endpoint(endpoint)) {
            Some(same) => plan_removal(&self.workspace, each, same),
            None => plan_removal(&self.workspace, side, endpoint),
        };
        self.most_drastic(&plan)
    }

    fn most_drastic(&self, plan: &dyn Fn(Side) -> Plan) -> Plan {
        let plans = self.workspace.runs.sides().iter().map(|side| plan(*side));
        plans.max_by_key(|plan| (plan.is_refused(), plan.replays())).expect("there is a run")
    }

    pub fn add(&mut self, side: Side, newcomer: Newcomer, place: &Place) {
        self.design.add_bar.close(&mut self.workspace.out);
        self.apply_plan(side, plan_addition(&self.workspace, side, newcomer, place));
    }

    /// It takes a name, because the runs may number their nodes differently.
    pub fn remove(&mut self, side: Side, name: &str) {
        self.maps[side].dismiss_menu(&mut self.workspace.clock);
        if let Some(endpoint) = self.run(side).names.find(name) {
            self.workspace.runs[side].select(None);
            // The focus would disappear with the menu.
            self.workspace.out.push(Effect::Show(BUTTON));
            self.apply_plan(side, plan_removal(&self.workspace, side, endpoint));
        }
    }

    /// A plan that replays the run changes its design. Any other one is an event, so it opens no table.
    fn apply_plan(&mut self, side: Side, plan: Plan) {
        let mut plan = Some(plan);
        self.change_design(Source::Other, false, &mut |lab| {
            plan.take()
                .into_iter()
                .for_each(|plan| plan.apply(&mut lab.design.sharding, &mut lab.workspace, side));
        });
    }
}
