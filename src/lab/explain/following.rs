//! The ways to start following a request, and the changes in other features that end it.

use netsplit_sim::action::Action;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{ClientId, Key, Value};

use super::Explain;
use super::follow::{Choice, shards};
use crate::map::Maps;
use crate::state::page::panels::PanelHeight;
use crate::state::page::suffix::{self, Suffix};
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

impl Explain {
    pub(crate) fn follow_request(&mut self, workspace: &mut Workspace, maps: &mut Maps, choice: Choice) {
        if !workspace.can_follow_requests() {
            return;
        }
        self.stepper.dismiss();
        maps[Side::A].dismiss_menu(&mut workspace.clock);
        if workspace.page.panel.is_some() && workspace.page.panel_height.is_full() {
            workspace.page.resize_panel(PanelHeight::default(), &mut workspace.out);
        }
        self.follow.open(workspace, choice);
    }

    /// Follows a recent request for the selected key or shard, or for any key if none is selected. If there is no such request,
    /// the first client sends one.
    pub(crate) fn follow_through_shards(&mut self, workspace: &mut Workspace, maps: &mut Maps) {
        let run = &workspace.runs[Side::A];
        let keys = shards::selected_keys(run);
        if let Some(op) = shards::recent_request(run, &keys) {
            self.follow_request(workspace, maps, Choice::Operation(op));
        } else if let Some(call) =
            calls_for(run, keys.first().copied().unwrap_or(workspace.watched())).first()
        {
            self.act_and_follow(workspace, maps, ClientId(0), Action::Operate(ClientId(0), *call));
        }
    }

    pub(crate) fn act_and_follow(
        &mut self,
        workspace: &mut Workspace,
        maps: &mut Maps,
        client: ClientId,
        action: Action,
    ) {
        let was_playing = workspace.clock.playing;
        if workspace.act(Side::A, action) {
            workspace.clock.playing = was_playing;
            self.follow_request(workspace, maps, Choice::Sent(client));
        }
    }

    /// Sends a request for the watched key. The stepper and a followed request would hide its arrows, so they close.
    pub(crate) fn send_watched(
        &mut self,
        workspace: &mut Workspace,
        maps: &mut Maps,
        client: ClientId,
        call: Call,
    ) {
        self.stepper.dismiss();
        self.follow.dismiss();
        maps[Side::A].dismiss_menu(&mut workspace.clock);
        self.watch.send(workspace, client, call);
    }

    pub(crate) fn follow_linked_request(
        &mut self,
        workspace: &mut Workspace,
        maps: &mut Maps,
        view: &Suffix,
    ) {
        if let Some(number) = view.get(suffix::REQUEST) {
            self.follow_request(workspace, maps, Choice::Linked(number.to_owned()));
        }
    }

    pub(crate) fn end_outdated_follow(&mut self, workspace: &mut Workspace, maps: &Maps) {
        if self.stepper.is_open() || !workspace.can_follow_requests() {
            self.follow.dismiss();
        }
        self.follow.close_after_gesture(workspace, maps[Side::A].is_dragging());
    }

    /// Only a followed request of a sharded cluster has a spotlight.
    pub(crate) fn end_outdated_spotlight(&self, workspace: &mut Workspace) {
        if self.follow.route().is_none() {
            workspace.runs[Side::A].spotlight = None;
        }
    }
}

/// A write and a read, if the protocol has them.
pub(crate) fn calls_for(run: &Run, key: Key) -> Vec<Call> {
    let (value, supported) = (Value::FRESH, run.session.supported_calls());
    let writes = [Call::Write { key, value }, Call::Add { key, amount: 1 }, Call::Insert { key, value }];
    let is_supported = |call: &Call| supported.contains(&call.kind());
    let write = writes.into_iter().find(is_supported);
    write.into_iter().chain(Some(Call::Read { key }).filter(is_supported)).collect()
}
