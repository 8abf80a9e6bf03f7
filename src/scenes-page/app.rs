//! The page: one scene at a time, and the clock that moves it.

use std::rc::Rc;

use gloo::events::{EventListener, EventListenerOptions};
use gloo::render::{AnimationFrame, request_animation_frame};
use gloo::timers::callback::Timeout;
use netsplit_scenes::theatre::picture;
use netsplit_scenes::{Button, Player, Press, Scene, scene};
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::*;

use crate::Door;
use crate::browser;
use crate::stage::Stage;
use crate::strip::Strip;
use crate::texts;
use crate::top::Top;
use crate::why::Why;

/// The longest step of one frame, in seconds: a scene waits while its page is hidden.
const FRAME_S: f64 = 0.1;

#[derive(Properties)]
pub(crate) struct Props {
    door: &'static Door,
    /// The theatre's, in their order; at least one. Those that this page can't play have no beats.
    pub(crate) scenes: Vec<Rc<Scene>>,
    /// Scenes that the lab plays, as a list shows them.
    pub(crate) others: Vec<Rc<Scene>>,
}

/// They never change.
impl PartialEq for Props {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Props {
    pub(crate) fn new(door: &'static Door, scenes: Vec<Rc<Scene>>) -> Self {
        let (scenes, others) = scenes.into_iter().partition(|scene| scene.stage == scene::Stage::Theatre);
        Self { door, scenes, others }
    }
}

pub(crate) struct App {
    player: Player,
    /// Scenes that were played to their end.
    played: Vec<String>,
    explains: bool,
    /// Whether the wall is black, so that a class looks at its teacher.
    is_black: bool,
    tall: bool,
    /// What the page waits for.
    next: Option<Next>,
    last_ms: f64,
    /// Where a hand is drawing over the stage.
    hand: Option<(f64, f64)>,
    _listeners: [EventListener; 3],
}

/// What the page waits for; dropping it cancels it.
enum Next {
    Frame(#[expect(dead_code, reason = "held, not read")] AnimationFrame),
    Timer(#[expect(dead_code, reason = "held, not read")] Timeout),
}

pub(crate) enum Msg {
    /// The address changed.
    Address,
    /// Starts the scene in the address over.
    Again,
    /// The window was resized.
    Size,
    /// A key was pressed while nothing else takes keys.
    Key(KeyboardEvent),
    /// Time for a picture.
    Frame(f64),
    /// Seconds have passed in which nothing moved.
    Later(f64),
    Press(Press),
    /// Where a pressed hand is; `None` when it lets go.
    Hand(Option<(f64, f64)>),
    /// Opens or closes the explanation.
    Why,
}

impl Component for App {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link();
        let window = web_sys::window().expect("a page has a window");
        let listen = |event: &'static str, message: fn() -> Msg| {
            let link = link.clone();
            EventListener::new(&window, event, move |_| link.send_message(message()))
        };
        let keys = {
            // A key that goes on must not scroll as well.
            let options = EventListenerOptions::enable_prevent_default();
            let link = link.clone();
            EventListener::new_with_options(&window, "keydown", options, move |event| {
                event
                    .dyn_ref()
                    .into_iter()
                    .for_each(|key: &KeyboardEvent| link.send_message(Msg::Key(key.clone())));
            })
        };
        let page = Self {
            player: open(ctx.props()),
            played: browser::played(),
            explains: false,
            is_black: false,
            tall: browser::is_tall(),
            next: None,
            last_ms: 0.0,
            hand: None,
            _listeners: [listen("hashchange", || Msg::Address), listen("resize", || Msg::Size), keys],
        };
        if page.player.cable_to_cut().is_some() && browser::was_cut() {
            link.send_message(Msg::Press(Press::Go));
        }
        link.send_message(Msg::Size);
        page
    }

    fn update(&mut self, ctx: &Context<Self>, message: Msg) -> bool {
        match message {
            // Who looked up a word comes back to the end of the scene that they left.
            Msg::Address if browser::is_marked() && self.player.is_over() && self.is_in_address() => {}
            // Meanwhile the scene waits.
            Msg::Address if browser::hash().starts_with(browser::INDEX) => {}
            Msg::Address | Msg::Again => {
                self.player = open(ctx.props());
                self.explains = false;
            }
            Msg::Size => self.tall = browser::is_tall(),
            Msg::Why => self.explains = !self.explains,
            Msg::Key(key) => return self.key(ctx, &key),
            Msg::Hand(hand) => {
                let cuts = self.player.cable_to_cut().is_some();
                let crossed =
                    cuts && self.hand.zip(hand).is_some_and(|(from, to)| browser::crosses_handle(from, to));
                self.hand = hand;
                if !crossed {
                    return false;
                }
                self.press(ctx, Press::Go);
            }
            Msg::Press(press) => self.press(ctx, press),
            Msg::Frame(now_ms) => {
                let seconds = ((now_ms - self.last_ms) / 1000.0).clamp(0.0, FRAME_S);
                self.last_ms = now_ms;
                return self.pass(ctx, seconds);
            }
            Msg::Later(seconds) => return self.pass(ctx, seconds),
        }
        self.go_on(ctx);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let player = &self.player;
        let (scene, scenes) = (player.scene(), &ctx.props().scenes);
        if let Some(view) = self.other_view(ctx) {
            return html! { <><Top scenes={scenes.clone()} played={self.played.clone()} />{ view }</> };
        }
        html! {
            <>
                if browser::is_embed() {
                    <a class="whole" href={format!("theatre.html{}", browser::hash())}>{ texts::OPEN_IN_NETSPLIT }</a>
                } else {
                    <Top scenes={scenes.clone()} played={self.played.clone()} scene={scene.slug.clone()} again={link.callback(|()| Msg::Again)} />
                }
                <Stage picture={picture::picture(player, self.tall)} press={link.callback(Msg::Press)} hand={link.callback(Msg::Hand)} />
                <Strip
                    sentence={player.sentence()}
                    people={scene.people.iter().map(|person| person.name.clone()).collect::<Vec<_>>()}
                    buttons={self.buttons(scenes)}
                    is_first={scene.slug == scenes[0].slug}
                    card={if player.is_over() { scene.card.clone() } else { String::new() }}
                    is_through={player.is_finished()}
                    press={link.callback(Msg::Press)}
                    why={(player.is_over() && !scene.why.is_empty()).then(|| link.callback(|()| Msg::Why))}
                    after={if player.is_over() { scene.after.clone() } else { String::new() }}
                    lab={if player.has_won() { self.lab() } else { None }}
                />
                if self.is_black { <div class="black"></div> }
                if self.explains {
                    <Why scene={Rc::clone(scene)} link={self.lab()} close={link.callback(|()| Msg::Why)} />
                }
            </>
        }
    }
}

/// The scene in the address, or else the first.
fn open(Props { door, scenes, .. }: &Props) -> Player {
    let hash = browser::hash();
    let name = hash.strip_prefix(browser::SCENE);
    let named = scenes.iter().find(|scene| Some(scene.slug.as_str()) == name && !scene.beats.is_empty());
    Player::new(Rc::clone(named.unwrap_or(&scenes[0])), door.bundle)
}

impl App {
    fn is_in_address(&self) -> bool {
        browser::hash().strip_prefix(browser::SCENE) == Some(&self.player.scene().slug)
    }

    /// The address of the shown run in the lab.
    fn lab(&self) -> Option<String> {
        self.player.link().map(|link| format!("lab.html#/lab/{link}"))
    }

    /// What stands there if the address names no scene.
    fn other_view(&self, ctx: &Context<Self>) -> Option<Html> {
        (ctx.props().door.view)(&browser::hash(), ctx.props(), &self.played)
    }

    fn press(&mut self, ctx: &Context<Self>, press: Press) {
        if let (Press::Play, Some(play)) = (press, &self.player.scene().play) {
            self.player = Player::new(Rc::clone(play), ctx.props().door.bundle);
            return;
        }
        if press != Press::Next {
            self.player.press(press);
            return;
        }
        if browser::is_embed() {
            return ctx.link().send_message(Msg::Again);
        }
        if let Some(lab) = self.lab().filter(|_| self.player.scene().next_scene == scene::LAB) {
            return browser::go_to(lab.trim_start_matches("lab.html"));
        }
        // The last scene leads to the list of all scenes.
        let next = self.next(&ctx.props().scenes).map(|next| format!("{}{}", browser::SCENE, next.slug));
        browser::go_to(next.as_deref().unwrap_or(browser::CHAPTER));
    }

    /// The start page leads to the first scene that was not played yet.
    fn next<'a>(&self, scenes: &'a [Rc<Scene>]) -> Option<&'a Rc<Scene>> {
        let scene = self.player.scene();
        if !scene.next_scene.is_empty() {
            return scenes.iter().find(|other| other.slug == scene.next_scene);
        }
        let mut after = scenes.iter().skip_while(|other| other.slug != scene.slug).skip(1);
        let is_start = scene.slug == scenes[0].slug;
        after.find(|scene| !is_start || !self.played.contains(&scene.slug))
    }

    /// On the start page, people who come back can go on where they were.
    fn buttons(&self, scenes: &[Rc<Scene>]) -> Vec<Button> {
        let mut buttons = self.player.buttons();
        // A frame shows the one scene that its page is about.
        if browser::is_embed() {
            let next = buttons.iter_mut().filter(|button| button.press == Press::Next);
            next.for_each(|button| texts::START_OVER.clone_into(&mut button.label));
            return buttons;
        }
        let comes_back = self.player.cable_to_cut().is_some() && self.played.len() > 1;
        if let Some(next) = self.next(scenes).filter(|_| comes_back) {
            buttons.push(Button {
                label: texts::go_on(&next.title),
                press: Press::Next,
                is_primary: false,
                knob: None,
            });
        }
        buttons
    }

    /// One key goes forward and one back, as on a clicker; numbers choose.
    fn key(&mut self, ctx: &Context<Self>, key: &KeyboardEvent) -> bool {
        let link = ctx.link();
        let name = key.key();
        if self.other_view(ctx).is_some() {
            return false;
        }
        if matches!(name.as_str(), "." | "b" | "B") || self.is_black {
            self.is_black = !self.is_black;
            return true;
        }
        if name == "Escape" && self.explains {
            link.send_message(Msg::Why);
        }
        if matches!(name.as_str(), "PageUp" | "ArrowLeft") {
            link.send_message(Msg::Again);
            return false;
        }
        let buttons = self.buttons(&ctx.props().scenes);
        let number = name.parse().ok().and_then(|number: usize| buttons.get(number.checked_sub(1)?));
        // The focused element takes Enter for itself.
        let is_free = browser::let_go_of_focus(matches!(name.as_str(), "PageDown" | "ArrowRight"));
        let goes_on = matches!(name.as_str(), "PageDown" | "ArrowRight")
            || is_free && matches!(name.as_str(), "Enter" | " ");
        let main = self.player.next_press().filter(|_| goes_on);
        if let Some(press) = number.map(|button| button.press).or(main) {
            key.prevent_default();
            link.send_message(Msg::Press(press));
        }
        false
    }

    /// Lets time pass, and waits until something changes: while nothing moves, nothing is drawn.
    fn pass(&mut self, ctx: &Context<Self>, seconds: f64) -> bool {
        self.next = None;
        let mut changes = self.player.tick(seconds);
        if browser::is_still() {
            self.player.skip();
            changes = self.player.tick(0.0);
        }
        let link = ctx.link().clone();
        match changes {
            Some(0.0) => self.go_on(ctx),
            Some(later) => {
                let timer =
                    Timeout::new((later * 1000.0) as u32, move || link.send_message(Msg::Later(later)));
                self.next = Some(Next::Timer(timer));
            }
            None => self.remember(),
        }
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

    /// Remembers that a scene was played.
    fn remember(&mut self) {
        if self.player.is_over() && self.is_in_address() {
            browser::mark();
        }
        let slug = &self.player.scene().slug;
        if self.player.is_over() && !self.played.contains(slug) {
            // Other tabs may have kept more since.
            let kept =
                browser::played().into_iter().filter(|name| name != slug && !self.played.contains(name));
            self.played.extend(kept.chain([slug.clone()]).collect::<Vec<_>>());
            browser::keep_played(&self.played);
        }
    }
}
