//! Runs the engine in a Node process, and exchanges one line of JSON with it for each turn.

use std::cell::RefCell;
use std::io::{BufRead, BufReader, Write};
use std::path::PathBuf;
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};

use serde_json::{Value, json};

use crate::texts;

const HOST: &str = concat!(
    include_str!("../../../static/scripts/engine/fuel.js"),
    include_str!("../../../static/scripts/engine/host.js")
);
const GUEST: &str = include_str!("../../../static/scripts/engine/guest.js");
const MAIN: &str = include_str!("../../../static/scripts/engine/node.js");
/// Reads as many bytes as its argument says from standard input, and runs them. Some launchers of Node, such
/// as Volta's on Windows, cut an argument at a line break, so [`MAIN`] can't be the argument itself.
const LOADER: &str = "{ const text = Buffer.alloc(Number(process.argv[1])); \
    for (let at = 0; at - text.length; ) try { \
    const length = require('node:fs').readSync(0, text, at, text.length - at); \
    if (length === 0) process.exit(); at += length; \
    } catch (error) { if (error.code === 'EAGAIN') continue; throw error; } \
    Function('require', String(text))(require); }";
/// Without this option, Node reserves up to 10 GB of address space for each WebAssembly memory.
const SMALL_MEMORIES: &str = "--disable-wasm-trap-handler";
const INSTALL: &str = "npm install --prefix . quickjs-wasi@3.11.0";
/// Where npm puts the module, and where `make` puts it in a checkout.
const MODULES: [&str; 2] =
    ["node_modules/quickjs-wasi/quickjs.wasm", ".tools/scripting/node_modules/quickjs-wasi/quickjs.wasm"];

thread_local! {
    static PROCESS: RefCell<Option<Process>> = const { RefCell::new(None) };
}

pub(super) fn exchange(request: &str) -> Result<String, String> {
    // A process that has failed isn't put back, so the next request starts a new one.
    let mut process = PROCESS.take().map_or_else(Process::start, Ok)?;
    let response = process.exchange(request)?;
    PROCESS.set(Some(process));
    Ok(response)
}

struct Process {
    child: Child,
    input: ChildStdin,
    output: BufReader<ChildStdout>,
}

impl Process {
    fn start() -> Result<Self, String> {
        let module = find_module()?;
        let mut command = Command::new("node");
        // The option adds a check to every memory access, so it is used only where it is needed.
        command.args((has_address_space_limit() && node_accepts(SMALL_MEMORIES)).then_some(SMALL_MEMORIES));
        command.args(["-e", LOADER, &MAIN.len().to_string()]).stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut child = command.spawn().map_err(texts::no_node)?;
        let (input, output) = child.stdin.take().zip(child.stdout.take()).expect("both are piped");
        let mut process = Self { child, input, output: BufReader::new(output) };
        let greeting = json!({ "module": module.to_string_lossy(), "host": HOST, "guest": GUEST });
        let response = process.exchange(&format!("{MAIN}{greeting}"))?;
        serde_json::from_str::<Value>(&response).map_err(texts::engine_failed)?;
        Ok(process)
    }

    fn exchange(&mut self, request: &str) -> Result<String, String> {
        let mut response = String::new();
        let read = (self.input.write_all(format!("{request}\n").as_bytes()))
            .and_then(|()| self.output.read_line(&mut response));
        if !read.is_ok_and(|bytes| bytes > 0) {
            return Err(failure(texts::NODE_EXITED));
        }
        if !response.starts_with(r#"{"problem":"#) {
            return Ok(response);
        }
        let response: Value = serde_json::from_str(&response).map_err(texts::engine_failed)?;
        let problem = response["problem"].as_str().unwrap_or_default().trim_end_matches('.');
        Err(if response["isWrongModule"] == true {
            texts::wrong_engine(problem, INSTALL)
        } else {
            failure(problem)
        })
    }
}

fn failure(problem: &str) -> String {
    let failure = texts::engine_failed(problem);
    if has_address_space_limit() { texts::with_address_space_limit(failure) } else { failure }
}

/// Whether `ulimit -v` is set. Only Linux has this file.
fn has_address_space_limit() -> bool {
    let limits = std::fs::read_to_string("/proc/self/limits").unwrap_or_default();
    let limit = limits.lines().find_map(|line| line.strip_prefix("Max address space"));
    limit.is_some_and(|limit| !limit.trim_start().starts_with("unlimited"))
}

fn node_accepts(option: &str) -> bool {
    Command::new("node").args([option, "--version"]).output().is_ok_and(|output| output.status.success())
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// Looks where `NETSPLIT_ENGINE` points, or else in the current folder and its parents, as Node does.
fn find_module() -> Result<PathBuf, String> {
    if let Some(path) = std::env::var_os("NETSPLIT_ENGINE").filter(|path| !path.is_empty()) {
        let path = PathBuf::from(path);
        return if path.is_file() { Ok(path) } else { Err(texts::no_engine_at(path.display(), INSTALL)) };
    }
    let current = std::env::current_dir().unwrap_or_default();
    let mut candidates = current.ancestors().flat_map(|folder| MODULES.map(|module| folder.join(module)));
    candidates.find(|path| path.is_file()).ok_or_else(|| texts::no_engine(INSTALL))
}
