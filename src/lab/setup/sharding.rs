//! The controls for sharding: the scheme and its parameters. They are read off the schemes' descriptions.

use netsplit_protocols::partitioning::layout;
use netsplit_protocols::partitioning::{self, Partitioner};
use netsplit_scenario::model::{Partitioning, Scenario};
use netsplit_sim::protocol::Parameter;

use crate::setup::controls::{self, Control, Entry, Form, Takes};
use crate::shell::{Lab, Tone};
use crate::texts;
use crate::workspace::locks::Lock;

/// Comes before the name of a parameter, as in scenarios.
const PREFIX: &str = "partitioning.";
const SCHEME: &str = "scheme";
const OFF: &str = "off";
/// The general parameters that decide where keys are. Like all of a scheme's own, they change the run from its start.
const FROM_START: [&str; 3] = ["replicas", "placement", "tag"];
/// With fewer keys there is little to shard.
const KEYS: u32 = 60;

impl Lab {
    pub fn scheme_control(&self) -> Vec<Control> {
        let titles =
            partitioning::ALL.iter().map(|entry| (entry.about)()).map(|about| (about.id, about.title));
        let of = [(OFF, texts::menus::NO_SHARDING)].into_iter().chain(titles);
        let mut chosen = self.run.scheme().map_or(OFF, |about| about.id).to_owned();
        controls::list(Takes::FromStart, |form| {
            form.setting(SCHEME, texts::menus::SHARDING, texts::menus::SHARDING_HELP).choice(of, &mut chosen);
        })
    }

    /// The parameters of the scheme, the most useful first.
    pub(crate) fn split_controls(&self) -> Vec<Control> {
        let nodes = self.run.names.nodes.len() as u16;
        let all = self.run.session.partitioning();
        let control = |(place, (parameter, mut value)): (usize, (Parameter, u64))| {
            let takes = if is_structural(place, &parameter) { Takes::FromStart } else { Takes::Now };
            controls::list(takes, |form| controls::parameter(&parameter, PREFIX, &mut value, nodes, form))
        };
        let mut controls: Vec<Control> = all.into_iter().enumerate().flat_map(control).collect();
        // The number of replicas, then the scheme's own, then the rest.
        let own = controls.len().saturating_sub(layout::parameters().len());
        if let Some(rest) = controls.get_mut(1..) {
            rest.rotate_right(own);
        }
        controls
    }

    /// Sets a parameter of the sharding. `false` if there is none of that name.
    pub(crate) fn set_split(&mut self, control: &str, entry: &Entry) -> bool {
        if let (SCHEME, Entry::Choice(id)) = (control, entry) {
            self.choose_scheme(id);
            return true;
        }
        let nodes = self.run.names.nodes.len() as u16;
        let mut known = self.run.session.partitioning().into_iter().enumerate();
        let found = known.find_map(|(place, (parameter, old))| {
            let mut new = old;
            let set = |form: &mut Form<'_>| controls::parameter(&parameter, PREFIX, &mut new, nodes, form);
            controls::enter(control, entry, set).then_some((place, parameter, old, new))
        });
        let Some((place, parameter, old, new)) = found else { return false };
        if new == old {
            return true;
        }
        if is_structural(place, &parameter) || self.at_start() {
            let mut scenario = self.run.session.scenario().clone();
            if let Some(chosen) = &mut scenario.partitioning {
                chosen.set(&parameter, new, nodes);
            }
            scenario.clamp_counts();
            self.edit_from_start(scenario);
        } else if self.allows(Lock::Protocol) {
            let group = self.group;
            self.do_now(|session| session.configure_partitioning(parameter.id, new, Some(group)));
        }
        true
    }

    fn choose_scheme(&mut self, id: &str) {
        let mut scenario = self.run.session.scenario().clone();
        let (found, old) = (partitioning::find(id), scenario.partitioning.as_ref());
        if (found.is_none() && id != OFF) || old.map_or(OFF, |old| &old.scheme) == id {
            return;
        }
        let more_keys = old.is_none() && scenario.keys < KEYS;
        if more_keys {
            scenario.keys = KEYS;
        }
        self.group += 1;
        change_scheme(&mut scenario, found);
        if !self.edit_from_start(scenario) {
            return;
        }
        let Some(found) = found else { return self.say(texts::NOT_SHARDED_NOW) };
        let mut text = texts::sharded_now((found.about)().title);
        if more_keys {
            text.push_str(&texts::more_keys_now(KEYS));
        }
        self.notice(Tone::Plain, text);
    }
}

/// Whether a parameter decides where keys are. `place`: its place among all.
fn is_structural(place: usize, parameter: &Parameter) -> bool {
    place >= layout::parameters().len() || FROM_START.contains(&parameter.id)
}

pub(crate) fn change_scheme(scenario: &mut Scenario, to: Option<&'static Partitioner>) {
    let Some(to) = to else {
        scenario.partitioning = None;
        scenario.remove_sharding();
        scenario.clamp_counts();
        return;
    };
    let about = (to.about)();
    let old = scenario.partitioning.take();
    let mut chosen = Partitioning::new(about.id);
    if let Some(old) = old {
        chosen.parameters = old.parameters;
        let known: Vec<_> = layout::parameters().into_iter().chain(about.parameters).collect();
        chosen.parameters.retain(|id, _| known.iter().any(|parameter| parameter.id == id));
        if about.ordered {
            chosen.blocks = old.blocks;
        }
    }
    scenario.partitioning = Some(chosen);
    scenario.clamp_counts();
}
