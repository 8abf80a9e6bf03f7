//! A slide of a presenter's list, and the format in which lists are stored and shared.
//!
//! Slides are joined by `,` and their fields by `~`. Version 1 has the code, the title and the question. Version 2
//! continues with the version number, the view, the number of the right answer, and the answers. Version 3 adds the
//! hidden part and the speed, and allows codes other than one or two runs. Version 4 adds the link's suffix. Texts
//! are percent-encoded (RFC 3986), so that a list can be part of a URL.

use netsplit_scenario::link::{self, SharedRun, percent_encoded};
use netsplit_sim::time::{Span, Time};

use crate::terms::See;

/// The most answers of a question. A class votes by holding up fingers.
pub const ANSWERS: usize = 3;
/// The most characters of a title, a question or an answer.
pub const WORDS: usize = 200;
/// Begins the code of a scene that plays on its own page.
pub const SCENE: &str = "scene.";
const GUIDED: &str = "guided.";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Slide {
    /// The payloads of up to three links, joined by `!`; or `scene.` or `guided.` and a name.
    pub code: String,
    /// The link's view, such as `request=41&show=ring`.
    pub suffix: String,
    pub title: String,
    pub question: String,
    /// Empty ones aren't shown.
    pub answers: [String; ANSWERS],
    /// The index of the right answer.
    pub right: Option<usize>,
    pub view: View,
    pub hidden: Hidden,
    /// How much of the run passes in a second. If it is missing, the projector view chooses.
    pub speed: Option<Span>,
}

/// The kind of content that a code refers to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Kind<'a> {
    /// One run, or two in a comparison.
    #[default]
    Runs,
    /// Three clusters in a table.
    Three,
    Scene(&'a str),
    Guided(&'a str),
}

/// The projector's view of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum View {
    #[default]
    Cluster,
    Logs,
    Keys,
    Votes,
    Diagram,
    Meters,
    /// The diagram, with a timestamp at each event.
    Lamport,
    Vectors,
}

/// The part that the class doesn't see until the reveal.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Hidden {
    #[default]
    Outcome,
    Run,
    Nothing,
}

impl View {
    pub const ALL: [Self; 8] = [
        Self::Cluster,
        Self::Logs,
        Self::Keys,
        Self::Votes,
        Self::Diagram,
        Self::Meters,
        Self::Lamport,
        Self::Vectors,
    ];

    pub fn name(self) -> &'static str {
        ["cluster", "logs", "keys", "votes", "diagram", "meters", "lamport", "vectors"][self as usize]
    }

    pub fn find(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|view| view.name() == name)
    }
}

impl Hidden {
    pub const ALL: [Self; 3] = [Self::Outcome, Self::Run, Self::Nothing];

    pub fn name(self) -> &'static str {
        ["outcome", "run", "nothing"][self as usize]
    }

    pub fn find(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|hidden| hidden.name() == name)
    }
}

impl Slide {
    /// For the code or the address of a scene or a guided run.
    pub fn of_scene(address: &str, title: String) -> Option<Self> {
        // `theatre.html` forwards the id `book-1-latency` to `book/1/latency/`, and `book-1-latency-deeper` to its “Go deeper” part.
        let part = if address.trim().ends_with("#deeper") { "-deeper" } else { "" };
        let page = address.split(['?', '#']).next().and_then(|path| path.rsplit_once("book/"));
        let page = page.map(|(_, card)| card.trim().trim_end_matches("index.html").trim_end_matches('/'));
        let page =
            page.and_then(|card| card.split_once('/')).filter(|(chapter, _)| chapter.parse::<u32>().is_ok());
        let page = page.map(|(chapter, card)| {
            format!("{SCENE}book-{chapter}-{}{part}", card.replace("/deeper", "-deeper"))
        });
        let address = page.as_deref().unwrap_or(address);
        let code = [(SCENE, "#/scene/"), (GUIDED, "#/chapter/1/")].into_iter().find_map(|(kind, path)| {
            let name = address.strip_prefix(kind).or(address.split_once(path).map(|(_, name)| name))?.trim();
            let is_name =
                name.bytes().all(|letter| letter.is_ascii_alphanumeric() || b"-_".contains(&letter));
            (is_name && !name.is_empty()).then(|| format!("{kind}{name}"))
        })?;
        Some(Self { code, title, ..Self::default() })
    }

    /// The slide for a link in the glossary or in a lesson. A run plays from its start to the linked moment, which
    /// becomes a bookmark.
    pub fn of_place(see: &See) -> Option<Self> {
        Self::of_scene(&see.address, see.say.clone()).or_else(|| {
            let scenario = link::decode(&see.address).ok()?.scenario;
            let title = scenario.title.clone();
            let code = link::encode(&SharedRun { scenario, until: Time::ZERO, hash: None }).ok()?;
            Some(Self { code, title, hidden: Hidden::Nothing, ..Self::default() })
        })
    }

    pub fn kind(&self) -> Kind<'_> {
        let runs = if self.code.split('!').count() > 2 { Kind::Three } else { Kind::Runs };
        let scene = self.code.strip_prefix(SCENE).map(Kind::Scene);
        scene.or(self.code.strip_prefix(GUIDED).map(Kind::Guided)).unwrap_or(runs)
    }

    pub fn has_bet(&self) -> bool {
        self.answers.iter().any(|answer| !answer.is_empty())
    }
}

/// Writes each slide in the oldest version that can hold it.
pub fn write(list: &[Slide]) -> String {
    let one = |slide: &Slide| {
        let mut fields =
            vec![slide.code.clone(), percent_encoded(&slide.title), percent_encoded(&slide.question)];
        let is_4 = !slide.suffix.is_empty();
        let is_3 = is_4
            || slide.kind() != Kind::Runs
            || slide.view == View::Votes
            || slide.hidden != Hidden::Outcome
            || slide.speed.is_some();
        if is_3 || slide.has_bet() || slide.view != View::Cluster {
            let right = slide.right.map_or(0, |place| place + 1);
            let version = 2 + u8::from(is_3) + u8::from(is_4);
            fields.push(format!("{version}~{}~{right}", slide.view.name()));
            fields.extend(slide.answers.iter().map(|answer| percent_encoded(answer)));
        }
        if is_3 {
            fields.push(format!("{}~{}", slide.hidden.name(), slide.speed.map_or(0, |speed| speed.0)));
        }
        if is_4 {
            fields.push(percent_encoded(&slide.suffix));
        }
        fields.join("~")
    };
    list.iter().map(one).collect::<Vec<_>>().join(",")
}
