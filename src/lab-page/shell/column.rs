//! The result of a run: one headline, the meters, the table of two designs or the year, and the buttons. The lab, slides, embeds
//! and scenes all show this column.

use netsplit_lab::results::status::result::{Headline, Hold};
use netsplit_lab::results::status::{Status, Tone};
use netsplit_lab::state::page::emphasis::{plain, split_lead};

use crate::explain::watch;
use crate::results::meters::list;
use crate::results::status::{self, marked, texts, use_repairs, use_speech};
use crate::state::widgets::lazy::{self, SHARDING};
use crate::state::widgets::prelude::*;

/// In characters. Longer texts get a smaller font.
const SHORT_LEAD: usize = 24;
const LONG_LEAD: usize = 30;
const SHORT_CAUSE: usize = 80;

/// False in a scene and on a slide whose captions tell the story, and while a class predicts the result.
fn has_headline(lab: &Lab) -> bool {
    let has_captions = lab.teach.present.has_other_view() && !lab.teach.present.shows_outcome();
    lab.page().has_tools() || lab.workspace.shows_results(lab.shown_side()) && !has_captions
}

pub(super) fn is_empty(lab: &Lab) -> bool {
    !has_headline(lab) && !lab.shows_meters()
}

/// A followed request takes the whole column.
pub(super) fn has_table(lab: &Lab) -> bool {
    lab.compare.trade.has_table() && !lab.hides_table() && has_headline(lab) && !lab.explain.follow.is_open()
}

pub(super) fn has_trend(lab: &Lab) -> bool {
    lab.shows_trend() && has_headline(lab)
}

pub(super) fn has_year(lab: &Lab) -> bool {
    lab.shows_year() && has_headline(lab)
}

#[component]
pub(super) fn ResultColumn(HandleProps { handle }: &HandleProps) -> Html {
    let hold = use_mut_ref(Hold::default);
    let repairs = use_repairs(handle);
    let speech = use_speech();
    let headline = handle.look(|lab, _| {
        let latest = has_headline(lab).then(|| lab.result_headline())??;
        Some(hold.borrow_mut().follow(latest, lab.run(Side::A), lab.clock()))
    });
    if has_year(&handle.read()) {
        let lab = &mut *handle.write();
        let words = headline.as_ref().map(words).unwrap_or_default();
        let sentences = headline.filter(|_| lazy::wanted().is_some()).map(|headline| single(lab, headline));
        return html! {
            <>
                <section class="result" id="status" tabindex="-1" aria-label={texts::STATUS} data-result-headline="">
                    { sentences.unwrap_or_default() }{ speech(lab, words) }
                </section>
                { lazy::show(|tools| tools.year_column, handle) }
            </>
        };
    }
    let tone = headline.as_ref().map_or(Tone::Plain, |headline| headline.status.tone);
    let has_meters = handle.read().shows_meters() && !has_table(&handle.read()) && !has_trend(&handle.read());
    let meters = has_meters.then(|| list::in_column(handle, tone, watch::picture));
    let moved_keys = SHARDING
        .get()
        .filter(|_| headline.is_some() && !has_trend(&handle.read()))
        .map(|code| (code.move_meters)(handle));
    let switches = lazy::here()
        .filter(|_| headline.is_some() && handle.read().has_pin())
        .map(|tools| (tools.column_switches)(handle));
    let lab = &mut *handle.write();
    let mut words = String::new();
    let (sentences, main_button) = match headline {
        None => (None, Html::default()),
        Some(_) if lab.is_comparing() => (
            Some(
                Side::BOTH.into_iter().map(|side| status::sentence(lab, side, handle, &mut words)).collect(),
            ),
            Html::default(),
        ),
        Some(headline) => {
            words = self::words(&headline);
            let why = headline.status.why;
            (Some(single(lab, headline)), status::why_or_skip(lab, Side::A, why, handle))
        }
    };
    let tools = lazy::here();
    let (capacity, offers_capacity) = SHARDING
        .get()
        .filter(|_| lab.page().has_tools() && !has_trend(lab))
        .and_then(|code| (code.capacity_button)(lab, handle))
        .unwrap_or_default();
    let has_offer = lab.compare.trade.has_button() && !has_trend(lab)
        || lab.explain.watch.offer().is_some()
        || offers_capacity;
    // An offer's small line keeps its room while there is a fault.
    let actions = classes!(
        "actions",
        has_offer.then_some("with-offer"),
        (has_offer || repairs.count > 0).then_some("tall"),
        (repairs.count > 1).then_some("many")
    );
    let is_brief = lab.workspace.shows_load() || lab.workspace.shows_shards() || lab.workspace.is_watching();
    html! {
        <>
            if let Some(sentences) = sentences.clone() {
                <section class={classes!("result", is_brief.then_some("brief"))} id="status" tabindex="-1" aria-label={texts::STATUS} data-result-headline="">
                    { sentences }{ speech(lab, words) }
                </section>
            }
            { moved_keys.unwrap_or_default() }
            { meters.unwrap_or_default() }
            if let Some(tools) = tools.filter(|_| has_table(lab)) { { (tools.designs_table)(handle) } }
            if let Some(tools) = tools.filter(|_| has_trend(lab)) { { (tools.trend_column)(handle) } }
            { switches.unwrap_or_default() }
            <div class={actions} onclick={repairs.hold}>
                if let Some(tools) = tools.filter(|_| !has_trend(lab)) { { (tools.trade_button)(handle) } }
                { capacity }
                if sentences.is_some() { { status::offers(lab, handle) }{ repairs.buttons }{ main_button } }
            </div>
        </>
    }
}

fn words(headline: &Headline) -> String {
    format!("{} {}", headline.gain, plain(&headline.status.text)).trim_start().to_owned()
}

fn single(lab: &mut Lab, headline: Headline) -> Html {
    let Headline { gain, status: Status { text, detail, tone, .. }, has_price } = headline;
    let lost = status::lost(lab, Side::A);
    let names = lab.run(Side::A).session.names();
    // A gain without a problem is the result, and the rest explains it.
    let has_lead = gain.is_empty() || has_price || tone != Tone::Plain;
    let [lead, cause] = split_lead(&text).filter(|_| has_lead).unwrap_or([String::new(), text]);
    let length = |text: &str| plain(text).chars().count();
    let is_crowded = !gain.is_empty() && length(&gain).max(length(&lead)) > LONG_LEAD;
    let class = classes!(
        (length(&lead).max(length(&gain)) > SHORT_LEAD || !gain.is_empty() && !lead.is_empty())
            .then_some("long-lead"),
        (length(&cause) > SHORT_CAUSE || is_crowded).then_some("long-cause"),
        is_crowded.then_some("crowded"),
    );
    html! {
        <p {class} data-status={status::tone_name(tone)} data-lost={lost}>
            if !gain.is_empty() { <strong class="gain">{ gain }{ " " }</strong> }
            if !lead.is_empty() { <strong>{ marked(&lead, names) }{ " " }</strong> }
            { marked(&cause, names) }
            if !detail.is_empty() { <small class="if-wide">{ " " }{ marked(&detail, names) }</small> }
        </p>
    }
}
