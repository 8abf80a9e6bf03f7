//! Every cause that the screen states is real, in the generated `sequences` of faults, changes and requests.
//!
//! `evidence`, `lag` and `summaries` check a sentence against the trace and the simulator's state. `reasons`, `steps`, `list` and `values` do so
//! for what the `stepper` shows. `replays` plays the run again with only the faults that a sentence names, and without any.

mod cases;
pub(super) mod evidence;
mod lag;
mod list;
mod phrases;
mod reasons;
mod recorded;
mod replays;
mod sequences;
mod stepper;
mod steps;
mod summaries;
mod values;

use netsplit_sim::ids::SiteId;
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Span;

use super::*;
use crate::design::setup::headline::Phrase;
use crate::results::status::{Status, Tone};
use crate::state::run::Run;
use crate::state::run::causes::Subject;
use phrases::{has_word, words};

type Checks = Vec<(&'static str, Check)>;

/// Each of these has to meet a case, besides the kinds of [`evidence`] and [`reasons`].
const COMMON: [&str; 15] = [
    replays::OF_HEADLINE,
    replays::OF_EXPLANATION,
    steps::NEXT,
    evidence::PAUSES,
    list::REQUEST_ONCE,
    list::ROLE,
    list::NAMES,
    values::ONE_NAME,
    values::SAME_VALUE,
    values::SAME_WINNER,
    values::REPAIR,
    summaries::CLIENTS,
    summaries::SEPARATED,
    summaries::KEYS,
    summaries::SHARDS,
];

const WITH_REASON: &str = "steps with a reason";
const WITHOUT_REASON: &str = "steps without a reason";
const TRUE_HEADLINE: &str = "sequences with a true cause in a headline";
const RIGHT_HEADLINE: &str = "sequences with a true cause in a headline, and no false one";
const TRUE_WHY: &str = "sequences with a true cause in “Why?”";
const RIGHT_WHY: &str = "sequences with a true cause in “Why?”, and no false one";

/// The checks of one screen.
#[derive(Default)]
struct Report {
    /// Each that holds is a true cause.
    causes: Checks,
    /// Each that is violated is a false cause, but one that holds states no cause.
    claims: Checks,
    /// These are about how a run is told.
    wording: Checks,
    shown: String,
}

fn check_headline(lab: &mut Lab, is_replayed: bool) -> Report {
    let status = lab.status(Side::A).expect("results are shown");
    let result = words(&lab.result_headline().expect("results are shown").status.text);
    let (run, text) = (lab.run(Side::A), words(&format!("{} {}", status.text, status.detail)));
    let mut causes: Checks = status.causes.iter().map(|cause| evidence::check(run, cause, None)).collect();

    causes.push((lag::DISTANCE, lag::check_distance(run, &result)));
    causes.extend(is_replayed.then(|| (replays::OF_HEADLINE, replays::check_headline(run, &status))));
    let claims = vec![
        (evidence::NAMES, evidence::check_names(run, &status)),
        (summaries::NEEDED, summaries::check_needed(lab, &status)),
        (summaries::SHARDS, summaries::check_paused_shards(run, &text)),
    ];
    let wording = vec![
        (evidence::PAUSES, evidence::check_pauses(run, &status)),
        (summaries::CLIENTS, summaries::check_clients(run, &status)),
        (summaries::SEPARATED, summaries::check_separated(run, &text)),
        (summaries::KEYS, summaries::check_keys(run, &text)),
    ];
    Report { causes, claims, wording, shown: format!("  at {} ms: {text}", run.session.now().as_ms()) }
}

/// The stepper has to be open.
fn check_why(lab: &mut Lab) -> Report {
    let mut report = Report::default();
    let Some(opened_at) = stepper::position(lab) else { return report };
    let answer = stepper::answer(lab);
    let Report { causes, claims, wording, shown } = &mut report;
    let steps = stepper::walk(lab, &mut |lab, step, earlier| {
        let (run, picture) = (lab.run(Side::A), lab.picture(Side::A));
        if !reasons::needs_the_end(step) {
            causes.extend(reasons::check(run, step, earlier.first().unwrap_or(step).at));
        }
        claims.push((list::ROLE, list::check_role(run, step)));
        wording.push((if step.reason.is_empty() { WITHOUT_REASON } else { WITH_REASON }, Check::Holds));
        wording.extend(list::check_place(run, step, earlier));
        wording.push((list::NAMES, list::check_names(run, step)));
        wording.push((summaries::SEPARATED, summaries::check_separated(run, &step.text)));
        wording.extend(values::check_step(run, step, &picture));
        let winner = answer.as_ref().map(|answer| values::check_winner(run, step, earlier, answer, &picture));
        wording.extend(winner.map(|check| (values::SAME_WINNER, check)));
        *shown += &format!("\n  {} ({} ms)", step.text, step.at.as_ms());
    });
    let end = stepper::end(lab);
    lab.run_mut(Side::A).seek(end, u64::MAX);
    lab.apply(|lab| lab.workspace.refresh(Side::A));
    let run = lab.run(Side::A);
    let losses = steps.iter().filter(|step| reasons::needs_the_end(step));
    causes.extend(losses.filter_map(|step| reasons::check(run, step, steps[0].at)));
    wording.push((steps::NEXT, steps::check_next(run, &steps, opened_at)));
    wording.push((values::REPAIR, values::check_repairs(run, &steps)));
    claims.extend(
        steps.iter().map(|step| (summaries::SHARDS, summaries::check_paused_shards(run, &step.text))),
    );
    if let Some(answer) = &answer {
        causes.push((replays::OF_EXPLANATION, replays::check_explanation(run, answer)));

        if let Subject::Unserved(op) | Subject::StaleRead(op) = answer.subject {
            causes.extend(answer.causes.iter().map(|cause| evidence::check(run, cause, Some(op))));
        }
        wording.extend(values::check_answer(run, answer, &steps));
        let bars: Vec<&str> = answer.bars.iter().map(|bar| bar.text.as_str()).collect();
        *shown += &format!("\n  {}: {} {bars:?}", answer.title, answer.sentence);
    }
    report
}

impl Tally {
    /// Notes in `seen` whether the report has a true cause, and whether it has a false one.
    fn add(
        &mut self,
        Report { causes, claims, wording, shown }: Report,
        seen: &mut [bool; 2],
        log: &[String],
    ) {
        seen[0] |= causes.iter().any(|(_, check)| matches!(check, Check::Holds));
        seen[1] |= causes.iter().chain(&claims).any(|(_, check)| matches!(check, Check::Violated(_)));
        for (rule, check) in causes.into_iter().chain(claims).chain(wording) {
            self.record(rule, check, &shown, log);
        }
    }

    fn play_sequence(&mut self, seed: u64, log: &mut Vec<String>) {
        let [mut headline, mut why] = [[false; 2]; 2];
        sequences::play(seed, log, &mut |lab, is_thorough, log| {
            self.frames += 1;
            self.add(check_headline(lab, is_thorough), &mut headline, log);
            if is_thorough {
                stepper::open(lab);
                self.add(check_why(lab), &mut why, log);
                stepper::close(lab);
            }
        });
        for ([has_true, has_false], any, only) in
            [(headline, TRUE_HEADLINE, RIGHT_HEADLINE), (why, TRUE_WHY, RIGHT_WHY)]
        {
            *self.sequences.entry(any).or_default() += usize::from(has_true);
            *self.sequences.entry(only).or_default() += usize::from(has_true && !has_false);
        }
    }
}

#[test]
fn a_few_overlapping_faults_get_no_false_cause() {
    Tally::of(3..4, Tally::play_sequence);
}

#[test]
#[ignore = "slow"]
fn every_stated_cause_is_real() {
    let seeds = chosen_seeds();
    let tally = Tally::of(seeds.clone(), Tally::play_sequence);
    let kinds = evidence::COMMON
        .iter()
        .chain(&reasons::COMMON)
        .chain(&COMMON)
        .filter(|_| seeds.end - seeds.start >= 100);
    for kind in kinds {
        assert!(tally.cases.contains_key(kind), "no case has tested: {kind}");
    }
}

/// Random sequences reach these kinds of cause only by luck.
#[test]
fn each_rare_cause_is_stated_in_its_scenario_and_is_real() {
    for (name, kind) in evidence::RARE.into_iter().chain(reasons::RARE) {
        let mut lab = open_case(&format!("cause-{name}"));
        let last_step = lab.run(Side::A).session.scenario().script.last().expect("it has a script").at;
        play_to(&mut lab, last_step + Span::from_s(3));
        let (mut tally, seen) = (Tally::default(), &mut [false; 2]);
        tally.add(check_headline(&mut lab, true), seen, &[]);
        stepper::open(&mut lab);
        tally.add(check_why(&mut lab), seen, &[]);
        assert!(tally.contradictions.is_empty(), "{name}: {:#?}", tally.contradictions);
        assert!(tally.cases.contains_key(kind), "{name}: {:#?}", tally.cases);
    }
}
