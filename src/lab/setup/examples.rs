//! Opens an example.

use super::texts;
use crate::examples;
use crate::page::effect::Effect;
use crate::page::route::Route;
use crate::run::side::Side;
use crate::workspace::Workspace;

pub fn open(workspace: &mut Workspace, number: usize) {
    let Some(example) = examples::ALL.get(number) else { return };
    if workspace.load(example.scenario()) {
        workspace.example = Some(number);
        workspace.warm_up();
        // The browser's Back button returns to the previous run.
        if workspace.page.route.is_lab() {
            workspace.push_address();
        }
        if workspace.page.has_tools() {
            workspace.out.push(Effect::Show("stage"));
        }
        workspace.out.announce(texts::opened(example.title));
    }
}

/// Opens the first screen's example, if nothing else is open. The link from the scenes opens the ticket shops instead.
pub fn welcome(workspace: &mut Workspace, hash: &str) {
    let welcome =
        examples::place_of(if hash == "#/shops" { examples::BEGINNINGS[0] } else { examples::WELCOME });
    if workspace.page.has_tools()
        && workspace.example == Some(0)
        && workspace.runs[Side::A].is_at_start()
        && workspace.page.route == Route::Lab
    {
        let example = &examples::ALL[welcome];
        workspace.replace(example.scenario());
        workspace.example = Some(welcome);
        workspace.warm_up();
    }
}
