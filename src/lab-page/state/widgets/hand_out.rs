//! The handler of every button that copies, shares or saves. It confirms the field that is being edited, and only then lets the
//! action read the lab. So an action must build its text itself, because a text from the last render may be an edit behind.

use std::rc::Rc;

use super::unconfirmed;
use crate::state::browser::platform;
use crate::state::widgets::prelude::*;

/// How long the lab may replay an edited run first. A browser ends the user's gesture after about a second.
const CATCH_UP_MS: f64 = 400.0;

type Action = Rc<dyn Fn(&mut Lab, Side)>;

impl Handle {
    /// Like [`Self::press`]. The action runs during the click, so it may use the clipboard.
    pub(crate) fn hand_out(&self, action: impl Fn(&mut Lab, Side) + 'static) -> Callback<MouseEvent> {
        self.hand_out_any(Rc::new(action))
    }

    /// The same for any event. It is compiled once for each kind of event, not for each handler.
    pub(crate) fn hand_out_any<E: 'static>(&self, action: Action) -> Callback<E> {
        self.listen(move |handle, _| {
            unconfirmed::confirm();
            let action = Rc::clone(&action);
            handle.act_immediately(move |lab, side| {
                if prepare(lab) {
                    action(lab, side);
                }
            });
        })
    }
}

/// Brings the lab up to date, or says why nothing can be handed out and returns false. A keyboard shortcut needs only this,
/// because shortcuts are off while a field has the focus.
pub(crate) fn prepare(lab: &mut Lab) -> bool {
    let began = platform::clock_ms();
    lab.prepare_to_hand_out(unconfirmed::show_invalid(), &mut || platform::clock_ms() - began < CATCH_UP_MS)
}
