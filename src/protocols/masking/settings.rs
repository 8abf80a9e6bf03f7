//! The settings of masking quorums.

use super::Flaw;
use crate::prelude::*;

settings! {
    pub struct Settings {
        /// If clients sign their writes, a node can’t forge a value. Tolerating one Byzantine node then takes 4 nodes instead
        /// of 5.
        values: Values = choice("Signatures", Values::Plain),
        ..Flaw
    }
}

choices! {
    pub enum Values {
        Plain = "plain" | "unsigned values",
        Signed = "signed" | "signed values",
    }
}
