//! The controls of a sharded cluster: the [`band`] above the map, and the Shards panel, which shows the
//! metrics and the results of queries.

pub(crate) mod band;
mod card;
mod metrics;
mod queries;
pub(crate) mod texts;

use crate::results::checks::CheckList;
use crate::widgets::prelude::*;

pub(crate) const PANEL: PanelView = PanelView {
    is_there: |lab| lab.shown_run().shows_shards(),
    ..PanelView::new::<ShardingPanel>(Panel::SHARDING, texts::SHARDS_TAB)
};

#[component]
fn ShardingPanel(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let (Some(shards), Some(about)) = (lab.shown_run().shards(), lab.shown_run().scheme()) else {
        return html! {};
    };
    html! {
        <div class="split columns">
            <div>
                <p class="split-head"><b>{ about.title }</b><span class="unit">{ texts::map_version(shards.map.version) }</span></p>
                if let Some(why) = lab.sharding.refusal(lab.shown_side()) { <p class="refusal" role="alert" data-refused="true">{ why }</p> }
                { metrics::table(lab) }
                <CheckList handle={handle.clone()} brief=true />
            </div>
            <div>{ queries::list(lab, handle) }</div>
        </div>
    }
}

#[cfg(test)]
mod tests;
