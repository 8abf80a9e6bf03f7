//! Shows a space-time diagram in a page, and reports drags, taps and keys. [`netsplit_diagram`] draws the picture; the owner of
//! this component decides what an [`Input`] does.

mod controls;
mod size;
mod texts;

use gloo::events::{EventListener, EventListenerOptions};
use netsplit_browser::element::Watch;
use netsplit_diagram::draw::Target;
use netsplit_diagram::draw::geometry::Point;
use netsplit_diagram::edit::{Address, Choice, Grip, Menu};
use netsplit_diagram::{Canvas, Picture};
use netsplit_sim::time::Time;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, SvgElement};
use yew::prelude::*;

pub use crate::size::watch_size;

/// How far from an arrow a tap may land, in the picture's units.
const REACH: f64 = 14.0;

#[derive(Clone, Debug, PartialEq)]
pub enum Input {
    /// A drag begins. A key press is a whole drag of its own.
    Grab(Grip),
    /// The grabbed handle moves to this time, which is within its range.
    Move(Time),
    Release,
    Choose(Menu, Choice),
    /// A tap on the picture itself.
    Tap(Option<Target>),
}

#[derive(Properties)]
pub struct Props {
    /// It is called whenever the owner renders, and when the size changes.
    pub draw: Callback<Canvas, Picture>,
    /// The events as sentences, for screen readers.
    #[prop_or_default]
    pub events: Vec<String>,
    /// The time that a handle announces as 0.
    #[prop_or_default]
    pub zero: Time,
    #[prop_or_default]
    pub input: Callback<Input>,
}

/// `draw` reads state that the properties can't compare.
impl PartialEq for Props {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// It fills the room that its parent's style sheet gives to `.sd-view`.
pub struct DiagramView {
    canvas: Option<Canvas>,
    picture: Picture,
    drag: Option<Drag>,
    /// The message whose menu is open.
    open: Option<Address>,
    /// Whether the next render moves the focus into the menu, or back to its button.
    moves_focus: bool,
    opener: Option<SvgElement>,
    sheet: NodeRef,
    page: NodeRef,
    first_choice: NodeRef,
    listeners: Option<(Option<Watch>, EventListener)>,
}

struct Drag {
    pointer: i32,
    grip: Grip,
    /// The handle follows the pointer from where it was grabbed, so that it doesn't jump.
    grabbed: Point,
    last: Time,
}

pub enum Message {
    Resized(Canvas),
    Down(PointerEvent, Grip),
    Move(PointerEvent),
    Up(PointerEvent),
    Click(MouseEvent),
    Nudge(Grip, Time),
    Open(Option<Address>),
    Choose(Menu, Choice),
}

impl Component for DiagramView {
    type Message = Message;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self {
            canvas: None,
            picture: Picture::default(),
            drag: None,
            open: None,
            moves_focus: false,
            opener: None,
            sheet: NodeRef::default(),
            page: NodeRef::default(),
            first_choice: NodeRef::default(),
            listeners: None,
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        self.redraw(ctx);
        true
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        let input = &ctx.props().input;
        match message {
            Message::Resized(canvas) if self.canvas != Some(canvas) => {
                self.canvas = Some(canvas);
                self.redraw(ctx);
                return true;
            }
            Message::Down(event, grip) if self.drag.is_none() && event.button() == 0 => {
                if let Some(page) = self.page.cast::<Element>() {
                    // Fails if the pointer is already gone, and then no more events come.
                    let _ = page.set_pointer_capture(event.pointer_id());
                }
                let (pointer, grabbed, last) = (event.pointer_id(), self.point(&event), grip.at);
                self.drag = Some(Drag { pointer, grip: grip.clone(), grabbed, last });
                input.emit(Input::Grab(grip));
            }
            Message::Move(event) => {
                self.drag_to(&event).into_iter().for_each(|to| input.emit(Input::Move(to)));
            }
            Message::Up(event) if self.drag.take_if(|drag| drag.pointer == event.pointer_id()).is_some() => {
                input.emit(Input::Release);
            }
            Message::Click(event) => {
                let target = self.picture.target_at(self.point(&event), REACH);
                let menu =
                    self.picture.menus.iter().find(|(menu, _)| target == Some(Target::Message(menu.message)));
                self.set_open(menu.map(|(menu, _)| menu.address.clone()));
                input.emit(Input::Tap(target));
                return true;
            }
            Message::Nudge(grip, to) => [Input::Grab(grip), Input::Move(to), Input::Release]
                .into_iter()
                .for_each(|one| input.emit(one)),
            Message::Open(address) => {
                self.set_open(address);
                return true;
            }
            Message::Choose(menu, choice) => {
                self.set_open(None);
                input.emit(Input::Choose(menu, choice));
                return true;
            }
            Message::Resized(_) | Message::Down(..) | Message::Up(_) => {}
        }
        false
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (link, picture, props) = (ctx.link(), &self.picture, ctx.props());
        let open = picture.menus.iter().find(|(menu, _)| Some(&menu.address) == self.open.as_ref());
        // After a drag, the browser clicks the element that captured the pointer. That is no tap.
        let onclick = link.batch_callback(|event: MouseEvent| {
            event.target_dyn_into::<Element>()?.closest(".sd").ok()??;
            Some(Message::Click(event))
        });
        html! {
            <div class={classes!("sd-view", picture.axes.is_vertical.then_some("sd-vertical"))} role="group" aria-label={texts::DIAGRAM}
                data-arrows={picture.arrows.to_string()}>
                <div class="sd-sheet" ref={self.sheet.clone()}>
                    <div class="sd-page" ref={self.page.clone()} {onclick} onpointermove={link.callback(Message::Move)}
                        onpointerup={link.callback(Message::Up)} onpointercancel={link.callback(Message::Up)}>
                        if self.canvas.is_some() {
                            { Html::from_html_unchecked(picture.svg().into()) }
                            if let Some(ruler) = picture.pinned_ruler.clone() {
                                <div class="sd-pinned">{ Html::from_html_unchecked(ruler.into()) }</div>
                            }
                            <svg class="sd-controls" viewBox={format!("0 0 {:.1} {:.1}", picture.size.0, picture.size.1)}>
                                <g>{ controls::menu_buttons(picture, link) }</g>
                                <g>{ controls::handles(picture, props.zero, link) }</g>
                            </svg>
                        }
                    </div>
                </div>
                if let Some((menu, _)) = open { { controls::menu(menu, &self.first_choice, link) } }
                if !props.events.is_empty() {
                    <ol class="sd-events" aria-label={texts::EVENTS}>{ for props.events.iter().map(|text| html! { <li>{ text.clone() }</li> }) }</ol>
                }
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        if let Some(sheet) = self.sheet.cast::<Element>().filter(|_| is_first) {
            let resized = ctx.link().callback(Message::Resized);
            size::canvas(&sheet).into_iter().for_each(|canvas| resized.emit(canvas));
            // Browsers ignore `touch-action` on the parts of an SVG, so a finger on a handle would scroll the page.
            let options = EventListenerOptions::enable_prevent_default();
            let touches = EventListener::new_with_options(&sheet, "touchstart", options, |event| {
                let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
                if target.is_some_and(|target| matches!(target.closest("[data-handle]"), Ok(Some(_)))) {
                    event.prevent_default();
                }
            });
            self.listeners = Some((watch_size(&sheet, move |canvas| resized.emit(canvas)), touches));
        }
        // Focusing fails only in a document that can't have the focus.
        if std::mem::take(&mut self.moves_focus) {
            let _ = match self.first_choice.cast::<HtmlElement>().filter(|_| self.open.is_some()) {
                Some(choice) => choice.focus(),
                None => self.opener.take().map_or(Ok(()), |opener| opener.focus()),
            };
        }
    }
}

impl DiagramView {
    fn redraw(&mut self, ctx: &Context<Self>) {
        if let Some(canvas) = self.canvas {
            self.picture = ctx.props().draw.emit(canvas);
        }
    }

    fn set_open(&mut self, address: Option<Address>) {
        if address.is_some() {
            let focused = self.page.cast::<Element>().and_then(|page| page.query_selector(":focus").ok()?);
            self.opener = focused.and_then(|focused| focused.dyn_into().ok());
        }
        self.moves_focus = self.open != address;
        self.open = address;
    }

    /// The position of a pointer in the picture's units.
    fn point(&self, event: &MouseEvent) -> Point {
        let Some(page) = self.page.cast::<Element>().map(|page| page.get_bounding_client_rect()) else {
            return Point::default();
        };
        let scale = self.picture.size.0 / page.width().max(1.0);
        Point {
            x: (f64::from(event.client_x()) - page.left()) * scale,
            y: (f64::from(event.client_y()) - page.top()) * scale,
        }
    }

    /// The time to which a move of the pointer takes the grabbed handle, if that is a new one.
    fn drag_to(&mut self, event: &PointerEvent) -> Option<Time> {
        let pointer = self.drag.is_some().then(|| self.point(event))?;
        let (drag, axes) =
            (self.drag.as_mut().filter(|drag| drag.pointer == event.pointer_id())?, &self.picture.axes);
        let start = axes.along(drag.grip.at.min(axes.to));
        let moved = Point { x: start + pointer.x - drag.grabbed.x, y: start + pointer.y - drag.grabbed.y };
        let to = axes.rounded(axes.time_at(moved)).min(drag.grip.range.1).max(drag.grip.range.0);
        (std::mem::replace(&mut drag.last, to) != to).then_some(to)
    }
}
