//! Describes a single step of the script as a cause: what is wrong, where, and for how long.

use netsplit_scenario::describe::Phrasing;
use netsplit_scenario::describe::fault_spans::{Fault as Kind, fault_spans};
use netsplit_scenario::model::{Overrides, Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::faults::edit::MessageEdit;
use netsplit_sim::ids::{Endpoint, NodeId};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::{Span, Time};

use super::faults::{Fault, Faults};
use super::labels::{clock_error, unreliability};
use super::texts;
use crate::state::run::Run;
use crate::{describe, units};

/// Whether an operator takes this step. Any other step is something that happens to the cluster.
pub(crate) fn is_command(step: &Step) -> bool {
    matches!(step.action, StepAction::Command { .. } | StepAction::Do(Action::Reshape(_)))
}

impl Run {
    /// `None` for a repair, which only ends an earlier fault.
    pub(crate) fn fault_of_step(&self, step: &Step) -> Option<Fault> {
        let mut fault = match &step.action {
            StepAction::Do(action) => self.fault_of_action(step, action)?,
            StepAction::SetNetwork { quality } => self.unreliable(step, quality, None)?,
            StepAction::SetLink { between, quality } => self.unreliable(step, quality, Some(*between))?,
            StepAction::EditMessage { edit: MessageEdit::Delay(Span::ZERO), .. } => return None,
            StepAction::EditMessage { from, to, .. } => {
                Fault { place: Some([*from, *to]), ..self.as_in_script(step) }
            }
            StepAction::Command { .. } | StepAction::Configure { .. } | StepAction::SetTimeout { .. } => {
                self.as_in_script(step)
            }
        };
        if fault.to <= self.session.now() {
            fault.text += &texts::lasting(units::span(fault.to.since(fault.from)));
        }
        Some(fault)
    }

    fn fault_of_action(&self, step: &Step, action: &Action) -> Option<Fault> {
        let (scenario, name) = (self.placed_before(step), |end: Endpoint| self.place_name(end));
        let nodes = || self.frame.nodes.iter().map(|node| Endpoint::from(node.id));
        let lasting = |text, place| Fault { from: step.at, to: Time::MAX, text, place: Some(place) };
        let cut = |text, [a, b]: [Endpoint; 2]| {
            let healed = Faults::during(self, step.at, step.at).cut(a, b).map(|cut| cut.to);
            Some(Fault { to: healed.unwrap_or(Time::MAX), ..lasting(text, [a, b]) })
        };
        let on_node = |kind, node: NodeId, text| {
            Some(Fault {
                to: self.end_of(kind, Some(node.into()), step.at),
                ..lasting(text, [node.into(); 2])
            })
        };
        let on_message = |what| {
            let (kind, [from, to]) = self.message_of(step)?;
            Some(lasting(texts::message_is(kind, name(from), name(to), what), [from, to]))
        };
        match *action {
            Action::Cut(a, b) => cut(texts::link_is_cut(name(a), name(b)), [a, b]),
            Action::CutOneWay(a, b) => cut(texts::is_cut_one_way(name(a), name(b)), [a, b]),
            Action::Isolate(one) => {
                cut(texts::is_isolated(name(one)), [one, nodes().find(|other| *other != one).unwrap_or(one)])
            }
            Action::Partition(ref groups) => {
                let [one, other, ..] = &groups[..] else { return None };
                let side = |group: &[Endpoint]| {
                    let first = group.iter().find(|end| end.node().is_some()).or(group.first())?;
                    Some((*first, self.side_name(group)))
                };
                let ((a, one), (b, other)) = (side(one)?, side(other)?);
                let site =
                    |group: &[Endpoint]| scenario.whole_sites(group).filter(|sites| sites.len() == 1)?.pop();
                if let [first, second] = &groups[..]
                    && let Some((first, second)) = site(first).zip(site(second))
                {
                    let [first, second] =
                        [first.min(second), first.max(second)].map(|site| self.names.site(site));
                    cut(texts::link_is_cut(first, second), [a, b])
                } else if groups.len() > 2 {
                    cut(texts::is_split(groups.len()), [a, b])
                } else if nodes().any(|node| groups.iter().all(|group| !group.contains(&node))) {
                    cut(texts::link_is_cut(one, other), [a, b])
                } else {
                    cut(texts::partition_separates(one, other), [a, b])
                }
            }
            Action::Site(site, SiteAction::CutOff) => {
                let inside = *scenario.members(site).first()?;
                let outside = nodes().find(|node| scenario.site_of(*node) != Some(site)).unwrap_or(inside);
                cut(texts::is_isolated(self.names.site(site)), [inside, outside])
            }
            Action::Site(site, SiteAction::Lose) => {
                let node = scenario.nodes_at(site).next()?;
                on_node(Kind::Down, node, texts::is_down(self.names.site(site)))
            }
            Action::Crash(node) | Action::CrashUnsynced(node)
                if !self.session.cluster().is_persistent(node) =>
            {
                Some(lasting(texts::crashes_without_persistence(name(node.into())), [node.into(); 2]))
            }
            Action::Crash(node) => on_node(Kind::Down, node, texts::is_down(name(node.into()))),
            Action::CrashUnsynced(node) => {
                on_node(Kind::Down, node, texts::loses_unflushed(name(node.into())))
            }
            // The data stays lost after the restart.
            Action::Wipe(node) => Some(lasting(texts::disk_is_wiped(name(node.into())), [node.into(); 2])),
            Action::Pause(node) => on_node(Kind::Paused, node, texts::is_paused(name(node.into()))),
            Action::Slow(node, times @ 2..) => {
                on_node(Kind::Slow, node, texts::is_slower(name(node.into()), times))
            }
            Action::SlowDisk(node, delay) if delay.0 > 0 => {
                on_node(Kind::SlowDisk, node, texts::has_slow_disk(name(node.into())))
            }
            Action::SetClock(node, ahead_ns, drift_ppm) => on_node(
                Kind::Clock,
                node,
                texts::clock_of(name(node.into()), clock_error(ahead_ns, drift_ppm)?),
            ),
            Action::Lie(node, Some(how)) => {
                on_node(Kind::Lies, node, texts::is_byzantine_and(name(node.into()), how.summary()))
            }
            Action::DropMessage(_) => on_message(texts::DROPPED),
            Action::DuplicateMessage(_) => on_message(texts::DUPLICATED),
            Action::HoldMessage(_) => on_message(texts::DELAYED),
            Action::Heal(..)
            | Action::HealAll
            | Action::Restart(_)
            | Action::Resume(_)
            | Action::Slow(..)
            | Action::SlowDisk(..)
            | Action::Skip
            | Action::Lie(_, None)
            | Action::ReleaseMessage(_)
            | Action::Site(_, SiteAction::Rejoin | SiteAction::BringBack) => None,
            _ => Some(self.as_in_script(step)),
        }
    }

    fn unreliable(&self, step: &Step, quality: &Overrides, link: Option<[Endpoint; 2]>) -> Option<Fault> {
        let (kind, fraction) = unreliability(quality)?;
        let what = match kind {
            Kind::Loss => texts::DROPS,
            Kind::Duplicate => texts::DUPLICATES,
            _ => texts::REORDERS,
        };
        let who = link.map_or(texts::THE_NETWORK.to_owned(), |[a, b]| {
            texts::the_link(self.place_name(a), self.place_name(b))
        });
        Some(Fault {
            from: step.at,
            to: self.end_of(kind, None, step.at),
            text: texts::mistreats(who, what, units::percent(fraction)),
            place: link,
        })
    }

    /// The script's own words, such as `made London primary by force`, with the names that the map shows.
    fn as_in_script(&self, step: &Step) -> Fault {
        // A node that changes its site can't be called by that site's name.
        let is_relocation = matches!(step.action, StepAction::Do(Action::Relocate(..)));
        let names = if is_relocation { self.names.clone() } else { self.map_names() };
        let text = describe::step(&names, self.session.about(), &step.action, Phrasing::Past);
        Fault {
            from: step.at,
            to: Time::MAX,
            text,
            place: step.action.endpoints().last().map(|end| [*end; 2]),
        }
    }

    /// When the fault of this kind that is active at a moment is repaired.
    fn end_of(&self, kind: Kind, endpoint: Option<Endpoint>, at: Time) -> Time {
        let mut spans = fault_spans(&self.session.played_scenario()).into_iter();
        let active = spans.rfind(|span| (span.fault, span.endpoint) == (kind, endpoint) && span.from <= at);
        active.map_or(Time::MAX, |span| span.to.max(at))
    }
}
