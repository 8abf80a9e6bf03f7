//! The form for random faults: which kinds, how often, how long, and when. Its button adds ordinary steps to the
//! script, and one undo removes them all.

use netsplit_scenario::model::limits;
use netsplit_sim::faults::plan::{FaultPlan, FaultRate};
use netsplit_sim::faults::random_failures::{RandomFailures, Reliability};
use netsplit_sim::protocol::Fault;
use netsplit_sim::time::{Span, Time};

use super::texts;
use crate::design::setup::controls::Form;
use crate::units;

#[derive(Clone, Debug, PartialEq)]
pub struct FaultForm {
    chosen: Vec<Fault>,
    per_minute: f64,
    lasting: Span,
    /// `None` starts at the playhead.
    from: Option<Time>,
    /// The length of the period in which faults start.
    length: Span,
    seed: u64,
    /// The failure and repair times of each node, and of each region.
    machines: Reliability,
    regions: Reliability,
}

impl Default for FaultForm {
    fn default() -> Self {
        Self {
            chosen: vec![Fault::Cut, Fault::Crash],
            per_minute: 300.0,
            lasting: Span::from_ms(200),
            from: None,
            length: Span::from_s(2),
            seed: 1,
            machines: Reliability { mtbf: Span::from_ms(900), mttr: Span::from_ms(100) },
            regions: Reliability { mtbf: Span::ZERO, mttr: Span::from_ms(100) },
        }
    }
}

impl FaultForm {
    pub fn chosen(&self) -> &[Fault] {
        &self.chosen
    }

    pub fn settings(&mut self, now: Time, form: &mut Form<'_>) {
        self.faults(now, form);
        self.wear(form);
    }

    pub fn faults(&mut self, now: Time, form: &mut Form<'_>) {
        let most = limits::SPAN.as_ms();
        let help = texts::FAULT_RATE_HELP;
        form.setting("plan_rate", texts::FAULT_RATE, help)
            .number(("per min", 1.0, limits::FAULTS_PER_MINUTE, 1.0, 1_200.0), &mut self.per_minute);
        form.setting("plan_lasting_ms", texts::FAULT_LASTS, texts::FAULT_LASTS_HELP)
            .number(("ms", 1.0, most, 1.0, 1_000.0), &mut self.lasting);
        let mut from = Span(self.from.unwrap_or(now).0 / 10_000 * 10_000);
        let help = texts::FAULTS_FROM_HELP;
        if form
            .setting("plan_from_ms", texts::FAULTS_FROM, help)
            .number(("ms", 0.0, most, 1.0, 0.0), &mut from)
        {
            self.from = Some(Time(from.0));
        }
        form.setting("plan_length_ms", texts::FAULTS_FOR, texts::FAULTS_FOR_HELP)
            .number(("ms", 1.0, most, 1.0, 5_000.0), &mut self.length);
        form.setting("plan_seed", texts::SEED, texts::FAULTS_SEED_HELP)
            .number(("", 0.0, limits::WHOLE as f64, 1.0, 0.0), &mut self.seed);
    }

    /// Crashes from wear use the same period and seed as the other faults.
    pub fn wear(&mut self, form: &mut Form<'_>) {
        let most = limits::SPAN.as_ms();
        let help = texts::NODE_MTTF_HELP;
        form.setting("plan_mtbf_ms", texts::NODE_MTTF, help)
            .number(("ms", 1.0, most, 1.0, 10_000.0), &mut self.machines.mtbf);
        form.setting("plan_mttr_ms", texts::NODE_MTTR, texts::MTTR_HELP)
            .number(("ms", 1.0, most, 1.0, 2_000.0), &mut self.machines.mttr);
        let unit = if self.regions.mtbf == Span::ZERO { texts::NEVER_FAILS } else { "ms" };
        form.setting("plan_region_mtbf_ms", texts::REGION_MTTF, texts::REGION_MTTF_HELP)
            .number((unit, 0.0, most, 1.0, 10_000.0), &mut self.regions.mtbf);
        form.setting("plan_region_mttr_ms", texts::REGION_MTTR, texts::MTTR_HELP)
            .number(("ms", 1.0, most, 1.0, 2_000.0), &mut self.regions.mttr);
    }

    pub fn fault_plan(&self, now: Time) -> FaultPlan {
        let from = self.from.unwrap_or(now);
        // In a fixed order, so that the same checkboxes give the same plan.
        let chosen = Fault::ALL.iter().filter(|fault| self.chosen.contains(fault));
        let faults =
            chosen.map(|&fault| FaultRate { fault, per_minute: self.per_minute, nodes: None }).collect();
        FaultPlan { seed: self.seed, faults, lasting: self.lasting, from, until: from + self.length }
    }

    pub fn wear_plan(&self, now: Time) -> RandomFailures {
        let from = self.from.unwrap_or(now);
        let until = from + self.length;
        let Self { machines, regions, seed, .. } = *self;
        RandomFailures { machines, regions, nodes: None, seed, from, until }
    }

    /// Advances the seed, so that the next click adds different faults.
    pub(crate) fn next_seed(&mut self) {
        self.seed = (self.seed + 1).min(limits::WHOLE);
    }

    pub fn fault_summary(&self, now: Time) -> String {
        if self.chosen.is_empty() {
            return texts::CHOOSE_A_FAULT.to_owned();
        }
        let expected = self.per_minute * self.length.as_ms() / 60_000.0 * self.chosen.len() as f64;
        let from = self.from.unwrap_or(now);
        texts::about_faults(
            units::count((expected + 0.5) as u64, texts::FAULT),
            units::playhead(from),
            units::playhead(from + self.length),
        )
    }

    pub fn wear_summary(&self, now: Time) -> String {
        let wear = self.wear_plan(now);
        let regions = if wear.regions.mtbf == Span::ZERO { "" } else { texts::TIMES_ITS_REGION };
        texts::about_wear(
            units::percent(wear.availability()),
            regions,
            units::playhead(wear.from),
            units::playhead(wear.until),
        )
    }

    pub fn toggle(&mut self, fault: Fault) {
        match self.chosen.iter().position(|known| *known == fault) {
            Some(place) => drop(self.chosen.remove(place)),
            None => self.chosen.push(fault),
        }
    }
}
