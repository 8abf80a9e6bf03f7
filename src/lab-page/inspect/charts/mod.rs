//! The charts over time, and the controls that choose what a chart shows.

pub(crate) mod series;
mod texts;

use netsplit_lab::inspect::charts::choice::QUANTITIES;

use crate::state::browser::platform;
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;

fn choice<T: Copy + PartialEq + 'static>(
    control: &'static str,
    label: &'static str,
    of: &[(T, &'static str, &'static str)],
    chosen: T,
    choose: Callback<T>,
) -> Html {
    let known: Vec<(T, &str)> = of.iter().map(|(one, name, _)| (*one, *name)).collect();
    let chosen = known.iter().find(|(one, _)| *one == chosen).map_or("", |(_, name)| name);
    let onchange = Callback::from(move |event: Event| {
        let name = platform::value(&event);
        known.iter().filter(|(_, known)| *known == name).for_each(|(one, _)| choose.emit(*one));
    });
    html! {
        <select data-control={control} aria-label={label} {onchange}>
            { options(of.iter().map(|(_, name, words)| (*name, *words)), chosen) }
        </select>
    }
}

pub(crate) fn spread_choice(control: &'static str, chosen: &'static str, handle: &Handle) -> Html {
    let of = QUANTITIES.map(|(id, words)| (id, id, words));
    let choose = handle.to(To::A).on(|lab, _, quantity| lab.inspect.percentiles.choose(quantity));
    choice(control, texts::WHAT_TO_SHOW, &of, chosen, choose)
}
