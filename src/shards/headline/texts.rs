//! The texts of the headlines that say where keys are.

use netsplit_texts::texts;

texts! {
    keys_in_shards(keys, shards) = "{keys} in {shards}";
}
