//! The texts of the key-space bar.

use netsplit_texts::texts;

texts! {
    KEY_SPACE = "Key space. Use the arrow keys to select a key, and Shift with the arrow keys to select a shard.";
    NOTHING_SELECTED = "No key is selected";
}
