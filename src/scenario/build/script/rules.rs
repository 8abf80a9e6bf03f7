//! Validates individual script steps, and the script as a whole.

use std::collections::BTreeMap;

use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::history::{Call, Many};
use netsplit_sim::ids::{Key, Value};
use netsplit_sim::protocol::{About, Range};
use netsplit_sim::setup::Pace;
use netsplit_sim::sites::SiteAction;

use crate::build::validate::Validator;
use crate::model::limits;
use crate::model::settings;
use crate::model::{ParameterValue, Role, Scenario, Step, StepAction};
use crate::problem::one_of;
use crate::problem::texts;

use super::ScriptState;

impl ScriptState {
    pub(super) fn check(
        &self,
        check: &mut Validator,
        field: &str,
        about: &About,
        keys: u32,
        action: &Action,
    ) {
        let at = |name: &str| format!("{field}.{name}");
        if action.needs_a_split() {
            self.check_sharded(check, field, about, action);
        }
        let fields = match action {
            Action::Ask(_, Many::Pair { .. }) => ["first", "second"],
            Action::Reshape(Reshape::Shift(..)) => ["from", "to"],
            _ => ["key"; 2],
        };
        for (key, field) in action.keys().iter().zip(fields) {
            if !(*key == Key::QUIET && matches!(action, Action::Operate(..))) {
                check.key(&at(field), key.0, keys);
            }
        }
        match action {
            Action::Cut(a, b) | Action::Heal(a, b) => check.pair(&at("between"), *a, *b),
            Action::CutOneWay(from, to) => check.pair(&at("from"), *from, *to),
            Action::Partition(groups) => {
                let endpoints = groups.concat();
                for (place, endpoint) in endpoints.iter().enumerate().take(limits::ENDPOINTS + 1) {
                    if endpoints[..place].contains(endpoint) {
                        let name = check.names.endpoint(*endpoint).to_owned();
                        check.add(at("groups"), texts::in_two_groups(name));
                    }
                }
            }
            Action::Slow(_, times) => check.integer(&at("times"), (*times).into(), 1, limits::SLOW.into()),
            Action::SlowDisk(_, delay) if *delay > limits::DELAY => {
                let expected = texts::ms_between(0, limits::DELAY.as_ms());
                check.add(at("delay_ms"), texts::expected(expected, delay.as_ms()));
            }
            Action::SetClock(_, ahead_ns, drift_ppm) => {
                check.clock(&at("ahead_ms"), *ahead_ns, &at("drift_ppm"), *drift_ppm);
            }
            Action::Move(_, position) => check.position(field, *position),
            Action::Relocate(_, site) => check.site(&at("site"), *site),
            Action::Site(site, what) => {
                check.site(&at("site"), *site);
                if let SiteAction::Move(to) = what {
                    check.coordinates(field, *to);
                }
            }
            Action::Operate(_, Call::Cas { from: Some(from), .. }) => {
                check.integer(&at("from"), from.0, 1, limits::VALUE);
            }
            Action::Operate(_, Call::Add { amount, .. }) => {
                check.signed(&at("amount"), *amount, limits::AMOUNT);
            }
            Action::Operate(_, Call::Remove { value, .. }) => {
                check.integer(&at("value"), value.0, 1, limits::VALUE);
            }
            Action::SetPace(_, pace) => {
                check.settings(field, |each| _ = settings::pace(&mut pace.clone(), true, each));
            }
            Action::Command(..) | Action::SetLink(..) | Action::SetNetwork(_) | Action::Configure(..) => {
                check.add(at("action"), texts::SETS_EVERYTHING);
            }
            Action::Skip | Action::EditMessage(..) | Action::SetTimeout(..) => {
                check.add(at("action"), texts::NOT_A_STEP);
            }
            _ => {}
        }
    }

    /// Rejects a role that can never stand for a node in this step.
    pub(super) fn check_roles(&self, check: &mut Validator, field: &str, about: &About, step: &StepAction) {
        let roles = step.roles();
        let taken = roles.iter().find(|role| check.names.find_role(role.name()).is_none());
        let problem = match step {
            _ if self.layout.is_some() => texts::LEADER_PER_SHARD.to_owned(),
            _ if !self.has_leader => texts::has_no_leader(about.id),
            StepAction::Do(Action::Restart(_) | Action::Resume(_)) if roles == [Role::Leader] => {
                texts::MEANS_OLD_LEADER.to_owned()
            }
            _ => match taken {
                Some(role) => texts::role_is_a_name(role.name()),
                None => return,
            },
        };
        check.add(field, problem);
    }
}

/// The index of the command, if it exists and has a target where it needs one.
pub(super) fn command(
    check: &mut Validator,
    field: &str,
    about: &About,
    id: &str,
    has_target: bool,
) -> Option<u8> {
    let at = |name: &str| format!("{field}.{name}");
    let found = about.commands.iter().position(|command| command.id == id);
    let Some(index) = found else {
        let protocol = about.id;
        let message = if about.commands.is_empty() {
            texts::no_commands(protocol, format_args!("{id:?}"))
        } else {
            let ids = one_of(about.commands.iter().map(|command| command.id));
            texts::expected(texts::a_command(protocol, ids), format_args!("{id:?}"))
        };
        check.add(at("command"), message);
        return None;
    };
    match (about.commands[index].target, has_target) {
        (true, false) => {
            check.add(at("target"), texts::needs_target(id));
        }
        (false, true) => check.add(at("target"), texts::no_target(id)),
        _ => return u8::try_from(index).ok(),
    }
    None
}

/// Whether a client with this pace generates writes by itself.
fn generates_writes(pace: Pace) -> bool {
    !pace.sends_nothing()
}

/// Whether the simulator generates the values for this step. No other step may name such a value.
fn generates_values(step: &Step) -> bool {
    match step.action {
        StepAction::Do(Action::SetPace(_, pace)) => generates_writes(pace),
        StepAction::Do(Action::Operate(_, call)) => call.writes() == Some(Value::FRESH),
        _ => false,
    }
}

/// The value that a step names, with its field and the set that it goes into.
fn named_value(step: &Step) -> Option<(&'static str, Value, Option<Key>)> {
    let StepAction::Do(Action::Operate(_, call)) = &step.action else { return None };
    let named = match *call {
        Call::Write { value, .. } => ("value", value.live()?, None),
        Call::Cas { to, .. } => ("to", to, None),
        Call::Insert { value, key } => ("value", value, Some(key)),
        _ => return None,
    };
    Some(named).filter(|(_, value, _)| *value != Value::FRESH)
}

/// Whether this step can break [`check_values`] in a script that was fine without it.
pub(crate) fn affects_value_check(scenario: &Scenario, index: usize) -> bool {
    let step = &scenario.script[index];
    named_value(step).is_some()
        || generates_values(step) && !scenario.clients.iter().any(|client| generates_writes(client.pace))
}

/// Checks that no two operations write the same value, because a read must identify the write that it saw.
pub(crate) fn check_values(check: &mut Validator, scenario: &Scenario) {
    let drawn = scenario.clients.iter().any(|client| generates_writes(client.pace))
        || scenario.script.iter().any(generates_values);
    let least = if drawn { limits::SCRIPT_VALUES } else { 1 };
    let mut written: BTreeMap<u64, (usize, Option<Key>)> = BTreeMap::new();
    for (index, step) in scenario.script.iter().enumerate() {
        let Some((name, value, set)) = named_value(step) else { continue };
        let value = value.0;
        let field = format!("script[{}].{name}", index + 1);
        if (1..least).contains(&value) {
            let problem = texts::expected(texts::whole_between(least, limits::VALUE), value);
            check.add(&field, texts::value_is_reserved(problem));
        } else {
            check.integer(&field, value, least, limits::VALUE);
        }
        // The same element may be inserted into a set again, to demonstrate sets that can't re-add it.
        if let Some((other, other_set)) = written.insert(value, (index, set))
            && (set.is_none() || set != other_set)
        {
            check.add(field, texts::value_is_taken(other + 1, value));
        }
    }
}

/// The value for the simulator, or a description of the expected value.
pub(crate) fn parameter_value(range: &Range, nodes: u16, value: &ParameterValue) -> Result<u64, String> {
    let (least, most) = range.bounds(nodes);
    match (range, value) {
        (Range::Replicas { .. } | Range::Count { .. }, ParameterValue::Count(count))
            if (least..=most).contains(count) =>
        {
            Ok(*count)
        }
        (Range::Count { .. }, _) => Err(texts::only_expected(texts::whole_between(least, most))),
        (Range::Replicas { .. }, _) => {
            Err(texts::only_expected(texts::whole_between_in_cluster(least, most, nodes)))
        }
        (Range::Time { .. }, ParameterValue::Time(span)) if (least..=most).contains(&span.0) => Ok(span.0),
        (Range::Time { least, most, .. }, _) => {
            Err(texts::only_expected(texts::parameter_ms_between(least.as_ms(), most.as_ms())))
        }
        (Range::Choice { of, .. }, value) => {
            let found = match value {
                ParameterValue::Choice(id) => of.iter().position(|choice| choice.id == id),
                _ => None,
            };
            let expected = || texts::only_expected(one_of(of.iter().map(|choice| choice.id)));
            found.map(|index| index as u64).ok_or_else(expected)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Scenario;
    use crate::model::names::Names;
    use netsplit_sim::protocol::Command;

    fn about(commands: Vec<Command>) -> About {
        let entry = netsplit_protocols::find("primary-backup").expect("registered");
        About { commands, ..(entry.about)() }
    }

    fn commands() -> Vec<Command> {
        let command = |id, target| Command {
            id,
            title: "A title",
            summary: "A sentence.",
            done: "did it",
            target,
            promotion: None,
        };
        vec![command("compact", false), command("transfer", true)]
    }

    fn judged(about: &About, id: &str, has_target: bool) -> (Option<u8>, String) {
        let mut check = Validator::new(Names::of(&Scenario::default()));
        let index = command(&mut check, "script[1]", about, id, has_target);
        let problems: Vec<String> = check.problems.iter().map(ToString::to_string).collect();
        (index, problems.join("; "))
    }

    #[test]
    fn a_command_is_one_of_the_protocol_with_a_target_if_it_needs_one() {
        let about = about(commands());
        assert_eq!(judged(&about, "compact", false), (Some(0), String::new()));
        assert_eq!(judged(&about, "transfer", true), (Some(1), String::new()));
        let wrong = |id, target| judged(&about, id, target);
        let nothing = |problem: &str| (None, problem.to_owned());
        assert_eq!(
            wrong("promote", false),
            nothing(
                "script[1].command: expected a command of primary-backup (compact or transfer), but found \"promote\""
            )
        );
        assert_eq!(
            wrong("transfer", false),
            nothing("script[1].target: missing; transfer needs the name of a node")
        );
        assert_eq!(
            wrong("compact", true),
            nothing("script[1].target: unknown field; compact takes no target")
        );
    }

    #[test]
    fn a_protocol_without_commands_takes_none() {
        let found = judged(&about(Vec::new()), "promote", false);
        let sentence = "script[1].command: primary-backup has no commands, so \"promote\" can't be used";
        assert_eq!(found, (None, sentence.to_owned()));
    }

    #[test]
    fn a_count_has_nothing_to_do_with_the_number_of_nodes() {
        let range = Range::Count { least: 2, most: 50, default: 5 };
        assert_eq!(parameter_value(&range, 3, &ParameterValue::Count(50)), Ok(50));
        let expected = Err("expected a whole number from 2 to 50".to_owned());
        assert_eq!(parameter_value(&range, 3, &ParameterValue::Count(51)), expected);
        assert_eq!(parameter_value(&range, 3, &ParameterValue::Choice("on".to_owned())), expected);
        assert_eq!(ParameterValue::from_value(&range, 7), ParameterValue::Count(7));
    }
}
