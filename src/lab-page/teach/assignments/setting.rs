//! The panel that sets an assignment: its instructions, goals and rules, and its link.

use std::rc::Rc;

use netsplit_gradebook::assignment::goals::KINDS;
use netsplit_gradebook::assignment::guessing::TRIES;
use netsplit_gradebook::assignment::marks::Mark;
use netsplit_gradebook::assignment::{Assignment, GOALS, Goal, Terms, Trial, WORDS, puzzles};
use netsplit_lab::state::page::job_queue::Batch;
use netsplit_lab::teach::assignments::Marks;
use netsplit_lab::teach::share::local_address_warning;
use web_sys::HtmlInputElement;

use super::exercise::{ExerciseChoice, student_link};
use super::rules::{self, change, tick_box};
use super::student::to_copy;
use super::{cluster_choice, goals, texts};
use crate::state::widgets::buttons::{link, press};
use crate::state::widgets::fields::typed;
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;
use crate::teach::unfinished;

pub(crate) const PANEL: PanelView = PanelView {
    is_there: |lab| lab.assignment().is_some() && lab.teach.assignments.challenge(lab.page()).is_none(),
    ..PanelView::with_view(Panel::ASSIGNMENT, texts::SETTING_TAB, |handle| {
        super::on_demand::show(|views| views.setting, handle)
    })
};

/// The last entry in the list of goals.
const CUSTOM: &str = "custom";

#[component]
pub(super) fn Setting(HandleProps { handle }: &HandleProps) -> Html {
    let (lab, handle) = (&*handle.read(), &handle.to(To::A));
    let Some(assignment) = lab.assignment() else { return Html::default() };
    let (is_puzzle, is_exercise) = (assignment.puzzle().is_some(), assignment.exercise().is_some());
    let write = handle.enter(|lab, _, words| change(lab, &|terms| terms.words.clone_from(&words)));
    let is_map_the_start = assignment.is_design() && !lab.teach.assignments.has_other_cluster(&lab.workspace);
    // Selecting the link and copying it hands out the assignment too.
    let oncopy = lab.teach.assignments.needs_cluster_choice(&lab.workspace).then(|| {
        handle
            .hand_out_any(Rc::new(|lab, _| lab.copy_link_for_students()))
            .reform(|event: Event| event.prevent_default())
    });
    html! {
        <div class="columns">
            <div class="task">
                if is_puzzle {
                    <PuzzleChoice handle={handle.clone()} />
                } else if is_exercise {
                    <ExerciseChoice handle={handle.clone()} />
                } else {
                    { design_goals(lab, assignment, handle) }
                }
            </div>
            <div class="task">
                <div {oncopy}>{ to_copy("task-link", texts::LINK_FOR_STUDENTS, lab.teach.assignments.link_for_students(lab.page()), Lab::copy_link_for_students, handle) }</div>
                if is_map_the_start { <SolvedWarning handle={handle.clone()} /> }
                <p class="small">{ texts::LINK_CHANGES }{ " " }{ for local_address_warning(&lab.page().base) }</p>
                <label>{ texts::INSTRUCTIONS }
                    <textarea rows="2" data-control="task-words" maxlength={WORDS.0.to_string()} value={assignment.terms.words.clone()} oninput={write} />
                </label>
                if assignment.is_design() { { rules::form(lab, &assignment.terms, handle) } }
                <p class="exports">
                    if is_exercise {
                        { student_link(lab, texts::SEE_AS_STUDENT) }
                    } else {
                        { press("task-preview", texts::SEE_AS_STUDENT, handle.press(|lab, _| lab.workspace.page.close_panel(&mut lab.workspace.out))) }
                    }
                    if !is_puzzle {
                        { link("task-puzzle", texts::ASSIGN_A_PUZZLE, handle.press(|lab, _| lab.assign_puzzle())) }
                    }
                    if !is_exercise {
                        { link("task-exercise", texts::ASSIGN_AN_EXERCISE, handle.press(|lab, _| lab.assign_exercise())) }
                    }
                </p>
                { unfinished::alternatives(lab, handle) }
            </div>
        </div>
    }
}

/// Warns if the cluster on the map is a solution. The warning stays until the next result arrives, because every typed letter
/// starts a new test, and the fields below would jump.
#[component]
fn SolvedWarning(HandleProps { handle }: &HandleProps) -> Html {
    let warning = use_mut_ref(|| None);
    if let Some(own) = handle.read().teach.assignments.batch(Batch::Own).marks.first() {
        warning.replace(own.is_solved().then(|| cluster_choice::solved_warning(own)));
    }
    warning.borrow().clone().unwrap_or_default()
}

fn design_goals(lab: &Lab, assignment: &Assignment, handle: &Handle) -> Html {
    let count = assignment.terms.goals.len();
    html! {
        <>
            if lab.teach.assignments.has_other_cluster(&lab.workspace) {
                <p class="exports">{ texts::MAP_DIFFERS }
                    { press("task-start", texts::START_FROM_MAP, handle.press(|lab, _| lab.teach.assignments.start_from_map(&mut lab.workspace))) }</p>
            }
            <h3>{ texts::GOALS_AND_VALUES }</h3>
            // Above the list, because a low window shows only the first few goals.
            if count < GOALS { <NewGoal handle={handle.clone()} /> }
            { goals::list(lab, &|index, goal| goal_controls(index, goal, &assignment.terms, handle)) }
            { guesses(lab.teach.assignments.batch(Batch::Guesses), count, handle) }
        </>
    }
}

fn trials(terms: &Terms, chosen: Trial) -> Html {
    let offered = Trial::ALL.into_iter().filter(|trial| *trial != Trial::Outage || !terms.outage.is_empty());
    options(offered.map(|trial| (trial.words(), trial.words())), chosen.words())
}

fn trial_named(words: &str) -> Trial {
    Trial::ALL.into_iter().find(|trial| trial.words() == words).unwrap_or_default()
}

fn goal_controls(index: usize, goal: &Goal, terms: &Terms, handle: &Handle) -> Html {
    let count = terms.goals.len();
    let set = |set: fn(&mut Goal, &str)| {
        handle.enter(move |lab, _, text: String| {
            change(lab, &|terms| terms.goals.get_mut(index).map_or((), |goal| set(goal, &text)));
        })
    };
    let set_limit = set(|goal, text| {
        if let Some(((kind, _), limit)) = goal.kind().zip(text.parse().ok()) {
            *goal = kind.goal(limit, goal.trial);
        }
    });
    let remove = move |terms: &mut Terms| _ = (index < terms.goals.len()).then(|| terms.goals.remove(index));
    let limit = goal.kind().and_then(|(kind, value)| Some((kind.limit?.unit, value)));
    html! {
        <p class="exports">
            if let Some((unit, value)) = limit {
                <label>{ texts::LIMIT }{ typed(html! { <input type="number" min="0" step="any" required=true data-control="goal-limit" value={value.to_string()} onchange={set_limit} /> }) }{ unit }</label>
            }
            <select id={(index + 1 == count).then_some("last-goal")} disabled={goal.is_budget()} data-control="goal-trial" aria-label={texts::trial_of_goal(index + 1)} onchange={set(|goal, words| goal.trial = trial_named(words))}>{ trials(terms, goal.trial) }</select>
            if count > 1 { { link("goal-remove", texts::REMOVE_GOAL, handle.press(move |lab, _| change(lab, &remove))) } }
            if goal.kind().is_none() { <code translate="no">{ goal.condition.clone() }</code> }
        </p>
    }
}

/// Adding takes a button, because on some systems every arrow key in a `<select>` fires a change.
#[component]
fn NewGoal(HandleProps { handle }: &HandleProps) -> Html {
    let (choice, says, condition) = (use_node_ref(), use_node_ref(), use_node_ref());
    let chosen = use_state(String::new);
    // A `<select>` isn't an `<input>`, but its value is read the same way.
    let value =
        |field: &NodeRef| field.cast::<HtmlInputElement>().map(|field| field.value()).unwrap_or_default();
    let choose = {
        let (choice, chosen) = (choice.clone(), chosen.setter());
        move |_: Event| chosen.set(value(&choice))
    };
    let add = handle.listen({
        let (chosen, says, condition) = (chosen.clone(), says.clone(), condition.clone());
        move |handle, event: SubmitEvent| {
            event.prevent_default();
            let listed = KINDS.iter().find(|kind| kind.title == *chosen).map(|kind| kind.default_goal());
            let goal = listed.unwrap_or(Goal {
                says: value(&says),
                trial: Trial::Calm,
                condition: value(&condition),
            });
            let reset = chosen.setter();
            handle.act(move |lab, _| {
                if lab.teach.assignments.add_goal(&mut lab.workspace, &goal) {
                    reset.set(String::new());
                }
            });
        }
    });
    let listed = KINDS.iter().map(|kind| (kind.title, kind.title));
    let all = [("", texts::CHOOSE_A_GOAL)].into_iter().chain(listed).chain([(CUSTOM, texts::CUSTOM_GOAL)]);
    let most = WORDS.1.to_string();
    html! {
        <form onsubmit={add}>
            <p class="row">
                <select ref={choice} data-control="goal-kind" aria-label={texts::CHOOSE_A_GOAL} onchange={choose}>{ options(all, &chosen) }</select>
                <button type="submit" data-control="goal-add" disabled={chosen.is_empty()}>{ texts::ADD_GOAL }</button>
            </p>
            if *chosen == CUSTOM {
                <label>{ texts::GOAL_IN_WORDS }<input ref={says} type="text" data-control="goal-says" maxlength={most.clone()} /></label>
                <label>{ texts::GOAL_AS_CONDITION }<input ref={condition} type="text" data-control="goal-condition" maxlength={most} spellcheck="false" /></label>
            }
            <p class="refused" role="alert" data-control="goal-refused">{ handle.read().teach.assignments.refusal() }</p>
        </form>
    }
}

#[component]
fn PuzzleChoice(HandleProps { handle }: &HandleProps) -> Html {
    let all = use_memo((), |()| puzzles::all());
    let lab = &*handle.read();
    let Some(assignment) = lab.assignment() else { return Html::default() };
    let all = all.iter().map(|(chapter, name, title)| (*name, texts::puzzle_of_chapter(chapter, title)));
    let choose = handle.enter(|lab, _, name| lab.teach.assignments.choose_puzzle(&mut lab.workspace, &name));
    let turn = |terms: &mut Terms| match terms.goals.len() {
        1 => terms.goals.push(puzzles::within_par()),
        _ => terms.goals.truncate(1),
    };
    html! {
        <>
            <label>{ texts::PUZZLE }<select data-control="task-puzzle-choice" onchange={choose}>{ options(all, assignment.puzzle().unwrap_or_default()) }</select></label>
            <p class="exports">{ tick_box("task-par", texts::REQUIRE_PAR, assignment.terms.goals.len() > 1, handle.press(move |lab, _| change(lab, &turn))) }</p>
            { goals::list(lab, &|_, _| Html::default()) }
            <p class="small">{ texts::PUZZLES_ARE_PUBLIC }</p>
        </>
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
        <p>
            if *of == 0 { { press("task-guess", texts::CAN_IT_BE_SOLVED, handle.press(|lab, _| lab.teach.assignments.try_guessing(&mut lab.workspace.out))) } } else { { says } }
        </p>
    }
}
