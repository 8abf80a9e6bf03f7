//! The texts of the pinned setting.

use netsplit_texts::texts;

texts! {
    PIN = "Pin below map";
    PIN_HELP = "Puts a slider for this setting below the map. Links, embeds and slides of this run get the slider too.";
    UNPIN = "Unpin";
}
