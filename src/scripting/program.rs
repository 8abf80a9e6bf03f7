//! Starts a script once to find its handlers, because a scenario's steps name its kinds of message before the run begins.

use std::rc::Rc;
use std::sync::Mutex;

use netsplit_protocols::scripted::{self, Script};
use netsplit_sim::cluster::Cluster;
use netsplit_sim::history::CallKind;
use netsplit_sim::ids::{Endpoint, NodeId};
use netsplit_sim::protocol::{About, Command, Configuration, Kind};
use netsplit_sim::setup::Setup;
use serde_json::{Value, json};

use crate::disk::Disk;
use crate::instance::Instance;
use crate::numbers::Disguise;
use crate::replica::Scripted;
use crate::wire::{Effect, Output};
use crate::{journal, texts};

const MAX_KINDS: usize = 32;
const KIND_CHARACTERS: usize = 32;
const CALLS: [CallKind; 4] = [CallKind::Read, CallKind::Write, CallKind::Cas, CallKind::Add];

/// A cluster has one shard for each of its first three nodes.
const MOVES: [Command; 3] = [
    move_command("move-shard-0", "Move shard 0", "asked {node} to move shard 0 to {target}"),
    move_command("move-shard-1", "Move shard 1", "asked {node} to move shard 1 to {target}"),
    move_command("move-shard-2", "Move shard 2", "asked {node} to move shard 2 to {target}"),
];

const fn move_command(id: &'static str, title: &'static str, done: &'static str) -> Command {
    Command { id, title, summary: texts::MOVE_SUMMARY, done, target: true, promotion: None }
}

/// The part of a scripted cluster that all its nodes share.
pub(crate) struct Program {
    pub(crate) source: Rc<str>,
    pub(crate) has_lines: bool,
    pub(crate) nodes: u16,
    pub(crate) clients: Vec<String>,
    pub(crate) disguise: Disguise,
    /// The kinds of message. A message's label is the index of its kind, and the labels of the replies follow.
    pub(crate) kinds: Vec<&'static str>,
    /// The operations that some node has a handler for.
    pub(crate) calls: Vec<CallKind>,
    pub(crate) has_moves: bool,
}

pub(crate) fn prepare(script: &Script, setup: &Setup) -> Result<scripted::Program, String> {
    let mut program = Program {
        source: script.source.as_str().into(),
        has_lines: journal::is_recording(),
        nodes: setup.nodes.len() as u16,
        clients: setup.clients.iter().map(|client| client.name.clone()).collect(),
        disguise: Disguise { seed: setup.seed },
        kinds: Vec::new(),
        calls: Vec::new(),
        has_moves: false,
    };
    for node in (0..program.nodes).map(NodeId) {
        let mut input = program.start_input(node, &Disk::default(), [1; 5]);
        (input["now"], input["wall"]) = (0.into(), 0.into());
        let output = Instance::new(Rc::clone(&program.source), false).run(&input.to_string())?;
        // A script that fails here fails in the same way when its run starts, and is reported then.
        program.add_handlers(node, &output);
    }
    let (about, calls, program) = (program.about(), program.calls.clone(), Rc::new(program));
    let description = about.clone();
    let build = move |setup: &Setup, configuration: &Configuration| {
        let disks = vec![Disk::of(Rc::clone(&program)); setup.nodes.len()];
        let description = description.clone();
        Cluster::with_disks::<Scripted>(setup, configuration, disks).described(move || description.clone())
    };
    Ok(scripted::Program { about, calls, build: Rc::new(build) })
}

impl Program {
    fn add_handlers(&mut self, node: NodeId, output: &Output) {
        let Some(handlers) = output.effects.first().filter(|effect| effect.name == "handlers") else {
            return;
        };
        let is_valid = |kind: &String| {
            (1..=KIND_CHARACTERS).contains(&kind.chars().count())
                && kind.chars().all(|c| c.is_alphanumeric() || "-_. ".contains(c))
        };
        if node.0 == 0 && handlers.kinds.len() <= MAX_KINDS && handlers.kinds.iter().all(is_valid) {
            self.kinds = handlers.kinds.iter().map(|kind| intern(kind)).collect();
        }
        let served = served(handlers);
        self.calls =
            CALLS.into_iter().filter(|call| served.contains(call) || self.calls.contains(call)).collect();
        self.has_moves |= handlers.moves;
    }

    fn about(&self) -> About {
        let sent = self.kinds.iter().map(|name| Kind::new(name, texts::MESSAGE_SUMMARY));
        let reply = |name| Kind::new(intern(&texts::reply_kind(name)), texts::REPLY_SUMMARY);
        About {
            messages: sent.chain(self.kinds.iter().map(reply)).collect(),
            commands: MOVES[..if self.has_moves { self.shards() } else { 0 }].to_vec(),
            ..scripted::about()
        }
    }

    fn shards(&self) -> usize {
        MOVES.len().min(self.nodes.into())
    }

    /// `random` seeds `node.random`, and tags the messages of `node.ask`.
    pub(crate) fn start_input(&self, node: NodeId, disk: &Disk, random: [u32; 5]) -> Value {
        json!({
            "type": "start",
            "id": node_id(node),
            "all": (0..self.nodes).map(|node| node_id(NodeId(node))).collect::<Vec<_>>(),
            "seed": random[..4],
            "tag": random[4],
            "shards": self.shards(),
            "store": disk.store.rows().collect::<Vec<_>>(),
            "disk": disk.other.rows().collect::<Vec<_>>(),
        })
    }

    /// The node with an id such as `n2`.
    pub(crate) fn node(&self, id: &str) -> Option<NodeId> {
        (0..self.nodes).map(NodeId).find(|node| node_id(*node) == id)
    }
}

/// A script knows the nodes as `n1`, `n2` and so on, whatever the scenario calls them.
pub(crate) fn node_id(node: NodeId) -> String {
    Endpoint::from(node).to_string()
}

/// The operations that a `handlers` effect lists.
pub(crate) fn served(handlers: &Effect) -> Vec<CallKind> {
    CALLS.into_iter().filter(|call| handlers.serves.iter().any(|name| name == call.name())).collect()
}

/// The simulator's names are static, so each distinct name is leaked once. A script adds at most 64 short ones.
fn intern(name: &str) -> &'static str {
    static NAMES: Mutex<Vec<&str>> = Mutex::new(Vec::new());
    let mut names = NAMES.lock().expect("nothing panics while it holds the lock");
    let index = names.binary_search_by(|known| (*known).cmp(name)).unwrap_or_else(|index| {
        names.insert(index, name.to_owned().leak());
        index
    });
    names[index]
}
