//! The texts of the browser's failures.

use netsplit_texts::texts;

texts! {
    STOPPED = "Netsplit has stopped";
    STOPPED_SAYS = "This is a bug in Netsplit, not something you did. Please send this message and the link below to the people who run this page. The link opens the run just before the error.";
    NO_PNG = "This browser can’t draw the picture as PNG. Save it as SVG instead.";
}
