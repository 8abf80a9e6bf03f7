//! Runs a protocol that a user has written in JavaScript against `static/exercises/node.d.ts`. The simulator treats it like any
//! other protocol. `static/scripts/engine/host.js` describes the engine's requests and limits.
//!
//! | module | purpose |
//! |---|---|
//! | `engine` | sends requests to the JavaScript engine: in the browser directly, and natively through a Node process |
//! | `wire` | the engine's responses |
//! | `instance` | one node's script, which can be cloned for a checkpoint |
//! | `numbers` | disguises values and request ids, so that a script can't use them as a global clock |
//! | `program` | finds a script's handlers, and builds its cluster |
//! | `disk`, `message`, `budget` | a node's tables, its messages, and the limits on its work |
//! | `replica` | the protocol: it turns events into the script's inputs, and validates its effects |
//! | [`journal`] | the lines, messages and state of every turn of a run |
//!
//! # Changing the engine
//!
//! Any change to the module, to `guest.js` or to the host's calls can change how much fuel a script uses, and so whether a script near
//! a limit passes.
//! `tests/browser/engine/determinism.test.mjs` therefore pins a digest of many responses. If only a message or a few units of fuel
//! changed, update the digest.
//! If a script could behave differently, as after any upgrade of the package, scenarios also need a new `api` number.
//!
//! To upgrade the package:
//!
//! 1. Change its version in `.ci/setup/scripting/package.json`, and run `npm install --package-lock-only` there.
//! 2. Update the version and the SHA-256 in `node.js`, and the version in the command line's installation hint.
//! 3. Check what `fuel.js` and `host.js` assume: one global, a stack in the first megabyte, the imports, and the flags of `qjs_init2`
//!    and `qjs_eval`. `fuel.js` refuses instructions that it doesn't know.
//! 4. Raise the `api` number, update the digest, and run `make test ALL=1`.

mod budget;
mod disk;
mod engine;
mod instance;
pub mod journal;
mod message;
mod numbers;
mod program;
mod replica;
mod texts;
mod wire;

use netsplit_scenario::model::names::Names;
use netsplit_sim::protocol::HandlerError;

pub use engine::take_problem as take_engine_problem;

/// Lets scenarios with a script run. A page calls this once `netsplitEngine.load` has finished. A native program can call it
/// at any time, because Node starts only when a script runs.
pub fn provide() {
    // Otherwise the optimiser may notice that no other value is ever stored, and call this one from the lab's first module.
    netsplit_protocols::scripted::provide(std::hint::black_box(program::prepare));
}

/// A sentence such as `n2 failed on line 7: TypeError: …`.
pub fn describe_error(error: &HandlerError, names: &Names) -> String {
    let node = names.node(error.node);
    match error.line {
        Some(line) => texts::failed_on_line(node, line, &error.message),
        None => texts::failed(node, &error.message),
    }
}

/// A script's text without control characters and direction overrides, which could alter a terminal or the text around it.
fn printable(text: &str, max_characters: usize) -> String {
    let is_unsafe =
        |c: char| c.is_control() || matches!(c, '\u{202A}'..='\u{202E}' | '\u{2066}'..='\u{2069}');
    text.chars().take(max_characters).map(|c| if is_unsafe(c) { ' ' } else { c }).collect()
}
