//! The state that the Node state panel shows.

use netsplit_sim::frame::{Column, Fact, Shape};

use super::Masking;
use crate::prelude::*;

impl Masking {
    pub(super) fn inspect(&self, inspection: &mut Inspection) {
        let fields = [
            ("Byzantine nodes tolerated", self.rule.max_byzantine),
            ("responses that a client waits for", self.rule.quorum),
            ("matching responses needed", self.rule.max_forged_votes + 1),
        ];
        inspection.fields.extend(fields.map(|(name, count)| (name, count.to_string())));
        // The low 32 bits of a version only break ties.
        let versions = self.disk.iter().map(|(key, cell)| {
            Fact::new(format!("version {}", cell.version.counter >> 32), Shape::None).of_write(key, cell.op)
        });
        let meaning = "The writer numbers each value. A [Byzantine](byzantine-fault) node can report something other than what \
                       it stores, so a reader compares the responses of a [quorum](masking-quorum).";
        inspection.versions = Some(Column::new("version", meaning, versions));
    }
}
