//! Names nodes as the map named them at some moment. Names change when a site moves, and when a node joins or leaves one.

use std::borrow::Cow;

use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::ids::{Endpoint, NodeId, SiteId};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Time;

use super::Run;
use super::causes::texts;
use super::sites::NOWHERE;
use crate::describe::Names;
use crate::units;

pub(crate) struct Moment<'a> {
    names: Cow<'a, Names>,
    /// See [`Run::placed`].
    placed: Cow<'a, Scenario>,
}

impl Run {
    pub(crate) fn at_playhead(&self) -> Moment<'_> {
        Moment { names: Cow::Borrowed(&self.names), placed: Cow::Borrowed(self.placed()) }
    }

    /// Just after all the script's steps of that instant.
    pub(crate) fn moment(&self, at: Time) -> Moment<'_> {
        self.moment_after(self.session.scenario().script.partition_point(|step| step.at <= at), at)
    }

    /// After this many steps of the script.
    pub(crate) fn moment_after(&self, steps: usize, at: Time) -> Moment<'_> {
        let (scenario, now) = (self.session.scenario(), self.session.now());
        let exists = |node: NodeId, at| self.session.cluster().lifetime(node).contains(&at);
        let nodes = || self.frame.nodes.iter().map(|node| node.id);
        let is_move = |step: &Step| {
            matches!(step.action, StepAction::Do(Action::Relocate(..) | Action::Site(_, SiteAction::Move(_))))
        };
        let is_as_now = at <= now
            && !scenario.script[steps..].iter().any(is_move)
            && nodes().all(|node| exists(node, at) == exists(node, now));
        if is_as_now || !self.has_sites() {
            return self.at_playhead();
        }
        let (mut placed, mut names) =
            (scenario.placed_after(steps).into_owned(), self.session.names().clone());
        nodes()
            .filter(|node| !exists(*node, at.min(now)))
            .for_each(|node| placed.put_at(node.into(), NOWHERE));
        for site in scenario.site_ids() {
            let place = scenario.script[..steps].iter().rev().find_map(|step| match step.action {
                StepAction::Do(Action::Site(moved, SiteAction::Move(to))) if moved == site => Some(to),
                _ => None,
            });
            if let Some(place) = place {
                names.sites[site.index()] = self.site_name(site, place);
            }
        }
        Moment { names: Cow::Owned(names), placed: Cow::Owned(placed) }
    }
}

impl Moment<'_> {
    /// A site's only node goes by the site's name, as it does on the map.
    pub(crate) fn name(&self, endpoint: impl Into<Endpoint>) -> &str {
        self.names.place(&self.placed, endpoint.into())
    }

    /// With the nodes' own names, such as `n1`.
    pub(crate) fn own_names(&self) -> &Names {
        &self.names
    }

    /// The names of all endpoints as [`Self::name`] gives them.
    pub(crate) fn map_names(&self) -> Names {
        let mut names = self.names.clone().into_owned();
        for (node, name) in (0..).map(NodeId).zip(&mut names.nodes) {
            self.name(node).clone_into(name);
        }
        names
    }

    /// The site that consists of exactly these nodes.
    pub(crate) fn whole_site(&self, nodes: &[NodeId]) -> Option<SiteId> {
        let site = self.placed.site_of((*nodes.first()?).into())?;
        self.placed.nodes_at(site).eq(nodes.iter().copied()).then_some(site)
    }

    /// One or two names, a site, or a count: short enough for the headline.
    pub(crate) fn names(&self, nodes: &[NodeId]) -> String {
        match (nodes, self.whole_site(nodes)) {
            (_, Some(site)) => self.names.site(site).to_owned(),
            ([one], _) => self.name(*one).to_owned(),
            ([one, other], _) => texts::both(self.name(*one), self.name(*other)),
            _ => units::count(nodes.len() as u64, texts::NODE),
        }
    }
}
