//! The lab opens the lists of slides, comparisons and local storage in `tests/stored/` with all their contents.

use netsplit_scenario::{Scenario, link};

use super::tab::{STORAGE, Tab};
use super::*;
use crate::state::page::outbox::{Offer, Tone};
use crate::teach::present::list::{Kind, Slide};
use crate::teach::unfinished::Work;

const LINKS: &str = include_str!("../../../../../tests/stored/links.txt");
const ADDRESSES: &str = include_str!("../../../../../tests/stored/addresses.txt");
const LOCAL_STORAGE: &str = include_str!("../../../../../tests/stored/local_storage.tsv");

/// The scenarios of `links.txt` with their names. Another test checks their contents.
struct KnownRuns(Vec<(&'static str, Scenario)>);

impl KnownRuns {
    fn new() -> Self {
        let links = LINKS.lines().filter_map(|line| line.strip_prefix("link ")?.split_once(' '));
        Self(links.map(|(name, code)| (name, link::decode(code).expect(name).scenario)).collect())
    }

    /// The name of the known run that equals this scenario, and the steps that were added to it.
    fn identify<'a>(&self, scenario: &'a Scenario) -> (&'static str, Vec<&'a StepAction>) {
        let compare = |(name, known): &(&'static str, Scenario)| {
            let (shared, added) = scenario.script.split_at_checked(known.script.len())?;
            let is_same = *known == Scenario { script: shared.to_vec(), ..scenario.clone() };
            is_same.then(|| (*name, added.iter().map(|step| &step.action).collect()))
        };
        self.0.iter().find_map(compare).unwrap_or_else(|| panic!("links.txt doesn't have {scenario:?}"))
    }

    fn describe_run(&self, scenario: &Scenario, at: Time) -> String {
        let (name, added) = self.identify(scenario);
        assert!(added.is_empty(), "{name} has gained {added:?}");
        format!("{name} at {} ms", at.as_ms())
    }

    fn describe_slide(&self, slide: &Slide) -> String {
        let run = |code| {
            let shared = link::decode(code).expect(code);
            self.describe_run(&shared.scenario, shared.until)
        };
        let shows = match slide.kind() {
            Kind::Runs | Kind::Three => slide.code.split('!').map(run).collect::<Vec<_>>().join(", "),
            Kind::Scene(id) => format!("scene {id}"),
            Kind::Guided(id) => format!("guided scene {id}"),
        };
        let Slide { title, question, answers, right, suffix, .. } = slide;
        let (view, hidden, speed_ns) =
            (slide.view.name(), slide.hidden.name(), slide.speed.map(|span| span.0));
        format!(
            "{shows} | {title} | {question} | {answers:?} | right {right:?} | view {view} | hidden {hidden} | speed {speed_ns:?} | ?{suffix}"
        )
    }

    /// A line for each slide, or else for each open run.
    fn describe(&self, lab: &Lab) -> Vec<String> {
        if lab.teach.present.list().is_empty() {
            let sessions = lab.workspace.runs.all().map(|run| &run.session);
            sessions.map(|session| self.describe_run(session.scenario(), session.now())).collect()
        } else {
            lab.teach.present.list().iter().map(|slide| self.describe_slide(slide)).collect()
        }
    }
}

/// The lines that follow this one in `addresses.txt`.
fn contents_after(line: &str) -> Vec<&'static str> {
    let rest = ADDRESSES.lines().skip_while(|other| *other != line).skip(1);
    rest.map_while(|other| other.strip_prefix("  ")).collect()
}

fn local_storage() -> impl Iterator<Item = (&'static str, String)> {
    let entries = LOCAL_STORAGE.lines().filter_map(|line| line.split_once('\t'));
    entries.map(|(key, value)| (key, value.replace("\\n", "\n")))
}

fn assert_no_error(lab: &Lab) {
    let errors = lab.workspace.out.notices().iter().filter(|notice| notice.tone == Tone::Bad);
    assert_eq!(errors.map(|notice| notice.text.as_str()).collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn stored_lists_comparisons_and_embeds_keep_their_contents() {
    let known = KnownRuns::new();
    let lines: Vec<_> = ADDRESSES.lines().filter(|line| line.starts_with("address ")).collect();
    assert_eq!(lines.len(), 9);
    for line in lines {
        let (name, address) = line.rsplit_once(' ').expect("a name and an address");
        let mut lab = page(address);
        settle(&mut lab);
        assert_eq!(known.describe(&lab), contents_after(line), "{name}");
        assert_no_error(&lab);
    }
}

#[test]
fn stored_slides_and_unfinished_work_are_restored() {
    let known = KnownRuns::new();
    STORAGE.with_borrow_mut(|storage| storage.extend(local_storage()));
    let crash = StepAction::Do(Action::Crash(NodeId(1)));
    let continues = |tab: &mut Tab, work: Work, runs: &[&str]| {
        tab.does(|lab| lab.continue_work(&work));
        let opened = tab.lab.workspace.runs.all().map(|run| known.identify(run.session.scenario()));
        let (names, added): (Vec<_>, Vec<_>) = opened.unzip();
        assert_eq!((names.as_slice(), &added[0]), (runs, &vec![&crash]));
        assert_no_error(&tab.lab);
    };

    let mut tab = Tab::open("#/lab");
    let list = ADDRESSES.lines().find(|line| line.starts_with("address list-4 ")).expect("it is there");
    assert_eq!(known.describe(&tab.lab), contents_after(list));
    assert!(tab.lab.workspace.out.notices().iter().any(|notice| notice.offer == Some(Offer::ContinueRun)));
    let runs: Vec<_> = tab.lab.teach.unfinished.runs().into_iter().cloned().collect();
    let [comparison, run] = runs.try_into().expect("two entries");
    assert_eq!(run.summary, "Failover (3 steps)");
    continues(&mut tab, run, &["revision-1"]);
    continues(&mut tab, comparison, &["revision-9", "revision-17"]);

    let mut teacher = Tab::open("#/open/assignment");
    let draft = teacher.lab.teach.unfinished.offer().expect("a draft is offered").clone();
    continues(&mut teacher, draft, &["revision-11"]);
    let assignment = teacher.lab.assignment().expect("it is open").clone();
    assert_eq!((assignment.terms.words.as_str(), assignment.terms.goals.len()), ("Survive a crash.", 3));

    // The students' link is the draft's address without its run.
    let (_, unfinished) =
        local_storage().find(|(key, _)| *key == "netsplit.unfinished").expect("it is there");
    let address = unfinished.split(' ').find(|word| word.starts_with("#/task/")).expect("it is there");
    let mut student = Tab::open(address.rsplit_once('/').expect("it has a run").0);
    assert!(student.lab.teach.unfinished.offer().is_none() && student.lab.teach.unfinished.asks_name());
    student.enter_name("Ana Kovač");
    let attempt = student.lab.teach.unfinished.offer().expect("an attempt is offered").clone();
    continues(&mut student, attempt, &["revision-11"]);
    let typed = student.lab.teach.assignments.draft();
    assert_eq!(
        (typed.name.as_str(), typed.explanation.as_str()),
        ("Ana Kovač", "Two of three,\n100% of the time.")
    );
    assert_eq!(student.lab.assignment(), Some(&assignment));
}
