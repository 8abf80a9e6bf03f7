//! The buttons that page through the keys and through the logs.

use netsplit_lab::inspect::views::node_state::Overview;

use crate::inspect::views::texts;
use crate::state::widgets::buttons::link;
use crate::state::widgets::fields::typed;
use crate::state::widgets::icons::sign;
use crate::state::widgets::prelude::*;

/// A page has `size` of the `listed` rows, and starts at `from`, counted from 0.
pub(super) fn buttons(
    label: &'static str,
    [from, size, listed]: [usize; 3],
    go_to: fn(&mut Lab, Side, usize),
    handle: &Handle,
) -> Html {
    let turn = |to: usize, name, words, shown: &str, off| {
        sign(shown.into(), words, name, off, handle.press(move |lab, side| go_to(lab, side, to)))
    };
    let go = handle.enter(move |lab, side, from| {
        go_to(lab, side, from.parse().map_or(0, |from: f64| from as usize).saturating_sub(1));
    });
    html! {
        if listed > size {
            <span class="data-pages" role="group" aria-label={label}>
                { turn(from.saturating_sub(size), "data-previous", texts::PREVIOUS_PAGE, "‹", from == 0) }
                <label>{ texts::FROM }{ typed(html! {
                    <input type="number" data-control="data-from" data-clamps="" min="1" max={listed.to_string()} value={(from + 1).to_string()} onchange={go} />
                }) }{ texts::of_rows(listed) }</label>
                { turn(from + size, "data-next", texts::NEXT_PAGE, "›", from + size >= listed) }
            </span>
        }
    }
}

/// The line below the logs: where they diverge, and the way to their other entries.
pub(super) fn of_logs(lab: &Lab, overview: &Overview, handle: &Handle) -> Option<Html> {
    let (shown, logs) = (&overview.log.as_ref()?.indexes, &overview.logs);
    let entries = |count: usize| units::count(count as u64, "entry");
    let says = logs.part().map(|index| match logs.disputed() {
        (conflicts, 0) => texts::logs_diverge(index, entries(conflicts)),
        (_, doomed) => texts::logs_doomed(index, entries(doomed), lab.shown_run().discard_label()),
    });
    let page = [shown.start - 1, shown.end - shown.start, logs.end()].map(|number| number as usize);
    Some(html! {
        <div class="data-controls log-pages">
            <span>{ says }</span>
            if lab.shown_views().paging.log_from().is_some() {
                { link("data-follow", texts::FOLLOW_THE_RUN, handle.press(|lab, side| lab.inspect.views[side].paging.show_logs_from(None))) }
            }
            { buttons(texts::LOG_PAGES, page, |lab, side, from| lab.inspect.views[side].paging.show_logs_from(Some(from)), handle) }
        </div>
    })
}
