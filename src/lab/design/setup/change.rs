//! Gives a number of the design a new value for the whole run, for the sentence, Settings and the pinned slider.
//!
//! A smaller cluster loses nodes, their faults and perhaps its mode. So repeated changes of one number all start from the
//! design before the first of them, as the values of a sweep do, and going back to a value gives the same cluster.

use netsplit_experiments::design;
use netsplit_experiments::replication_modes::ReplicationMode;
use netsplit_experiments::sweep_parameter::{SweepParameter, parameters_of, set_value_in_mode};
use netsplit_scenario::Scenario;

use super::controls::{Control, Field};
use super::settings::WRITE_SHARE;
use super::sharding::PREFIX;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

/// Gives one number of a design a value, in the mode that the user has chosen.
type Setter<'a> = &'a dyn Fn(&mut Scenario, Option<&'static ReplicationMode>, f64);

/// The run's design after a number has gone from `now` to `value`. The caller replays the run with it.
pub(super) fn changed(
    workspace: &mut Workspace,
    side: Side,
    now: f64,
    value: f64,
    set: Setter<'_>,
) -> Scenario {
    let (run, page) = (&mut workspace.runs[side], &workspace.page);
    let (current, chosen) = (run.session.scenario(), run.chosen_mode);
    let with = |old: &Scenario, value| {
        let mut new = old.clone();
        set(&mut new, chosen, value);
        if new.nodes.len() != old.nodes.len() || new.partitioning != old.partitioning {
            page.undo_side_effects(&mut new);
        }
        new
    };
    let origin =
        run.origin.take().filter(|origin| with(origin, now) == *current).unwrap_or_else(|| current.clone());
    let new = with(&origin, value);
    // The mode has to outlast a single node even if the user changes something else there.
    if new.group_size() < origin.group_size() {
        run.chosen_mode = design::mode_of(&origin, chosen).or(chosen);
    }
    run.origin = Some(origin);
    new
}

/// A new value for the parameter behind a control. This reaches every parameter's code, so the first screen mustn't use it.
pub(crate) struct NewValue {
    parameter: SweepParameter,
    value: f64,
}

impl NewValue {
    /// `value` is in the control's unit. `None` if the control has no parameter.
    pub(crate) fn of(scenario: &Scenario, control: &Control, value: f64) -> Option<Self> {
        let Field::Number { unit, .. } = control.field else { return None };
        if control.name == WRITE_SHARE {
            let parameter =
                parameters_of(scenario).into_iter().find(|parameter| parameter.id == "read_share")?;
            return (!value.is_nan()).then_some(Self { parameter, value: 1.0 - value / 100.0 });
        }
        let ids = [control.name.replace(PREFIX, "split."), format!("client_{}", control.name)];
        // The protocol's parameters come before the clients', as in Settings.
        let parameter = parameters_of(scenario).into_iter().find(|parameter| ids.contains(&parameter.id))?;
        (!value.is_nan())
            .then_some(Self { parameter, value: if unit == "%" { value / 100.0 } else { value } })
    }

    /// The run's design with this value. The caller replays the run with it.
    pub(crate) fn in_run(&self, workspace: &mut Workspace, side: Side) -> Scenario {
        changed(workspace, side, self.parameter.now, self.value, &|design, chosen, value| {
            // An earlier design may lack the parameter, and then it stays as it is.
            _ = set_value_in_mode(design, chosen, &self.parameter.id, value);
        })
    }

    /// Another design with this value, if it has the parameter.
    pub(crate) fn in_design(&self, design: &Scenario) -> Scenario {
        self.in_mode(design, None)
    }

    /// Like [`Self::in_design`], for a user who has `chosen` a mode.
    pub(crate) fn in_mode(&self, design: &Scenario, chosen: Option<&'static ReplicationMode>) -> Scenario {
        let mut design = design.clone();
        _ = set_value_in_mode(&mut design, chosen, &self.parameter.id, self.value);
        design
    }
}
