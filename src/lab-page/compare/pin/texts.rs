//! The texts of the pinned setting.

use netsplit_texts::texts;

texts! {
    TREND = "Trend";
    METERS = "Meters";
    TABLE = "Table";
    COLUMN = "Results";
    value_at(value, stop) = "{value} at {stop}";
    UNPIN = "Unpin";
}
