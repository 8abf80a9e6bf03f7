//! Adds a title and a caption below a saved picture.

use netsplit_texts::wrapped;

use crate::markup::escaped;
use crate::state::geometry::Size;

/// In pixels: an upper bound on the average width of a letter, the line height, and the margin.
const LETTER: f64 = 7.6;
const LINE: f64 = 20.0;
const MARGIN: f64 = 12.0;

/// The picture with a title and a caption, and its new size.
pub(crate) fn captioned(
    svg: &str,
    Size { width, height }: Size,
    title: &str,
    caption: &str,
) -> (String, Size) {
    let room = ((width - 2.0 * MARGIN) / LETTER) as usize;
    let (mut below, mut y) = (String::new(), height);
    for (text, weight) in [(title, 600), (caption, 400)] {
        for line in wrapped(text, room) {
            y += LINE;
            below += &format!(
                "<text class=\"below\" x=\"{MARGIN}\" y=\"{y:.0}\" font-weight=\"{weight}\">{}</text>",
                escaped(&line)
            );
        }
    }
    let height = y + MARGIN;
    let whole = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width:.0} {height:.0}\" width=\"{width:.0}\" height=\"{height:.0}\">\
         <title>{}</title><style>.below{{font-size:14px;font-family:Georgia,serif;text-anchor:start;fill:#1d1c1a}}</style>\
         <rect width=\"100%\" height=\"100%\" fill=\"#fff\"/>{svg}{below}</svg>\n",
        escaped(title)
    );
    (whole, Size { width, height })
}
