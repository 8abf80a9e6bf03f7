//! The values of the watched key on the map: at the nodes, at the clients, and on their way between them.

use netsplit_sim::history::{Call, CallKind, Operation, Outcome};
use netsplit_sim::ids::{ClientId, Key, NodeId, Value};
use netsplit_sim::reasons::Reason;

use super::{joined, texts};
use crate::map::Map;
use crate::state::geometry::{Curve, Point};
use crate::state::run::Run;
use crate::state::run::values::copies::{Held, is_confirmed};
use crate::state::run::values::history::Content;
use crate::state::run::values::owners::ARRIVING;
use crate::state::run::values::{Look, Loss, ValueTile, Values};
use crate::units;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct NodeValues {
    pub tiles: Vec<ValueTile>,
    /// A log, a counter's parts or a set's elements, each with its caption. They are drawn in place of `tiles`.
    pub cells: Vec<(ValueTile, String)>,
    /// The sign between the cells, if any.
    pub joint: &'static str,
    pub is_log: bool,
    /// Such as `old`, and the look whose colour it has. `None` if the replica's state says more.
    pub label: Option<(String, Look)>,
    /// Whether it is in the write set, and in the read set.
    pub sets: [bool; 2],
}

#[derive(Clone, Debug, PartialEq)]
pub struct ClientValues {
    pub client: ClientId,
    pub name: String,
    /// The node that it talks to, by the name that the map uses.
    pub home: String,
    /// Its last write and its last read in the order of their calls, each with a verb.
    pub results: Vec<(&'static str, Vec<ValueTile>)>,
    /// The look of a stale read or a lost write among those.
    pub alarm: Option<Look>,
    pub cache: Option<CacheMark>,
    pub buttons: Vec<(String, Call)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CacheMark {
    pub tiles: Vec<ValueTile>,
    pub text: String,
    /// The percentage of its lifetime that is left.
    pub left: u8,
    /// Whether the client's last read came from it.
    pub was_hit: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArrowKind {
    Request,
    Reply,
    Replication,
}

impl ArrowKind {
    /// The value of `data-arrow`, and the class in style sheets.
    pub fn id(self) -> &'static str {
        match self {
            Self::Request => "request",
            Self::Reply => "reply",
            Self::Replication => "replication",
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct ValueArrow {
    pub kind: ArrowKind,
    /// It ends where the message is now.
    pub curve: Curve,
    pub is_lost: bool,
    pub tile: Option<(Point, ValueTile)>,
    pub note: Option<(Point, String)>,
    /// Whether the note names the way in which a replica catches up.
    pub is_repair: bool,
}

/// The outline of the replicas that a request waited for.
#[derive(Clone, Debug, PartialEq)]
pub struct SetOutline {
    pub is_write: bool,
    pub corners: Vec<Point>,
}

impl ClientValues {
    /// Such as `wrote 2, read 1 (old)`.
    pub fn summary(&self) -> String {
        let result = |(verb, tiles): &(&str, Vec<ValueTile>)| {
            let values: Vec<&str> = tiles.iter().map(|tile| tile.text.as_str()).collect();
            let remark = match tiles.first().map(|tile| tile.look) {
                Some(Look::Old) => texts::IS_OLD,
                Some(Look::Overwritten) => texts::IS_GONE,
                _ => "",
            };
            joined(&[verb, &values.join(", "), remark], " ")
        };
        self.results.iter().map(result).collect::<Vec<_>>().join(", ")
    }
}

impl<'a> Map<'a> {
    /// The same map, with these values in place of the watched key's.
    pub(crate) fn explaining(self, values: &'a Values) -> Self {
        Self { explained: Some(values), ..self }
    }

    pub(crate) fn is_explaining(&self) -> bool {
        self.explained.is_some()
    }

    /// `None` if the nodes show their states instead.
    pub(crate) fn values(&self) -> Option<&'a Values> {
        self.explained.or(self.run.values.as_ref())
    }

    /// Whether the picture is about single requests, so that it leaves out the workload's figures.
    pub(crate) fn shows_requests(&self) -> bool {
        self.run.is_watched || self.explained.is_some()
    }

    /// `None` unless the map shows values, and the node is a replica of the key or is about to become one.
    pub(super) fn node_values(&self, node: NodeId) -> Option<NodeValues> {
        let (run, values) = (self.run, self.values()?);
        if values.next_owners.contains(&node) && self.shows_requests() {
            return Some(NodeValues { tiles: run.tiles(values, &[ARRIVING]), ..NodeValues::default() });
        }
        let copy = values.copy_at(node)?;
        let mut held = copy.held.clone();
        // No node knows whether its value is old.
        if self.hides_results() || run.viewpoint.is_some() {
            held.iter_mut().for_each(|held| held.look = Look::Plain);
            return Some(NodeValues { tiles: run.tiles(values, &held), ..NodeValues::default() });
        }
        let loss = copy.op.and_then(|op| values.loss_of(values.history.replaced_by(op, node)?));
        let (label, look) = match (copy.logged, loss, copy.look()) {
            (Some((op, logged)), ..) => {
                held.push(logged);
                let is_committed = is_confirmed(run.session.cluster(), op);
                (if is_committed { texts::NOT_APPLIED } else { texts::UNCOMMITTED }, Look::Uncommitted)
            }
            (_, Some(loss), Look::Newest) => {
                held.insert(
                    0,
                    Held { value: run.operation(loss.op())?.call.writes(), look: Look::Overwritten },
                );
                (
                    if let Loss::Overwritten(_) = loss { texts::OVERWRITTEN } else { texts::ROLLED_BACK },
                    Look::Overwritten,
                )
            }
            (.., look @ Look::Conflicting) if copy.has_siblings() => (texts::SIBLINGS, look),
            (.., look @ Look::Conflicting) => (texts::IN_CONFLICT, look),
            (.., look @ Look::Old) => (texts::OLD, look),
            (.., look @ Look::Newest) if held[0].value == Some(Value::TOMBSTONE) => (texts::TOMBSTONE, look),
            (.., look @ Look::Newest) => (texts::NEWEST, look),
            (.., look @ Look::Uncommitted) => (texts::UNACKNOWLEDGED, look),
            (.., look) if copy.op.is_none() => (texts::NO_VALUE_YET, look),
            (.., look) => (texts::PREVIOUS, look),
        };
        let mut tiles = run.tiles(values, &held);
        // Two chairs would look like two seats.
        if look == Look::Uncommitted && tiles.iter().all(|tile| tile.chair.is_some()) {
            tiles.drain(..tiles.len() - 1);
        }
        let label = match (&tiles[..], loss) {
            ([seat], _) if seat.chair.is_some() && look == Look::Uncommitted => texts::UNCONFIRMED.to_owned(),
            ([lost, kept], Some(Loss::Overwritten(_)))
                if look == Look::Overwritten && values.history.key == Key::QUIET =>
            {
                texts::overwrote(&kept.text, &lost.text)
            }
            ([seat], _) if seat.chair.is_some() => match look {
                Look::Old => texts::OUT_OF_DATE.to_owned(),
                _ => texts::seat_is(run.shown_key(values.history.key), &seat.text),
            },
            // A scene asks which of the two values a merge keeps, which depends on when they were written.
            _ if look == Look::Conflicting && !copy.has_siblings() && !self.has_details() => {
                texts::written_at(units::ms(run.operation(copy.op?)?.invoked.as_ms()))
            }
            _ => label.to_owned(),
        };
        let label = (self.shows_requests() && values.history.is_register()).then_some((label, look));
        Some(NodeValues { tiles, label, ..NodeValues::default() })
    }

    /// `None` unless the map [shows requests](Self::shows_requests).
    pub fn client_values(&self, client: ClientId) -> Option<ClientValues> {
        let run = self.run;
        let values = self.values().filter(|_| self.shows_requests() && run.is_client_shown(client))?;
        let is_read = |request: &Operation| request.call.kind() == CallKind::Read;
        let mut own = values
            .history
            .requests
            .iter()
            .filter_map(|op| run.operation(*op))
            .filter(|one| one.client == client);
        let last = own.next_back();
        let before = last.and_then(|last| own.rfind(|other| is_read(other) != is_read(last)));
        let result = |request: &Operation| {
            let mut held = run.result_of(values, request);
            match request.call {
                Call::Add { amount, .. } => {
                    held = vec![Held { value: Some(Value(amount.unsigned_abs())), look: Look::Plain }];
                }
                Call::Remove { value, .. } => held = vec![Held { value: Some(value), look: Look::Plain }],
                _ => {}
            }
            if self.hides_results() {
                held.iter_mut().for_each(|held| held.look = Look::Plain);
            }
            (verb(run, request), run.tiles(values, &held))
        };
        let results: Vec<_> = before.into_iter().chain(last).map(result).collect();
        let looks = || results.iter().flat_map(|(_, tiles)| tiles).map(|tile| tile.look);
        let (mut buttons, scene) = (buttons(run, values, client), self.workspace.page.hosting.scene());
        buttons.retain(|(_, call)| {
            scene.is_none_or(|scene| scene.allows_gestures || scene.requests.contains(&(client, *call)))
        });
        // A scene may ask for a write of a particular value.
        buttons.extend(scene.iter().flat_map(|scene| &scene.requests).filter_map(|&(asked, call)| {
            let value = call.writes().filter(|value| asked == client && *value != Value::FRESH)?;
            Some((texts::write_value(value.0), call))
        }));
        Some(ClientValues {
            client,
            home: run
                .place_name(
                    self.fallback_node(client).unwrap_or(run.frame.clients[client.index()].home).into(),
                )
                .to_owned(),
            name: run.names.client(client).to_owned(),
            alarm: looks()
                .next_back()
                .filter(|look| *look == Look::Old)
                .or_else(|| looks().find(|look| *look == Look::Overwritten)),
            cache: run
                .has_cache(client)
                .then(|| cache(run, values, client, last.is_some_and(Operation::is_from_cache))),
            buttons,
            results,
        })
    }
}

/// The value of a button's `data-send`.
pub fn send_hook(call: Call) -> &'static str {
    if let Call::Add { amount: ..0, .. } = call { CallKind::Remove } else { call.kind() }.name()
}

fn verb(run: &Run, request: &Operation) -> &'static str {
    match (request.outcome, request.call.kind()) {
        (Outcome::Pending, CallKind::Read) => texts::READING,
        (Outcome::Pending, _) if matches!(request.call, Call::Add { amount: 0.., .. }) => texts::ADDING,
        (Outcome::Pending, _) => texts::WRITING,
        (Outcome::Unknown(_), CallKind::Read) => texts::READ_FAILED,
        (Outcome::Unknown(Reason::ClientTimeout), _) => texts::TIMED_OUT,
        (Outcome::Unknown(_), _) => texts::MAY_HAVE_WRITTEN,
        (Outcome::Refused(_) | Outcome::NotSwapped, _) => texts::REFUSED,
        (_, CallKind::Read) if run.has_shops() => texts::SAW,
        _ if run.has_shops() => texts::BOOKED,
        (_, CallKind::Read) => texts::HAS_READ,
        _ if matches!(request.call, Call::Add { amount: ..0, .. }) => texts::REMOVED,
        (_, CallKind::Add | CallKind::Insert) => texts::ADDED,
        (_, CallKind::Remove) => texts::REMOVED,
        (_, CallKind::Delete) => texts::HAS_DELETED,
        _ => texts::HAS_WRITTEN,
    }
}

fn cache(run: &Run, values: &Values, client: ClientId, was_hit: bool) -> CacheMark {
    let cluster = run.session.cluster();
    let Some(entry) = cluster.cached(client, values.history.key) else {
        return CacheMark {
            tiles: Vec::new(),
            text: texts::CACHE_IS_EMPTY.to_owned(),
            left: 0,
            was_hit: false,
        };
    };
    // The countdown moves in steps, so that the map isn't drawn again in every frame.
    let lifetime = entry.expires.since(entry.stored);
    let steps = (entry.expires.since(cluster.now()).0 * 20).div_ceil(lifetime.0);
    let left_ms = lifetime.as_ms() * steps as f64 / 20.0;
    CacheMark {
        tiles: run.tiles(values, &values.history.cached(cluster, client)),
        text: texts::cache_expires(if left_ms < 1_000.0 {
            units::ms(left_ms)
        } else {
            texts::seconds(format!("{:.1}", left_ms / 1_000.0))
        }),
        left: 5 * steps as u8,
        was_hit,
    }
}

/// A change that suits the key's content, a read and a removal, as far as the protocol supports them.
fn buttons(run: &Run, values: &Values, client: ClientId) -> Vec<(String, Call)> {
    let (key, value, supported) = (values.history.key, Value::FRESH, run.session.supported_calls());
    let mut changes = [Call::Write { key, value }, Call::Add { key, amount: 1 }, Call::Insert { key, value }];
    changes.rotate_left(match values.history.content {
        Content::Register => 0,
        Content::Counter => 1,
        Content::Set => 2,
    });
    let is_supported = |call: &Call| supported.contains(&call.kind());
    // No shop sells a seat that it knows to be sold.
    let home = values.copy_at(run.frame.clients[client.index()].home);
    let is_sold = run.has_shops() && home.is_some_and(|copy| copy.op.is_some());
    let change = changes.into_iter().find(is_supported).filter(|_| !is_sold);
    // A client can remove only an element that its replica has.
    let element = home.and_then(|copy| copy.held.last()?.value);
    let removal = match change {
        _ if run.is_from_scene() || key != Key::QUIET => None,
        Some(Call::Add { .. }) => Some(Call::Add { key, amount: -1 }),
        Some(Call::Insert { .. }) => element.map(|value| Call::Remove { key, value }),
        _ => Some(Call::Write { key, value: Value::TOMBSTONE }),
    };
    let next = || {
        values.history.writes.iter().filter_map(|write| run.operation(write.op)?.call.writes()).count() + 1
    };
    let label = |call: Call| match call {
        Call::Read { .. } if run.has_shops() => texts::LOOK.to_owned(),
        Call::Read { .. } => texts::READ_BUTTON.to_owned(),
        Call::Add { amount: 1, .. } => texts::ADD_ONE.to_owned(),
        Call::Add { .. } => texts::remove_value(1),
        Call::Insert { .. } if key == Key::QUIET => texts::add_value(next()),
        Call::Insert { .. } => texts::INSERT.to_owned(),
        Call::Remove { value, .. } => texts::remove_value(run.value_text(values, Some(value))),
        Call::Write { value: Value::TOMBSTONE, .. } => texts::DELETE_BUTTON.to_owned(),
        _ if run.has_shops() => texts::BUY.to_owned(),
        _ if key == Key::QUIET => texts::write_value(next()),
        _ => texts::WRITE_BUTTON.to_owned(),
    };
    let calls = [change, Some(Call::Read { key }), removal].into_iter().flatten();
    calls.filter(is_supported).map(|call| (label(call), call)).collect()
}
