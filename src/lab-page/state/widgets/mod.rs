//! The building blocks of every component.

pub(crate) mod buttons;
pub(crate) mod dom;
pub(crate) mod fields;
pub(crate) mod files;
pub(crate) mod hand_out;
pub(crate) mod handle;
pub(crate) mod icons;
pub(crate) mod lazy;
pub(crate) mod menu_buttons;
pub(crate) mod panel;
pub(crate) mod prelude;
pub(crate) mod select;
pub(crate) mod shapes;
pub(crate) mod tables;
pub(crate) mod terms;
pub(crate) mod texts;
pub(crate) mod timeline;
pub(crate) mod unconfirmed;
pub(crate) mod value_tile;

/// The `translate` attribute of a measurement. A browser's translator can't keep up with a number, but should translate “stalled”.
pub(crate) fn translate_unless_number(text: &str) -> Option<&'static str> {
    let has_word = text.as_bytes().windows(3).any(|letters| letters.iter().all(u8::is_ascii_alphabetic));
    (!has_word).then_some("no")
}
