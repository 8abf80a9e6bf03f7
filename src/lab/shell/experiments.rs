//! Opens an experiment: its run, and its view.

use super::{Lab, texts};
use crate::state::examples::experiments;
use crate::state::page::effect::Effect;
use crate::state::page::outbox::Tone;
use crate::state::page::route::Route;
use crate::state::page::suffix::Suffix;
use crate::state::run::side::Side;

impl Lab {
    /// Undo and the browser's Back button return to the previous run.
    pub fn go_to_experiment(&mut self, id: &str) {
        let route = Route::Experiment(id.to_owned()).print();
        // The new address comes first, so that the browser stores the next run's id with it.
        self.workspace.out.push(Effect::Address(route.clone()));
        self.open_address(&route, None);
        self.workspace.out.push(Effect::Show("stage"));
    }

    pub(super) fn open_experiment(&mut self, id: &str) {
        let Some(experiment) = experiments::ALL.iter().find(|one| one.id == id) else {
            let id: String = id.chars().take(60).collect();
            return self.workspace.out.notify(Tone::Bad, texts::no_such_experiment(id));
        };
        let workspace = &mut self.workspace;
        if !workspace.load(experiment.scenario()) {
            return;
        }
        (workspace.example, workspace.page.panel, workspace.page.hosting.assignment.code) =
            Default::default();
        workspace.warm_up();
        // Between nearby nodes the default speed shows single messages, but these experiments are about rates.
        if !workspace.runs[Side::A].has_sites() {
            workspace.clock.play_at(1.0);
        }
        workspace.clock.playing = !workspace.page.reduced_motion;
        workspace.out.announce(experiment.question);
        self.deliver_events();
        self.show_linked_view(&Suffix(experiment.view.to_owned()));
    }
}
