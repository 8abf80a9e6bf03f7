//! The page's state, and the routing of its events to the workbench, the worker, the editor and storage.

use gloo::events::{EventListener, EventListenerOptions};
use netsplit_browser::warn_unless_saved;
use netsplit_diagram::edit::Choice;
use netsplit_diagram_page::Input;
use netsplit_exercises::{address, catalogue};
use netsplit_workbench::draft::Draft;
use netsplit_workbench::job::{Job, Update};
use netsplit_workbench::replay::Selection;
use netsplit_workbench::{State, Workbench};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::html::Scope;
use yew::prelude::*;

use crate::editor::Editor;
use crate::student::{Kind, Student};
use crate::worker::Tester;
use crate::{browser, code, results, saving, texts};

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    /// It never changes, because another student gets another app.
    pub(crate) student: Student,
    pub(crate) on_student: Callback<Student>,
}

pub(crate) struct App {
    pub(crate) student: Student,
    pub(crate) bench: Workbench,
    pub(crate) link: Scope<Self>,
    pub(crate) notice: Option<Notice>,
    /// The stored draft, as this tab last read or wrote it.
    pub(crate) stored: Option<String>,
    /// The hint that is open.
    pub(crate) hint: Option<usize>,
    /// The furthest hint that the reader has opened.
    pub(crate) last_hint: usize,
    pub(crate) shows_api: bool,
    pub(crate) shows_state: bool,
    pub(crate) editor_host: NodeRef,
    editor: Option<Editor>,
    tester: Option<Tester>,
    engine: Engine,
    /// The updates that arrived before the page's own engine, which it needs to draw a run.
    waiting: Vec<Update>,
    /// Whether the reader has started a test. The one that starts by itself earns no tick, because that would undo a reset.
    has_tested: bool,
    /// Whether the next render scrolls the editor to the marked line.
    reveals_line: bool,
    /// The element that gets the focus after the next render.
    focus: Option<&'static str>,
    _listeners: [EventListener; 3],
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Engine {
    Missing,
    Loading,
    Loaded,
}

pub(crate) enum Notice {
    Problem(String),
    /// A link to the solution, and whether it is on the clipboard.
    Link(String, bool),
}

#[derive(Clone)]
pub(crate) enum Message {
    EngineLoaded(bool),
    Received(Update),
    Edited(String),
    StorageChanged,
    CursorMoved(u32),
    /// Changes the editor's whole text.
    Replace(fn(&mut Draft)),
    /// Copies the work without a name to the student.
    UseUnnamed,
    RunTests,
    SearchMore,
    Choose(usize),
    Diagram(Box<Input>),
    Step {
        is_later: bool,
    },
    EditArrow(Choice),
    UndoEdits,
    Hint(Option<usize>),
    ToggleApi,
    ToggleState,
    Share,
    Copied(String, bool),
    CloseNotice,
    OpenInLab,
    EditorMissing,
}

impl Component for App {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let id = browser::attribute(browser::ROOT, "data-exercise");
        let exercise = catalogue::find(&id).expect("the page and the program come from the same build");
        let student = ctx.props().student.clone();
        let (draft, problem) = saving::open(&student, &exercise);
        if draft.own().is_some() || draft.is_shared() || browser::is_stacked() {
            browser::close_task_details();
        }
        let (run, options) =
            (ctx.link().callback(|()| Message::RunTests), EventListenerOptions::enable_prevent_default());
        let shortcut =
            EventListener::new_with_options(&browser::window(), "keydown", options, move |event| {
                if event
                    .dyn_ref::<KeyboardEvent>()
                    .is_some_and(|key| key.key() == "Enter" && (key.ctrl_key() || key.meta_key()))
                {
                    event.prevent_default();
                    run.emit(());
                }
            });
        let [changed, shown] = saving::watch(&ctx.link().callback(|()| Message::StorageChanged));
        let mut app = Self {
            stored: saving::stored(&student, &exercise),
            student,
            bench: Workbench::new(crate::assignment::as_assigned(exercise), draft, js_sys::Date::now),
            link: ctx.link().clone(),
            notice: problem.map(Notice::Problem),
            hint: None,
            last_hint: 0,
            shows_api: false,
            shows_state: false,
            editor_host: NodeRef::default(),
            editor: None,
            tester: None,
            engine: Engine::Missing,
            waiting: Vec::new(),
            has_tested: false,
            reveals_line: false,
            focus: None,
            _listeners: [shortcut, changed, shown],
        };
        app.start(Workbench::test);
        Self { has_tested: false, ..app }
    }

    fn update(&mut self, _: &Context<Self>, message: Message) -> bool {
        match message {
            Message::EngineLoaded(true) => {
                netsplit_scripting::provide();
                self.engine = Engine::Loaded;
                std::mem::take(&mut self.waiting).into_iter().for_each(|update| self.receive(update));
            }
            Message::EngineLoaded(false) => {
                self.engine = Engine::Missing;
                self.receive(Update::Problem(texts::WORKER_FAILED.to_owned()));
            }
            Message::Received(update) if self.engine != Engine::Loaded => self.waiting.push(update),
            Message::Received(update) => self.receive(update),
            Message::Edited(text) => {
                self.bench.draft.edit(text);
                self.notice.take_if(|notice| matches!(notice, Notice::Link(..)));
                self.save(!self.bench.draft.is_shared());
            }
            Message::StorageChanged => return self.follow_storage(),
            Message::CursorMoved(line) => self.bench.select_line(line),
            Message::Replace(change) => self.replace(change),
            Message::UseUnnamed => self.use_unnamed(),
            Message::RunTests => {
                self.shows_api = false;
                self.focus = browser::is_stacked().then_some(browser::RESULTS);
                self.start(Workbench::test);
            }
            Message::SearchMore => {
                self.focus = Some(browser::RESULTS);
                self.start(Workbench::search_more);
            }
            Message::Choose(test) => {
                self.bench.choose(test);
                self.reveals_line = true;
            }
            Message::Diagram(_) | Message::Step { .. } | Message::EditArrow(_) | Message::UndoEdits => {
                self.change_replay(message);
            }
            Message::Hint(hint) => {
                self.focus = Some(if hint.is_some() { "[data-hint]" } else { "[data-control=\"hint\"]" });
                (self.hint, self.last_hint) = (hint, self.last_hint.max(hint.unwrap_or(0)));
            }
            Message::ToggleApi => {
                self.shows_api = !self.shows_api;
                self.focus = Some(if self.shows_api { ".api-panel" } else { "[data-control=\"node-api\"]" });
            }
            Message::ToggleState => self.shows_state = !self.shows_state,
            Message::Share => {
                let path = address::solution_address(&self.bench.exercise.id, self.bench.draft.text());
                let link = browser::address() + &path[path.find('#').unwrap_or(path.len())..];
                browser::copy(
                    &link.clone(),
                    self.link.callback(move |is_copied| Message::Copied(link.clone(), is_copied)),
                );
            }
            Message::Copied(link, is_copied) => self.notice = Some(Notice::Link(link, is_copied)),
            Message::CloseNotice => self.notice = None,
            Message::OpenInLab => match self.bench.lab_address() {
                Ok(path) => browser::open(&path),
                Err(problem) => self.notice = Some(Notice::Problem(texts::no_lab_link(problem))),
            },
            Message::EditorMissing => self.notice = Some(Notice::Problem(texts::NO_EDITOR.to_owned())),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let state = match self.bench.results.state() {
            State::Running if self.engine == Engine::Loading => "loading",
            State::Running => "running",
            State::Shrinking => "shrinking",
            State::Failed => "failed",
            State::Passed => "passed",
            State::Problem => "problem",
        };
        html! {
            <div class="workbench" data-state={state} data-outdated={self.bench.is_outdated().to_string()}>
                { code::notices(self, &ctx.props().on_student) }
                { code::view(self) }
                { results::view(self) }
                <div class="tools page-tools">
                    { self.button("open-in-lab", texts::OPEN_IN_LAB, Message::OpenInLab) }
                    { self.button("share", texts::SHARE, Message::Share) }
                </div>
            </div>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, is_first: bool) {
        if let Some(host) = self.editor_host.cast::<Element>().filter(|_| is_first) {
            let (on_edit, on_line) =
                (self.link.callback(Message::Edited), self.link.callback(Message::CursorMoved));
            self.editor = Editor::new(&host, self.bench.draft.text(), on_edit, on_line);
            if self.editor.is_none() {
                self.link.send_message(Message::EditorMissing);
            }
        }
        if let Some(editor) = &self.editor {
            editor.set_marks(&self.bench.marks(), std::mem::take(&mut self.reveals_line));
        }
        self.focus.take().into_iter().for_each(browser::focus);
    }
}

impl App {
    pub(crate) fn on_click(&self, message: Message) -> Callback<MouseEvent> {
        self.link.callback(move |_| message.clone())
    }

    pub(crate) fn button(
        &self,
        control: &'static str,
        label: impl Into<AttrValue>,
        message: Message,
    ) -> Html {
        html! { <button type="button" data-control={control} onclick={self.on_click(message)}>{ label.into() }</button> }
    }

    /// A worker that is still busy is replaced, because nothing else can interrupt it.
    fn start(&mut self, job: fn(&mut Workbench) -> Job) {
        if self.engine == Engine::Missing {
            self.engine = Engine::Loading;
            browser::load_engine(self.link.callback(Message::EngineLoaded));
        }
        if !matches!(self.bench.results.state(), State::Passed | State::Failed) {
            self.tester = Tester::start(&self.link.callback(Message::Received));
        }
        self.has_tested = true;
        self.waiting.clear();
        let job = job(&mut self.bench);
        self.tester.iter().for_each(|tester| tester.run(&job));
    }

    fn receive(&mut self, update: Update) {
        // The reader may already be typing, and the editor must then stay where it is.
        self.reveals_line |=
            matches!(update, Update::Failed(_)) && self.bench.results.source == self.bench.draft.text();
        self.bench.receive(update);
        if self.has_tested && self.bench.is_solved() {
            saving::mark_solved(&self.bench.exercise);
        }
    }

    /// Takes over a draft that another tab has stored. Returns whether there was one.
    fn follow_storage(&mut self) -> bool {
        let (draft, stored) = (&mut self.bench.draft, saving::stored(&self.student, &self.bench.exercise));
        if stored == self.stored {
            return false;
        }
        let text = draft.text().to_owned();
        draft.follow(self.stored.as_deref(), stored.clone());
        self.stored = stored;
        saving::remember(&self.student, draft, None);
        if let Some(editor) = self.editor.as_ref().filter(|_| draft.text() != text) {
            editor.set_text(draft.text());
        }
        true
    }

    fn save(&mut self, is_own_changed: bool) {
        // The event about another tab's change may not have arrived yet.
        if self.follow_storage() {
            return;
        }
        let draft = &self.bench.draft;
        if !is_own_changed {
            saving::save_shared(&self.student, draft);
        } else if saving::save(&self.student, &self.bench.exercise, draft) {
            self.stored = draft.own().map(str::to_owned);
        }
    }

    fn use_unnamed(&mut self) {
        let id = self.bench.exercise.id.clone();
        if let Some(explanation) = self.student.unnamed(Kind::Explanation, &id) {
            warn_unless_saved(self.student.set(Kind::Explanation, &id, Some(&explanation)));
            saving::announce();
        }
        let source = self.student.unnamed(Kind::Draft, &id);
        self.replace(|draft| source.into_iter().for_each(|source| draft.edit(source)));
    }

    fn replace(&mut self, change: impl FnOnce(&mut Draft)) {
        let own = self.bench.draft.own().map(str::to_owned);
        change(&mut self.bench.draft);
        self.save(self.bench.draft.own() != own.as_deref());
        let draft = &self.bench.draft;
        self.editor.iter().for_each(|editor| editor.set_text(draft.text()));
        self.focus = Some(if draft.replacement().is_some() {
            "[data-control=\"undo\"]"
        } else {
            "[data-control=\"run-tests\"]"
        });
        self.start(Workbench::test);
    }

    fn change_replay(&mut self, message: Message) {
        let (exercise, Some(replay)) = (&self.bench.exercise, &mut self.bench.replay) else { return };
        match message {
            Message::Diagram(input) => match *input {
                Input::Grab(grip) => replay.grab(grip),
                Input::Move(to) => replay.drag(exercise, to),
                Input::Release => replay.release(),
                Input::Tap(target) => {
                    replay.tap(target);
                    self.reveals_line = true;
                }
                // The edits are buttons under the diagram, where they hide no arrow.
                Input::Choose(..) => {}
            },
            Message::Step { is_later } => {
                replay.select(replay.neighbour(is_later).map(Selection::Event).or(replay.selection()));
                self.reveals_line = true;
            }
            Message::EditArrow(choice) => {
                replay.choose(exercise, choice);
                self.focus = Some(".account");
            }
            Message::UndoEdits => {
                replay.undo_edits(exercise);
                self.focus = Some(".account");
            }
            _ => {}
        }
    }
}
