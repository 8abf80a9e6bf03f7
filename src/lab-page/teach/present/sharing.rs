//! The dialog with a link for students and its QR code, large enough for a lecture hall.

use netsplit_lab::teach::present::sharing::Link;
use netsplit_lab::teach::share::local_address_warning;
use netsplit_lab::teach::share::qr_code::code;
use web_sys::{HtmlDialogElement, HtmlInputElement};

use super::texts;
use crate::state::browser::platform;
use crate::state::widgets::dom::use_drawn;
use crate::state::widgets::icons::closer;
use crate::state::widgets::prelude::*;
use crate::teach::share::squares;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) handle: Handle,
    pub(super) link: Link,
}

#[component]
pub(super) fn Dialog(Props { handle, link: Link { address, title } }: &Props) -> Html {
    let dialog = use_node_ref();
    use_drawn(&dialog, (), |dialog: &HtmlDialogElement, ()| {
        let _ = dialog.show_modal();
    });
    let code = use_memo(address.clone(), |address| code(address).ok());
    let about_code = code.as_ref().as_ref().map_or(texts::TOO_LONG_FOR_A_CODE, |code| &code.words);
    let close = handle.on(|lab, _, ()| lab.teach.present.close_sharing());
    let select = |event: MouseEvent| event.target_unchecked_into::<HtmlInputElement>().select();
    html! {
        <dialog class="student-link" ref={dialog} aria-label={texts::LINK_FOR_STUDENTS} onclose={close.reform(|_| ())}>
            { for code.iter().map(squares) }
            <div>
                <div class="share-head">
                    <h2>{ if title.is_empty() { texts::LINK_FOR_STUDENTS } else { title } }</h2>
                    { closer(Some("student-close"), close.reform(|_| ())) }
                </div>
                <p>{ texts::STUDENT_LINK_SAYS }</p>
                <input type="text" readonly=true data-control="student-link" aria-label={texts::LINK_FOR_STUDENTS} value={address.clone()} onclick={select} />
                <p class="exports">
                    // Otherwise the clipboard may still hold the lab's link, which shows the answer.
                    <CopyButton control="student-copy" label={texts::COPY_LINK} text={address.clone()} copies_when_shown=true />
                    <a href={address.clone()} target="_blank" rel="noopener" data-control="student-open">{ texts::TRY_THE_LINK }</a>
                </p>
                <p class="small">{ local_address_warning(address).unwrap_or(about_code) }</p>
            </div>
        </dialog>
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct CopyProps {
    pub(super) control: &'static str,
    pub(super) label: &'static str,
    pub(super) text: String,
    #[prop_or_default]
    pub(super) copies_when_shown: bool,
}

/// Copies a text, and says next to the button whether that worked.
#[component]
pub(super) fn CopyButton(CopyProps { control, label, text, copies_when_shown }: &CopyProps) -> Html {
    let copied = use_state(|| None::<(String, bool)>);
    let copy = {
        let (copied, text) = (copied.setter(), text.clone());
        move || {
            let (copied, own) = (copied.clone(), text.clone());
            platform::copy(
                &text,
                Callback::from(move |is_copied| copied.set(Some((own.clone(), is_copied)))),
            );
        }
    };
    let first_copy = copies_when_shown.then(|| copy.clone());
    use_effect_with((), move |()| first_copy.map_or((), |copy| copy()));
    let onclick = move |_| copy();
    let result = copied.as_ref().filter(|(copied, _)| copied == text);
    let says = result.map(|(_, is_copied)| if *is_copied { texts::COPIED } else { texts::NOT_COPIED });
    html! { <><button type="button" data-control={*control} {onclick}>{ *label }</button><span class="copied" role="status">{ says }</span></> }
}
