//! The table of sharding metrics: load balance, data moved, and availability.

use netsplit_lab::results::checks;

use super::texts;
use crate::widgets::prelude::*;

pub(super) fn table(lab: &Lab) -> Html {
    let Some(measured) = lab.shown_run().session.sharding_in(&lab.shown_run().frame) else { return html! {} };
    let (balance, moved) = (measured.balance, measured.moved);
    // Without any load there is nothing to balance.
    let loaded = |value: f64| (balance.max_over_mean > 0.0).then_some(value);
    let changed = |value: u64| moved.since.map(|_| value as f64);
    let down = |nodes: usize| measured.available_down.get(nodes - 1).copied();
    html! {
        <table class="split-figures"><tbody>{ for [
            ("load_max_over_mean", texts::BUSIEST, loaded(balance.max_over_mean), "", texts::BUSIEST_MEANS),
            ("load_variation", texts::VARIATION, loaded(balance.variation), "", texts::VARIATION_MEANS),
            ("keys_moved", texts::KEYS_MOVED, changed(moved.keys), "count", texts::KEYS_MOVED_MEANS),
            ("keys_moved_least", texts::LEAST_MOVED, changed(moved.least_keys), "count", texts::LEAST_MOVED_MEANS),
            ("bytes_moved", texts::BYTES_MOVED, changed(moved.bytes), "bytes", texts::BYTES_MOVED_MEANS),
            ("keys_available", texts::KEYS_AVAILABLE, Some(measured.available), "share", texts::KEYS_AVAILABLE_MEANS),
            ("keys_available_down_1", texts::WITH_ONE_DOWN, down(1), "share", texts::WITH_ONE_DOWN_MEANS),
            ("keys_available_down_2", texts::WITH_TWO_DOWN, down(2), "share", texts::WITH_TWO_DOWN_MEANS),
        ].map(|(name, title, value, unit, meaning)| html! {
            <tr key={name}><th scope="row" title={meaning}>{ title }</th>
                <td data-metric={name} data-value={value.map(|value| value.to_string())}>{ checks::text(value, unit) }</td></tr>
        }) }</tbody></table>
    }
}
