//! The words in a chart's legend.

use netsplit_texts::texts;

texts! {
    CHANGED = "settings change or fault";
}
