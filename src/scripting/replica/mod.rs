//! A scripted node as a [`Protocol`]. Each request, message and timer becomes one turn of its script.

mod effects;
mod view;

use std::rc::Rc;

use netsplit_protocols::scripted::{self, Settings, TimerKind};
use netsplit_scenario::describe;
use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::frame::ReplicaView;
use netsplit_sim::history::{Call, CallKind};
use netsplit_sim::ids::{Key, NodeId, OpId};
use netsplit_sim::observe::lost_writes::Written;
use netsplit_sim::protocol::{
    Answer, Context, Described, Drawing, HandlerError, Kind, Listed, Name, Never, Order, Place, Protocol,
    Request, TimerId,
};
use serde_json::{Value as Json, json};

use crate::budget::Budget;
use crate::disk::Disk;
use crate::instance::Instance;
use crate::journal::{self, Cause};
use crate::message::Message;
use crate::program::{Program, node_id};
use crate::texts::Refusal;
use crate::wire::{Output, ScriptError};

const ERROR_CHARACTERS: usize = 500;
/// The zero of `node.now` is up to this many milliseconds before the node's start.
const MAX_CLOCK_OFFSET_MS: u64 = 1_000_000;

#[derive(Clone)]
pub(crate) struct Scripted {
    me: NodeId,
    program: Rc<Program>,
    disk: Disk,
    instance: Instance,
    /// The operations that this node has handlers for.
    serves: Vec<CallKind>,
    /// The running timers, by the script's numbers for them.
    timers: OrderedMap<u64, TimerId>,
    budget: Budget,
    clock_offset_ms: f64,
    label: String,
    last_log: String,
    /// The simulator may run more handlers before it stops, but a failed script must not continue.
    has_failed: bool,
}

#[derive(Clone, Copy)]
pub(crate) struct Timer {
    number: u64,
    is_timeout: bool,
}

impl Described for Timer {
    const KINDS: &'static [Kind] = TimerKind::KINDS;

    fn kind(&self) -> u8 {
        if self.is_timeout { TimerKind::Timeout } else { TimerKind::Timer }.kind()
    }
}

impl Scripted {
    fn turn(&mut self, mut input: Json, cause: Cause, context: &mut Context<'_, Self>) {
        if self.has_failed {
            return;
        }
        input["now"] = (context.monotonic_clock().as_ms() + self.clock_offset_ms).into();
        input["wall"] = context.clock().as_ms().into();
        let op = if let Cause::Request { op, .. } = cause { Some(op) } else { None };
        let output = self.instance.run(&input.to_string());
        let result = match &output {
            Ok(output) => self.finish_turn(output, op, context),
            Err(problem) => Err(problem.clone().into()),
        };
        if let Some(output) = output.ok().filter(|_| self.program.has_lines) {
            let state = self.state(&output);
            journal::add(&self.program, context.event(), self.me, cause, output, state);
        }
        if let Err(ScriptError { message, line }) = result {
            self.has_failed = true;
            let message = self.readable(&message, ERROR_CHARACTERS);
            context.fail(HandlerError { node: self.me, event: context.event(), message, line });
        }
    }

    fn finish_turn(
        &mut self,
        output: &Output,
        op: Option<OpId>,
        context: &mut Context<'_, Self>,
    ) -> Result<(), ScriptError> {
        if let Some(error) = &output.error {
            return Err(error.clone());
        }
        self.disk.turns += 1;
        // Finding the lines takes fuel, and that must not end a run that is within its budget otherwise.
        self.budget.spend(if self.program.has_lines { 0 } else { output.fuel }, self.disk.turns)?;
        for effect in &output.effects {
            self.apply(effect, op, context).map_err(|message| ScriptError { message, line: effect.line })?;
        }
        Ok(())
    }
}

impl Protocol for Scripted {
    type Settings = Settings;
    type Message = Message;
    type Timer = Timer;
    type Note = Never;
    /// The shard to move.
    type Command = Listed;
    type Disk = Disk;

    const NAME: Name = scripted::NAME;
    const DRAWING: Drawing<Self> =
        Drawing { inspect: Self::fill_inspection, lane: Self::lane, ..Drawing::NONE };

    /// This doesn't run the script, because the simulator also calls it for every view of a crashed node.
    fn boot(me: NodeId, _nodes: u16, _settings: &Settings, disk: Disk) -> Self {
        let program = disk.program.clone().expect("every disk starts with the program");
        Self {
            me,
            instance: Instance::new(Rc::clone(&program.source), program.has_lines),
            program,
            disk,
            serves: Vec::new(),
            timers: OrderedMap::new(),
            budget: Budget::default(),
            clock_offset_ms: 0.0,
            label: String::new(),
            last_log: String::new(),
            has_failed: false,
        }
    }

    fn disk(&mut self) -> &mut Disk {
        &mut self.disk
    }

    fn on_start(&mut self, context: &mut Context<'_, Self>) {
        let offset_ms = context.random().below(MAX_CLOCK_OFFSET_MS) as f64;
        self.clock_offset_ms = offset_ms - context.monotonic_clock().as_ms().floor();
        let random = [(); 5].map(|()| context.random().bits() as u32);
        self.turn(self.program.start_input(self.me, &self.disk, random), Cause::Start, context);
    }

    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        if !self.serves.contains(&request.call.kind()) {
            return context.reply(request, Answer::Refused(Refusal::NoHandler.reason()));
        }
        let disguise = self.program.disguise;
        let mut input = json!({
            "type": "request",
            "kind": request.call.kind().name(),
            "id": disguise.id(request.op),
            "client": self.program.clients[request.client.index()],
            "key": describe::key(request.call.key()),
        });
        if let Some(value) = request.call.writes() {
            input["value"] = disguise.number(value).into();
        }
        match request.call {
            Call::Cas { from, .. } => input["expected"] = from.map(|value| disguise.number(value)).into(),
            Call::Add { amount, .. } => input["amount"] = amount.into(),
            _ => {}
        }
        self.turn(input, Cause::Request { op: request.op, id: disguise.id(request.op) }, context);
    }

    fn on_message(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        let name = if message.is_reply { "reply" } else { "message" };
        let mut input = json!({ "type": name, "from": node_id(from), "kind": message.kind });
        for (field, text) in [("body", &message.body), ("ask", &message.ask)] {
            if let Some(text) = text {
                input[field] = (**text).into();
            }
        }
        self.turn(input, Cause::Message, context);
    }

    fn on_timer(&mut self, timer: Timer, context: &mut Context<'_, Self>) {
        self.timers.remove(&timer.number);
        let cause = if timer.is_timeout { Cause::Timeout } else { Cause::Timer };
        self.turn(json!({ "type": "timer", "timer": timer.number }), cause, context);
    }

    /// The settings only say which guarantees to check, so the script doesn't get them.
    fn on_order(&mut self, order: Order<'_, Self>, context: &mut Context<'_, Self>) {
        let Order::Command(Listed(shard), Some(to)) = order else { return };
        let input = json!({ "type": "move", "shard": shard, "to": node_id(to) });
        self.turn(input, Cause::Move { shard, to }, context);
    }

    fn view(&self, view: &mut ReplicaView) {
        self.fill_view(view);
    }

    /// A script that moves shards doesn't say which keys a node owns, so a node counts for the keys that it stores.
    fn keeps_key(&self, key: Key) -> bool {
        !self.program.has_moves || self.disk.store.views().any(|view| view.key == key)
    }

    /// Only the script knows which writes its state reflects, so the simulator never declares one lost.
    fn keeps(&self, _written: &Written, place: Place) -> bool {
        place == Place::Disk
    }

    fn footprint(&self) -> usize {
        size_of::<Self>() + self.disk.bytes() + self.instance.footprint()
    }
}
