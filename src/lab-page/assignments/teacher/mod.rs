//! The lecturer's side of a task: its words and goals, how hard it is, and the marks of the class.

use netsplit_experiments::assignment::guessing::TRIES;
use netsplit_experiments::assignment::marks::{Mark, by_way};
use netsplit_experiments::assignment::{GOALS, Goal, Part, Terms, Trial, WORDS};
use netsplit_lab::assignments::{Homework, Marks};
use netsplit_lab::page::job_queue::Pile;
use netsplit_lab::share::only_here;
use netsplit_scenario::model::limits;

use crate::assignments::student::{goals, to_copy};
use crate::widgets::fields::{file, link, options, press, read, toggle, words_field};
use crate::widgets::prelude::*;

pub(crate) const PANEL: Tab =
    Tab { is_there: |lab| lab.task().is_some(), ..Tab::new::<TaskPanel>(Panel::TASK, texts::TASK_TAB) };

#[component]
fn TaskPanel(LiveProps { live }: &LiveProps) -> Html {
    let (lab, live) = (&*live.read(), &live.to(To::Page));
    let Some(Terms { words, free, goals: wanted }) = lab.task().map(|task| &task.terms) else {
        return Html::default();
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
            live.press(move |lab| lab.change_terms(&turn)),
        )
    };
    let chosen = live.hear(|live, file| read(live, &file, limits::TEXT_BYTES, Lab::open_file));
    html! {
        <div class="task">
            <textarea rows="3" data-control="task-words" aria-label={texts::YOUR_TASK} maxlength={WORDS.0.to_string()} value={words.clone()}
                oninput={live.enter(|lab, words| lab.change_terms(&|terms| terms.words.clone_from(&words)))} />
            { goals(lab) }
            <details data-control="task-goals">
                <summary>{ texts::CHANGE_GOALS }</summary>
                <p class="exports">{ texts::STUDENTS_MAY_CHANGE }{ for Part::ALL.map(part) }</p>
                { for wanted.iter().enumerate().map(|(place, one)| goal(place, one, live)) }
                if wanted.len() < GOALS { { press("goal-add", texts::ADD_A_GOAL, live.press(|lab| lab.change_terms(&|terms| terms.goals.push(Goal::default())))) } }
            </details>
            { guesses(lab.work().homework.pile(Pile::Guesses), wanted.len(), live) }
            { to_copy("task-link", texts::LINK_FOR_STUDENTS, lab.task_address(), live) }
            if let Some(warning) = only_here(&lab.page().base) { <p class="small">{ warning }</p> }
            <h3>{ texts::MARK_THE_ANSWERS }</h3>
            <textarea rows="2" data-control="answers" aria-label={texts::PASTE_ANSWERS} placeholder={texts::PASTE_ANSWERS} value=""
                oninput={live.enter(|lab, text| lab.take_answers("", &text))} />
            <p class="exports">{ file("answers-file", None, texts::OPEN_AN_EXPORT, chosen) }</p>
            // Above the marks, because a long list of them would push it out of sight.
            { ungraded(&lab.work().homework, live) }
            { marks(lab.work().homework.pile(Pile::Answers), live) }
            <p>{ link("task-leave", texts::LEAVE_THE_TASK, live.press(Lab::leave_task)) }</p>
        </div>
    }
}

fn goal(place: usize, goal: &Goal, live: &Live) -> Html {
    let set = |set: fn(&mut Goal, String)| {
        move |lab: &mut Lab, text: String| {
            lab.change_terms(&|terms| terms.goals.get_mut(place).map_or((), |goal| set(goal, text.clone())));
        }
    };
    let choose = set(|goal, words| {
        goal.trial = Trial::ALL.into_iter().find(|trial| trial.words() == words).unwrap_or_default();
    });
    let remove = move |terms: &mut Terms| _ = (place < terms.goals.len()).then(|| terms.goals.remove(place));
    html! {
        <fieldset>
            { words_field(live, ("goal-says", texts::GOAL_IN_WORDS.to_owned(), &goal.says), set(|goal, text| goal.says = text)) }
            { words_field(live, ("goal-condition", texts::GOAL_AS_CONDITION.to_owned(), &goal.condition), set(|goal, text| goal.condition = text)) }
            <select data-control="goal-trial" aria-label={texts::GOAL_TRIAL} onchange={live.enter(choose)}>
                { options(Trial::ALL.map(|trial| (trial.words(), trial.words())), goal.trial.words()) }
            </select>
            { " " }{ link("goal-remove", texts::REMOVE_GOAL, live.press(move |lab| lab.change_terms(&remove))) }
        </fieldset>
    }
}

fn open(mark: &Mark, live: &Live) -> Html {
    let (words, code) = (mark.name.clone(), mark.link.clone());
    if code.is_empty() {
        words.into()
    } else {
        link("answer", words, live.press(move |lab| lab.open_answer(&code)))
    }
}

fn guesses(Marks { marks, of, .. }: &Marks, goals: usize, live: &Live) -> Html {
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
            if *of == 0 { { press("task-guess", texts::CAN_IT_BE_SOLVED, live.press(Lab::try_guessing)) } } else { { says } }
        </p>
    }
}

fn ungraded(homework: &Homework, live: &Live) -> Html {
    html! {
        if !homework.ungraded.is_empty() {
            <h3>{ texts::NOT_GRADED }</h3>
            <ul data-control="ungraded">{ for homework.ungraded.iter().map(|why| html! { <li>{ why.clone() }</li> }) }</ul>
            // Otherwise this button is beside the marks.
            if homework.pile(Pile::Answers).of == 0 { <p>{ press("marks-clear", texts::CLEAR_MARKS, live.press(Lab::clear_answers)) }</p> }
        }
    }
}

fn marks(Marks { marks, of, .. }: &Marks, live: &Live) -> Html {
    let solved = marks.iter().filter(|mark| mark.is_solved()).count();
    let way = |way: Vec<&Mark>| {
        let missed: Vec<String> = way[0].missed().map(|goal| goal.to_string()).collect();
        html! {
            <li data-way={way.len().to_string()} data-reached={way[0].is_solved().to_string()}>
                <b>{ if way[0].is_solved() { "✓ " } else { "✗ " } }{ way.len() }</b>{ way[0].how() }if !missed.is_empty() { { texts::misses_goals(missed.join(", ")) } }
                <small class="names">{ for way.iter().map(|mark| html! { <span>{ open(mark, live) }</span> }) }</small>
            </li>
        }
    };
    html! {
        if marks.len() < *of { <p role="status">{ texts::marked_so_far(marks.len(), of) }</p> } else if *of > 0 {
            <h3 data-marked={of.to_string()}>{ texts::solved_it(solved, of) }</h3>
            <p class="exports">{ press("marks-csv", texts::FOR_THE_GRADEBOOK, live.press(Lab::save_marks)) }{ press("marks-clear", texts::CLEAR_MARKS, live.press(Lab::clear_answers)) }
                if solved > 0 { { press("marks-show", texts::SHOW_NEXT_TIME, live.press(Lab::list_solutions)) } }</p>
            <ul>{ for by_way(marks).into_iter().map(way) }</ul>
        }
    }
}

#[cfg(test)]
mod tests;
