//! Adapts the meters to a sharded cluster: availability gets a row for each shard, and latency leaves out the shards that fail.

use netsplit_scenario::metrics::meters::{Request, Window};
use netsplit_shards::health::rows::{Look, Row, Rows};
use netsplit_sim::time::Time;

use super::strips::{Label, Strip};
use super::texts;
use super::timeline::Flag;
use super::under_load::Bases;
use crate::design::setup::headline::listed;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::runs::Runs;
use crate::units;

/// The most shards that all get a row, and how many of the worst get one if there are more.
const ROWS: (usize, usize) = (8, 5);
/// Replaces `ROWS` for each run of a comparison.
const COMPARED_ROWS: (usize, usize) = (4, 3);
/// More excluded shards than this are counted instead of named.
const NAMED: usize = 2;

/// The availability of each run by shard. It is empty if the user has chosen to see it by client.
pub type ByShard = Vec<(Side, Vec<Row>)>;

/// `None` unless every run is sharded.
pub(super) fn by_shard(runs: &Runs, axis: Window, bases: &Bases, is_by_client: bool) -> Option<ByShard> {
    let (most, worst) = if runs.is_comparing() { COMPARED_ROWS } else { ROWS };
    let mut all = Vec::new();
    for &side in runs.sides() {
        let Run { session, shard_health: health, shard_timeline: timeline, account, .. } = &runs[side];
        let shards = &runs[side].shards()?;
        if !is_by_client {
            let rates = bases[side].as_ref().map(|basis| (basis.window, &runs[side].load));
            all.push((
                side,
                Rows { session, shards, health, timeline, axis, recent: account.windows.recent.from, rates }
                    .list(most, worst),
            ));
        }
    }
    Some(all)
}

/// The shards that the latency meter leaves out, because they fail now or failed before the last change. Otherwise the loss of a
/// slow shard would seem to make the cluster faster.
pub(super) struct Excluded {
    /// By key.
    pub(super) keys: Vec<bool>,
    /// Such as `B`, or `12 keys` in a comparison.
    pub(super) names: String,
}

impl Excluded {
    /// `None` if no shard fails, or if all do. A comparison leaves the same keys out of both runs. It counts them, because a
    /// shard with the same letter may have different keys in each run.
    pub(super) fn of(runs: &Runs, before: Option<Window>, of_writes: bool) -> Option<Self> {
        let mut each = runs.sides().iter().filter_map(|side| Self::of_run(&runs[*side], before, of_writes));
        let first = each.next()?;
        if !runs.is_comparing() {
            return Some(first);
        }
        let mut keys = first.keys;
        if let Some(second) = each.next() {
            keys.resize(keys.len().max(second.keys.len()), false);
            keys.iter_mut().zip(second.keys).for_each(|(is_excluded, other)| *is_excluded |= other);
        }
        let count = keys.iter().filter(|is_excluded| **is_excluded).count();
        (0 < count && count < keys.len())
            .then(|| Self { keys, names: units::count(count as u64, texts::KEY) })
    }

    fn of_run(run: &Run, before: Option<Window>, of_writes: bool) -> Option<Self> {
        let shards = run.shards()?;
        let instants = [Some(run.session.now()), before.map(|window| Time(window.to.0.saturating_sub(1)))];
        let (mut by_place, mut letters) = (vec![false; shards.map.shards.len()], Vec::new());
        for shard in &shards.shards {
            let fails = |at: &Time| run.shard_timeline.state(shard.first, *at).fails[usize::from(of_writes)];
            if instants.iter().flatten().any(fails) {
                by_place[shard.place] = true;
                letters.push(shard.label.clone());
            }
        }
        let count = letters.len();
        (0 < count && count < shards.shards.len()).then(|| Self {
            keys: shards.map.owners.iter().map(|owner| by_place[usize::from(*owner)]).collect(),
            names: if count <= NAMED { listed(&letters) } else { units::count(count as u64, texts::SHARD) },
        })
    }

    /// A query over several keys is always kept.
    pub(super) fn remove_from(&self, requests: &mut Vec<Request>, run: &Run) {
        let map = run.shard_map();
        requests.retain(|request| {
            let single = run.operation(request.op).filter(|operation| operation.query.is_none());
            single.zip(map).is_none_or(|(operation, map)| {
                self.keys.get(map.placed_as(operation.call.key()).0 as usize) != Some(&true)
            })
        });
    }
}

/// The rows as a strip, for a saved picture.
pub(super) fn as_strip(by_shard: &ByShard, flags: &[Flag]) -> Strip {
    let mut strip = Strip::default();
    let height = 100.0 / by_shard.iter().map(|(_, rows)| rows.len()).sum::<usize>() as f64;
    let rows = by_shard.iter().flat_map(|(side, rows)| rows.iter().map(move |row| (side, row)));
    for (index, (side, row)) in rows.enumerate() {
        let (top, middle) = (index as f64 * height, (index as f64 + 0.45) * height);
        for band in &row.bands {
            let class = match band.look {
                Look::Working => "served",
                Look::AtRisk | Look::Repair => "at-risk",
                Look::Partial => "waiting",
                Look::Unavailable | Look::Failures => "unserved",
            };
            let (x, end, size) = (band.x, band.x + band.width, 0.9 * height * band.height);
            strip.paths.push((class, format!("M{x:.1} {top:.1}H{end:.1}v{size:.1}H{x:.1}z")));
        }
        let notes = row.notes.iter();
        strip
            .notes
            .extend(notes.map(|note| {
                (note.x, middle, if note.is_on_outage { "kind" } else { "" }, note.text.clone())
            }));
        let name = format!("{} {}", row.label, row.reading);
        let name = if by_shard.len() > 1 { texts::of_side(side.letter(), name) } else { name };
        strip.labels.push(Label { y: middle, name, number: None });
    }
    strip.paths.extend(flags.iter().map(|flag| ("gesture", format!("M{:.1} 0V100", flag.x))));
    strip
}
