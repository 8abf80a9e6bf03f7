//! Checks that every registered protocol describes itself completely, and that its profile refers only to parameters that it has.

use std::collections::BTreeSet;

use netsplit_sim::protocol::{Choice, Fault, Range};

use super::*;
use crate::profile::{CostValue, PresetValue};

#[test]
fn every_protocol_describes_itself_completely() {
    for (index, entry) in ALL.iter().enumerate() {
        let about = (entry.about)();
        assert_eq!(usize::from(entry.index), index, "{}", about.id);
        assert!(std::ptr::fn_addr_eq(find(about.id).expect("found by its id").about, entry.about));
        let words = [about.title, about.summary, about.paper];
        assert!(words.iter().all(|text| !text.is_empty()), "{}", about.id);
        assert!(about.messages.len() <= 250);
        let kinds = about.messages.iter().chain(&about.timers);
        assert!(kinds.clone().all(|kind| !kind.name.is_empty() && kind.summary.ends_with('.')));
        for parameter in &about.parameters {
            for nodes in 1..=9 {
                let (least, most) = parameter.range.bounds(nodes);
                let default = parameter.range.default_value(nodes);
                assert!(least <= default && default <= most, "{} of {}", parameter.id, about.id);
            }
            assert!(parameter.summary.ends_with('.'), "{} of {}", parameter.id, about.id);
        }
        assert!(about.notes.iter().all(|note| !note.name.is_empty() && note.summary.ends_with('.')));
        for command in &about.commands {
            assert!(command.summary.ends_with('.'), "{}", about.id);
            assert!(command.target || command.done.contains("{node}"), "{}", command.done);
            assert_eq!(command.done.contains("{target}"), command.target, "{}", command.done);
        }
    }
}

#[test]
fn the_flaw_is_the_last_parameter_and_its_choices_are_in_the_profile() {
    for entry in ALL {
        let (about, flaws) = ((entry.about)(), entry.profile().flaws);
        assert!(about.parameters.last().is_some_and(Parameter::is_flaw), "{}", about.id);
        let Range::Choice { of, default: 0 } = range(&about, Parameter::FLAW) else { panic!("{}", about.id) };
        let choices: Vec<_> = flaws.iter().map(|flaw| Choice { id: flaw.id, title: flaw.title }).collect();
        assert_eq!((of[0].id, &of[1..]), (crate::flaws::NONE, &choices[..]), "{}", about.id);
        let (ids, titles): (BTreeSet<_>, BTreeSet<_>) =
            flaws.iter().map(|flaw| (flaw.id, flaw.title)).unzip();
        assert_eq!([ids.len(), titles.len()], [flaws.len(); 2], "{}", about.id);
        assert!(flaws.iter().all(|flaw| flaw.explanation.ends_with('.')), "{}", about.id);
    }
}

#[test]
fn every_contract_covers_every_fault() {
    for entry in ALL {
        let about = (entry.about)();
        for nodes in 1..=9 {
            let parameters: Vec<u64> =
                about.parameters.iter().map(|parameter| parameter.range.default_value(nodes)).collect();
            let configuration = parameters.into();
            let contract = (entry.contract)(&configuration, nodes);
            let named: Vec<Fault> = contract.tolerances.iter().map(|tolerance| tolerance.fault).collect();
            assert_eq!(named, Fault::ALL, "{}", about.id);
            assert!(contract.tolerances.iter().all(|t| t.then.ends_with('.')), "{}", about.id);
            assert!(contract.durability.ends_with('.'), "{}", about.id);
            assert!((entry.calls)(&configuration).contains(&CallKind::Read), "{}", about.id);
        }
    }
}

fn range<'a>(about: &'a About, id: &str) -> &'a Range {
    let parameter = about.parameters.iter().find(|parameter| parameter.id == id);
    &parameter.unwrap_or_else(|| panic!("{}: the profile names an unknown parameter, {id}", about.id)).range
}

fn assert_is_choice(about: &About, id: &str, choice: &str) {
    let exists =
        matches!(range(about, id), Range::Choice { of, .. } if of.iter().any(|one| one.id == choice));
    assert!(exists, "{}: {id} has no choice {choice}", about.id);
}

#[test]
fn every_protocol_has_complete_presets() {
    let mut ids = BTreeSet::new();
    for entry in ALL {
        let (about, presets) = ((entry.about)(), entry.profile().presets);
        let matches_every_run = presets.last().is_some_and(|preset| preset.settings.is_empty());
        assert!(matches_every_run, "{}: the last preset must have no settings", about.id);
        for preset in presets {
            let name = format!("{}, preset {:?}", about.id, preset.id);
            assert!(ids.insert(preset.id), "{name}: the id is taken");
            assert!(![preset.id, preset.phrase, preset.system].contains(&""), "{name}: a text is missing");
            assert!(preset.explanation.ends_with('.'), "{name}: the explanation must be a sentence");
            for (id, value) in preset.settings {
                let (least, most) = range(&about, id).bounds(3);
                if let PresetValue::Exactly(value) = value {
                    assert!((least..=most).contains(value), "{name}: {id} can't be {value}");
                }
            }
        }
    }
}

#[test]
fn replication_messages_are_messages_of_their_protocol() {
    for (about, profile) in ALL.iter().map(|entry| ((entry.about)(), entry.profile())) {
        for name in profile.replication_messages {
            assert!(about.messages.iter().any(|kind| kind.name == *name), "{}: no {name}", about.id);
        }
    }
}

#[test]
fn every_profile_names_parameters_of_the_right_kind() {
    for entry in ALL {
        let (about, profile) = ((entry.about)(), entry.profile());
        for (id, choice) in profile.reset_by_presets.iter().chain(profile.wide_area_choices) {
            assert_is_choice(&about, id, choice);
        }
        let reads_in_session = about.parameters.iter().any(|parameter| {
            parameter.id == "reads"
                && matches!(parameter.range, Range::Choice { of, .. } if of.iter().any(|one| one.id == "session"))
        });
        assert_eq!(profile.session_choices.contains(&("reads", "session")), reads_in_session, "{}", about.id);
        for (id, choice) in profile.session_choices {
            assert_is_choice(&about, id, choice);
        }
        for (id, choice) in profile.controller_choices {
            assert_is_choice(&about, id, choice);
            assert!(entry.sharded.is_some(), "{}: the controller is part of the sharding layer", about.id);
        }
        for (id, _) in profile.scaled_timeouts.iter().chain(&profile.propagation_delay) {
            assert!(matches!(range(&about, id), Range::Time { .. }), "{}: {id} is not a time", about.id);
        }
        for id in profile.advanced_parameters {
            assert!(about.parameters.iter().any(|parameter| parameter.id == *id), "{}: no {id}", about.id);
        }
        if let Some(id) = profile.replication_factor {
            let is_count = matches!(range(&about, id), Range::Count { .. } | Range::Replicas { .. });
            assert!(is_count, "{}: {id} is not a count", about.id);
        }
        for (id, value) in profile.write_costs.iter().flat_map(|cost| cost.parameters) {
            match value {
                CostValue::Choice(choice) => assert_is_choice(&about, id, choice),
                CostValue::Count(_) => {
                    let is_count = matches!(range(&about, id), Range::Count { .. } | Range::Replicas { .. });
                    assert!(is_count, "{}: {id} is not a count", about.id);
                }
            }
        }
    }
}

#[test]
fn glossary_entries_and_write_costs_have_their_texts() {
    for entry in ALL {
        let (id, profile) = ((entry.about)().id, entry.profile());
        for (term, definition) in profile.glossary {
            assert!(!term.is_empty() && definition.ends_with('.'), "{id}: {term:?}");
        }
        for cost in profile.write_costs {
            assert!(![cost.title, cost.formula, cost.source].contains(&""), "{id}: {cost:?}");
        }
    }
}

#[test]
fn a_profile_names_only_timers_and_notes_that_exist() {
    for entry in crate::ALL {
        let (about, profile) = ((entry.about)(), entry.profile());
        for timer in profile.drawn_timers {
            assert!(about.timers.iter().any(|kind| kind.name == *timer), "{}: {timer}", about.id);
        }
        for note in profile.election_notes.iter().flatten() {
            assert!(about.notes.iter().any(|kind| kind.name == *note), "{}: {note}", about.id);
        }
    }
}

#[test]
fn only_the_built_in_protocol_has_no_module() {
    for (entry, code) in ALL.iter().zip(crate::code::ALL) {
        assert_eq!((code.index, code.family.is_some()), (entry.index, entry.sharded.is_some()));
        assert_eq!(on_demand::module_name(entry).is_none(), entry.index == on_demand::BUILT_IN.index);
    }
    assert_eq!(on_demand::module_name(&crate::ATOMIC_REGISTER), Some("atomic_register"));
}

#[test]
fn a_recovery_names_only_what_its_protocol_has() {
    for entry in ALL {
        let (about, recovery) = ((entry.about)(), &entry.profile().recovery);
        for (name, _) in recovery.messages {
            assert!(about.messages.iter().any(|kind| kind.name == *name), "{name}");
        }
        // The controller has notes of its own.
        for (name, _) in recovery
            .notes
            .iter()
            .filter(|(_, role)| *role != crate::profile::recovery::NoteRole::DroppedReplica)
        {
            assert!(about.notes.iter().any(|kind| kind.name == *name), "{name}");
        }
        let choices = [recovery.without_pre_vote, recovery.automatic_failover];
        for id in recovery.silence.iter().chain(choices.iter().flatten().map(|(id, _)| id)) {
            assert!(about.parameters.iter().any(|parameter| parameter.id == *id), "{id}");
        }
    }
}
