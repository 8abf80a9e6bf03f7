//! Plays every stop of a slider scene, and checks its captions, claims and predictions against the runs.

use netsplit_scenario::Problem;
use netsplit_scenario::claims::condition::{Condition, Measure};
use netsplit_scenario::claims::template;
use netsplit_scenario::format::tree::Tree;

use super::readings::Readings;
use super::setup::{BeatSetup, Round, Setup};
use super::texts;
use crate::scene::cache::Cache;
use crate::scene::{Act, Beat, Cue, Scene};
use crate::texts::only_expected;

/// Fields, each with the message for its mistake if it has one.
type Findings = Vec<(String, Option<String>)>;

pub(crate) fn scene(scene: &Scene, tree: &Tree, cache: &dyn Cache) -> Result<(), Vec<Problem>> {
    let setup = &Setup::read(scene)?;
    let readings = &Readings::measure(scene, setup, cache)?;
    let mut problems = Vec::new();
    let mut report = |source: &Tree, prefix: &str, findings: Findings| {
        for (field, message) in findings {
            let line = source.line_of(&field);
            problems.extend(message.map(|message| Problem {
                line,
                field: format!("{prefix}{field}"),
                message,
            }));
        }
    };
    for (round, own) in setup.rounds.iter().enumerate() {
        for stop in 0..own.stops.len() {
            report(&own.source, "slider.", Place { setup, readings, round, stop }.check_stop());
            report(&own.source, "slider.", check_runs(scene, own, stop));
        }
    }
    for ((beat, own), number) in scene.beats.iter().zip(&setup.beats).zip(1..) {
        let place = Place { setup, readings, round: own.round, stop: own.at.unwrap_or(0) };
        let findings = place.check_beat(beat, own, number == scene.beats.len()).into_iter();
        report(tree, "", findings.map(|(field, found)| (format!("beats[{number}]{field}"), found)).collect());
    }
    if problems.is_empty() { Ok(()) } else { Err(problems) }
}

fn check_runs(scene: &Scene, round: &Round, stop: usize) -> Findings {
    let mut findings = Vec::new();
    for (index, side) in round.stops[stop].sides.iter().enumerate() {
        let Ok(run) = round.scenario(scene, stop, index) else { continue };
        findings.extend([
            (
                format!("stops[{}].nodes", stop + 1),
                expect(side.nodes <= Some(run.nodes.len()), texts::FEWER_NODES),
            ),
            (
                "shards".to_owned(),
                expect(round.shards.is_none() || run.partitioning.is_some(), texts::A_SHARDED_RUN),
            ),
        ]);
    }
    findings
}

#[derive(Clone, Copy)]
struct Place<'a> {
    setup: &'a Setup,
    readings: &'a Readings,
    round: usize,
    stop: usize,
}

impl Place<'_> {
    fn check_stop(self) -> Findings {
        let round = &self.setup.rounds[self.round];
        let (stop, field) = (&round.stops[self.stop], |name| format!("stops[{}].{name}", self.stop + 1));
        let mut findings = vec![(
            field("say"),
            expect(!stop.say.is_empty(), texts::A_CAPTION).or(self.check_text(&stop.say)),
        )];
        let played = stop.sides.iter().filter(|side| side.missing.is_empty());
        findings.extend(played.clone().map(|side| (field("note"), self.check_text(&side.note))));
        findings.extend(stop.claims.iter().map(|claim| (field("claims"), self.check_claim(claim))));
        if played.count() == stop.sides.len() {
            let plots = round
                .plots
                .iter()
                .zip(1..)
                .map(|(plot, number)| (format!("plots[{number}].y"), &plot.curves));
            for (field, all) in plots.chain(round.bar.iter().map(|bar| ("bar".to_owned(), &bar.parts))) {
                // A difference of two measures can be a rounding error below zero.
                let fits =
                    all.iter().all(|series| series.y.value(&|measure| self.get(measure)) > Some(-1e-6));
                findings.push((field, (!fits).then(|| texts::no_point(&stop.name))));
            }
        }
        findings
    }

    fn check_beat(self, beat: &Beat, own: &BeatSetup, is_last: bool) -> Findings {
        let acts = beat.act != Act::default() || !beat.given.is_empty() || !beat.without.is_empty();
        let answered = own.to.filter(|_| matches!(beat.cue, Cue::Bet(_)));
        let after = Self { stop: answered.unwrap_or(self.stop), ..self };
        let mut findings = vec![(".ask", self.check_text(&beat.ask)), ("", expect(!acts, texts::NO_ACTIONS))];
        findings.extend(beat.say.iter().map(|caption| (".say", after.check_text(&caption.text))));
        findings.extend(beat.claims.iter().map(|claim| (".claims", after.check_claim(claim))));
        if let Cue::Bet(answers) = &beat.cue {
            let right = answers.iter().filter(|answer| after.check_claim(&answer.right).is_none()).count();
            for answer in answers {
                answer.right.measures(&mut |measure| findings.push((".bet", after.check_measure(measure))));
            }
            findings.extend([
                (".bet", (right != 1).then(|| texts::right_answers(right))),
                (".say", expect(beat.reveals_bet(), texts::A_VERDICT)),
                (".slider.guesses", expect([0, answers.len()].contains(&own.guesses.len()), texts::GUESSES)),
            ]);
        } else {
            let is_known = matches!(beat.cue, Cue::Last | Cue::Try | Cue::Press(_));
            findings.push((
                "",
                expect(
                    is_known
                        && beat.ask.is_empty()
                        && (own.to.is_none() || is_last)
                        && own.guesses.is_empty(),
                    texts::A_CUE,
                ),
            ));
        }
        findings.into_iter().map(|(field, found)| (field.to_owned(), found)).collect()
    }

    fn check_text(self, text: &str) -> Option<String> {
        let mut missing = None;
        let parsed = template::measures(text, &mut |measure| {
            missing = missing.take().or(self.check_measure(measure));
        });
        parsed.err().or(missing)
    }

    fn check_measure(self, measure: &Measure) -> Option<String> {
        (measure.name != "bet" && self.get(measure).is_none()).then(|| texts::no_value(measure, self.name()))
    }

    fn check_claim(self, claim: &Condition) -> Option<String> {
        if claim.holds(&|measure| self.get(measure)) == Some(true) {
            return None;
        }
        let mut values = Vec::new();
        claim.measures(&mut |measure| {
            let value =
                self.get(measure).map_or(crate::texts::NOT_KNOWN.to_owned(), |value| format!("{value:.3}"));
            values.push(format!("{measure} = {value}"));
        });
        values.dedup();
        Some(texts::false_claim(self.name(), values.join(", ")))
    }

    fn get(self, measure: &Measure) -> Option<f64> {
        self.readings.get(self.setup, self.round, self.stop, measure)
    }

    fn name(&self) -> &str {
        &self.setup.rounds[self.round].stops[self.stop].name
    }
}

fn expect(is_valid: bool, what: &str) -> Option<String> {
    (!is_valid).then(|| only_expected(what))
}
