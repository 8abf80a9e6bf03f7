//! The dialog with a link for students and its QR code, large enough for a lecture hall.

use netsplit_lab::teach::present::sharing::Link;
use netsplit_lab::teach::share::local_address_warning;
use netsplit_lab::teach::share::qr_code::code;
use web_sys::{HtmlDialogElement, HtmlInputElement};

use super::texts;
use crate::state::widgets::buttons::press;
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
                    { copy_button(("student-copy", texts::COPY_LINK), address, |lab| lab.teach.present.copy_shared(&mut lab.workspace.out), handle) }
                    <a href={address.clone()} target="_blank" rel="noopener" data-control="student-open">{ texts::TRY_THE_LINK }</a>
                </p>
                <p class="small">{ local_address_warning(address).unwrap_or(about_code) }</p>
            </div>
        </dialog>
    }
}

/// A button that performs `copy`, and says next to it whether `address` is on the clipboard. A dialog would cover a notice.
pub(super) fn copy_button(
    (control, label): (&'static str, &'static str),
    address: &str,
    copy: fn(&mut Lab),
    handle: &Handle,
) -> Html {
    let result = handle.read().teach.present.copy_result(address);
    let says = result.map(|is_copied| if is_copied { texts::COPIED } else { texts::NOT_COPIED });
    html! { <>{ press(control, label, handle.hand_out(move |lab, _| copy(lab))) }<span class="copied" role="status">{ says }</span></> }
}
