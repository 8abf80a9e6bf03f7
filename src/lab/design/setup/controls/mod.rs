//! The lab's controls. A [`Form`] visits the declarations of settings: those of a scenario (`scenario::settings`), of a
//! protocol's parameters, and a few of the lab's own. The same visit either lists their controls or stores a new value, so the
//! displayed and the stored values always agree.

mod cluster;
pub(crate) mod texts;
mod workload;

use netsplit_scenario::model::settings::{self, Choices, Inner, Number, Scale, Setting, Visitor};
use netsplit_sim::protocol::{About, Parameter, Range};
use netsplit_sim::setup::Pace;
use netsplit_sim::time::Span;

pub(crate) use cluster::cluster;
pub use cluster::{clock, link, may_wait, network, node, speed};
pub use workload::workload;
pub(crate) use workload::write_share;

#[derive(Clone, Debug, PartialEq)]
pub enum Entry {
    Number(f64),
    Choice(String),
}

#[derive(Clone, Debug, PartialEq)]
pub enum Field {
    /// Ids and titles, and the chosen id.
    Choice { of: Vec<(String, String)>, chosen: String },
    Number {
        value: f64,
        least: f64,
        most: f64,
        step: f64,
        /// Where the slider ends; larger numbers can be typed. If it equals `least`, there is no slider.
        reach: f64,
        /// Empty for a pure number.
        unit: &'static str,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AppliesFrom {
    /// At the playhead, as a step of the script.
    Now,
    /// From the start: the run is replayed to the playhead.
    Start,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Control {
    pub name: String,
    pub title: String,
    pub help: String,
    pub field: Field,
    pub takes: AppliesFrom,
}

impl Control {
    pub fn value(&self) -> Entry {
        match &self.field {
            Field::Number { value, .. } => Entry::Number(*value),
            Field::Choice { chosen, .. } => Entry::Choice(chosen.clone()),
        }
    }
}

pub fn list(takes: AppliesFrom, settings: impl FnOnce(&mut Form<'_>)) -> Vec<Control> {
    let mut form = Form { entered: None, known: false, takes, controls: Vec::new() };
    settings(&mut form);
    form.controls
}

/// Stores an entry in the named setting, clamped to its range. `false` if none of these settings has that name.
pub fn enter(name: &str, entry: &Entry, settings: impl FnOnce(&mut Form<'_>)) -> bool {
    let entered = Some((name, entry));
    let mut form = Form { entered, known: false, takes: AppliesFrom::Now, controls: Vec::new() };
    settings(&mut form);
    form.known
}

pub struct Form<'a> {
    /// The name of the control and the entry; `None` while controls are listed.
    entered: Option<(&'a str, &'a Entry)>,
    known: bool,
    takes: AppliesFrom,
    controls: Vec<Control>,
}

impl Form<'_> {
    /// Starts a setting. Call `number` or `choice` next.
    pub fn setting(&mut self, name: &str, title: &str, help: &str) -> &mut Self {
        let [name, title, help] = [name, title, help].map(str::to_owned);
        let field = Field::Choice { of: Vec::new(), chosen: String::new() };
        self.controls.push(Control { name, title, help, field, takes: self.takes });
        self
    }

    fn entry(&mut self) -> Option<Entry> {
        let (name, entry) = self.entered?;
        let is_it = self.controls.last().is_some_and(|control| control.name == name);
        self.known |= is_it;
        is_it.then(|| entry.clone())
    }

    fn show(&mut self, field: Field) {
        if let Some(control) = self.controls.last_mut() {
            control.field = field;
        }
    }

    /// A control for the number in `place`. Returns whether this visit set it.
    pub(crate) fn number(&mut self, (unit, least, most, step, reach): Scale, place: &mut dyn Number) -> bool {
        let entry = self.entry();
        if let Some(Entry::Number(number)) = entry
            && !number.is_nan()
        {
            place.put(number.clamp(least, most));
        }
        let value = place.get().unwrap_or_default();
        // A value beyond the slider's end moves that end.
        let reach = if reach > least { reach.max(value) } else { least };
        self.show(Field::Number { value, least, most, step, reach, unit });
        entry.is_some()
    }

    /// A control that chooses one of these ids. Returns whether this visit set it.
    pub(crate) fn choice<'c>(
        &mut self,
        of: impl Iterator<Item = (&'c str, &'c str)>,
        chosen: &mut String,
    ) -> bool {
        let entry = self.entry();
        if let Some(Entry::Choice(id)) = &entry {
            chosen.clone_from(id);
        }
        let of = of.map(|(id, title)| (id.to_owned(), title.to_owned())).collect();
        self.show(Field::Choice { of, chosen: chosen.clone() });
        entry.is_some()
    }

    /// Visits settings of a scenario, if `shows` picks their names.
    pub(crate) fn settings(&mut self, shows: &dyn Fn(&str) -> bool, thing: impl FnOnce(&mut dyn Visitor)) {
        thing(&mut Settings { form: self, shows });
    }

    fn is_entering(&self) -> bool {
        self.entered.is_some()
    }
}

struct Settings<'f, 'e> {
    form: &'f mut Form<'e>,
    shows: &'f dyn Fn(&str) -> bool,
}

impl Settings<'_, '_> {
    fn has(&self, setting: &Setting) -> bool {
        !setting.title.is_empty() && (self.shows)(setting.name)
    }
}

impl Visitor for Settings<'_, '_> {
    fn number(&mut self, of: &Setting, place: &mut dyn Number) -> bool {
        let Some(value) = place.get().filter(|_| self.has(of)) else { return false };
        let form = self.form.setting(of.name, of.title, of.help);
        if of.unit != "share" {
            let unit = if value == 0.0 { of.zero } else { of.unit };
            return form.number((unit, of.least, of.most, of.step, of.reach), place);
        }
        let mut percent = libm::round(value * 1e6) / 1e4;
        let is_entered = form.number(("%", 0.0, 100.0, 0.1, of.reach * 100.0), &mut percent);
        if is_entered {
            place.put(percent / 100.0);
        }
        is_entered
    }

    fn truth(&mut self, of: &Setting, [no, yes]: [&'static str; 2], place: &mut bool) {
        let mut chosen = usize::from(*place);
        self.choice(of, &[("false", no), ("true", yes)], &mut chosen);
        *place = chosen == 1;
    }

    fn choice(&mut self, setting: &Setting, of: Choices<'_>, chosen: &mut usize) -> bool {
        if self.has(setting) {
            let mut id = of.get(*chosen).map_or("", |(id, _)| id).to_owned();
            self.form.setting(setting.name, setting.title, setting.help).choice(of.iter().copied(), &mut id);
            *chosen = of.iter().position(|(known, _)| *known == id).unwrap_or(*chosen);
        }
        true
    }

    fn table(&mut self, _: &'static str, _: bool, inner: Inner<'_>) -> bool {
        inner(self);
        true
    }
}

pub fn pace(pace: &mut Pace, form: &mut Form<'_>) {
    form.settings(&|_| true, |each| _ = settings::pace(pace, true, each));
}

pub fn parameters(about: &About, values: &mut [u64], nodes: u16, form: &mut Form<'_>) {
    about.parameters.iter().zip(values).for_each(|(one, value)| parameter(one, "", value, nodes, form));
}

/// A parameter of a protocol or of the sharding. As in scenarios, `prefix` comes before its name, and a time has its
/// unit in the name.
pub fn parameter(of: &Parameter, prefix: &str, value: &mut u64, nodes: u16, form: &mut Form<'_>) {
    let unit = if matches!(of.range, Range::Time { .. }) { "_ms" } else { "" };
    let name = format!("{prefix}{}{unit}", of.id);
    let setting = form.setting(&name, of.title, of.summary);
    let (least, most) = of.range.bounds(nodes);
    match &of.range {
        Range::Replicas { .. } => {
            setting.number(("", least as f64, most as f64, 1.0, most as f64), value);
        }
        // A slider over thousands of values is too imprecise, so larger numbers have to be typed.
        Range::Count { .. } => {
            setting.number(("", least as f64, most as f64, 1.0, most.min(least + 100) as f64), value);
        }
        Range::Time { .. } => {
            let (least, most, mut span) = (Span(least).as_ms(), Span(most).as_ms(), Span(*value));
            setting.number(("ms", least, most, 1.0, most.min(1_000.0)), &mut span);
            *value = span.0;
        }
        Range::Choice { of, .. } => {
            let mut chosen = of.get(*value as usize).map_or_else(String::new, |choice| choice.id.to_owned());
            if setting.choice(of.iter().map(|choice| (choice.id, choice.title)), &mut chosen)
                && let Some(place) = of.iter().position(|choice| choice.id == chosen)
            {
                *value = place as u64;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use netsplit_scenario::model::Client;
    use netsplit_sim::setup::{LinkQuality, Pace};

    use super::*;

    #[test]
    fn every_parameter_of_every_protocol_has_a_control_that_takes_its_own_value() {
        for entry in netsplit_protocols::ALL {
            let about = (entry.about)();
            let defaults: Vec<u64> =
                about.parameters.iter().map(|parameter| parameter.range.default_value(3)).collect();
            let mut values = defaults.clone();
            let controls = list(AppliesFrom::Now, |form| parameters(&about, &mut values, 3, form));
            assert_eq!(controls.len(), about.parameters.len());
            for control in controls {
                let known =
                    enter(&control.name, &control.value(), |form| parameters(&about, &mut values, 3, form));
                assert!(known && values == defaults, "{}", control.name);
            }
        }
    }

    #[test]
    fn every_network_control_changes_the_network() {
        let jitters = list(AppliesFrom::Now, |form| network(&mut LinkQuality::default(), form));
        let jitter = jitters.iter().find(|control| control.name == "jitter").expect("it has a control");
        let Field::Choice { of, .. } = &jitter.field else { panic!("{jitter:?}") };
        for (id, _) in of {
            let mut quality = LinkQuality::default();
            let chosen = Entry::Choice(id.clone());
            assert!(enter("jitter", &chosen, |form| network(&mut quality, form)));
            for control in list(AppliesFrom::Now, |form| network(&mut quality, form)) {
                let Field::Number { value, step, least, most, .. } = control.field else { continue };
                assert!((least..=most).contains(&value), "{}", control.name);
                let (mut changed, entry) = (quality, Entry::Number(value + step));
                assert!(enter(&control.name, &entry, |form| network(&mut changed, form)));
                assert_ne!(changed, quality, "{}", control.name);
            }
        }
        let acks = enter("acks", &Entry::Number(1.0), |form| network(&mut LinkQuality::default(), form));
        assert!(!acks);
    }

    #[test]
    fn every_workload_control_takes_its_own_value() {
        for pace in [Pace::Silent, Pace::Closed { think: Span::ZERO }, Pace::Open { per_second: 1.0 }] {
            let client = Client { pace, ..Client::new("c1", Default::default()) };
            let mut same = client.clone();
            let mut settings = |form: &mut Form<'_>| {
                super::pace(&mut same.pace, form);
                workload(&mut same, &["n1".to_owned()], true, form);
            };
            for control in list(AppliesFrom::Now, &mut settings) {
                assert!(enter(&control.name, &control.value(), &mut settings), "{}", control.name);
            }
            assert_eq!(same, client);
        }
    }
}
