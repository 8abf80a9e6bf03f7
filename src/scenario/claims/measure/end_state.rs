//! Measures the state at the end of a window: the leader, the values that replicas hold, and the values that clients
//! read.

use netsplit_sim::frame::{Frame, Status};
use netsplit_sim::history::{CallKind, Operation, Outcome};
use netsplit_sim::ids::{Key, Value};
use netsplit_sim::trace::EventKind;

use super::Window;

fn key_called(name: &str) -> Option<Key> {
    if name == "x" {
        return Some(Key::QUIET);
    }
    name.strip_prefix('k')?.parse::<u32>().ok()?.checked_sub(1).map(Key)
}

impl Window<'_> {
    pub(super) fn end_state(&self, name: &[&str]) -> Option<f64> {
        match *name {
            ["leads", node] => {
                let node = self.session.find(node)?.node()?;
                let frame = self.last_frame();
                let node = frame.nodes.get(node.index())?;
                Some(f64::from(node.status == Status::Up && node.replica.leads))
            }
            ["holds", node, key, ref statistic @ ..] => counted(&self.stored_values(node, key)?, statistic),
            ["told", client, ref rest @ ..] => match rest.first().and_then(|name| key_called(name)) {
                Some(key) => counted(&self.last_read(client, Some(key))?, &rest[1..]),
                None => counted(&self.last_read(client, None)?, rest),
            },
            ["unsure", client] => {
                let is_unsure = |operation: &&Operation| matches!(operation.outcome, Outcome::Unknown(_));
                Some(self.ended(client)?.filter(is_unsure).count() as f64)
            }
            ["noted", node, what] => self.noted(node, what),
            _ => None,
        }
    }

    fn last_frame(&self) -> Frame {
        let mut frame = Frame::default();
        self.session.frame(&mut frame);
        frame
    }

    /// The values that a replica has for a key such as `k1`.
    fn stored_values(&self, node: &str, key: &str) -> Option<Vec<Value>> {
        let node = self.session.find(node)?.node()?;
        let key = key_called(key)?;
        let frame = self.last_frame();
        let keys = &frame.nodes.get(node.index())?.replica.keys;
        Some(keys.iter().filter(|view| view.key == key).filter_map(|view| view.value.live()).collect())
    }

    /// The values that a client's last read returned, of one key or of any.
    fn last_read(&self, client: &str, key: Option<Key>) -> Option<Vec<Value>> {
        let reads = self.ended(client)?.filter(|operation| operation.call.kind() == CallKind::Read);
        let reads = reads.filter(|operation| key.is_none_or(|key| operation.call.key() == key));
        let answers = reads.filter(|operation| operation.outcome.is_success());
        match answers.max_by_key(|operation| operation.returned_event)?.outcome {
            Outcome::Read(value) => Some(value.into_iter().collect()),
            Outcome::Values(values) => Some(
                self.session
                    .cluster()
                    .history()
                    .values(values)
                    .iter()
                    .filter_map(|value| value.live())
                    .collect(),
            ),
            _ => None,
        }
    }

    /// A client's operations that ended in the window.
    fn ended(&self, client: &str) -> Option<impl Iterator<Item = &Operation>> {
        let client = self.session.find(client)?.client()?;
        let operations = self.session.cluster().history().operations.iter();
        Some(operations.filter(move |operation| {
            let is_inside = |at| self.from <= at && at <= self.to;
            operation.client == client && operation.returned.is_some_and(is_inside)
        }))
    }

    fn noted(&self, node: &str, what: &str) -> Option<f64> {
        let node = self.session.find(node)?.node()?;
        // Scenes and assignments may still use this note's former name.
        let what = if what == "threw-away-unshipped-entries" { "discarded-entries" } else { what };
        let notes = &self.session.about().notes;
        let note = notes.iter().position(|note| note.name.replace(' ', "-") == what)?;
        let is_it = |kind| matches!(kind, EventKind::Noted { node: of, note: noted } if of == node && usize::from(noted) == note);
        let trace = self.session.cluster().trace().kept().iter();
        let inside = trace.filter(|event| self.from <= event.at && event.at <= self.to);
        Some(inside.filter(|event| is_it(event.kind)).count() as f64)
    }
}

/// The only value, or 0 if there is none. If there are several, only their count can be measured.
fn counted(values: &[Value], statistic: &[&str]) -> Option<f64> {
    match (statistic, values) {
        (["count"], _) => Some(values.len() as f64),
        ([], []) => Some(0.0),
        // A sum may be negative.
        ([], [value]) => Some(value.0 as i64 as f64),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use netsplit_sim::time::Time;

    use super::*;
    use crate::Session;

    #[test]
    fn a_moment_can_be_measured() {
        // The answer to the second write gets lost, and the primary crashes after it.
        let run = "keys = 2\nprotocol = { name = \"primary-backup\", failover = \"automatic\", acks = 1 }\n\
            nodes = [{ name = \"n1\" }, { name = \"n2\" }, { name = \"n3\" }]\n\
            clients = [{ name = \"ada\", home = \"n1\", timeout_ms = 50, pace = { kind = \"silent\" } }]\n\
            script = [{ at_ms = 10, action = \"write\", client = \"ada\", key = 1, value = 7 }, \
            { at_ms = 20, action = \"read\", client = \"ada\", key = 1 }, \
            { at_ms = 30, action = \"cut-one-way\", from = \"n1\", to = \"ada\" }, \
            { at_ms = 40, action = \"write\", client = \"ada\", key = 2, value = 8 }, \
            { at_ms = 100, action = \"crash\", node = \"n1\" }]";
        let mut session = Session::new(crate::format::text::parse(run).expect("a scenario")).expect("valid");
        let mut measured = |ms: u64, names: [&str; 5]| {
            session.seek(Time(ms * 1_000_000), u64::MAX);
            let mut window = Window::since(&mut session, Time::ZERO);
            names.map(|name| window.number(name))
        };
        let first = ["leads.n1", "holds.n2.k1", "holds.n2.k2.count", "told.ada", "unsure.ada"];
        assert_eq!(measured(30, first), [1.0, 7.0, 0.0, 7.0, 0.0].map(Some));
        let later = ["leads.n1", "leads.n2", "holds.n3.k2", "unsure.ada", "noted.n2.became-primary"];
        assert_eq!(measured(600, later), [0.0, 1.0, 8.0, 1.0, 1.0].map(Some));
        let unknown = ["leads.n9", "holds.n1.y", "told.n1", "noted.n1.nothing", "unsure.bo"];
        assert_eq!(measured(600, unknown), [None; 5]);
    }
}
