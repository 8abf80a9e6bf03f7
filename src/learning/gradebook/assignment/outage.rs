//! An assignment's scripted outage. It is recorded on one cluster, and has to hit every student's design in the same way.

use netsplit_scenario::Scenario;
use netsplit_scenario::describe::{self, Phrasing, units};
use netsplit_scenario::edit::parts::{Part, part_of, settled};
use netsplit_scenario::model::names::Names;
use netsplit_scenario::model::{Coordinates, Role, Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::ids::{ClientId, Endpoint, NodeId};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Time;

use super::trials::{CUT_OFF, MEASURED};
use super::{Terms, Trial, link_of, open, texts};

/// Moving a node across town mustn't escape its site's fault.
const LEAST_REACH_KM: u16 = 50;

/// The cluster that the outage was recorded on, with only the outage's steps in its script.
pub struct Outage(Scenario);

impl Outage {
    /// `None` if the assignment has no outage.
    pub fn of(terms: &Terms) -> Result<Option<Self>, String> {
        if terms.outage.is_empty() {
            return Ok(None);
        }
        let mut scenario = open(&terms.outage)?;
        scenario.script.retain(|step| Self::can_have(&step.action));
        Ok(Some(Self(scenario)))
    }

    /// `None` unless a goal is tested under it.
    pub(super) fn tested_by(terms: &Terms) -> Result<Option<Self>, String> {
        if terms.goals.iter().any(|goal| goal.trial == Trial::Outage) { Self::of(terms) } else { Ok(None) }
    }

    /// An outage consists of faults and changes of the load. A message's number would mean another message in another design.
    pub(crate) fn can_have(step: &StepAction) -> bool {
        match step {
            StepAction::Do(Action::SetPace(..)) => true,
            StepAction::Do(Action::Site(_, SiteAction::Move(_))) => false,
            StepAction::Do(action) if action.is_about_a_message() => false,
            step => part_of(step) == Part::Faults,
        }
    }

    /// Removes a run's faults and its spikes of load, and returns them as a value for [`Terms::outage`].
    pub fn take_from(run: &mut Scenario) -> Result<String, String> {
        // A lasting change of the load is a setting.
        let is_spike = |client: ClientId| {
            let last = run.script.iter().rev().find_map(|step| match step.action {
                StepAction::Do(Action::SetPace(of, pace)) if of == client => Some(pace),
                _ => None,
            });
            last == run.clients.get(client.index()).map(|client| client.pace)
        };
        let spikes = run.script.iter().filter(
            |step| matches!(step.action, StepAction::Do(Action::SetPace(client, _)) if is_spike(client)),
        );
        let spikes: Vec<Step> = spikes.cloned().collect();
        let mut outage = Scenario { title: String::new(), ..settled(run.clone(), true) };
        outage.script.retain(|step| part_of(&step.action) == Part::Faults && Self::can_have(&step.action));
        outage = super::trials::with_steps(&outage, spikes.clone());
        let delay = outage.script.first().ok_or(texts::NO_FAULTS)?.at.0.saturating_sub(CUT_OFF.0);
        outage.script.iter_mut().for_each(|step| step.at = Time(step.at.0 - delay));
        if outage.script.iter().any(|step| step.at >= MEASURED[1]) {
            return Err(texts::outage_too_long(units::span(MEASURED[1].since(CUT_OFF))));
        }
        let link = link_of(outage);
        open(&link)?;
        run.script.retain(|step| !spikes.contains(step));
        *run = settled(run.clone(), false);
        Ok(link)
    }

    /// Each step with its time, except for timeouts, which only arrange the first election.
    pub fn in_words(&self) -> Vec<String> {
        let Some(entry) = netsplit_protocols::find(&self.0.protocol.name) else { return Vec::new() };
        let (names, about) = (Names::of(&self.0), (entry.about)());
        let words = |step: &Step| match step.action {
            StepAction::Do(Action::SetPace(client, pace)) if let Some(per_second) = pace.rate() => {
                texts::sends(names.client(client), per_second)
            }
            _ => describe::step(&names, &about, &step.action, Phrasing::Past),
        };
        let faults =
            self.0.script.iter().filter(|step| !matches!(step.action, StepAction::SetTimeout { .. }));
        faults.map(|step| texts::step_at(units::playhead(step.at), words(step))).collect()
    }

    /// Removing a node mustn't remove its fault.
    pub(super) fn check_nodes(&self, design: &Scenario) -> Result<(), String> {
        let (names, named) =
            (Names::of(design), self.0.script.iter().flat_map(|step| step.action.endpoints()));
        match named.filter(|one| Role::of(*one).is_none()).find(|one| !names.has(*one)) {
            Some(missing) => Err(texts::outage_needs(Names::of(&self.0).endpoint(missing))),
            None => Ok(()),
        }
    }

    /// A student who is watching the outage hasn't changed the clients.
    pub(super) fn remove_load_from(&self, run: &mut Scenario) {
        run.script.retain(|step| part_of(&step.action) == Part::Faults || !self.0.script.contains(step));
    }

    /// The outage's steps for a design. A fault follows the node that it names, and a site's fault hits every site that is
    /// within `reach_km` of that place.
    pub(super) fn steps_for(&self, design: &Scenario, reach_km: u16) -> Vec<Step> {
        let mut recorded = self.0.clone();
        if netsplit_protocols::find(&design.protocol.name).is_some_and(|entry| !entry.has_leader) {
            for step in &mut recorded.script {
                step.action = step.action.with_roles(&|_| Some(NodeId(0)));
            }
        }
        let mut recorded = recorded.with_protocol(&design.protocol.name).0;
        if design.partitioning.is_none() {
            recorded.remove_sharding();
        }
        let added = (self.0.nodes.len()..design.nodes.len()).map(|id| Endpoint::from(NodeId(id as u16)));
        let neighbours: Vec<_> = added.map(|node| (node, self.neighbour(design, node))).collect();
        let with_added = |one: Endpoint| -> Vec<Endpoint> {
            let added = neighbours.iter().filter(|(_, neighbour)| *neighbour == Some(one));
            [one].into_iter().chain(added.map(|(node, _)| *node)).collect()
        };
        let links = |action: fn(Endpoint, Endpoint) -> Action, a, b| -> Vec<Action> {
            with_added(a)
                .into_iter()
                .flat_map(|a| with_added(b).into_iter().map(move |b| action(a, b)))
                .collect()
        };
        let mut steps = Vec::new();
        for Step { at, action } in recorded.script {
            let actions = match action {
                StepAction::Do(Action::Cut(a, b)) => links(Action::Cut, a, b),
                StepAction::Do(Action::CutOneWay(a, b)) => links(Action::CutOneWay, a, b),
                StepAction::Do(Action::Heal(a, b)) => links(Action::Heal, a, b),
                StepAction::Do(Action::Partition(groups)) => {
                    let grown = |group: Vec<Endpoint>| group.into_iter().flat_map(with_added).collect();
                    vec![Action::Partition(groups.into_iter().map(grown).collect())]
                }
                StepAction::Do(Action::Site(site, what)) => {
                    at_place(design, self.0.sites[site.index()].place, reach_km, what)
                }
                action => {
                    steps.push(Step { at, action });
                    continue;
                }
            };
            steps.extend(actions.into_iter().map(|action| Step { at, action: StepAction::Do(action) }));
        }
        steps
    }

    /// The node whose links an added node loses too: the nearest one, or among equals the one that loses the fewest links.
    fn neighbour(&self, design: &Scenario, added: Endpoint) -> Option<Endpoint> {
        let lost_links = |node: Endpoint| -> usize {
            let lost = |step: &Step| match &step.action {
                StepAction::Do(Action::Cut(a, b) | Action::CutOneWay(a, b)) => {
                    [*a, *b].contains(&node).into()
                }
                StepAction::Do(Action::Isolate(one)) if *one == node => self.0.nodes.len(),
                StepAction::Do(Action::Partition(groups)) if groups.concat().contains(&node) => {
                    groups.iter().filter(|group| !group.contains(&node)).map(Vec::len).sum()
                }
                _ => 0,
            };
            self.0.script.iter().map(lost).sum()
        };
        let recorded = (0..self.0.nodes.len() as u16).map(|id| NodeId(id).into());
        recorded.min_by_key(|node| (design.distance_km(added, *node) as u64, lost_links(*node)))
    }
}

/// Applies a site's fault to every site near a place. Sites that are cut off together can still reach each other.
fn at_place(design: &Scenario, place: Coordinates, reach_km: u16, what: SiteAction) -> Vec<Action> {
    let hit: Vec<_> = super::trials::sites_near(design, place, reach_km.max(LEAST_REACH_KM)).collect();
    if what != SiteAction::CutOff || hit.len() == 1 {
        return hit.iter().map(|site| Action::Site(*site, what)).collect();
    }
    let sides = [true, false].map(|is_hit| {
        let sites = design.site_ids().filter(|site| hit.contains(site) == is_hit);
        sites.flat_map(|site| design.members(site)).collect::<Vec<_>>()
    });
    if sides.iter().any(Vec::is_empty) { Vec::new() } else { vec![Action::Partition(sides.into())] }
}
