//! Words a step's headline: what happened, and why.

use netsplit_sim::history::CallKind;
use netsplit_sim::ids::OpId;
use netsplit_sim::observe::basis::Silence;

use super::{Principle, Reason, Refusal, Sequel};
use crate::explain::finding::campaigns::Start;
use crate::explain::finding::lines::whose;
use crate::explain::finding::step::{Fact, Step};
use crate::explain::finding::texts;
use crate::state::page::emphasis::plain;
use crate::state::run::Run;
use crate::state::run::moment::Moment;
use crate::units;

/// The large words, and the rest.
pub(in crate::explain::finding) fn headline(
    run: &Run,
    step: &Step,
    reason: Option<&Reason>,
) -> (String, String) {
    let then = run.moment(step.at);
    let name = step.node().map_or("", |node| then.name(node));
    // The reason repeats the rest of these lines.
    let lead = plain(&match step.fact {
        Fact::TimedOut { .. } => texts::timed_out(name),
        Fact::TookOver(Some(_)) => texts::was_elected(name),
        _ => step.text.clone(),
    });
    match reason.and_then(|reason| Some((reason, words(run, &then, step, reason)?))) {
        Some((reason, rest)) if continues_lead(reason) => (texts::clause(lead), rest),
        told => (texts::sentence(lead), told.map(|(_, rest)| rest).unwrap_or_default()),
    }
}

fn continues_lead(reason: &Reason) -> bool {
    matches!(
        reason,
        Reason::TimedOut { .. }
            | Reason::Elected { .. }
            | Reason::Promoted(_)
            | Reason::TooFewVotes { .. }
            | Reason::Deposed(..)
            | Reason::LostMajority
            | Reason::Removed
            | Reason::Left(..)
            | Reason::Lost(_)
    )
}

fn words(run: &Run, then: &Moment<'_>, step: &Step, reason: &Reason) -> Option<String> {
    let since = |op: OpId| Some(units::span(step.at.since(run.operation(op)?.invoked)));
    Some(match *reason {
        Reason::Principle(principle) => of_principle(run, principle).to_owned(),
        Reason::TimedOut { silence, sequel } => {
            of_silence(run, then, step, silence) + sequel.map_or("", of_sequel)
        }
        Reason::Elected { ref supporters, voters, start, asked, ref refusal, ref late } => {
            let start = start.map(|start| match start {
                Start::First => texts::ASKED_FIRST.to_owned(),
                Start::After(rival, _) => {
                    texts::overtook(then.name(rival), units::span(step.at.since(run.time_of(asked))))
                }
                Start::AfterFailure => texts::TRIED_AGAIN.to_owned(),
                Start::NextInLine => texts::WAS_NEXT_IN_LINE.to_owned(),
            });
            let late = (!late.is_empty()).then(|| texts::didnt_wait(then.names(late)));
            let others = refusal.as_ref().map(|refusal| of_refusal(then, refusal)).or(late);
            [Some(texts::is_a_majority(supporters.len() + 1, voters)), start, others]
                .into_iter()
                .flatten()
                .collect()
        }
        Reason::Promoted(_) => texts::WAS_PROMOTED.to_owned(),
        Reason::SplitVote { voters } => texts::nobody_has_majority(voters / 2 + 1, voters),
        Reason::TooFewVotes { ref supporters, voters, is_pre_vote, ref refusal, ref silent, .. } => {
            let count = texts::too_few(supporters.len() + 1, voters, texts::votes(is_pre_vote));
            let silence = (!silent.is_empty()).then(|| texts::no_response(then.names(silent)));
            [Some(count), refusal.as_ref().map(|refusal| of_refusal(then, refusal)), silence]
                .into_iter()
                .flatten()
                .collect()
        }
        Reason::Deposed(by, _) => texts::learned_from(then.name(by)),
        Reason::LostMajority => texts::LOST_ITS_MAJORITY.to_owned(),
        Reason::Removed => texts::WAS_REMOVED.to_owned(),
        Reason::HadMissed(write) => texts::had_missed(whose(run, write)?),
        Reason::KeptAway(_) => texts::HAD_MISSED_WRITES.to_owned(),
        Reason::FirstAcknowledged(write) => {
            texts::first_acknowledged(run.names.client(run.operation(write)?.client), since(write)?)
        }
        Reason::Left(node, _) => texts::got_no_result(then.name(node)),
        Reason::Missed { ref miss, .. } => run.describe_miss(miss),
        Reason::FromCache(_) => texts::FROM_CACHE.to_owned(),
        Reason::Took(op, ref holders) if holders.is_empty() => {
            let request = run.operation(op)?;
            let is_kept = request.call.kind() == CallKind::Read
                && request.outcome.is_success()
                && run.has_cache(request.client);
            let lifetime = units::span(run.session.setup().clients[request.client.index()].cache);
            let cached = is_kept.then(|| texts::is_cached(run.names.client(request.client), lifetime));
            texts::request_took(since(op)?) + &cached.unwrap_or_default()
        }
        Reason::Took(op, ref holders) => texts::write_took(since(op)?, then.names(holders)),
        Reason::OnlyOn { write, ref holders, successor } => {
            texts::only_on(whose(run, write)?, then.name(successor), then.names(holders))
        }
        Reason::Lost(reason) => texts::because(run.describe_loss(reason)),
    })
}

fn of_silence(run: &Run, then: &Moment<'_>, step: &Step, silence: Option<Silence>) -> String {
    let Some(Silence { suspect, last, .. }) = silence else { return texts::heard_no_leader(run.role_word()) };
    match last.map(|last| units::span(step.at.since(last.at))) {
        Some(time) => texts::no_heartbeat_for(then.name(suspect), time),
        None => texts::no_heartbeat_yet(then.name(suspect), step.node().map_or("", |node| then.name(node))),
    }
}

fn of_sequel(Sequel { is_pre_vote, is_first }: Sequel) -> &'static str {
    match (is_pre_vote, is_first) {
        (false, true) => texts::TIMER_WAS_FIRST,
        (true, true) => texts::STARTS_PRE_VOTE,
        (false, false) => texts::ASKS_FOR_VOTES,
        (true, false) => texts::ASKS_FOR_PRE_VOTES,
    }
}

fn of_refusal(then: &Moment<'_>, Refusal { nodes, reason }: &Refusal) -> String {
    match nodes[..] {
        [node] => texts::refused(then.name(node), reason),
        _ => texts::each_refused(then.names(nodes), reason),
    }
}

fn of_principle(run: &Run, principle: Principle) -> &'static str {
    match principle {
        Principle::CrashIsSilent => texts::CRASH_IS_SILENT,
        Principle::WipeForgets => texts::WIPE_FORGETS,
        Principle::PauseIsSilent => texts::PAUSE_IS_SILENT,
        Principle::CutIsSilent => texts::CUT_IS_SILENT,
        Principle::HealReconnects => texts::HEAL_RECONNECTS,
        Principle::ResumeIsLate => texts::RESUME_IS_LATE,
        Principle::SlowIsSilent => texts::SLOW_IS_SILENT,
        Principle::ClockIsUnnoticed => texts::CLOCK_IS_UNNOTICED,
        Principle::RestartIsBehind => texts::RESTART_IS_BEHIND,
        Principle::LeaderTakesWrites => texts::NOW_ACCEPTS_WRITES,
        Principle::ShardsFailOverAlone => texts::SHARDS_FAIL_OVER_ALONE,
        Principle::HeadTakesWrites => texts::HEAD_TAKES_WRITES,
        Principle::DroppedIsNotAwaited => texts::NO_LONGER_WAITS,
        Principle::DoubtNeedsDecision => texts::NEEDS_THE_DECISION,
        Principle::HintsWait => texts::HINTS_WAIT,
        Principle::MinorityCantCommit => texts::NO_MAJORITY_HAS_IT,
        Principle::LagNeedsNoFault => texts::LAG_NEEDS_NO_FAULT,
        Principle::NewerTimestampWins => texts::NEWER_TIMESTAMP_WINS,
        Principle::LogFollowsLeader if run.elects_leaders() => texts::LOG_FOLLOWS_LEADER,
        Principle::LogFollowsLeader => texts::LOG_FOLLOWS_PRIMARY,
    }
}
