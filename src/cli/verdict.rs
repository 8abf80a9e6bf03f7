//! Formats the result of a check, as text and as JSON.

use clap::builder::styling::{AnsiColor, Style};
use netsplit_checkers::{Observations, Verdict};
use netsplit_experiments::run_file::operation;
use serde_json::{Value, json};

use crate::reply::wrapped;

/// One line, and below it the sentence that says how the guarantee was violated, or why the result is unknown.
pub(crate) fn text(name: &str, verdict: &Verdict, sentence: &str) -> String {
    let colour = match verdict {
        Verdict::Holds => AnsiColor::Green,
        Verdict::Broken(_) => AnsiColor::Red,
        Verdict::Unknown(_) => AnsiColor::Yellow,
    };
    line(name, verdict, colour, sentence)
}

/// Like [`text`], for a result that would mislead on its own. It is never green.
pub(crate) fn with_reservation(name: &str, verdict: &Verdict, reservation: &str) -> String {
    let colour = if matches!(verdict, Verdict::Broken(_)) { AnsiColor::Red } else { AnsiColor::Yellow };
    line(name, verdict, colour, verdict.sentence()) + &wrapped(reservation, 6)
}

fn line(name: &str, verdict: &Verdict, colour: AnsiColor, sentence: &str) -> String {
    let style = Style::new().fg_color(Some(colour.into()));
    let why = if sentence.is_empty() { String::new() } else { wrapped(sentence, 6) };
    format!("  {name:<26} {style}{}{style:#}\n{why}", verdict.name())
}

/// As JSON: the `name` of the checker, its `state` (`holds`, `broken` or `unknown`), the `sentence` that says how or why,
/// and the operations that show it, the `witness`.
pub(crate) fn json(name: &str, verdict: &Verdict, sentence: &str, observations: &Observations) -> Value {
    let operations = match verdict {
        Verdict::Broken(witness) => &witness.operations[..],
        Verdict::Holds | Verdict::Unknown(_) => &[],
    };
    let witness: Vec<Value> = operations.iter().map(|&id| operation(observations, id).into()).collect();
    json!({ "name": name, "state": verdict.name(), "sentence": sentence, "witness": witness })
}
