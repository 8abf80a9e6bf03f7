//! Describes a scripted node for the map, the diagram and the Node state panel.

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::frame::{Inspection, ReplicaView, TableView};
use netsplit_sim::ids::Key;
use netsplit_sim::observe::caption::{Caption, Lane, Topic};

use super::Scripted;
use crate::disk::Table;
use crate::journal::{Row, State, TEXT_CHARACTERS};
use crate::texts;
use crate::wire::Output;

/// A longer table is cut off.
const MAX_ROWS: usize = 200;

impl Scripted {
    pub(super) fn fill_view(&self, view: &mut ReplicaView) {
        view.role = texts::ROLE;
        view.keys.extend(self.disk.store.views());
        view.keys.put_in_order_by_key(|held| held.key);
    }

    pub(super) fn lane(&self, _key: Key) -> Lane {
        let caption = (!self.label.is_empty()).then(|| Caption::word(Topic::Plain, &self.label));
        Lane { caption, ..Lane::default() }
    }

    pub(super) fn fill_inspection(&self, inspection: &mut Inspection) {
        let fields = [(texts::LABEL, &self.label), (texts::LAST_LOG, &self.last_log)];
        inspection.fields.extend(
            fields.map(|(name, text)| (name, text.clone())).into_iter().filter(|(_, text)| !text.is_empty()),
        );
        let tables = [
            (texts::STORE, texts::STORE_SUMMARY, &self.disk.store),
            (texts::DISK, texts::DISK_SUMMARY, &self.disk.other),
        ];
        for (title, summary, table) in tables {
            let cells = |row: Row| {
                vec![row.name, row.value, if row.is_synced { texts::YES } else { texts::NO }.to_owned()]
            };
            let rows = self.rows(table).into_iter().map(cells).collect();
            inspection.tables.push(TableView {
                title,
                summary,
                columns: vec![texts::KEY, texts::ENTRY, texts::SYNCED],
                rows,
            });
        }
    }

    /// The state at the end of a turn.
    pub(super) fn state(&self, output: &Output) -> State {
        // The simulator marks the tables as synced only after the handler has returned.
        let syncs = output.error.is_none() && output.effects.iter().any(|effect| effect.name == "sync");
        let rows = |table| {
            self.rows(table).into_iter().map(|row| Row { is_synced: syncs || row.is_synced, ..row }).collect()
        };
        let variables =
            output.variables.iter().take(MAX_ROWS).map(|(name, value)| self.row(name, value, false));
        State {
            label: self.label.clone(),
            store: rows(&self.disk.store),
            disk: rows(&self.disk.other),
            variables: variables.collect(),
        }
    }

    fn rows(&self, table: &Table) -> Vec<Row> {
        table.rows().take(MAX_ROWS).map(|(key, json)| self.row(key, json, table.is_synced(key))).collect()
    }

    fn row(&self, name: &str, value: &str, is_synced: bool) -> Row {
        Row {
            name: self.readable(name, TEXT_CHARACTERS),
            value: self.readable(value, TEXT_CHARACTERS),
            is_synced,
        }
    }
}
