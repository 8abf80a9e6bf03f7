//! Renders the whole page to HTML natively. Tests that need a browser are in `tests/browser`.

pub(crate) mod driver;
mod exits;
mod hooks;
mod tabs;

use std::collections::BTreeMap;
use std::path::PathBuf;

use netsplit_content::Press;
use netsplit_content::scene::{Stage, pack};
use netsplit_lab::inspect::views::selected_write;
use netsplit_lab::shell::To;
use netsplit_lab::state::geometry::Size;
use netsplit_lab::state::page::job_queue::JobQueue;
use netsplit_lab::state::page::outbox::Tone;
use netsplit_lab::state::page::panels::Panel;
use netsplit_lab::state::run::selection::Target;
use netsplit_lab::state::worker::{Task, Worker};
use netsplit_lab::state::workspace::locks::Lock;
use netsplit_lab::{Effect, Lab, Preferences, Side, compare::side_by_side, state::examples, state::playback};
use netsplit_scenario::format::text;
use netsplit_scenario::link;
use netsplit_sim::ids::{ClientId, Endpoint, NodeId};
use netsplit_sim::time::Time;
use yew::LocalServerRenderer;
use yew::prelude::*;

use crate::check::history_check::HistoryView;
use crate::check::validation::evidence::EvidenceView;
use crate::compare::side_by_side::CompareBar;
use crate::map::host::MapHost;
use crate::map::menu::MenuView;
use crate::shell::caption::Caption;
use crate::shell::dialogs::{Help, Notices};
use crate::shell::header::Header;
use crate::shell::panels::{PANELS, SideColumn};
use crate::shell::tabs::{TABS, Tabs};
use crate::shell::tests::driver::Driver;
use crate::state::playback::time_bar::TimeBar;
use crate::state::widgets::handle::Handle;
use crate::teach::guided::Strip;
use crate::teach::present::PresentView;
use crate::teach::share::{LockedLine, ShareCard};

pub(crate) fn fresh() -> Lab {
    page("#/lab")
}

pub(crate) fn open_text(scenario: &str) -> Lab {
    let scenario = text::parse(scenario).expect("a scenario");
    let shared = link::SharedRun { scenario, until: Time::ZERO, hash: None };
    let mut lab = page(&format!("#/lab/{}", link::encode(&shared).expect("it is short")));
    lab.choose_speed(15);
    lab
}

pub(crate) fn page(hash: &str) -> Lab {
    let preferences =
        Preferences { reduced_motion: true, all_controls: true, cores: 3, ..Default::default() };
    let mut lab = Lab::new("https://netsplit.example/", hash, &preferences);
    if hash == "#/lab" {
        // The tests count frames, so they set their own speed: 20 ms a second.
        lab.workspace.clock.choose_speed(10);
    }
    lab.resize(Size { width: 608.0, height: 540.0 });
    lab
}

pub(crate) fn lab_at(ms: u64) -> Lab {
    let mut lab = fresh();
    lab.apply(|lab| playback::scrub_anywhere(&mut lab.workspace, Side::A, Time(ms * 1_000_000)));
    settle(&mut lab);
    lab
}

pub(crate) fn settle(lab: &mut Lab) {
    while lab.clock().rebuilding {
        lab.tick(20.0, &mut || true);
    }
}

/// Each frame lasts 20 ms.
pub(crate) fn play(lab: &mut Lab, frames: u32) {
    lab.toggle_play();
    for _ in 0..frames {
        lab.tick(20.0, &mut || true);
    }
    lab.toggle_play();
}

/// Fake workers that run their tasks synchronously.
#[derive(Default)]
pub(crate) struct TestWorkers {
    benches: BTreeMap<JobQueue, Worker>,
    pub(crate) tasks: Vec<Task>,
    /// The name and content of each saved file.
    pub(crate) saved: Vec<(String, String)>,
}

impl TestWorkers {
    pub(crate) fn take(&mut self, effects: Vec<Effect>) {
        for effect in effects {
            match effect {
                Effect::Work(queue, task) => {
                    self.tasks.push(task.clone());
                    self.benches.entry(queue).or_default().begin(task);
                }
                Effect::Stop(queue) => {
                    self.benches.remove(&queue);
                }
                Effect::Save { name, text } => self.saved.push((name, text)),
                _ => {}
            }
        }
    }

    /// Each busy worker does one slice. Returns whether any was busy.
    pub(crate) fn slice(&mut self, lab: &mut Lab) -> bool {
        let busy: Vec<JobQueue> =
            self.benches.iter().filter(|(_, worker)| worker.is_busy()).map(|(queue, _)| *queue).collect();
        for queue in &busy {
            let reports = self.benches.get_mut(queue).map(Worker::work).unwrap_or_default();
            for report in reports {
                let hear = |lab: &mut Lab, _| lab.on_report(*queue, report.clone());
                let effects = lab.dispatch(To::A, &hear);
                self.take(effects);
            }
        }
        !busy.is_empty()
    }

    pub(crate) fn all(&mut self, lab: &mut Lab) {
        while self.slice(lab) {}
    }
}

#[derive(Properties, PartialEq)]
struct PictureProps {
    handle: Handle,
    of: &'static str,
}

type Draw = fn(&Handle) -> Html;

/// The parts of the page other than panels.
const PARTS: &[(&str, Draw)] = &[
    ("top", |handle| html! { <Header handle={handle.to(To::A)} /> }),
    ("tabs", |handle| html! { <Tabs handle={handle.clone()} /> }),
    ("beside", |handle| html! { <SideColumn handle={handle.clone()} /> }),
    ("caption", |handle| html! { <Caption handle={handle.clone()} /> }),
    ("status", |handle| html! { <super::column::ResultColumn handle={handle.to(To::A)} /> }),
    ("script-error", crate::inspect::script::error::cards),
    ("column", |handle| super::views::column(&handle.to(To::A))),
    ("controls", |handle| html! { <super::control_row::ControlRow handle={handle.to(To::A)} /> }),
    ("meters", |handle| {
        let view = handle.write().meters_view();
        crate::results::meters::list::draw(view, crate::results::meters::list::Open::All, &handle.to(To::A))
    }),
    (
        "bar",
        |handle| html! { <TimeBar handle={handle.clone()} moving={crate::state::playback::time_bar::Moving::default()} /> },
    ),
    ("chapter", |handle| html! { <Strip handle={handle.to(To::A)} /> }),
    ("share", |handle| html! { <ShareCard handle={handle.to(To::A)} /> }),
    ("locked", |handle| html! { <LockedLine handle={handle.to(To::A)} /> }),
    ("present", |handle| html! { <PresentView handle={handle.to(To::A)} /> }),
    ("hidden", |handle| crate::teach::present::views::question_card(&handle.read(), handle)),
    ("notices", |handle| html! { <Notices handle={handle.to(To::A)} /> }),
    ("help", |handle| html! { <Help handle={handle.to(To::A)} /> }),
    ("compare-bar", |handle| html! { <CompareBar handle={handle.clone()} /> }),
    ("stage", |handle| {
        let mut host = MapHost::of_a(handle);
        host.renew();
        host.view(
            handle,
            None,
            super::views::part(handle, handle.read().workspace.front(), |code| code.on_map),
        )
    }),
    ("assignment-card", |handle| crate::teach::assignments::student::card(&handle.read(), handle)),
    ("band", crate::design::sharding::band::band),
    ("evidence", |handle| html! { <EvidenceView handle={handle.clone()} /> }),
    ("history", |handle| html! { <HistoryView handle={handle.clone()} /> }),
    ("menu", |handle| html! { <MenuView handle={handle.to(To::A)} /> }),
];

#[component]
fn Picture(props: &PictureProps) -> Html {
    let handle = &props.handle;

    let part = PARTS.iter().find(|(name, _)| *name == props.of).map(|(_, view)| *view);
    let tab = PANELS.iter().find(|tab| tab.panel.0 == props.of).map(|tab| tab.view);
    part.or(tab).map_or_else(Html::default, |view| view(handle))
}

pub(crate) fn render<C: BaseComponent>(props: C::Properties) -> String {
    let runtime = tokio::runtime::Builder::new_current_thread().build().expect("a thread");
    let html = LocalServerRenderer::<C>::with_props(props).hydratable(false).render();
    tokio::task::LocalSet::new().block_on(&runtime, html)
}

/// The HTML of a panel or of another part of the page, by its name.
pub(crate) fn picture(lab: Lab, of: &'static str) -> (Lab, String) {
    crate::shell::modules::provide_built_in();
    let handle = Handle::new(lab, Callback::noop());
    let html = render::<Picture>(PictureProps { handle: handle.clone(), of });
    (handle.into_inner(), html)
}

pub(crate) fn values<'a>(html: &'a str, attribute: &str) -> Vec<&'a str> {
    let begin = format!("{attribute}=\"");
    html.split(&begin).skip(1).filter_map(|rest| rest.split('"').next()).collect()
}

#[test]
fn every_panel_is_in_exactly_one_tab() {
    let in_tabs: Vec<Panel> = TABS.iter().flat_map(|tab| tab.panels).copied().collect();
    assert_eq!(in_tabs, PANELS.iter().map(|view| view.panel).collect::<Vec<_>>());
}

#[test]
fn a_link_can_open_every_panel_but_the_instructors() {
    let unlinked = PANELS.iter().map(|view| view.panel).filter(|panel| !Panel::LINKED.contains(panel));
    assert_eq!(unlinked.collect::<Vec<_>>(), [Panel::ASSIGNMENT, Panel::GRADING]);
}

fn runs() -> Vec<(String, Lab)> {
    let mut runs: Vec<(String, Lab)> = Vec::new();
    runs.push(("start".to_owned(), fresh()));
    for (number, example) in examples::ALL.iter().enumerate() {
        let mut lab = fresh();
        lab.open_example(number);
        play(&mut lab, 60);
        runs.push((format!("{number}-{}", example.title), lab));
    }
    let n = |number: u16| Endpoint::from(NodeId(number));
    for (number, name) in [(4, "leader"), (1, "late"), (7, "cart")] {
        let mut lab = fresh();
        lab.open_example(number);
        lab.choose_speed(12);
        play(&mut lab, 20);
        lab.act_by_menu(netsplit_sim::action::Action::Cut(n(0), n(2)));
        play(&mut lab, 20);
        lab.act_by_menu(netsplit_sim::action::Action::Crash(NodeId(1)));
        play(&mut lab, 40);
        lab.apply(|lab| lab.inspect_node(Side::A, Some(NodeId(0))));
        let op = lab.run(Side::A).session.cluster().history().operations.len() as u32 / 2;
        lab.dispatch(To::Shown, &|lab, side| {
            lab.run_mut(side).select(Some(netsplit_lab::state::run::selection::Selected::Operation(
                netsplit_sim::ids::OpId(op),
            )));
        });
        selected_write::toggle(
            &mut lab.workspace.runs[Side::A],
            netsplit_sim::ids::OpId(op),
            &mut lab.workspace.out,
        );
        lab.results.checks.toggle("linearizable");
        runs.push((format!("faults-{name}"), lab));
    }
    let mut lab = fresh();
    play(&mut lab, 40);
    lab.apply(|lab| side_by_side::start(&mut lab.workspace));
    lab.apply(|lab| side_by_side::apply_preset(&mut lab.workspace, 0));
    play(&mut lab, 40);
    runs.push(("compared".to_owned(), lab));
    let mut lab = fresh();
    play(&mut lab, 40);
    lab.design.setup.choose_client(Side::A, Some(ClientId(0)));
    lab.apply(|lab| playback::scrub(&mut lab.workspace, Side::A, Time(1_000_000)));
    lab.tick(20.0, &mut || true);
    runs.push(("back".to_owned(), lab));
    runs
}

/// Saves the HTML, to compare it before and after a change:
/// `PICTURES=$PWD/before cargo test -p netsplit-lab-page -- --include-ignored`.
pub(crate) fn keep(of: &str, run: &str, html: &str) {
    if let Some(folder) = std::env::var_os("PICTURES") {
        let folder = PathBuf::from(folder).join(of);
        std::fs::create_dir_all(&folder).expect("a folder");
        std::fs::write(folder.join(format!("{run}.html")), html.replace("><", ">\n<")).expect("a file");
    }
}

#[test]
#[ignore = "slow"]
fn every_panel_draws_every_run() {
    for (name, mut lab) in runs() {
        for tab in PANELS {
            if !(tab.is_there)(&lab) {
                continue;
            }
            lab.workspace.page.panel = Some(tab.panel);
            let mut workers = TestWorkers::default();
            workers.take(lab.tick(20.0, &mut || true));
            workers.all(&mut lab);
            let html;
            (lab, html) = picture(lab, tab.panel.0);
            assert!(!html.is_empty(), "{name}: {} shows nothing", tab.title);
            keep(tab.panel.0, &name, &html);
        }
        for part in ["tabs", "bar", "compare-bar", "stage"] {
            let html;
            (lab, html) = picture(lab, part);
            keep(part, &name, &html);
        }
        let mut flights = Vec::new();
        lab.map(Side::A).flights(&mut flights);
        keep("flights", &name, &format!("{flights:#?}"));
    }
}

fn chapter(hash: &str) -> Lab {
    let mut lab = page(hash);
    let folder = format!("{}/../../static", env!("CARGO_MANIFEST_DIR"));
    let files = pack::read_content(folder.as_ref()).expect("the scenes can be read");
    let scenes = pack::for_stage(&files, Stage::Cluster);
    lab.apply(|lab| lab.teach.guided.receive_scenes(&mut lab.workspace, Some(&scenes)));
    lab
}

/// With more nodes than fit, each is a disc, the links are those of the selected one, and no panel grows without limit.
#[test]
#[ignore = "slow"]
fn a_crowd_is_drawn_without_words() {
    use netsplit_lab::state::run::selection::Selected;
    use netsplit_scenario::link::{SharedRun, encode};

    let mut scenario = netsplit_scenario::Scenario::default();
    scenario.protocol.name = "gossip".to_owned();
    scenario.clients[0].pace = netsplit_sim::setup::Pace::Open { per_second: 50.0 };
    scenario.resize_nodes(netsplit_scenario::model::limits::NODES);
    let shared = SharedRun { scenario, until: Time(400_000_000), hash: None };
    let mut lab = page(&format!("#/lab/{}", encode(&shared).expect("short enough")));
    settle(&mut lab);
    let count = |html: &str, what: &str| html.matches(what).count();
    let html;
    (lab, html) = picture(lab, "stage");
    assert_eq!((count(&html, "data-node="), count(&html, "data-link=")), (256, 0));
    assert!(!html.contains(">n7</text>") && html.contains(">c1</text>"));
    lab.run_mut(Side::A).select(Some(Selected::Target(Target::Endpoint(NodeId(199).into()))));
    let html;
    (lab, html) = picture(lab, "stage");
    assert_eq!(count(&html, "data-link="), 255);
    for tab in PANELS.iter().filter(|tab| (tab.is_there)(&lab)).collect::<Vec<_>>() {
        lab.workspace.page.panel = Some(tab.panel);
        let mut workers = TestWorkers::default();
        workers.take(lab.tick(20.0, &mut || true));
        // Playing every mode on this many nodes takes minutes, and the table's size doesn't depend on the nodes.
        if tab.panel != Panel::ALL_MODES {
            workers.all(&mut lab);
        }
        let html;
        (lab, html) = picture(lab, tab.panel.0);
        assert!((1..1_000_000).contains(&html.len()), "{} takes {} bytes", tab.title, html.len());
        if tab.panel == Panel::NODE_STATE {
            assert_eq!(count(&html, "data-replica="), 32);
            assert!(html.contains("data-replica=\"n200\"") && html.contains("And 224 more nodes."));
        }
    }
}

#[test]
#[ignore = "slow"]
fn every_page_and_card_is_drawn() {
    let draw = |lab: Lab, of: &'static str, run: &str| {
        let (lab, html) = picture(lab, of);
        assert!(!html.is_empty(), "{of} of {run}");
        keep(of, run, &html);
        lab
    };
    for scene in chapter("#/chapter/1").teach.guided.scenes().to_vec() {
        let mut lab = draw(chapter(&format!("#/chapter/1/{}", scene.slug)), "chapter", &scene.slug);
        lab.apply(|lab| lab.press_scene_button(Press::Go));
        play(&mut lab, 60);
        draw(lab, "chapter", &format!("{}-begun", scene.slug));
    }
    let mut lab = fresh();
    lab.workspace.out.notify(Tone::Good, "All is well.");
    lab.workspace.out.notify(Tone::Retry, "Nobody came.");
    lab = draw(lab, "notices", "two");
    draw(lab, "help", "closed");
    for target in [
        Target::Endpoint(NodeId(0).into()),
        Target::Endpoint(ClientId(0).into()),
        Target::Link(NodeId(0).into(), NodeId(1).into()),
    ] {
        let mut lab = fresh();
        play(&mut lab, 50);
        lab.apply(|lab| lab.maps[Side::A].open_menu(&mut lab.workspace, target));
        draw(lab, "menu", &format!("{target:?}"));
    }
    let mut workers = TestWorkers::default();
    let mut lab = draw(page("#/evidence"), "evidence", "empty");
    let group = netsplit_experiments::literature::HEADINGS[0];
    workers.take(lab.dispatch(To::A, &|lab, _| lab.check.evidence.measure(&mut lab.workspace.out, [group])));
    workers.all(&mut lab);
    draw(lab, "evidence", "measured");
    let mut lab = draw(page("#/history"), "history", "empty");
    workers.take(lab.dispatch(To::A, &|lab, _| lab.check.history.show_example(&mut lab.workspace.out)));
    workers.all(&mut lab);
    draw(lab, "history", "example");
}

/// Together they have every kind of setting.
fn settings() -> Vec<(String, Lab)> {
    use netsplit_scenario::link;
    use netsplit_sim::random::Jitter;
    use netsplit_sim::setup::{KeyPick, Pace};
    use netsplit_sim::time::Span;
    let jitters = [
        Jitter::Uniform { low_ms: 0.5, high_ms: 2.0 },
        Jitter::Exponential { mean_ms: 1.0 },
        Jitter::Pareto { minimum_ms: 0.5, shape: 1.5 },
        Jitter::LogNormal { median_ms: 1.0, sigma: 0.8 },
        Jitter::ParetoExponential { share: 0.9122, minimum_ms: 0.235, shape: 10.0, mean_ms: 1.0 / 1.66 },
    ];
    let paces = [
        Pace::Open { per_second: 720.5 },
        Pace::Job { accesses: 10, compute: Span::from_ms(1) },
        Pace::Silent,
        Pace::Closed { think: Span::from_us(1_234) },
        Pace::Open { per_second: 5.0 },
    ];
    let picks = [
        KeyPick::Zipf { exponent: 1.1 },
        KeyPick::Sequential,
        KeyPick::Tenants { tenants: 6, exponent: 0.7 },
        KeyPick::Growing { tenants: 6, doubling: Span::from_s(1) },
        KeyPick::Uniform,
    ];
    let mut all = Vec::new();
    for (number, example) in [1, 7, 9, 11, 4].into_iter().enumerate() {
        let mut scenario = examples::ALL[example].scenario();
        scenario.network.jitter = jitters[number];
        scenario.network.bandwidth = 1_234 * number as u64;
        scenario.network.loss = 0.0123 * number as f64;
        for client in &mut scenario.clients {
            client.pace = paces[number];
            client.keys = picks[number];
        }
        if number == 1 {
            scenario.locked = Lock::ALL.into();
        }
        let shared = link::SharedRun { scenario, until: Time(number as u64 * 30_000_000), hash: None };
        let code = link::encode(&shared).expect("it fits");
        let mut lab = page(&format!("#/lab/{code}"));
        for _ in 0..50 {
            lab.tick(20.0, &mut || true);
        }
        all.push((format!("settings-{number}"), lab));
    }
    all
}

#[test]
#[ignore = "slow"]
fn every_control_menu_and_selected_thing_is_drawn() {
    use netsplit_lab::state::run::selection::Selected;
    use netsplit_sim::action::{Action, Lie};
    use netsplit_sim::ids::EventId;
    for (name, mut lab) in settings() {
        let html;
        (lab, html) = picture(lab, "setup");
        keep("setup", &name, &html);
        lab.act_by_menu(Action::Slow(NodeId(0), 4));
        lab.act_by_menu(Action::SetClock(NodeId(0), 12_345_678, -40));
        lab.act_by_menu(Action::Lie(NodeId(0), Some(Lie::TwoFaced)));
        lab.act_by_menu(Action::Crash(NodeId(1)));
        lab.act_by_menu(Action::Isolate(NodeId(1).into()));
        let message = (0..400).find_map(|_| {
            lab.apply(|lab| playback::step(&mut lab.workspace));
            lab.run(Side::A).frame.flights.first().map(|flight| flight.message)
        });
        let mut targets = vec![
            Target::Endpoint(NodeId(0).into()),
            Target::Endpoint(NodeId(1).into()),
            Target::Endpoint(ClientId(0).into()),
            Target::Link(NodeId(0).into(), NodeId(1).into()),
        ];
        targets.extend(message.map(Target::Message));
        for target in targets {
            lab.apply(|lab| lab.maps[Side::A].open_menu(&mut lab.workspace, target));
            let html;
            (lab, html) = picture(lab, "menu");
            keep("menu", &format!("{name}-{target:?}"), &html);
            // Locked settings are disabled and say why, and a locked node can't be moved.
            let locked = lab.run(Side::A).is_locked(Lock::Faults);
            assert_eq!(html.contains("Locked by the person"), locked, "{name}: {html}");
            assert!(!locked || !html.contains("data-place"), "{html}");
            lab.workspace.page.panel = Some(Panel::NODE_STATE);
            for open in [true, false] {
                let html;
                (lab, html) = picture(lab, "inside");
                keep("inside", &format!("{name}-{target:?}-{open}"), &html);
                lab.apply(|lab| lab.maps[Side::A].close_menu(&mut lab.workspace));
            }
        }
        for event in 0..40.min(lab.run(Side::A).session.cluster().trace().len() as u32) {
            lab.run_mut(Side::A).select(Some(Selected::Event(EventId(event))));
            let html;
            (lab, html) = picture(lab, "inside");
            keep("inside", &format!("{name}-event-{event}"), &html);
        }
        let flown = message.unwrap_or(netsplit_sim::ids::MessageId(0));
        lab.run_mut(Side::A).select(Some(Selected::Message(flown)));
        play(&mut lab, 30);
        let html;
        (_, html) = picture(lab, "inside");
        keep("inside", &format!("{name}-flown"), &html);
    }
}
