//! The headline, or the line under the map: the account's worst consequence with its cause, and a second line for the next one.

pub mod claim;
pub(crate) mod damage;
mod faults;
pub mod health;
mod leaders;
mod load;
mod membership;
mod moves;
pub(crate) mod pause;
pub mod repairs;
pub mod result;
mod scans;
mod seat;
pub(crate) mod sharding_code;
pub mod speech;
pub(crate) mod steady;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod texts;
mod unserved;

use netsplit_scenario::model::Lock;
use netsplit_shards::load::capacity::is_bounded;
use netsplit_sim::time::Time;

use self::claim::{Claim, Link};
use self::sharding_code::SHARDING;
use self::steady::Context;
use crate::design::setup::headline::note;
use crate::map::MapState;
use crate::map::layout::cables::ALL_CABLES;
use crate::results::status::faults::crashed_nodes;
use crate::state::examples;
use crate::state::page::emphasis::{Screens, for_screen, lead, plain};
use crate::state::page::suffix::Suffix;
use crate::state::run::Run;
use crate::state::run::account::Consequence;
use crate::state::run::causes::cause::Cause;
use crate::state::run::causes::faults::Faults;
use crate::state::run::causes::{Subject, Wait};
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

/// A longer note, in characters, doesn't fit in the headline of a phone.
const SHORT_NOTE: usize = 80;

/// The colour of the emphasized words. Each has the same meaning as on the map and in the meters.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    #[default]
    Plain,
    Latency,
    Stale,
    Lost,
    Failed,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Status {
    /// With the markup of [`crate::state::page::emphasis`].
    pub text: String,
    /// A second, quieter line, with the same markup. Narrow screens leave it out.
    pub detail: String,
    /// The values that `text` and `detail` state. A sentence about a healthy cluster has none.
    pub claim: Option<Claim>,
    pub asides: Vec<Claim>,
    pub tone: Tone,
    /// The subject of the “Why?” button.
    pub why: Option<Subject>,
    /// The links that the sentence says a request waits for.
    pub waits: Vec<Wait>,
    /// The evidence for the reasons and faults in `text`.
    pub causes: Vec<Cause>,
}

impl Status {
    pub(crate) fn new(tone: Tone, text: impl Into<String>) -> Self {
        Self { text: text.into(), tone, ..Self::default() }
    }

    /// Adds a sentence to the second line.
    pub(crate) fn and(self, sentence: &str) -> Self {
        Self { detail: format!("{} {sentence}", self.detail).trim().to_owned(), ..self }
    }

    /// Starts the second line with a sentence, because its end may be cut off.
    pub(crate) fn after(mut self, sentence: &str) -> Self {
        let detail = std::mem::take(&mut self.detail);
        self.and(sentence).and(&detail)
    }

    fn claiming(self, claim: Claim) -> Self {
        Self { claim: Some(claim), ..self }
    }

    /// Adds a claim to the second line.
    fn and_claim(mut self, run: &Run, claim: Option<Claim>) -> Self {
        let sentence = claim.as_ref().map(|claim| claim.sentence(run, &[]));
        self.asides.extend(claim);
        self.and(&sentence.unwrap_or_default())
    }

    /// Continues the second line with that of another status.
    pub(crate) fn and_detail(mut self, other: Self) -> Self {
        self.asides.extend(other.asides);
        self.and(&other.detail)
    }

    /// Starts the second line with that of another status.
    fn after_detail(mut self, other: Self) -> Self {
        self.asides.splice(..0, other.asides);
        self.after(&other.detail)
    }

    /// Puts a milder status into the second line.
    fn over(mut self, other: Option<Self>) -> Self {
        let mut other = other.unwrap_or_default();
        self.asides.extend(other.claim.take());
        self.why = self.why.or(other.why);
        self.and(&plain(&other.text)).and_detail(other)
    }

    fn because(self, causes: impl IntoIterator<Item = Cause>) -> Self {
        Self { causes: self.causes.into_iter().chain(causes).collect(), ..self }
    }

    /// Adds a sentence about the crashed nodes that its causes don't name.
    fn with_other_crashes(mut self, run: &Run) -> Self {
        let mut others = crashed_nodes(run);
        others.retain(|node| {
            !self.causes.iter().any(|cause| matches!(cause, Cause::Down(named) if named.contains(node)))
        });
        if !others.is_empty() {
            self.text += &texts::meanwhile(run.are_down(&others));
            self.causes.push(Cause::Down(others));
        }
        self
    }

    fn about(self, why: Option<Subject>) -> Self {
        Self { why, ..self }
    }
}

/// `None` while results are hidden. `election` describes the election that is under way.
pub(crate) fn status(
    workspace: &mut Workspace,
    side: Side,
    map: &MapState,
    election: Option<String>,
) -> Option<Status> {
    if !workspace.shows_results(side) {
        return None;
    }
    if workspace.runs[side].script_error().is_some() {
        return Some(Status::new(Tone::Failed, texts::SCRIPT_HAS_FAILED));
    }
    let present = present(workspace, side, map, election);
    let run = &workspace.runs[side];
    let damage = damage::status(run);
    let why = damage.as_ref().unwrap_or(&present).why;
    if let Some(sale) = seat::sentence(run, workspace.watched()) {
        let is_untouched = run.session.scenario().script.is_empty() && !note(run).is_empty();
        let text = if is_untouched { note(run).to_owned() } else { sale };
        return Some(Status::new(Tone::Plain, text).about(why));
    }
    let status = match damage {
        Some(damage) => {
            with_present(damage, unserved::problem(run).map(|(problem, _)| problem.clause(run)), present)
        }
        None => present,
    };
    Some(status.after_detail(damage::other_losses(run)))
}

/// The caption of a watched key comes second if an incident has lost other writes.
pub(crate) fn after_losses(run: &Run, caption: Status) -> Status {
    let has_loss = run.account.worst() <= Consequence::Loss && run.incident().start().is_some();
    match damage::status(run).filter(|_| has_loss && caption.tone != Tone::Lost) {
        Some(damage) => {
            with_present(damage, Some(lead(&caption.text)).filter(|lead| !lead.is_empty()), caption)
        }
        None => caption,
    }
}

/// A phone has no second line, so there the present problem takes the place of the damage's cause.
fn with_present(mut damage: Status, problem: Option<String>, present: Status) -> Status {
    if let Some(problem) = problem {
        let on_phone = for_screen(&problem, Screens::Narrow);
        damage.text = texts::with_present(
            for_screen(&damage.text, Screens::Wide),
            lead(&damage.text),
            on_phone.trim_end_matches('.'),
        );
    }
    damage.over(Some(present))
}

/// The state of the service, apart from any damage.
fn present(workspace: &mut Workspace, side: Side, map: &MapState, election: Option<String>) -> Status {
    let (run, code) = (&workspace.runs[side], SHARDING.get());
    let (worst, faults) = (run.account.present(), Faults::now(run));
    let (problem, stale) =
        (unserved::problem(run), run.account.stale.last().copied().map(Subject::StaleRead));
    let why = problem.as_ref().map(|(_, requests)| Subject::Unserved(requests[0])).or(stale);
    let others = unserved::others(run);
    let who =
        Status::default().and_claim(run, problem.map(|(problem, _)| Claim::Unserved(problem, Link::Alone)));
    let who = who.and_claim(run, others.clone());
    let two_leaders = leaders::two_leaders(run).map(|status| status.about(why));
    let leaderless = run.frame.leaderless.map(|cause| {
        // Every Raft cluster starts with an election.
        let tone = if run.last_change() == Time::ZERO && why.is_none() { Tone::Plain } else { Tone::Failed };
        let status = election
            .map_or_else(|| leaders::without_leader(run, cause, &faults), |text| Status::new(tone, text));
        Status { tone, why, ..status }.because([Cause::Leaderless(cause)])
    });
    // An outage is known before any request is overdue, and it says more than the fate of a single request.
    let outage = code
        .and_then(|code| (code.outage)(run))
        .or(leaderless)
        .map(|outage| outage.claiming(Claim::Outage).after_detail(who.clone()));
    let is_urgent = outage.is_some() || worst == Consequence::Unserved;
    let at_risk = || code.and_then(|code| (code.at_risk)(run));
    let trouble = outage.or_else(|| match worst {
        Consequence::Unserved => {
            // Requests wait while their keys move.
            let moves = || code.and_then(|code| (code.moves)(run));
            Some(
                unserved::status(run, &faults)?
                    .and_claim(run, others)
                    .over(two_leaders.or_else(at_risk).or_else(moves)),
            )
        }
        Consequence::Stale => Some(faults::under_fault(run, &faults)?.over(two_leaders)),
        _ => at_risk().or(two_leaders).or_else(|| faults::under_fault(run, &faults)),
    });
    let joining = membership::sentence(run).map(|text| Status::new(Tone::Plain, text));
    let load = workspace
        .is_about_load()
        .then(|| load::status(&mut workspace.runs[side], trouble.as_ref()))
        .flatten();
    let trouble = load.map(|load| load.and_detail(who)).or(trouble);
    match (trouble, joining) {
        (Some(trouble), joining) if is_urgent => trouble.over(joining),
        (trouble, Some(joining)) => joining.over(trouble),
        (trouble, None) => {
            let is_after_drag = map.read(workspace).recent_drag().is_some();
            match pause::status(&mut workspace.runs[side]).filter(|_| !is_after_drag) {
                Some(pause) => pause.over(trouble),
                None => trouble.unwrap_or_else(|| without_trouble(workspace, side, map)),
            }
        }
    }
}

fn without_trouble(workspace: &Workspace, side: Side, map: &MapState) -> Status {
    let compares_designs = workspace.compares_designs();
    let (run, map, code) = (&workspace.runs[side], map.read(workspace), SHARDING.get());
    if let Some(invitation) = invitation(workspace).filter(|_| map.drag().is_none() && !compares_designs) {
        return match code.and_then(|code| (code.scans)(run)) {
            Some(scans) => Status::new(Tone::Plain, scans).and(&invitation.text),
            None => invitation,
        };
    }
    let context = match map.recent_drag() {
        Some(_) => Context::Drag,
        None if compares_designs && run.incident().start().is_none() && run.axis_span.is_some() => {
            Context::Table
        }
        None => Context::Nothing,
    };
    let steady = || steady::steady_state(run, context, &map.recent_writes());
    code.and_then(|code| (code.moves)(run)).unwrap_or_else(steady)
}

/// A suggestion of something to try, until the first thing has happened.
fn invitation(workspace: &Workspace) -> Option<Status> {
    let run = &workspace.runs[Side::A];
    let (scenario, note) = (run.session.scenario(), note(run));
    // Steps before the workload starts only prepare the run.
    let start = run.session.setup().clients.iter().map(|client| client.starts).min().unwrap_or(Time::ZERO);
    let first_step = scenario.script.iter().find(|step| step.at >= start).map_or(Time::MAX, |step| step.at);
    if first_step <= run.session.now() || !workspace.page.has_tools() || workspace.runs.is_comparing() {
        return None;
    }
    // Most links aren't drawn, so they can't be clicked.
    let is_free = run.locks().is_empty() && workspace.page.assignment().is_none();
    if run.occupied_sites().len() > ALL_CABLES && note.is_empty() && is_free {
        return Some(Status::new(Tone::Plain, texts::INVITATION_TO_STROKE));
    }
    if examples::origin(scenario).is_some_and(|example| example.id == examples::WELCOME) {
        return Some(Status::new(Tone::Plain, texts::INVITATION));
    }
    (!note.is_empty() && long_note(workspace).is_none()).then(|| Status::new(Tone::Plain, note))
}

/// A note that is too long for the headline. It has its own paragraph, where it stays while the user follows it.
pub fn long_note(workspace: &Workspace) -> Option<&str> {
    let run = &workspace.runs[Side::A];
    let is_shown = workspace.page.has_tools() && !workspace.runs.is_comparing() && !run.has_shops();
    let is_experiment = examples::experiments::of(run.session.scenario()).is_some();
    // An example’s note is about its ordinary picture.
    let is_shown = is_shown && !(run.is_watched && examples::origin(run.session.scenario()).is_some());
    // An overload, a trend or a year takes the headline from the start.
    let longest = if is_bounded(run.session.scenario()) || is_experiment { 0 } else { SHORT_NOTE };
    Some(note(run)).filter(|note| is_shown && note.chars().count() > longest)
}

/// False while the control that an experiment's instruction refers to is absent.
pub fn note_applies(workspace: &Workspace) -> bool {
    let experiment = examples::experiments::of(workspace.runs[Side::A].session.scenario());
    experiment.is_none_or(|one| workspace.has_controls_of(&Suffix(one.view.to_owned())))
}

/// Whether the result column offers to heal every link.
pub fn can_heal(run: &Run) -> bool {
    !run.is_locked(Lock::Faults) && faults::noticeable_cuts(run).next().is_some()
}
