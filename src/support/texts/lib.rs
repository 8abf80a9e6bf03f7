//! The words that people read stand together, in the `texts.rs` of each crate: so they can be read in one go, and another
//! language can be put beside them.
//!
//! ```
//! netsplit_texts::texts! {
//!     GO_ON = "Go on";
//!     is_cut_off(a, b) = "{a} is cut off from {b}.";
//! }
//! assert_eq!(GO_ON, "Go on");
//! assert_eq!(is_cut_off("n1", "n2"), "n1 is cut off from n2.");
//! ```

mod words;

pub use words::{capitalised, listed, wrapped};

/// Declares texts: constants, and functions where a text has slots.
#[macro_export]
macro_rules! texts {
    (@ $name:ident = $text:literal) => {
        pub(crate) const $name: &str = $text;
    };
    (@ $name:ident ($($slot:ident),+) = $text:literal) => {
        #[must_use]
        pub(crate) fn $name($($slot: impl ::core::fmt::Display),+) -> ::std::string::String {
            ::std::format!($text)
        }
    };
    ($($name:ident $(($($slot:ident),+))? = $text:literal;)*) => {
        $($crate::texts!(@ $name $(($($slot),+))? = $text);)*
    };
}

#[cfg(test)]
mod tests {
    texts! {
        GO_ON = "Go on";
        is_cut_off(a, b) = "{a} is cut off from {b}.";
        takes(time) = "{time:.1} s";
    }

    #[test]
    fn a_text_takes_what_is_put_into_its_slots() {
        assert_eq!(GO_ON, "Go on");
        assert_eq!(is_cut_off("n1", 2), "n1 is cut off from 2.");
        assert_eq!(takes(0.25), "0.2 s");
    }
}
