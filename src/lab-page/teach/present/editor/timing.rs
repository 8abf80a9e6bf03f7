//! Edits a slide's start and stops, with a slider for each below a timeline of the run.

use netsplit_geometry::css_percent;
use netsplit_lab::teach::present::timing::{Change, Timing, own_caption};
use netsplit_scenario::model::{Bookmark, limits};
use web_sys::HtmlInputElement;

use super::texts;
use crate::state::widgets::buttons::press;
use crate::state::widgets::fields::{typed, words_field};
use crate::state::widgets::icons::{Icon, button};
use crate::state::widgets::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) handle: Handle,
    pub(super) index: usize,
}

#[component]
pub(super) fn TimingEditor(Props { handle, index }: &Props) -> Html {
    // Not a property, because the captions are in it: see `words_field`.
    let code = handle.read().teach.present.list().get(*index).map(|slide| slide.code.clone());
    let timing = use_memo(code, |code| Timing::of(code.as_ref()?));
    let (Some(timing), index) = (timing.as_ref(), *index) else { return Html::default() };
    let change = |change: Change| handle.press(move |lab, _| retime(lab, index, &change));
    let stop = |(stop, bookmark): (usize, &Bookmark)| {
        let write = move |lab: &mut Lab, _, text| retime(lab, index, &Change::Caption(stop, text));
        html! {
            <div class="moment" data-stop={(stop + 1).to_string()}>
                { moment(handle, index, timing, Some(stop), bookmark.at) }
                { words_field(handle, ("stop-caption", texts::caption_of_stop(stop + 1), own_caption(bookmark)), write) }
                { button(Icon::DELETE, texts::remove_stop(stop + 1), "stop-remove", false, change(Change::RemoveStop(stop))) }
            </div>
        }
    };
    html! {
        <>
            <h4>{ texts::START_AND_STOPS }</h4>
            <p class="small">{ texts::TIMING_SAYS }</p>
            { timeline(timing) }
            <div class="moment">{ moment(handle, index, timing, None, timing.start()) }</div>
            { for timing.stops().iter().enumerate().map(stop) }
            if timing.stops().is_empty() { <p class="small">{ texts::NO_STOPS }</p> }
            <p class="exports">
                { press("stop-add", texts::ADD_STOP, change(Change::AddStop)) }
                { press("entry-revise", texts::CHANGE_THE_RUN, handle.press(move |lab, _| lab.with_slide(index, move |lab| lab.teach.present.begin_draft(&mut lab.workspace, &mut lab.teach.guided, Some(index))))) }
            </p>
        </>
    }
}

fn retime(lab: &mut Lab, index: usize, change: &Change) {
    let change = change.clone();
    lab.with_slide(index, move |lab| {
        lab.teach.present.retime(&mut lab.workspace, &mut lab.teach.guided, index, &change);
    });
}

/// The slider and the number field of a stop, or of the start if `stop` is `None`.
fn moment(handle: &Handle, index: usize, timing: &Timing, stop: Option<usize>, at: Time) -> Html {
    let label = stop.map_or(texts::START.to_owned(), |stop| texts::stop_number(stop + 1));
    let [slider, field] =
        if stop.is_some() { ["stop-slider", "stop-time"] } else { ["start-slider", "start-time"] };
    let time = move |event: &Event| {
        let ms = event.target_unchecked_into::<HtmlInputElement>().value_as_number();
        Time((ms * 1e6).round() as u64).min(limits::TIME)
    };
    let onchange = handle
        .on(move |lab, _, at| {
            retime(lab, index, &stop.map_or(Change::Start(at), |stop| Change::Stop(stop, at)));
        })
        .reform(move |event: Event| time(&event));
    let oninput = handle
        .on(move |lab, _, at| {
            lab.with_slide(index, move |lab| {
                lab.teach.present.preview(&mut lab.workspace, &mut lab.teach.guided, index, at);
            });
        })
        .reform(move |event: InputEvent| time(&event));
    html! {
        <>
            <b>{ label.clone() }</b>
            { typed(html! {
                <input type="range" data-control={slider} aria-label={label.clone()} min="0" max={ms(timing.end())} step={ms(Time(timing.tick()))}
                    value={ms(at)} {oninput} onchange={onchange.clone()} />
            }) }
            <span class="moment-time">
                { typed(html! { <input type="number" data-control={field} aria-label={texts::time_in_ms(label)} min="0" step="any" required=true value={ms(at)} {onchange} /> }) }
                { texts::MS }
            </span>
        </>
    }
}

/// The run's faults and steps, and the part of it that the slide plays.
fn timeline(timing: &Timing) -> Html {
    let end = timing.end();
    let x = |at: Time| css_percent(100.0 * at.min(end).0 as f64 / end.0 as f64);
    let width = |from: Time, to: Time| x(Time(to.min(end).0.saturating_sub(from.0)));
    let line = |class: &'static str, at: Time, from: &'static str| html! { <line {class} x1={x(at)} x2={x(at)} y1={from} y2="100%" /> };
    let (faults, played_until) = (timing.faults(), timing.stops().last().map_or(end, |stop| stop.at));
    html! {
        <div class="moment slide-timeline">
            <svg role="img" aria-label={texts::TIMELINE}>
                <rect class="played" x={x(timing.start())} width={width(timing.start(), played_until)} height="100%" />
                { for faults.iter().map(|fault| html! {
                    <rect class={classes!("band", fault.category.class_and_label().0)} x={x(fault.from)} width={width(fault.from, fault.to)} y="60%" height="25%"><title>{ fault.text.clone() }</title></rect>
                }) }
                { for timing.steps().map(|at| line("mark", at, "45%")) }
                { line("bookmark", timing.start(), "0") }
                { for timing.stops().iter().map(|stop| line("bookmark", stop.at, "0")) }
            </svg>
            <span class="moment-time">{ ms(end) }{ " " }{ texts::MS }</span>
            if let Some(first) = faults.iter().min_by_key(|fault| fault.from) {
                <p class="small">{ texts::first_fault(ms(first.from), &first.text) }</p>
            }
        </div>
    }
}

/// In milliseconds, with at most two decimals.
fn ms(at: Time) -> String {
    format!("{:.2}", at.as_ms()).trim_end_matches('0').trim_end_matches('.').to_owned()
}
