//! Validates the script steps that need sharded data.

use netsplit_protocols::partitioning::Partitioned;
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::history::Many;
use netsplit_sim::ids::NodeId;
use netsplit_sim::layout::Layout;
use netsplit_sim::protocol::About;

use super::ScriptState;
use crate::build::validate::Validator;
use crate::build::{given_values, sharding};
use crate::model::Parameters;
use crate::model::limits;
use crate::problem::texts;

impl ScriptState {
    /// Rejects an action that can never succeed. The cluster decides about the others when they run.
    pub(super) fn check_sharded(&self, check: &mut Validator, field: &str, about: &About, action: &Action) {
        if matches!(action, Action::Reshape(change) if self.membership.allows(change)) {
            return;
        }
        let at = |name: &str| format!("{field}.{name}");
        if let Action::Reshape(change) = action
            && let Some((name, message)) = self.membership.mistake(change, &self.departed, check)
        {
            return check.add(at(name), message);
        }
        let asks = matches!(action, Action::Ask(..));
        let is_about_a_node =
            matches!(action, Action::Reshape(Reshape::Join(_) | Reshape::Leave(_) | Reshape::Remove(_)));
        if self.layout.is_none() && !(asks && about.transactions || is_about_a_node && self.has_controller) {
            let what = if asks { texts::QUERIES } else { texts::RESHARDING };
            let message = texts::needs_sharding(what);
            return check
                .add(at("action"), if is_about_a_node { texts::or_controller(message) } else { message });
        }
        match action {
            Action::Ask(_, Many::Scan { count, .. }) => {
                check.integer(&at("count"), u64::from(*count), 1, limits::KEYS.into());
            }
            Action::Ask(_, Many::Pair { first, second }) if first == second => {
                check.add(at("second"), texts::TWO_KEYS);
            }
            Action::Reshape(Reshape::Leave(NodeId(0)) | Reshape::Remove(NodeId(0)))
                if self.layout.as_ref().is_some_and(Layout::has_one_controller) =>
            {
                let name = check.names.node(NodeId(0)).to_owned();
                check.add(at("node"), texts::keeps_shard_map(name));
            }
            Action::Reshape(Reshape::Assign(_, owners)) if owners.is_empty() => {
                check.add(at("owners"), texts::AN_OWNER);
            }
            Action::Reshape(Reshape::Assign(_, owners)) => check.owners(&at("owners"), owners),
            _ => {}
        }
    }

    /// The sharding with some parameters changed.
    pub(super) fn configured(
        &self,
        check: &mut Validator,
        field: &str,
        only: Option<NodeId>,
        given: &Parameters,
    ) -> Option<Layout> {
        if given.is_empty() {
            return self.layout.clone();
        }
        let field = format!("{field}.partitioning");
        let Some(mut layout) = self.layout.clone() else {
            check.add(field, texts::needs_sharding(texts::PARAMETERS));
            return None;
        };
        if only.is_some() {
            check.add(field, texts::SAME_FOR_ALL_NODES);
            return Some(layout);
        }
        let partitioner = layout.partitioner();
        let all = self.parameters.len() as u16;
        let mut values = sharding::values(&layout);
        let known = sharding::parameters(partitioner);
        for (index, value) in given_values(check, &field, (partitioner.about)().id, &known, all, given) {
            values[index] = value;
        }
        let had_one_controller = layout.has_one_controller();
        sharding::set_values(&mut layout, &values);
        if layout.has_one_controller() != had_one_controller {
            check.add(format!("{field}.controllers"), texts::ONE_CONTROLLER_IS_FIXED);
        }
        Some(layout)
    }
}
