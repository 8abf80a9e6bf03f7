//! The state that the Node state panel shows.

use netsplit_sim::frame::{Column, Fact, Shape, TableView};

use super::AtomicRegister;
use super::phases::Phase;
use crate::describe::key_name;
use crate::prelude::*;

impl AtomicRegister {
    pub(super) fn inspect(&self, inspection: &mut Inspection) {
        inspection.fields.push(("majority", self.majority().to_string()));
        let versions = self.disk.store.iter().map(|(key, cell)| {
            Fact::new(format!("{},", cell.version.counter), Shape::Node(cell.version.node))
                .of_write(key, cell.op)
        });
        let meaning = "A value’s version is a counter, followed by the writing node to break ties. The highest version wins.";
        inspection.versions = Some(Column::new("version", meaning, versions));
        let operations = self.operations.values().map(|operation| {
            let text = format!("{}: {}", operation.request.call.kind().name(), phase(operation.phase));
            Fact::new(text, Shape::Tally(operation.answered.count(), self.majority())).of_key(operation.key)
        });
        let meaning = "An [ABD](abd-register) operation first queries a majority for the highest version, and then stores a \
                       value on a majority.";
        inspection.columns.push(Column::new("Operations in progress", meaning, operations));
        let rows = self.operations.values().map(|operation| {
            vec![
                operation.request.call.kind().name().to_owned(),
                key_name(operation.key),
                phase(operation.phase).to_owned(),
                operation.answered.count().to_string(),
            ]
        });
        inspection.tables.push(TableView {
            title: "Operations in progress",
            summary: "Each phase ends when a majority has replied, this node included.",
            columns: vec!["operation", "key", "phase", "replies"],
            rows: rows.collect(),
        });
    }
}

fn phase(phase: Phase) -> &'static str {
    match phase {
        Phase::Query { .. } => "query phase",
        Phase::Propagate(_) => "store phase",
    }
}
