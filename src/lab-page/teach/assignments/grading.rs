//! The panel that takes a class's submissions.

use netsplit_gradebook::Site;
use netsplit_gradebook::assignment::{Assignment, puzzles, solutions};
use netsplit_lab::state::page::job_queue::Batch;
use web_sys::HtmlInputElement;

use super::files::chooser;
use super::{goals, results, texts};
use crate::state::widgets::buttons::press;
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;

pub(crate) const PANEL: PanelView = PanelView {
    is_there: |lab| (super::setting::PANEL.is_there)(lab) || lab.page().is_open(Panel::GRADING),
    ..PanelView::with_view(Panel::GRADING, texts::GRADING_TAB, |handle| {
        super::on_demand::show(|views| views.grading, handle)
    })
};

#[component]
pub(super) fn Grading(HandleProps { handle }: &HandleProps) -> Html {
    let (lab, handle) = (&*handle.read(), &handle.to(To::A));
    use_effect_with(lab.assignment().cloned(), {
        let handle = handle.clone();
        move |_| handle.act(|lab, _| lab.teach.assignments.recall_submissions(&mut lab.workspace))
    });
    let name = use_memo(lab.assignment().cloned(), |assignment| assignment.as_ref().and_then(title));
    let Some(assignment) = lab.assignment().filter(|_| lab.takes_submissions()) else {
        return html! { <AskForLink handle={handle.clone()} /> };
    };
    let has_any = lab.teach.assignments.has_submissions();
    html! {
        <div class="task grading">
            <p class="graded-assignment" data-control="graded-assignment">
                <b>{ name.as_deref().map_or_else(|| texts::GRADING_UNTITLED.to_owned(), texts::grading) }</b>{ " " }{ assignment.terms.words.clone() }
            </p>
            <div class="exports">
                { chooser("answers-file", texts::OPEN_FILES, false, handle) }
                { chooser("answers-folder", texts::OPEN_FOLDER, true, handle) }
                <textarea rows="1" id="grading" data-control="answers" aria-label={texts::PASTE_SUBMISSIONS} placeholder={texts::PASTE_SUBMISSIONS} value=""
                    oninput={handle.enter(|lab, _, text| lab.teach.assignments.paste(&mut lab.workspace, text))} />
                if has_any { { press("marks-clear", texts::CLEAR_GRADES, handle.press(|lab, _| lab.teach.assignments.clear_submissions(&mut lab.workspace.out))) } }
            </div>
            if has_any { { kind_of_export(lab, handle) } }
            if !has_any {
                <p>{ texts::WHAT_TO_OPEN }</p>
                <dl class="sources">{ for texts::SOURCES.map(|[site, steps]| html! { <><dt>{ site }</dt><dd>{ steps }</dd></> }) }</dl>
                // An exercise's tests are below the panel.
                if assignment.exercise().is_none() {
                    <h3>{ texts::GRADED_AGAINST }</h3>
                    { goals::in_words(lab) }
                }
            } else if let Some(book) = lab.teach.assignments.gradebook() {
                { results::all(lab, &book, handle) }
            } else {
                { progress(lab, handle) }
            }
        </div>
    }
}

/// The title of the exercise, the puzzle or the starting cluster.
fn title(assignment: &Assignment) -> Option<String> {
    match (assignment.exercise(), assignment.puzzle()) {
        (Some(id), _) => Some(solutions::open(id).ok()?.title),
        (_, Some(name)) => {
            puzzles::all().into_iter().find(|(_, own, _)| *own == name).map(|(.., title)| title)
        }
        _ => Some(netsplit_scenario::link::open(&assignment.start).ok()?.title)
            .filter(|title| !title.is_empty()),
    }
}

fn progress(lab: &Lab, handle: &Handle) -> Html {
    let (marks, done) =
        (lab.teach.assignments.batch(Batch::Answers), lab.teach.assignments.grading_progress());
    html! {
        <>
            <p role="status">{ texts::graded_so_far(marks.marks.len(), marks.of) }</p>
            <progress data-control="grading-progress" max={marks.of.to_string()} value={format!("{done:.1}")} aria-label={texts::GRADING}></progress>
            if let Some(problem) = lab.teach.assignments.testing_problem() {
                <p class="refused" role="alert">{ problem }</p>
                <p>{ press("grading-retry", texts::TRY_AGAIN, handle.press(|lab, side| lab.retry_jobs(side))) }</p>
            }
        </>
    }
}

/// The select stays while the class is graded again, so that it keeps the focus.
fn kind_of_export(lab: &Lab, handle: &Handle) -> Html {
    let class = lab.teach.assignments.class();
    let kinds = [("automatic", texts::AUTOMATIC)]
        .into_iter()
        .chain(Site::ALL.map(Site::id).into_iter().zip(texts::EXPORTS));
    let onchange = handle
        .enter(|lab, _, id| lab.teach.assignments.choose_export(&mut lab.workspace.out, Site::from_id(&id)));
    html! {
        <p class="exports">
            <label>{ texts::KIND_OF_EXPORT }
                <select data-control="export-kind" {onchange}>{ options(kinds, class.chosen().map_or("automatic", Site::id)) }</select>
            </label>
            <span role="status" data-control="export-recognised">{ class.recognition() }</span>
        </p>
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
