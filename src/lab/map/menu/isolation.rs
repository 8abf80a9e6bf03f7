//! The menu item that cuts a node or a client off from the rest, or reconnects it.

use netsplit_sim::action::Action;
use netsplit_sim::frame::LinkFrame;
use netsplit_sim::ids::Endpoint;
use netsplit_sim::setup::Home;
use netsplit_sim::sites::SiteAction;

use super::model::{Command, Menu};
use super::texts;
use crate::map::Map;

fn is_cut(link: &LinkFrame) -> bool {
    link.cut_forward && link.cut_back
}

impl Map<'_> {
    pub(super) fn isolation(&self, endpoint: Endpoint, menu: &mut Menu) {
        let (side, own) = (self.with_home_clients(endpoint), self.run.links_of(endpoint));
        let leaves = |link: &LinkFrame| side.contains(&link.a) != side.contains(&link.b);
        let all = side.iter().flat_map(|end| self.run.links_of(*end));
        let outward: Vec<LinkFrame> = all.filter(leaves).collect();
        if [&own, &outward].iter().any(|links| !links.is_empty() && links.iter().all(is_cut)) {
            let links = outward.iter().chain(own.iter().filter(|link| !leaves(link)));
            let heal = links.filter(|link| is_cut(link)).map(|link| Action::Heal(link.a, link.b)).collect();
            menu.item("reconnect", texts::RECONNECT, texts::RECONNECT_HINT, Command::All(heal));
        } else if side.len() == 1 || outward.is_empty() {
            menu.item("isolate", texts::ISOLATE, texts::ISOLATE_HINT, Action::Isolate(endpoint));
        } else {
            menu.item(
                "isolate",
                texts::ISOLATE,
                texts::ISOLATE_WITH_CLIENTS_HINT,
                self.cut_off(side, &outward),
            );
        }
    }

    /// A node keeps its clients, because a primary that no client reaches can't cause a split brain.
    fn with_home_clients(&self, endpoint: Endpoint) -> Vec<Endpoint> {
        let (run, page) = (self.run, &self.workspace.page);
        // Scenes and assignments are written for the `isolate` step.
        if !page.allowed().details || page.assignment().is_some() {
            return vec![endpoint];
        }
        let clients = run.frame.clients.iter().zip(&run.session.setup().clients);
        let at_home = clients
            .filter(|(client, setup)| Some(client.home) == endpoint.node() && setup.home != Home::RoundRobin);
        let clients = at_home.map(|(client, _)| client.id.into()).filter(|client| run.is_present(*client));
        [endpoint].into_iter().chain(clients).collect()
    }

    fn cut_off(&self, side: Vec<Endpoint>, outward: &[LinkFrame]) -> Command {
        let run = self.run;
        if let Some(&[site]) = run.placed().whole_sites(&side).as_deref() {
            return Action::Site(site, SiteAction::CutOff).into();
        }
        // A partition would heal the earlier cuts within each of its groups.
        if run.cut_links().next().is_some() {
            let whole = outward.iter().filter(|link| !is_cut(link));
            return Command::All(whole.map(|link| Action::Cut(link.a, link.b)).collect());
        }
        let mut rest = run.names.endpoints();
        rest.retain(|end| run.is_present(*end) && !side.contains(end));
        Action::Partition(vec![side, rest]).into()
    }
}
