//! Names the current selection. A link is named as the map draws it.

use super::{Map, texts};
use crate::state::run::selection::{Selected, Target};
use crate::{describe, units};

impl Map<'_> {
    /// A short name of what is selected, for the button that shows it.
    pub fn describe_selection(&self) -> Option<String> {
        let cluster = self.run.session.cluster();
        Some(match self.run.selected? {
            Selected::Target(Target::Endpoint(endpoint)) => self.run.place_name(endpoint).to_owned(),
            Selected::Target(Target::Site(site)) => self.run.names.site(site).to_owned(),
            Selected::Target(Target::Link(a, b)) => {
                if self.is_cable(a, b) {
                    self.end_names(a, b).join("–")
                } else {
                    texts::link(self.run.map_names().link(a, b))
                }
            }
            Selected::Target(Target::Message(_)) | Selected::Message(_) => texts::A_MESSAGE.to_owned(),
            Selected::Operation(op) => {
                let operation = cluster.history().operations.get(op.index())?;
                texts::operation(self.run.names.client(operation.client), describe::call(operation.call))
            }
            Selected::Event(_) => {
                let (id, event) = self.run.selected_event()?;
                texts::event(id.0 + 1, units::playhead(event.at))
            }
        })
    }
}
