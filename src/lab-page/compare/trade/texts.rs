//! The labels of the table of two designs.

use netsplit_texts::texts;

texts! {
    BOTH_DESIGNS = "Both designs under the same events";
    WHEN_TO_CHOOSE = "When to choose each design";
    CLOSE = "Close the table, and show the meters";
}
