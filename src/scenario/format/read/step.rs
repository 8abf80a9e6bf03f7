//! Reads the steps of the script.

use netsplit_sim::action::{Action, Lie, Reshape};
use netsplit_sim::faults::edit::MessageEdit;
use netsplit_sim::history::{Call, Many};
use netsplit_sim::ids::{Endpoint, Key, MessageId, SiteId, Value};
use netsplit_sim::setup::Pace;
use netsplit_sim::sites::SiteAction;

use super::{
    SettingsReader, all_named, between, coordinates, link_overrides, named, named_site, overrides, owners,
    parameters, position, require_named, role_hint, unknown,
};
use crate::format::fields::{Fields, ms, span, whole};
use crate::format::tree::Value as Written;
use crate::model::limits;
use crate::model::names::Names;
use crate::model::settings;
use crate::model::{Step, StepAction};
use crate::problem::one_of;
use crate::problem::texts;

/// The names of all actions, with spaces between them.
pub const ACTIONS: &str = "cut cut-one-way heal heal-all partition isolate rejoin lose bring-back crash crash-unsynced wipe \
    restart pause resume slow slow-disk clock lie delay-message drop-message duplicate-message hold-message release-message \
    set-timeout command move relocate set-link set-network read write delete cas add insert remove scan query-all pair join leave remove-node split merge \
    shift assign set-pace configure";

/// The action that a user probably means by a name that other tools use.
fn synonym(word: &str) -> Option<&'static str> {
    Some(match word {
        "netsplit" => "partition",
        "disconnect" | "block" => "cut",
        "cut-off" => "isolate",
        "connect" | "reconnect" | "repair" => "heal",
        "kill" | "stop" | "fail" => "crash",
        "start" | "recover" => "restart",
        "freeze" => "pause",
        "continue" => "resume",
        "delay" => "delay-message",
        "duplicate" => "duplicate-message",
        "timeout" | "set-timer" => "set-timeout",
        "disk" | "slow-fsync" => "slow-disk",
        "drop" => "drop-message",
        "promote" | "force" | "transfer" => "command",
        "get" => "read",
        "put" => "write",
        "del" => "delete",
        "increment" => "add",
        _ => return None,
    })
}

pub(super) fn step(fields: &mut Fields<'_>, names: &Names) -> Step {
    let at = fields.require_time("at_ms");
    let action = fields.require_text("action", &one_of(ACTIONS.split(' ')));
    let action = known_action(fields, &action, names);
    Step { at, action: action.unwrap_or(StepAction::Do(Action::HealAll)) }
}

/// An action without a time. Problems go to the table's reader.
pub fn step_action(mut fields: Fields<'_>, names: &Names) -> Option<StepAction> {
    let action = fields.require_text("action", &one_of(ACTIONS.split(' ')));
    let action = known_action(&mut fields, &action, names);
    fields.finish();
    action
}

/// `None` if there is no such action or a field is wrong; both are reported.
fn known_action(fields: &mut Fields<'_>, action: &str, names: &Names) -> Option<StepAction> {
    let node = |fields: &mut Fields<'_>| require_named(fields, "node", names, texts::A_NODE, Endpoint::node);
    let client =
        |fields: &mut Fields<'_>| require_named(fields, "client", names, texts::A_CLIENT, Endpoint::client);
    let endpoint =
        |fields: &mut Fields<'_>, name| require_named(fields, name, names, texts::AN_ENDPOINT, Some);
    let numbered_key = |fields: &mut Fields<'_>| {
        let key = fields.integer::<u32>("key", 1..=limits::KEYS.into());
        Key(key.map_or(0, |key| key - 1))
    };
    // Files count keys from 1. Key 0 maps to a key that no scenario has, so it is rejected later.
    let need_key = |fields: &mut Fields<'_>, name| {
        Key(fields.require_integer::<u32>(name, &texts::a_key(limits::KEYS)).wrapping_sub(1))
    };
    let any = 1..=limits::VALUE as i64;
    let value = |fields: &mut Fields<'_>, name| fields.integer(name, any.clone()).map_or(Value::FRESH, Value);
    let message = |fields: &mut Fields<'_>| MessageId(fields.require_integer("message", texts::A_MESSAGE));
    let numbered =
        |fields: &mut Fields<'_>| MessageId(fields.require_integer("message", texts::NUMBER_OR_ADDRESS));
    // Every field is read, also after a wrong one, so that all problems are reported.
    let of_client = |fields: &mut Fields<'_>, call: &dyn Fn(&mut Fields<'_>) -> Call| {
        let (client, call) = (client(fields), call(fields));
        client.map(|client| Action::Operate(client, call))
    };
    let asks = |fields: &mut Fields<'_>, many: &dyn Fn(&mut Fields<'_>) -> Many| {
        let (client, many) = (client(fields), many(fields));
        client.map(|client| Action::Ask(client, many))
    };
    let two = |fields: &mut Fields<'_>, make: fn(Endpoint, Endpoint) -> Action| {
        let [a, b] = between(fields, names);
        Some(make(a, b))
    };
    let done = match action {
        "cut" => two(fields, Action::Cut),
        "cut-one-way" => {
            let (from, to) = (endpoint(fields, "from"), endpoint(fields, "to"));
            from.zip(to).map(|(from, to)| Action::CutOneWay(from, to))
        }
        "heal" => two(fields, Action::Heal),
        "heal-all" => Some(Action::HealAll),
        "partition" => Some(Action::Partition(groups(fields, names))),
        "isolate" => match target(fields, names) {
            Target::Site(site) => Some(Action::Site(site, SiteAction::CutOff)),
            Target::Endpoint(endpoint) => endpoint.map(Action::Isolate),
        },
        "rejoin" => site(fields, names).map(|site| Action::Site(site, SiteAction::Rejoin)),
        "lose" => site(fields, names).map(|site| Action::Site(site, SiteAction::Lose)),
        "bring-back" => site(fields, names).map(|site| Action::Site(site, SiteAction::BringBack)),
        "crash" => node(fields).map(Action::Crash),
        "crash-unsynced" => node(fields).map(Action::CrashUnsynced),
        "wipe" => node(fields).map(Action::Wipe),
        "restart" => node(fields).map(Action::Restart),
        "pause" => node(fields).map(Action::Pause),
        "resume" => node(fields).map(Action::Resume),
        "slow" => {
            let node = node(fields);
            let times = fields.require_integer("times", &texts::slowness(limits::SLOW));
            node.map(|node| Action::Slow(node, times))
        }
        "slow-disk" => {
            let (node, delay) = (
                node(fields),
                fields.require_value("delay_ms", &texts::disk_delay(limits::DELAY.as_ms()), span),
            );
            node.zip(delay).map(|(node, delay)| Action::SlowDisk(node, delay))
        }
        "clock" => {
            let node = node(fields);
            let ahead_ns =
                libm::round(fields.value("ahead_ms", texts::MILLISECONDS, ms).unwrap_or_default() * 1e6)
                    as i64;
            let most = i64::from(limits::DRIFT_PPM);
            let drift_ppm = fields.integer("drift_ppm", -most..=most).unwrap_or_default();
            node.map(|node| Action::SetClock(node, ahead_ns, drift_ppm))
        }
        "lie" => {
            let (node, how) = (node(fields), lie(fields)?);
            node.map(|node| Action::Lie(node, how))
        }
        "delay-message" => {
            let address = message_address(fields, names);
            let delay = fields.require_value("delay_ms", &texts::message_delay(limits::DELAY.as_ms()), span);
            return Some(address?(MessageEdit::Delay(delay?)));
        }
        "drop-message" if has_address(fields) => {
            return Some(message_address(fields, names)?(MessageEdit::Drop));
        }
        "duplicate-message" if has_address(fields) => {
            return Some(message_address(fields, names)?(MessageEdit::Duplicate));
        }
        "set-timeout" => {
            let (node, timer) = (node(fields), fields.require_text("timer", texts::A_TIMER));
            let (nth, after) = (
                ordinal(fields),
                fields.require_value("after_ms", &texts::timeout(limits::DELAY.as_ms()), span),
            );
            return Some(StepAction::SetTimeout { node: node?, timer, nth, after: after? });
        }
        "drop-message" => Some(Action::DropMessage(numbered(fields))),
        "duplicate-message" => Some(Action::DuplicateMessage(numbered(fields))),
        "hold-message" => Some(Action::HoldMessage(message(fields))),
        "release-message" => Some(Action::ReleaseMessage(message(fields))),
        "command" => {
            let (node, command) = (node(fields), fields.require_text("command", texts::COMMAND_NAME));
            let target = match fields.get("target") {
                None => None,
                Some(tree) => {
                    Some(named(fields.reader(), &fields.path("target"), tree, names, Endpoint::node)?)
                }
            };
            return Some(StepAction::Command { node: node?, command, target });
        }
        "move" => match target(fields, names) {
            Target::Site(site) => Some(Action::Site(site, SiteAction::Move(coordinates(fields)))),
            Target::Endpoint(endpoint) => {
                let position = position(fields);
                endpoint.map(|endpoint| Action::Move(endpoint, position))
            }
        },
        "relocate" => {
            let (endpoint, site) = (endpoint(fields, "name"), site(fields, names));
            endpoint.zip(site).map(|(endpoint, site)| Action::Relocate(endpoint, site))
        }
        "set-link" => {
            return Some(StepAction::SetLink {
                between: between(fields, names),
                quality: link_overrides(fields),
            });
        }
        "set-network" => return Some(StepAction::SetNetwork { quality: overrides(fields) }),
        "read" => of_client(fields, &|fields| Call::Read { key: key(fields) }),
        "write" => {
            of_client(fields, &|fields| Call::Write { key: key(fields), value: value(fields, "value") })
        }
        "delete" => of_client(fields, &|fields| Call::delete(key(fields))),
        "cas" => of_client(fields, &|fields| Call::Cas {
            key: key(fields),
            // A counter can be 0.
            from: fields.integer("from", 0..=*any.end()).map(Value),
            to: value(fields, "to"),
        }),
        "add" => of_client(fields, &|fields| Call::Add {
            key: key(fields),
            amount: fields.require_integer("amount", &texts::amount(limits::AMOUNT)),
        }),
        "insert" => {
            of_client(fields, &|fields| Call::Insert { key: key(fields), value: value(fields, "value") })
        }
        "remove" => of_client(fields, &|fields| Call::Remove {
            key: key(fields),
            value: Value(fields.require_integer("value", &texts::element(limits::VALUE))),
        }),
        "scan" => asks(fields, &|fields| Many::Scan {
            from: numbered_key(fields),
            count: fields.require_integer("count", &texts::key_count(limits::KEYS)),
        }),
        "query-all" => asks(fields, &|_| Many::All),
        "pair" => asks(fields, &|fields| Many::Pair {
            first: need_key(fields, "first"),
            second: need_key(fields, "second"),
        }),
        "join" => node(fields).map(|node| Action::Reshape(Reshape::Join(node))),
        "leave" => node(fields).map(|node| Action::Reshape(Reshape::Leave(node))),
        "remove-node" => node(fields).map(|node| Action::Reshape(Reshape::Remove(node))),
        "split" => Some(Action::Reshape(Reshape::Split(need_key(fields, "key")))),
        "merge" => Some(Action::Reshape(Reshape::Merge(need_key(fields, "key")))),
        "shift" => Some(Action::Reshape(Reshape::Shift(need_key(fields, "from"), need_key(fields, "to")))),
        "assign" => Some(Action::Reshape(Reshape::Assign(need_key(fields, "key"), owners(fields, names)))),
        "set-pace" => {
            let (client, mut pace) = (client(fields), Pace::Silent);
            fields.require("pace", texts::PACE_TABLE);
            settings::pace(&mut pace, true, &mut SettingsReader::of(fields));
            client.map(|client| Action::SetPace(client, pace))
        }
        "configure" => return configure(fields, names),
        word => match synonym(word) {
            Some(meant) => {
                let (path, line) = (fields.path("action"), fields.get("action").and_then(|tree| tree.line));
                let meant = texts::did_you_mean(format_args!("{meant:?}"));
                fields.reader().add(line, &path, texts::no_such(format_args!("{word:?}"), meant));
                fields.rest();
                None
            }
            None => return unknown(fields, "action", ACTIONS.split(' ')),
        },
    };
    done.map(StepAction::Do)
}

/// Whether a step names its message by sender, receiver and kind, and not by number.
fn has_address(fields: &mut Fields<'_>) -> bool {
    fields.get("message").is_none()
        && ["from", "to", "kind"].into_iter().any(|name| fields.get(name).is_some())
}

/// Reads which message a step edits, and returns a function that makes the step.
fn message_address(
    fields: &mut Fields<'_>,
    names: &Names,
) -> Option<impl FnOnce(MessageEdit) -> StepAction + use<>> {
    let [from, to] = ["from", "to"].map(|name| require_named(fields, name, names, texts::AN_ENDPOINT, Some));
    let (kind, nth) = (fields.require_text("kind", texts::MESSAGE_KIND), ordinal(fields));
    let (from, to) = from.zip(to)?;
    Some(move |edit| StepAction::EditMessage { from, to, kind, nth, edit })
}

/// Reads the fields `nth` and `every`. `None` means every matching message or timer.
fn ordinal(fields: &mut Fields<'_>) -> Option<u32> {
    let nth = fields.value("nth", texts::ORDINAL, whole);
    let is_every = fields.boolean("every") == Some(true);
    if is_every && nth.is_some() {
        let line = fields.get("nth").and_then(|tree| tree.line);
        fields.reader().add(line, &fields.path("nth"), texts::only_expected(texts::NTH_OR_EVERY));
    }
    (!is_every).then_some(nth.unwrap_or(1))
}

/// The target of a step.
enum Target {
    Site(SiteId),
    /// `None` if there is no such endpoint, which is reported.
    Endpoint(Option<Endpoint>),
}

/// The field `site` of a step that takes a site, or a single node or client.
fn target(fields: &mut Fields<'_>, names: &Names) -> Target {
    let Some(tree) = fields.require("site", texts::ANY_PLACE) else { return Target::Endpoint(None) };
    let name = if let Written::Text(name) = &tree.value { name } else { "" };
    match (names.find_site(name), names.find(name)) {
        (Some(site), _) => Target::Site(site),
        (None, None) if !names.sites.is_empty() && !name.is_empty() && names.find_role(name).is_none() => {
            let known = names.sites.iter().chain(&names.nodes).chain(&names.clients);
            let expected = texts::name_of(texts::SITE_NODE_OR_CLIENT, one_of(known.map(String::as_str)));
            let message = texts::expected(expected, format_args!("{name:?}")) + &role_hint(name, names);
            fields.reader().add(tree.line, &fields.path("site"), message);
            Target::Endpoint(None)
        }
        _ => Target::Endpoint(named(fields.reader(), &fields.path("site"), tree, names, Some)),
    }
}

/// The field `site` of a step that takes only a site.
fn site(fields: &mut Fields<'_>, names: &Names) -> Option<SiteId> {
    let tree = fields.require("site", texts::A_SITE)?;
    named_site(fields, tree, names)
}

/// The value that makes a node honest again.
pub(crate) const HONEST: &str = "honest";

fn lie(fields: &mut Fields<'_>) -> Option<Option<Lie>> {
    let ways = Lie::ALL.map(Lie::id);
    let ways = || ways.into_iter().chain([HONEST]);
    let how = fields.require_text("how", &one_of(ways()));
    match Lie::ALL.into_iter().find(|lie| lie.id() == how) {
        Some(lie) => Some(Some(lie)),
        None if how == HONEST => Some(None),
        None => unknown(fields, "how", ways()),
    }
}

fn groups(fields: &mut Fields<'_>, names: &Names) -> Vec<Vec<Endpoint>> {
    let Some(tree) = fields.require("groups", texts::LISTS_OF_NAMES) else { return Vec::new() };
    let (reader, path) = (fields.reader(), fields.path("groups"));
    let groups = reader.list(&path, tree, limits::ENDPOINTS);
    groups.into_iter().map(|(_, tree)| all_named(reader, &path, tree, names, Some)).collect()
}

fn configure(fields: &mut Fields<'_>, names: &Names) -> Option<StepAction> {
    let node = match fields.get("node") {
        None => None,
        Some(tree) => Some(named(fields.reader(), &fields.path("node"), tree, names, Endpoint::node)?),
    };
    let given = |fields: &mut Fields<'_>, name, tree| {
        let path = fields.path(name);
        let mut fields = fields.reader().table(&path, tree);
        let parameters = parameters(&mut fields);
        fields.finish();
        parameters
    };
    let partitioning = fields.get("partitioning").map(|tree| given(fields, "partitioning", tree));
    let own = match &partitioning {
        Some(_) => fields.get("parameters"),
        None => fields.require("parameters", texts::PARAMETER_TABLE),
    };
    let parameters = own.map(|tree| given(fields, "parameters", tree)).unwrap_or_default();
    Some(StepAction::Configure { node, parameters, partitioning: partitioning.unwrap_or_default() })
}

/// The key of an operation: a number counted from 1, or `"x"`.
fn key(fields: &mut Fields<'_>) -> Key {
    let read = |value: &Written| match value {
        Written::Text(name) => (*name == Key::QUIET.to_string()).then_some(Key::QUIET),
        _ => whole(value).map(|number: u32| Key(number.wrapping_sub(1))).filter(|key| *key != Key::QUIET),
    };
    fields.value("key", &texts::key_or_x(limits::KEYS), read).unwrap_or(Key(0))
}
