//! Turns a scenario of an earlier revision into one of today's, which means what its author meant.
//!
//! Only the readers know a scenario's revision. The simulator has none, so every run gets every bug fix.
//! `docs/develop/stored-formats.md` says when to raise the number.

use netsplit_sim::action::Action;
use netsplit_sim::ids::{ClientId, Key};
use netsplit_sim::setup::Pace;

use crate::build::sharding;
use crate::format::fields::whole;
use crate::format::tree::{Tree, Value, field};
use crate::model::{ParameterValue, Scenario, StepAction, limits};

/// The revision that Netsplit writes. A scenario file without one has it too.
pub const REVISION: u8 = 18;

pub(super) fn upgrade(scenario: &mut Scenario, from: u8) {
    if from < 5 {
        silence_clients_without_operations(scenario);
    }
    if from < 6 {
        keep_one_controller(scenario);
    }
    if from < 15 && scenario.has_controller() {
        send_x_to_the_first_key(scenario);
    }
    if from < 17 {
        give_a_member_a_replica(scenario);
    }
    if from < 18 {
        keep_one_flush_per_write(scenario);
        // Such a seat was accepted, although no key has its number.
        scenario.seat.take_if(|seat| seat.0 >= limits::KEYS);
    }
}

/// Whether a scenario is of an earlier revision, so that its figures may differ from those that its author saw.
pub fn is_earlier(tree: &Tree) -> bool {
    earlier_revision(tree).is_some()
}

pub(crate) fn earlier_revision(tree: &Tree) -> Option<u8> {
    field(tree, "revision").and_then(whole).filter(|revision| *revision < REVISION)
}

/// The first links and saved runs had no `revision`, so in those a missing one means 1.
pub fn stored(tree: Tree) -> Tree {
    if field(&tree, "revision").is_some() { tree } else { at_revision(tree, 1) }
}

pub(crate) fn at_revision(mut tree: Tree, revision: u8) -> Tree {
    if let Value::Table(fields) = &mut tree.value {
        fields.retain(|(name, _)| name != "revision");
        fields.push(("revision".to_owned(), Value::Integer(revision.into()).into()));
    }
    tree
}

fn actions(scenario: &mut Scenario) -> impl Iterator<Item = &mut Action> {
    scenario.script.iter_mut().filter_map(|step| match &mut step.action {
        StepAction::Do(action) => Some(action),
        _ => None,
    })
}

/// `operations = 0` meant that the client sends nothing, at any pace. Now it means no limit.
fn silence_clients_without_operations(scenario: &mut Scenario) {
    let silence = |pace: &mut Pace| *pace = if pace.is_absent() { Pace::Absent } else { Pace::Silent };
    let mut silenced = Vec::new();
    for (id, client) in (0..).map(ClientId).zip(&mut scenario.clients) {
        if client.operations.take_if(|most| *most == 0).is_some() {
            silence(&mut client.pace);
            silenced.push(id);
        }
    }
    for action in actions(scenario) {
        if let Action::SetPace(id, pace) = action
            && silenced.contains(id)
        {
            silence(pace);
        }
    }
}

/// By default, the first node was the only controller. Now the controller has three members.
fn keep_one_controller(scenario: &mut Scenario) {
    if let Some(partitioning) = &mut scenario.partitioning
        && matches!(partitioning.parameters.get("controllers"), None | Some(ParameterValue::Count(0)))
    {
        partitioning.parameters.insert("controllers".to_owned(), ParameterValue::Count(1));
    }
}

/// Under a controller, x was another name for the first key. Now it is a key of its own.
fn send_x_to_the_first_key(scenario: &mut Scenario) {
    for action in actions(scenario) {
        if let Action::Operate(_, call) = action
            && call.key() == Key::QUIET
        {
            *call = call.with_key(Key(0));
        }
    }
}

/// If the sites with replicas had only spare nodes, the data started at another site. Now that site has to have a replica.
fn give_a_member_a_replica(scenario: &mut Scenario) {
    if let Some(layout) = sharding::layout(scenario).filter(|layout| !layout.can_store())
        && let Some(site) = scenario.sites.get_mut(usize::from(layout.region(layout.nodes[0])))
    {
        site.replicas = 1;
    }
}

/// Each write had its own flush. Now concurrent writes share one.
fn keep_one_flush_per_write(scenario: &mut Scenario) {
    if scenario.has_flush_time() {
        scenario.nodes.iter_mut().for_each(|node| node.group_commit = false);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::format::text::{parse, write};

    /// The file at `last`, the last revision with the old meaning, is read as `upgraded`. At the next one, it is unchanged.
    #[track_caller]
    fn assert_upgrade(last: u8, file: &str, upgraded: &str) {
        let at = |revision: u8| parse(&format!("revision = {revision}\n{file}"));
        assert_eq!(at(last), Ok(parse(upgraded).expect("it is valid today")));
        assert_ne!(at(last), parse(file));
        assert_eq!(at(last + 1).ok(), parse(file).ok());
    }

    const CLUSTER: &str = "keys = 4\nprotocol = { name = 'raft' }\nnodes = [{ name = 'n1' }, { name = 'n2' }, { name = 'n3' }]\n";

    #[test]
    fn a_client_without_operations_stays_silent() {
        let file = |client: &str, pace: &str| {
            format!(
                "{CLUSTER}clients = [{{ name = 'a', {client} }}, {{ name = 'b', operations = 3 }}]
                script = [{{ at = '1s', action = 'set-pace', client = 'a', pace = {{ {pace} }} }}]"
            )
        };
        let silent = file("pace = { kind = 'silent' }", "kind = 'silent'");
        assert_upgrade(4, &file("operations = 0", "kind = 'open', per_second = 5"), &silent);
    }

    #[test]
    fn the_first_node_stays_the_only_controller_unless_the_author_chose_a_number() {
        let file = |more: &str| format!("{CLUSTER}partitioning = {{ scheme = 'ring'{more} }}");
        assert_upgrade(5, &file(""), &file(", controllers = 1"));
        assert_upgrade(5, &file(", controllers = 0"), &file(", controllers = 1"));
        let chosen = file(", controllers = 3");
        assert_eq!(parse(&format!("revision = 5\n{chosen}")), parse(&chosen));
    }

    #[test]
    fn x_stays_the_first_key_under_a_controller() {
        let file = |sharding: &str, key: &str| {
            format!(
                "{CLUSTER}{sharding}\nclients = [{{ name = 'a' }}]
                script = [{{ at = '1s', action = 'write', client = 'a', key = {key} }}]"
            )
        };
        let ring = "partitioning = { scheme = 'ring' }";
        assert_upgrade(14, &file(ring, "'x'"), &file(ring, "1"));
        assert_eq!(parse(&format!("revision = 14\n{}", file("", "'x'"))), parse(&file("", "'x'")));
        let leaving = |key| {
            file("", key)
                .replace("raft", "chain")
                .replace("script = [", "script = [{ at = '1s', action = 'leave', node = 'n3' }, ")
        };
        assert_upgrade(14, &leaving("'x'"), &leaving("1"));
    }

    #[test]
    fn data_starts_at_a_members_site_if_the_sites_with_replicas_have_only_spares() {
        let file = |abroad: u8| {
            format!(
                "protocol = {{ name = 'quorum', r = 1, w = 1 }}\npartitioning = {{ scheme = 'ring' }}
                sites = [
                    {{ name = 'home', latitude = 0, longitude = 0, replicas = 1 }},
                    {{ name = 'abroad', latitude = 0, longitude = 90, replicas = {abroad} }},
                ]
                nodes = [{{ name = 'a', site = 'abroad' }}, {{ name = 'b', site = 'home', spare = true }}]"
            )
        };
        assert_upgrade(16, &file(0), &file(1));
    }

    #[test]
    fn each_write_keeps_its_own_flush_if_flushes_take_time() {
        let slow_disk = "script = [{ at = '1s', action = 'slow-disk', node = 'b', delay_ms = 5 }]";
        for (disk, script) in [(", fsync_ms = 2", ""), ("", slow_disk)] {
            let file = |more: &str| {
                format!(
                    "protocol = {{ name = 'raft' }}\nnodes = [{{ name = 'a'{disk}{more} }}, {{ name = 'b'{more} }}]\n{script}"
                )
            };
            assert_upgrade(17, &file(""), &file(", group_commit = false"));
        }
        assert_eq!(parse(&format!("revision = 17\n{CLUSTER}")), parse(CLUSTER));
    }

    #[test]
    fn a_seat_that_no_key_can_have_is_dropped() {
        assert_upgrade(17, &format!("seat = 5000\n{CLUSTER}"), CLUSTER);
    }

    #[test]
    fn an_upgraded_scenario_is_written_with_todays_revision() {
        let written = write(&parse(&format!("revision = 1\n{CLUSTER}")).expect("a scenario"));
        assert!(written.contains(&format!("revision = {REVISION}\n")), "{written}");
    }

    #[test]
    fn an_unknown_revision_is_refused() {
        for revision in [0, REVISION + 1] {
            let problem =
                parse(&format!("revision = {revision}\n{CLUSTER}")).expect_err("unknown")[0].to_string();
            assert!(problem.contains("revision") && problem.contains("newer version"), "{problem}");
        }
    }
}
