//! The card that reports an error in a script.

use netsplit_lab::state::workspace::locks::Lock;
use netsplit_lab::state::workspace::runs::Sides;
use netsplit_lab::{Effect, state::playback};

use super::{edit_link, texts};
use crate::state::widgets::buttons::press;
use crate::state::widgets::prelude::*;

/// One card for each run whose script has failed.
pub(crate) fn cards(handle: &Handle) -> Html {
    let lab = &*handle.read();
    lab.workspace.runs.sides().iter().filter_map(|side| card(lab, *side, handle)).collect()
}

fn card(lab: &Lab, side: Side, handle: &Handle) -> Option<Html> {
    let run = lab.run(side);
    let error = run.script_error()?;
    let (node, line) = (run.node_name(error.node), lab.inspect.views[side].code.lines.error_line(run));
    let title = line.map_or_else(|| texts::failed(node), |line| texts::failed_on_line(node, line));
    let (event, handle) = (error.event, handle.to(if side == Side::A { To::A } else { To::B }));
    let rewind = handle.press(|lab, side| playback::rewind_before_error(&mut lab.workspace, side));
    let show = handle.press(move |lab, side| {
        lab.choose_sides(if side == Side::A { Sides::A } else { Sides::B });
        lab.run_mut(side).select(Some(Selected::Event(event)));
        lab.workspace.page.open_panel(Panel::CODE, &mut lab.workspace.out);
        // On a phone, the panel's own header may be all that scrolls into view.
        lab.workspace.out.push(Effect::Show("code-view"));
    });
    Some(html! {
        <section class="script-error" data-script-error={side.letter()}>
            <div role="alert">
                <h2>if lab.is_comparing() { { texts::of_side(side.letter()) } }{ title }</h2>
                <p>{ error.message.clone() }</p>
            </div>
            <div class="script-actions">
                if run.session.now() > Time::ZERO && !run.is_locked(Lock::Time) {
                    <button type="button" data-control="rewind-error" title={texts::REWIND_SAYS} onclick={rewind}>{ texts::REWIND }</button>
                }
                if lab.page().has_tools() { { press("show-error", texts::SHOW_THE_CODE, show) } }
                { for edit_link(lab, run) }
            </div>
        </section>
    })
}
