//! The texts of the meters of moving keys.

use netsplit_texts::texts;

texts! {
    KEYS_THAT_MOVE = "Keys that move";
    COPIED_SO_FAR = "Copied so far";
    of(all) = " of {all}";
}
