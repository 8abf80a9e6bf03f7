//! The class's results: a summary, the file for the course site, the approaches, and a row for each student.

use netsplit_gradebook::assignment::marks::{Mark, by_way};
use netsplit_gradebook::{Counted, Gradebook, Options, Row, Site, Status};
use netsplit_lab::state::page::job_queue::Batch;
use netsplit_sim::collections::sorting::InOrder;

use super::exercise::in_new_tab;
use super::{goals, texts};
use crate::state::widgets::buttons::{link, press};
use crate::state::widgets::fields::typed;
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;

/// For `data-status`, in the order of [`Status::ALL`].
const NAMES: [&str; 5] = ["solved", "not-solved", "damaged", "no-token", "wrong-assignment"];
const SIGNS: [&str; 5] = ["✓", "✗", "!", "–", "?"];

pub(super) fn all(lab: &Lab, book: &Gradebook<'_>, handle: &Handle) -> Html {
    let mut warnings = book.warnings();
    warnings.extend(lab.assignment().and_then(|assignment| assignment.remark()).map(str::to_owned));
    html! {
        <>
            if !warnings.is_empty() {
                <ul class="warnings" data-control="ungraded">{ for warnings.into_iter().map(|why| html! { <li>{ why }</li> }) }</ul>
            }
            if !book.rows.is_empty() {
                <div class="columns">{ summary(lab, book, handle) }{ saving(lab, book, handle) }</div>
                { table(lab, book, handle) }
            }
        </>
    }
}

fn summary(lab: &Lab, book: &Gradebook<'_>, handle: &Handle) -> Html {
    let square =
        |status: Status| html! { <i data-status={NAMES[status as usize]}>{ SIGNS[status as usize] }</i> };
    let squares =
        Status::ALL.into_iter().flat_map(|status| (0..book.count(status)).map(move |_| square(status)));
    let key = |(status, count): (Status, usize)| html! { <span>{ square(status) }{ texts::status_count(status.words(), count) }</span> };
    let (marks, solved) = (lab.teach.assignments.counted_marks(), book.count(Status::Solved));
    let copies = book.rows.iter().filter(|row| row.same_token_as.is_some()).count();
    let is_design = lab.assignment().is_some_and(|assignment| assignment.is_design());
    html! {
        <div class="task">
            <h3 data-marked={book.rows.len().to_string()}>{ texts::solved_it(solved, book.rows.len()) }</h3>
            <p class="class-squares" aria-hidden="true">{ for squares }</p>
            <p class="class-key" data-control="class-counts">{ for book.counts().map(key) }</p>
            if copies > 0 { <p class="remarks">{ texts::share_a_token(copies) }</p> }
            if !is_exercise(lab) {
                <details data-control="graded-goals">
                    <summary>{ texts::GOALS }</summary>
                    { goals::in_words(lab) }
                </details>
            }
            <details data-control="approaches">
                <summary>{ if is_exercise(lab) { texts::FIRST_FAILURES } else { texts::APPROACHES } }</summary>
                <ul>{ for by_way(&marks).iter().map(|way| approach(lab, way, handle)) }</ul>
            </details>
            if solved > 0 && is_design { <p>{ press("marks-show", texts::PRESENT_SOLUTIONS, handle.press(|lab, _| lab.present_solutions())) }</p> }
        </div>
    }
}

fn is_exercise(lab: &Lab) -> bool {
    lab.assignment().is_some_and(|assignment| assignment.exercise().is_some())
}

fn approach(lab: &Lab, way: &[&Mark], handle: &Handle) -> Html {
    let missed: Vec<String> = way[0].missed().map(|goal| goal.to_string()).collect();
    html! {
        <li data-way={way.len().to_string()} data-reached={way[0].is_solved().to_string()}>
            <b>{ if way[0].is_solved() { "✓ " } else { "✗ " } }{ way.len() }</b>{ open(lab, way[0].how(), way[0], handle) }
            if !missed.is_empty() {
                <p class="small">{ if is_exercise(lab) { texts::fails_tests(missed.join(", ")) } else { texts::misses_goals(missed.join(", ")) } }</p>
            }
        </li>
    }
}

/// A button that opens a submitted run, or a link to a submitted solution.
fn open(lab: &Lab, words: String, mark: &Mark, handle: &Handle) -> Html {
    let code = mark.link.clone();
    if code.is_empty() {
        words.into()
    } else if is_exercise(lab) {
        in_new_tab("answer", &words, &code)
    } else {
        link("answer", words, handle.press(move |lab, _| lab.open_submission(&code)))
    }
}

/// The values of the two lists' options.
const COUNTED: [&str; 2] = ["last", "best"];
const KEEP_OR_REPLACE: [&str; 2] = ["keep", "replace"];

fn saving(lab: &Lab, book: &Gradebook<'_>, handle: &Handle) -> Html {
    let (site, chosen) = (lab.teach.assignments.class().site(), lab.teach.assignments.options());
    let set = |set: fn(&mut Options, String)| {
        handle.enter(move |lab, _, text| {
            lab.teach.assignments.change_options(&mut lab.workspace.out, |options| set(options, text));
        })
    };
    let save = |is_report| {
        handle.hand_out(move |lab, _| lab.teach.assignments.save_grades(&mut lab.workspace.out, is_report))
    };
    let [button, steps] = texts::IMPORTS[site as usize];
    let count =
        set(|options, id| options.counted = if id == COUNTED[1] { Counted::Best } else { Counted::Last });
    html! {
        <div class="task">
            <p class="exports">
                <button type="button" class="primary" data-control="marks-csv" onclick={save(false)}>{ button }</button>
                if site < Site::Table { { press("marks-report", texts::SAVE_REPORT, save(true)) } }
            </p>
            <p class="small">{ steps }{ " " }{ texts::EMPTY_GRADES }</p>
            <p class="exports">
                <label>{ texts::POINTS }{ typed(html! {
                    <input type="number" min="0" step="any" id="points" data-control="marks-points" value={book.points.map(|points| points.to_string()).unwrap_or_default()} onchange={set(|options, text| options.points = Options::points(&text))} />
                }) }</label>
                <label>{ texts::WHICH_ATTEMPT }
                    <select data-control="marks-attempt" onchange={count}>{ options(COUNTED.into_iter().zip(texts::COUNTED), COUNTED[chosen.counted as usize]) }</select>
                </label>
                if book.rows.iter().any(|row| row.has_other_grade) {
                    <label>{ texts::EXISTING_GRADES }
                        <select data-control="marks-existing" onchange={set(|options, id| options.replaces_grades = id == KEEP_OR_REPLACE[1])}>
                            { options(KEEP_OR_REPLACE.into_iter().zip(texts::KEEP_OR_REPLACE), KEEP_OR_REPLACE[usize::from(chosen.replaces_grades)]) }
                        </select>
                    </label>
                }
                if site == Site::Canvas {
                    <label>{ texts::CANVAS_TITLE }
                        <input type="text" data-control="marks-column" placeholder={Options::DEFAULT_COLUMN} value={chosen.column.clone()} oninput={set(|options, text| options.column = text).reform(Event::from)} />
                    </label>
                }
            </p>
        </div>
    }
}

/// Students who need the lecturer's attention come first.
fn table(lab: &Lab, book: &Gradebook<'_>, handle: &Handle) -> Html {
    let marks = &lab.teach.assignments.batch(Batch::Answers).marks;
    let mut rows: Vec<&Row> = book.rows.iter().collect();
    rows.put_in_order_by_key(|row| (row.status.has_result(), row.remarks.is_empty()));
    let line = |row: &Row| {
        let (name, status) = (row.name.clone(), row.status as usize);
        let mark = row.token.and_then(|token| marks.get(token));
        let failing_run =
            mark.and_then(|mark| Some(&mark.tested.as_ref()?.failing_run)).filter(|path| !path.is_empty());
        let is_other_name = !row.typed_name.is_empty() && row.typed_name != row.name;
        html! {
            <tr data-status={NAMES[status]}>
                <th scope="row">
                    if let Some(mark) = mark { { open(lab, name, mark, handle) } } else { { name } }
                    <small>{ row.identity.clone() }</small>
                    if is_other_name { <small>{ texts::typed_name(&row.typed_name) }</small> }
                </th>
                <td>{ row.final_grade() }</td>
                <td>
                    <b>{ SIGNS[status] }{ " " }{ row.status.words() }</b>
                    <small>{ row.details.clone() }</small>
                    if let Some(path) = failing_run { <small>{ in_new_tab("failing-run", texts::OPEN_FAILING_RUN, path) }</small> }
                    <small class="remarks">{ row.remarks.clone() }</small>
                </td>
                <td>{ row.explanation.clone() }</td>
            </tr>
        }
    };
    html! {
        <table class="students" data-control="students">
            <thead><tr>{ for texts::COLUMNS.map(|title| html! { <th scope="col">{ title }</th> }) }</tr></thead>
            <tbody>{ for rows.into_iter().map(line) }</tbody>
        </table>
    }
}
