//! Asks who is working, so that students who share a browser each see only their own work.

use gloo::events::EventListener;
use netsplit_gradebook::assignment::{WORDS, exercises};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::app::App;
use crate::student::{self, RenameError, Student};
use crate::{browser, saving, texts};

const FIELD: &str = ".sign-in input";
const BAR: &str = "[data-notice=\"student\"]";

/// An assignment asks for the name first, because work that began without one would be shown to the next student.
#[component]
pub(crate) fn Page() -> Html {
    let student = use_state_eq(saving::student);
    use_effect_with((), |()| {
        // A browser doesn't reload a page for another fragment.
        let new_link = EventListener::new(&browser::window(), "hashchange", |_| {
            _ = browser::window().location().reload();
        });
        || drop(new_link)
    });
    let first = use_memo((), |()| (*student).clone());
    // The form that had the focus is gone.
    use_effect_with((*student).clone(), move |student| {
        if *student != *first {
            browser::focus(BAR);
        }
    });
    let setter = student.setter();
    let on_student = use_callback((), move |student, ()| setter.set(student));
    let student = (*student).clone();
    let is_assigned = browser::fragment_part(exercises::FRAGMENT).is_some_and(|code| {
        exercises::read(&code, &browser::attribute(browser::ROOT, "data-exercise")).is_ok()
    });
    if is_assigned && !student.has_name() {
        return html! { <div class="notices"><NameForm question={Question::Who} {student} {on_student} /></div> };
    }
    html! { <App key={student.name().to_owned()} student={student.clone()} {on_student} /> }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Question {
    Who,
    RightName,
}

#[derive(PartialEq, Properties)]
struct FormProps {
    question: Question,
    student: Student,
    on_student: Callback<Student>,
    #[prop_or_default]
    on_close: Option<Callback<()>>,
}

#[component]
fn NameForm(props: &FormProps) -> Html {
    let (field, problem) = (use_node_ref(), use_state_eq(|| None));
    use_effect_with((), |()| browser::focus(FIELD));
    let onsubmit = {
        let (question, student, field) = (props.question, props.student.clone(), field.clone());
        let (on_student, on_close, problem) =
            (props.on_student.clone(), props.on_close.clone(), problem.setter());
        move |event: SubmitEvent| {
            event.prevent_default();
            let name = field.cast::<HtmlInputElement>().map(|field| field.value()).unwrap_or_default();
            match answer(question, &student, &name) {
                Ok(student) => {
                    on_close.iter().for_each(|close| close.emit(()));
                    on_student.emit(student);
                }
                Err(RenameError::Taken) => problem.set(Some(texts::NAME_IS_TAKEN)),
                Err(RenameError::NotSaved) => problem.set(Some(texts::NAME_NOT_SAVED)),
            }
        }
    };
    html! {
        <form class="assignment token-form sign-in" {onsubmit}>
            <p>{ if props.question == Question::Who { texts::ENTER_NAME.to_owned() } else { texts::enter_right_name(props.student.name()) } }</p>
            <p class="token">
                <label>
                    { texts::NAME }
                    <input ref={field} required=true pattern=r".*\S.*" maxlength={WORDS.1.to_string()} autocomplete="off" data-control="student" />
                </label>
                <button class="action compact">{ texts::CONTINUE }</button>
                if let Some(close) = &props.on_close {
                    <button type="button" class="action compact" data-control="cancel-name" onclick={close.reform(|_| ())}>{ texts::CANCEL }</button>
                }
            </p>
            if let Some(problem) = *problem { <p role="alert">{ problem }</p> }
        </form>
    }
}

fn answer(question: Question, student: &Student, name: &str) -> Result<Student, RenameError> {
    match question {
        Question::Who => Ok(Student::new(name)).inspect(saving::switch_to),
        Question::RightName => student.renamed(name).inspect(saving::rename_to),
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct BarProps {
    pub(crate) student: Student,
    pub(crate) exercise: AttrValue,
    pub(crate) on_student: Callback<Student>,
}

/// Says whose work is open. Without a name, it shows only if a student has work on this exercise.
#[component]
pub(crate) fn StudentBar(BarProps { student, exercise, on_student }: &BarProps) -> Html {
    let question = use_state_eq(|| None);
    let ask = |control: &'static str, label: &'static str, asked| {
        let question = question.setter();
        html! { <button type="button" data-control={control} onclick={move |_| question.set(Some(asked))}>{ label }</button> }
    };
    let on_close = {
        let question = question.setter();
        Callback::from(move |()| {
            browser::focus(BAR);
            question.set(None);
        })
    };
    html! {
        <>
            if student.has_name() {
                <p data-notice="student" tabindex="-1">
                    <span>{ texts::WORKING_AS }{ " " }<b translate="no">{ student.name().to_owned() }</b></span>
                    { ask("switch-student", texts::SWITCH_STUDENT, Question::Who) }
                    { ask("correct-name", texts::CORRECT_NAME, Question::RightName) }
                </p>
            } else if student::has_named_work(exercise) {
                <p data-notice="student" tabindex="-1">
                    <span>{ texts::HAS_NAMED_WORK }</span>
                    { ask("switch-student", texts::OPEN_OWN_WORK, Question::Who) }
                </p>
            }
            if let Some(question) = *question {
                <NameForm key={question as u8} {question} student={student.clone()} on_student={on_student.clone()} {on_close} />
            }
        </>
    }
}
