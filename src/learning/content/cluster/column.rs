//! A beat's `[beats.column]`: the one result that a guided scene shows beside the map.

use netsplit_scenario::format::fields::Fields;

use crate::texts;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Column {
    /// The consequence and its cause, shown once the beat has ended; may be empty.
    pub headline: String,
    pub meter: Option<Meter>,
    /// The name of the earlier beat that the meter or the table compares this one with; may be empty.
    pub against: String,
    /// The small line under the beat's button. If it isn't empty, that button is in the column, as in the lab.
    pub offer: String,
    pub lab: Option<LabLink>,
}

/// One row of the lab's table of two designs, or all three.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Meter {
    Availability,
    Consistency,
    Latency,
    Table,
}

/// A question for the lab. Its button opens the run as it was before this beat.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LabLink {
    pub ask: String,
    pub press: String,
    pub hint: String,
}

pub(crate) fn read(fields: &mut Fields<'_>) -> Column {
    let meters = [
        ("availability", Meter::Availability),
        ("consistency", Meter::Consistency),
        ("latency", Meter::Latency),
        ("table", Meter::Table),
    ];
    let meter = fields.choice("meter", &meters);
    Column {
        headline: fields.text("headline"),
        meter,
        against: if meter == Some(Meter::Table) {
            fields.require_text("against", texts::AN_EARLIER_METER)
        } else {
            fields.text("against")
        },
        offer: fields.text("offer"),
        lab: fields.table("lab", |fields| LabLink {
            ask: fields.text("ask"),
            press: fields.require_text("press", texts::KNOB),
            hint: fields.text("hint"),
        }),
    }
}
