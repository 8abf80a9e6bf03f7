//! The shell, which owns the lab. It forwards user actions and browser events, performs the effects, and runs the
//! frame loop. Frames stop once the lab needs no more: see `Lab::needs_frame`.

pub(crate) mod announcer;
pub(crate) mod arrival;
pub(crate) mod dialogs;
pub(crate) mod events;
pub(crate) mod exit;
pub(crate) mod frame_rate;
pub(crate) mod texts;

pub(crate) mod caption;
mod column;
mod control_row;
pub(crate) mod header;
pub(crate) mod menus;
pub(crate) mod modules;
pub(crate) mod panels;
pub(crate) mod root;
pub(crate) mod scripting_code;
pub(crate) mod sharding_code;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod stills;
pub(crate) mod tabs;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod tools;
mod views;

use gloo::events::EventListener;
use gloo::render::{AnimationFrame, request_animation_frame};
use gloo::timers::callback::{Interval, Timeout};
use netsplit_lab::Route;
use netsplit_lab::results::status::{long_note, note_applies};
use netsplit_lab::shell::Download;
use netsplit_lab::state::downloads::Needs;
use netsplit_lab::state::examples::experiments;
use netsplit_lab::state::geometry::Size;
use netsplit_lab::state::page::effect::Effect;
use netsplit_lab::state::page::host::Host;
use netsplit_lab::state::page::outbox::Tone;
use netsplit_lab::state::page::route::Embedded;
use netsplit_scenario::Session;
use netsplit_sim::frame::Status;
use web_sys::Element;
use yew::html::Scope;

use crate::design::setup::flaw;
use crate::design::setup::headline::Headline;
use crate::map::host::MapHost;
use crate::shell::announcer::LiveRegion;
use crate::shell::caption::Caption;
use crate::shell::control_row::ControlRow;
use crate::shell::dialogs::Notices;
use crate::shell::frame_rate::FrameRate;
use crate::shell::header::Header;
use crate::shell::tabs::Tabs;
use crate::state::browser::platform;
use crate::state::playback::time_bar::{Moving, TimeBar};
use crate::state::widgets::handle::Request;
use crate::state::widgets::lazy::{self, SCRIPTING, Services};
use crate::state::widgets::prelude::*;
use crate::teach::share::{self, LockedLine, embed_caption, embed_foot};
use events::BrowserEvent;
use root::{Requests, Root};

const FRAME_BUDGET_MS: f64 = 6.0;
const SCRIPT_REPLAY_BUDGET_MS: f64 = 40.0;

pub(crate) enum Msg {
    /// A request has been added to the queue.
    Requested,
    Frame(f64),
    /// The browser has shown the first frame.
    Shown,
    Browser(BrowserEvent),
    /// The modules for a deferred action have arrived.
    Downloaded,
    DownloadFailed,
}

/// A render in progress. Yew pauses a slow render, and handles the messages that arrive before it calls `rendered`.
#[derive(Default)]
struct Rendering {
    /// The time of a frame that arrived. It waits, or a slow device would never get to `rendered` while the run plays.
    waiting_frame: Option<f64>,
    /// An action asked to focus an element, which may exist only after the next render.
    is_focus_early: bool,
}

struct Shell {
    link: Scope<Root>,
    requests: Requests,
    handle: Handle,
    moving: Moving,
    /// The link that is printed with the page.
    address: NodeRef,
    live_region: LiveRegion,
    /// Whether the browser has shown a frame. The first link takes long to make, so it waits for that.
    is_shown: bool,
    /// The second is used only in a comparison.
    maps: [MapHost; 2],
    frame: Option<AnimationFrame>,
    frame_rate: FrameRate,
    /// The value of `Lab::news` when the panels were last rendered.
    news: u64,
    rendering: Option<Rendering>,
    /// Browsers limit how often a page may change its address, so it follows the run once a second.
    _keeper: Interval,
    /// The runs' edit count at the last render, if there was something to redo.
    undone: Option<u64>,
    /// The element to focus after the next render.
    focus: Option<String>,
    /// The element to scroll into view after the next render.
    show: Option<&'static str>,
    services: Option<Box<dyn Services>>,
    /// Effects that wait for the tools.
    waiting: Vec<Effect>,
    /// The user's latest action that needs a module which hasn't arrived.
    deferred: Option<Request>,
    /// Whether a download for such an action is running.
    is_downloading: bool,
    _listeners: Vec<EventListener>,
}

impl Shell {
    /// Requests to the lab go through `dispatch`, which adds them to `requests`.
    fn new(ctx: &Context<Root>, requests: Requests, dispatch: Callback<Request>) -> Self {
        let (lab, effects) = ctx.props().open();
        let handle = Handle::new(lab, dispatch);
        let page = handle.to(To::A);
        let mut shell = Self {
            link: ctx.link().clone(),
            requests,
            services: lazy::here().map(|tools| (tools.services)(&page)),
            waiting: Vec::new(),
            deferred: None,
            is_downloading: false,
            maps: [MapHost::of_a(&handle), MapHost::of_b(&handle)],
            _listeners: events::listeners(&ctx.link().callback(Msg::Browser), &page)
                .into_iter()
                .chain(share::drops(&page))
                .collect(),
            handle,
            moving: Moving::default(),
            address: NodeRef::default(),
            live_region: LiveRegion::default(),
            is_shown: false,
            frame: None,
            frame_rate: FrameRate::new(platform::clock_ms()),
            news: 0,
            rendering: None,
            _keeper: Interval::new(1_000, platform::keep_run),
            undone: None,
            focus: None,
            show: None,
        };
        shell.maps.iter_mut().for_each(|host| {
            host.renew();
        });
        shell.perform(effects);
        shell
    }

    fn view(&self) -> Html {
        let handle = &self.handle;
        let page = handle.to(To::A);
        let titles = handle.look(|lab, _| lab.side_titles());
        let lab = handle.read();
        let has_tools = lab.page().has_tools();
        let has_panel = has_tools && tabs::open(&lab).is_some();
        let (route, shares) = (lab.page().route.clone(), lab.teach.share.card().is_some());
        let embedded = embed_foot(&lab);
        let (is_scene, is_embed) =
            (lab.page().hosting.scene().is_some(), matches!(lab.page().hosting.host, Host::Embed));
        let (has_map, top, front) = (lab.page().has_map(), lab.workspace.top(), lab.workspace.front());
        let has_time_bar = !front.traits().is_timeless;
        let embeds_diagram = matches!(route, Route::Embed(_, Embedded::Diagram));
        let has_crash = lab.shown_run().frame.nodes.iter().any(|node| node.status == Status::Down);
        let class = classes!(
            "lab",
            is_scene.then_some("guided"),
            lab.teach.guided.is_crowded(&lab.workspace).then_some("crowd"),
            is_embed.then_some("in-embed"),
            matches!(route, Route::Embed(_, Embedded::Meters)).then_some("with-strips"),
            embeds_diagram.then_some("with-diagram"),
            titles.is_some().then_some("comparing"),
            lab.teach.present.has_other_view().then_some("other-view"),
            lab.teach.present.hides_run().then_some("hides-run"),
            lab.teach.present.hides().then_some("hides"),
            // Classes, because selectors with `:has()` make the browser restyle much of the page at every frame.
            views::class(&lab),
            lab.workspace.is_watching().then_some("watching"),
            // A scene that leads here names the button to press.
            (has_tools && lab.shown_run().is_from_scene() && !top.traits().compares_designs)
                .then_some("buttons-first"),
            has_tools.then_some("with-tools"),
            lab.workspace.shows_shards().then_some("with-shards"),
            lab.assignment().map(|_| "with-goals"),
            has_crash.then_some("with-crash"),
            lab.page().all_controls.then_some("all-controls"),
            has_panel.then_some("panel-open"),
            lab.shows_modes_table().then_some("with-modes"),
            lab.page().is_open(Panel::NODE_STATE).then_some("with-state"),
            (has_panel && lab.page().panel_height.is_full()).then_some("panel-full"),
            (has_panel && lab.shows_scene_diagram()).then_some("scene-diagram")
        );
        let heading =
            lab.teach.guided.shown(&lab.workspace).map_or(texts::LAB, |(scene, _)| &scene.title).to_owned();
        let time_bar = || html! { <TimeBar handle={handle.clone()} moving={self.moving.clone()} /> };
        let script_errors = || SCRIPTING.get().map(|code| (code.error_cards)(&page)).unwrap_or_default();
        let tools_for_help = if lab.page().help { lazy::wanted() } else { lazy::here() };
        let notices = || html! { <Notices handle={page.clone()} /> };
        html! {
            <>
                if !lab.page().is_embedded() { <Header handle={page.clone()} /> }
                { lazy::here().map(|tools| (tools.unfinished_offer)(&page)).unwrap_or_default() }
                if lab.teach.present.is_on() || lab.teach.present.is_preparing() { { lazy::show(|tools| tools.present, &page) } }
                if !has_map { { notices() } }
                if shares { { lazy::show(|tools| tools.share, &page) } }
                if lab.teach.assignments.asks_for_cluster() { { lazy::show(|tools| tools.cluster_choice, &page) } }
                if route.is_evidence() { { lazy::show(|tools| tools.evidence, handle) } }
                if route.is_history() { { lazy::show(|tools| tools.history, handle) } }
                if route.is_task_page() { { lazy::show(|tools| tools.task_page, &page) } }
                // It stays in the document while another page is shown, because its elements are observed.
                <main {class} hidden={!has_map}>
                    // A presentation and the other pages have a heading of their own.
                    if !lab.teach.present.is_on() && has_map { <h1 class="unseen">{ heading }</h1> }
                    <div class="middle">
                        if is_embed { { embed_caption(&lab) } }
                        if has_tools && titles.is_none() { <Headline handle={handle.clone()} /> }
                        if !has_tools && titles.is_none() && !is_scene { { flaw::warning(&lab, handle) } }
                        if titles.is_some() { { lazy::show(|tools| tools.compare_bar, handle) } }
                        if !embeds_diagram { { views::part(&page, top, |code| code.above_map) } }
                        <div class="stages" inert={lab.preview_progress().is_some()}>
                            { for self.maps.iter().enumerate().map(|(side, host)| {
                                let layer = views::part(&page, front, |code| code.on_map);
                                host.view(handle, titles.as_ref().map(|titles| &titles[side]), layer)
                            }) }
                        </div>
                        if !embeds_diagram { { views::part(&page, top, |code| code.below_map) }<ControlRow handle={page.clone()} /> }
                        if embeds_diagram { { lazy::show(|tools| tools.diagram, &page) } }
                        if lab.teach.present.is_on() { { lazy::show(|tools| tools.presentation, &page) } }
                        <div class="caption-row" hidden={is_scene && lab.workspace.out.notices().is_empty()}>
                            if let Some(note) = long_note(&lab.workspace) { { run_note(&lab, note) } }
                            <Caption handle={handle.clone()} />
                            if has_map && !has_tools { { notices() } }
                        </div>
                        if !has_tools { { script_errors() } }
                        <LockedLine handle={page.clone()} />
                        if !is_scene && !has_tools && has_time_bar { { time_bar() } }
                        <p class="on-paper">{ texts::OPEN_THIS_RUN }<a ref={self.address.clone()}></a></p>
                        { for embedded }
                    </div>
                    <div class="results" hidden={column::is_empty(&lab) && front == top}>
                        if has_tools && has_time_bar { { time_bar() } }
                        if has_tools { { script_errors() } }
                        if has_tools && lab.assignment().is_some() { { lazy::show(|tools| tools.assignment, handle) } }
                        { views::column(&page) }
                        // Here they don't move the map when they come and go.
                        if has_tools { { notices() } }
                    </div>
                    if is_scene { { lazy::show(|tools| tools.strip, &page) } }
                    if has_tools { <Tabs handle={handle.clone()} /> }
                    if lab.teach.present.is_on() && !is_scene { { lazy::show(|tools| tools.side_column, handle) } }
                </main>
                // Always exactly one child: with an extra one, Yew would rebuild the map without its listeners.
                if let Some(tools) = tools_for_help { { (tools.help)(&page) } } else if lab.page().help { { lazy::placeholder() } }
                { self.live_region.view() }
            </>
        }
    }

    fn rendered(&mut self, first_render: bool) {
        if first_render {
            self.wake();
        }
        self.frame_rate.drawn(platform::clock_ms());
        self.maps.iter_mut().for_each(MapHost::rendered);
        let should_prefetch = tools::follow(&self.handle.read());
        self.fetch_tools(should_prefetch);
        let Rendering { waiting_frame, is_focus_early } = self.rendering.take().unwrap_or_default();
        if !is_focus_early {
            self.move_focus();
        }
        self.moving.show(&self.handle.read());
        if let Some(at_ms) = waiting_frame {
            self.link.send_message(Msg::Frame(at_ms));
        }
    }
}

/// An experiment's note has its question, and a link to the next one.
fn run_note(lab: &Lab, note: &str) -> Html {
    let Some(experiment) = experiments::of(lab.run(Side::A).session.scenario()) else {
        return html! { <p class="run-note">{ note }</p> };
    };
    html! {
        <p class="run-note" data-experiment={experiment.id}>
            <b>{ experiment.question }</b>{ " " }{ if note_applies(&lab.workspace) { note } else { "" } }
            if let Some(next) = experiment.next() {
                { " " }<a href={Route::Experiment(next.id.to_owned()).print()} data-control="next-experiment">{ texts::next_experiment(next.name) }</a>
            }
        </p>
    }
}

impl Shell {
    fn take(&mut self, msg: Msg) -> bool {
        match msg {
            Msg::Requested => _ = self.take_request(),
            Msg::Downloaded => {
                self.is_downloading = false;
                self.adopt_tools();
                self.continue_deferred();
            }
            Msg::DownloadFailed => {
                self.is_downloading = false;
                if self.handle.read().download().is_some() {
                    self.show_download(Some(Download::Failed));
                }
            }
            Msg::Browser(BrowserEvent::Key(event)) => {
                let command = events::key(&self.handle.read(), &event);
                if let Some(command) = command {
                    self.dispatch(&command);
                }
            }
            Msg::Browser(BrowserEvent::Pressed) => self.fetch_tools(true),
            Msg::Browser(BrowserEvent::Fetched) => {
                self.adopt_tools();
                self.frame_rate.dirty = true;
                self.wake();
            }
            Msg::Browser(BrowserEvent::Measured) => self.maps.iter().for_each(MapHost::measure),
            Msg::Browser(BrowserEvent::Stored) => {
                if let Some(tools) = lazy::here() {
                    self.handle.to(To::A).act(|lab, _| (tools.add_to_lab)(lab));
                }
            }
            Msg::Browser(BrowserEvent::Restyled) => {
                self.read_colours();
                // Paint immediately, because a page that is being printed gets no more frames.
                self.paint();
                self.wake();
            }
            Msg::Shown => {
                self.is_shown = true;
                self.remember();
            }
            Msg::Frame(at_ms) => match &mut self.rendering {
                Some(rendering) => rendering.waiting_frame = Some(at_ms),
                None => {
                    self.rendering = self.animate(at_ms).then(Rendering::default);
                    return self.rendering.is_some();
                }
            },
        }
        false
    }

    /// Handles the oldest request. Returns false if there is none.
    fn take_request(&mut self) -> bool {
        let request = self.requests.borrow_mut().pop_front();
        request.map(|request| self.handle_request(request)).is_some()
    }

    fn handle_request(&mut self, request: Request) {
        if modules::has(request.needs) {
            self.adopt_tools();
            // A later choice replaces one that is still waiting.
            if request.needs != Needs::default() && self.deferred.take().is_some() {
                self.show_download(None);
            }
            self.dispatch(&request);
        } else {
            self.deferred = Some(request);
            self.show_download(Some(Download::Running));
        }
        self.continue_deferred();
    }

    /// Starts using the tools, if they have just arrived.
    fn adopt_tools(&mut self) {
        let Some(tools) = lazy::here().filter(|_| self.services.is_none()) else { return };
        self.services = Some((tools.services)(&self.handle.to(To::A)));
        self.dispatch(&Request::new(To::A, |lab, _| (tools.add_to_lab)(lab)));
        let waiting = std::mem::take(&mut self.waiting);
        self.perform(waiting);
    }

    /// Performs the deferred action if its modules are here, and otherwise downloads them. The action's notice controls this:
    /// “Try again” puts it back to running, and dismissing it cancels the action.
    fn continue_deferred(&mut self) {
        let Some(action) = self.deferred.clone() else { return };
        let download = self.handle.read().download();
        match download {
            None => self.deferred = None,
            Some(Download::Running) if modules::has(action.needs) => self.handle_request(action),
            Some(Download::Running) if !self.is_downloading => {
                self.is_downloading = true;
                self.link.send_future(async move {
                    if modules::load(action.needs).await { Msg::Downloaded } else { Msg::DownloadFailed }
                });
            }
            Some(Download::Running | Download::Failed) => {}
        }
    }

    fn show_download(&mut self, download: Option<Download>) {
        self.dispatch(&Request::new(To::A, move |lab, _| lab.show_download(download)));
    }

    fn dispatch(&mut self, command: &Request) {
        if let Some(tools) = lazy::here().filter(|_| !command.follows) {
            (tools.catch_up_with_tabs)(&mut self.handle.write());
        }
        // The caption names the message under the pointer, and the band names the key.
        let pointing = |lab: &Lab| (lab.maps[Side::A].pointed_message(), lab.pointing(command.to.side(lab)));
        let pointed = pointing(&self.handle.read());
        let before = self.handle.read().run(Side::A).session.seek_target();
        let effects = self.handle.write().dispatch(command.to, &*command.action);
        self.perform(effects);
        let went_back =
            |session: &Session| session.thinned_until().is_some() && session.seek_target() < before;
        if went_back(&self.handle.read().run(Side::A).session) {
            self.frame_rate.hold(platform::clock_ms());
        }
        self.frame_rate.dirty |= !command.follows || pointed != pointing(&self.handle.read());
        self.wake();
    }

    fn store(&self, key: &'static str, value: &str) {
        let is_stored = platform::store(key, value);
        if key == netsplit_lab::teach::present::STORED
            && !(is_stored && self.handle.read().teach.present.is_saved())
        {
            self.handle.act(move |lab, _| {
                lab.teach
                    .present
                    .check_saved(&mut lab.workspace.out, platform::stored(key).unwrap_or_default());
            });
        } else if !is_stored {
            self.handle.act(move |lab, _| lab.teach.report_not_stored(&mut lab.workspace, key));
        }
    }

    fn perform(&mut self, effects: Vec<Effect>) {
        for effect in effects {
            if let (Some(rendering), Effect::Focus(..) | Effect::Show(_)) = (&mut self.rendering, &effect) {
                rendering.is_focus_early = true;
            }
            match effect {
                Effect::Copy(text) => {
                    let copied = text.clone();
                    let done = move |lab: &mut Lab, _, taken| lab.report_copy(&copied, taken);
                    platform::copy(&text, self.handle.to(To::A).on(done));
                }
                Effect::Announce(text) => self.live_region.unsaid = Some(text),
                Effect::Focus(Side::A, target) => self.focus = Some(platform::element_id(target)),
                Effect::Focus(Side::B, target) => {
                    self.focus = Some(format!("{}{}", platform::OF_B, platform::element_id(target)));
                }
                Effect::Show(id) => self.show = Some(id),
                Effect::Apply(theme) => {
                    platform::apply(theme);
                    self.read_colours();
                }
                Effect::Store(key, value) => self.store(key, &value),
                Effect::Work(..) | Effect::Stop(_) | Effect::Fetch(_) => match &mut self.services {
                    Some(services) => services.perform(effect),
                    None => {
                        self.waiting.push(effect);
                        lazy::wanted();
                        self.fetch_tools(false);
                    }
                },
                Effect::LoadScripting => {
                    self.handle
                        .to(To::A)
                        .needing(Needs::SCRIPTING)
                        .act(|lab, _| lab.continue_with_scripting());
                }
                Effect::Save { name, text } => platform::save(&name, &text),
                Effect::SavePixels { name, svg, width, height } => {
                    let refused =
                        self.handle.on(|lab, _, why: String| lab.workspace.out.notify(Tone::Bad, why));
                    platform::save_pixels(name, svg, Size { width, height }, refused);
                }
                Effect::Address(hash) => platform::push_address(&hash),
                Effect::ReplaceAddress(hash) => platform::replace_address(&hash),
                Effect::OpenScenePage(id) => platform::open_scene_page(&id),
                Effect::Projector(on) => {
                    platform::project(on);
                    self.read_colours();
                    // The map is resized by the next layout.
                    self.link.send_message(Msg::Browser(BrowserEvent::Measured));
                }
                Effect::FullScreen => platform::full_screen(),
            }
        }
    }

    fn move_focus(&mut self) {
        if let Some(id) = self.focus.take() {
            platform::focus(&id);
        }
        // The element may belong to a module that is still loading.
        let is_loading = self.is_downloading || matches!(lazy::state(), lazy::State::Coming);
        if let Some(id) = self.show.take_if(|id| !is_loading || platform::has_element(id)) {
            platform::show(id);
        }
    }

    fn fetch_tools(&self, is_pressed: bool) {
        let link = self.link.clone();
        tools::fetch(is_pressed, move || link.send_message(Msg::Browser(BrowserEvent::Fetched)));
    }

    fn wake(&mut self) {
        self.frame_rate.wake(self.frame.is_none().then(platform::clock_ms));
        if self.frame.is_none() {
            self.ask_for_frame();
        }
    }

    fn ask_for_frame(&mut self) {
        let link = self.link.clone();
        self.frame = Some(request_animation_frame(move |at_ms| link.send_message(Msg::Frame(at_ms))));
    }

    /// Runs one frame: advances time, paints the animations, and re-renders the components if anything else changed.
    fn animate(&mut self, at_ms: f64) -> bool {
        self.frame = None;
        let passed = self.frame_rate.frame(at_ms);
        let began = platform::clock_ms();
        let budget_ms =
            if self.handle.read().is_replaying_script() { SCRIPT_REPLAY_BUDGET_MS } else { FRAME_BUDGET_MS };
        let mut has_time = || platform::clock_ms() - began < budget_ms;
        self.handle.write().workspace.clock.paces_snapshots = true;
        let effects = self.handle.write().tick(passed, &mut has_time);
        self.frame_rate.dirty |= self.handle.read().has_changed();
        self.perform(effects);

        // A drag counts as motion, because the latency meter follows it even while the run is paused.
        let (moves, is_holding) = (self.handle.read().is_moving(), self.handle.read().is_holding());
        let is_last = !self.handle.read().needs_frame();
        self.frame_rate.dirty |= !is_holding && self.news != self.handle.read().news();
        let renders_panels = self.frame_rate.should_render(moves, is_last, at_ms, platform::clock_ms());
        if renders_panels {
            self.handle.write().take_snapshot();
            self.news = self.handle.read().news();
        }
        let is_just_playing = self.handle.read().clock().playing && !is_holding;
        let renews_all = self.frame_rate.should_renew_busy_maps(is_just_playing && !renders_panels, at_ms);
        let mut changed = renders_panels;
        for host in self.maps.iter_mut().filter(|host| renews_all || !host.is_busy()) {
            changed |= host.renew();
        }
        if renders_panels {
            self.handle.advance_version();
            if self.is_shown {
                self.remember();
            } else {
                let link = self.link.clone();
                Timeout::new(0, move || link.send_message(Msg::Shown)).forget();
            }
        }
        self.live_region.speak(at_ms);
        self.paint();
        self.moving.show(&self.handle.read());

        let waits = self.live_region.unsaid.is_some() || self.focus.is_some() || self.show.is_some();
        if !is_last || self.frame_rate.is_held() || waits {
            self.ask_for_frame();
        }
        changed || self.focus.is_some() || self.show.is_some()
    }

    fn paint(&mut self) {
        self.maps.iter_mut().for_each(MapHost::paint);
    }

    fn read_colours(&mut self) {
        self.maps.iter_mut().for_each(MapHost::read_colours);
    }

    /// Updates the run's address, which is used for printing, on the panic card, and when the user comes back.
    fn remember(&mut self) {
        let address = self.handle.read().workspace.address();
        if let Some(link) = self.address.cast::<Element>() {
            link.set_text_content(address.as_deref());
            // Fails only for an invalid name.
            let _ = link.set_attribute("href", address.as_deref().unwrap_or_default());
        }
        if let Some(address) = address {
            platform::remember_run(address, self.handle.read().page().route.is_resumable());
        }
        // The next edit discards an undone change. If the address still had that change, a reload would take it for the newest.
        let lab = self.handle.read();
        let sessions = lab.workspace.runs.sides().iter().map(|side| &lab.run(*side).session);
        let undone = sessions
            .filter(|session| session.changes().can_redo())
            .map(|session| session.changes().revision())
            .reduce(u64::wrapping_add);
        if std::mem::replace(&mut self.undone, undone) != undone {
            platform::keep_run();
        }
    }
}
