//! The texts of the pinned setting.

use netsplit_texts::texts;

texts! {
    CANT_PIN = "This link pins a setting that is locked or doesn’t exist in this run, so there is no slider below the map.";
}
