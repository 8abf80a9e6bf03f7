//! The keys and buttons that move and zoom a diagram's time window.

use netsplit_lab::inspect::views::time_window::{CLOSER, NUDGE, WindowIntent};
use yew::prelude::*;

use super::texts;
use crate::state::widgets::icons::sign;
use crate::state::widgets::texts::{ZOOM_IN_WITH_KEY, ZOOM_OUT_WITH_KEY};

pub(crate) fn window_key(sign: &str, shift: bool) -> Option<WindowIntent> {
    let moved = |on: bool| Some(WindowIntent::Moved(if on { NUDGE } else { -NUDGE }));
    match sign {
        "ArrowLeft" if shift => moved(false),
        "ArrowRight" if shift => moved(true),
        "PageUp" => Some(WindowIntent::Moved(-0.8)),
        "PageDown" => Some(WindowIntent::Moved(0.8)),
        "+" | "=" => Some(WindowIntent::Zoomed { factor: CLOSER, at: None }),
        "-" => Some(WindowIntent::Zoomed { factor: 1.0 / CLOSER, at: None }),
        "0" => Some(WindowIntent::ShowedAll),
        "f" => Some(WindowIntent::ToggledFollow),
        _ => None,
    }
}

pub(crate) fn window_buttons(follows: bool, on: &Callback<WindowIntent>) -> Html {
    let mean = |intent: WindowIntent| on.reform(move |_: MouseEvent| intent);
    let zoom = |name, words, shown: &str, factor| {
        sign(shown.into(), words, name, false, mean(WindowIntent::Zoomed { factor, at: None }))
    };
    html! {
        <>
            { zoom("window-out", ZOOM_OUT_WITH_KEY, "−", 1.0 / CLOSER) }
            { zoom("window-in", ZOOM_IN_WITH_KEY, "+", CLOSER) }
            <button type="button" data-control="window-all" title={texts::SHOW_WHOLE_RUN}
                onclick={mean(WindowIntent::ShowedAll)}>{ texts::ALL }</button>
            <button type="button" data-control="window-follow" aria-pressed={follows.to_string()}
                title={texts::KEEP_PLAYHEAD} onclick={mean(WindowIntent::ToggledFollow)}>{ texts::PLAYHEAD }</button>
        </>
    }
}
