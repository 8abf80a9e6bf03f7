//! What has been done to a run so far, in words that can follow “then”.

use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::history::Call;
use netsplit_sim::ids::Endpoint;
use netsplit_sim::sites::Together;

use crate::run::Run;
use crate::texts::headline as texts;

/// More than this many is much.
const TOLD: usize = 4;

pub(crate) fn happened(run: &Run) -> String {
    let now = run.session.goal();
    let script = run.session.scenario().script.iter();
    joined(script.take_while(|step| step.at <= now).filter_map(|step| words(run, &step.action)).collect())
}

/// What would be said if just this happened.
pub(crate) fn told(run: &Run, events: &[Action]) -> String {
    joined(events.iter().filter_map(|event| done(run, event)).collect())
}

/// What says the same, such as the steps of a drag, is told once.
fn joined(mut all: Vec<String>) -> String {
    all.dedup();
    let Some(last) = all.pop() else { return texts::NOTHING.to_owned() };
    match all.len() {
        0 => last,
        1..TOLD => texts::both(all.join(", "), last),
        _ => texts::after_much(&all[0], last),
    }
}

/// The ends of the cable that a partition cuts or heals, if it is just one.
fn sites<'r>(run: &'r Run, groups: &[Vec<Endpoint>]) -> Option<[&'r str; 2]> {
    let sites: Option<Vec<_>> =
        groups.iter().map(|group| run.session.scenario().whole_sites(group)).collect();
    let [one, other] = sites?.concat()[..] else { return None };
    Some([one, other].map(|site| run.names.site(site)))
}

/// `None` for what clients do, and for what happens to a single message.
pub(crate) fn words(run: &Run, step: &StepAction) -> Option<String> {
    match step {
        StepAction::Do(action) => done(run, action),
        StepAction::Command { node, command, .. } if matches!(command.as_str(), "force" | "promote") => {
            Some(texts::takes_over(run.names.node(*node)))
        }
        _ => Some(texts::THE_RUN_CHANGES.to_owned()),
    }
}

fn done(run: &Run, action: &Action) -> Option<String> {
    let name = |endpoint: Endpoint| run.names.endpoint(endpoint);
    Some(match *action {
        Action::Cut(a, b) => texts::line_is_cut(name(a), name(b)),
        Action::CutOneWay(a, b) => texts::line_is_cut_one_way(name(a), name(b)),
        Action::Heal(a, b) => texts::line_is_mended(name(a), name(b)),
        Action::Command(node, ..) => texts::takes_over(name(node.into())),
        Action::HealAll => texts::ALL_IS_MENDED.to_owned(),
        Action::Partition(ref groups) => match (groups.len() > 1, sites(run, groups)) {
            (true, Some([one, other])) => texts::line_is_cut(one, other),
            (false, Some([one, other])) => texts::line_is_mended(one, other),
            (true, None) => texts::CUT_IN_TWO.to_owned(),
            (false, None) => texts::ALL_IS_MENDED.to_owned(),
        },
        Action::Isolate(endpoint) => texts::is_cut_off(name(endpoint)),
        Action::Crash(node) | Action::CrashUnsynced(node) => texts::crashes(name(node.into())),
        Action::Wipe(node) => texts::loses_its_disk(name(node.into())),
        Action::Restart(node) => texts::comes_back(name(node.into())),
        Action::Pause(node) => texts::is_paused(name(node.into())),
        Action::Resume(node) => texts::goes_on(name(node.into())),
        Action::Slow(node, 1) => texts::is_quick_again(name(node.into())),
        Action::Slow(node, _) => texts::becomes_slow(name(node.into())),
        Action::Move(endpoint, _) => texts::is_moved(name(endpoint)),
        Action::Site(site, what) => {
            let name = run.names.site(site);
            match what {
                Together::CutOff => texts::is_cut_off(name),
                Together::Rejoin => texts::is_joined_again(name),
                Together::Lose => texts::is_lost(name),
                Together::BringBack => texts::comes_back(name),
                Together::Move(_) => texts::is_moved(name),
            }
        }
        Action::Operate(client, Call::Write { key, .. }) if run.is_theatre() && run.is_on_stage(client) => {
            texts::buys(name(client.into()), key.0 + 1)
        }
        Action::Operate(..)
        | Action::Ask(..)
        | Action::DropMessage(_)
        | Action::DuplicateMessage(_)
        | Action::HoldMessage(_)
        | Action::ReleaseMessage(_) => return None,
        _ => texts::THE_RUN_CHANGES.to_owned(),
    })
}

pub(crate) fn listed(names: &[String]) -> String {
    let (last, first) = names.split_last().map_or((None, names), |(last, first)| (Some(last), first));
    let (first, last) = (first.join(", "), last.cloned().unwrap_or_default());
    if first.is_empty() { last } else { format!("{first}{}{last}", texts::AND) }
}
