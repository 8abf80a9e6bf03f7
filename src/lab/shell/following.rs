//! The ways to start following a request. Each closes the map's menu.

use netsplit_sim::action::Action;
use netsplit_sim::history::Call;
use netsplit_sim::ids::ClientId;

use super::Lab;
use crate::explain::following;
use crate::explain::watch::Watch;
use crate::results::meters::strips::StripPoint;
use crate::state::run::side::Side;
use crate::state::views::Choice;

impl Lab {
    pub fn follow_request(&mut self, choice: Choice) {
        following::follow(&mut self.workspace, &mut self.maps, choice);
    }

    pub fn follow_nearest(&mut self, point: &StripPoint) {
        following::follow_nearest(&mut self.workspace, &mut self.maps, point);
    }

    /// Follows the latest write that the client's label measures, or else such a read, or else its latest request.
    pub(crate) fn follow_client(&mut self, client: ClientId) {
        let marks = self.picture(Side::A).clients;
        let has_latency = marks.iter().any(|mark| mark.client == client && !mark.latency.is_empty());
        let measured = self.results.meters.measured_request(Side::A, client).filter(|_| has_latency);
        self.follow_request(measured.map_or(Choice::Latest(client), Choice::Operation));
    }

    pub fn send_and_follow(&mut self, client: ClientId, call: Call) {
        following::act_and_follow(&mut self.workspace, &mut self.maps, client, Action::Operate(client, call));
    }

    pub fn follow_through_shards(&mut self) {
        following::follow_through_shards(&mut self.workspace, &mut self.maps);
    }

    /// Sends a request for the watched key, which shows it in its own way.
    pub fn send_watched(&mut self, client: ClientId, call: Call) {
        self.maps[Side::A].dismiss_menu(&mut self.workspace.clock);
        self.with_work(|watch: &mut Watch, workspace| watch.send(workspace, client, call));
    }
}
