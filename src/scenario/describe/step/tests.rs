//! Checks the three phrasings of script steps.

use netsplit_sim::ids::{ClientId, Key, MessageId};

use super::*;
use crate::edit::templates;
use crate::model::{Overrides, ParameterValue};

const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);

/// The past tense, the text without effect, and the label. n1 and n2 are in Paris, and n3 is alone in Tokyo.
fn phrasings(action: StepAction) -> [String; 3] {
    let scenario = templates::with_sites("primary-backup", &[("paris", 2), ("tokyo", 1)]);
    let (names, about) = (Names::of(&scenario), (netsplit_protocols::PRIMARY_BACKUP.about)());
    [Phrasing::Past, Phrasing::NoEffect, Phrasing::Label(&scenario)]
        .map(|phrasing| step(&names, &about, &action, phrasing))
}

fn of_action(action: Action) -> [String; 3] {
    phrasings(StepAction::Do(action))
}

#[test]
fn a_step_without_effect_says_why_if_that_is_known() {
    let crash = ["crashed n2", "tried to crash n2, which was already down", "Crash n2"];
    assert_eq!(of_action(Action::Crash(N2)), crash);
    let wipe = ["wiped n2’s disk", "wiped n2’s disk, which changed nothing", "Wipe n2"];
    assert_eq!(of_action(Action::Wipe(N2)), wipe);
    let [_, no_effect, _] = of_action(Action::HoldMessage(MessageId(7)));
    assert_eq!(no_effect, "tried to hold message 7, which wasn’t in flight");
}

#[test]
fn only_labels_name_sites_instead_of_nodes() {
    let [past, _, label] = of_action(Action::Pause(N3));
    assert_eq!([past, label], ["paused n3", "Pause Tokyo"]);
    let [past, _, label] = of_action(Action::Cut(N3.into(), N1.into()));
    assert_eq!([past, label], ["cut n3–n1", "Cut Paris–Tokyo"]);
    assert_eq!(of_action(Action::Cut(N2.into(), N1.into()))[2], "Cut n2–n1");
}

#[test]
fn a_partition_into_one_group_is_a_heal() {
    let (one, other) = (vec![N1.into(), ClientId(0).into()], vec![N2.into(), N3.into()]);
    let [past, _, label] = of_action(Action::Partition(vec![one.clone(), other]));
    assert_eq!([past, label], ["partitioned the network: n1, c1 | n2, n3", "Partition"]);
    let [past, _, label] = of_action(Action::Partition(vec![one]));
    assert_eq!([past, label], ["healed the links between n1, c1", "Heal"]);
}

#[test]
fn two_groups_that_another_node_still_connects_are_a_cut() {
    let scenario = templates::with_sites("primary-backup", &[("paris", 2), ("tokyo", 1), ("oslo", 1)]);
    let (names, about) = (Names::of(&scenario), (netsplit_protocols::PRIMARY_BACKUP.about)());
    let describe = |groups: [Vec<Endpoint>; 2], phrasing| {
        step(&names, &about, &StepAction::Do(Action::Partition(groups.into())), phrasing)
    };
    let sites = [SiteId(1), SiteId(0)].map(|site| scenario.members(site));
    assert_eq!(describe(sites, Phrasing::Label(&scenario)), "Cut Paris–Tokyo");
    let mixed = [vec![N1.into()], vec![N2.into(), N3.into()]];
    assert_eq!(describe(mixed.clone(), Phrasing::Label(&scenario)), "Cut links");
    assert_eq!(describe(mixed, Phrasing::Past), "cut the links between n1 and n2, n3");
}

#[test]
fn changes_of_settings_list_their_values() {
    let quality = Overrides { loss: Some(0.05), stretch: Some(1.2), ..Overrides::default() };
    let [past, _, label] = phrasings(StepAction::SetNetwork { quality });
    assert_eq!([past, label], ["set loss to 5.0% and path length to 1.20 ×", "Network changed"]);
    let parameters = [("acks".to_owned(), ParameterValue::Count(1))].into();
    let partitioning = [("chunk".to_owned(), ParameterValue::Count(4))].into();
    let [past, _, label] = phrasings(StepAction::Configure { node: None, parameters, partitioning });
    assert_eq!([past, label], ["set acks to 1 and chunk to 4", "Settings changed"]);
    let [past, _, label] = of_action(Action::Reshape(Reshape::Assign(Key(8), vec![N1, N2])));
    assert_eq!([past, label], ["moved the shard of k9 to n1 and n2", "Reshard"]);
}

#[test]
fn a_command_uses_the_protocols_own_phrase() {
    let [past, _, label] =
        phrasings(StepAction::Command { node: N2, command: "force".to_owned(), target: None });
    assert_eq!([past, label], ["made n2 primary by force", "Promote n2"]);
}
