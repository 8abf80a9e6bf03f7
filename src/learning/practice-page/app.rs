//! Follows the page's address, moves from question to question, and keeps the scores.

use gloo::events::EventListener;
use netsplit_practice::address::{Address, MIXED, SECTIONS};
use netsplit_practice::quiz::{LENGTH, Quiz};
use netsplit_practice::scores::Scores;
use netsplit_practice::{Kind, Question};
use netsplit_sim::revision::Revision;
use yew::prelude::*;

use crate::card::Card;
use crate::sheet::Sheet;
use crate::{Shared, browser, texts};

/// A quiz's seed is short enough to read out to a class.
const QUIZ_SEEDS: u32 = 1_000_000;

pub(crate) type Asked = (&'static Kind, Shared<Question>);

pub(crate) struct App {
    mode: Mode,
    scores: Scores,
    /// The quiz that the link to a new quiz opens.
    offered: Quiz,
    /// Counts the screens, so that each question gets a fresh card.
    screen: u32,
    /// Whether the next render moves the focus to the heading.
    moves_focus: bool,
    heading: NodeRef,
    _listener: EventListener,
}

enum Mode {
    Endless {
        title: String,
        kinds: Vec<&'static Kind>,
        asked: Asked,
    },
    /// `current` is past the last question once the quiz is finished.
    Quiz {
        quiz: Quiz,
        questions: Vec<Asked>,
        results: Vec<bool>,
        current: usize,
    },
    Failed(String),
}

pub(crate) enum Message {
    AddressChanged,
    Marked(bool),
    Next,
    Retake,
}

fn draw_question(scores: &Scores, kinds: &[&'static Kind], previous: Option<&Kind>) -> Asked {
    let seed = browser::random(u32::MAX).into();
    let kind = scores.next_kind(kinds, previous, seed);
    (kind, Shared::new(kind.question(seed, Revision::CURRENT)))
}

impl Mode {
    fn new(address: Result<Address, String>, scores: &Scores) -> Self {
        match address {
            Ok(Address::Endless { title, kinds }) => {
                Self::Endless { title, asked: draw_question(scores, &kinds, None), kinds }
            }
            Ok(Address::Quiz(quiz)) => {
                let questions = quiz.questions().into_iter().map(|(kind, one)| (kind, Shared::new(one)));
                let mut results = browser::stored_results(quiz);
                results.truncate(LENGTH);
                Self::Quiz { quiz, questions: questions.collect(), current: results.len(), results }
            }
            Err(problem) => Self::Failed(problem),
        }
    }

    fn asked(&self) -> Option<&Asked> {
        match self {
            Self::Endless { asked, .. } => Some(asked),
            Self::Quiz { questions, current, .. } => questions.get(*current),
            Self::Failed(_) => None,
        }
    }
}

impl Component for App {
    type Message = Message;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let (scores, link) = (browser::stored_scores().unwrap_or_default(), ctx.link().clone());
        let address = Address::read(&browser::fragment()).unwrap_or_else(|| Ok(Address::mixed()));
        Self {
            mode: Mode::new(address, &scores),
            scores,
            offered: Quiz::new(browser::random(QUIZ_SEEDS)),
            screen: 0,
            moves_focus: false,
            heading: NodeRef::default(),
            _listener: EventListener::new(&browser::window(), "hashchange", move |_| {
                link.send_message(Message::AddressChanged);
            }),
        }
    }

    fn update(&mut self, _: &Context<Self>, message: Message) -> bool {
        match (message, &mut self.mode) {
            (Message::AddressChanged, _) => {
                let Some(address) = Address::read(&browser::fragment()) else { return false };
                self.mode = Mode::new(address, &self.scores);
                self.offered = Quiz::new(browser::random(QUIZ_SEEDS));
            }
            (Message::Marked(is_right), _) => {
                self.record(is_right);
                return true;
            }
            (Message::Next, Mode::Endless { kinds, asked, .. }) => {
                *asked = draw_question(&self.scores, kinds, Some(asked.0));
            }
            (Message::Next, Mode::Quiz { results, current, .. }) => *current = results.len(),
            (Message::Retake, Mode::Quiz { quiz, results, current, .. }) => {
                (*results, *current) = (Vec::new(), 0);
                browser::store_results(*quiz, results);
            }
            (Message::Next | Message::Retake, _) => {}
        }
        (self.screen, self.moves_focus) = (self.screen + 1, true);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let heading = match (&self.mode, self.mode.asked()) {
            (Mode::Endless { title, kinds, .. }, Some((kind, _))) if kinds.len() > 1 => {
                texts::within(title, kind.title)
            }
            (Mode::Quiz { current, .. }, Some((kind, _))) => texts::position(current + 1, LENGTH, kind.title),
            (Mode::Quiz { quiz, .. }, None) => texts::quiz(quiz.seed),
            (Mode::Endless { title, .. }, _) => title.clone(),
            (Mode::Failed(_), _) => texts::BAD_LINK.to_owned(),
        };
        let is_last = matches!(self.mode, Mode::Quiz { current, .. } if current + 1 == LENGTH);
        let card = self.mode.asked().map(|(kind, question)| {
            html! {
                <Card key={self.screen} kind={*kind} question={question.clone()} next={if is_last { texts::FINISH } else { texts::NEXT }}
                    on_marked={ctx.link().callback(Message::Marked)} on_next={ctx.link().callback(|()| Message::Next)} />
            }
        });
        html! {
            <>
                <div class="practice-bar">
                    <h2 ref={self.heading.clone()} tabindex="-1">{ heading }</h2>
                    { self.tools() }
                </div>
                <div class={matches!(self.mode, Mode::Quiz { .. }).then_some("in-quiz")}>{ card.unwrap_or_else(|| self.ending(ctx)) }</div>
                if let Mode::Quiz { quiz, questions, .. } = &self.mode { <Sheet quiz={*quiz} questions={questions.clone()} /> }
            </>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        browser::show_scores(&self.scores);
        if std::mem::take(&mut self.moves_focus) {
            browser::focus(&self.heading);
            browser::scroll_to_top();
        }
    }
}

impl App {
    fn record(&mut self, is_right: bool) {
        let Some((kind, _)) = self.mode.asked() else { return };
        // Another tab may have added results.
        self.scores = browser::stored_scores().unwrap_or_else(|| self.scores.clone());
        self.scores.add(kind, is_right);
        browser::store_scores(&self.scores);
        if let Mode::Quiz { quiz, results, .. } = &mut self.mode {
            results.push(is_right);
            browser::store_results(*quiz, results);
        }
    }

    /// `static/scripts/site/sharing.js` runs the two buttons.
    fn tools(&self) -> Html {
        let [topics, exercises] = SECTIONS.map(|id| format!("#{id}"));
        html! {
            <div class="page-tools">
                if let Mode::Quiz { quiz, .. } = &self.mode {
                    <span key={quiz.fragment()}>
                        <span hidden=true>{ browser::link_to(*quiz) }</span>
                        <button data-copy="quiz">{ texts::COPY_LINK }</button>
                    </span>
                } else {
                    <a href={self.offered.fragment()} data-control="start-quiz">{ texts::START_QUIZ }</a>
                }
                if matches!(self.mode, Mode::Quiz { .. }) {
                    <button data-control="print">{ texts::PRINT }</button>
                } else {
                    <a href={topics}>{ texts::CHOOSE_TOPIC }</a>
                    <a href={exercises}>{ texts::EXERCISES }</a>
                }
            </div>
        }
    }

    /// A finished quiz's score, or the problem with the address.
    fn ending(&self, ctx: &Context<Self>) -> Html {
        let practise = html! { <a class="action" href={format!("#{MIXED}")}>{ texts::PRACTISE_ALL }</a> };
        let result = |((kind, _), is_right): (&Asked, &bool)| {
            let (class, word) =
                if *is_right { ("right", texts::WAS_RIGHT) } else { ("wrong", texts::WAS_MISSED) };
            html! { <li><a href={format!("#{}", kind.id)}>{ kind.title }<small {class}>{ word }</small></a></li> }
        };
        match &self.mode {
            Mode::Quiz { questions, results, .. } => html! {
                <div class="practice-ending" data-quiz-score={results.iter().filter(|is| **is).count().to_string()}>
                    <p class="intro">{ texts::quiz_score(results.iter().filter(|is| **is).count(), LENGTH) }</p>
                    <p class="note">{ texts::PRACTISE_MISSED }</p>
                    <ol class="link-list">{ for questions.iter().zip(results).map(result) }</ol>
                    <p class="actions">
                        <a class="action filled" href={self.offered.fragment()}>{ texts::NEW_QUIZ }</a>
                        <button class="action" data-control="retake" onclick={ctx.link().callback(|_| Message::Retake)}>{ texts::RETAKE }</button>
                        { practise }
                    </p>
                </div>
            },
            Mode::Failed(problem) => html! {
                <div class="practice-ending"><p role="alert">{ problem.clone() }</p><p class="actions">{ practise }</p></div>
            },
            Mode::Endless { .. } => Html::default(),
        }
    }
}
