//! The bar that shows where the time of a pause went.

use netsplit_lab::explain::finding::pause::{Part, PauseBar};

use crate::state::widgets::dom::style;
use crate::state::widgets::prelude::*;

/// `current` is the number of the stepper's step. The part that it ends is highlighted.
pub(super) fn view(PauseBar { title, first, parts }: &PauseBar, current: usize) -> Html {
    let total: f64 = parts.iter().map(|part| part.length.as_ms()).sum();
    let running = parts
        .iter()
        .position(|part| part.until.is_none_or(|until| until >= current))
        .filter(|_| current > *first);
    let part = |(index, Part { name, length, time, until }): (usize, &Part)| {
        let is_later = running.map_or(current <= *first, |running| index > running);
        html! {
            <>
                <span class={classes!((running == Some(index)).then_some("current"), is_later.then_some("later"))}
                    ~style={style(&format!("flex-grow:{:.0}", 100.0 * length.as_ms() / total))}><b>{ *name }</b>{ " " }<small>{ time.clone() }</small></span>
                if let Some(until) = until { <i class={classes!("number", (*until > current).then_some("later"))}>{ until }</i> }
            </>
        }
    };
    html! {
        <div class="step-chart">
            <h3>{ title }</h3>
            <p class="pause-bar"><i class="number fault">{ first }</i>{ for parts.iter().enumerate().map(part) }</p>
        </div>
    }
}
