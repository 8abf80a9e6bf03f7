//! An assignment that is an exercise, as the lecturer sees it. Students work on the exercise's own page.

use netsplit_exercises::catalogue;
use netsplit_gradebook::assignment::{Terms, exercises, solutions};
use netsplit_lab::state::page::site_address;

use super::rules::{change, tick_box};
use super::texts;
use crate::state::widgets::buttons::link;
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;

fn open_id(lab: &Lab) -> String {
    lab.assignment().and_then(|assignment| assignment.exercise()).unwrap_or_default().to_owned()
}

#[component]
pub(super) fn ExerciseChoice(HandleProps { handle }: &HandleProps) -> Html {
    let all = use_memo((), |()| catalogue::all().unwrap_or_default());
    let lab = &*handle.read();
    let all = all.iter().map(|one| (one.id.clone(), texts::numbered_exercise(one.number, &one.title)));
    let choose = handle.enter(|lab, _, id| lab.teach.assignments.choose_exercise(&mut lab.workspace, &id));
    let has_partial_credit = lab.assignment().is_some_and(|assignment| assignment.terms.has_partial_credit);
    let turn = |terms: &mut Terms| terms.has_partial_credit = !terms.has_partial_credit;
    html! {
        <>
            <label>{ texts::EXERCISE }<select data-control="task-exercise-choice" onchange={choose}>{ options(all, &open_id(lab)) }</select></label>
            <p class="exports">{ tick_box("task-partial-credit", texts::PARTIAL_CREDIT, has_partial_credit, handle.press(move |lab, _| change(lab, &turn))) }</p>
            <p class="small">{ texts::TESTS_ARE_PUBLIC }</p>
        </>
    }
}

/// The exercise's task, its tests, and how they give a grade.
#[component]
pub(super) fn Overview(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let exercise = use_memo(open_id(lab), |id| solutions::open(id));
    let Some(assignment) = lab.assignment() else { return Html::default() };
    let exercise = match &*exercise {
        Ok(exercise) => exercise,
        Err(why) => return html! { <p role="alert">{ texts::cant_open(why) }</p> },
    };
    let search = texts::random_runs(exercises::graded_runs(assignment, exercise));
    let descriptions = exercise.tests.iter().map(|test| &test.says).chain([&search]);
    let test =
        |(name, says): (&str, &String)| html! { <li>{ name }<small>{ without_markup(says) }</small></li> };
    let count = solutions::test_names(exercise).count();
    let is_teaching = lab.page().is_open(Panel::ASSIGNMENT) || lab.page().is_open(Panel::GRADING);
    html! {
        <div class="task assigned-exercise" id="puzzle" tabindex="-1">
            <h1>{ exercise.title.clone() }</h1>
            <p>{ without_markup(&exercise.task) }</p>
            if !is_teaching {
                <p class="exports">
                    { student_link(lab, texts::OPEN_EXERCISE) }
                    { link("task-edit", texts::EDIT_OR_GRADE, handle.press(|lab, _| lab.edit_assignment())) }
                </p>
            }
            <h2>{ texts::TESTS }</h2>
            <p data-control="task-credit">
                if assignment.terms.has_partial_credit { { texts::PARTIAL_CREDIT_RULE } } else { { texts::all_tests_count(count) } }
            </p>
            <ol>{ for solutions::test_names(exercise).zip(descriptions).map(test) }</ol>
        </div>
    }
}

/// Keeps the words of links to the glossary and of quoted code.
fn without_markup(text: &str) -> String {
    let mut parts = text.split("](");
    let first = parts.next().unwrap_or_default();
    let rest = parts.map(|part| part.split_once(')').map_or(part, |(_, after)| after));
    [first].into_iter().chain(rest).collect::<String>().replace(['[', ']', '`'], "")
}

pub(super) fn student_link(lab: &Lab, words: &str) -> Html {
    let path = lab.assignment().and_then(exercises::student_address).unwrap_or_default();
    in_new_tab("task-preview", words, &path)
}

/// A link to another page of the site. It leaves this tab open, because a reload would test the whole class again.
pub(super) fn in_new_tab(control: &'static str, words: &str, path: &str) -> Html {
    html! { <a data-control={control} href={site_address(path)} target="_blank" rel="noopener">{ words }</a> }
}
