//! Validates a script's effects, and passes them on to the simulator.
//!
//! The engine's own checks give better messages, but they run beside the script, which can tamper with them.

use netsplit_scenario::describe;
use netsplit_scenario::model::limits;
use netsplit_sim::frame::KeyView;
use netsplit_sim::history::{Call, CallKind, History, Operation};
use netsplit_sim::ids::{Key, NodeId, OpId, Value, Version};
use netsplit_sim::protocol::{Answer, Context, Level, Request};
use netsplit_sim::time::Span;
use serde_json::Value as Json;

use super::{Scripted, Timer};
use crate::disk::Entry;
use crate::message::Message;
use crate::texts::Refusal;
use crate::wire::Effect;
use crate::{numbers, printable, program, texts};

const MESSAGE_BYTES: usize = 16_000;
const DISK_BYTES: usize = 1_000_000;
const TAG_BYTES: usize = 40;
const LABEL_CHARACTERS: usize = 60;
/// A longer timer would fire after the end of any run.
const MAX_TIMER_MS: f64 = 1e8;

impl Scripted {
    /// `op` is the operation of the request that started the turn.
    pub(super) fn apply(
        &mut self,
        effect: &Effect,
        op: Option<OpId>,
        context: &mut Context<'_, Self>,
    ) -> Result<(), String> {
        match effect.name.as_str() {
            "handlers" => self.check_handlers(effect)?,
            "send" | "reply" => self.send(effect, op, context)?,
            "respond" => self.respond(effect, context)?,
            "set" => self.set(effect, context)?,
            "sync" => context.sync(),
            "timer" if effect.ms >= 1.0 && !self.timers.contains_key(&effect.timer) => {
                self.budget.count_event(context.monotonic_clock())?;
                let timer = Timer { number: effect.timer, is_timeout: effect.timeout };
                let id = context.set_timer(Span::from_ms_f64(effect.ms.min(MAX_TIMER_MS)), timer);
                self.timers.insert(effect.timer, id);
            }
            "cancel" => self.timers.remove(&effect.timer).into_iter().for_each(|id| context.cancel_timer(id)),
            "label" => self.label = self.readable(&effect.text, LABEL_CHARACTERS),
            "log" => self.last_log = self.readable(&effect.text, crate::journal::TEXT_CHARACTERS),
            "serve" | "used" => {}
            _ => return Err(texts::INVALID_EFFECT.to_owned()),
        }
        Ok(())
    }

    pub(super) fn readable(&self, text: &str, max_characters: usize) -> String {
        printable(&self.program.disguise.readable(text), max_characters)
    }

    fn check_handlers(&mut self, handlers: &Effect) -> Result<(), String> {
        let expected = &self.program.kinds;
        if handlers.kinds.len() != expected.len()
            || !expected.iter().all(|kind| handlers.kinds.iter().any(|own| own == kind))
        {
            return Err(texts::other_kinds(
                format_args!("{:?}", handlers.kinds),
                format_args!("{expected:?}"),
            ));
        }
        self.serves = program::served(handlers);
        Ok(())
    }

    fn send(
        &mut self,
        effect: &Effect,
        op: Option<OpId>,
        context: &mut Context<'_, Self>,
    ) -> Result<(), String> {
        let (kinds, is_reply) = (&self.program.kinds, effect.name == "reply");
        let to = self.program.node(&effect.to).filter(|to| *to != self.me).ok_or(texts::INVALID_EFFECT)?;
        let index = kinds.iter().position(|kind| *kind == effect.kind).ok_or(texts::INVALID_EFFECT)?;
        let (body, ask) = (effect.body.as_deref(), effect.ask.as_deref());
        if body.is_some_and(|body| body.len() > MESSAGE_BYTES) || ask.is_some_and(|ask| ask.len() > TAG_BYTES)
        {
            return Err(texts::INVALID_EFFECT.to_owned());
        }
        self.budget.count_event(context.monotonic_clock())?;
        let (history, disguise) = (context.history(), self.program.disguise);
        let numbers = || numbers::whole_numbers(body.unwrap_or_default()).map(|(_, number)| number);
        // A script may keep the ids of finished requests, for example to break ties between versions.
        let is_pending =
            |op: &OpId| history.operations.get(op.index()).is_some_and(|one| one.returned.is_none());
        let values =
            numbers().filter(|number| numbers::is_value(*number)).filter_map(|number| disguise.value(number));
        let message = Message {
            label: (index + if is_reply { kinds.len() } else { 0 }) as u8,
            kind: kinds[index],
            is_reply,
            body: body.map(Into::into),
            ask: ask.map(Into::into),
            op: op.or_else(|| {
                numbers().filter_map(|id| disguise.op(id)).find(is_pending).filter(|_| !is_reply)
            }),
            write: values.filter_map(|value| write_of(history, value)).max_by_key(|write| write.op),
        };
        context.send(to, message);
        Ok(())
    }

    fn respond(&mut self, effect: &Effect, context: &mut Context<'_, Self>) -> Result<(), String> {
        let history = context.history();
        let op = self.program.disguise.op(effect.id);
        let operation = op.and_then(|op| history.operations.get(op.index())).ok_or(texts::INVALID_EFFECT)?;
        let answer = match (effect.how.as_str(), operation.call, &effect.result) {
            ("refuse", ..) => Answer::Refused(Refusal::Refused.reason()),
            ("give-up", ..) => Answer::Unknown(Refusal::GaveUp.reason()),
            ("redirect", ..) => Answer::Moved(self.program.node(&effect.to).ok_or(texts::INVALID_EFFECT)?),
            ("reply", Call::Read { .. }, Json::Null) => Answer::Read(None),
            ("reply", Call::Read { key }, result) => {
                let number = result.as_i64().ok_or(texts::INVALID_EFFECT)?;
                let found = self.decode(history, key, number).ok_or_else(|| texts::not_a_value(number))?;
                // The checkers know an unused counter only as a key without a value.
                let is_unused = number == 0 && !history.counts(key);
                Answer::Read((!is_unused).then_some((found.value, found.version)))
            }
            ("reply", Call::Write { .. } | Call::Add { .. }, _) => Answer::Written(version(operation.id)),
            ("reply", Call::Cas { .. }, Json::Bool(true)) => Answer::Swapped(version(operation.id)),
            ("reply", Call::Cas { .. }, Json::Bool(false)) => Answer::NotSwapped,
            _ => return Err(texts::INVALID_EFFECT.to_owned()),
        };
        self.budget.count_event(context.monotonic_clock())?;
        let request = Request {
            op: operation.id,
            client: operation.client,
            call: operation.call,
            level: Level::Default,
        };
        context.reply(request, answer);
        Ok(())
    }

    fn set(&mut self, effect: &Effect, context: &mut Context<'_, Self>) -> Result<(), String> {
        let (history, is_store) = (context.history(), effect.table == "store");
        let view = |json: &str| {
            let key = Key(effect.key.strip_prefix('k')?.parse::<u32>().ok()?.checked_sub(1)?);
            let number = serde_json::from_str::<Json>(json).ok()?.get("value")?.as_i64()?;
            // Each key may appear only once in a view, and a viewer makes room for every key up to the last.
            let is_used = describe::key(key) == effect.key && key.0 < limits::KEYS;
            self.decode(history, key, number)
                .filter(|view| is_used && view.op.index() < history.operations.len())
        };
        let entry = effect
            .value
            .as_deref()
            .map(|json| Entry { json: json.into(), view: is_store.then(|| view(json)).flatten() });
        let shown = entry.as_ref().and_then(|entry| entry.view);
        let table = if is_store { &mut self.disk.store } else { &mut self.disk.other };
        let old = table.set(&effect.key, entry).and_then(|old| old.view);
        if let Some(shown) = shown.filter(|shown| old.is_none_or(|old| old.value != shown.value))
            && write_of(history, shown.value) == Some(shown)
        {
            context.visible(shown.key, shown.op);
        }
        if self.disk.bytes() > DISK_BYTES { Err(texts::INVALID_EFFECT.to_owned()) } else { Ok(()) }
    }

    /// The value that a script's number means under a key. `None` if it can be neither a written value nor a counter.
    fn decode(&self, history: &History, key: Key, number: i64) -> Option<KeyView> {
        let has_counters = self.program.calls.contains(&CallKind::Add);
        let value = u64::try_from(number).ok().and_then(|number| self.program.disguise.value(number));
        let value = match value.filter(|_| !history.counts(key)) {
            Some(value) => value,
            None => has_counters.then_some(Value(number as u64))?,
        };
        // A counter or a made-up value has no single write, so it is attributed to the key's latest update.
        let latest = || {
            history.operations.iter().rfind(|one| one.call.key() == key && one.call.kind() != CallKind::Read)
        };
        write_of(history, value).filter(|write| write.key == key).or_else(|| {
            let op = latest().map_or(OpId(0), |operation| operation.id);
            Some(KeyView { key, value, version: version(op), op })
        })
    }
}

/// The simulator can't see a script's own versions, so a write's version is the number of its operation.
fn version(op: OpId) -> Version {
    Version { counter: u64::from(op.0) + 1, node: NodeId(0) }
}

/// The operation that wrote a value.
fn write_of(history: &History, value: Value) -> Option<KeyView> {
    let writes_it = |operation: &&Operation| operation.call.writes() == Some(value);
    // Unless a scenario names its own values, the nth operation writes the value n.
    let usual = usize::try_from(value.0.wrapping_sub(1)).ok().and_then(|index| history.operations.get(index));
    let write = usual.filter(writes_it).or_else(|| history.operations.iter().rfind(writes_it))?;
    Some(KeyView { key: write.call.key(), value, version: version(write.id), op: write.id })
}
