//! Saves previously open runs, each with its playhead, undo history and branches. Reopening an address then restores more than
//! a link can carry. Each run has a number, which the browser stores with the address.
//!
//! For a reload, the browser stores the latest runs as text. That text may come from another version, or be truncated or
//! forged, so a run in it is either read completely or ignored.

use netsplit_content::cluster::Guide;
use netsplit_experiments::replication_modes::MODES;
use netsplit_scenario::model::limits;
use netsplit_scenario::session::SavedSession;

use crate::state::on_demand::has_scripting;
use crate::state::run::Run;
use crate::state::workspace::branches::{Branches, NOTHING};
use crate::state::workspace::undo::history::RunHistory;

/// The key of the runs in the tab's storage.
pub const STORED: &str = "netsplit.runs";
/// The key of the open run's number, which the browser stores with the page's address.
pub const OPEN: &str = "netsplit.run";
/// The key of the number and fragment of the run that the lab had open when its page was left.
pub const LAST: &str = "netsplit.last-run";
/// The most runs besides the open one: enough for every guided scene of a chapter and the lab's own run.
const MOST: usize = 16;
const MOST_BYTES: usize = 200_000;
/// How many steps of undo to store, and whether to store the branches and the compared run. The first that fits is
/// used.
const DETAIL_LEVELS: [(usize, bool); 4] = [(12, true), (3, true), (0, true), (3, false)];
const RUN: &str = "run ";
/// Ends the first line of a run that needs scripting. Decoding all of its links to find that out would slow down every reload.
const SCRIPTED: &str = " scripted";

/// The data that the browser has stored across a reload.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoredRuns {
    pub runs: String,
    pub number: Option<u64>,
    /// A number that no run has had before.
    pub unused: u64,
}

/// Whether the run with this number needs scripting. `runs` is the stored text, or a part of it.
pub fn needs_scripting(runs: &str, number: u64) -> bool {
    let start = format!("{RUN}{number} ");
    runs.lines().any(|line| line.starts_with(&start) && line.ends_with(SCRIPTED))
}

/// How far the user has got in a guided scene. The lab's own runs have no scene.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SceneProgress {
    pub(crate) slug: Option<String>,
    pub(crate) guide: Guide,
}

/// The user's last choices in a run's sentence, as one word. Its scenario can't tell a choice from a default.
pub(super) fn write_choices(run: &Run) -> String {
    format!("{}:{}", run.chosen_replicas.unwrap_or(0), run.chosen_mode.map_or("", |mode| mode.id))
}

pub(super) fn read_choices(run: &mut Run, word: &str) {
    let (replicas, mode) = word.split_once(':').unwrap_or_default();
    run.chosen_replicas = replicas.parse().ok().filter(|count| *count > 0);
    run.chosen_mode = MODES.iter().find(|other| other.id == mode);
}

pub struct SavedPair {
    pub kept: SavedSession,
    /// How many changes of each run an undo reverts.
    pub done: Vec<[u64; 2]>,
    /// Likewise for redo.
    pub undone: Vec<[u64; 2]>,
}

impl SavedPair {
    /// Serialises it without spaces, with at most this many undo steps.
    fn write(&self, steps: usize) -> Option<String> {
        let [done, undone] = [&self.done, &self.undone].map(|all| {
            let pairs = all.iter().map(|[a, b]| format!("{a}.{b}"));
            pairs.collect::<Vec<_>>().join(",")
        });
        Some(format!("{done}:{undone}:{}", self.kept.write(steps)?))
    }

    /// Parses the output of [`SavedPair::write`]. `a` is the run that it was compared with.
    fn read(word: &str, a: &SavedSession) -> Option<Self> {
        let (done, rest) = word.split_once(':')?;
        let (undone, b) = rest.split_once(':')?;
        let b = SavedSession::read(b)?;
        let [to_undo, to_redo] = [0, 1].map(|way: usize| [a.changes()[way], b.changes()[way]]);
        Some(Self { done: pairs(done, to_undo)?, undone: pairs(undone, to_redo)?, kept: b })
    }
}

/// Parses the latest pairs for which both runs have enough changes.
fn pairs(text: &str, mut left: [u64; 2]) -> Option<Vec<[u64; 2]>> {
    let mut pairs = Vec::new();
    for pair in text.rsplit(',').filter(|pair| !pair.is_empty()) {
        let (a, b) = pair.split_once('.')?;
        let pair = [a.parse().ok()?, b.parse().ok()?];
        let [Some(a), Some(b)] = [0, 1].map(|side: usize| left[side].checked_sub(pair[side])) else { break };
        left = [a, b];
        pairs.push(pair);
    }
    pairs.reverse();
    Some(pairs)
}

pub struct SavedRun {
    pub kept: SavedSession,
    pub branches: Branches,
    pub compared: Option<SavedPair>,
    /// The undo history isn't stored, so after a reload only the sessions' changes can be undone.
    pub history: RunHistory,
    /// The guided scene that it belongs to, and the user's progress in it.
    pub progress: SceneProgress,
    /// The output of `write_choices` for each side, separated by commas.
    pub choices: String,
    /// Whether it was read from storage. Then its address may be newer.
    pub stored: bool,
}

impl SavedRun {
    /// A script may also be in the undo history, a branch or the compared run, but only if this tab has run one.
    fn may_have_script(&self) -> bool {
        let has_more = self.kept.changes() != [0, 0] || !self.branches.is_empty() || self.compared.is_some();
        self.kept.scenario().protocol.script.is_some() || has_more && has_scripting()
    }

    fn write(&self, number: u64, room: usize) -> Option<String> {
        let mark = if self.may_have_script() { SCRIPTED } else { "" };
        let text = |(steps, with_rest): (usize, bool)| {
            let run = self.kept.write(steps)?;
            let branches = if with_rest { self.branches.write(steps)? } else { String::new() };
            let compared = self.compared.as_ref().filter(|_| with_rest);
            let compared =
                compared.map_or_else(|| Some(NOTHING.to_owned()), |compared| compared.write(steps))?;
            let scene = self.progress.slug.as_deref().unwrap_or(NOTHING);
            let (guide, current, count) =
                (self.progress.guide.write(), self.branches.current, branches.lines().count());
            Some(format!(
                "{RUN}{number} {scene} {guide} {current} {count} {run} {compared} {}{mark}\n{branches}",
                self.choices
            ))
        };
        DETAIL_LEVELS.into_iter().filter_map(text).find(|text| text.len() <= room)
    }

    fn read(text: &str) -> Option<Self> {
        let (run, branches) = text.strip_suffix('\n')?.split_once('\n').unwrap_or((text.trim_end(), ""));
        let mut words = run.strip_prefix(RUN)?.split(' ').skip(1);
        let slug = Some(words.next()?.to_owned()).filter(|word| word != NOTHING);
        let progress = SceneProgress { slug, guide: Guide::read(words.next()?)? };
        let (current, count): (usize, usize) = (words.next()?.parse().ok()?, words.next()?.parse().ok()?);
        if branches.lines().count() != count {
            return None;
        }
        let kept = SavedSession::read(words.next()?)?;
        let compared = match words.next()? {
            NOTHING => None,
            compared => Some(SavedPair::read(compared, &kept)?),
        };
        let choices = words.next().unwrap_or_default().to_owned();
        let branches = Branches::read(branches, current, &kept)?;
        Some(Self {
            kept,
            branches,
            compared,
            history: RunHistory::default(),
            progress,
            choices,
            stored: true,
        })
    }
}

enum Slot {
    Whole(Box<SavedRun>),
    /// Not parsed yet, because that takes time and most runs are never reopened.
    Stored(String),
}

impl Slot {
    fn scene(&self) -> Option<&str> {
        match self {
            Self::Whole(saved_run) => saved_run.progress.slug.as_deref(),
            Self::Stored(text) => text.split(' ').nth(2).filter(|slug| *slug != NOTHING),
        }
    }
}

pub struct SavedRuns {
    open: u64,
    /// The highest number that a run has had.
    highest: u64,
    slots: Vec<(u64, Slot)>,
    /// The state at the last call of [`SavedRuns::write`]: the open run, the changes of each side and of the branches, the
    /// progress in a guided scene, and the choices in the sentence.
    pub(crate) written: Option<([u64; 4], SceneProgress, String)>,
}

impl SavedRuns {
    /// Starts with the runs that the browser has stored.
    pub fn new(left: &StoredRuns) -> Self {
        let mut slots = Vec::new();
        // The lab never stores a longer text.
        let text = Some(&left.runs).filter(|text| text.len() <= MOST_BYTES).map_or("", String::as_str);
        for line in text.split_inclusive('\n').filter(|line| line.ends_with('\n')) {
            let number = line.strip_prefix(RUN).and_then(|line| line.split(' ').next()?.parse().ok());
            let number = number.filter(|number| *number <= limits::WHOLE);
            match (number, slots.last_mut()) {
                (Some(number), _) => slots.push((number, Slot::Stored(line.to_owned()))),
                (None, Some((_, Slot::Stored(run)))) => run.push_str(line),
                _ => {}
            }
        }
        slots.truncate(MOST + 1);
        slots.reverse();
        let highest = slots
            .iter()
            .map(|(number, _)| *number)
            .chain(left.number)
            .chain([left.unused])
            .max()
            .unwrap_or_default();
        let mut saved = Self { open: 0, highest, slots, written: None };
        saved.open_new();
        saved
    }

    pub fn open(&self) -> u64 {
        self.open
    }

    pub fn open_new(&mut self) {
        self.highest = self.highest.saturating_add(1);
        self.open = self.highest;
    }

    pub fn save(&mut self, saved_run: SavedRun) {
        self.slots.retain(|(number, _)| *number != self.open);
        self.slots.push((self.open, Slot::Whole(Box::new(saved_run))));
        let over = self.slots.len().saturating_sub(MOST);
        self.slots.drain(..over);
    }

    /// The number of the latest run of this scene, or of the lab if `scene` is `None`.
    pub fn latest(&self, scene: Option<&str>) -> Option<u64> {
        self.slots.iter().rev().find(|(_, slot)| slot.scene() == scene).map(|(number, _)| *number)
    }

    /// Removes a run and returns it; `None` if it is not there, can't be read, or needs a download first.
    pub fn take(&mut self, number: u64) -> Option<SavedRun> {
        let place = self.slots.iter().position(|(other, _)| *other == number)?;
        if matches!(&self.slots[place].1, Slot::Stored(text) if !has_scripting() && needs_scripting(text, number))
        {
            return None;
        }
        match self.slots.remove(place).1 {
            Slot::Whole(saved_run) => Some(*saved_run),
            Slot::Stored(text) => SavedRun::read(&text),
        }
    }

    pub fn reopen(&mut self, number: u64) {
        self.open = number;
    }

    /// The open run, and as many others as fit, the latest first.
    pub fn write(&self, open: &SavedRun) -> String {
        let mut all = open.write(self.open, MOST_BYTES).unwrap_or_default();
        for (number, slot) in self.slots.iter().rev() {
            let room = MOST_BYTES - all.len();
            let text = match slot {
                Slot::Whole(saved_run) => saved_run.write(*number, room),
                Slot::Stored(text) => Some(text.clone()).filter(|text| text.len() <= room),
            };
            let Some(text) = text else { break };
            all.push_str(&text);
        }
        all
    }
}

#[cfg(test)]
mod tests {
    use netsplit_scenario::{Scenario, Session};
    use netsplit_sim::action::Action;
    use netsplit_sim::ids::NodeId;

    use super::*;

    /// A run with this many changes and a note of words that can't be compressed much.
    fn changed(seed: u64, times: usize, words: u64) -> Session {
        let word =
            |word: u64| format!("{:x} ", (seed * 500 + word).wrapping_mul(0x9E37_79B9_7F4A_7C15) >> 40);
        let scenario = Scenario { seed, note: (0..words).map(word).collect(), ..Scenario::default() };
        let mut session = Session::new(scenario).expect("valid");
        for _ in 0..times {
            session.edit().act(Action::Crash(NodeId(0))).expect("possible");
            session.edit().act(Action::Restart(NodeId(0))).expect("possible");
        }
        session
    }

    fn saved_run(seed: u64) -> SavedRun {
        let mut session = changed(seed, 1, 0);
        let mut branches = Branches::default();
        branches.fork(&mut session);
        branches.fork(&mut session);
        branches.rename(1, " A name, with ~ and\n run 3 4 é ");
        branches.switch(1, &mut session).expect("valid");
        let compared = SavedPair {
            kept: changed(seed, 1, 0).save(),
            done: vec![[9, 0], [1, 1], [0, 1]],
            undone: Vec::new(),
        };
        let progress = SceneProgress { slug: Some("floor".to_owned()), ..SceneProgress::default() };
        SavedRun {
            kept: session.save(),
            branches,
            compared: Some(compared),
            history: RunHistory::default(),
            progress,
            choices: String::new(),
            stored: false,
        }
    }

    fn seed(saved_run: Option<SavedRun>) -> Option<u64> {
        saved_run.map(|saved_run| saved_run.kept.scenario().seed)
    }

    /// The runs of these seeds, opened one after another. The last is open.
    fn saved(seeds: std::ops::RangeInclusive<u64>) -> (SavedRuns, SavedRun) {
        let mut saved = SavedRuns::new(&StoredRuns::default());
        let (first, last) = (*seeds.start(), *seeds.end());
        for seed in first..last {
            saved.save(saved_run(seed));
            saved.open_new();
        }
        (saved, saved_run(last))
    }

    fn read(runs: &str) -> SavedRuns {
        SavedRuns::new(&StoredRuns { runs: runs.to_owned(), ..StoredRuns::default() })
    }

    #[test]
    fn recent_runs_are_found_by_number() {
        let (mut saved, _) = saved(1..=19);
        assert_eq!(saved.open(), 19);
        let there: Vec<_> = (1..=19).filter_map(|number| seed(saved.take(number))).collect();
        assert_eq!(there, (3..=18).collect::<Vec<_>>());
        assert!(saved.take(18).is_none(), "it was taken");
        saved.reopen(9);
        saved.open_new();
        assert_eq!(saved.open(), 20, "no number is given twice");
    }

    #[test]
    fn a_stored_run_keeps_its_branches_and_its_comparison() {
        let (saved, open) = saved(1..=3);
        let mut back = read(&saved.write(&open));
        assert_eq!(back.open(), 4, "the page that is loaded begins with a run of its own");
        for number in 1..=3 {
            let run = back.take(number).expect("it was stored");
            let tree = run.branches.tree();
            let tree: Vec<_> =
                tree.iter().map(|(branch, depth)| (&*branch.name, branch.number, *depth)).collect();
            let name = "A name, with ~ and run 3 4 é";
            assert_eq!(tree, [("First run", 0, 0), (name, 1, 1), ("Branch 2", 2, 2)]);
            assert_eq!((run.kept.scenario().seed, run.branches.current, run.stored), (number, 1, true));
            assert_eq!(run.progress.slug.as_deref(), Some("floor"));
            let compared = run.compared.expect("it was compared");
            assert_eq!(compared.kept.scenario().seed, number);
            assert_eq!(compared.done, [[1, 1], [0, 1]], "as far as both runs can go back");
        }
    }

    #[test]
    #[ignore = "slow"]
    fn storage_is_bounded_and_drops_the_oldest_runs_first() {
        let mut saved = SavedRuns::new(&StoredRuns::default());
        let long = |seed| SavedRun {
            kept: changed(seed, 6, 500).save(),
            branches: Branches::default(),
            compared: None,
            history: RunHistory::default(),
            progress: SceneProgress::default(),
            choices: String::new(),
            stored: false,
        };
        for seed in 1..12 {
            saved.save(long(seed));
            saved.open_new();
        }
        let text = saved.write(&long(12));
        assert!(text.len() <= MOST_BYTES && text.len() > MOST_BYTES / 2, "{}", text.len());
        let mut back = read(&text);
        let there: Vec<_> = (1..=12).filter(|number| back.take(*number).is_some()).collect();
        assert!(there.len() > 1 && there.len() < 12 && there.last() == Some(&12), "{there:?}");
        assert!(there.windows(2).all(|pair| pair[0] + 1 == pair[1]));
    }

    #[test]
    #[ignore = "slow"]
    fn a_truncated_or_forged_run_is_ignored() {
        let (saved, open) = saved(1..=2);
        let text = saved.write(&open);
        let first = text.find("\nrun ").expect("two runs") + 1;
        for end in (0..text.len()).step_by(5) {
            let Some(cut) = text.get(..end) else { continue };
            let mut back = read(cut);
            assert_eq!(back.take(2).is_some(), end >= first, "cut at {end}");
            assert!(back.take(1).is_none(), "cut at {end}");
        }
        let run = text.lines().next().expect("a run");
        let branch = text.lines().nth(1).expect("a branch");
        for foreign in [
            "",
            "run",
            "run ",
            "run 2\n",
            "run 2 0 0 ~~\n",
            "run x 0 0 1\n",
            "\n\n\n",
            "🦀\n",
            "run 18446744073709551615 0 0 1\n",
            &run.replace("run 2 ", "run 18446744073709551616 "),
            &format!("{run}\n{branch}\n"),
            &text.replacen("\n0 -", "\n1 1", 1),
            &text.replacen("\n1 0", "\n0 -", 1),
            &text.replacen("\n1 0", "\n1 2", 1),
            &text.replacen(" 1 3 ", " 7 3 ", 1),
            &text.replacen(" floor ", " floor A", 1),
            &text.replacen(":", "", 1),
            &text.replacen("1.1,", "1.x,", 1),
            &text.replacen("1.1,", "99999999999999999999.1,", 1),
        ] {
            let mut back = read(foreign);
            assert!(back.take(2).is_none(), "{foreign:.60}");
            assert!(back.open() <= 3, "{foreign:.60}");
        }
        assert!(read(&text.repeat(MOST_BYTES / text.len() + 1)).take(2).is_none(), "nobody stores so much");
    }
}
