//! Selects something in all views at once, and says what it is.

use netsplit_sim::ids::EventId;
use netsplit_sim::trace::Event;

use crate::describe;
use crate::run::selection::{Selected, Target};
use crate::shell::Lab;
use crate::texts::runs as texts;
use crate::units;

impl Lab {
    /// A short name of what is selected, for the button that shows it.
    pub fn selected_words(&self) -> Option<String> {
        let machine = self.run.session.cluster();
        Some(match self.run.selected? {
            Selected::Target(Target::Endpoint(endpoint)) => self.run.names.endpoint(endpoint).to_owned(),
            Selected::Target(Target::Site(site)) => self.run.names.site(site).to_owned(),
            Selected::Target(Target::Link(a, b)) => {
                if self.run.is_cable(a, b) {
                    self.run.end_names(a, b).join("–")
                } else {
                    texts::link(self.run.names.link(a, b))
                }
            }
            Selected::Target(Target::Message(_)) | Selected::Message(_) => texts::A_MESSAGE.to_owned(),
            Selected::Operation(op) => {
                let operation = machine.history().operations.get(op.index())?;
                texts::operation(self.run.names.client(operation.client), describe::call(operation.call))
            }
            Selected::Event(_) => {
                let (id, event) = self.selected_event()?;
                texts::event(id.0 + 1, units::playhead(event.at))
            }
        })
    }

    pub fn select(&mut self, selected: Option<Selected>) {
        self.run.selected = selected;
    }

    pub fn selected_event(&self) -> Option<(EventId, Event)> {
        let Some(Selected::Event(id)) = self.run.selected else { return None };
        self.run.session.cluster().trace().get(id.index()).map(|event| (id, *event))
    }
}
