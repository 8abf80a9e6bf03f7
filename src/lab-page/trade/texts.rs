//! The labels of the table of two designs.

use netsplit_texts::texts;

texts! {
    BOTH_DESIGNS = "Both designs under the same faults";
    CLOSE = "Close the table, and show the meters";
}
