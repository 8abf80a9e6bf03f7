//! The ways to start following a request, and the changes in other features that end it.

use netsplit_sim::action::Action;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{ClientId, Key, Value};

use super::Lab;
use crate::explain::follow::{Choice, shards};
use crate::state::page::panels::PanelHeight;
use crate::state::run::side::Side;

impl Lab {
    pub fn follow_request(&mut self, choice: Choice) {
        let workspace = &mut self.workspace;
        if !workspace.can_follow_requests() {
            return;
        }
        self.explain.stepper.dismiss();
        self.maps[Side::A].dismiss_menu(&mut workspace.clock);
        if workspace.page.panel.is_some() && workspace.page.panel_height.is_full() {
            workspace.page.resize_panel(PanelHeight::default(), &mut workspace.out);
        }
        self.explain.follow.open(workspace, choice);
    }

    /// Follows the latest write that the client's label measures, or else such a read, or else its latest request.
    pub(crate) fn follow_client(&mut self, client: ClientId) {
        let marks = self.picture(Side::A).clients;
        let has_latency = marks.iter().any(|mark| mark.client == client && !mark.latency.is_empty());
        let measured = self.results.meters.measured_request(Side::A, client).filter(|_| has_latency);
        self.follow_request(measured.map_or(Choice::Latest(client), Choice::Operation));
    }

    /// A write and a read, if the protocol has them.
    pub(crate) fn calls_for(&self, key: Key) -> Vec<Call> {
        let (value, supported) = (Value::FRESH, self.run(Side::A).session.supported_calls());
        let writes = [Call::Write { key, value }, Call::Add { key, amount: 1 }, Call::Insert { key, value }];
        let is_supported = |call: &Call| supported.contains(&call.kind());
        let write = writes.into_iter().find(is_supported);
        write.into_iter().chain(Some(Call::Read { key }).filter(is_supported)).collect()
    }

    /// Sends a request, and follows it to its end.
    pub fn send_and_follow(&mut self, client: ClientId, call: Call) {
        self.act_and_follow(client, Action::Operate(client, call));
    }

    /// Follows a recent request for the selected key or shard, or for any key if none is selected. If there is no such request,
    /// the first client sends one.
    pub fn follow_through_shards(&mut self) {
        let run = self.run(Side::A);
        let keys = shards::selected_keys(run);
        if let Some(op) = shards::recent_request(run, &keys) {
            self.follow_request(Choice::Operation(op));
        } else if let Some(call) =
            self.calls_for(keys.first().copied().unwrap_or(self.workspace.watched())).first()
        {
            self.send_and_follow(ClientId(0), *call);
        }
    }

    pub(super) fn act_and_follow(&mut self, client: ClientId, action: Action) {
        let was_playing = self.clock().playing;
        if self.workspace.act(Side::A, action) {
            self.workspace.clock.playing = was_playing;
            self.follow_request(Choice::Sent(client));
        }
    }

    pub(super) fn tick_follow(&mut self, has_time: &mut dyn FnMut() -> bool) {
        if self.explain.stepper.is_open() || !self.workspace.can_follow_requests() {
            self.explain.follow.dismiss();
        }
        self.explain.follow.close_after_gesture(&mut self.workspace, self.maps[Side::A].is_dragging());
        if let Some(tools) = self.teaching_tools {
            (tools.track_request)(self, has_time);
        }
    }
}
