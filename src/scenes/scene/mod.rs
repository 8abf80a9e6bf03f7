//! A scene as data: what stands in its file.

pub mod read;
pub(crate) mod validate;

use std::rc::Rc;

use netsplit_scenario::claims::condition::{Condition, Measure};
use netsplit_scenario::format::tree::Tree;
use netsplit_scenario::model::StepAction;
use netsplit_scenario::model::names::Names;
use netsplit_sim::fault_plan::wear::Wear;
use netsplit_sim::ids::{ClientId, Endpoint, NodeId};
use netsplit_sim::setup::Position;
use netsplit_sim::time::Span;

use crate::cluster::curves::Curves;

/// One idea, played in a minute or two.
#[derive(Clone, Debug, PartialEq)]
pub struct Scene {
    pub stage: Stage,
    /// Its name in addresses, such as `news`.
    pub slug: String,
    /// The number that its file's name begins with.
    pub order: u32,
    /// Its question in a few words.
    pub title: String,
    /// The run that it begins with; beats merge changes into it.
    pub run: Tree,
    /// Of shops and people.
    pub names: Names,
    /// By [`ClientId`].
    pub people: Vec<Person>,
    /// Machines that break down by themselves, and are repaired.
    pub wear: Option<Wear>,
    /// A seat is a key.
    pub seats: u32,
    /// What a seat is drawn as.
    pub sells: Goods,
    /// Seats that are free when people come, from 0.
    pub free: Vec<u32>,
    /// Between shops, or from somebody far away to a shop.
    pub cables: Vec<(Endpoint, Endpoint)>,
    /// Whether the questions between shops are drawn.
    pub asks: bool,
    pub below: Drawing,
    /// What can be turned before a run begins.
    pub knobs: Vec<Knob>,
    /// In order.
    pub beats: Vec<Beat>,
    /// The same stage as a game, with a goal and its own knobs.
    pub play: Option<Rc<Self>>,
    /// Whether it is such a game.
    pub is_play: bool,
    /// The sentence to take away; may be empty.
    pub card: String,
    /// The field's words for it.
    pub terms: String,
    /// Background for the curious, by paragraph.
    pub why: Vec<String>,
    /// The section of the book: its name and its address.
    pub section: (String, String),
    /// The scene that shows the same with real machines; may be empty.
    pub cluster: String,
    /// The button that leads on.
    pub next: String,
    /// Where it leads; empty: to the next in order; [`LAB`]: to its run in the lab.
    pub next_scene: String,
    /// Other ways on from its end, as a sentence with links; may be empty.
    pub after: String,
    /// In the lab: how the second run differs.
    pub beside: Option<Tree>,
    /// In the lab: what the two runs are called.
    pub sides: Vec<String>,
    /// In the lab: a chart of what the beats measure.
    pub curves: Option<Curves>,
    /// What to try with this run in the lab.
    pub task: String,
    /// Every measure that it names, with its beat.
    pub measures: Vec<Measure>,
}

/// Instead of a scene that leads on.
pub const LAB: &str = "lab";

/// Of the book's first chapter.
pub const SECTIONS: [&str; 7] = [
    "Distributed systems at a high level",
    "Scalability",
    "Performance (and latency)",
    "Availability (and fault tolerance)",
    "What prevents us from achieving good things?",
    "Abstractions and models",
    "Design techniques: partition and replicate",
];

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Stage {
    /// Drawn, on the front page.
    #[default]
    Theatre,
    /// In the lab.
    Cluster,
}

/// What the shops have in their windows.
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
    /// The seat that they want, from 0; by default the first that is free. Where the data is split, they go to a shop that has it.
    pub wants: Option<u32>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Drawing {
    /// Shops and people have all of the stage.
    #[default]
    Nothing,
    /// When each shop showed a sale, on a ruler.
    Ruler,
    /// How each setting of the knobs went, side by side.
    Ways,
    /// What one answer's time was spent on.
    Parts,
    /// How long each answer took, on a ruler.
    Waits,
    /// When each machine ran, and when somebody was served; without shops.
    Strips,
    /// The days of a year on which somebody was served; without shops.
    Year,
    /// A month of nights, for each beat that let one pass, on which somebody was called; there are no shops then.
    Nights,
    /// A till and the line before it, for each setting that was tried; there are no shops then.
    Till,
    /// A bus that waits until enough people have come, for each setting that was tried; there are no shops then.
    Bus,
    /// A shop with its machines and, if one steps back, the street before it; there are no other shops then.
    Street,
    /// Helpers round their tables, who tell each other of every present, for each beat; there are no shops then.
    Table,
    /// A band that begins to play when everybody is there, and its evenings; there are no shops then.
    Band,
    /// An evening in the hall, with a seat for the reader; there are no shops then.
    Evening,
    /// The houses in which copies lie, and what a fire leaves, for each setting that was tried; there are no shops then.
    Houses,
    /// Shops that share out the seats, and the people who carry some from one to another, for each beat.
    Moving,
    /// What each shop has counted, and its guests, who sit if there is a chair for them; there are no other shops then.
    Slates,
    /// Two shops with the rows that each has, and between them who wants a seat in which row.
    Lightning,
    /// The hall in pieces, one for each shop: along its rows, and across them.
    Pieces,
    /// Shops on a map, and how long the ways are on which people look and buy.
    Copy,
    /// A photo of a shop's window, and how often it misled somebody, for each setting that was tried.
    Photo,
    /// A curtain, and the answers that come from behind it, for each beat; there are no shops then but those behind it.
    Curtain,
    /// Four trades on a street, and then what came of each beat that let a night pass for the theatre; there are no other shops then.
    Promises,
    /// Machines with their seats, and somebody who counts them all; there are no shops then.
    Seats,
    /// Machines as houses, and somebody who brings tickets to the people in them, for each beat; there are no shops then.
    Town,
}

impl Drawing {
    /// Whether it is about people who come by themselves.
    #[must_use]
    pub fn is_crowd(self) -> bool {
        matches!(self, Self::Till | Self::Bus | Self::Table | Self::Band | Self::Seats | Self::Town)
    }

    /// Whether what each beat showed stays, to be compared.
    #[must_use]
    pub fn compares_beats(self) -> bool {
        self.is_crowd()
            || matches!(self, Self::Nights | Self::Moving | Self::Pieces | Self::Curtain | Self::Promises)
    }

    /// Whether it takes all of the stage, so that there are no shops.
    #[must_use]
    pub fn is_full_size(self) -> bool {
        matches!(
            self,
            Self::Strips
                | Self::Year
                | Self::Street
                | Self::Houses
                | Self::Evening
                | Self::Slates
                | Self::Lightning
                | Self::Copy
                | Self::Photo
        ) || self.compares_beats()
    }

    /// Whether it shows what people who ask by themselves are told.
    #[must_use]
    pub fn shows_answers(self) -> bool {
        matches!(self, Self::Photo | Self::Curtain)
    }
}

/// Something that can be turned before a run begins.
#[derive(Clone, Debug, PartialEq)]
pub struct Knob {
    /// The shop, or the part of an answer, that it is at. `None`: it is a button.
    pub at: Option<usize>,
    /// At least two.
    pub options: Vec<Setting>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Setting {
    pub say: String,
    /// What measures call it.
    pub name: String,
    /// How the run differs.
    pub change: Option<Tree>,
    /// What is done to the run before anybody acts.
    pub actions: Vec<StepAction>,
    /// How machines break down, if not as in the scene.
    pub wear: Option<Wear>,
    /// How long buyers come after each other.
    pub later: Span,
    /// The seats that each shop may sell, if not as the beat says.
    pub own: Vec<(NodeId, u32)>,
}

/// Something that happens, and one sentence.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Beat {
    /// What measures call it.
    pub name: String,
    /// Nodes and clients that are left out.
    pub without: Vec<String>,
    /// In the lab: the node through whose eyes it is seen.
    pub eyes: Option<NodeId>,
    pub cue: Cue,
    /// What is said while it waits; empty: the last sentence stays. `{coins}` is how many are left.
    pub ask: String,
    /// Whether a new run begins.
    pub again: bool,
    /// Whether the knobs mean nothing in that run.
    pub plain: bool,
    /// How that run differs from the scene's.
    pub change: Option<Tree>,
    /// What has been done to it before anybody looks.
    pub given: Vec<StepAction>,
    /// Whether only what somebody far away knows is visible.
    pub fog: bool,
    pub act: Act,
    /// Shown again and again while it waits, as a run of its own.
    pub meanwhile: Vec<Act>,
    /// The first while it happens, the last true one after it.
    pub say: Vec<Caption>,
    pub place: Place,
    /// What must be true at its end; the tests check it.
    pub claims: Vec<Condition>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub enum Cue {
    /// The end of the beat before, once its sentence can have been read.
    #[default]
    Last,
    /// A button.
    Press(String),
    /// A hand that crosses this cable, which is cut then.
    Cut(Endpoint, Endpoint),
    Bet(Vec<Answer>),
    /// A button, again and again, with the knobs turned in between.
    Turn(String),
    /// A button for each setting of the only knob.
    Try,
    /// Coins, each of which turns a knob one further.
    Spend(u32),
}

impl Beat {
    pub fn reveals_bet(&self) -> bool {
        self.say.iter().any(|saying| saying.text.contains(BET))
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    pub say: String,
    /// What makes it right.
    pub right: Condition,
    /// What is said if it was right.
    pub praise: String,
    /// Its flag stands beside these people.
    pub on: Vec<ClientId>,
    /// The seat that buyers want then, from 0. It is touched on the stage, and has no button.
    pub seat: Option<u32>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Act {
    /// What is done to the run at once.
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
    /// Whether it tells a result, and so comes at the end of the beat.
    pub fn is_result(&self) -> bool {
        self.when.is_some() || self.text.contains(BET)
    }
}

impl Cue {
    /// Whether it plays the same beat with different settings, to be compared.
    pub fn compares_attempts(&self) -> bool {
        matches!(self, Self::Turn(_) | Self::Try)
    }
}

impl Scene {
    pub fn has_known_section(&self) -> bool {
        SECTIONS.contains(&self.section.0.as_str())
    }

    /// Whether a beat between the last bet and this one has told how it went.
    pub(crate) fn has_told_bet(&self, beat: usize) -> bool {
        let since = self.beats[..beat].iter().rev().take_while(|beat| !matches!(beat.cue, Cue::Bet(_)));
        since.into_iter().any(Beat::reveals_bet)
    }

    /// The texts that may lead to the index and elsewhere.
    pub(crate) fn linked(&self) -> impl Iterator<Item = &String> {
        self.why.iter().chain([&self.terms, &self.after])
    }

    pub fn is_far(&self) -> bool {
        self.people.iter().any(|person| person.position.is_some())
    }
}

/// How the bet went.
pub const BET: &str = "{bet}";

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Place {
    #[default]
    Shops,
    /// In the hall, at the seat that they were promised.
    Hall,
    /// In their seats, looking at the reader: one is left.
    Left,
    /// Beside the reader, who has taken it.
    Taken,
}

/// Capitalises a name for display: `london` becomes London.
pub fn display_name(name: &str) -> String {
    let mut letters = name.chars();
    letters.next().map(|first| first.to_uppercase().chain(letters).collect()).unwrap_or_default()
}
