//! Plays one scene: it passes presses and keys to the playthrough, and runs the clock.

use std::rc::Rc;

use gloo::events::{EventListener, EventListenerOptions};
use gloo::render::{AnimationFrame, request_animation_frame};
use gloo::timers::callback::Timeout;
use netsplit_content::player::playthrough::Playthrough;
use netsplit_content::{Bundle, Performer, Press, Scene};
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::*;

use crate::steps::{Steps, checklist};
use crate::strip::{Strip, people};
use crate::{browser, texts};

/// The longest step of one frame, in seconds: a scene waits while its page is hidden.
const FRAME_S: f64 = 0.1;

#[derive(Properties)]
pub struct Props {
    pub scene: Rc<Scene>,
    pub bundle: &'static Bundle,
}

/// They never change.
impl PartialEq for Props {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

/// A scene's player, with the picture that it shows and the gestures on that picture.
pub trait Staged: Performer {
    type Input: 'static;

    fn stage(&self, is_tall: bool, press: Callback<Press>, input: Callback<Self::Input>) -> Html;

    /// `hand` keeps the pointer's position from one input to the next.
    fn react(&mut self, input: Self::Input, hand: &mut Option<(f64, f64)>) -> Reaction;

    /// The press of a key that this stage takes before the clicker does.
    fn key_press(&self, _key: &str) -> Option<Press> {
        None
    }

    /// A press that the reader made on the first picture, before the program had loaded.
    fn early_press(&self) -> Option<Press> {
        None
    }
}

pub enum Reaction {
    Nothing,
    Redraw,
    Press(Press),
}

pub(crate) struct App<P> {
    playthrough: Playthrough<P>,
    /// Whether the reader has paused the loop that plays while a beat waits.
    is_paused: bool,
    tall: bool,
    next: Option<Next>,
    last_ms: f64,
    /// Where a hand is drawing over the stage.
    hand: Option<(f64, f64)>,
    _listeners: [EventListener; 2],
}

/// What the page waits for; dropping it cancels it.
enum Next {
    Frame(#[expect(dead_code, reason = "held, not read")] AnimationFrame),
    Timer(#[expect(dead_code, reason = "held, not read")] Timeout),
}

pub(crate) enum Msg<I> {
    Resized,
    Key(KeyboardEvent),
    /// Time for a picture.
    Frame(f64),
    /// Seconds have passed in which nothing moved.
    Later(f64),
    Press(Press),
    Input(I),
    Back,
    Restart,
    Pause,
}

impl<P: Staged> Component for App<P> {
    type Message = Msg<P::Input>;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let window = web_sys::window().expect("a page has a window");
        let link = ctx.link().clone();
        let resizes = EventListener::new(&window, "resize", move |_| link.send_message(Msg::Resized));
        // A key that advances the scene must not scroll as well.
        let (link, options) = (ctx.link().clone(), EventListenerOptions::enable_prevent_default());
        let keys = EventListener::new_with_options(&window, "keydown", options, move |event| {
            if let Some(key) = event.dyn_ref::<KeyboardEvent>().filter(|key| !browser::is_for_the_page(key)) {
                // Yew may handle the message after the event is over, which would be too late for this.
                let name = key.key();
                if matches!(name.as_str(), "PageDown" | "PageUp")
                    || name == " " && !browser::is_on_control(key)
                {
                    key.prevent_default();
                }
                link.send_message(Msg::Key(key.clone()));
            }
        });
        let Props { scene, bundle } = ctx.props();
        let is_revisit = browser::is_revisit();
        let mut notice = None;
        let linked = browser::take_link().and_then(|link| {
            Playthrough::<P>::open_link(Rc::clone(scene), bundle, &link).or_else(|| {
                let earlier = Playthrough::open_earlier_link(Rc::clone(scene), bundle, &link);
                notice = Some(if earlier.is_some() { browser::OLD_LINK } else { browser::BAD_LINK });
                earlier
            })
        });
        let mut playthrough = linked.unwrap_or_else(|| {
            let mut own = Playthrough::<P>::resume(Rc::clone(scene), bundle, &browser::saved_presses(scene));
            // A reader who opens a finished scene again wants to replay it.
            if own.player().dialogue().is_over() && !is_revisit {
                own.restart();
            }
            own
        });
        browser::mark_visit();
        if let Some(press) = playthrough.player().early_press() {
            playthrough.press(press);
        }
        let mut app = Self {
            playthrough,
            is_paused: false,
            tall: browser::is_tall(),
            next: None,
            last_ms: 0.0,
            hand: None,
            _listeners: [resizes, keys],
        };
        app.sync(ctx);
        browser::show_link_notice(notice);
        app
    }

    fn update(&mut self, ctx: &Context<Self>, message: Self::Message) -> bool {
        match message {
            Msg::Resized => {
                self.tall = browser::is_tall();
                return true;
            }
            Msg::Key(key) => return self.key(ctx, &key),
            Msg::Input(input) => match self.playthrough.player_mut().react(input, &mut self.hand) {
                Reaction::Nothing => return false,
                Reaction::Redraw => return true,
                Reaction::Press(press) => self.playthrough.press(press),
            },
            // The start page has no end card.
            Msg::Press(Press::Next) if browser::element(browser::END_CARD).is_none() => {
                browser::open_next_scene();
            }
            Msg::Press(press) => self.playthrough.press(press),
            Msg::Back => self.playthrough.back(),
            Msg::Restart => self.playthrough.restart(),
            Msg::Pause => {
                self.is_paused = !self.is_paused;
                self.next = None;
                if !self.is_paused {
                    self.go_on(ctx);
                }
                return true;
            }
            Msg::Frame(now_ms) => {
                let seconds = ((now_ms - self.last_ms) / 1000.0).clamp(0.0, FRAME_S);
                self.last_ms = now_ms;
                return self.pass(ctx, seconds);
            }
            Msg::Later(seconds) => return self.pass(ctx, seconds),
        }
        self.sync(ctx);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (link, playthrough) = (ctx.link(), &self.playthrough);
        let player = playthrough.player();
        let (dialogue, buttons) = (player.dialogue(), player.buttons());
        let is_through = dialogue.is_finished(&buttons);
        let ends_start_page = is_through && browser::element(browser::END_CARD).is_none();
        let (step, steps) = playthrough.step();
        let steps = html! {
            <Steps {step} {steps} is_done={playthrough.is_at_end_card()} can_go_back={playthrough.can_go_back()}
                back={link.callback(|()| Msg::Back)} restart={link.callback(|()| Msg::Restart)} />
        };
        html! {
            <>
                if dialogue.waits && !dialogue.current_beat().meanwhile.is_empty() {
                    <button class={classes!("pause", (!self.is_paused).then_some("looping"))} data-control="pause-loop" onclick={link.callback(|_| Msg::Pause)}>
                        { if self.is_paused { texts::PLAY } else { texts::PAUSE } }
                    </button>
                }
                { player.stage(self.tall, link.callback(Msg::Press), link.callback(Msg::Input)) }
                <Strip
                    sentence={player.sentence()}
                    people={people(dialogue.scene)}
                    {buttons}
                    card={if dialogue.is_over() && browser::is_slide() { takeaway(dialogue.scene) } else { String::new() }}
                    {is_through}
                    press={link.callback(Msg::Press)}
                    lab={if dialogue.has_won() || ends_start_page { self.lab() } else { None }}
                />
                { browser::element(browser::STEPS).map(|place| create_portal(steps, place)) }
                if let Some(place) = browser::element(browser::CHECKLIST) {
                    { create_portal(checklist(dialogue.scene, dialogue.beat, is_through, &link.callback(|()| Msg::Restart)), place) }
                }
            </>
        }
    }
}

/// For a slide, which has no end card.
fn takeaway(scene: &Scene) -> String {
    let name = scene.example.split_inclusive(". ").next().unwrap_or_default();
    format!("{} {}", scene.card, netsplit_content::terms::plain(name)).trim().to_owned()
}

impl<P: Staged> App<P> {
    /// The address of the shown run in the lab.
    fn lab(&self) -> Option<String> {
        let player = self.playthrough.player();
        player.link().map(|link| browser::lab_address(&(link + &player.lab_view())))
    }

    /// Updates the page around the scene, and remembers the reader's place.
    fn sync(&mut self, ctx: &Context<Self>) {
        self.is_paused = false;
        let is_done = self.playthrough.is_at_end_card();
        browser::report_prediction(&self.playthrough.player().dialogue().prediction());
        browser::show_end_card(is_done, is_done.then(|| self.lab()).flatten().as_deref());
        browser::report_fragment(&self.playthrough.fragment());
        browser::show_link_notice(None);
        browser::save_presses(&ctx.props().scene, &self.playthrough.save());
        self.go_on(ctx);
    }

    /// One key goes forward and one back, as on a clicker. Digits choose a button.
    fn key(&mut self, ctx: &Context<Self>, key: &KeyboardEvent) -> bool {
        let name = key.key();
        if let Some(press) = self.playthrough.player().key_press(&name) {
            key.prevent_default();
            ctx.link().send_message(Msg::Press(press));
            return false;
        }
        if matches!(name.as_str(), "PageUp" | "ArrowLeft") {
            ctx.link().send_message(Msg::Back);
            return false;
        }
        // A presentation sends this when the lecturer goes back into the scene.
        if name == "End" && browser::is_slide() {
            self.playthrough.skip_to_end();
            self.sync(ctx);
            return true;
        }
        let is_clicker = matches!(name.as_str(), "PageDown" | "ArrowRight");
        if self.playthrough.is_at_end_card() {
            if is_clicker && !browser::is_embed() {
                browser::open_next_scene();
            }
            return false;
        }
        let player = self.playthrough.player();
        let buttons = player.buttons();
        let number = name.parse().ok().and_then(|number: usize| buttons.get(number.checked_sub(1)?));
        let dialogue = player.dialogue();
        let next = match name.as_str() {
            // A reader who tries the arrow keys in a diagram isn't asking for its solution.
            "ArrowRight" if dialogue.waits && browser::element(".sd-view :focus").is_some() => None,
            _ if is_clicker => dialogue.next_press(&buttons),
            "Enter" | " " if !browser::is_on_control(key) => dialogue.default_press(&buttons),
            _ => None,
        };
        if let Some(press) = number.map(|button| button.press).or(next) {
            ctx.link().send_message(Msg::Press(press));
        }
        false
    }

    /// Lets time pass, and waits until something changes: while nothing moves, nothing is drawn.
    fn pass(&mut self, ctx: &Context<Self>, seconds: f64) -> bool {
        self.next = None;
        let link = ctx.link().clone();
        match self.playthrough.tick(seconds, browser::is_still()) {
            Some(0.0) => self.go_on(ctx),
            Some(later) => {
                let timer =
                    Timeout::new((later * 1000.0) as u32, move || link.send_message(Msg::Later(later)));
                self.next = Some(Next::Timer(timer));
            }
            None => {}
        }
        // The verdict appears when the animation ends.
        browser::report_prediction(&self.playthrough.player().dialogue().prediction());
        true
    }

    /// Draws the next picture as soon as the screen takes one.
    fn go_on(&mut self, ctx: &Context<Self>) {
        if !matches!(self.next, Some(Next::Frame(_))) {
            if browser::now_ms() - self.last_ms > 1000.0 * FRAME_S {
                self.last_ms = browser::now_ms();
            }
            let link = ctx.link().clone();
            let frame = request_animation_frame(move |now_ms| link.send_message(Msg::Frame(now_ms)));
            self.next = Some(Next::Frame(frame));
        }
    }
}
