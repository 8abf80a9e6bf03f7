//! Opens an example.

use netsplit_scenario::Scenario;

use super::texts;
use crate::state::examples;
use crate::state::page::effect::Effect;
use crate::state::page::outbox::Tone;
use crate::state::page::route::Route;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

pub fn open(workspace: &mut Workspace, number: usize) {
    // Undo and the browser's Back button return to the previous run.
    if load(workspace, number) && workspace.page.allowed().panels {
        workspace.push_address();
    }
}

/// Starts afresh, with the first screen's cluster and no title.
pub fn open_new_cluster(workspace: &mut Workspace) {
    let first = examples::ALL[examples::place_of(examples::WELCOME)].scenario();
    if workspace.load(Scenario { title: String::new(), note: String::new(), ..first }) {
        workspace.example = None;
        workspace.warm_up();
        workspace.out.announce(texts::NEW_CLUSTER_OPENED);
        workspace.push_address();
    }
}

/// Opens the example that an address names. The browser already has a history entry for it.
pub(crate) fn open_by_id(workspace: &mut Workspace, id: &str) {
    match examples::ALL.iter().position(|example| example.id == id) {
        Some(number) => {
            load(workspace, number);
            workspace.page.hosting.assignment.code = None;
        }
        None => {
            workspace.out.notify(Tone::Bad, texts::no_such_example(id.chars().take(60).collect::<String>()));
        }
    }
}

fn load(workspace: &mut Workspace, number: usize) -> bool {
    let Some(example) = examples::ALL.get(number).filter(|example| workspace.load(example.scenario())) else {
        return false;
    };
    workspace.example = Some(number);
    workspace.warm_up();
    if workspace.page.has_tools() {
        workspace.out.push(Effect::Show("stage"));
    }
    workspace.out.announce(texts::opened(example.title));
    true
}

/// Opens the first screen's example, if nothing else is open.
pub fn welcome(workspace: &mut Workspace, hash: &str) {
    let welcome = examples::place_of(examples::welcome_id(hash));
    // An address may have asked for the first example.
    let is_chosen = matches!(Route::parse(hash), Route::Example(id) if id == examples::ALL[0].id);
    if !is_chosen
        && workspace.page.has_tools()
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
