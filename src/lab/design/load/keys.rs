//! The choice between uniform, skewed and rising keys, and one hot key. It applies to every client, from the start of the run.

use netsplit_scenario::model::{Lock, limits};
use netsplit_sim::setup::KeyPick;

use super::{replay_with, texts};
use crate::design::setup::rising_keys::{has_rising_keys, make_room_for_new_keys, return_to};
use crate::state::run::Run;
use crate::state::run::load_view::has_hot_key;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

/// Zipf's law ranks keys in their order, so the popular ones are neighbours. With this exponent, the first quarter of the
/// keys gets over half of the requests, but no single key dominates, so a split helps.
const SKEWED: KeyPick = KeyPick::Zipf { exponent: 0.7 };
/// The first key gets at least 83% of the requests, however many keys there are, so no scheme can spread the load.
const HOT: KeyPick = KeyPick::Zipf { exponent: 3.0 };

const CHOICES: [(&str, &str, KeyPick); 4] = [
    ("uniform", texts::UNIFORM, KeyPick::Uniform),
    ("skewed", texts::SKEWED, SKEWED),
    ("rising", texts::RISING, KeyPick::Sequential),
    ("hot", texts::HOT, HOT),
];

fn name(keys: KeyPick) -> &'static str {
    match keys {
        KeyPick::Uniform | KeyPick::Zipf { exponent: 0.0 } | KeyPick::Tenants { exponent: 0.0, .. } => {
            "uniform"
        }
        _ if has_hot_key(keys) => "hot",
        KeyPick::Sequential => "rising",
        KeyPick::Zipf { .. } | KeyPick::Tenants { .. } | KeyPick::Growing { .. } => "skewed",
    }
}

/// The name and the label of each choice, and the name of the current one.
pub fn choices(run: &Run) -> (Vec<(&'static str, &'static str)>, &'static str) {
    let mut choices = CHOICES.map(|(name, label, _)| (name, label)).to_vec();
    let mut names = run.session.scenario().clients.iter().map(|client| name(client.keys));
    let first = names.next().unwrap_or("uniform");
    if names.all(|name| name == first) {
        return (choices, first);
    }
    choices.push(("mixed", texts::MIXED));
    (choices, "mixed")
}

pub fn choose(workspace: &mut Workspace, side: Side, name: &str) {
    let Some((.., keys)) = CHOICES.into_iter().find(|(known, ..)| *known == name) else { return };
    let run = &workspace.runs[side];
    let mut scenario = run.session.scenario().clone();
    for client in &mut scenario.clients {
        client.keys = keys;
    }
    // A client would run through a few dozen keys so fast that every shard would get the same load.
    let may_resize =
        run.session.is_sharded() && !run.is_locked(Lock::Protocol) && workspace.page.rules().is_none();
    let usual = run.load_view.usual_keys.filter(|_| scenario.keys == limits::KEYS).unwrap_or(scenario.keys);
    if may_resize {
        if keys == KeyPick::Sequential {
            make_room_for_new_keys(&mut scenario);
        } else if has_rising_keys(run.session.scenario()) {
            return_to(&mut scenario, usual);
        }
    }
    if replay_with(workspace, side, &scenario) {
        workspace.runs[side].load_view.usual_keys = Some(usual);
    }
}
