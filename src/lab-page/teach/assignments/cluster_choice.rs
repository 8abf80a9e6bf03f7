//! The dialog that asks which cluster students get, with each cluster's result against the goals.

use netsplit_gradebook::assignment::marks::Mark;
use netsplit_lab::teach::assignments::cluster_choice::Cluster;
use web_sys::HtmlDialogElement;

use super::texts;
use crate::state::widgets::dom::use_drawn;
use crate::state::widgets::icons::closer;
use crate::state::widgets::prelude::*;

#[component]
pub(super) fn Dialog(HandleProps { handle }: &HandleProps) -> Html {
    let dialog = use_node_ref();
    use_drawn(&dialog, (), |dialog: &HtmlDialogElement, ()| {
        let _ = dialog.show_modal();
    });
    // Unlike removing the dialog, closing it returns the focus to the button that opened it.
    let close = {
        let dialog = dialog.clone();
        move |event: MouseEvent| {
            dialog.cast::<HtmlDialogElement>().inspect(|dialog| dialog.close());
            event
        }
    };
    let lab = &*handle.read();
    let choice = |cluster: Cluster, control: &'static str, label: &'static str| {
        let mark = lab.teach.assignments.cluster_mark(cluster);
        let onclick = handle.hand_out(move |lab, _| lab.choose_cluster(cluster)).reform(close.clone());
        let id = format!("{control}-result");
        html! {
            <div class="task">
                <button type="button" data-control={control} aria-describedby={id.clone()} disabled={mark.is_err()} {onclick}>{ label }</button>
                <div {id} aria-live="polite">{ match mark {
                    Ok(Some(mark)) => result(mark),
                    Ok(None) => html! { <p>{ texts::TESTING_CLUSTER }</p> },
                    Err(problem) => html! { <p class="refused">{ texts::cant_be_the_start(problem) }</p> },
                } }</div>
            </div>
        }
    };
    let cancel = handle.on(|lab, _, ()| lab.teach.assignments.cancel_cluster_choice());
    html! {
        <dialog class="cluster-choice" ref={dialog.clone()} aria-labelledby="cluster-choice-title" onclose={cancel.reform(|_| ())}>
            <div class="share-head">
                <h2 id="cluster-choice-title">{ texts::WHICH_CLUSTER }</h2>
                { closer(Some("cluster-cancel"), cancel.reform(|_| ()).reform(close.clone())) }
            </div>
            <p>{ texts::WHY_WE_ASK }</p>
            { choice(Cluster::Start, "cluster-start", texts::KEEP_THE_START) }
            { choice(Cluster::Map, "cluster-map", texts::USE_THE_MAP) }
        </dialog>
    }
}

fn result(mark: &Mark) -> Html {
    let Ok(goals) = &mark.judged else {
        return html! { <p class="refused">{ texts::cant_be_tested(mark.how()) }</p> };
    };
    html! {
        <>
            <p class="small">{ mark.how() }</p>
            if mark.is_solved() { { solved_warning(mark) } } else { <p>{ texts::meets_some_goals(mark.reached(), goals.len()) }</p> }
        </>
    }
}

/// The warning about a starting cluster that is a solution already.
pub(super) fn solved_warning(mark: &Mark) -> Html {
    let text = if mark.missed().count() == 0 { texts::MEETS_EVERY_GOAL } else { texts::MEETS_ENOUGH_GOALS };
    html! { <p class="refused" data-control="already-solved">{ text }</p> }
}
