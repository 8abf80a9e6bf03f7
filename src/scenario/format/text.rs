//! Reads and writes the scenario file, which is TOML.
//!
//! ```toml
//! version = 1
//! revision = 18         # the newest by default; an earlier one is upgraded
//! title = "One backup far away"
//! seed = 7
//!
//! [protocol]
//! name = "primary-backup"
//! acks = 1              # a count
//! reads = "any"         # a choice
//! resend_ms = 50        # a time
//!
//! [network]
//! jitter = { kind = "exponential", mean_ms = 2.0 }
//!
//! [[nodes]]
//! name = "n1"
//! x_km = 0
//! y_km = 0
//!
//! [[clients]]
//! name = "c1"
//! home = "n1"           # or "nearest", the default, or "round-robin"
//! pace = { kind = "closed", think_ms = 20 }
//! mix = { read = 9, write = 1 }
//!
//! [[script]]
//! at_ms = 1000.5        # milliseconds, to the nanosecond
//! action = "crash"
//! node = "n1"
//! ```
//!
//! The actions of a script, with their fields:
//!
//! | action | fields |
//! |---|---|
//! | `cut`, `heal` | `between` |
//! | `cut-one-way` | `from`, `to` |
//! | `heal-all` | |
//! | `partition` | `groups`, a list of lists of names |
//! | `isolate` | `site`: a node, a client or a whole site |
//! | `rejoin`, `lose`, `bring-back` | `site` |
//! | `crash`, `crash-unsynced`, `wipe`, `restart`, `pause`, `resume` | `node` |
//! | `slow` | `node`, `times`: 1 is its normal speed |
//! | `clock` | `node`, `ahead_ms` and `drift_ppm`: by default 0 |
//! | `lie` | `node`, `how`: `wrong-values`, `two-faced`, `empty-promises`, `colluding` or `honest` |
//! | `drop-message`, `duplicate-message`, `hold-message`, `release-message` | `message`: 17 for `m17` of the transcript |
//! | `delay-message` | `from`, `to`, `kind`, `nth` (by default 1) or `every = true`, and `delay_ms` |
//! | `drop-message`, `duplicate-message` | instead of `message`: `from`, `to`, `kind`, and `nth` or `every` |
//! | `set-timeout` | `node`, `timer`, `nth` or `every`, and `after_ms` |
//! | `command` | `node`, `command`, and `target` for one that is about another node |
//! | `move` | `site`, `x_km`, `y_km`; for a whole site `latitude` and `longitude` |
//! | `set-link` | `between`, and what changes of a link's quality, or its `round_trip_ms` |
//! | `set-network` | what changes of every link's quality |
//! | `read`, `delete` | `client`, `key` |
//! | `write`, `insert` | `client`, `key`, `value`: by default one of its own |
//! | `cas` | `client`, `key`, `from`, `to` |
//! | `add` | `client`, `key`, `amount` |
//! | `remove` | `client`, `key`, `value` |
//! | `set-pace` | `client`, `pace` |
//! | `configure` | `parameters`, and `node` for one only; or `partitioning`: parameters of the sharding |
//! | `scan` | `client`, `key`, `count` |
//! | `query-all` | `client` |
//! | `pair` | `client`, `first`, `second`: two keys |
//! | `join`, `leave`, `remove-node` | `node` |
//! | `split`, `merge` | `key` |
//! | `shift` | `from`, `to`: keys |
//! | `assign` | `key`, `owners`, a list of names |
//!
//! Those from `scan` on need sharded data, and so do `spare = true` of a node, the weights `scan`,
//! `query_all` and `pair` of a client's mix, and `partitioning` of `configure`. For operations on several keys,
//! `two-phase-commit` will do as well. So will a protocol that lets nodes join, for `spare`, `join` and `leave`.
//!
//! ```toml
//! [partitioning]
//! scheme = "range"
//! replicas = 2          # and other parameters, of all schemes and of this one
//!
//! [[partitioning.blocks]]
//! first = 1             # a key; the block ends where the next one begins
//! owners = ["n1", "n2"] # left out: the scheme chooses
//! ```
//!
//! Keys are picked at random, or by `zipf = 1`, or by `keys` with the `kind` `sequential`, `tenants` (with `tenants` and
//! `exponent`) or `growing` (with `tenants` and `doubling_ms`). A client's `pace` is `closed` with `think_ms`, `open` with
//! `per_second`, `job` with `accesses` and `compute_ms`, or `silent`.
//!
//! For teaching, a list `locked` above all tables names what people who open the scenario can't touch on the page: `move`,
//! `faults`, `workload`, `protocol` or `time`, as in `locked = ["move", "time"]`. It changes nothing about the run, and can
//! be taken out of the file.
//!
//! In a run from a drawn scene, `seat` above all tables is the key that it is about. The page then draws shops, people and seats.
//!
//! Nodes and clients can be at sites, `[[sites]]` with `name`, `latitude` and `longitude`. Then each of them has a `site`, and
//! `x_km` and `y_km` count from its middle.
//!
//! A time may have its unit with it: `at = "1s"` or `timeout = "250ms"` in place of `at_ms = 1000` and `timeout_ms = 250`.
//! What is written is always in milliseconds with up to six decimals, which a 64-bit float holds exactly
//! for any time that a scenario may name; so what is written reads back to the nanosecond.
//!
//! The page never calls [`parse`], so its module holds no parser of TOML: it only reads what [`crate::format::plain`] wrote.

use crate::format::tree::{Tree, Value, field};
use crate::format::upgrade::{REVISION, earlier_revision, upgrade};
use crate::model::limits;
use crate::problem::texts;
use crate::{Built, Problem, Scenario};

/// Reads a scenario from text and checks it.
pub fn parse(text: &str) -> Result<Scenario, Vec<Problem>> {
    of_file(&tree(text)?)
}

/// The first half of [`parse`].
pub fn tree(text: &str) -> Result<Tree, Vec<Problem>> {
    if text.len() > limits::TEXT_BYTES {
        let expected = texts::at_most_bytes(limits::TEXT_BYTES);
        return Err(vec![Problem::general(texts::expected(expected, text.len()))]);
    }
    let tree = crate::format::toml_tree::read(text)?;
    if matches!(&tree.value, Value::Table(fields) if fields.is_empty()) {
        let message = if text.contains('#') { texts::ONLY_COMMENTS } else { texts::EMPTY_FILE };
        return Err(vec![Problem::general(message)]);
    }
    Ok(tree)
}

/// The second half of [`parse`].
pub fn of_file(tree: &Tree) -> Result<Scenario, Vec<Problem>> {
    let (mut scenario, _) = read(tree)?;
    if scenario.sites.is_empty() && !scenario.links.is_empty() && !has_positions(tree) {
        scenario.place_by_round_trips();
    }
    Ok(scenario)
}

/// Whether the file gives any node or client a position.
fn has_positions(tree: &Tree) -> bool {
    let is_placed = |item: &Tree| field(item, "x_km").or(field(item, "y_km")).is_some();
    ["nodes", "clients"]
        .into_iter()
        .filter_map(|list| field(tree, list))
        .any(|list| matches!(list, Value::List(items) if items.iter().any(is_placed)))
}

/// Reads a scenario from a tree and builds it, which checks it.
pub fn read(tree: &Tree) -> Result<(Scenario, Built), Vec<Problem>> {
    let mut scenario = crate::format::read::scenario(tree)?;
    scenario.allow_removals();
    // That may have given it a controller, which matters to the upgrade.
    upgrade(&mut scenario, earlier_revision(tree).unwrap_or(REVISION));
    match crate::build(&scenario) {
        Ok(built) => Ok((scenario, built)),
        Err(mut problems) => {
            for problem in &mut problems {
                problem.line = tree.line_of(&problem.field);
            }
            Err(problems)
        }
    }
}

/// [`parse`] reads it back to the same scenario.
pub fn write(scenario: &Scenario) -> String {
    crate::format::plain::write(&crate::format::write::scenario(scenario))
}
