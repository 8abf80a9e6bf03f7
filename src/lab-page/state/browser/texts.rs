//! The texts of the browser's failures.

use netsplit_texts::texts;

texts! {
    NO_PNG = "This browser can’t draw the picture as PNG. Save it as SVG instead.";
}
