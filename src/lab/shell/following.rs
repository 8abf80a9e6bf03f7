//! The ways to start following a request, and the changes in other features that end it.

use netsplit_scenario::link;
use netsplit_sim::action::Action;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{ClientId, Value};

use super::Lab;
use crate::follow::Choice;
use crate::page::panels::PanelHeight;
use crate::page::route::{Route, followed_request};
use crate::run::side::Side;

impl Lab {
    pub fn follow_request(&mut self, choice: Choice) {
        let workspace = &mut self.workspace;
        if !workspace.can_follow_requests() {
            return;
        }
        self.why.dismiss();
        self.maps[Side::A].dismiss_menu(&mut workspace.clock);
        if workspace.page.panel.is_some() && workspace.page.panel_height.is_full() {
            workspace.page.resize_panel(PanelHeight::default(), &mut workspace.out);
        }
        self.follow.open(workspace, choice);
    }

    /// The calls that a client's menu offers to send and follow: a write and a read, if the protocol has them.
    pub fn calls_to_follow(&self) -> Vec<Call> {
        let (key, supported) = (self.workspace.watched(), self.run(Side::A).session.supported_calls());
        let value = Value::FRESH;
        let writes = [Call::Write { key, value }, Call::Add { key, amount: 1 }, Call::Insert { key, value }];
        let is_supported = |call: &Call| supported.contains(&call.kind());
        let write = writes.into_iter().find(is_supported);
        write.into_iter().chain(Some(Call::Read { key }).filter(is_supported)).collect()
    }

    /// Sends a request, and follows it to its end.
    pub fn send_and_follow(&mut self, client: ClientId, call: Call) {
        let was_playing = self.clock().playing;
        if self.workspace.act(Side::A, Action::Operate(client, call)) {
            self.workspace.clock.playing = was_playing;
            self.follow_request(Choice::Sent(client));
        }
    }

    /// Follows the request that an address names. Call it after opening that address.
    pub(super) fn follow_linked_request(&mut self, hash: &str) {
        let (Some(number), Route::Run(code)) = (followed_request(hash), Route::parse(hash)) else { return };
        // A damaged link has left the previous run open.
        if link::decode(&code).is_ok() {
            // Opening the run closes the view, so that has to happen first.
            self.deliver_events();
            self.follow_request(Choice::Linked(number.to_owned()));
        }
    }

    pub(super) fn tick_follow(&mut self, has_time: &mut dyn FnMut() -> bool) {
        if self.why.subject().is_some() || !self.workspace.can_follow_requests() {
            self.follow.dismiss();
        }
        self.follow.close_after_gesture(&mut self.workspace, self.maps[Side::A].is_dragging());
        if let Some(tools) = self.teaching_tools {
            (tools.track_request)(self, has_time);
        }
    }
}
