//! The command line of Netsplit: runs scenarios and checks histories without a browser.
//!
//! What it can do is in [`arguments`], which is also its help; each of the [`commands`] has a module, which says what its JSON holds.
//! Anything wrong with what was given is a sentence on the standard error and exit code 64.

use std::cell::Cell;
use std::io::{ErrorKind, IsTerminal, Write};
use std::process::ExitCode;

mod arguments;
mod commands;
mod files;
mod input;
mod json;
mod reply;
mod threads;
mod verdict;
mod warnings;

use files::read_file;
use input::ReadFile;
use reply::Reply;

/// Threads contend for the lock of musl's own allocator, which slows down the commands that use every core.
#[cfg(target_env = "musl")]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// The exit code if the output can't be written, after `sysexits.h`.
const NOT_WRITTEN: u8 = 74;
/// Back to the start of a terminal's line, and away with what is there.
const LINE_AWAY: &str = "\r\x1b[K";

/// Hears of long work before it is done.
#[derive(Clone, Copy)]
struct Watcher<'a> {
    /// Prints results that are there already.
    print: &'a dyn Fn(&str),
    /// Says how far it is, in place of what was said before.
    progress: &'a dyn Fn(&str),
}

fn main() -> ExitCode {
    let arguments: Vec<String> =
        std::env::args_os().skip(1).map(|argument| argument.to_string_lossy().into_owned()).collect();
    // What is on the terminal's line has to go before anything else is printed.
    let (is_watched, is_said) = (std::io::stderr().is_terminal(), Cell::new(false));
    let progress = |words: &str| {
        if is_watched && (is_said.get() || !words.is_empty()) {
            let _ = write!(std::io::stderr(), "{LINE_AWAY}{words}");
            is_said.set(!words.is_empty());
        }
    };
    let print = |text: &str| {
        progress("");
        let written = write(text);
        if written.is_err() {
            std::process::exit(code(&written, 0).into());
        }
    };
    let reply = perform(&arguments, &read_file, Watcher { print: &print, progress: &progress });
    progress("");
    let written = write(&reply.out);
    let _ = anstream::stderr().write_all(reply.error.as_bytes());
    ExitCode::from(code(&written, reply.code))
}

/// Writes to the standard output, without colours where nobody would see them.
fn write(text: &str) -> std::io::Result<()> {
    let mut out = anstream::stdout();
    out.write_all(text.as_bytes())?;
    out.flush()
}

/// The exit code of an answer. If its reader has gone away, as `head` does, that is no error.
fn code(written: &std::io::Result<()>, code: u8) -> u8 {
    match written {
        Err(problem) if problem.kind() != ErrorKind::BrokenPipe => {
            let _ = writeln!(std::io::stderr(), "the output can't be written: {problem}");
            NOT_WRITTEN
        }
        _ => code,
    }
}

/// Does what the arguments say. `read` gives the text of a file, or `None` if there is no such file.
fn perform(arguments: &[String], read: ReadFile<'_>, watcher: Watcher<'_>) -> Reply {
    netsplit_scripting::provide();
    let command = match arguments::parse(arguments) {
        Ok(command) => command,
        Err(answer) => {
            // Help and the version are answers too.
            let text = answer.render().ansi().to_string();
            return if answer.use_stderr() { Reply::bad(text) } else { Reply::good(text) };
        }
    };
    commands::execute(command, read, watcher).unwrap_or_else(Reply::bad)
}

#[cfg(test)]
mod tests;
