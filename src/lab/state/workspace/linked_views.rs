//! Writes the views into a link, and opens those of a link. A link holds what is visible: the top view with its preview, and the
//! explanation. With the pinned slider it also holds the table, to which a switch leads.

use std::rc::Rc;

use netsplit_sim::ids::Key;
use netsplit_sim::time::Time;

use super::trials::link_of;
use super::{Workspace, texts};
use crate::state::page::outbox::Tone;
use crate::state::page::suffix::{self, Suffix};
use crate::state::run::causes::Subject;
use crate::state::run::side::Side;
use crate::state::views::{Choice, Designs, Kind, Pinned, Stack, Start, Steps, View, YearChoice};

impl Designs {
    /// The link of the previous design. `None` if it is too long for one.
    pub(crate) fn link(&self) -> Option<&str> {
        self.code.get_or_init(|| link_of(self.previous.clone()).ok()).as_deref()
    }
}

impl Workspace {
    pub(crate) fn add_views_to_link(&self, link: &mut Suffix) {
        if let Some(op) = self.views.request().and_then(|request| request.operation) {
            link.add(suffix::REQUEST, &op.0);
        }
        // A view that a slide still hides belongs to that slide.
        let top = self.highest(&|kind| self.suits_runs(kind));
        match top.and_then(|kind| self.views.get(kind)) {
            Some(View::Year(choice)) => choice.add_to_link(link),
            Some(View::Watch(_)) => {}
            None | Some(View::Meters | View::Table(_) | View::Trend) => self.add_table_and_pin(top, link),
        }
        if let Some((_, row)) = self.views.preview {
            link.add(suffix::PREVIEW, &row);
        }
        // The State panel shows the chosen key even if the run can't be watched.
        match self.chosen_key().filter(|_| top == Some(Kind::Watch) || !self.suits_runs(Kind::Watch)) {
            Some(Key::QUIET) => link.add(suffix::KEY, &suffix::QUIET_KEY),
            None if self.runs[Side::A].uses_quiet_key() => link.add(suffix::KEY, &suffix::NO_KEY),
            key => link.add_index(suffix::KEY, key.map(|key| key.0 as usize)),
        }
        if let Some(steps) = self.views.steps() {
            steps.subject_name().inspect(|name| link.add(suffix::WHY, name));
            // A link without a step leaves the playhead at its moment.
            if let Start::Step(number) | Start::Near(_, number) = steps.start {
                link.add(suffix::STEP, &format_args!("{number},{}", steps.end.0));
            }
        }
    }

    fn add_table_and_pin(&self, top: Option<Kind>, link: &mut Suffix) {
        let moment = self.views.steps().map_or(self.playhead(), |steps| steps.end);
        let designs =
            self.views.designs().filter(|one| one.changed <= moment && self.suits_runs(Kind::Table));
        if let Some((code, period)) = designs.and_then(|designs| Some((designs.link()?, designs.period))) {
            link.add(suffix::BEFORE, &code);
            link.add(suffix::PERIOD, &format_args!("{},{}", period.from_ns, period.until_ns));
        }
        let Some(pin) = self.views.pin().filter(|_| self.suits_runs(Kind::Trend)) else { return };
        match top {
            Some(Kind::Trend) if link.get(suffix::BEFORE).is_none() => {}
            Some(Kind::Trend) => link.add(suffix::COLUMN, &suffix::TREND_COLUMN),
            Some(Kind::Meters) => link.add(suffix::COLUMN, &suffix::METERS_COLUMN),
            _ => link.add(suffix::COLUMN, &suffix::TABLE_COLUMN),
        }
        link.add(suffix::PIN, &pin.name);
        pin.options.0.split_terminator('&').for_each(|part| link.add_flag(part));
    }

    /// Replaces all views. Earlier versions wrote several into one link, and showed them in the order in which this stacks them.
    pub(crate) fn open_linked_views(&mut self, link: &Suffix) {
        let mut views: Vec<View> =
            self.linked_designs(link).map(|one| View::Table(Rc::new(one))).into_iter().collect();
        let options = link.only(&[suffix::STOPS, suffix::PLOTS, suffix::OVER]);
        let pin = link.get(suffix::PIN).map(|name| Pinned { name: name.to_owned(), options, first: None });
        views.extend(match link.get(suffix::COLUMN) {
            _ if pin.is_none() => None,
            Some(suffix::TREND_COLUMN) => Some(View::Trend),
            Some(suffix::METERS_COLUMN) => Some(View::Meters),
            Some(suffix::TABLE_COLUMN) => None,
            _ => link.get(suffix::BEFORE).is_none().then_some(View::Trend),
        });
        views.extend(YearChoice::of_link(link).map(View::Year));
        views.extend(self.linked_key(link).map(View::Watch));
        self.drop_explanation();
        self.restore_stack(Rc::new(Stack { views, pin }));
        let row = link.get(suffix::PREVIEW).and_then(|row| row.parse().ok());
        self.views.preview = self.highest(&|kind| self.suits_runs(kind)).zip(row);
        self.open_linked_explanation(link);
    }

    /// Opens the parts of a slide's link that have waited for its stop: the table and the explanation.
    pub(crate) fn open_linked_outcome(&mut self, link: &Suffix) {
        self.drop_explanation();
        if let Some(designs) = self.linked_designs(link).filter(|_| self.top().traits().has_slider) {
            self.open_table(designs);
        }
        self.open_linked_explanation(link);
    }

    fn open_linked_explanation(&mut self, link: &Suffix) {
        if let Some(number) = link.get(suffix::REQUEST) {
            self.open_request(Choice::Linked(number.to_owned()));
        }
        match link.step() {
            // Another version may have numbered the steps differently, but the link's moment is that of its step.
            Some((number, Some(end))) => {
                self.open_linked_steps(link, Start::Near(self.playhead(), number), end);
            }
            Some((number, None)) => self.open_linked_steps(link, Start::Step(number), Time::ZERO),
            None if self.linked_subject(link).is_some() => {
                self.open_linked_steps(link, Start::Here, Time::ZERO);
            }
            None => {}
        }
    }

    /// Opens the steps of the link's subject. They end at `end` or at the playhead, whichever is later, and “Done” leads there.
    pub(crate) fn open_linked_steps(&mut self, link: &Suffix, start: Start, end: Time) {
        let asked = self.linked_subject(link);
        self.open_steps_until(Steps {
            side: asked.map_or(Side::A, |(side, _)| side),
            subject: asked.map(|(_, subject)| subject),
            start,
            end: end.max(self.playhead()),
            is_linked: true,
            slide_end: link.number_and_time(suffix::LAST_STEP).and_then(|(number, at)| Some((at?, number))),
        });
    }

    fn linked_subject(&self, link: &Suffix) -> Option<(Side, Subject)> {
        Steps::parse_subject(link.get(suffix::WHY)?).filter(|(side, _)| self.runs.sides().contains(side))
    }

    /// A damaged table gets a notice.
    fn linked_designs(&mut self, link: &Suffix) -> Option<Designs> {
        let code = link.get(suffix::BEFORE).filter(|_| self.suits_runs(Kind::Table))?;
        let moment = link.step().and_then(|(_, end)| end).unwrap_or_default().max(self.playhead());
        let period = link.get(suffix::PERIOD).unwrap_or_default();
        let designs = Designs::of_link(&self.runs[Side::A], code, period, moment);
        if designs.is_none() {
            self.out.notify(Tone::Plain, texts::DAMAGED_TABLE);
        }
        designs
    }

    fn linked_key(&self, link: &Suffix) -> Option<Key> {
        let keys = self.runs[self.runs.shown_side()].session.scenario().keys as usize;
        match (link.get(suffix::KEY), link.index(suffix::KEY, keys)) {
            (Some(suffix::NO_KEY), _) => None,
            (Some(suffix::QUIET_KEY), _) => Some(Key::QUIET),
            (_, Some(index)) => Some(Key(index as u32)),
            // A scene has chosen its key already.
            _ if self.page.hosting.scene().is_some() => self.views.key(),
            // A slide watches only the key that it names.
            _ => (self.runs[Side::A].uses_quiet_key() && self.page.hosting.slide.is_none())
                .then_some(Key::QUIET),
        }
    }

    /// Whether the page has the controls that a link opens, such as its pinned slider.
    pub(crate) fn has_controls_of(&self, link: &Suffix) -> bool {
        match link.get(suffix::PIN) {
            Some(name) => {
                self.views.pin().is_some_and(|pin| pin.name == name) && self.top().traits().has_slider
            }
            None => Kind::in_link(link).all(|kind| kind == self.top()),
        }
    }
}
