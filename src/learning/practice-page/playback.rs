//! Plays one of a question's runs on the space-time diagram, with a slider for the time.

use gloo::render::{AnimationFrame, request_animation_frame};
use netsplit_diagram_page::DiagramView;
use netsplit_practice::Question;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::{Shared, browser, texts};

const DURATION_MS: f64 = 2500.0;
const SLIDER_STEPS: f64 = 100.0;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) question: Shared<Question>,
    pub(crate) run: usize,
}

pub(crate) struct Playback {
    /// How much of the run is shown, from 0 to 1.
    fraction: f64,
    /// The time of the first frame.
    started_ms: Option<f64>,
    /// Dropping it stops the playback.
    frame: Option<AnimationFrame>,
}

pub(crate) enum Message {
    Play,
    Frame(f64),
    Seek(f64),
}

impl Component for Playback {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let frame = (!browser::is_still()).then(|| next_frame(ctx));
        Self { fraction: if frame.is_some() { 0.0 } else { 1.0 }, started_ms: None, frame }
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Play => (self.started_ms, self.frame) = (None, Some(next_frame(ctx))),
            Message::Frame(now_ms) => {
                self.fraction = ((now_ms - *self.started_ms.get_or_insert(now_ms)) / DURATION_MS).min(1.0);
                self.frame = (self.fraction < 1.0).then(|| next_frame(ctx));
            }
            Message::Seek(fraction) => (self.fraction, self.frame) = (fraction, None),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (question, run, fraction) = (ctx.props().question.clone(), ctx.props().run, self.fraction);
        let (events, note) = (question.runs[run].diagram().events(), question.runs[run].note);
        let draw = Callback::from(move |canvas| question.runs[run].diagram().draw(fraction, canvas));
        let oninput = ctx.link().callback(|event: InputEvent| {
            Message::Seek(event.target_unchecked_into::<HtmlInputElement>().value_as_number() / SLIDER_STEPS)
        });
        html! {
            <div class="playback">
                <DiagramView {draw} {events} />
                <div class="playback-controls">
                    <button type="button" class="action compact" data-control="play" onclick={ctx.link().callback(|_| Message::Play)}>{ texts::PLAY }</button>
                    <input type="range" aria-label={texts::TIME} max={SLIDER_STEPS.to_string()} value={format!("{:.0}", fraction * SLIDER_STEPS)} {oninput} />
                </div>
                if !note.is_empty() { <small>{ note }</small> }
            </div>
        }
    }
}

fn next_frame(ctx: &Context<Playback>) -> AnimationFrame {
    let link = ctx.link().clone();
    request_animation_frame(move |now_ms| link.send_message(Message::Frame(now_ms)))
}
