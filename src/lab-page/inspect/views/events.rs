//! The list of events, with filters and search. Only the rows in view are in the document; an empty box gives the scroll bar its
//! length.

use std::ops::Range;

use netsplit_lab::inspect::views::events::{Filter, KINDS, endpoints, kind};
use netsplit_lab::state::playback;
use web_sys::HtmlElement;

use super::texts;
use crate::state::widgets::buttons::{link, toggle};
use crate::state::widgets::dom::{set_lengths, use_drawn};
use crate::state::widgets::handle::act;
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;

pub(crate) const PANEL: PanelView = PanelView::new::<Events>(Panel::EVENTS, texts::EVENTS_TAB);

/// The row height in pixels, until a row has been measured.
const ROW: f64 = 26.0;
/// More rows than fit are drawn, so that fast scrolling shows no gap.
const MARGIN: usize = 6;

#[derive(Clone, Copy, Debug, PartialEq)]
struct Viewport {
    /// `None` while the list follows the newest event.
    top: Option<usize>,
    room: usize,
}

impl Viewport {
    fn of(list: &HtmlElement) -> Self {
        let height = row_height(list);
        let (top, room) = (f64::from(list.scroll_top()), f64::from(list.client_height()));
        let is_last = top + room + 2.0 >= f64::from(list.scroll_height());
        Self {
            top: (!is_last).then_some((top / height).round() as usize),
            room: (room / height).floor().max(1.0) as usize,
        }
    }

    fn rows(self, length: usize) -> Range<usize> {
        let last = length.saturating_sub(self.room);
        let top = self.top.map_or(last, |top| top.min(last));
        top.saturating_sub(MARGIN)..(top + self.room + MARGIN).min(length)
    }
}

/// The style sheet makes rows taller for fingers.
fn row_height(list: &HtmlElement) -> f64 {
    let row = list.query_selector(".happened-row").ok().flatten();
    row.map(|row| row.get_bounding_client_rect().height()).filter(|height| *height > 4.0).unwrap_or(ROW)
}

fn reveal(list: &HtmlElement, row: usize) {
    let (height, top) = (row_height(list), f64::from(list.scroll_top()));
    let highest = row as f64 * height;
    let lowest = highest + height - f64::from(list.client_height());
    if highest < top {
        list.set_scroll_top(highest.floor() as i32);
    } else if lowest > top {
        list.set_scroll_top(lowest.ceil() as i32);
    }
}

fn selected(lab: &Lab) -> Option<EventId> {
    match lab.shown_run().selected {
        Some(Selected::Event(id)) => Some(id),
        _ => None,
    }
}

fn steps(key: &str, room: usize) -> Option<isize> {
    match key {
        "ArrowDown" => Some(1),
        "ArrowUp" => Some(-1),
        "PageDown" => Some(room as isize),
        "PageUp" => Some(-(room as isize)),
        "Home" => Some(isize::MIN),
        "End" => Some(isize::MAX),
        _ => None,
    }
}

#[component]
fn Events(HandleProps { handle }: &HandleProps) -> Html {
    let (list, tall, window) = (use_node_ref(), use_node_ref(), use_node_ref());
    let viewport = use_state_eq(|| Viewport { top: None, room: 8 });
    let shown = use_mut_ref(|| (None, Filter::default()));
    let lab = &*handle.read();
    let events = &lab.shown_views().events;
    let listed = events.listed();
    let rows = viewport.rows(listed.len());
    let selected = selected(lab);
    let place = selected.and_then(|id| listed.binary_search(&id.0).ok());
    let look = {
        let (list, viewport) = (list.clone(), viewport.clone());
        move |at_newest: bool| {
            let Some(list) = list.cast::<HtmlElement>() else { return };
            if at_newest {
                list.set_scroll_top(list.scroll_height());
            }
            viewport.set(Viewport::of(&list));
        }
    };
    let drawn = (rows.start, listed.len(), viewport.top.is_none(), events.filter().clone(), selected, place);
    use_drawn(&list, drawn, {
        let (tall, window, look) = (tall.clone(), window.clone(), look.clone());
        move |list: &HtmlElement, (first, length, follows, filter, selected, row)| {
            for (part, property, rows) in [(&window, "top", *first), (&tall, "height", *length)] {
                if let Some(part) = part.cast::<HtmlElement>() {
                    set_lengths(&part, &[(property, rows as f64 * row_height(list))]);
                }
            }
            let (revealed, filtered) = &mut *shown.borrow_mut();
            look(*follows || filter != filtered);
            filtered.clone_from(filter);
            // A new selection scrolls into view once. After that, scrolling is left to the user.
            if revealed != selected && (selected.is_none() || row.is_some()) {
                *revealed = *selected;
                row.iter().for_each(|row| reveal(list, *row));
                look(false);
            }
        }
    });
    let room = viewport.room;
    let onkeydown = handle.keys(move |key, _| match (key, selected) {
        ("Enter", Some(id)) => act(move |lab, side| playback::go_to(&mut lab.workspace, side, id)),
        _ => steps(key, room).and_then(|by| {
            act(move |lab, side| {
                lab.inspect.views[side].events.move_selection(&mut lab.workspace.runs[side], by);
            })
        }),
    });
    let of = lab.shown_run().session.cluster().trace().len();
    let active = place.filter(|row| rows.contains(row)).and(selected);
    html! {
        <div class="happened">
            <div class="happened-head">
                { filters(lab, handle) }
                <p class="happened-count">
                    <span data-metric="events" data-value={events.matches().len().to_string()} data-of={of.to_string()}>{ events.count(of) }</span>
                    if *events.filter() != (Filter { viewpoint: events.filter().viewpoint, ..Filter::default() }) {
                        { link("events-clear", texts::SHOW_ALL, handle.press(|lab, side| lab.inspect.views[side].events.clear_filter())) }
                    }
                    if viewport.top.is_some() {
                        { link("events-follow", texts::TO_NEWEST, { let look = look.clone(); Callback::from(move |_| look(true)) }) }
                    }
                </p>
            </div>
            <div class="happened-list" ref={list} tabindex="0" role="listbox" aria-label={texts::EVENTS_LIST}
                aria-activedescendant={active.map(|id| format!("event-{}", id.0))} data-control="events-list" onscroll={move |_| look(false)} {onkeydown}>
                <div class="happened-tall" role="presentation" ref={tall}></div>
                <div class="happened-window" role="presentation" ref={window}>
                    { for rows.filter_map(|place| row(lab, place, handle)) }
                </div>
            </div>
            if listed.is_empty() {
                <p class="happened-none small">{ if of == 0 {
                    texts::NO_EVENTS
                } else {
                    texts::NO_EVENT_MATCHES
                } }</p>
            } else {
                <p class="happened-hint small">{ lab.shown_run().thinning_notice(Time::ZERO).unwrap_or_else(|| texts::EVENTS_HINT.to_owned()) }</p>
            }
        </div>
    }
}

fn filters(lab: &Lab, handle: &Handle) -> Html {
    let (filter, names) = (lab.shown_views().events.filter(), &lab.shown_run().shown_names);
    let search = handle.enter(|lab, side, text| lab.inspect.views[side].events.search(text));
    let choose = handle.enter(|lab, side, name| {
        lab.inspect.views[side].events.filter_by_endpoint(&lab.workspace.runs[side], &name);
    });
    let chosen = filter.endpoint.map_or(texts::ALL_ENDPOINTS, |endpoint| names.endpoint(endpoint));
    let endpoints = [texts::ALL_ENDPOINTS]
        .into_iter()
        .chain(names.nodes.iter().chain(&names.clients).map(String::as_str));
    let kind = |(name, title): &(&'static str, &'static str)| {
        let name = *name;
        let hide = handle.press(move |lab, side| lab.inspect.views[side].events.toggle_kind(name));
        toggle(format!("events-{name}"), *title, !filter.hidden.contains(name), hide)
    };
    html! {
        <>
            <input type="search" data-control="events-search" aria-label={texts::SEARCH_EVENTS} placeholder={texts::SEARCH_SUCH_AS}
                autocomplete="off" spellcheck="false" value={filter.search.clone()}
                oninput={search} />
            <select data-control="events-site" aria-label={texts::NODE_OR_CLIENT} onchange={choose}>
                { options(endpoints.map(|name| (name.to_owned(), name.to_owned())), chosen) }
            </select>
            <div class="happened-kinds" role="group" aria-label={texts::KINDS_OF_EVENTS}>{ for KINDS.iter().map(kind) }</div>
        </>
    }
}

/// `None` if the trace was truncated after the list was built.
fn row(lab: &Lab, place: usize, handle: &Handle) -> Option<Html> {
    let listed = lab.shown_views().events.listed();
    let id = EventId(*listed.get(place)?);
    let cluster = lab.shown_run().session.cluster();
    let event = cluster.trace().get(id.index())?;
    let [endpoint, _] = endpoints(event.kind, cluster.history());
    let is_selected = selected(lab) == Some(id);
    Some(html! {
        <div key={id.0} id={format!("event-{}", id.0)} role="option" class={if is_selected { "happened-row selected" } else { "happened-row" }}
            aria-selected={is_selected.to_string()} aria-current={is_selected.then_some("true")}
            aria-posinset={(place + 1).to_string()} aria-setsize={listed.len().to_string()}
            data-event={id.0.to_string()} data-kind={kind(event.kind)}
            onclick={handle.press(move |lab, side| lab.run_mut(side).select(Some(Selected::Event(id))))} ondblclick={handle.press(move |lab, side| playback::go_to(&mut lab.workspace, side, id))}>
            <span class="happened-at">{ units::playhead(event.at) }</span>
            <span class="happened-site">{ endpoint.map(|endpoint| lab.shown_run().shown_names.endpoint(endpoint).to_owned()) }</span>
            <span class="happened-words">{ lab.shown_run().describe_event(id) }</span>
        </div>
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shell::tests::driver::Driver;
    use crate::shell::tests::{fresh, picture, play};

    fn opened() -> Lab {
        let mut lab = fresh();
        lab.choose_speed(12);
        play(&mut lab, 40);
        lab.workspace.page.open_panel(Panel::EVENTS, &mut lab.workspace.out);
        lab.tick(1.0, &mut || true);
        lab
    }

    #[test]
    fn only_a_few_rows_are_drawn_and_the_newest_is_the_last() {
        let lab = opened();
        let length = lab.inspect.views[Side::A].events.matches().len();
        assert!(length > 100);
        let (_, html) = picture(lab, "events");
        assert!(html.matches("role=\"option\"").count() < 40);
        assert!(html.contains(&format!("aria-posinset=\"{length}\" aria-setsize=\"{length}\"")));
        // The list must not move while the user is reading further up.
        let above = Viewport { top: Some(20), room: 10 };
        assert_eq!((above.rows(500), above.rows(900)), (14..36, 14..36));
        assert_eq!(above.rows(25), 9..25);
        assert_eq!(Viewport { top: None, room: 10 }.rows(900), 884..900);
    }

    #[test]
    fn only_one_hint_says_what_a_click_does() {
        let (_, html) = picture(opened(), "events");
        assert!(html.contains(texts::EVENTS_HINT));
        assert!(!PANEL.purpose.to_lowercase().contains("click"), "{}", PANEL.purpose);
    }

    #[test]
    fn page_down_moves_by_the_height_of_the_list() {
        let keys = ["ArrowUp", "PageDown", "Home", "x"];
        assert_eq!(keys.map(|key| steps(key, 10)), [Some(-1), Some(10), Some(isize::MIN), None]);
    }
}
