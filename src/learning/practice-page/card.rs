//! One question: the reader's entry, and after marking, the explanation and the runs.

use netsplit_diagram_page::DiagramView;
use netsplit_practice::figure::Figure;
use netsplit_practice::question::{Choice, Entry, Form, Marking};
use netsplit_practice::{Kind, Question};
use yew::prelude::*;

use crate::figure::Inputs;
use crate::playback::Playback;
use crate::{Shared, browser, texts};

/// With more choices than this, only the right and the mistaken ones are explained.
const MOST_REASONS: usize = 5;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) kind: &'static Kind,
    pub(crate) question: Shared<Question>,
    /// The id of the scene that teaches it.
    pub(crate) scene: &'static str,
    /// Whether the reader has already missed it. A new card then starts with the answer.
    pub(crate) is_missed: bool,
    /// The label of the button that leaves the question.
    pub(crate) next: &'static str,
    /// Reports once whether the answer was right.
    pub(crate) on_marked: Callback<bool>,
    pub(crate) on_next: Callback<()>,
}

pub(crate) struct Card {
    entry: Entry,
    marking: Option<Marking>,
    /// The verdict, or the problem with the entry.
    status: String,
    /// The index of the run that is shown.
    run: Option<usize>,
    /// Marking disables the inputs, so the next render moves the focus to the button.
    moves_focus: bool,
    button: NodeRef,
}

pub(crate) enum Message {
    Select(usize),
    Type(usize, String),
    Submit,
    GiveUp,
    ShowRun(usize),
}

impl Component for Card {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let Props { question, is_missed, .. } = ctx.props();
        let marking = is_missed.then(|| question.unanswered());
        Self {
            entry: question.empty_entry(),
            status: if *is_missed { texts::revealed(question.answer()) } else { String::new() },
            run: marking.as_ref().and_then(|marking| question.run_for(marking)),
            marking,
            moves_focus: false,
            button: NodeRef::default(),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        let question = &ctx.props().question;
        match (message, self.marking.is_some()) {
            (Message::ShowRun(run), _) => self.run = Some(run),
            (Message::Submit, true) => ctx.props().on_next.emit(()),
            (_, true) => return false,
            (Message::Select(choice), _) => {
                question.select(&mut self.entry, choice);
                self.status.clear();
            }
            (Message::Type(field, text), _) => self.entry.typed[field] = text,
            (Message::Submit, _) => match question.mark(&self.entry) {
                Ok(marking) if marking.is_right() => self.finish(ctx, marking, texts::RIGHT.to_owned()),
                Ok(marking) => self.finish(ctx, marking, texts::wrong(question.answer())),
                Err(problem) => self.status = problem,
            },
            (Message::GiveUp, _) => {
                self.entry = question.empty_entry();
                self.finish(ctx, question.unanswered(), texts::revealed(question.answer()));
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (Props { kind, question, scene, next, .. }, link) = (ctx.props(), ctx.link());
        let inputs = Inputs {
            question,
            entry: &self.entry,
            marking: self.marking.as_ref(),
            on_select: link.callback(Message::Select),
            on_type: link.callback(|(field, text)| Message::Type(field, text)),
            on_submit: link.callback(|()| Message::Submit),
        };
        let onsubmit = link.callback(|event: SubmitEvent| {
            event.prevent_default();
            Message::Submit
        });
        let result = self.marking.as_ref().map(|marking| if marking.is_right() { "right" } else { "wrong" });
        let has_diagram = matches!(question.figure, Figure::Diagram(_));
        let diagram = match &question.figure {
            Figure::Diagram(_) if self.run.is_some() => self.playback(ctx),
            Figure::Diagram(diagram) => {
                let own = (**diagram).clone();
                html! { <DiagramView draw={Callback::from(move |canvas| own.draw(1.0, canvas))} events={diagram.events()} /> }
            }
            Figure::Table(_) | Figure::Map(_) => Html::default(),
        };
        html! {
            <form class="question" data-kind={kind.id} data-taught-by={*scene} data-result={result} {onsubmit}>
                <div class="prompt">
                    <p>{ question.given.clone() }</p>
                    <p id="ask"><b>{ question.ask.clone() }</b>{ hint(question) }</p>
                </div>
                <div class="question-figure" role="group" aria-labelledby="ask">{ diagram }{ inputs.picture() }</div>
                <div class="answers" role="group" aria-labelledby="ask">{ inputs.answers() }</div>
                <div class="marking">
                    <p role="status" class={result}>{ self.status.clone() }</p>
                    <div class="actions">
                        <button class="action filled" ref={self.button.clone()} data-control="submit" data-main="">
                            { if result.is_some() { next } else { texts::CHECK } }
                        </button>
                        if result.is_none() {
                            <button class="action" type="button" data-control="give-up" onclick={link.callback(|_| Message::GiveUp)}>{ texts::GIVE_UP }</button>
                        }
                        if result == Some("wrong") { { review_link(scene) } }
                    </div>
                </div>
                if let Some(marking) = &self.marking {
                    { explanation(question, marking) }
                    <div class="runs">if !has_diagram { { self.playback(ctx) } }{ self.run_buttons(ctx) }</div>
                }
            </form>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if std::mem::take(&mut self.moves_focus) {
            browser::focus(&self.button);
        }
    }
}

impl Card {
    fn finish(&mut self, ctx: &Context<Self>, marking: Marking, verdict: String) {
        ctx.props().on_marked.emit(marking.is_right());
        self.run = ctx.props().question.run_for(&marking).filter(|_| !marking.is_right());
        (self.marking, self.status, self.moves_focus) = (Some(marking), verdict, true);
    }

    fn run_buttons(&self, ctx: &Context<Self>) -> Html {
        let runs = &ctx.props().question.runs;
        let button = |index: usize| {
            let (onclick, is_shown) =
                (ctx.link().callback(move |_| Message::ShowRun(index)), self.run == Some(index));
            html! { <button type="button" class="action compact" aria-pressed={is_shown.to_string()} {onclick}>{ runs[index].label.clone() }</button> }
        };
        html! {
            if !runs.is_empty() {
                <div class="run-buttons" role="group" aria-label={texts::RUNS}><span>{ texts::WATCH }</span>{ for (0..runs.len()).map(button) }</div>
            }
        }
    }

    fn playback(&self, ctx: &Context<Self>) -> Html {
        html! { if let Some(run) = self.run { <Playback key={run} question={ctx.props().question.clone()} {run} /> } }
    }
}

pub(crate) fn review_link(scene: &str) -> Html {
    html! { if let Some((href, name)) = browser::scene(scene) { <a class="review" data-control="review" {href}>{ texts::review(name) }</a> } }
}

pub(crate) fn hint(question: &Question) -> Html {
    html! { if matches!(question.form, Form::Many(_)) { { " " }<small>{ texts::SELECT_ALL }</small> } }
}

fn explanation(question: &Question, marking: &Marking) -> Html {
    let choices = question.choices();
    let is_explained = |(index, choice): &(usize, &Choice)| {
        !choice.reason.is_empty()
            && (choices.len() <= MOST_REASONS || choice.is_right || marking.mistakes.contains(index))
    };
    let reason = |(_, choice): (usize, &Choice)| html! { <li><b>{ format!("{}: ", choice.label) }</b>{ choice.reason.clone() }</li> };
    html! {
        <div class="explanation">
            <p>{ question.explanation.clone() }</p>
            <ul>{ for choices.iter().enumerate().filter(is_explained).map(reason) }</ul>
        </div>
    }
}
