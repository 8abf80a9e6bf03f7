//! The buttons that add and remove a node.

mod texts;

use netsplit_lab::sharding::membership::can_change_membership;

use crate::widgets::buttons::press;
use crate::widgets::prelude::*;

/// In a comparison the buttons change both runs.
#[component]
pub(crate) fn MembershipButtons(HandleProps { handle }: &HandleProps) -> Html {
    let can_change = handle.look(|lab, side| can_change_membership(&lab.workspace, side));
    let both = handle.to(To::Each);
    html! {
        if can_change {
            <div class="membership">
                { press("add-node", texts::ADD_NODE, both.press(|lab, side| lab.sharding.add_node(&mut lab.workspace, side))) }
                { press("remove-node", texts::REMOVE_NODE, both.press(|lab, side| lab.sharding.remove_node(&mut lab.workspace, side))) }
            </div>
        }
    }
}
