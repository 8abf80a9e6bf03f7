//! Suggests runs to compare with this one: a protocol parameter at the other end of its range, and a protocol with a stronger
//! or weaker guarantee. The suggestions are derived from the protocols' own descriptions.

use netsplit_experiments::replication_modes;
use netsplit_scenario::Scenario;
use netsplit_scenario::describe::consistency;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::{Consistency, Parameter, Range};
use netsplit_sim::time::Span;

use super::texts;
use crate::run::Run;
use crate::run::side::Side;
use crate::units;
use crate::workspace::Workspace;

const PARAMETERS: usize = 2;

#[derive(Clone, Debug, PartialEq)]
pub struct Preset {
    pub text: String,
    pub hint: String,
    scenario: Scenario,
}

/// Whether the presets are the headline's replication modes, as they are for runs with sites or shops.
pub(super) fn uses_modes(run: &Run) -> bool {
    run.has_sites() || run.has_shops()
}

pub(super) fn presets(run: &Run) -> Vec<Preset> {
    without_flaw(run).into_iter().chain(other_settings(run)).collect()
}

fn without_flaw(run: &Run) -> Option<Preset> {
    let flaw = run.session.flaw_so_far()?;
    let mut scenario = run.session.scenario().clone();
    scenario.remove_flaws();
    Some(Preset {
        text: texts::WITHOUT_FLAW.to_owned(),
        hint: texts::without_flaw_hint(flaw.title),
        scenario,
    })
}

fn other_settings(run: &Run) -> Vec<Preset> {
    // A script's parameters don't change its run.
    if uses_modes(run) || run.is_scripted() {
        let (scenario, own) = (run.session.scenario(), replication_modes::words(&run.session).0);
        let others = replication_modes::offered(scenario).into_iter().filter(|rule| rule.says != own);
        return others
            .map(|rule| Preset {
                text: rule.says.to_owned(),
                hint: rule.system.to_owned(),
                scenario: rule.over(scenario).0,
            })
            .collect();
    }
    let about = run.session.about();
    let values = run.session.parameters(NodeId(0));
    let nodes = run.session.group_size();
    let mut with_values: Vec<(&Parameter, u64)> = about.parameters.iter().zip(values).collect();
    let advanced = run.session.profile().advanced_parameters;
    with_values.retain(|(parameter, _)| !parameter.is_flaw() && !advanced.contains(&parameter.id));
    // Choices and replica counts come first, because the book is about them. The other parameters are tuning.
    with_values.put_in_order_by_key(|(parameter, _)| match parameter.range {
        Range::Choice { .. } | Range::Replicas { .. } => 0,
        Range::Count { .. } | Range::Time { .. } => 1,
    });
    let parameters = with_values.into_iter().filter_map(|(parameter, value)| {
        let to = opposite_value(parameter, value, nodes)?;
        let mut scenario = run.session.scenario().clone();
        scenario.protocol.set(parameter, to, nodes);
        let equals = if matches!(parameter.range, Range::Choice { .. }) { ":" } else { " =" };
        let text = format!("{}{equals} {}", parameter.title, in_words(parameter, to));
        let hint = texts::preset_hint(in_words(parameter, value), parameter.summary);
        Some(Preset { text, hint, scenario })
    });
    let mut presets: Vec<_> = parameters.take(PARAMETERS).collect();
    presets.extend(other_protocol(run));
    presets
}

/// A protocol with a weak guarantee if this one has a strong guarantee, and vice versa.
fn other_protocol(run: &Run) -> Option<Preset> {
    let here = run.session.contract();
    let strong = here.consistency == Consistency::Linearizable;
    let nodes = run.session.group_size();
    let found = run.protocols().find_map(|entry| {
        let about = (entry.about)();
        let there = (entry.contract)(&entry.lab_parameters(nodes), nodes);
        let weak = there.consistency > Consistency::Causal;
        let other = if strong { weak } else { there.consistency == Consistency::Linearizable };
        (other && about.id != run.session.about().id && nodes > 1).then_some((about, there))
    });
    let (about, there) = found?;
    let (scenario, _) = run.session.scenario().with_protocol(about.id);
    Some(Preset {
        text: texts::instead(about.title),
        hint: texts::consistency_hint(consistency(&here), consistency(&there), about.summary),
        scenario,
    })
}

/// Makes run B a copy of run A, except for the preset with this number.
pub fn apply_preset(workspace: &mut Workspace, number: usize) {
    let Some([a, _]) = workspace.runs.both() else { return };
    let Some(Preset { text, scenario, .. }) = presets(a).into_iter().nth(number) else { return };
    workspace.begin_undo_group();
    workspace.edit(Side::B, scenario);
    workspace.out.announce(texts::preset_made(&text));
}

fn opposite_value(parameter: &Parameter, value: u64, nodes: u16) -> Option<u64> {
    let (least, most) = parameter.range.bounds(nodes);
    let to = match parameter.range {
        Range::Choice { .. } => {
            if value == least {
                least + 1
            } else {
                least
            }
        }
        Range::Replicas { .. } => {
            if value == least {
                (u64::from(nodes) / 2 + 1).clamp(least, most)
            } else {
                least
            }
        }
        Range::Count { .. } | Range::Time { .. } => return None,
    };
    (to != value && to <= most).then_some(to)
}

pub(super) fn in_words(parameter: &Parameter, value: u64) -> String {
    match &parameter.range {
        Range::Choice { of, .. } => {
            of.get(value as usize).map_or_else(|| value.to_string(), |choice| choice.title.to_owned())
        }
        Range::Replicas { .. } | Range::Count { .. } => value.to_string(),
        Range::Time { .. } => units::span(Span(value)),
    }
}
