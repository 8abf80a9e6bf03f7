//! Shows a level's missed goals on the map, in the headline and on the meters. The run on the map has no faults, so by itself
//! it would look healthy.

use netsplit_gradebook::assignment::Permission;
use netsplit_sim::frame::Status as NodeStatus;
use netsplit_sim::ids::NodeId;

use super::missed::Miss;
use super::{Assignments, texts};
use crate::map::Map;
use crate::map::picture::{FaultTag, MapPicture};
use crate::results::meters::numbers::{Kind, Tone as NumberTone};
use crate::results::meters::{Meter, MetersView};
use crate::results::status::{Status, Tone};
use crate::state::page::emphasis::plain;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

impl Assignments {
    /// The misses to show. During a test, that is only its own, and only at the moment where it stops. The user's own faults
    /// and requests need the whole picture.
    fn shown_misses(&self, workspace: &Workspace) -> &[Miss] {
        match self.shown_test() {
            Some(test) if test.is_at_end(workspace) => test.miss.as_slice(),
            None if !self.has_ignored_faults && !workspace.is_watching() => self.misses(workspace),
            _ => &[],
        }
    }

    /// Tags the first missed goal and the nodes that can't be moved. Tiles leave no room for tags, and can't be moved anyway.
    pub(crate) fn mark_map(&self, workspace: &Workspace, map: Map<'_>, picture: &mut MapPicture) {
        if picture.is_tiled || self.shown_test.is_some() {
            return;
        }
        let exists = |node: &NodeId| picture.nodes.iter().any(|mark| mark.node == *node);
        let rules = workspace.page.rules().filter(|(terms, _)| terms.permits(Permission::Placement));
        let fixed = rules.iter().flat_map(|(terms, _)| &terms.fixed_nodes).map(|node| NodeId(*node));
        let mut tags: Vec<FaultTag> = fixed.filter(exists).map(|node| FaultTag::padlock(map, node)).collect();
        if let Some(Miss { harm, when, node, .. }) = self.shown_misses(workspace).first() {
            let wordings = [format!("{harm} {when}").trim_end().to_owned(), texts::in_a_test(harm)];
            tags.extend(FaultTag::missed_goal(map, picture, node.filter(exists), wordings));
        }
        picture.faults.extend(tags);
    }

    /// A sentence that already reports such trouble stays, because it also gives the cause.
    pub(crate) fn mark_status(&self, workspace: &Workspace, status: &mut Status) {
        let Some(miss) = self.shown_misses(workspace).first() else { return };
        if let Some(text) = split_brain(&workspace.runs[Side::A], miss) {
            status.text = text;
        } else if !(status.tone == Tone::Failed || status.tone == Tone::Lost && miss.is_about_lost_writes()) {
            let text = texts::misses_a_goal(format!("«{}» {}", miss.harm, miss.when).trim_end());
            let detail = self.shown_test().map_or_else(|| plain(&status.text), |test| test.cause.clone());
            *status = Status { text, detail, tone: Tone::Failed, ..Status::default() };
        }
    }

    pub(crate) fn mark_meters(&self, workspace: &Workspace, view: &mut MetersView) {
        // If two goals are about one meter, the first has the last word.
        for miss in self.shown_misses(workspace).iter().rev() {
            for meter in view.meters.iter_mut().chain(&mut view.throughput) {
                mark_meter(meter, miss, self.shown_test.is_some());
                if meter.parts().any(|(part, _)| Some(part.kind) == miss.meter) {
                    view.missed = Some(meter.kind);
                }
            }
            if miss.is_about_lost_writes() {
                view.counts.clear();
            }
        }
    }
}

/// The sentence for two leaders, of which the older has acknowledged writes that the test later loses.
fn split_brain(run: &Run, miss: &Miss) -> Option<String> {
    let (lost, _) = miss.number.as_ref().filter(|_| miss.is_about_lost_writes())?;
    let (new, lacking) = run.writes_to_discard()?;
    let mut nodes = run.frame.nodes.iter();
    let old = nodes.find(|node| node.replica.leads && node.status == NodeStatus::Up && node.id != new)?;
    let [old, new] = [old.id, new].map(|node| run.node_name(node));
    let lacking = crate::units::count(lacking.len() as u64, texts::WRITE);
    Some(texts::split_brain(old, new, run.leader_word()?, lacking, lost))
}

fn mark_meter(meter: &mut Meter, miss: &Miss, is_test: bool) {
    let mut parts = meter.reads.iter_mut().chain(Some(&mut meter.headline));
    let Some(part) = parts.find(|part| Some(part.kind) == miss.meter) else { return };
    let number = &mut part.number;
    match &miss.number {
        Some((text, unit)) if !miss.when.is_empty() => {
            // The number is no longer a metric of a window of this run.
            (number.metric, number.estimate) = (String::new(), None);
            (number.text, number.unit) = (text.clone(), *unit);
            number.tone = if miss.is_about_lost_writes() { NumberTone::Lost } else { NumberTone::Failed };
            (part.other, part.status, part.is_measuring, part.is_unchanged) = Default::default();
            meter.subtitle.clone_from(&miss.harm);
            meter.headline.warning.clone_from(&miss.when);
            if !is_test {
                meter.strip.notes.push((0.0, 50.0, "calm", texts::WITHOUT_FAILURES.to_owned()));
            }
        }
        _ if matches!(number.tone, NumberTone::Failed | NumberTone::Stale) => {}
        _ => {
            // A latency without faults isn't the one that missed the goal.
            if miss.when.is_empty() || is_test {
                number.tone = NumberTone::Failed;
            } else if number.tone == NumberTone::Good {
                number.tone = NumberTone::Qualified;
            }
            let is_latency = matches!(part.kind, Kind::Latency { .. });
            let problem = match (is_latency, miss.when.is_empty()) {
                // The meter shows the mean, which can be far below the goal's percentile.
                (true, true) => miss.harm.as_str(),
                (true, false) => texts::TOO_SLOW,
                (false, _) => texts::GOAL_MISSED,
            };
            meter.headline.warning = format!("{problem} {}", miss.when).trim_end().to_owned();
        }
    }
}
