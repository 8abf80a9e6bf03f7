//! Follows the page's address, moves from question to question, and keeps the scores.

use gloo::events::EventListener;
use netsplit_practice::address::{Address, MIXED, SECTIONS};
use netsplit_practice::attempt::Attempt;
use netsplit_practice::quiz::Quiz;
use netsplit_practice::scores::Scores;
use netsplit_practice::{Kind, Question};
use yew::prelude::*;

use crate::card::Card;
use crate::sheet::Sheet;
use crate::{Shared, browser, score, storage, texts};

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
    _listeners: [EventListener; 3],
}

enum Mode {
    Endless { title: String, kinds: Vec<&'static Kind>, chapter: Option<u32>, asked: Asked },
    Quiz { quiz: Quiz, questions: Vec<Asked>, attempt: Attempt },
    Failed(String),
}

pub(crate) enum Message {
    AddressChanged,
    /// Another tab may have continued the quiz, or a later page that the reader has come back from.
    StorageChanged,
    Marked(bool),
    Next,
    Retake,
    Abandon,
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
                Self::Quiz { quiz, attempt: storage::attempt(quiz, questions.len()), questions }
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
            Self::Quiz { questions, attempt, .. } => questions.get(attempt.current),
            Self::Failed(_) => None,
        }
    }
}

impl Component for App {
    type Message = Message;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let scores = storage::scores().unwrap_or_default();
        let own_chapter = browser::own_chapter();
        let own_quiz = || storage::unfinished().latest(own_chapter).unwrap_or_else(|| draw_quiz(own_chapter));
        let start = || own_chapter.map_or_else(Address::mixed, |_| Address::Quiz(own_quiz()));
        let listen = |event: &'static str, message: fn() -> Message| {
            let link = ctx.link().clone();
            EventListener::new(&browser::window(), event, move |_| link.send_message(message()))
        };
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
            _listeners: [
                listen("hashchange", || Message::AddressChanged),
                listen("storage", || Message::StorageChanged),
                listen("pageshow", || Message::StorageChanged),
            ],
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
            (Message::StorageChanged, Mode::Quiz { quiz, questions, attempt }) => {
                let stored = storage::attempt(*quiz, questions.len());
                if attempt.is_behind(&stored) {
                    (*attempt, self.screen) = (stored, self.screen + 1);
                }
                return true;
            }
            (Message::StorageChanged, _) => return true,
            (Message::Marked(is_right), _) => {
                self.record(is_right);
                return true;
            }
            (Message::Next, Mode::Endless { kinds, chapter, asked, .. }) => {
                *asked = draw_question(&self.scores, kinds, *chapter, Some(asked.kind));
            }
            (Message::Next, Mode::Quiz { quiz, questions, attempt }) => {
                attempt.current = attempt.results.len();
                storage::save_attempt(*quiz, attempt, questions.len());
            }
            (Message::Retake, Mode::Quiz { quiz, questions, attempt }) => {
                *attempt = Attempt::default();
                storage::save_attempt(*quiz, attempt, questions.len());
            }
            (Message::Abandon, Mode::Quiz { quiz, .. }) => {
                storage::abandon(*quiz);
                return false;
            }
            (Message::Next | Message::Retake | Message::Abandon, _) => {}
        }
        (self.screen, self.moves_focus) = (self.screen + 1, true);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let heading = match (&self.mode, self.mode.asked()) {
            (Mode::Endless { title, kinds, .. }, Some(Asked { kind, .. })) if kinds.len() > 1 => {
                texts::within(title, kind.title)
            }
            (Mode::Quiz { questions, attempt, .. }, Some(Asked { kind, .. })) => {
                texts::position(attempt.current + 1, questions.len(), kind.title)
            }
            (Mode::Quiz { attempt, .. }, None) if self.own_chapter.is_some() => {
                score::sentence(&attempt.results)
            }
            (Mode::Quiz { quiz, .. }, None) => match quiz.chapter() {
                Some(chapter) => texts::chapter_quiz(quiz.seed, chapter),
                None => texts::quiz(quiz.seed),
            },
            (Mode::Endless { title, .. }, _) => title.clone(),
            (Mode::Failed(_), _) => texts::BAD_LINK.to_owned(),
        };
        let (is_last, is_missed) = match &self.mode {
            Mode::Quiz { questions, attempt, .. } => {
                (attempt.current + 1 == questions.len(), attempt.is_on_missed_question())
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
                <div class={sheet.is_some().then_some("in-quiz")}>
                    { card.unwrap_or_else(|| self.ending(ctx)) }
                    { self.abandon_link(ctx) }
                </div>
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
        self.scores = storage::scores().unwrap_or_else(|| self.scores.clone());
        self.scores.add(kind, is_right);
        if let Mode::Quiz { quiz, questions, attempt } = &mut self.mode {
            attempt.results.push(is_right);
            storage::save_attempt(*quiz, attempt, questions.len());
            // The last answer finishes the quiz. The reader may never open the score's page, and the Back button can show an older one.
            if let Some(chapter) = quiz.chapter().filter(|_| attempt.results.len() == questions.len()) {
                self.scores.set_quiz(chapter, score::right_answers(&attempt.results), questions.len());
                storage::mark_quiz_done(chapter);
            }
        }
        storage::save_scores(&self.scores);
    }

    /// `static/scripts/site/sharing.js` runs the two buttons.
    fn tools(&self) -> Html {
        let Mode::Quiz { quiz, .. } = &self.mode else { return self.practice_links() };
        html! {
            <div class="page-tools">
                <span key={quiz.fragment()}>
                    <span hidden=true>{ browser::link_to(*quiz) }</span>
                    <button data-copy="quiz">{ texts::COPY_LINK }</button>
                </span>
                <button data-control="print">{ texts::PRINT }</button>
            </div>
        }
    }

    fn practice_links(&self) -> Html {
        let chapter = self.offered.chapter();
        let (quiz, label) = match (storage::unfinished().latest(chapter), chapter) {
            (Some(unfinished), _) => (unfinished, texts::CONTINUE_QUIZ.to_owned()),
            (None, Some(chapter)) => (self.offered, texts::start_chapter_quiz(chapter)),
            (None, None) => (self.offered, texts::START_QUIZ.to_owned()),
        };
        let [topics, exercises] = SECTIONS.map(|id| format!("#{id}"));
        html! {
            <div class="page-tools">
                <a href={quiz.fragment()} data-control="start-quiz">{ label }</a>
                <a href={topics}>{ texts::CHOOSE_TOPIC }</a>
                <a href={exercises}>{ texts::EXERCISES }</a>
            </div>
        }
    }

    /// The other links to a quiz continue an unfinished one, so this is the way to a new one.
    fn abandon_link(&self, ctx: &Context<Self>) -> Html {
        let Mode::Quiz { questions, attempt, .. } = &self.mode else { return Html::default() };
        html! {
            if attempt.is_unfinished(questions.len()) {
                <p class="page-tools abandon">
                    <a href={self.offered.fragment()} data-control="new-quiz" onclick={ctx.link().callback(|_| Message::Abandon)}>{ texts::NEW_QUIZ }</a>
                </p>
            }
        }
    }

    /// A finished quiz's score, or the problem with the address.
    fn ending(&self, ctx: &Context<Self>) -> Html {
        let practise = html! { <a class="action" href={format!("#{MIXED}")}>{ texts::PRACTISE_ALL }</a> };
        let is_practice_page = self.own_chapter.is_none();
        let class = classes!("action", is_practice_page.then_some("filled"));
        let another = html! { <a {class} href={self.offered.fragment()} data-control="new-quiz">{ texts::NEW_QUIZ }</a> };
        match &self.mode {
            Mode::Quiz { questions, attempt: Attempt { results, .. }, .. } => html! {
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
