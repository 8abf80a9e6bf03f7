//! Draws the pictures of [`netsplit_shards`]: plain data in, markup out. The owner decides what a click or a drag does.
//! The styles are in `static/styles/shards/`.

pub mod availability;
pub mod bar;
pub mod carried;
pub mod chip;
pub mod headline;
pub mod key_dots;
pub mod key_rows;
pub mod load;
pub mod move_meters;
pub mod ring;
pub mod tile;

/// A length or a coordinate, as the value of an SVG attribute.
fn px(value: f64) -> String {
    format!("{value:.1}")
}
