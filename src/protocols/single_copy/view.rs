//! The state of a single node on the map and in the State panel.

use netsplit_sim::frame::Stores;
use netsplit_sim::ids::Endpoint;

use super::{SERVER, SingleCopy};
use crate::prelude::*;

impl SingleCopy {
    pub(super) fn show(&self, view: &mut ReplicaView) {
        view.leads = self.me == SERVER;
        view.role = if view.leads { "server" } else { "proxy" };
        view.stores = if view.leads { Stores::Data } else { Stores::Nothing };
        // A proxy may have the data that its shard started with, but it never serves that data.
        if view.leads {
            self.disk.machine.view(view);
        }
    }

    pub(super) fn inspect(&self, inspection: &mut Inspection) {
        if self.me == SERVER {
            inspection.fields.push(("operations applied", self.disk.applied.get().to_string()));
        } else {
            inspection.fields.push(("server", Endpoint::from(SERVER).to_string()));
        }
    }
}
