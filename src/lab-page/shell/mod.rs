//! The one component with state. It passes on what people and the browser do, performs the effects, and runs the frame loop.
//! Frames come only while something moves.

pub(crate) mod announcer;
pub(crate) mod dialogs;
pub(crate) mod events;
pub(crate) mod frame_rate;

pub(crate) mod layout;
pub(crate) mod overview;
pub(crate) mod panels;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod tools;

use gloo::events::EventListener;
use gloo::render::{AnimationFrame, request_animation_frame};
use netsplit_lab::page::effect::Effect;
use netsplit_lab::page::outbox::Tone;
use netsplit_lab::present::ON_THE_WALL;
use netsplit_lab::{Route, setup};
use netsplit_scenario::Session;
use web_sys::Element;

use crate::browser::diagram_input::keystroke;
use crate::browser::platform;
use crate::map::host::StageHost;
use crate::playback::time_bar::{Moving, TimeBar};
use crate::results::meters::Meters;
use crate::results::status::{StatusLine, WhyPanel};
use crate::setup::headline::Headline;
use crate::share::{self, LockedLine, embed_foot};
use crate::shell::announcer::Voice;
use crate::shell::dialogs::Notices;
use crate::shell::frame_rate::Pace;
use crate::shell::layout::{Below, Beside, Caption, Top};
use crate::widgets::handle::Command;
use crate::widgets::lazy::{self, Backstage};
use crate::widgets::prelude::*;
use events::BrowserEvent;

const FRAME_BUDGET_MS: f64 = 6.0;

pub(crate) enum Msg {
    Do(Command),
    Frame(f64),
    Browser(BrowserEvent),
}

pub(crate) struct Shell {
    live: Live,
    moving: Moving,
    /// The link that is printed with the page.
    address: NodeRef,
    voice: Voice,
    /// Two in a comparison.
    stages: [StageHost; 2],
    frame: Option<AnimationFrame>,
    pace: Pace,
    /// Browsers limit how often a page may change its address, so it follows the run once a second.
    _keeper: gloo::timers::callback::Interval,
    /// Gets the focus once everything is drawn.
    focus: Option<String>,
    /// Is scrolled into view then.
    show: Option<&'static str>,
    backstage: Option<Box<dyn Backstage>>,
    /// Effects that wait for the tools.
    waiting: Vec<Effect>,
    crowd: bool,
    _listeners: Vec<EventListener>,
}

impl Component for Shell {
    type Message = Msg;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        tools::take_if_built_in();
        let preferences = platform::preferences();
        let mut lab = Lab::new(&platform::base(), &platform::hash(), &preferences);
        if preferences.left.number.is_none() {
            setup::examples::welcome(&mut lab.workspace, &platform::hash());
        }
        let effects = lab.dispatch(To::A, &|lab, _| {
            lab.load_storage(platform::stored);
            if let Some(stored) = platform::stored(ON_THE_WALL).filter(|_| preferences.left.number.is_some())
            {
                lab.present.resume_after_reload(&mut lab.workspace, &mut lab.guided, &stored);
            }
        });
        let live = Live::new(lab, ctx.link().callback(Msg::Do));
        let page = live.to(To::A);
        let mut shell = Self {
            backstage: lazy::here().map(|tools| (tools.backstage)(&page)),
            waiting: Vec::new(),
            stages: [StageHost::of_a(&live), StageHost::of_b(&live)],
            _listeners: events::listeners(&ctx.link().callback(Msg::Browser), &page)
                .into_iter()
                .chain(share::drops(&page))
                .collect(),
            live,
            moving: Moving::default(),
            address: NodeRef::default(),
            voice: Voice::default(),
            frame: None,
            pace: Pace::new(platform::clock_ms()),
            _keeper: gloo::timers::callback::Interval::new(1_000, platform::keep_run),
            focus: None,
            show: None,
            crowd: false,
        };
        shell.stages.iter_mut().for_each(|stage| {
            stage.renew();
        });
        shell.perform(ctx, effects);
        shell
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        self.take(ctx, msg)
    }

    fn view(&self, _ctx: &Context<Self>) -> Html {
        let live = &self.live;
        let page = live.to(To::A);
        let titles = live.look(|lab, _| lab.side_titles());
        let lab = live.read();
        let calm = lab.page().is_simple();
        let (route, shares) = (lab.page().route.clone(), lab.share.card().is_some());
        let embedded = embed_foot(&lab);
        let class = classes!(
            "lab",
            route.is_chapter().then_some("guided"),
            lab.guided.is_crowded(&lab.workspace).then_some("crowd"),
            route.is_embed().then_some("in-embed"),
            matches!(route, Route::Embed(_, true)).then_some("with-strips"),
            titles.is_some().then_some("comparing"),
            lab.present.has_other_view().then_some("other-view"),
            lab.present.hides_run().then_some("hides-run"),
            lab.present.hides().then_some("hides"),
            // Classes, because selectors with `:has()` make the browser restyle much of the page at every frame.
            lab.why.subject().map(|_| "why-open"),
            calm.then_some("calm")
        );
        let time_bar = || html! { <TimeBar live={live.clone()} moving={self.moving.clone()} /> };
        let notices = || html! { <Notices live={page.clone()} /> };
        html! {
            <>
                if embedded.is_none() { <Top live={page.clone()} /> }
                if lab.present.on || lab.present.preparing { { lazy::show(|tools| tools.present, &page) } }
                if route.is_page() { { notices() } }
                if shares { { lazy::show(|tools| tools.share, &page) } }
                if route.is_evidence() { { lazy::show(|tools| tools.evidence, live) } }
                if route.is_history() { { lazy::show(|tools| tools.history, live) } }
                // It stays in the document while another page is shown, because its elements are observed.
                <main {class} hidden={route.is_page()}>
                    <div class="middle">
                        if calm && titles.is_none() { <Headline live={live.clone()} /> }
                        if titles.is_some() { { lazy::show(|tools| tools.compare_bar, live) } }
                        <div class="stages">
                            { for self.stages.iter().enumerate().map(|(side, stage)| {
                                stage.view(live, titles.as_ref().map(|titles| &titles[side]))
                            }) }
                        </div>
                        if lab.present.on { { lazy::show(|tools| tools.wall, &page) } }
                        <div class="caption-row" hidden={route.is_chapter() && lab.workspace.out.notices().is_empty()}>
                            <StatusLine live={page.clone()} />
                            <Caption live={live.clone()} />
                            // At the foot of the stage, where it covers nothing.
                            if !route.is_page() { { notices() } }
                        </div>
                        <WhyPanel live={page.clone()} />
                        <LockedLine live={page.clone()} />
                        if !route.is_chapter() && !calm { { time_bar() } }
                        <p class="on-paper">{ texts::OPEN_THIS_RUN }<a ref={self.address.clone()}></a></p>
                        if let Some(foot) = embedded { { foot } } else if !route.is_chapter() { <Below live={live.clone()} /> }
                    </div>
                    <div class="results" hidden={!calm && !lab.shows_meters()}>
                        if calm { { time_bar() } }
                        if lab.shows_meters() { <Meters live={page.clone()} /> }
                    </div>
                    if route.is_chapter() { { lazy::show(|tools| tools.strip, &page) } }
                    if !route.is_embed() && !route.is_chapter() { <Beside live={live.clone()} /> }
                    if route.is_lab() && !calm { { lazy::show(|tools| tools.controls, live) } }
                </main>
                // One child either way: with one more, Yew would build the stage anew, without its listeners.
                if let Some(tools) = lazy::here() { { (tools.help)(&page) } }
                { self.voice.view() }
            </>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, first_render: bool) {
        if first_render {
            self.wake(ctx);
        }
        self.pace.drawn(platform::clock_ms());
        self.stages.iter_mut().for_each(StageHost::rendered);
        let crowd = self.live.look(|lab, _| lab.guided.is_crowded(&lab.workspace));
        if std::mem::replace(&mut self.crowd, crowd) != crowd {
            ctx.link().send_message(Msg::Browser(BrowserEvent::Measured));
        }
        Self::fetch_tools(ctx, false);
        if let Some(id) = self.focus.take() {
            platform::focus(&id);
        }
        if let Some(id) = self.show.take() {
            platform::show(id);
        }
        self.moving.show(&self.live.read());
    }
}

impl Shell {
    fn take(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Do(command) => self.does(ctx, &command),
            Msg::Browser(BrowserEvent::Key(event)) => {
                let presents = lazy::here()
                    .and_then(|tools| (tools.present_key)(&self.live.read(), &keystroke(&event), &event));
                let command = presents.map(|what| Command::new(To::A, what));
                if let Some(command) = command.or_else(|| events::key(&self.live.read(), &event)) {
                    event.prevent_default();
                    self.does(ctx, &command);
                }
            }
            Msg::Browser(BrowserEvent::Pressed) => Self::fetch_tools(ctx, true),
            Msg::Browser(BrowserEvent::Fetched) => {
                self.backstage = lazy::here().map(|tools| (tools.backstage)(&self.live.to(To::A)));
                let waiting = std::mem::take(&mut self.waiting);
                self.perform(ctx, waiting);
                self.pace.dirty = true;
                self.wake(ctx);
            }
            Msg::Browser(BrowserEvent::Measured) => self.stages.iter().for_each(StageHost::measure),
            Msg::Browser(BrowserEvent::Stored) => {
                self.live.to(To::A).act(|lab, _| lab.load_storage(platform::stored));
            }
            Msg::Browser(BrowserEvent::Restyled) => {
                self.read_colours();
                // At once: a page that is being printed gets no more frames.
                self.paint();
                self.wake(ctx);
            }
            Msg::Frame(at_ms) => return self.animate(ctx, at_ms),
        }
        false
    }

    fn does(&mut self, ctx: &Context<Self>, command: &Command) {
        let pointed = self.live.read().maps[Side::A].pointed_message();
        let before = self.live.read().run(Side::A).session.seek_target();
        let effects = self.live.write().dispatch(command.to, &*command.what);
        self.perform(ctx, effects);
        let went_back =
            |session: &Session| session.thinned_until().is_some() && session.seek_target() < before;
        if went_back(&self.live.read().run(Side::A).session) {
            self.pace.hold(platform::clock_ms());
        }
        // The caption names the message under the pointer.
        self.pace.dirty |= !command.follows || pointed != self.live.read().maps[Side::A].pointed_message();
        self.wake(ctx);
    }

    fn perform(&mut self, ctx: &Context<Self>, effects: Vec<Effect>) {
        for effect in effects {
            match effect {
                Effect::Copy(text) => {
                    let copied = text.clone();
                    let done = move |lab: &mut Lab, _, taken| lab.report_copy(&copied, taken);
                    platform::copy(&text, self.live.to(To::A).on(done));
                }
                Effect::Announce(text) => self.voice.unsaid = Some(text),
                Effect::Focus(Side::A, target) => self.focus = Some(platform::element_id(target)),
                Effect::Focus(Side::B, target) => {
                    self.focus = Some(format!("{}{}", platform::OF_B, platform::element_id(target)));
                }
                Effect::Show(id) => self.show = Some(id),
                Effect::Apply(theme) => {
                    platform::apply(theme);
                    self.read_colours();
                }
                Effect::Store(key, value) => platform::store(key, &value),
                Effect::Work(..) | Effect::Stop(_) | Effect::Fetch(_) => match &mut self.backstage {
                    Some(backstage) => backstage.perform(effect),
                    None => {
                        self.waiting.push(effect);
                        lazy::wanted();
                        Self::fetch_tools(ctx, false);
                    }
                },
                Effect::Save { name, text } => platform::save(&name, &text),
                Effect::SavePixels { name, svg, width, height } => {
                    let refused =
                        self.live.on(|lab, _, why: String| lab.workspace.out.notify(Tone::Bad, why));
                    platform::save_pixels(name, &svg, (width, height), refused);
                }
                Effect::Address(hash) => platform::push_address(&hash),
                Effect::Projector(on) => {
                    platform::project(on);
                    self.read_colours();
                    // The stage changes its size with the next layout.
                    ctx.link().send_message(Msg::Browser(BrowserEvent::Measured));
                }
                Effect::FullScreen => platform::full_screen(),
            }
        }
    }

    fn fetch_tools(ctx: &Context<Self>, is_pressed: bool) {
        let link = ctx.link().clone();
        tools::fetch(is_pressed, move || link.send_message(Msg::Browser(BrowserEvent::Fetched)));
    }

    fn wake(&mut self, ctx: &Context<Self>) {
        self.pace.wake(self.frame.is_none().then(platform::clock_ms));
        if self.frame.is_none() {
            self.ask_for_frame(ctx);
        }
    }

    fn ask_for_frame(&mut self, ctx: &Context<Self>) {
        let link = ctx.link().clone();
        self.frame = Some(request_animation_frame(move |at_ms| link.send_message(Msg::Frame(at_ms))));
    }

    /// One frame: time passes, what moves is drawn, and components hear of everything else that changed.
    fn animate(&mut self, ctx: &Context<Self>, at_ms: f64) -> bool {
        self.frame = None;
        let passed = self.pace.frame(at_ms);
        let began = platform::clock_ms();
        let mut has_time = || platform::clock_ms() - began < FRAME_BUDGET_MS;
        let was_rebuilding = self.live.read().clock().rebuilding;
        let effects = self.live.write().tick(passed, &mut has_time);
        // The result of a replay is shown at once, because no more frames may follow.
        self.pace.dirty |= !effects.is_empty() || (was_rebuilding && !self.live.read().clock().rebuilding);
        self.perform(ctx, effects);

        let mut changed = false;
        for stage in &mut self.stages {
            changed |= stage.renew();
        }
        let moves = self.live.read().is_animating();
        // The latency meter follows a drag even while the run is paused.
        let is_holding = self.live.read().is_holding();
        if self.pace.beats(moves || is_holding, at_ms, platform::clock_ms()) {
            self.live.beat();
            changed = true;
            self.remember();
        }
        self.voice.speak(at_ms);
        self.paint();
        self.moving.show(&self.live.read());

        let waits = self.voice.unsaid.is_some() || self.focus.is_some() || self.show.is_some();
        if moves || is_holding || self.pace.settles() || waits {
            self.ask_for_frame(ctx);
        }
        changed || self.focus.is_some() || self.show.is_some()
    }

    fn paint(&mut self) {
        self.stages.iter_mut().for_each(StageHost::paint);
        self.backstage.iter_mut().for_each(|backstage| backstage.paint());
    }

    fn read_colours(&mut self) {
        self.stages.iter_mut().for_each(StageHost::read_colours);
        self.backstage.iter_mut().for_each(|backstage| backstage.read_colours());
    }

    /// The run's address: for print, for the card that a panic shows, and for people who come back.
    fn remember(&mut self) {
        let address = self.live.read().workspace.address();
        if let Some(link) = self.address.cast::<Element>() {
            link.set_text_content(address.as_deref());
            // Fails only for a bad name.
            let _ = link.set_attribute("href", address.as_deref().unwrap_or_default());
        }
        if let Some(address) = address {
            platform::remember_run(address);
        }
    }
}
