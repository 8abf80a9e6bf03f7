//! libFuzzer with one of the ways of a text into Netsplit: `make fuzz`. NETSPLIT_WAY names it, and the repository's own texts are
//! written into the folder NETSPLIT_SEEDS to begin with.
#![no_main]

use std::env::var;
use std::path::Path;
use std::sync::LazyLock;

use libfuzzer_sys::fuzz_target;
use netsplit_tests::untrusted_input::{ALL_WAYS, Way};

static WAY: LazyLock<&Way> = LazyLock::new(|| {
    let name = var("NETSPLIT_WAY").unwrap_or_default();
    ALL_WAYS.iter().find(|way| way.name == name).expect("NETSPLIT_WAY is scenario, link or history")
});

fuzz_target!(
    init: {
        let folder = var("NETSPLIT_SEEDS").expect("NETSPLIT_SEEDS is a folder");
        for (number, text) in WAY.texts().iter().enumerate() {
            std::fs::write(Path::new(&folder).join(number.to_string()), text).expect("the folder can be written to");
        }
    },
    |text: &str| (WAY.hold)(text)
);
