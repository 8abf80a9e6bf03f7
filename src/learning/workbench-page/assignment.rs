//! The card of an assignment: the instructor's words, how the tests give a grade, and the token to submit.

use netsplit_browser::warn_unless_saved;
use netsplit_exercises::Exercise;
use netsplit_gradebook::assignment::exercises;
use netsplit_gradebook::assignment::token::{EXPLANATION, Token};
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use crate::student::{Kind, Student};
use crate::{browser, saving};

mod texts {
    netsplit_texts::texts! {
        ASSIGNMENT = "Assignment";
        cant_open(why) = "This assignment can’t be opened: {why}. Ask your instructor for the link again.";
        GET_TOKEN = "Get your token";
        PARTIAL_CREDIT = "Each test that the starter fails earns an equal part of the points, but only if your code passes the first test. The fault search counts as one test.";
        ALL_OR_NOTHING = "A solution earns its points only if it passes every test and the fault search.";
        NOT_TESTED = "The code in the editor hasn’t finished its tests yet.";
        PASSES_ALL = "Your code passes every test.";
        passes(passed, all) = "Your code passes {passed} of {all} tests.";
        EXPLAIN = "Why does your solution work? A few sentences are enough.";
        YOUR_TOKEN = "Your token: copy it, and paste it into your course site";
        COPY = "Copy";
        HAS_YOUR_CODE = "The token contains your name and the code in the editor. If you change either, copy the token again.";
        COPIED = "The token is on your clipboard.";
        COPY_IT_YOURSELF = "Your browser blocked access to the clipboard. Select the token and copy it yourself.";
    }
}

/// Gives the exercise the tests of the assignment in the address, so that the page and the grader agree.
pub(crate) fn as_assigned(mut exercise: Exercise) -> Exercise {
    if let Some(code) = browser::fragment_part(exercises::FRAGMENT)
        && let Ok(assignment) = exercises::read(&code, &exercise.id)
    {
        exercise.search.runs = exercises::graded_runs(&assignment, &exercise);
    }
    exercise
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    /// The assignment, as it is in the address.
    pub(crate) code: AttrValue,
    pub(crate) student: Student,
    /// The id of this page's exercise.
    pub(crate) exercise: AttrValue,
    pub(crate) source: AttrValue,
    /// The number of tests that this source has passed, and of all tests. The fault search counts as one.
    pub(crate) passed: Option<(usize, usize)>,
}

#[component]
pub(crate) fn AssignmentCard(props: &Props) -> Html {
    let assignment =
        use_memo((props.code.clone(), props.exercise.clone()), |(code, id)| exercises::read(code, id));
    let is_open = use_state_eq(|| false);
    let terms = match &*assignment {
        Ok(assignment) => &assignment.terms,
        Err(why) => {
            return html! { <p class="assignment" role="alert" data-control="assignment-problem">{ texts::cant_open(why) }</p> };
        }
    };
    let ontoggle = {
        let is_open = is_open.setter();
        move |event: Event| is_open.set(event.target_unchecked_into::<Element>().has_attribute("open"))
    };
    html! {
        <section class="assignment" aria-label={texts::ASSIGNMENT} data-control="assignment">
            <p class="instructions"><b>{ texts::ASSIGNMENT }{ ". " }</b>{ terms.words.clone() }</p>
            <details data-control="hand-in" {ontoggle}>
                <summary>{ texts::GET_TOKEN }</summary>
                <p>
                    <b data-control="token-result">{ result(props.passed) }</b>{ " " }
                    { if terms.has_partial_credit { texts::PARTIAL_CREDIT } else { texts::ALL_OR_NOTHING } }
                </p>
                // Otherwise every key press in the editor would compress the source.
                if *is_open { <TokenForm ..props.clone() /> }
            </details>
        </section>
    }
}

fn result(passed: Option<(usize, usize)>) -> String {
    match passed {
        None => texts::NOT_TESTED.to_owned(),
        Some((passed, all)) if passed == all => texts::PASSES_ALL.to_owned(),
        Some((passed, all)) => texts::passes(passed, all),
    }
}

/// The student's explanation, which the browser keeps, and the listener for its input.
#[hook]
fn use_explanation(student: Student, exercise: AttrValue) -> (String, Callback<InputEvent>) {
    let text = use_state(|| student.get(Kind::Explanation, &exercise).unwrap_or_default());
    // Only a change of the stored text replaces the field's, because storage may have refused what was typed.
    let known = use_mut_ref(|| (*text).clone());
    let (setter, last) = (text.setter(), known.clone());
    use_effect_with((student.clone(), exercise.clone()), move |owner| {
        let (student, exercise) = owner.clone();
        let listeners = saving::watch(&Callback::from(move |()| {
            if let Some(stored) = student.get(Kind::Explanation, &exercise)
                && last.replace(stored.clone()) != stored
            {
                setter.set(stored);
            }
        }));
        || drop(listeners)
    });
    let setter = text.setter();
    let oninput = Callback::from(move |event: InputEvent| {
        // A `<textarea>` isn't an `<input>`, but its value is read the same way.
        let typed = event.target_unchecked_into::<HtmlInputElement>().value();
        warn_unless_saved(student.set(Kind::Explanation, &exercise, (!typed.is_empty()).then_some(&typed)));
        known.replace(student.get(Kind::Explanation, &exercise).unwrap_or_default());
        setter.set(typed);
    });
    ((*text).clone(), oninput)
}

#[component]
fn TokenForm(Props { code, student, exercise, source, .. }: &Props) -> Html {
    let assignment = use_memo((code.clone(), exercise.clone()), |(code, id)| {
        exercises::read(code, id).expect("the card has read it")
    });
    let (explanation, on_explanation) = use_explanation(student.clone(), exercise.clone());
    let link =
        use_memo((exercise.clone(), source.clone()), |(id, source)| exercises::solution_link(id, source));
    // The token that the student has last tried to copy, and whether that worked.
    let copied = use_state(|| (String::new(), false));
    let (name, field) = (student.name().to_owned(), use_node_ref());
    let token_with = move |explanation: &str| {
        Token::new(&name, &link).for_assignment(&assignment).explained(explanation).to_string()
    };
    let token = token_with(&explanation);
    let note = match &*copied {
        (earlier, _) if *earlier != token => texts::HAS_YOUR_CODE,
        (_, true) => texts::COPIED,
        (_, false) => texts::COPY_IT_YOURSELF,
    };
    let copy = {
        let (field, copied) = (field.clone(), copied.setter());
        move |_: MouseEvent| {
            // The last letters may not have been rendered yet.
            let token =
                token_with(&field.cast::<HtmlInputElement>().map(|field| field.value()).unwrap_or_default());
            let (own, copied) = (token.clone(), copied.clone());
            browser::copy(&token, Callback::from(move |has_worked| copied.set((own.clone(), has_worked))));
        }
    };
    html! {
        <div class="token-form">
            <label>{ texts::EXPLAIN }<textarea ref={field} rows="2" data-control="explanation" maxlength={EXPLANATION.to_string()} value={explanation} oninput={on_explanation} /></label>
            <p class="token">
                <label>{ texts::YOUR_TOKEN }<input type="text" readonly=true data-control="token" value={token} /></label>
                <button type="button" class="action compact" data-control="copy-token" onclick={copy}>{ texts::COPY }</button>
            </p>
            <p role="status">{ note }</p>
        </div>
    }
}
