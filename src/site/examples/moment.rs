//! A moment of an answer's run: its caption, its claims and its picture.

use netsplit_content::runs::Variant;
use netsplit_content::scene::read::{items, items_of, texts};
use netsplit_scenario::format::fields::Fields;
use netsplit_sim::time::Time;

use super::answer::whole_between;
use super::text::Text;

const MOST_BARS: usize = 4;
/// Two rows of cards need this much.
const MAP_HEIGHT: usize = 304;
/// The lab's native program keeps this much of a map free for the clients.
const CLIENTS_HEIGHT: usize = 60;

#[derive(Clone, Debug)]
pub(crate) struct Moment {
    pub(crate) title: Text,
    pub(crate) run: Variant,
    pub(crate) from: Time,
    pub(crate) at: Time,
    pub(crate) say: Text,
    pub(crate) claims: Vec<Text>,
    pub(crate) picture: Picture,
    /// In a choice, the measure that the two designs are compared by.
    pub(crate) figure: Option<Text>,
    pub(crate) illustrates: Vec<Text>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Picture {
    pub(crate) view: String,
    /// `None` for the first few.
    pub(crate) clients: Option<Vec<String>>,
    /// Each one's label and value.
    pub(crate) bars: Vec<(String, Text)>,
    pub(crate) is_to_scale: bool,
    height: Option<usize>,
}

impl Moment {
    pub(super) fn read(fields: &mut Fields<'_>, run: &Variant, picture: &Picture) -> Self {
        let moment = Self {
            title: Text::require(fields, "title"),
            run: run.changed_by(fields),
            from: fields.time("from_ms").unwrap_or(Time::ZERO),
            at: fields.require_time("at_ms"),
            say: Text::require(fields, "say"),
            claims: items_of(fields, "claims", Text::read),
            picture: picture.changed_by(fields),
            figure: None,
            illustrates: items_of(fields, "illustrates", Text::read),
        };
        moment.check(fields);
        moment
    }

    pub(super) fn check(&self, fields: &Fields<'_>) {
        for (is_wrong, name, expected) in [
            (self.claims.is_empty(), "claims", "at least one condition"),
            (self.from > self.at, "from_ms", "a time before at_ms"),
            (self.picture.bars.len() > MOST_BARS, "bars", "at most four bars"),
        ] {
            if is_wrong {
                fields.reader().add(self.title.line, &fields.path(name), format!("expected {expected}"));
            }
        }
    }
}

impl Picture {
    /// Without the bars.
    pub(super) fn map_height(&self) -> usize {
        let is_map = !self.view.contains("show=") && !self.view.contains("tab=spacetime");
        let has_clients = self.clients.as_ref().map_or(is_map, |names| !names.is_empty());
        self.height.unwrap_or(MAP_HEIGHT + if has_clients { CLIENTS_HEIGHT } else { 0 })
    }

    pub(super) fn changed_by(&self, fields: &mut Fields<'_>) -> Self {
        let mut picture = self.clone();
        if fields.get("view").is_some() {
            picture.view = fields.text("view");
        }
        if fields.get("clients").is_some() {
            picture.clients = Some(texts(fields, "clients"));
        }
        if fields.get("bars").is_some() {
            picture.bars = items(fields, "bars", |bar| {
                (bar.require_text("label", "a text"), Text::require(bar, "value"))
            });
        }
        picture.is_to_scale = fields.boolean("to_scale").unwrap_or(self.is_to_scale);
        picture.height = whole_between(fields, "height", 150..=600).or(self.height);
        picture
    }
}
