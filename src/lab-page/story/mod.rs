//! The list “What happened”. In an embed, the style sheet shows only its current step.

mod texts;

use netsplit_lab::story::List;
use netsplit_lab::story::step::Step;
use netsplit_lab::units::count;

use crate::results::status::marked;
use crate::widgets::icons::{Icon, button};
use crate::widgets::prelude::*;

#[component]
pub(crate) fn StoryList(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let Some(List { earlier, steps, played, has_numbers, can_go_back }) = lab.story.list(&lab.workspace)
    else {
        return html! { if lab.story.has_room() && lab.page().is_embedded() { <div class="story gone"></div> } };
    };
    let row = |(index, (step, time)): (usize, &(&Step, String))| {
        let is_current = index + 1 == played.max(1);
        let is_marked = index + 1 == played && (played < steps.len() || step.event.is_none());
        let onclick = handle.press(move |lab, _| lab.story.go_to(&mut lab.workspace, index));
        let folded = index.checked_sub(1).map_or(0, |earlier| step.number - steps[earlier].0.number - 1);
        let is_numbered = has_numbers && step.event.is_some();
        html! {
          <>
            if folded > 0 {
                <li><button type="button" class="folded" data-control="story-unfold" onclick={handle.press(|lab, _| lab.story.show_middle(&mut lab.workspace, true))}>{ texts::show_more(count(folded as u64, texts::MORE_STEP)) }</button></li>
            }
            <li class={classes!(is_current.then_some("current"), (index >= played).then_some("later"))} data-flag={step.flag.clone()}>
                <button type="button" data-story-step={step.number.to_string()} aria-current={is_marked.then_some("step")} disabled={!can_go_back} {onclick}>
                    <i class={classes!("number", step.is_fault.then_some("fault"), (!is_numbered).then_some("blank"))}>{ for is_numbered.then_some(step.number) }</i>{ " " }
                    { marked(&step.text, lab.run(Side::A).session.names()) }{ " " }<small>{ time.clone() }</small>
                </button>
            </li>
          </>
        }
    };
    html! {
        <section class="story" data-story="" aria-label={texts::WHAT_HAPPENED}>
            <h2>{ texts::WHAT_HAPPENED }</h2>
            if can_go_back {
                <button type="button" class="watch" data-control="watch" onclick={handle.press(|lab, _| lab.watch_story())}>
                    { if lab.page().reduced_motion { texts::REPLAY } else { texts::REPLAY_SLOWLY } }
                </button>
            }
            { button(Icon::CLOSE, texts::DISMISS, "story-close", false, handle.press(|lab, _| lab.story.dismiss(&mut lab.workspace))) }
            if let Some(earlier) = earlier { <p>{ earlier }</p> }
            <div class="steps"><ol>{ for steps.iter().enumerate().map(row) }</ol></div>
        </section>
    }
}
