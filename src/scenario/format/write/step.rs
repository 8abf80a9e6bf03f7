//! Writes the steps of the script.

use netsplit_sim::action::{Action, Lie, Reshape};
use netsplit_sim::faults::edit::MessageEdit;
use netsplit_sim::history::{Call, Many};
use netsplit_sim::ids::{Endpoint, Key, MessageId, NodeId, Value};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Span;

use super::{
    Writer, between, coordinates, endpoints, given, integer, key_of, ms, overrides, owners, parameters,
    position, signed_ms, text,
};
use crate::format::read::HONEST;
use crate::format::tree::Tree;
use crate::format::tree::Value as Written;
use crate::model::names::Names;
use crate::model::settings::pace;
use crate::model::{Parameters, Step, StepAction};

pub(super) fn step(names: &Names, step: &Step) -> Tree {
    let mut fields = Writer::default();
    fields.put("at_ms", ms(Span(step.at.0)));
    match &step.action {
        StepAction::Do(action) => done(names, &mut fields, action),
        StepAction::Command { node, command, target } => {
            fields.put("action", text("command"));
            fields.put("node", text(names.node(*node)));
            fields.put("command", text(command));
            fields.put_some("target", target.map(|target| text(names.node(target))));
        }
        StepAction::EditMessage { from, to, kind, nth, edit } => {
            let (action, delay) = match edit {
                MessageEdit::Delay(delay) => ("delay-message", Some(ms(*delay))),
                MessageEdit::Drop => ("drop-message", None),
                MessageEdit::Duplicate => ("duplicate-message", None),
            };
            fields.put("action", text(action));
            fields.put("from", text(names.endpoint(*from)));
            fields.put("to", text(names.endpoint(*to)));
            fields.put("kind", text(kind));
            ordinal(&mut fields, *nth);
            fields.put_some("delay_ms", delay);
        }
        StepAction::SetTimeout { node, timer, nth, after } => {
            fields.put("action", text("set-timeout"));
            fields.put("node", text(names.node(*node)));
            fields.put("timer", text(timer));
            ordinal(&mut fields, *nth);
            fields.put("after_ms", ms(*after));
        }
        StepAction::SetLink { between: ends, quality } => {
            fields.put("action", text("set-link"));
            between(names, &mut fields, ends);
            overrides(&mut fields, quality);
        }
        StepAction::SetNetwork { quality } => {
            fields.put("action", text("set-network"));
            overrides(&mut fields, quality);
        }
        StepAction::Configure { node, parameters: given, partitioning } => {
            fields.put("action", text("configure"));
            fields.put_some("node", node.map(|node| text(names.node(node))));
            let table = |given: &Parameters| {
                let mut values = Writer::default();
                parameters(&mut values, given);
                values.table()
            };
            if partitioning.is_empty() || !given.is_empty() {
                fields.put("parameters", table(given));
            }
            if !partitioning.is_empty() {
                fields.put("partitioning", table(partitioning));
            }
        }
    }
    fields.table().into()
}

fn done(names: &Names, fields: &mut Writer, action: &Action) {
    let mut begin = |word: &str, field: &str, endpoint: Option<Endpoint>| {
        fields.put("action", text(word));
        fields.put_some(field, endpoint.map(|endpoint| text(names.endpoint(endpoint))));
    };
    let mut node = |word, node: &NodeId| begin(word, "node", Some((*node).into()));
    match action {
        Action::Crash(one) => node("crash", one),
        Action::CrashUnsynced(one) => node("crash-unsynced", one),
        Action::Wipe(one) => node("wipe", one),
        Action::Restart(one) => node("restart", one),
        Action::Pause(one) => node("pause", one),
        Action::Resume(one) => node("resume", one),
        Action::Slow(one, times) => {
            node("slow", one);
            fields.put("times", integer(*times));
        }
        Action::SlowDisk(one, delay) => {
            node("slow-disk", one);
            fields.put("delay_ms", ms(*delay));
        }
        Action::SetClock(one, ahead_ns, drift_ppm) => {
            node("clock", one);
            fields.put_unless("ahead_ms", ahead_ns, &0, |ns| signed_ms(*ns));
            fields.put_unless("drift_ppm", drift_ppm, &0, |ppm| integer(*ppm));
        }
        Action::Lie(one, how) => {
            node("lie", one);
            fields.put("how", text(how.map_or(HONEST, Lie::id)));
        }
        Action::Reshape(Reshape::Join(one)) => node("join", one),
        Action::Reshape(Reshape::Leave(one)) => node("leave", one),
        Action::Reshape(Reshape::Remove(one)) => node("remove-node", one),
        Action::Isolate(endpoint) => begin("isolate", "site", Some(*endpoint)),
        Action::Move(endpoint, to) => {
            begin("move", "site", Some(*endpoint));
            position(fields, *to);
        }
        Action::Relocate(endpoint, site) => {
            begin("relocate", "name", Some(*endpoint));
            fields.put("site", text(names.site(*site)));
        }
        Action::Site(site, what) => {
            let word = match what {
                SiteAction::CutOff => "isolate",
                SiteAction::Rejoin => "rejoin",
                SiteAction::Lose => "lose",
                SiteAction::BringBack => "bring-back",
                SiteAction::Move(_) => "move",
            };
            begin(word, "", None);
            fields.put("site", text(names.site(*site)));
            if let SiteAction::Move(to) = what {
                coordinates(fields, *to);
            }
        }
        Action::CutOneWay(from, to) => {
            begin("cut-one-way", "from", Some(*from));
            fields.put("to", text(names.endpoint(*to)));
        }
        Action::Operate(client, call) => {
            begin(call.kind().name(), "client", Some((*client).into()));
            operate(fields, call);
        }
        Action::Ask(client, many) => {
            let word = match many {
                Many::Scan { .. } => "scan",
                Many::All => "query-all",
                Many::Pair { .. } => "pair",
            };
            begin(word, "client", Some((*client).into()));
            match many {
                Many::Scan { from, count } => {
                    key(fields, *from);
                    fields.put("count", integer(*count));
                }
                Many::All => {}
                Many::Pair { first, second } => {
                    key_of(fields, "first", first.0);
                    key_of(fields, "second", second.0);
                }
            }
        }
        Action::SetPace(client, value) => {
            begin("set-pace", "client", Some((*client).into()));
            given(fields, |each| _ = pace(&mut value.clone(), true, each), |_| ());
        }
        Action::Cut(a, b) => {
            begin("cut", "", None);
            between(names, fields, &[*a, *b]);
        }
        Action::Heal(a, b) => {
            begin("heal", "", None);
            between(names, fields, &[*a, *b]);
        }
        Action::HealAll => begin("heal-all", "", None),
        Action::Partition(groups) => {
            begin("partition", "", None);
            fields.put(
                "groups",
                Written::List(groups.iter().map(|group| endpoints(names, group).into()).collect()),
            );
        }
        Action::DropMessage(message) => message_step(fields, "drop-message", *message),
        Action::DuplicateMessage(message) => message_step(fields, "duplicate-message", *message),
        Action::HoldMessage(message) => message_step(fields, "hold-message", *message),
        Action::ReleaseMessage(message) => message_step(fields, "release-message", *message),
        Action::Reshape(Reshape::Split(at)) => {
            begin("split", "", None);
            key_of(fields, "key", at.0);
        }
        Action::Reshape(Reshape::Merge(at)) => {
            begin("merge", "", None);
            key_of(fields, "key", at.0);
        }
        Action::Reshape(Reshape::Shift(from, to)) => {
            begin("shift", "", None);
            key_of(fields, "from", from.0);
            key_of(fields, "to", to.0);
        }
        Action::Reshape(Reshape::Assign(at, to)) => {
            begin("assign", "", None);
            key_of(fields, "key", at.0);
            fields.put("owners", owners(names, to));
        }
        // A script never contains these, because its steps store only the changes.
        Action::Command(..) | Action::SetLink(..) | Action::SetNetwork(_) | Action::Configure(..) => {}
        // Its steps name kinds, and these have their numbers.
        Action::EditMessage(..) | Action::SetTimeout(..) => {}
        // Only the runner makes this one.
        Action::Skip => {}
    }
}

fn operate(fields: &mut Writer, call: &Call) {
    key(fields, call.key());
    let fresh = |value: Value| (value != Value::FRESH).then(|| integer(value.0));
    match *call {
        Call::Read { .. } | Call::Write { value: Value::TOMBSTONE, .. } => {}
        Call::Write { value, .. } | Call::Insert { value, .. } => fields.put_some("value", fresh(value)),
        Call::Cas { from, to, .. } => {
            fields.put_some("from", from.map(|from| integer(from.0)));
            fields.put_some("to", fresh(to));
        }
        Call::Add { amount, .. } => fields.put("amount", integer(amount)),
        Call::Remove { value, .. } => fields.put("value", integer(value.0)),
    }
}

/// Left out for the first key.
fn key(fields: &mut Writer, key: Key) {
    if key == Key::QUIET {
        fields.put("key", Written::Text(key.to_string()));
    } else if key != Key(0) {
        key_of(fields, "key", key.0);
    }
}

/// Left out for the first one.
fn ordinal(fields: &mut Writer, nth: Option<u32>) {
    match nth {
        Some(1) => {}
        Some(nth) => fields.put("nth", integer(nth)),
        None => fields.put("every", Written::Boolean(true)),
    }
}

fn message_step(fields: &mut Writer, action: &str, message: MessageId) {
    fields.put("action", text(action));
    fields.put("message", integer(message.0));
}
