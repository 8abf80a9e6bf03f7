//! Parses and prints routes: the part of the URL after `#`.

use netsplit_gradebook::assignment::{EXERCISE, PUZZLE};
use netsplit_gradebook::level;
use netsplit_scenario::link::percent_decoded;

use super::host::Host;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Route {
    #[default]
    Lab,
    /// The lab with the run of a link, still encoded.
    Run(String),
    /// The lab with two runs side by side, and the assignment that they are in, all still encoded.
    Compare(String, String, Option<String>),
    /// The run of a link, embedded in another page.
    Embed(String, Embedded),
    /// A list of slides, still encoded, and the index of the slide to show.
    Present(String, usize, Audience),
    /// An assignment and the student's run, both still encoded. Without a run, the assignment's own run is opened.
    /// The code of a level is [`level::PREFIX`] and its id.
    Assignment(String, Option<String>),
    /// A new assignment, made from the level with this id. The assignment's own address replaces it.
    Homework(String),
    /// A lab example, by its id. The run's own address replaces it.
    Example(String),
    /// An experiment, by its id. The run's own address replaces it.
    Experiment(String),
    /// A tool, opened on the lab's run. The run's own address replaces it.
    Open(Tool),
    Evidence,
    History,
    /// A guided scene of a chapter. Without a slug, the first one.
    Chapter {
        number: u8,
        slug: Option<String>,
    },
}

/// Whether a presentation is shown to a class or opened by one student.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Audience {
    /// A lecturer, in front of a class.
    #[default]
    Class,
    /// A student, on their own device. Each slide opens at its question.
    Student,
}

/// How an embedded run is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Embedded {
    #[default]
    Map,
    /// The map, and the meters with their charts.
    Meters,
    /// The space-time diagram in place of the map.
    Diagram,
}

/// The tools that other pages link to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tool {
    Lessons,
    Assignment,
    Puzzle,
    Exercise,
    Grading,
    FindFailure,
    AllModes,
}

impl Tool {
    const ALL: [Self; 7] = [
        Self::Lessons,
        Self::Assignment,
        Self::Puzzle,
        Self::Exercise,
        Self::Grading,
        Self::FindFailure,
        Self::AllModes,
    ];

    fn name(self) -> &'static str {
        ["lessons", "assignment", "puzzle", "exercise", "grading", "find-failure", "all-modes"][self as usize]
    }
}

/// Whether a text begins like a run's code, with a version and a full stop.
fn is_code(text: &str) -> bool {
    text.split_once('.').is_some_and(|(version, _)| version.parse::<u8>().is_ok())
}

impl Route {
    /// Like [`Self::read`], but an unknown route is the lab.
    pub fn parse(hash: &str) -> Self {
        Self::read(hash).unwrap_or_default()
    }

    /// Returns `None` if the fragment is none of the lab's addresses.
    pub(crate) fn read(hash: &str) -> Option<Self> {
        let path = hash.trim_start_matches('#').trim_start_matches('/');
        // A shared run may end with a suffix. Other routes can have a question mark in a caption.
        let is_run = is_code(path)
            || ["lab?", "lab/", "embed/", "compare/"].iter().any(|start| path.starts_with(start));
        let path = path.split_once('?').filter(|_| is_run).map_or(path, |(route, _)| route);
        let mut parts = path.split('/').filter(|part| !part.is_empty());
        Some(match (parts.next(), parts.next(), parts.next()) {
            (None | Some("lab" | "shops"), None, _) => Self::Lab,
            (Some(code), None, _) if is_code(code) => Self::Run(code.to_owned()),
            (Some("lab"), Some(code), _) => Self::Run(code.to_owned()),
            (Some("compare"), Some(a), Some(b)) => {
                Self::Compare(a.to_owned(), b.to_owned(), parts.next().map(str::to_owned))
            }
            (Some("embed"), Some("clients"), Some(code)) => Self::Embed(code.to_owned(), Embedded::Meters),
            (Some("embed"), Some("diagram"), Some(code)) => Self::Embed(code.to_owned(), Embedded::Diagram),
            (Some("embed"), Some(code), _) => Self::Embed(code.to_owned(), Embedded::Map),
            (Some(name @ ("present" | "ask")), Some(list), number) => {
                let number = number.and_then(|number| number.parse().ok()).unwrap_or(1_usize);
                let audience = if name == "ask" { Audience::Student } else { Audience::Class };
                Self::Present(list.to_owned(), number.saturating_sub(1), audience)
            }
            (Some("task"), Some(assignment), run) => {
                Self::Assignment(assignment.to_owned(), run.map(str::to_owned))
            }
            (Some("challenge"), id, run) => Self::Assignment(
                format!("{}{}", level::PREFIX, id.unwrap_or_default()),
                run.map(str::to_owned),
            ),
            (Some("open"), Some("homework"), Some(id)) => Self::Homework(id.to_owned()),
            (Some("example"), id, _) => Self::Example(id.unwrap_or_default().to_owned()),
            (Some("experiment"), id, _) => Self::Experiment(id.unwrap_or_default().to_owned()),
            (Some("open"), Some(name), _) => {
                Tool::ALL.into_iter().find(|tool| tool.name() == name).map(Self::Open)?
            }
            (Some("evidence"), ..) => Self::Evidence,
            (Some("history"), ..) => Self::History,
            (Some("chapter"), Some(number), slug) => {
                Self::Chapter { number: number.parse().ok()?, slug: slug.map(str::to_owned) }
            }
            // Some mail and chat programs percent-encode slashes.
            (Some(coded), ..) if coded.starts_with("%2F") || coded.starts_with("%2f") => {
                return Self::read(&path.replace("%2F", "/").replace("%2f", "/"));
            }
            _ => return None,
        })
    }

    pub fn print(&self) -> String {
        match self {
            Self::Lab => "#/lab".to_owned(),
            Self::Run(code) => format!("#/lab/{code}"),
            Self::Compare(a, b, None) => format!("#/compare/{a}/{b}"),
            Self::Compare(a, b, Some(assignment)) => format!("#/compare/{a}/{b}/{assignment}"),
            Self::Embed(code, Embedded::Map) => format!("#/embed/{code}"),
            Self::Embed(code, Embedded::Meters) => format!("#/embed/clients/{code}"),
            Self::Embed(code, Embedded::Diagram) => format!("#/embed/diagram/{code}"),
            Self::Present(list, index, audience) => {
                let name = if *audience == Audience::Student { "ask" } else { "present" };
                let number = if *index == 0 { String::new() } else { format!("/{}", index + 1) };
                format!("#/{name}/{list}{number}")
            }
            Self::Assignment(code, run) => {
                let (name, code) =
                    code.strip_prefix(level::PREFIX).map_or(("task", code.as_str()), |id| ("challenge", id));
                run.as_ref()
                    .map_or_else(|| format!("#/{name}/{code}"), |run| format!("#/{name}/{code}/{run}"))
            }
            Self::Homework(id) => format!("#/open/homework/{id}"),
            Self::Example(id) => format!("#/example/{id}"),
            Self::Experiment(id) => format!("#/experiment/{id}"),
            Self::Open(tool) => format!("#/open/{}", tool.name()),
            Self::Evidence => "#/evidence".to_owned(),
            Self::History => "#/history".to_owned(),
            Self::Chapter { number, slug: None } => format!("#/chapter/{number}"),
            Self::Chapter { number, slug: Some(slug) } => format!("#/chapter/{number}/{slug}"),
        }
    }

    /// Whether “Lab” in the site's header returns to this page's run. A level's design is offered by that level instead, so
    /// that a reader of the course still gets the lab's introduction, or their own run.
    pub fn is_resumable(&self) -> bool {
        matches!(Host::of(self), Host::Lab)
            && !matches!(self, Self::Assignment(code, _) if code.starts_with(level::PREFIX))
    }

    /// Whether this is an assignment that has a puzzle or an exercise in place of the lab's map.
    pub fn is_task_page(&self) -> bool {
        let has_no_cluster = |code: &str| {
            percent_decoded(code)
                .split_once('!')
                .is_some_and(|(_, start)| start.starts_with(PUZZLE) || start.starts_with(EXERCISE))
        };
        matches!(self, Self::Assignment(code, _) if has_no_cluster(code))
    }

    /// Whether this is the link of a run or a comparison, which can have a suffix.
    pub(crate) fn is_link(&self) -> bool {
        matches!(self, Self::Run(_) | Self::Compare(..) | Self::Embed(..))
    }

    pub fn is_evidence(&self) -> bool {
        matches!(self, Self::Evidence)
    }

    pub fn is_history(&self) -> bool {
        matches!(self, Self::History)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_survive_a_round_trip() {
        let routes = [
            Route::Lab,
            Route::Run("1.abc-_".to_owned()),
            Route::Compare("1.abc-_".to_owned(), "1.def".to_owned(), None),
            Route::Compare("1.abc".to_owned(), "1.def".to_owned(), Some("2.terms!1.abc".to_owned())),
            Route::Embed("1.abc-_".to_owned(), Embedded::Map),
            Route::Embed("3.abc-_".to_owned(), Embedded::Meters),
            Route::Embed("3.abc-_".to_owned(), Embedded::Diagram),
            Route::Present("1.abc~Two words~1.de".to_owned(), 0, Audience::Class),
            Route::Present("1.abc~A~B,1.de~C~D".to_owned(), 1, Audience::Student),
            Route::Example("two-shops".to_owned()),
            Route::Experiment("nines".to_owned()),
            Route::Assignment("level.shop".to_owned(), Some("3.abc".to_owned())),
            Route::Homework("shop".to_owned()),
            Route::Evidence,
            Route::History,
            Route::Chapter { number: 1, slug: None },
            Route::Chapter { number: 1, slug: Some("time-to-visible".to_owned()) },
        ];
        for route in routes.into_iter().chain(Tool::ALL.map(Route::Open)) {
            assert_eq!(Route::parse(&route.print()), route);
        }
    }

    #[test]
    fn a_link_with_coded_slashes_is_still_a_run() {
        let Route::Run(code) = Route::parse("#%2Flab%2f1.abc") else { panic!("it is a run") };
        let problems = netsplit_scenario::link::decode(&code).expect_err("it is none of ours");
        assert_eq!(problems[0].message, "this link is incomplete");
    }

    #[test]
    fn nonsense_opens_the_lab() {
        for hash in [
            "",
            "#",
            "#/",
            "#/nowhere",
            "#/open/nothing",
            "#/compare",
            "#/compare/1.abc",
            "#/chapter/x",
            "lab",
            "#lab",
        ] {
            assert_eq!(Route::parse(hash), Route::Lab, "{hash}");
        }
    }
}
