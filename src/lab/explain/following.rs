//! The ways to start following a request. The first download has them, but not the code that follows it.

use netsplit_scenario::metrics::meters::Request;
use netsplit_sim::action::Action;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{ClientId, Key, OpId, Value};
use netsplit_sim::time::Time;

use super::follow::{shards, texts};
use crate::map::Maps;
use crate::results::meters::numbers::Kind;
use crate::results::meters::strips::{StripPoint, latency_y, rows_of_clients};
use crate::state::page::outbox::Tone;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::views::{self, Choice};
use crate::state::workspace::Workspace;

pub(crate) fn follow(workspace: &mut Workspace, maps: &mut Maps, choice: Choice) {
    if workspace.can_show(views::Kind::Request) {
        maps[Side::A].dismiss_menu(&mut workspace.clock);
        workspace.open_request(choice);
    }
}

/// Follows a recent request for the selected key or shard, or for any key if none is selected. If there is no such request,
/// the first client sends one.
pub(crate) fn follow_through_shards(workspace: &mut Workspace, maps: &mut Maps) {
    let run = &workspace.runs[Side::A];
    let keys = shards::selected_keys(run);
    if let Some(op) = shards::recent_request(run, &keys) {
        follow(workspace, maps, Choice::Operation(op));
    } else if let Some(call) = calls_for(run, keys.first().copied().unwrap_or(workspace.watched())).first() {
        act_and_follow(workspace, maps, ClientId(0), Action::Operate(ClientId(0), *call));
    }
}

pub(crate) fn act_and_follow(workspace: &mut Workspace, maps: &mut Maps, client: ClientId, action: Action) {
    let was_playing = workspace.clock.playing;
    if workspace.act(Side::A, action) {
        workspace.clock.playing = was_playing;
        follow(workspace, maps, Choice::Sent(client));
    }
}

/// Follows the request that is nearest to a point on a meter.
pub(crate) fn follow_nearest(workspace: &mut Workspace, maps: &mut Maps, point: &StripPoint) {
    match nearest(&workspace.runs[Side::A], point) {
        _ if !workspace.can_show(views::Kind::Request) => {}
        Some(op) => follow(workspace, maps, Choice::Operation(op)),
        None => workspace.out.notify(Tone::Plain, texts::NO_REQUEST),
    }
}

/// The request of the point's row that is drawn nearest to it. The kind that the row shows, reads or writes, is preferred.
fn nearest(run: &Run, point: &StripPoint) -> Option<OpId> {
    let StripPoint { kind, axis, ceiling_ms, x, y } = *point;
    let rows = rows_of_clients(run.placed());
    let position = (y / 100.0).clamp(0.0, 0.999) * rows.len() as f64;
    let row = rows.get(position as usize);
    // A strip that shows the protocol's own property has no row for each client.
    let shows_reads = run.session.purpose().properties().is_empty();
    let (row, wants_write) = match kind {
        Kind::Latency { of_writes } => (None, of_writes),
        Kind::Consistency => (row.filter(|_| shows_reads), !shows_reads),
        Kind::Throughput => (None, true),
        Kind::Availability => (row, position - libm::floor(position) < 0.5),
    };
    let x_of = |at: Time| 100.0 * (at.as_ms() - axis.from.as_ms()) / axis.to.since(axis.from).as_ms();
    let distance = |request: &Request| {
        let end = request.ended.unwrap_or(run.session.now());
        // A served request is drawn where it ended, and an unserved one for as long as it waited.
        if !request.succeeded {
            return (x_of(request.called) - x).max(x - x_of(end)).max(0.0);
        }
        let height = match kind {
            Kind::Latency { .. } => latency_y(end.since(request.called).as_ms(), ceiling_ms),
            _ => y,
        };
        (x_of(end) - x).abs() + (height - y).abs() / 4.0
    };
    let in_view = run
        .session
        .cluster()
        .history()
        .operations
        .iter()
        .filter(|one| one.returned.is_none_or(|at| at >= axis.from));
    let in_row = in_view.filter(|one| row.is_none_or(|clients| clients.contains(&one.client)));
    let ranked = in_row.map(Request::of).map(|one| (one.is_write != wants_write, distance(&one), one.op));
    ranked.min_by(|a, b| a.0.cmp(&b.0).then(a.1.total_cmp(&b.1))).map(|(.., op)| op)
}

/// A write and a read, if the protocol has them.
pub(crate) fn calls_for(run: &Run, key: Key) -> Vec<Call> {
    let (value, supported) = (Value::FRESH, run.session.supported_calls());
    let writes = [Call::Write { key, value }, Call::Add { key, amount: 1 }, Call::Insert { key, value }];
    let is_supported = |call: &Call| supported.contains(&call.kind());
    let write = writes.into_iter().find(is_supported);
    write.into_iter().chain(Some(Call::Read { key }).filter(is_supported)).collect()
}
