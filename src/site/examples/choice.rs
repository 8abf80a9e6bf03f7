//! The part of an answer that compares two designs in the same three situations.

use netsplit_content::runs::Variant;
use netsplit_content::scene::read::{items, items_of, texts};
use netsplit_scenario::format::fields::Fields;
use netsplit_scenario::metrics::difference::Quantity;
use netsplit_sim::time::Time;

use super::answer::{MOMENTS, exactly};
use super::moment::{Moment, Picture};
use super::play::Played;
use super::text::Text;

/// The tables of a situation that hold what is true of each design.
const SIDES: [&str; 2] = ["a", "b"];
const NAMES: &str = "a text for each design, or one for both";

pub(crate) struct Choice {
    pub(crate) designs: Vec<Design>,
    pub(crate) situations: Vec<Situation>,
    pub(crate) systems: Vec<System>,
    /// Why one of the designs is better in no situation.
    pub(crate) why_no_win: Option<Text>,
}

pub(crate) struct Design {
    pub(crate) name: String,
    /// Its other names, for the search.
    pub(crate) also: Vec<String>,
    pub(crate) summary: Text,
    /// Such as `synchronous replication`, after “Choose”.
    pub(crate) choose: String,
    pub(crate) choose_if: Text,
}

pub(crate) struct Situation {
    pub(crate) title: Text,
    pub(crate) say: Text,
    /// The words after a figure of 1, and after any other.
    labels: [String; 2],
    prefers_higher: bool,
    /// How the winner is better, such as “Faster”.
    pub(crate) wins: String,
}

pub(crate) struct System {
    pub(crate) name: String,
    /// The system's name for each design. A name is empty if the system lacks that design, and a single name is for both.
    pub(crate) names: Vec<String>,
    pub(crate) url: String,
}

impl Choice {
    /// Also returns the first design's moments, and then the second's, so that moments of the same run are adjacent.
    pub(super) fn read(fields: &mut Fields<'_>, run: &Variant, picture: &Picture) -> (Self, Vec<Moment>) {
        let designs = exactly(fields, "designs", SIDES.len(), "two [[designs]]", |fields| {
            let design = Design {
                name: fields.require_text("name", "a name"),
                also: texts(fields, "also"),
                summary: Text::require(fields, "summary"),
                choose: fields.require_text("choose", "the design’s name after “Choose”"),
                choose_if: Text::require(fields, "if"),
            };
            (design, run.changed_by(fields))
        });
        let (designs, runs): (Vec<_>, Vec<_>) = designs.into_iter().unzip();
        let rows = exactly(fields, "moments", MOMENTS, "three [[moments]]", |fields| {
            Situation::read(fields, &runs, picture)
        });
        let (situations, cells): (Vec<_>, Vec<_>) = rows.into_iter().unzip();
        let column = |side: usize| cells.iter().filter_map(move |pair| pair.get(side).cloned());
        let choice = Self {
            designs,
            situations,
            systems: items(fields, "systems", System::read),
            why_no_win: items_of(fields, "why_no_win", Text::read).pop(),
        };
        (choice, column(0).chain(column(1)).collect())
    }

    /// The texts that hold for the whole page.
    pub(super) fn texts(&self) -> impl Iterator<Item = &Text> {
        let designs = self.designs.iter().flat_map(|design| [&design.summary, &design.choose_if]);
        designs.chain(self.situations.iter().map(|situation| &situation.say)).chain(&self.why_no_win)
    }

    /// The design with the better figure in a situation. A design without a figure has served no request, so it loses.
    pub(crate) fn winner(&self, played: &[&Played], situation: usize) -> Option<usize> {
        let figures = [0, 1].map(|side| played[side * MOMENTS + situation].figure.as_ref());
        // The page's claims pin its counts, so they aren't random events.
        let is_time = figures.iter().flatten().any(|figure| figure.text.ends_with("ms"));
        let quantity = if is_time { Quantity::Milliseconds } else { Quantity::Amount };
        match figures.map(|figure| figure?.value) {
            [Some(a), Some(b)] if !quantity.differs([a.min(b), a.max(b)]) => None,
            [Some(a), Some(b)] => Some(usize::from((b > a) == self.situations[situation].prefers_higher)),
            values => values.iter().position(Option::is_some),
        }
    }

    /// A page is fair if each design wins a situation, or if it says why one doesn't.
    pub(super) fn check_fairness(&self, played: &[&Played]) -> Result<(), (&Text, String)> {
        let wins = |side| (0..MOMENTS).any(|situation| self.winner(played, situation) == Some(side));
        match ((0..SIDES.len()).find(|side| !wins(*side)).map(|side| &self.designs[side]), &self.why_no_win) {
            (Some(loser), None) => Err((
                &loser.summary,
                format!(
                    "“{}” is better at no moment; expected a moment that it wins, or `why_no_win`",
                    loser.name
                ),
            )),
            (None, Some(reason)) => {
                Err((reason, "each design wins a moment; expected no such text".to_owned()))
            }
            _ => Ok(()),
        }
    }
}

impl Situation {
    pub(crate) fn label(&self, figure: &str) -> &str {
        &self.labels[usize::from(figure != "1")]
    }

    fn read(fields: &mut Fields<'_>, runs: &[Variant], picture: &Picture) -> (Self, Vec<Moment>) {
        fields.require("figure", "a table with a value, a label and `better`");
        let figure = fields.table("figure", |figure| {
            figure.require("better", "\"lower\" or \"higher\"");
            let prefers_higher = figure.choice("better", &[("lower", false), ("higher", true)]);
            let (label, singular) = (figure.require_text("label", "a text"), texts(figure, "singular").pop());
            let direction = if prefers_higher == Some(true) { "Higher" } else { "Lower" };
            let wins = texts(figure, "wins").pop().unwrap_or_else(|| direction.to_owned());
            (Text::require(figure, "value"), [singular.unwrap_or(label.clone()), label], prefers_higher, wins)
        });
        let (value, labels, prefers_higher, wins) = figure.unwrap_or_default();
        let situation = Self {
            title: Text::require(fields, "title"),
            say: Text::require(fields, "say"),
            labels,
            prefers_higher: prefers_higher.unwrap_or_default(),
            wins,
        };
        let (from, at) = (fields.time("from_ms").unwrap_or(Time::ZERO), fields.require_time("at_ms"));
        let (picture, claims) = (picture.changed_by(fields), items_of(fields, "claims", Text::read));
        let cell = |(side, run): (&'static str, &Variant)| {
            let run = run.changed_by(fields);
            fields.require(side, "a table with this design’s `say` and `claims`");
            fields.table(side, |own| {
                let moment = Moment {
                    title: situation.title.clone(),
                    run: run.changed_by(own),
                    from,
                    at: own.time("at_ms").unwrap_or(at),
                    say: Text::require(own, "say"),
                    claims: [claims.clone(), items_of(own, "claims", Text::read)].concat(),
                    picture: picture.changed_by(own),
                    figure: Some(value.clone()),
                    illustrates: items_of(own, "illustrates", Text::read),
                };
                moment.check(own);
                moment
            })
        };
        let cells = SIDES.into_iter().zip(runs).filter_map(cell).collect();
        (situation, cells)
    }
}

impl System {
    fn read(fields: &mut Fields<'_>) -> Self {
        let names = texts(fields, "names");
        if let Some(tree) =
            fields.require("names", NAMES).filter(|_| !(1..=SIDES.len()).contains(&names.len()))
        {
            fields.report_wrong(tree, "names", NAMES);
        }
        Self {
            name: fields.require_text("system", "a name"),
            names,
            url: fields.require_text("url", "the URL of the page in its documentation"),
        }
    }
}
