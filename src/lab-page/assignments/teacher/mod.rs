//! The lecturer's side of a task: its words and goals, how hard it is, and the marks of the class.

use netsplit_experiments::assignment::guessing::TRIES;
use netsplit_experiments::assignment::marks::{Mark, by_way};
use netsplit_experiments::assignment::{GOALS, Goal, Part, Terms, Trial, WORDS};
use netsplit_lab::assignments::{self, Assignments, Marks};
use netsplit_lab::page::job_queue::Batch;
use netsplit_lab::share::local_address_warning;
use netsplit_scenario::model::limits;
use web_sys::HtmlInputElement;

use super::texts;
use crate::assignments::student::{goals, to_copy};
use crate::widgets::buttons::{link, press, toggle};
use crate::widgets::fields::words_field;
use crate::widgets::files::{file, read};
use crate::widgets::prelude::*;
use crate::widgets::select::options;

pub(crate) const PANEL: PanelView = PanelView {
    is_there: |lab| lab.assignment().is_some() || lab.page().is_open(Panel::ASSIGNMENT),
    ..PanelView::new::<TeacherPanel>(Panel::ASSIGNMENT, texts::ASSIGNMENT_TAB)
};

#[component]
fn TeacherPanel(HandleProps { handle }: &HandleProps) -> Html {
    let (lab, handle) = (&*handle.read(), &handle.to(To::A));
    let Some(Terms { words, free, goals: wanted }) = lab.assignment().map(|task| &task.terms) else {
        return html! { <AskForLink handle={handle.clone()} /> };
    };
    let part = |part: Part| {
        let turn = move |terms: &mut Terms| {
            terms.free =
                Part::ALL.into_iter().filter(|one| terms.free.contains(one) != (*one == part)).collect();
        };
        toggle(
            "task-free",
            part.words(),
            free.contains(&part),
            handle.press(move |lab, _| lab.assignments.change_terms(&mut lab.workspace, &turn)),
        )
    };
    let chosen = handle.listen(|handle, file| {
        read(handle, &file, limits::TEXT_BYTES, |lab, _, name, text| lab.open_file(name, text));
    });
    html! {
        <div class="columns">
            <div class="task">
                <textarea rows="3" data-control="task-words" aria-label={texts::ASSIGNMENT} maxlength={WORDS.0.to_string()} value={words.clone()}
                    oninput={handle.enter(|lab, _, words| lab.assignments.change_terms(&mut lab.workspace, &|terms| terms.words.clone_from(&words)))} />
                { goals(lab) }
                <details data-control="task-goals">
                    <summary>{ texts::CHANGE_GOALS }</summary>
                    <p class="exports">{ texts::STUDENTS_MAY_CHANGE }{ for Part::ALL.map(part) }</p>
                    { for wanted.iter().enumerate().map(|(place, one)| goal(place, one, handle)) }
                    if wanted.len() < GOALS { { press("goal-add", texts::ADD_A_GOAL, handle.press(|lab, _| lab.assignments.change_terms(&mut lab.workspace, &|terms| terms.goals.push(Goal::default())))) } }
                </details>
                { guesses(lab.assignments.batch(Batch::Guesses), wanted.len(), handle) }
            </div>
            <div class="task">
                { to_copy("task-link", texts::LINK_FOR_STUDENTS, lab.page().address(&lab.assignments.route(None)), handle) }
                if let Some(warning) = local_address_warning(&lab.page().base) { <p class="small">{ warning }</p> }
                <h3>{ texts::GRADING }</h3>
                <textarea rows="2" id="grading" data-control="answers" aria-label={texts::PASTE_SUBMISSIONS} placeholder={texts::PASTE_SUBMISSIONS} value=""
                    oninput={handle.enter(|lab, _, text| lab.assignments.read_answers(&mut lab.workspace, "", &text))} />
                <p class="exports">{ file("answers-file", None, texts::OPEN_AN_EXPORT, chosen) }</p>
                // Above the marks, because a long list of them would push it out of sight.
                { ungraded(&lab.assignments, handle) }
                { marks(lab.assignments.batch(Batch::Answers), handle) }
                <p>{ link("task-leave", texts::CLOSE_ASSIGNMENT, handle.press(|lab, _| assignments::leave(&mut lab.workspace))) }</p>
            </div>
        </div>
    }
}

/// A token doesn't contain the goals, so grading begins with the assignment's link.
#[component]
fn AskForLink(HandleProps { handle }: &HandleProps) -> Html {
    let field = use_node_ref();
    let open = handle.listen({
        let field = field.clone();
        move |handle, event: SubmitEvent| {
            event.prevent_default();
            let link = field.cast::<HtmlInputElement>().map(|field| field.value()).unwrap_or_default();
            handle.act(move |lab, _| lab.grade_assignment(&link));
        }
    });
    html! {
        <form class="task" onsubmit={open}>
            <h3>{ texts::GRADING }</h3>
            <p><label for="grading">{ texts::PASTE_THE_LINK }</label></p>
            <p class="row">
                <input ref={field} type="text" id="grading" data-control="grading-link" autocomplete="off" />
                <button type="submit" data-control="grading-open">{ texts::OPEN_ASSIGNMENT }</button>
            </p>
        </form>
    }
}

fn goal(place: usize, goal: &Goal, handle: &Handle) -> Html {
    let set = |set: fn(&mut Goal, String)| {
        move |lab: &mut Lab, _, text: String| {
            lab.assignments.change_terms(&mut lab.workspace, &|terms| {
                if let Some(goal) = terms.goals.get_mut(place) {
                    set(goal, text.clone());
                }
            });
        }
    };
    let choose = set(|goal, words| {
        goal.trial = Trial::ALL.into_iter().find(|trial| trial.words() == words).unwrap_or_default();
    });
    let remove = move |terms: &mut Terms| _ = (place < terms.goals.len()).then(|| terms.goals.remove(place));
    html! {
        <fieldset>
            { words_field(handle, ("goal-says", texts::GOAL_IN_WORDS.to_owned(), &goal.says), set(|goal, text| goal.says = text)) }
            { words_field(handle, ("goal-condition", texts::GOAL_AS_CONDITION.to_owned(), &goal.condition), set(|goal, text| goal.condition = text)) }
            <select data-control="goal-trial" aria-label={texts::GOAL_TRIAL} onchange={handle.enter(choose)}>
                { options(Trial::ALL.map(|trial| (trial.words(), trial.words())), goal.trial.words()) }
            </select>
            { " " }{ link("goal-remove", texts::REMOVE_GOAL, handle.press(move |lab, _| lab.assignments.change_terms(&mut lab.workspace, &remove))) }
        </fieldset>
    }
}

fn open(mark: &Mark, handle: &Handle) -> Html {
    let (words, code) = (mark.name.clone(), mark.link.clone());
    if code.is_empty() {
        words.into()
    } else {
        link("answer", words, handle.press(move |lab, _| lab.open_submission(&code)))
    }
}

fn guesses(Marks { marks, of, .. }: &Marks, goals: usize, handle: &Handle) -> Html {
    // Students can open this panel too, so it shows no solution.
    let (guessed, searched) = marks.split_at(marks.len().min(*of));
    let says = match guessed.iter().filter(|mark| mark.is_solved()).count() {
        solved @ 1.. => texts::guesses_solve(solved, guessed.len()),
        0 if searched.iter().any(Mark::is_solved) => texts::search_solves(of),
        0 if marks.len() < TRIES.into() => texts::no_solution_yet(marks.len()),
        0 => texts::solve_it_first(TRIES, marks.iter().map(Mark::reached).max().unwrap_or(0), goals),
    };
    html! {
        <p data-guessed={guessed.len().to_string()}>
            if *of == 0 { { press("task-guess", texts::CAN_IT_BE_SOLVED, handle.press(|lab, _| lab.assignments.try_guessing(&mut lab.workspace.out))) } } else { { says } }
        </p>
    }
}

fn ungraded(assignments: &Assignments, handle: &Handle) -> Html {
    html! {
        if !assignments.ungraded().is_empty() {
            <h3>{ texts::NOT_GRADED }</h3>
            <ul data-control="ungraded">{ for assignments.ungraded().iter().map(|why| html! { <li>{ why.clone() }</li> }) }</ul>
            // Otherwise this button is beside the marks.
            if assignments.batch(Batch::Answers).of == 0 { <p>{ press("marks-clear", texts::CLEAR_GRADES, handle.press(|lab, _| lab.assignments.clear_answers(&mut lab.workspace.out))) }</p> }
        }
    }
}

fn marks(Marks { marks, of, .. }: &Marks, handle: &Handle) -> Html {
    let solved = marks.iter().filter(|mark| mark.is_solved()).count();
    let way = |way: Vec<&Mark>| {
        let missed: Vec<String> = way[0].missed().map(|goal| goal.to_string()).collect();
        html! {
            <li data-way={way.len().to_string()} data-reached={way[0].is_solved().to_string()}>
                <b>{ if way[0].is_solved() { "✓ " } else { "✗ " } }{ way.len() }</b>{ way[0].how() }if !missed.is_empty() { { texts::misses_goals(missed.join(", ")) } }
                <small class="names">{ for way.iter().map(|mark| html! { <span>{ open(mark, handle) }</span> }) }</small>
            </li>
        }
    };
    html! {
        if marks.len() < *of { <p role="status">{ texts::graded_so_far(marks.len(), of) }</p> } else if *of > 0 {
            <h3 data-marked={of.to_string()}>{ texts::solved_it(solved, of) }</h3>
            <p class="exports">{ press("marks-csv", texts::FOR_THE_GRADEBOOK, handle.press(|lab, _| lab.assignments.save_marks(&mut lab.workspace.out))) }{ press("marks-clear", texts::CLEAR_GRADES, handle.press(|lab, _| lab.assignments.clear_answers(&mut lab.workspace.out))) }
                if solved > 0 { { press("marks-show", texts::PRESENT_SOLUTIONS, handle.press(|lab, _| lab.present_solutions())) } }</p>
            <ul>{ for by_way(marks).into_iter().map(way) }</ul>
        }
    }
}

#[cfg(test)]
mod tests;
