//! The menu of a node.

use netsplit_gradebook::assignment::Permission;
use netsplit_protocols::profile::Coordinator;
use netsplit_sim::action::{Action, Lie};
use netsplit_sim::frame::{NodeFrame, Status};
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::Promotion;
use netsplit_sim::time::Span;

use super::model::{Command, Item, Menu};
use super::texts;
use crate::design::setup::controls::{self, AppliesFrom, Form, list};
use crate::map::Map;
use crate::map::picture::endpoints::script_label;
use crate::map::sharding_code::SHARDING;
use crate::state::run::large_cluster::longest_delay;
use crate::{describe, units};

/// How much longer each flush takes when the menu slows a disk.
const DISK_DELAY: Span = Span::from_ms(50);

impl Map<'_> {
    pub(super) fn node_menu(&self, id: NodeId) -> Option<Menu> {
        let node = self.run.frame.nodes.get(id.index())?;
        let mut menu = Menu::new(texts::node(self.run.node_name(id)));
        menu.items.extend(self.failover_item(node));
        let handover = self.handover_item(node).filter(|_| menu.items.is_empty());
        if node.status == Status::Paused {
            menu.item("resume", texts::RESUME, texts::RESUME_HINT, Action::Resume(id));
        }
        if node.status == Status::Down {
            menu.item("restart", texts::RESTART, texts::RESTART_HINT, Action::Restart(id));
        } else {
            menu.item("crash", texts::CRASH, texts::CRASH_HINT, Action::Crash(id));
        }
        if node.status == Status::Up {
            menu.item("pause", texts::PAUSE, texts::PAUSE_HINT, Action::Pause(id));
        }
        if node.slow > 1 {
            menu.item("normal-speed", texts::NORMAL_SPEED, texts::NORMAL_SPEED_HINT, Action::Slow(id, 1));
        } else {
            menu.items.push(Item { is_under_more: node.status != Status::Up, ..self.slowdown_item(id) });
        }
        menu.items.extend(SHARDING.get().map_or_else(Vec::new, |code| (code.membership)(self, id)));
        self.isolation(id.into(), &mut menu);
        menu.items.extend(handover);
        menu.item("look", texts::LOOK, texts::LOOK_HINT, Command::Inspect(id));
        self.add_replica_facts(id, &mut menu);
        if self.run.is_scripted() {
            menu.fact(
                texts::LABEL,
                script_label(self.run, id).unwrap_or_else(|| units::NO_SAMPLE.to_owned()),
            );
        } else {
            menu.fact(texts::ROLE, node.replica.role);
        }
        self.add_summary_facts(node, &mut menu);
        if let Some(term) = node.replica.term {
            menu.fact(self.run.term_word(), term.to_string());
        }
        menu.fact(texts::UTILISATION, units::percent(node.utilisation));
        menu.fact(texts::WAITING, units::count(node.queue as u64, texts::MESSAGE));
        let holds = self.run.session.scenario().nodes.get(id.index()).map_or(0, |node| node.holds);
        if holds > 0 {
            menu.fact(texts::HOLDS, texts::of_keys(node.replica.count_keys(), holds));
        }
        self.node_groups(node, &mut menu);
        Some(menu)
    }

    /// A backup that can't reach any primary offers its promotion first, because that is the usual next step.
    fn failover_item(&self, node: &NodeFrame) -> Option<Item> {
        let run = self.run;
        let is_its_primary = |other: &NodeFrame| {
            other.replica.leads
                && other.status == Status::Up
                && run.sides.of_node(other.id) == run.sides.of_node(node.id)
        };
        if node.status != Status::Up
            || run.session.is_sharded()
            || run.viewpoint.is_some()
            || run.frame.nodes.iter().any(is_its_primary)
        {
            return None;
        }
        let (index, force) = (0..)
            .zip(&run.session.about().commands)
            .find(|(_, command)| command.promotion == Some(Promotion::Forced))?;
        Some(Item::new(
            "fail-over",
            texts::MAKE_PRIMARY,
            force.summary,
            Action::Command(node.id, index, None),
        ))
    }

    /// A planned change of leader, by the protocol's own rules. It needs a leader that the node can reach.
    fn handover_item(&self, node: &NodeFrame) -> Option<Item> {
        let (run, id) = (self.run, node.id);
        let (leader, role) = run.leader().zip(run.leader_word())?;
        let is_follower = node.status == Status::Up && !node.replica.leads && run.is_present(id.into());
        if !is_follower || run.viewpoint.is_some() || !run.is_connected(leader.into(), id.into()) {
            return None;
        }
        let commands = &run.session.about().commands;
        let action = if matches!(run.session.profile().coordinator, Coordinator::ElectedLeader) {
            // Such a protocol lists its leadership transfer last.
            Action::Command(leader, commands.iter().rposition(|one| one.target)? as u8, Some(id))
        } else {
            // A backup that joins later is a read replica, which can only be promoted by force.
            run.session.scenario().nodes.get(id.index()).filter(|node| !node.spare)?;
            let index = commands.iter().position(|one| one.promotion == Some(Promotion::Requested))?;
            Action::Command(id, index as u8, None)
        };
        Some(Item::new(
            "make-leader",
            texts::make_leader(role),
            texts::instead_of(run.node_name(leader)),
            action,
        ))
    }

    fn node_groups(&self, node: &NodeFrame, menu: &mut Menu) {
        let (id, scenario) = (node.id, self.run.session.scenario());
        let now = |settings: &dyn Fn(&mut Form<'_>)| list(AppliesFrom::Now, settings);
        if node.status != Status::Down {
            self.commands(id, menu.group("commands", texts::COMMANDS, Vec::new()));
        }
        let lose = menu.group("lose", texts::LOSE, Vec::new());
        let unsynced = texts::CRASH_UNSYNCED_HINT;
        lose.item("crash-unsynced", texts::CRASH_UNSYNCED, unsynced, Action::CrashUnsynced(id));
        lose.item("wipe", texts::WIPE, texts::WIPE_HINT, Action::Wipe(id));

        let speed = now(&|form| controls::speed(&mut node.slow.clone(), form));
        let speed = menu.group("slow", texts::SLOW_GROUP, speed);
        if node.slow > 1 {
            speed.now = texts::times(node.slow);
        }
        if node.disk_delay > Span::ZERO {
            let separator = if speed.now.is_empty() { "" } else { ", " };
            speed.now = format!("{}{separator}{}", speed.now, texts::disk_plus(units::span(node.disk_delay)));
            let hint = texts::restore_disk_hint(units::span(node.disk_delay));
            speed.item("normal-disk", texts::RESTORE_DISK, hint, Action::SlowDisk(id, Span::ZERO));
        } else {
            let hint = texts::slow_disk_hint(units::span(DISK_DELAY));
            speed.item("slow-disk", texts::SLOW_DISK, hint, Action::SlowDisk(id, DISK_DELAY));
        }
        let (ahead_ns, drift_ppm) = (node.clock_ahead_ns, node.clock_drift_ppm);
        let clock = now(&|form| controls::clock(&mut ahead_ns.clone(), &mut drift_ppm.clone(), form));
        let clock = menu.group("clock", texts::CLOCK, clock);
        if (ahead_ns, drift_ppm) != (0, 0) {
            clock.now = describe::clock(ahead_ns, drift_ppm);
            clock.item(
                "clock-right",
                texts::CLOCK_RIGHT,
                texts::CLOCK_RIGHT_HINT,
                Action::SetClock(id, 0, 0),
            );
        }
        let lies = menu.group("lie", texts::LIE, Vec::new());
        if let Some(lie) = node.lie {
            lies.now = lie_title(lie).to_ascii_lowercase();
            lies.item("honest", texts::HONEST, texts::HONEST_HINT, Action::Lie(id, None));
        }
        for lie in Lie::ALL.into_iter().filter(|lie| node.lie != Some(*lie)) {
            lies.item(lie.id(), lie_title(lie), lie.summary(), Action::Lie(id, Some(lie)));
        }
        let (about, values, nodes) =
            (self.run.session.about(), &node.configuration.values, scenario.group_size());
        let own = now(&|form| controls::parameters(about, &mut values.clone(), nodes, form));
        // A script's parameters only say which guarantees to check.
        if !self.run.is_scripted() {
            menu.group("settings", texts::SETTINGS, own).needs = Some(Permission::Settings);
        }
        if let Some(node) = scenario.nodes.get(id.index()) {
            let may_wait = controls::may_wait(scenario, id);
            let own = |form: &mut Form<'_>| controls::node(&mut node.clone(), may_wait, form);
            let hardware = menu.group("machine", texts::HARDWARE, list(AppliesFrom::Start, own));
            hardware.needs = Some(Permission::Hardware);
            self.region(node.region, hardware);
        }
        menu.groups.retain(|group| !group.items.is_empty() || !group.fields.is_empty());
    }

    /// Between continents, a tenfold service time disappears in the network's delay. So the factor grows until one message
    /// from every node takes almost half of that delay, which is visible without overloading a leader.
    fn slowdown_item(&self, id: NodeId) -> Item {
        let (run, node) = (self.run, &self.run.session.setup().nodes[id.index()]);
        let work = node.service + node.service_per_operation + node.fsync;
        if work == Span::ZERO {
            return Item::new("slow", texts::slow(10), texts::SLOW_WITHOUT_WORK_HINT, Action::Slow(id, 10));
        }
        let most = 0.45 * longest_delay(&run.session, &run.frame).as_ms()
            / (work.as_ms() * run.members().len() as f64);
        let times = [100, 50, 30, 20].into_iter().find(|times| f64::from(*times) <= most).unwrap_or(10);
        Item::new("slow", texts::slow(times), texts::SLOW_HINT, Action::Slow(id, times))
    }

    /// Adds the actions on a whole region, if there are several regions.
    fn region(&self, region: u16, menu: &mut Menu) {
        let nodes = &self.run.session.scenario().nodes;
        if self.run.has_sites() || nodes.iter().all(|node| node.region == region) {
            return;
        }
        let here = self.run.frame.nodes.iter().zip(nodes).filter(|(_, node)| node.region == region);
        let (down, up): (Vec<_>, Vec<_>) =
            here.map(|(node, _)| node).partition(|node| node.status == Status::Down);
        let count = |nodes: &[&NodeFrame]| units::count(nodes.len() as u64, texts::NODE);
        let all = |nodes: &[&NodeFrame], action: fn(NodeId) -> Action| {
            Command::All(nodes.iter().map(|node| action(node.id)).collect())
        };
        if !up.is_empty() {
            let hint = match up[..] {
                [node] => texts::crash_last_node_hint(self.run.node_name(node.id)),
                _ => texts::crash_region_hint(count(&up)),
            };
            menu.item("crash-region", texts::CRASH_REGION, hint, all(&up, Action::Crash));
        }
        if !down.is_empty() {
            let hint = texts::restart_region_hint(count(&down));
            menu.item("restart-region", texts::RESTART_REGION, hint, all(&down, Action::Restart));
        }
    }

    fn commands(&self, id: NodeId, menu: &mut Menu) {
        for (index, command) in self.run.session.about().commands.iter().enumerate() {
            let send = |target| Action::Command(id, index as u8, target);
            let others = self
                .run
                .frame
                .nodes
                .iter()
                .map(|node| node.id)
                .filter(|other| *other != id && self.run.is_present((*other).into()));
            let effect = if command.target {
                let to = |node: NodeId| (self.run.node_name(node).to_owned(), send(Some(node)));
                Command::OneOf(others.map(to).collect())
            } else {
                Command::One(send(None))
            };
            menu.item(command.id, command.title, command.summary, effect);
        }
    }
}

fn lie_title(lie: Lie) -> &'static str {
    match lie {
        Lie::WrongValues => texts::WRONG_VALUES,
        Lie::TwoFaced => texts::TWO_FACED,
        Lie::EmptyPromises => texts::FALSE_ACKS,
        Lie::Colluding => texts::COLLUDE,
    }
}
