//! The labels of the charts' controls.

use netsplit_texts::texts;

pub(crate) use crate::state::widgets::texts::WHAT_TO_SHOW;

texts! {
    CHART = "Chart";
    OPERATION_TYPE = "Operation type";
    TIME_RANGE = "Time range";
    SAVE_OPERATIONS = "Save all operations as CSV";
}
