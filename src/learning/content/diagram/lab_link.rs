//! Writes and reads the diagram's settings in the suffix of a link to the lab, such as `lanes=Ada,Cairo&words=v1:Friday`.
//! Scenes write them for “Open in the lab”, and the lab for Share. Lists are separated by commas, and their items are percent-encoded.
//!
//! | part | shows |
//! |---|---|
//! | `window=0,285` | this span of time, in milliseconds. Without it, the window follows the playhead |
//! | `lanes=Ada,Cairo`, `hide-lanes=c1` | these lanes first; not these lanes |
//! | `hide=Accepted`, `senders=Ada` | no messages of these kinds; only the messages from these lanes |
//! | `words=v1:Friday` | these replacements in labels: at most 32, of up to 60 characters |
//! | `timestamps=vector`, `bands=events`, `state=logs`, `clocks=Ada` | the same as a scene's fields with these names |
//! | `colours=Ada,,Chie` | these clients in the palette's first colours |
//! | `heartbeats`, `no-ticks` | heartbeats as arrows; no ticks for hidden heartbeats |
//! | `no-repeats`, `no-details` | no resent messages; labels without their parentheses |
//! | `timers`, `cards`, `omitted` | timers; each node's state card; hidden messages as faint arrows |

use netsplit_diagram::state_picture::StatePicture;
use netsplit_diagram::timestamps::Timestamps;
use netsplit_diagram::view::{Bands, Routine};
use netsplit_diagram::{Recording, View};
use netsplit_scenario::link::{percent_decoded, percent_encoded};
use netsplit_scenario::model::limits;
use netsplit_scenario::model::names::Names;
use netsplit_sim::ids::{ClientId, Endpoint};
use netsplit_sim::time::{Span, Time};

use super::setup::{BANDS, STATE_PICTURES, TIMESTAMPS};

/// Every label is compared with every word, so a link may have only this many.
const MOST_WORDS: usize = 32;
/// In characters. No longer label would fit beside an arrow.
const LONGEST_WORD: usize = 60;

/// The default is the lab's own diagram, and adds nothing to a link.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Settings {
    /// `None` if the window follows the playhead.
    pub window: Option<(Time, Time)>,
    pub hidden_lanes: Vec<Endpoint>,
    pub hidden_kinds: Vec<String>,
    pub shows_heartbeats: bool,
    pub hides_repeats: bool,
    pub timestamps: Option<Timestamps>,
    /// `None` lets the lab choose.
    pub bands: Option<Bands>,
    pub style: Style,
}

/// The settings for which the lab has no controls. Most are fields of [`View`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Style {
    /// These lanes come first.
    pub order: Vec<Endpoint>,
    pub senders: Vec<Endpoint>,
    pub clocks: Vec<Endpoint>,
    pub words: Vec<(String, String)>,
    pub colours: Vec<Option<ClientId>>,
    /// Whether hidden heartbeats leave no ticks either.
    pub hides_ticks: bool,
    pub hides_details: bool,
    pub has_timers: bool,
    pub has_cards: bool,
    pub shows_omitted: bool,
    pub state_picture: Option<StatePicture>,
}

/// The suffix that opens the lab on a scene's diagram, at full size.
pub(super) fn suffix(recording: &Recording, view: &View) -> String {
    let (names, scope) = (&recording.names, recording.scope);
    let mut colours = view.colours.clone();
    while colours.pop_if(|client| client.is_none()).is_some() {}
    let settings = Settings {
        window: Some((scope.from, view.to)),
        hidden_lanes: names.endpoints().into_iter().filter(|lane| !view.lanes.contains(lane)).collect(),
        hidden_kinds: view.hidden.clone(),
        shows_heartbeats: view.routine == Routine::Arrows,
        hides_repeats: view.hides_repeats,
        timestamps: view.timestamps,
        bands: Some(view.bands),
        style: Style {
            order: view.lanes.clone(),
            senders: view.senders.clone(),
            clocks: view.clocks.clone(),
            words: view.words.clone(),
            colours,
            hides_ticks: view.routine == Routine::Hidden,
            hides_details: view.hides_details,
            has_timers: view.has_timers,
            has_cards: view.has_cards,
            shows_omitted: view.shows_omitted,
            state_picture: view.state_picture,
        },
    };
    format!("?tab=spacetime&full&{}&key={}", settings.write(names).join("&"), scope.key.0 + 1)
}

impl Settings {
    /// The parts that differ from the default.
    pub fn write(&self, names: &Names) -> Vec<String> {
        let style = &self.style;
        // The lab's user may have removed a node or a client since the link was opened.
        let name = |lane: Endpoint| names.has(lane).then(|| percent_encoded(names.endpoint(lane)));
        let lanes = |lanes: &[Endpoint]| lanes.iter().copied().filter_map(name).collect();
        let word =
            |(old, new): &(String, String)| format!("{}:{}", percent_encoded(old), percent_encoded(new));
        let colour =
            |client: &Option<ClientId>| client.and_then(|client| name(client.into())).unwrap_or_default();
        let lists: [(&str, Vec<String>); 11] = [
            (
                "window",
                self.window
                    .iter()
                    .flat_map(|(from, to)| [from, to])
                    .map(|at| at.as_ms().to_string())
                    .collect(),
            ),
            ("lanes", lanes(&style.order)),
            ("hide-lanes", lanes(&self.hidden_lanes)),
            ("hide", self.hidden_kinds.iter().map(|kind| percent_encoded(kind)).collect()),
            ("senders", lanes(&style.senders)),
            ("clocks", lanes(&style.clocks)),
            ("timestamps", name_in(&TIMESTAMPS, self.timestamps)),
            ("bands", name_in(&BANDS, self.bands)),
            ("state", name_in(&STATE_PICTURES, style.state_picture)),
            ("words", style.words.iter().map(word).collect()),
            ("colours", style.colours.iter().map(colour).collect()),
        ];
        let flags = [
            ("heartbeats", self.shows_heartbeats),
            ("no-ticks", style.hides_ticks),
            ("no-repeats", self.hides_repeats),
            ("no-details", style.hides_details),
            ("timers", style.has_timers),
            ("cards", style.has_cards),
            ("omitted", style.shows_omitted),
        ];
        let lists = lists.iter().filter(|(_, items)| !items.is_empty());
        let flags = flags.iter().filter(|(_, is_set)| *is_set).map(|(name, _)| (*name).to_owned());
        lists.map(|(name, items)| format!("{name}={}", items.join(","))).chain(flags).collect()
    }

    /// `part` gives the value of the suffix's part with a name, and `kinds` are the run's kinds of messages. Invalid values
    /// are ignored, as in the rest of the suffix.
    pub fn read<'a>(part: &dyn Fn(&str) -> Option<&'a str>, names: &Names, kinds: &[&str]) -> Self {
        let has = |name| part(name).is_some();
        let items = |name| part(name).into_iter().flat_map(|list| list.split(','));
        let find = |name: &str| names.find(&percent_decoded(name));
        let lanes = |name| {
            let mut lanes = Vec::new();
            for lane in items(name).filter_map(find) {
                if !lanes.contains(&lane) {
                    lanes.push(lane);
                }
            }
            lanes
        };
        let is_hidden =
            |kind: &&&str| items("hide").any(|name| percent_decoded(name).eq_ignore_ascii_case(kind));
        Self {
            window: part("window").and_then(window),
            hidden_lanes: lanes("hide-lanes"),
            hidden_kinds: kinds.iter().filter(is_hidden).map(|kind| (*kind).to_owned()).collect(),
            shows_heartbeats: has("heartbeats"),
            hides_repeats: has("no-repeats"),
            timestamps: value_in(&TIMESTAMPS, part("timestamps")),
            bands: value_in(&BANDS, part("bands")),
            style: Style {
                order: lanes("lanes"),
                senders: lanes("senders"),
                clocks: lanes("clocks"),
                words: items("words").filter_map(word).take(MOST_WORDS).collect(),
                colours: items("colours").take(MOST_WORDS).map(|name| find(name)?.client()).collect(),
                hides_ticks: has("no-ticks"),
                hides_details: has("no-details"),
                has_timers: has("timers"),
                has_cards: has("cards"),
                shows_omitted: has("omitted"),
                state_picture: value_in(&STATE_PICTURES, part("state")),
            },
        }
    }
}

/// A list of one name, or of none.
fn name_in<T: Copy + PartialEq>(table: &[(&str, T)], value: Option<T>) -> Vec<String> {
    table.iter().filter(|(_, own)| Some(*own) == value).map(|(name, _)| (*name).to_owned()).collect()
}

fn value_in<T: Copy>(table: &[(&str, T)], name: Option<&str>) -> Option<T> {
    table.iter().find(|(own, _)| Some(*own) == name).map(|(_, value)| *value)
}

fn window(text: &str) -> Option<(Time, Time)> {
    let time = |ms: &str| {
        let ms = ms.parse().ok().filter(|ms| (0.0..=limits::TIME.as_ms()).contains(ms))?;
        Some(Time::ZERO + Span::from_ms_f64(ms))
    };
    let (from, to) = text.split_once(',')?;
    time(from).zip(time(to)).filter(|(from, to)| from < to)
}

fn word(item: &str) -> Option<(String, String)> {
    let text = |coded| {
        Some(percent_decoded(coded))
            .filter(|text| text.chars().count() <= LONGEST_WORD && !text.contains(char::is_control))
    };
    let (old, new) = item.split_once(':')?;
    text(old).zip(text(new))
}
