//! Describes a step of the script. One exhaustive match covers every phrasing, so a new kind of action doesn't compile until
//! it has all of its texts.

mod settings;
mod texts;

use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::faults::edit::MessageEdit;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{Endpoint, NodeId, SiteId, Value};
use netsplit_sim::protocol::About;
use netsplit_sim::setup::Pace;
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Span;

use super::{Names, call, clock, key, list, queries, units};
use crate::model::{Role, Scenario, StepAction};
use texts::label;

#[derive(Clone, Copy)]
pub enum Phrasing<'a> {
    /// `crashed n2`.
    Past,
    /// `tried to crash n2, which was already down`, for a step that changed nothing.
    NoEffect,
    /// `Crash n2`, for a time axis. A node that is the only one at its site in this scenario is called by the site's name.
    Label(&'a Scenario),
}

impl Phrasing<'_> {
    /// The phrasing for a step that has been played.
    pub(crate) fn of_played(had_effect: bool) -> Self {
        if had_effect { Self::Past } else { Self::NoEffect }
    }
}

/// Describes a step, such as `cut n1–n2`. `about` supplies the protocol's own phrases for its commands.
pub fn step(names: &Names, about: &About, action: &StepAction, phrasing: Phrasing<'_>) -> String {
    Describer { names, phrasing }.step(about, action)
}

/// Describes a command without claiming that it was executed. `None` for any other kind of step.
pub(crate) fn waiting_command(
    names: &Names,
    about: &About,
    action: &StepAction,
    is_paused: bool,
) -> Option<String> {
    let StepAction::Command { node, command, .. } = action else { return None };
    let title = about.commands.iter().find(|known| known.id == command)?.title;
    let given = texts::gave_command(names.node(*node), title);
    Some(if is_paused { texts::while_paused(given) } else { given })
}

/// Why a step couldn't be applied.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Skipped {
    NoNode(Role),
    /// The role stood for a node that the step also names otherwise, such as the other end of a link.
    NamedTwice(NodeId),
    /// The step changes the speed of a node whose work takes no time.
    NoWork(NodeId),
}

/// Such as `skipped “Crash the leader”, because there was no leader`.
pub(crate) fn skipped_step(
    names: &Names,
    scenario: &Scenario,
    about: &About,
    action: &StepAction,
    why: Skipped,
) -> String {
    let label = step(names, about, action, Phrasing::Label(scenario));
    match why {
        Skipped::NoNode(Role::Leader) => texts::no_leader(label),
        Skipped::NoNode(Role::OldLeader) => texts::no_old_leader(label),
        Skipped::NamedTwice(node) => texts::named_twice(label, names.node(node)),
        Skipped::NoWork(node) => texts::no_work(label, names.node(node)),
    }
}

/// The names for a step in which `leader` stood for this node, so that its description says `crashed leader n2`.
pub(crate) fn with_leader(names: &Names, leader: Option<NodeId>) -> Names {
    let mut names = names.clone();
    if let Some(name) = leader.and_then(|leader| names.nodes.get_mut(leader.index())) {
        *name = texts::leader_named(&name);
    }
    names
}

/// Evaluates only the text for the describer's phrasing: the past tense, the label, or the text for a step without effect.
/// The last one is optional, and defaults to the past tense plus "which changed nothing".
macro_rules! phrase {
    ($describer:expr, $past:expr, $label:expr) => {
        phrase!($describer, $past, $label, texts::without_effect($past))
    };
    ($describer:expr, $past:expr, $label:expr, $no_effect:expr) => {
        match $describer.phrasing {
            Phrasing::Past => String::from($past),
            Phrasing::Label(_) => String::from($label),
            Phrasing::NoEffect => String::from($no_effect),
        }
    };
}

struct Describer<'a> {
    names: &'a Names,
    phrasing: Phrasing<'a>,
}

impl Describer<'_> {
    fn step(&self, about: &About, action: &StepAction) -> String {
        match action {
            StepAction::Do(action) => self.action(action),
            StepAction::Command { node, command, target } => {
                let (node, target) = (self.node(*node), target.map_or("?", |target| self.node(target)));
                let known = about.commands.iter().find(|known| known.id == command);
                let past = known.map_or(texts::GAVE_A_COMMAND, |known| known.done);
                let promotes = known.is_some_and(|known| known.promotion.is_some());
                let past = past.replace("{node}", node).replace("{target}", target);
                let attempt =
                    known.map_or_else(|| past.clone(), |known| texts::gave_command(node, known.title));
                let label = if promotes { label::promote(node) } else { label::command(node) };
                phrase!(self, past, label, texts::without_effect(attempt))
            }
            StepAction::EditMessage { from, to, kind, nth, edit } => {
                let message = texts::message(which(*nth), kind, self.endpoint(*from), self.endpoint(*to));
                match *edit {
                    MessageEdit::Delay(Span::ZERO) if nth.is_none() => {
                        phrase!(self, texts::stopped_editing(message), label::restore(kind))
                    }
                    MessageEdit::Delay(delay) => {
                        phrase!(self, texts::delayed(message, units::span(delay)), label::delay(kind))
                    }
                    MessageEdit::Drop => phrase!(self, texts::dropped_one(message), label::drop(kind)),
                    MessageEdit::Duplicate => {
                        phrase!(self, texts::duplicated_one(message), label::duplicate(kind))
                    }
                }
            }
            StepAction::SetTimeout { node, timer, nth, after } => {
                let node = self.node(*node);
                phrase!(
                    self,
                    texts::set_timeout(which(*nth), timer, node, units::span(*after)),
                    label::timeout(node)
                )
            }
            StepAction::SetLink { between: [a, b], quality } => {
                let link = format!("{}–{}", self.endpoint(*a), self.endpoint(*b));
                phrase!(self, texts::set_on(settings::overrides(quality), link), label::NETWORK)
            }
            StepAction::SetNetwork { quality } => {
                phrase!(self, texts::set(settings::overrides(quality)), label::NETWORK)
            }
            StepAction::Configure { node, parameters, partitioning } => {
                let values = settings::parameters(parameters.iter().chain(partitioning));
                let past = match node {
                    Some(node) => texts::set_on(values, self.node(*node)),
                    None => texts::set(values),
                };
                phrase!(self, past, label::SETTINGS)
            }
        }
    }

    #[rustfmt::skip] // One line for each action, so that it reads as a table.
    fn action(&self, action: &Action) -> String {
        let (name, node, client) = (|one| self.endpoint(one), |one| self.node(one), |one| self.names.client(one));
        match *action {
            Action::Cut(a, b) => phrase!(self, texts::cut(name(a), name(b)), self.cut_label(a, b), texts::already_cut(name(a), name(b))),
            Action::CutOneWay(a, b) => phrase!(self, texts::cut_one_way(name(a), name(b)), self.cut_label(a, b), texts::already_cut(name(a), name(b))),
            Action::Heal(a, b) => phrase!(self, texts::healed(name(a), name(b)), label::HEAL, texts::not_cut(name(a), name(b))),
            Action::HealAll => phrase!(self, texts::HEALED_ALL, label::HEAL, texts::NOTHING_CUT),
            Action::Partition(ref groups) => self.partition(groups),
            Action::Isolate(one) => phrase!(self, texts::isolated(name(one)), label::isolate(name(one))),
            Action::Move(one, _) => phrase!(self, texts::moved(name(one)), label::moved(name(one))),
            Action::Relocate(one, site) => self.relocation(one, site),

            Action::Crash(id) => phrase!(self, texts::crashed(node(id)), label::crash(node(id)), texts::already_down(node(id))),
            Action::CrashUnsynced(id) => phrase!(self, texts::crashed_unsynced(node(id)), label::crash(node(id)), texts::already_down(node(id))),
            Action::Wipe(id) => phrase!(self, texts::wiped(node(id)), label::wipe(node(id))),
            Action::Restart(id) => phrase!(self, texts::restarted(node(id)), label::restart(node(id)), texts::already_running(node(id))),
            Action::Pause(id) => phrase!(self, texts::paused(node(id)), label::pause(node(id)), texts::already_stopped(node(id))),
            Action::Resume(id) => phrase!(self, texts::resumed(node(id)), label::resume(node(id)), texts::not_paused(node(id))),
            Action::Slow(id, 1) => phrase!(self, texts::at_normal_speed(node(id)), label::restore(node(id))),
            Action::Slow(id, times) => phrase!(self, texts::slowed(node(id), times), label::slow(node(id))),
            Action::SlowDisk(id, Span::ZERO) => phrase!(self, texts::restored_disk(node(id)), label::restore_disk(node(id))),
            Action::SlowDisk(id, delay) => phrase!(self, texts::slowed_disk(node(id), units::span(delay)), label::slow_disk(node(id))),
            Action::SetClock(id, 0, 0) => phrase!(self, texts::corrected_clock(node(id)), label::skew(node(id))),
            Action::SetClock(id, ahead, drift) => phrase!(self, texts::set_clock(node(id), clock(ahead, drift)), label::skew(node(id))),
            Action::Lie(id, None) => phrase!(self, texts::made_honest(node(id)), label::restore(node(id))),
            Action::Lie(id, Some(lie)) => phrase!(self, texts::made_byzantine(node(id), lie.summary()), label::byzantine(node(id))),

            Action::Site(site, what) => self.site(site, what),
            Action::Reshape(ref change) => self.reshape(change),
            Action::SetPace(id, Pace::Silent) => phrase!(self, texts::silenced(client(id)), label::LOAD),
            Action::SetPace(id, pace) if pace.is_absent() => phrase!(self, texts::removed(client(id)), label::remove(client(id))),
            Action::SetPace(id, _) => phrase!(self, texts::changed_pace(client(id)), label::LOAD),

            // Time axes leave out single messages and requests, so these have no label of their own.
            Action::DropMessage(id) => phrase!(self, texts::dropped(id.0), label::SETTINGS, texts::no_message("drop", id.0)),
            Action::DuplicateMessage(id) => phrase!(self, texts::duplicated(id.0), label::SETTINGS, texts::no_message("duplicate", id.0)),
            Action::HoldMessage(id) => phrase!(self, texts::held(id.0), label::SETTINGS, texts::no_message("hold", id.0)),
            Action::ReleaseMessage(id) => phrase!(self, texts::released(id.0), label::SETTINGS, texts::no_message("release", id.0)),
            Action::Operate(id, call) => phrase!(self, texts::asked(client(id), requested(call)), label::SETTINGS),
            Action::Ask(id, many) => phrase!(self, texts::asked(client(id), queries::request(many)), label::SETTINGS),

            // A script stores these as the other variants of `StepAction`, which say what changed.
            Action::SetLink(..) | Action::SetNetwork(_) => phrase!(self, texts::CHANGED_A_SETTING, label::NETWORK),
            Action::Command(..) | Action::Configure(..) | Action::EditMessage(..) | Action::SetTimeout(..) => phrase!(self, texts::CHANGED_A_SETTING, label::SETTINGS),
            Action::Skip => phrase!(self, texts::SKIPPED, label::SKIPPED, texts::SKIPPED),
        }
    }

    fn partition(&self, groups: &[Vec<Endpoint>]) -> String {
        let members = |group: &Vec<Endpoint>| {
            group.iter().map(|one| self.endpoint(*one)).collect::<Vec<_>>().join(", ")
        };
        // The map cuts the link between two sites this way. The nodes in neither group still reach both.
        if let [one, other] = groups
            && groups.iter().flatten().filter_map(|end| end.node()).count() < self.names.nodes.len()
        {
            let past = texts::cut_between(members(one), members(other));
            return phrase!(
                self,
                past,
                self.link_label(one, other).unwrap_or_else(|| label::CUT_LINKS.to_owned())
            );
        }
        let past = match &groups.iter().map(members).collect::<Vec<_>>()[..] {
            [one] => texts::healed_among(one),
            several => texts::partitioned(several.join(" | ")),
        };
        phrase!(
            self,
            past,
            match groups {
                [] | [_] => label::HEAL.to_owned(),
                [one, other] => self.link_label(one, other).unwrap_or_else(|| label::PARTITION.to_owned()),
                _ => label::PARTITION.to_owned(),
            }
        )
    }

    fn site(&self, site: SiteId, what: SiteAction) -> String {
        let site = self.names.site(site);
        match what {
            SiteAction::CutOff => phrase!(self, texts::isolated(site), label::isolate(site)),
            SiteAction::Rejoin => phrase!(self, texts::rejoined(site), label::HEAL),
            SiteAction::Lose => phrase!(self, texts::lost_site(site), label::crash(site)),
            SiteAction::BringBack => phrase!(self, texts::brought_back(site), label::restart(site)),
            SiteAction::Move(_) => phrase!(self, texts::moved(site), label::moved(site)),
        }
    }

    fn relocation(&self, endpoint: Endpoint, site: SiteId) -> String {
        // Even a site's only node goes by its own name here, because the site itself stays.
        let name = Describer { names: self.names, phrasing: Phrasing::Past }.endpoint(endpoint).to_owned();
        let site = self.names.site(site);
        phrase!(self, texts::relocated(&name, site), label::relocate(&name, site))
    }

    fn reshape(&self, change: &Reshape) -> String {
        let node = |id| self.node(id);
        match *change {
            Reshape::Join(id) => phrase!(self, texts::joined(node(id)), label::add(node(id))),
            Reshape::Leave(id) => phrase!(self, texts::left(node(id)), label::remove(node(id))),
            Reshape::Remove(id) => phrase!(self, texts::removed(node(id)), label::remove(node(id))),
            Reshape::Split(at) => phrase!(self, texts::split(key(at)), label::RESHARD),
            Reshape::Merge(at) => phrase!(self, texts::merged(key(at)), label::RESHARD),
            Reshape::Shift(from, to) => {
                phrase!(self, texts::moved_split_point(key(from), key(to)), label::RESHARD)
            }
            Reshape::Assign(at, ref owners) => {
                let owners = list(owners.iter().map(|owner| node(*owner).to_owned()).collect());
                phrase!(self, texts::assigned(key(at), owners), label::RESHARD)
            }
        }
    }

    /// A link between two sites is labelled with the sites, in a fixed order, so that all links of one cut share a label.
    fn cut_label(&self, a: Endpoint, b: Endpoint) -> String {
        match self.site_in_label(a).zip(self.site_in_label(b)).filter(|(a, b)| a != b) {
            Some((a, b)) => label::cut(self.names.site(a.min(b)), self.names.site(a.max(b))),
            None => label::cut(self.endpoint(a), self.endpoint(b)),
        }
    }

    /// Names the link if the groups are two sites or two endpoints.
    fn link_label(&self, one: &[Endpoint], other: &[Endpoint]) -> Option<String> {
        let site = |group: &[Endpoint]| {
            let first = self.site_in_label(*group.first()?)?;
            group.iter().all(|end| self.site_in_label(*end) == Some(first)).then_some(first)
        };
        match (one, other) {
            ([a], [b]) => Some(self.cut_label(*a, *b)),
            ([a, ..], [b, ..]) if site(one).zip(site(other)).is_some_and(|(a, b)| a != b) => {
                Some(self.cut_label(*a, *b))
            }
            _ => None,
        }
    }

    fn site_in_label(&self, endpoint: Endpoint) -> Option<SiteId> {
        let Phrasing::Label(scenario) = self.phrasing else { return None };
        scenario.site_of(endpoint)
    }

    fn endpoint(&self, endpoint: Endpoint) -> &str {
        match (Role::of(endpoint), self.phrasing) {
            (Some(Role::Leader), _) => texts::THE_LEADER,
            (Some(Role::OldLeader), _) => texts::THE_OLD_LEADER,
            (None, Phrasing::Label(scenario)) => self.names.place(scenario, endpoint),
            (None, Phrasing::Past | Phrasing::NoEffect) => self.names.endpoint(endpoint),
        }
    }

    fn node(&self, node: NodeId) -> &str {
        self.endpoint(node.into())
    }
}

/// Such as `the next`, `the 3rd` or `every`.
fn which(nth: Option<u32>) -> String {
    let Some(nth) = nth else { return texts::EVERY.to_owned() };
    match (nth, nth % 10, nth % 100) {
        (1, ..) => texts::THE_NEXT.to_owned(),
        (_, 0 | 4.., _) | (.., 11..=13) => format!("the {nth}th"),
        (_, 1, _) => format!("the {nth}st"),
        (_, 2, _) => format!("the {nth}nd"),
        _ => format!("the {nth}rd"),
    }
}

/// The operation that a step asks a client for. It names no written value, because the client draws that later.
fn requested(request: Call) -> String {
    match request {
        Call::Write { value: Value::TOMBSTONE, .. } => call(request),
        Call::Write { key: at, .. } => texts::write_to(key(at)),
        Call::Cas { key: at, .. } => texts::compare_and_set(key(at)),
        Call::Insert { key: at, .. } => texts::insert_new(key(at)),
        Call::Read { .. } | Call::Add { .. } | Call::Remove { .. } => call(request),
    }
}

#[cfg(test)]
mod tests;
