//! The clients' consistency levels: whether the protocol can honour them, and which of them a run uses.

use netsplit_protocols::Entry;
use netsplit_sim::action::Action;
use netsplit_sim::history::{Call, Many};
use netsplit_sim::level::Level;
use netsplit_sim::protocol::Configuration;
use netsplit_sim::setup::{Mix, Pace};

use super::Built;
use crate::problem::{Problem, one_of, texts};

/// Why a protocol can't honour a level for reads, or for writes, in a group of `nodes` with these parameters.
pub(crate) fn refusal(
    entry: &Entry,
    parameters: &[u64],
    nodes: u16,
    level: Level,
    is_read: bool,
) -> Option<&'static str> {
    if level == Level::Default {
        return None;
    }
    let Some(at_levels) = entry.at_levels else { return Some(texts::NO_LEVELS) };
    let (read, write) = if is_read { (level, Level::Default) } else { (Level::Default, level) };
    at_levels(&mut parameters.into(), nodes, read, write).err()
}

impl Built {
    /// A problem for each level that the protocol can't honour.
    pub(super) fn level_problems(&self) -> Vec<Problem> {
        let mut problems = Vec::new();
        for (index, client) in self.setup.clients.iter().enumerate() {
            for (name, is_read, level) in
                [("read_level", true, client.read_level), ("write_level", false, client.write_level)]
            {
                let why_not =
                    |level| refusal(self.entry, &self.configuration.values, self.group_size, level, is_read);
                if let Some(why) = why_not(level) {
                    let allowed =
                        one_of(Level::ALL.into_iter().filter(|one| why_not(*one).is_none()).map(Level::id));
                    let message = texts::expected(allowed, format_args!("{:?}. {why}", level.id()));
                    problems.push(Problem::at(format!("clients[{}].{name}", index + 1), message));
                }
            }
        }
        problems
    }

    /// For each of these configurations, the equivalent one at each pair of levels that the run uses.
    pub(crate) fn at_levels_in_use(
        &self,
        configurations: Vec<Configuration>,
        members: u16,
    ) -> Vec<Configuration> {
        let Some(at_levels) = self.entry.at_levels else { return configurations };
        let (reads, writes) = (self.levels_in_use(true), self.levels_in_use(false));
        let mut all = Vec::new();
        for configuration in &configurations {
            for &read in &reads {
                for &write in &writes {
                    let mut configuration = configuration.clone();
                    // A level that a later `configure` step makes impossible leaves the parameters as they are.
                    _ = at_levels(&mut configuration, members, read, write);
                    all.push(configuration);
                }
            }
        }
        all
    }

    /// The read levels of the clients that read, or the write levels of those that write. It is never empty.
    fn levels_in_use(&self, of_reads: bool) -> Vec<Level> {
        let mut used = Vec::new();
        for (index, client) in self.setup.clients.iter().enumerate() {
            let level = if of_reads { client.read_level } else { client.write_level };
            let in_mix = has_kind(client.mix, of_reads);
            let is_scripted = |action: &Action| match *action {
                Action::SetPace(id, _) => id.index() == index && in_mix,
                Action::Operate(id, call) => {
                    id.index() == index && matches!(call, Call::Read { .. }) == of_reads
                }
                Action::Ask(id, many) => id.index() == index && matches!(many, Many::Pair { .. }) != of_reads,
                _ => false,
            };
            if !used.contains(&level)
                && (in_mix && client.pace != Pace::Silent
                    || self.script.iter().any(|timed| is_scripted(&timed.action)))
            {
                used.push(level);
            }
        }
        if used.is_empty() {
            used.push(Level::Default);
        }
        used
    }
}

/// Whether a mix has reads, or else whether it has writes. A client that has nothing to remove reads instead.
fn has_kind(mix: Mix, reads: bool) -> bool {
    let Mix { read, write, cas, add, insert, remove, delete, scan, query_all, pair } = mix;
    let weights = if reads { read | scan | query_all } else { write | cas | add | insert | delete | pair };
    weights > 0 || remove > 0
}
