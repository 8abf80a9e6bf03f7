//! A scene as plain data, as read from its file. `docs/author/write-a-scene.md` describes the file.

pub mod cache;
pub mod pack;
pub mod read;
pub(crate) mod validate;

use std::rc::Rc;

use netsplit_scenario::claims::condition::{Condition, Measure};
use netsplit_scenario::format::tree::Tree;
use netsplit_scenario::model::StepAction;
use netsplit_scenario::model::names::Names;
use netsplit_sim::faults::random_failures::RandomFailures;
use netsplit_sim::ids::{ClientId, Endpoint, NodeId};
use netsplit_sim::setup::Position;
use netsplit_sim::time::Span;

use crate::cluster::column::Column;
use crate::cluster::curves::Curves;
use crate::cluster::table::Table;
use crate::theatre::drawing::Drawing;

/// One idea, played in a minute or two.
#[derive(Clone, Debug, PartialEq)]
pub struct Scene {
    pub stage: Stage,
    /// Its id in stored progress and presentations, such as `news`.
    pub slug: String,
    /// From 1. A link to a step is replayed only in the edition that it was copied from.
    pub edition: u32,
    /// The editions whose links still lead to a step.
    pub earlier: Vec<Edition>,
    /// Its question in a few words.
    pub title: String,
    /// The run that it begins with; beats merge changes into it.
    pub run: Tree,
    /// The names of shops and people.
    pub names: Names,
    /// By [`ClientId`].
    pub people: Vec<Person>,
    /// Random failures and repairs of nodes.
    pub wear: Option<RandomFailures>,
    /// A seat is a key.
    pub seats: u32,
    /// The goods that a seat is drawn as.
    pub sells: Goods,
    /// Seats that are free when people come, from 0.
    pub free: Vec<u32>,
    /// Links between shops, or from a remote person to a shop.
    pub cables: Vec<(Endpoint, Endpoint)>,
    /// Whether the requests between shops are drawn.
    pub asks: bool,
    pub below: &'static Drawing,
    /// Lines under the picture that say what its metaphor represents.
    pub legend: Vec<String>,
    /// The settings that the user can change before a run begins.
    pub knobs: Vec<Knob>,
    /// In order.
    pub beats: Vec<Beat>,
    /// A game version of the scene, with a goal and its own knobs.
    pub play: Option<Rc<Self>>,
    /// Whether it is such a game.
    pub is_play: bool,
    /// The scene's conclusion in one sentence; may be empty.
    pub card: String,
    /// The idea's usual name and a real-life example, as a sentence or two with links; may be empty.
    pub example: String,
    /// The technical terms for its idea.
    pub terms: String,
    /// Background for the curious, by paragraph.
    pub why: Vec<String>,
    /// The section of the book: its name and its URL.
    pub section: (String, String),
    /// The scene that shows the same with real machines; may be empty.
    pub cluster: String,
    /// The label of its last button; may be empty.
    pub next: String,
    /// The scene that follows it. Empty means the next in order, and [`LAB`] means this scene's run in the lab.
    pub next_scene: String,
    /// Further reading, as a sentence with links; may be empty.
    pub after: String,
    /// In the lab: how the second run differs.
    pub beside: Option<Tree>,
    /// In the lab: the names of the two runs.
    pub sides: Vec<String>,
    /// In the lab: a chart of what the beats measure.
    pub curves: Option<Rc<Curves>>,
    /// In the lab: a table of what the beats measure.
    pub table: Option<Rc<Table>>,
    /// In the lab: the meters to show, by their names in [`METERS`].
    pub meters: Vec<String>,
    /// In the lab: whether the map watches the key `x`.
    pub watches: bool,
    /// A suggestion for experimenting with this run in the lab.
    pub task: String,
    /// On the diagram stage: the `[diagram]` table. Only that stage's program reads it ([`crate::diagram::setup`]).
    pub diagram: Option<Tree>,
    /// On the slider stage: the `[slider]` table, which [`crate::slider::setup`] reads.
    pub slider: Option<Tree>,
    /// Every measure that it names, with its beat.
    pub measures: Vec<Measure>,
}

/// An earlier edition of a scene.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edition {
    pub number: u32,
    /// For each of its beats, the index of the matching beat of the current edition.
    pub beats: Vec<usize>,
    /// The same for the stops of its slider. Empty if they haven't changed.
    pub stops: Vec<usize>,
}

pub const METERS: [&str; 3] = ["latency", "consistency", "availability"];

/// The value of `next_scene` that opens the lab.
pub const LAB: &str = "lab";

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Stage {
    /// A drawn scene.
    #[default]
    Theatre,
    /// A guided run in the lab.
    Cluster,
    /// An editable space-time diagram.
    Diagram,
    /// Servers, and plots with a slider.
    Slider,
}

/// The goods in the shops' windows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Goods {
    #[default]
    Seats,
    Shoes,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Person {
    pub name: String,
    /// The shop that they stand at, or call.
    pub at: NodeId,
    /// If they are far from it.
    pub position: Option<Position>,
    /// The seat that they want, from 0; by default the first free one. With sharding, they go to a shop that has it.
    pub wants: Option<u32>,
}

/// A setting that the user can change before a run begins.
#[derive(Clone, Debug, PartialEq)]
pub struct Knob {
    /// The shop, or the part of the latency, that it is drawn at. `None` makes it a button.
    pub at: Option<usize>,
    /// At least two.
    pub options: Vec<Setting>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Setting {
    pub say: String,
    /// The name by which measures refer to it.
    pub name: String,
    /// How the run differs.
    pub change: Option<Tree>,
    /// The actions that are applied before any client acts.
    pub actions: Vec<StepAction>,
    /// Random failures that replace the scene's.
    pub wear: Option<RandomFailures>,
    /// The time between buyers.
    pub later: Span,
    /// The seats that each shop may sell, replacing the beat's.
    pub own: Vec<(NodeId, u32)>,
}

/// One step of a scene: a cue, an action, and a sentence.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Beat {
    /// The name by which measures refer to it.
    pub name: String,
    /// The words that a drawing puts next to its result.
    pub label: String,
    /// The name of a knob's option. If it isn't empty, the beat plays a new run with that option.
    pub option: String,
    /// Nodes and clients that are left out.
    pub without: Vec<String>,
    /// In the lab: the node from whose point of view it is shown.
    pub eyes: Option<NodeId>,
    pub cue: Cue,
    /// The sentence while it waits; if empty, the previous sentence stays. `{coins}` is the number of coins left.
    pub ask: String,
    /// Whether a new run begins.
    pub again: bool,
    /// Whether that run ignores the knobs.
    pub plain: bool,
    /// How that run differs from the scene's.
    pub change: Option<Tree>,
    /// The actions that are applied before the run is shown.
    pub given: Vec<StepAction>,
    /// Whether only a remote client's knowledge is visible.
    pub fog: bool,
    pub act: Act,
    /// Acts that loop in a separate run while the beat waits.
    pub meanwhile: Vec<Act>,
    /// Whether only one of the act's buyers buys, whom the reader picks on the stage.
    pub picks_buyer: bool,
    /// Whether the reader has to try every option before the scene continues.
    pub tries_all: bool,
    /// The places that the reader can drag the second shop to, nearest first. Each plays the act in a new run.
    pub drag: Vec<Setting>,
    /// The rows of seats that the reader puts into other shops. Each click plays the act in a new run.
    pub rows: Vec<RowChange>,
    /// Replaces `ask` once some of those rows are in place.
    pub ask_again: String,
    /// The number that the drawing shows, by one of its [names](Drawing::meters); may be empty.
    pub meter: &'static str,
    /// In the lab: the content of the column beside the map.
    pub column: Option<Column>,
    /// The first caption is shown during the beat, and the last one whose condition holds is shown after it.
    pub say: Vec<Caption>,
    pub place: Place,
    /// Conditions that must hold at its end; the tests check them.
    pub claims: Vec<Condition>,
    /// On the slider stage: where the slider goes, and how its table differs from the previous beat's.
    pub slider: Option<Tree>,
    /// On the diagram stage: how it differs from the scene's `[diagram]` table.
    pub diagram: Option<Tree>,
}

/// A row of seats that goes to another shop. A row is one of the blocks in the run's `partitioning`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RowChange {
    /// From 0.
    pub row: usize,
    /// The shop that gives it up. Without one, the row is copied.
    pub from: Option<NodeId>,
    pub to: NodeId,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub enum Cue {
    /// The end of the previous beat, after enough time to read its sentence.
    #[default]
    Last,
    /// A button.
    Press(String),
    /// A swipe across this cable, which cuts it.
    Cut(Endpoint, Endpoint),
    Bet(Vec<Answer>),
    /// A button, again and again, with the knobs turned in between.
    Turn(String),
    /// A button for each setting of the only knob.
    Try,
    /// A handle that is dragged across the settings of the only knob, and the labels of two buttons that move it.
    Slide([String; 2]),
    /// Coins, each of which turns a knob one further.
    Spend(u32),
    /// Edits of the diagram that make this condition hold.
    Goal(Condition),
}

impl Beat {
    /// Whether it plays a new run whose result belongs to the knobs' settings.
    pub(crate) fn sets_knobs(&self) -> bool {
        self.cue.compares_attempts() || !self.option.is_empty()
    }

    /// Whether it changes the run before anything plays.
    pub(crate) fn has_setup(&self) -> bool {
        self.again || self.change.is_some() || !self.option.is_empty() || !self.given.is_empty()
    }

    /// Whether it has nothing to show after its question, so that the answer leads to the next beat.
    pub(crate) fn is_only_a_question(&self) -> bool {
        let asks =
            matches!(self.cue, Cue::Bet(_)) || matches!(self.cue, Cue::Press(_)) && !self.ask.is_empty();
        asks && self.say.is_empty() && self.act == Act::default()
    }

    /// Whether the reader tests the prediction by meeting its goal. Until then the picture may show the opposite outcome.
    pub(crate) fn tests_bet(&self) -> bool {
        matches!(self.cue, Cue::Goal(_)) && self.ask.contains(BET)
    }

    pub fn reveals_bet(&self) -> bool {
        self.ask.contains(BET) || self.say.iter().any(|caption| caption.text.contains(BET))
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    pub say: String,
    /// The condition under which it is right.
    pub right: Condition,
    /// The sentence that is shown if it was right.
    pub praise: String,
    /// Its flag is drawn next to these people.
    pub on: Vec<ClientId>,
    /// The seat that buyers want then, from 0. It is touched on the stage, and has no button.
    pub seat: Option<u32>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Act {
    /// The actions that are applied immediately.
    pub actions: Vec<StepAction>,
    /// People who look at the first seat that is free as far as their shop knows, and buy it if it still is.
    pub buy: Vec<ClientId>,
    /// The seat that they look at instead.
    pub seat: Option<u32>,
    /// How long each of them comes after the one before.
    pub later: Span,
    /// People who order the first free seat without looking.
    pub order: Vec<ClientId>,
    /// People who ask from far away whether the shop is open.
    pub call: Vec<ClientId>,
    /// The seats that each shop may sell, from 0; by default any.
    pub own: Vec<(NodeId, u32)>,
    /// Ends when this holds.
    pub until: Option<Condition>,
    /// Longest duration.
    pub lasts: Span,
    pub pace: Pace,
}

/// How fast something is shown.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Pace {
    /// Slow enough to follow: the longest flight of a message takes this many seconds.
    Flight(f64),
    /// All of it in this many seconds, as a time-lapse: only what stays is seen.
    Whole(f64),
}

impl Default for Pace {
    fn default() -> Self {
        Self::Flight(1.6)
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Caption {
    /// `None`: always.
    pub when: Option<Condition>,
    /// At most 25 words. `{bet}` is how the bet went.
    pub text: String,
    /// Whether it says that the goal is reached.
    pub goal: bool,
}

impl Caption {
    /// Whether it states a result, and so comes at the end of the beat.
    pub fn is_result(&self) -> bool {
        self.when.is_some() || self.text.contains(BET)
    }
}

impl Cue {
    /// Whether it plays the same beat with different settings, to be compared.
    pub fn compares_attempts(&self) -> bool {
        matches!(self, Self::Turn(_) | Self::Try | Self::Slide(_))
    }
}

impl Scene {
    /// Whether a beat between the last bet and this one has revealed its result.
    pub(crate) fn has_revealed_bet(&self, beat: usize) -> bool {
        let asked = self.beats[..=beat].iter().rposition(|beat| matches!(beat.cue, Cue::Bet(_)));
        self.beats[asked.unwrap_or_default()..beat].iter().any(Beat::reveals_bet)
    }

    /// The knob that has an option of this name, and the option's index.
    pub(crate) fn option(&self, name: &str) -> Option<(usize, usize)> {
        let place =
            |knob: &Knob| knob.options.iter().position(|option| option.name == name && !name.is_empty());
        self.knobs.iter().enumerate().find_map(|(index, knob)| Some((index, place(knob)?)))
    }

    /// The predictions whose result the scene reveals. Picking a seat has no result, and neither has a game.
    pub fn predictions(&self) -> Vec<Prediction<'_>> {
        let mut predictions = Vec::new();
        let mut open = None;
        for beat in self.beats.iter().filter(|_| !self.is_play) {
            if let Cue::Bet(answers) = &beat.cue {
                open = Some((&beat.ask, answers));
            }
            if let Some((question, answers)) = open.take_if(|_| beat.reveals_bet()) {
                let key = match predictions.len() {
                    0 => self.slug.clone(),
                    earlier => format!("{}.{}", self.slug, earlier + 1),
                };
                predictions.push(Prediction { key, question, answers });
            }
        }
        predictions
    }

    /// The texts that may contain links to the glossary and elsewhere.
    pub fn linked(&self) -> impl Iterator<Item = &String> {
        self.why.iter().chain([&self.terms, &self.example, &self.after])
    }

    pub fn is_far(&self) -> bool {
        self.people.iter().any(|person| person.position.is_some())
    }
}

pub struct Prediction<'a> {
    /// The key of the reader's stored answer: the scene's id, followed by `.2`, `.3` and so on after its first prediction.
    pub key: String,
    pub question: &'a str,
    pub answers: &'a [Answer],
}

/// The placeholder for the result of the bet.
pub const BET: &str = "{bet}";

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Place {
    #[default]
    Shops,
    /// In the hall, at the seat that they were promised.
    Hall,
    /// The drawing's summary of the results so far, if it has one.
    Summary,
}

/// Capitalises a name for display: `london` becomes London.
pub use netsplit_texts::capitalised as display_name;
