//! The three ways to add to the presentation list: the open run, an entry from the catalogue, and a pasted link.

use std::rc::Rc;

use netsplit_lab::teach::present::list::RUNS;
use netsplit_lab::teach::present::shelf::{FILES, Offer, Shelf, offers};
use web_sys::HtmlInputElement;

use super::texts;
use crate::state::browser::platform;
use crate::state::widgets::buttons::press;
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;

#[component]
pub(super) fn Adding(HandleProps { handle }: &HandleProps) -> Html {
    let (offered, pasted, chosen) = (use_state(Rc::<[Offer]>::default), use_node_ref(), use_node_ref());
    use_effect_with((), {
        let offered = offered.setter();
        move |()| {
            let with_scenes = move |scenes: Option<String>| {
                let (scenes, offered) = (scenes.unwrap_or_default(), offered.clone());
                let both = move |terms: Option<String>| {
                    offered.set(offers(&scenes, &terms.unwrap_or_default()).into());
                };
                platform::fetch(FILES[1], both.into());
            };
            platform::fetch(FILES[0], with_scenes.into());
        }
    });
    // Adding takes a button, because on some systems every arrow key in a `<select>` fires a change.
    let add = |field: &NodeRef| {
        let (field, offered) = (field.clone(), Rc::clone(&offered));
        handle.listen(move |handle, event: SubmitEvent| {
            event.prevent_default();
            // A `<select>` isn't an `<input>`, but its value is read the same way.
            let Some(field) = field.cast::<HtmlInputElement>() else { return };
            let address = field.value().trim().to_owned();
            field.set_value("");
            match offered.iter().find(|offer| offer.is_at(&address)).and_then(Offer::slide) {
                Some(slide) => {
                    handle.act(move |lab, _| {
                        lab.teach.present.add_slide(&mut lab.workspace.out, Ok(slide.clone()));
                    });
                }
                None if address.is_empty() => {}
                None => handle.act(move |lab, _| lab.add_pasted(&address)),
            }
        })
    };
    let shelf = |shelf: Shelf| {
        let on_it = offered.iter().filter(|offer| offer.shelf == shelf);
        let all = options(on_it.map(|offer| (offer.address.clone(), offer.title.clone())), "");
        html! { <optgroup label={texts::SHELVES[shelf as usize]}>{ all }</optgroup> }
    };
    let slides = handle.read().teach.present.list().len();
    let (is_empty, is_full) = (slides == 0, slides >= RUNS);
    html! {
        <>
            <p class="exports">
                <button type="button" class={is_empty.then_some("primary")} data-control="present-add" disabled={is_full} onclick={handle.hand_out(|lab, _| lab.teach.present.add_open_run(&mut lab.workspace, &lab.teach.guided))}>{ texts::ADD_THIS_RUN }</button>
                if !is_full { { press("present-draft", texts::SET_UP_A_RUN, handle.press(|lab, _| lab.teach.present.begin_draft(&mut lab.workspace, &mut lab.teach.guided, None))) } }
            </p>
            <form class="row" onsubmit={add(&chosen)}>
                <select ref={chosen.clone()} data-control="present-offers" aria-label={texts::FROM_THE_SHELVES}>
                    { options([("", texts::FROM_THE_SHELVES)], "") }
                    { for [Shelf::Scenes, Shelf::GuidedRuns, Shelf::Terms].map(shelf) }
                </select>
                <button type="submit" data-control="present-offer-add">{ texts::ADD }</button>
            </form>
            <form class="row" onsubmit={add(&pasted)}>
                <input type="text" ref={pasted.clone()} data-control="present-paste" aria-label={texts::LINK_TO_A_RUN} placeholder={texts::LINK_TO_A_RUN} />
                <button type="submit" data-control="present-paste-add">{ texts::ADD }</button>
            </form>
        </>
    }
}
