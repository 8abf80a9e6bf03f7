//! The controls of “Watch one key”: the button that starts it, and the bar above the map. The map draws the values.

pub(crate) mod merge;
pub(crate) mod rows;
pub(crate) mod strip;
mod texts;

use netsplit_lab::explain::watch;

use crate::design::membership;
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;

pub(crate) fn can_start(lab: &Lab) -> bool {
    let is_busy = lab.workspace.is_watching() || lab.explain.follow.is_open() || lab.assignment().is_some();
    lab.page().has_tools() && lab.workspace.can_watch() && !is_busy
}

pub(crate) fn start_button(handle: &Handle) -> Html {
    html! {
        <button type="button" id="watch" class="text map-link watch-start" data-control="watch-key" title={texts::WATCH_SAYS}
            onclick={handle.to(To::A).press(|lab, _| lab.explain.watch.start(&mut lab.workspace))}>{ texts::WATCH_ONE_KEY }</button>
    }
}

/// The watched key's values, which take the room of the meters.
pub(crate) fn picture(handle: &Handle) -> Html {
    let picture = handle.look(|lab, _| {
        let run = &lab.workspace.runs[Side::A];
        let merge = lab.explain.watch.merge_table(run).map(|table| merge::view(&table));
        merge.or_else(|| lab.explain.watch.strip(run).map(|strip| strip::view(&strip)))
    });
    picture.unwrap_or_default()
}

#[component]
pub(crate) fn WatchBar(HandleProps { handle }: &HandleProps) -> Html {
    let lab = handle.read();
    if !lab.workspace.is_watching() {
        return Html::default();
    }
    let keys = watch::keys(&lab.workspace).map(|key| (key.0.to_string(), lab.run(Side::A).shown_key(key)));
    let choose = handle.enter(|lab, _, key| lab.workspace.watch(Key(key.parse().unwrap_or(0))));
    let arrows = [("request", texts::REQUEST), ("reply", texts::REPLY), ("replication", texts::REPLICATION)];
    let sets = if lab.is_comparing() { Vec::new() } else { watch::quorum_legend(lab.run(Side::A)) };
    html! {
        <section class="watch-bar" id="watch" tabindex="-1" aria-label={texts::WATCH_ONE_KEY}>
            <label>{ texts::WATCHING }<select data-control="watched" onchange={choose}>{ options(keys, &lab.workspace.watched().0.to_string()) }</select></label>
            if lab.page().has_tools() {
                <button type="button" class="pill" data-control="watch-done" onclick={handle.press(|lab, _| lab.explain.watch.stop(&mut lab.workspace))}>{ texts::DONE }</button>
            }
            { for membership::can_add(&lab).then(|| membership::button(handle)) }
            <div class="watch-legend">
                <p>{ for arrows.map(|(class, name)| html! { <span {class}>{ name }</span> }) }</p>
                <p>{ for sets.into_iter().map(|(class, name)| html! { <span {class}>{ name }</span> }) }</p>
            </div>
        </section>
    }
}
