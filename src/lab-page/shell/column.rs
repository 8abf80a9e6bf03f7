//! The column of a stacked view: one headline, the view's body, and its buttons. The lab, slides, embeds and scenes all show it.

use netsplit_lab::results::status::result::{Headline, Hold};
use netsplit_lab::results::status::{Status, Tone};
use netsplit_lab::state::page::emphasis::{plain, split_lead};

use super::views;
use crate::results::buttons::Buttons;
use crate::results::status::{self, marked, texts, use_repairs, use_speech};
use crate::results::views::Column;
use crate::state::widgets::prelude::*;

/// In characters. Longer texts get a smaller font.
const SHORT_LEAD: usize = 24;
const LONG_LEAD: usize = 30;
const SHORT_CAUSE: usize = 80;

/// False in a scene and on a slide whose captions tell the story, and while a class predicts the result.
fn has_headline(lab: &Lab) -> bool {
    lab.workspace.shows_results(lab.shown_side()) && lab.page().allowed().headline
}

pub(super) fn is_empty(lab: &Lab) -> bool {
    !has_headline(lab) && !lab.shows_meters()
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
    let Column::BelowHeadline { body, buttons } = views::top(&handle.read()).column else {
        return Html::default();
    };
    let status = headline.as_ref().map(|headline| &headline.status);
    let body = body(handle, status.map_or(Tone::Plain, |status| status.tone));
    let buttons = buttons(handle, Buttons::of_run(handle, status, repairs));
    let lab = &mut *handle.write();
    let mut words = String::new();
    let sentences = headline.map(|headline| {
        if lab.is_comparing() {
            return Side::BOTH
                .into_iter()
                .map(|side| status::sentence(lab, side, handle, &mut words))
                .collect();
        }
        words = self::words(&headline);
        single(lab, headline)
    });
    let workspace = &lab.workspace;
    let is_brief = workspace.shows_load()
        || workspace.is_watching()
        || workspace.shows_shards() && !workspace.top().traits().is_timeless;
    html! {
        <>
            if let Some(sentences) = sentences {
                <section class={classes!("result", is_brief.then_some("brief"))} id="status" tabindex="-1" aria-label={texts::STATUS} data-result-headline="">
                    { sentences }{ speech(lab, words) }
                </section>
            }
            { body }{ buttons }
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
