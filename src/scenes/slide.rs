//! A run in a list for a class, and the list as it is stored and shared.
//!
//! Runs are joined by `,` and their fields by `~`: link, title and question. That is all of form 1. Form 2 goes on with its
//! number, the view, the number of the right answer, and the answers. Words are percent-encoded (RFC 3986), so that the list can
//! end an address.

use netsplit_scenario::link::percent_encoded;

/// As many as a hand shows at a glance.
pub const ANSWERS: usize = 3;
/// The most characters of a title, a question or an answer.
pub const WORDS: usize = 200;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Slide {
    /// The payload of its link. A comparison has two, joined by `!`.
    pub code: String,
    pub title: String,
    pub question: String,
    /// Empty ones aren't shown.
    pub answers: [String; ANSWERS],
    /// Its place among the answers.
    pub right: Option<usize>,
    pub view: View,
}

/// What the wall shows of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum View {
    #[default]
    Cluster,
    Logs,
    Keys,
}

impl View {
    pub const ALL: [Self; 3] = [Self::Cluster, Self::Logs, Self::Keys];

    pub fn name(self) -> &'static str {
        ["cluster", "logs", "keys"][self as usize]
    }

    pub fn find(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|view| view.name() == name)
    }
}

impl Slide {
    pub fn has_bet(&self) -> bool {
        self.answers.iter().any(|answer| !answer.is_empty())
    }
}

/// Each run in the oldest form that holds it.
pub fn write(list: &[Slide]) -> String {
    let one = |slide: &Slide| {
        let mut fields =
            vec![slide.code.clone(), percent_encoded(&slide.title), percent_encoded(&slide.question)];
        if slide.has_bet() || slide.view != View::Cluster {
            let right = slide.right.map_or(0, |place| place + 1);
            fields.push(format!("2~{}~{right}", slide.view.name()));
            fields.extend(slide.answers.iter().map(|answer| percent_encoded(answer)));
        }
        fields.join("~")
    };
    list.iter().map(one).collect::<Vec<_>>().join(",")
}
