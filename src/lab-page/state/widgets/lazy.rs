//! Gives the first screen access to the [tools](crate::shell::tools), to the [code for shards](crate::shell::sharding_code)
//! and [for scripts](crate::shell::scripting_code), which may not have loaded yet.

use std::cell::Cell;

use netsplit_lab::map::picture::{ClientMark, NodeMark};
use netsplit_lab::results::meters::shards::ByShard;
use netsplit_lab::state::geometry::Rect;
use netsplit_lab::state::on_demand::OnDemand;
use netsplit_lab::state::page::keystroke::Keystroke;
use netsplit_lab::{Effect, Preferences};
use netsplit_shards::tile::Tile;

use super::texts;
use crate::state::widgets::handle::Act;
use crate::state::widgets::panel::View;
use crate::state::widgets::prelude::*;

pub(crate) struct Tools {
    pub(crate) panel: View,
    /// The column beside the map in a presentation.
    pub(crate) side_column: View,
    pub(crate) compare_bar: View,
    pub(crate) share: View,
    pub(crate) present: View,
    pub(crate) presentation: View,
    pub(crate) assignment: View,
    pub(crate) task_page: View,
    pub(crate) cluster_choice: View,
    /// The header's way out of a mode.
    pub(crate) exit: View,
    pub(crate) unfinished_offer: View,
    pub(crate) changed_runs: View,
    pub(crate) read_submissions: fn(&Handle, Vec<web_sys::File>),
    /// The space-time diagram, in place of an embed's map.
    pub(crate) diagram: View,
    pub(crate) strip: View,
    pub(crate) evidence: View,
    pub(crate) history: View,
    pub(crate) help: View,
    pub(crate) load_controls: View,
    pub(crate) present_key: fn(&Lab, &Keystroke, &KeyboardEvent) -> Option<Act>,
    pub(crate) new_lab: fn(&str, &str, &Preferences) -> Lab,
    /// Gives the lab the teaching tools, and loads their stored data. Calling it again reloads that data.
    pub(crate) add_to_lab: fn(&mut Lab),
    pub(crate) catch_up_with_tabs: fn(&mut Lab),
    pub(crate) arrive_outside_assignment: fn(&mut Lab),
    pub(crate) resume_presentation: fn(&mut Lab, &str),
    pub(crate) try_again: fn(&mut Lab, Side),
    pub(crate) services: fn(&Handle) -> Box<dyn Services>,
}

pub(crate) struct ShardingCode {
    pub(crate) band: View,
    pub(crate) tile: fn(&NodeMark, &Tile) -> Html,
    pub(crate) client: fn(&ClientMark, Rect) -> (Html, Html, Rect),
    pub(crate) carried_chip: fn(&Lab, Side) -> Option<Html>,
    pub(crate) row_buttons: View,
    pub(crate) add_bar: View,
    pub(crate) add_layer: fn(&Handle) -> Option<Html>,
    pub(crate) membership_item: fn(&Lab, Target, &Handle) -> Option<Html>,
    pub(crate) status_button: fn(&Lab, &Handle) -> Html,
    pub(crate) move_meters: View,
    pub(crate) availability: fn(&ByShard, &[f64], &Handle) -> Html,
    pub(crate) capacity_remark: View,
    pub(crate) capacity_button: fn(&Lab, &Handle) -> Option<(Html, bool)>,
}

/// It is loaded whenever a run is sharded, and whenever the tools are loaded.
#[cfg(not(test))]
pub(crate) static SHARDING: OnDemand<ShardingCode> = OnDemand::missing();
#[cfg(test)]
pub(crate) use tests::SHARDING;

pub(crate) struct ScriptingCode {
    pub(crate) error_cards: View,
    /// The code view's body.
    pub(crate) source: View,
}

/// It is loaded whenever a run has a script.
#[cfg(not(test))]
pub(crate) static SCRIPTING: OnDemand<ScriptingCode> = OnDemand::missing();
#[cfg(test)]
pub(crate) use tests::SCRIPTING;

/// The work that the tools do outside of any component.
pub(crate) trait Services {
    /// Performs an effect that the shell doesn't handle itself.
    fn perform(&mut self, effect: Effect);
}

#[derive(Clone, Copy)]
pub(crate) enum State {
    Missing,
    /// Something on the screen is waiting for the tools.
    Wanted,
    Coming,
    Failed,
    Here(&'static Tools),
}

thread_local! {
    static STATE: Cell<State> = const { Cell::new(State::Missing) };
}

pub(crate) fn state() -> State {
    STATE.get()
}

pub(crate) fn set(state: State) {
    STATE.set(state);
}

pub(crate) fn here() -> Option<&'static Tools> {
    if let State::Here(tools) = STATE.get() { Some(tools) } else { None }
}

/// Like [`here`], but requests the tools if they are missing.
pub(crate) fn wanted() -> Option<&'static Tools> {
    if matches!(STATE.get(), State::Missing) {
        STATE.set(State::Wanted);
    }
    here()
}

/// Renders one of the tools, or a placeholder until it has loaded.
pub(crate) fn show(tool: fn(&Tools) -> View, handle: &Handle) -> Html {
    wanted().map_or_else(placeholder, |tools| tool(tools)(handle))
}

pub(crate) fn placeholder() -> Html {
    let has_failed = matches!(STATE.get(), State::Failed);
    let (state, words) =
        if has_failed { ("failed", texts::TOOLS_NOT_LOADED) } else { ("coming", texts::LOADING) };
    html! { <p class="small" role="status" data-tools={state}>{ words }</p> }
}

#[cfg(test)]
mod tests {
    use super::{OnDemand, ScriptingCode, ShardingCode};

    pub(crate) static SCRIPTING: OnDemand<ScriptingCode> = OnDemand::new(&crate::shell::scripting_code::CODE);
    pub(crate) static SHARDING: OnDemand<ShardingCode> = OnDemand::new(&crate::shell::sharding_code::CODE);
}
