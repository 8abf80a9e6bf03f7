//! The editor with its buttons, and the notices above the task.

use netsplit_exercises::address;
use netsplit_gradebook::assignment::exercises::FRAGMENT;
use netsplit_workbench::draft::{Draft, Replacement};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::app::{App, Message, Notice};
use crate::assignment::AssignmentCard;
use crate::sign_in::StudentBar;
use crate::student::{Kind, Student};
use crate::{browser, texts};

pub(crate) fn view(app: &App) -> Html {
    let draft = &app.bench.draft;
    let note = match draft.own().filter(|_| !draft.is_shared()).map(|own| app.stored.as_deref() == Some(own))
    {
        Some(true) => html! {
            <span data-saved="true">
                { texts::SAVED }{ ". " }
                <a href={browser::attribute(":root", "data-root") + "progress/"}>{ texts::BACK_UP }</a>
            </span>
        },
        Some(false) => html! { <span data-saved="false">{ texts::NOT_SAVED }</span> },
        None => html! { <span class="shortcut">{ texts::SHORTCUT }</span> },
    };
    html! {
        <section class="code" aria-label={texts::CODE}>
            <div translate="no" class="editor" data-editor="" ref={app.editor_host.clone()}></div>
            <div class="bar">
                <button type="button" class="action filled" data-control="run-tests" onclick={app.on_click(Message::RunTests)}>{ texts::RUN_TESTS }</button>
                { note }
                <button type="button" class="plain" data-control="node-api" aria-expanded={app.shows_api.to_string()} onclick={app.on_click(Message::ToggleApi)}>
                    { texts::NODE_API }
                </button>
                <button type="button" class="plain" data-control="reset" disabled={!draft.can_reset()} onclick={app.on_click(Message::Replace(Draft::reset))}>
                    { texts::RESET }
                </button>
            </div>
        </section>
    }
}

/// Says why the code in the editor isn't the draft.
fn origin(draft: &Draft) -> &'static str {
    match (browser::fragment_part(address::CODE), draft.own()) {
        (None, _) => texts::NOT_THE_DRAFT,
        (Some(_), Some(_)) => texts::SHARED_BESIDE_DRAFT,
        (Some(_), None) => texts::SHARED,
    }
}

pub(crate) fn notices(app: &App, on_student: &Callback<Student>) -> Html {
    let (draft, id) = (&app.bench.draft, &app.bench.exercise.id);
    let has_unnamed_work = draft.own().is_none()
        && [Kind::Draft, Kind::Explanation].into_iter().any(|kind| app.student.unnamed(kind, id).is_some());
    let close = app.button("close-notice", texts::CLOSE, Message::CloseNotice);
    let select = |event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select();
    html! {
        <div class="notices">
            <StudentBar student={app.student.clone()} exercise={id.clone()} on_student={on_student.clone()} />
            if let Some(code) = browser::fragment_part(FRAGMENT) {
                <AssignmentCard {code} student={app.student.clone()} exercise={id.clone()} source={draft.text().to_owned()} passed={app.bench.score()} />
            }
            if has_unnamed_work {
                <p data-notice="unnamed">
                    <span>{ texts::HAS_UNNAMED_WORK }</span>
                    { app.button("use-unnamed", texts::USE_UNNAMED_WORK, Message::UseUnnamed) }
                </p>
            }
            if draft.is_shared() {
                <p data-notice="shared">
                    <span>{ origin(draft) }</span>
                    { app.button("adopt", texts::ADOPT, Message::Replace(Draft::adopt)) }
                    { app.button("close-shared", if draft.own().is_some() { texts::BACK_TO_DRAFT } else { texts::START_FRESH }, Message::Replace(Draft::close_shared)) }
                </p>
            }
            <div role="status">
                if let Some(replacement) = draft.replacement() {
                    <p data-notice="replaced">
                        <span>{ if replacement == Replacement::Reset { texts::WAS_RESET } else { texts::WAS_ADOPTED } }</span>
                        { app.button("undo", texts::UNDO, Message::Replace(Draft::undo)) }
                    </p>
                }
                { match &app.notice {
                    Some(Notice::Problem(problem)) => html! { <p data-notice="problem"><span>{ problem.clone() }</span>{ close }</p> },
                    Some(Notice::Link(link, is_copied)) => html! {
                        <p data-notice="link">
                            <label>
                                { if *is_copied { texts::LINK_COPIED } else { texts::COPY_LINK } }
                                <input readonly=true value={link.clone()} onfocus={select} />
                            </label>
                            { close }
                        </p>
                    },
                    None => Html::default(),
                } }
            </div>
        </div>
    }
}
