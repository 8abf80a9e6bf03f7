//! libFuzzer with one of the ways of a text into Netsplit: `make fuzz`. NETSPLIT_WAY names it, and the repository's own texts are
//! written into the folder NETSPLIT_SEEDS to begin with.
#![no_main]

use std::env::var;
use std::path::Path;
use std::sync::LazyLock;

use libfuzzer_sys::fuzz_target;
use netsplit_tests::untrusted_input::{INPUT_KINDS, InputKind};

static KIND: LazyLock<&InputKind> = LazyLock::new(|| {
    let name = var("NETSPLIT_WAY").unwrap_or_default();
    INPUT_KINDS.iter().find(|kind| kind.name == name).expect("NETSPLIT_WAY is scenario, link or history")
});

fuzz_target!(
    init: {
        let folder = var("NETSPLIT_SEEDS").expect("NETSPLIT_SEEDS is a folder");
        for (number, text) in KIND.texts().iter().enumerate() {
            std::fs::write(Path::new(&folder).join(number.to_string()), text).expect("the folder can be written to");
        }
    },
    |text: &str| (KIND.check)(text)
);
