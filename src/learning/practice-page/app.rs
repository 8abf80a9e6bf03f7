//! Follows the page's address, moves from question to question, and keeps the scores.

use gloo::events::EventListener;
use netsplit_practice::address::{Address, MIXED, SECTIONS};
use netsplit_practice::quiz::Quiz;
use netsplit_practice::scores::Scores;
use netsplit_practice::{Kind, Question};
use yew::prelude::*;

use crate::card::Card;
use crate::sheet::Sheet;
use crate::{Shared, browser, score, texts};

/// A quiz's seed is short enough to read out to a class.
const QUIZ_SEEDS: u32 = 1_000_000;

#[derive(Clone, PartialEq)]
pub(crate) struct Asked {
    pub(crate) kind: &'static Kind,
    pub(crate) scene: &'static str,
    pub(crate) question: Shared<Question>,
}

impl From<netsplit_practice::Asked> for Asked {
    fn from(asked: netsplit_practice::Asked) -> Self {
        Self { kind: asked.kind, scene: asked.scene, question: Shared::new(asked.question) }
    }
}

pub(crate) struct App {
    /// The page of a chapter's quiz offers nothing but quizzes on this chapter.
    own_chapter: Option<u32>,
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
        chapter: Option<u32>,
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

fn draw_question(
    scores: &Scores,
    kinds: &[&'static Kind],
    chapter: Option<u32>,
    previous: Option<&Kind>,
) -> Asked {
    let seed = browser::random(u32::MAX).into();
    scores.next_kind(kinds, previous, seed).ask(chapter, seed).into()
}

fn draw_quiz(chapter: Option<u32>) -> Quiz {
    let seed = browser::random(QUIZ_SEEDS);
    chapter.and_then(|chapter| Quiz::of_chapter(chapter, seed)).unwrap_or(Quiz::new(seed))
}

/// `None` if the address names only a place on the page.
fn read_address(own_chapter: Option<u32>) -> Option<Result<Address, String>> {
    let fragment = browser::fragment();
    match (Address::read(&fragment)?, own_chapter) {
        (_, Some(_)) if !Address::names_quiz(&fragment) => None,
        (Ok(Address::Quiz(quiz)), Some(chapter)) if quiz.chapter() != own_chapter => {
            Some(Err(texts::other_quiz(chapter)))
        }
        (address, _) => Some(address),
    }
}

impl Mode {
    fn new(address: Result<Address, String>, scores: &Scores) -> Self {
        match address {
            Ok(Address::Endless { title, kinds, chapter }) => {
                Self::Endless { title, asked: draw_question(scores, &kinds, chapter, None), kinds, chapter }
            }
            Ok(Address::Quiz(quiz)) => {
                let questions: Vec<_> = quiz.questions().into_iter().map(Asked::from).collect();
                let (results, current) = browser::stored_results(quiz, questions.len());
                Self::Quiz { quiz, questions, results, current }
            }
            Err(problem) => Self::Failed(problem),
        }
    }

    fn chapter(&self) -> Option<u32> {
        match self {
            Self::Endless { chapter, .. } => *chapter,
            Self::Quiz { quiz, .. } => quiz.chapter(),
            Self::Failed(_) => None,
        }
    }

    fn is_finished_quiz(&self) -> bool {
        matches!(self, Self::Quiz { .. }) && self.asked().is_none()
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
        let own_chapter = browser::own_chapter();
        let start = || own_chapter.map_or_else(Address::mixed, |_| Address::Quiz(draw_quiz(own_chapter)));
        let address = read_address(own_chapter);
        // A topic's fragment is also an id in the list of topics, so Tab would start below the question.
        let moves_focus = address.is_some() && own_chapter.is_none();
        let mode = Mode::new(address.unwrap_or_else(|| Ok(start())), &scores);
        Self {
            own_chapter,
            offered: draw_quiz(own_chapter.or(mode.chapter())),
            mode,
            scores,
            screen: 0,
            moves_focus,
            heading: NodeRef::default(),
            _listener: EventListener::new(&browser::window(), "hashchange", move |_| {
                link.send_message(Message::AddressChanged);
            }),
        }
    }

    fn update(&mut self, _: &Context<Self>, message: Message) -> bool {
        match (message, &mut self.mode) {
            (Message::AddressChanged, _) => {
                let Some(address) = read_address(self.own_chapter) else {
                    self.keep_quiz_in_address();
                    return false;
                };
                self.mode = Mode::new(address, &self.scores);
                self.offered = draw_quiz(self.own_chapter.or(self.mode.chapter()));
            }
            (Message::Marked(is_right), _) => {
                self.record(is_right);
                return true;
            }
            (Message::Next, Mode::Endless { kinds, chapter, asked, .. }) => {
                *asked = draw_question(&self.scores, kinds, *chapter, Some(asked.kind));
            }
            (Message::Next, Mode::Quiz { quiz, results, current, .. }) => {
                *current = results.len();
                browser::store_results(*quiz, results, *current);
            }
            (Message::Retake, Mode::Quiz { quiz, results, current, .. }) => {
                (*results, *current) = (Vec::new(), 0);
                browser::store_results(*quiz, results, *current);
            }
            (Message::Next | Message::Retake, _) => {}
        }
        (self.screen, self.moves_focus) = (self.screen + 1, true);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let heading = match (&self.mode, self.mode.asked()) {
            (Mode::Endless { title, kinds, .. }, Some(Asked { kind, .. })) if kinds.len() > 1 => {
                texts::within(title, kind.title)
            }
            (Mode::Quiz { questions, current, .. }, Some(Asked { kind, .. })) => {
                texts::position(current + 1, questions.len(), kind.title)
            }
            (Mode::Quiz { results, .. }, None) if self.own_chapter.is_some() => score::sentence(results),
            (Mode::Quiz { quiz, .. }, None) => match quiz.chapter() {
                Some(chapter) => texts::chapter_quiz(quiz.seed, chapter),
                None => texts::quiz(quiz.seed),
            },
            (Mode::Endless { title, .. }, _) => title.clone(),
            (Mode::Failed(_), _) => texts::BAD_LINK.to_owned(),
        };
        let (is_last, is_missed) = match &self.mode {
            Mode::Quiz { questions, results, current, .. } => {
                (current + 1 == questions.len(), results.get(*current) == Some(&false))
            }
            _ => (false, false),
        };
        let sheet = match &self.mode {
            Mode::Quiz { quiz, questions, .. } if self.own_chapter.is_none() => {
                Some(html! { <Sheet quiz={*quiz} questions={questions.clone()} /> })
            }
            _ => None,
        };
        let card = self.mode.asked().map(|Asked { kind, scene, question }| {
            html! {
                <Card key={self.screen} kind={*kind} scene={*scene} {is_missed} question={question.clone()} next={if is_last { texts::FINISH } else { texts::NEXT }}
                    on_marked={ctx.link().callback(Message::Marked)} on_next={ctx.link().callback(|()| Message::Next)} />
            }
        });
        html! {
            <>
                <div class="practice-bar">
                    <h2 ref={self.heading.clone()} tabindex="-1">{ heading }</h2>
                    if self.own_chapter.is_none() { { self.tools() } }
                </div>
                <div class={sheet.is_some().then_some("in-quiz")}>{ card.unwrap_or_else(|| self.ending(ctx)) }</div>
                { sheet.unwrap_or_default() }
            </>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, is_first: bool) {
        if is_first {
            self.keep_quiz_in_address();
        }
        if self.own_chapter.is_some() {
            browser::announce_end(self.mode.is_finished_quiz());
        }
        browser::show_scores(&self.scores);
        if std::mem::take(&mut self.moves_focus) {
            browser::focus(&self.heading);
            browser::scroll_to_top();
        }
    }
}

impl App {
    fn keep_quiz_in_address(&self) {
        if let (Mode::Quiz { quiz, .. }, Some(_)) = (&self.mode, self.own_chapter) {
            browser::replace_address(*quiz);
        }
    }

    fn record(&mut self, is_right: bool) {
        let Some(Asked { kind, .. }) = self.mode.asked() else { return };
        // Another tab may have added results.
        self.scores = browser::stored_scores().unwrap_or_else(|| self.scores.clone());
        self.scores.add(kind, is_right);
        if let Mode::Quiz { quiz, questions, results, current } = &mut self.mode {
            results.push(is_right);
            browser::store_results(*quiz, results, *current);
            // The last answer stores the score. The score's page must not, because the Back button can show an older one.
            if let Some(chapter) = self.own_chapter.filter(|_| results.len() == questions.len()) {
                self.scores.set_quiz(chapter, score::right_answers(results), results.len());
            }
        }
        browser::store_scores(&self.scores);
    }

    /// `static/scripts/site/sharing.js` runs the two buttons.
    fn tools(&self) -> Html {
        let start =
            self.offered.chapter().map_or_else(|| texts::START_QUIZ.to_owned(), texts::start_chapter_quiz);
        let [topics, exercises] = SECTIONS.map(|id| format!("#{id}"));
        html! {
            <div class="page-tools">
                if let Mode::Quiz { quiz, .. } = &self.mode {
                    <span key={quiz.fragment()}>
                        <span hidden=true>{ browser::link_to(*quiz) }</span>
                        <button data-copy="quiz">{ texts::COPY_LINK }</button>
                    </span>
                } else {
                    <a href={self.offered.fragment()} data-control="start-quiz">{ start }</a>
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
        let is_practice_page = self.own_chapter.is_none();
        let class = classes!("action", is_practice_page.then_some("filled"));
        let another = html! { <a {class} href={self.offered.fragment()} data-control="new-quiz">{ texts::NEW_QUIZ }</a> };
        match &self.mode {
            Mode::Quiz { questions, results, .. } => html! {
                <div class="practice-ending" data-quiz-score={score::right_answers(results).to_string()}>
                    if is_practice_page {
                        <p class="intro">{ score::sentence(results) }</p>
                        <p class="note">{ texts::PRACTISE_MISSED }</p>
                    }
                    { score::list(questions, results, is_practice_page) }
                    <p class="actions">
                        { another }
                        if is_practice_page {
                            <button class="action" data-control="retake" onclick={ctx.link().callback(|_| Message::Retake)}>{ texts::RETAKE }</button>
                            { practise }
                        }
                    </p>
                </div>
            },
            Mode::Failed(problem) => html! {
                <div class="practice-ending">
                    <p role="alert">{ problem.clone() }</p>
                    <p class="actions">{ if is_practice_page { practise } else { another } }</p>
                </div>
            },
            Mode::Endless { .. } => Html::default(),
        }
    }
}
