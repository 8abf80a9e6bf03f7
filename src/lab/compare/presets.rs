//! What is worth comparing with this run: a parameter of its protocol at the other end of its range, and a protocol
//! that promises more, or less. All of it is read off the protocols' own descriptions.

use netsplit_scenario::Scenario;
use netsplit_scenario::describe::consistency;
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::{Consistency, Parameter, Range};
use netsplit_sim::sorting::InOrder;
use netsplit_sim::time::Span;

use super::Side;
use crate::run::replication_modes;
use crate::shell::Lab;
use crate::texts;
use crate::units;

const PARAMETERS: usize = 2;

#[derive(Clone, Debug, PartialEq)]
pub struct Preset {
    pub text: String,
    pub hint: String,
    scenario: Scenario,
}

impl Lab {
    /// On the map and among shops, runs differ by the plain words of the headline.
    pub(super) fn speaks_of_rules(&self) -> bool {
        self.run.has_sites() || self.run.has_shops()
    }

    pub(super) fn presets(&self) -> Vec<Preset> {
        if self.speaks_of_rules() {
            let (scenario, own) =
                (self.run.session.scenario(), replication_modes::words(&self.run.session).0);
            let others = replication_modes::offered(scenario).into_iter().filter(|rule| rule.says != own);
            return others
                .map(|rule| Preset {
                    text: rule.says.to_owned(),
                    hint: rule.system.to_owned(),
                    scenario: rule.over(scenario).0,
                })
                .collect();
        }
        let about = self.run.session.about();
        let values = self.run.session.parameters(NodeId(0));
        let nodes = self.run.session.group_size();
        let mut with_values: Vec<(&Parameter, u64)> = about.parameters.iter().zip(values).collect();
        // Choices and numbers of replicas first: those are what the book is about. The others are tuning.
        with_values.put_in_order_by_key(|(parameter, _)| match parameter.range {
            Range::Choice { .. } | Range::Replicas { .. } => 0,
            Range::Count { .. } | Range::Time { .. } => 1,
        });
        let parameters = with_values.into_iter().filter_map(|(parameter, value)| {
            let to = turned(parameter, value, nodes)?;
            let mut scenario = self.run.session.scenario().clone();
            scenario.protocol.set(parameter, to, nodes);
            let equals = if matches!(parameter.range, Range::Choice { .. }) { ":" } else { " =" };
            let text = format!("{}{equals} {}", parameter.title, in_words(parameter, to));
            let hint = texts::preset_hint(in_words(parameter, value), parameter.summary);
            Some(Preset { text, hint, scenario })
        });
        let mut presets: Vec<_> = parameters.take(PARAMETERS).collect();
        presets.extend(self.other_protocol());
        presets
    }

    /// A protocol with a weak promise if this one's is strong, and the other way round.
    fn other_protocol(&self) -> Option<Preset> {
        let here = self.run.session.contract();
        let strong = here.consistency == Consistency::Linearizable;
        let nodes = self.run.session.group_size();
        let found = self.run.protocols().find_map(|entry| {
            let about = (entry.about)();
            let parameters: Vec<u64> =
                about.parameters.iter().map(|parameter| parameter.range.default_value(nodes)).collect();
            let there = (entry.contract)(&parameters, nodes);
            let weak = there.consistency > Consistency::Causal;
            let other = if strong { weak } else { there.consistency == Consistency::Linearizable };
            (other && about.id != self.run.session.about().id && nodes > 1).then_some((about, there))
        });
        let (about, there) = found?;
        let (scenario, _) = self.run.session.scenario().with_protocol(about.id);
        Some(Preset {
            text: texts::instead(about.title),
            hint: texts::promise(consistency(&here), consistency(&there), about.summary),
            scenario,
        })
    }

    /// Makes B a copy of A, except for the preset of this number.
    pub fn make_preset(&mut self, number: usize) {
        if !self.is_comparing() {
            return;
        }
        let Some(Preset { text, scenario, .. }) = self.presets().into_iter().nth(number) else { return };
        self.group += 1;
        self.on_side(Side::B, |lab| lab.edit(scenario));
        self.say(texts::preset_made(&text));
    }
}

fn turned(parameter: &Parameter, value: u64, nodes: u16) -> Option<u64> {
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
