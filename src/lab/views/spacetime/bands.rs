//! The faults on each line of the space-time diagram: when a node was down or paused, and when one of an endpoint's links was
//! cut. The time bar shows when something was wrong, and these bands show where.

use netsplit_scenario::describe::fault_spans::{self, Fault, FaultCategory};
use netsplit_scenario::model::Scenario;
use netsplit_scenario::model::names::Names;
use netsplit_sim::time::Time;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct EndpointFault {
    /// Nodes first, then clients.
    pub(super) line: usize,
    pub(super) from: Time,
    /// [`Time::MAX`] if the script does not end it.
    pub(super) to: Time,
    pub(super) kind: FaultCategory,
}

pub(super) fn faults(scenario: &Scenario) -> Vec<EndpointFault> {
    let endpoints = Names::of(scenario).endpoints();
    let mut faults: Vec<EndpointFault> = Vec::new();
    let mut cuts = fault_spans::Cuts::new();
    for step in &scenario.script {
        for action in scenario.expand_sites(&step.action) {
            fault_spans::update_cuts(&mut cuts, &endpoints, &action);
        }
        for (line, endpoint) in endpoints.iter().enumerate() {
            let open = faults.iter_mut().find(|span| span.line == line && span.to == Time::MAX);
            match (open, cuts.iter().any(|(a, b)| a == endpoint || b == endpoint)) {
                (Some(span), false) => span.to = step.at,
                (None, true) => {
                    faults.push(EndpointFault {
                        line,
                        from: step.at,
                        to: Time::MAX,
                        kind: FaultCategory::Cut,
                    });
                }
                _ => {}
            }
        }
    }
    for fault_spans::FaultSpan { from, to, category: kind, fault, endpoint, .. } in
        fault_spans::fault_spans(scenario)
    {
        let line = endpoints.iter().position(|known| Some(*known) == endpoint);
        if let (Fault::Down | Fault::Paused, Some(line)) = (fault, line) {
            faults.push(EndpointFault { line, from, to, kind });
        }
    }
    faults
}

#[cfg(test)]
mod tests {
    use netsplit_scenario::model::{Client, Node, Step, StepAction};
    use netsplit_sim::action::Action;
    use netsplit_sim::ids::{ClientId, NodeId};
    use netsplit_sim::setup::Position;

    use super::*;

    #[test]
    fn each_line_has_its_own_trouble() {
        let steps = vec![
            (5, StepAction::Do(Action::Pause(NodeId(1)))),
            (10, StepAction::Do(Action::Crash(NodeId(1)))),
            (20, StepAction::Do(Action::Restart(NodeId(1)))),
            (30, StepAction::Do(Action::Cut(NodeId(0).into(), ClientId(0).into()))),
            (35, StepAction::Do(Action::Isolate(NodeId(0).into()))),
            (40, StepAction::Do(Action::Heal(ClientId(0).into(), NodeId(0).into()))),
            (50, StepAction::Do(Action::HealAll)),
        ];
        let scenario = Scenario {
            nodes: ["n1", "n2", "n3"].map(|name| Node::new(name, Position::default())).into(),
            clients: vec![Client::new("c1", Position::default())],
            script: steps.into_iter().map(|(at, action)| Step { at: Time(at), action }).collect(),
            ..Scenario::default()
        };
        let found = faults(&scenario);
        let found: Vec<_> = found.iter().map(|span| (span.line, span.from.0, span.to.0, span.kind)).collect();
        assert_eq!(
            found,
            [
                (0, 30, 50, FaultCategory::Cut),
                (3, 30, 40, FaultCategory::Cut),
                (1, 35, 50, FaultCategory::Cut),
                (2, 35, 50, FaultCategory::Cut),
                (1, 10, 20, FaultCategory::Down),
                (1, 5, 10, FaultCategory::Paused),
            ]
        );
    }
}
