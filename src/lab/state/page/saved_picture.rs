//! A picture to save or to copy, with a title and a caption below it.

use netsplit_scenario::Scenario;
use netsplit_texts::wrapped;

use super::effect::Effect;
use crate::markup::escaped;
use crate::state::geometry::Size;

/// In pixels: an upper bound on the average width of a letter, the line height, and the margin.
const LETTER: f64 = 7.6;
const LINE: f64 = 20.0;
const MARGIN: f64 = 12.0;

/// A self-contained picture with its title and caption.
pub struct Picture {
    pub svg: String,
    pub size: Size,
    pub title: String,
    /// The run's file name, without an ending.
    pub name: String,
}

impl Picture {
    pub(crate) fn new(scenario: &Scenario, svg: &str, size: Size, title: String, caption: &str) -> Self {
        let (svg, size) = captioned(svg, size, &title, caption);
        Self { svg: netsplit_svg::flatten(&svg), size, title, name: file_name(scenario) }
    }

    /// `ending` is added to the run's file name, and decides the format.
    pub fn save(self, ending: &str) -> Effect {
        let (name, Size { width, height }) = (self.name + ending, self.size);
        if ending.ends_with("svg") {
            Effect::Save { name, text: self.svg }
        } else {
            Effect::SavePixels { name, svg: self.svg, width, height }
        }
    }

    /// HTML that shows the picture at `source`, linked to `address`. The link is repeated as text, because some editors drop
    /// pasted images.
    pub fn linked(&self, source: &str, address: &str) -> String {
        let (title, address, width) = (escaped(&self.title), escaped(address), self.size.width);
        format!(
            "<a href=\"{address}\"><img src=\"{source}\" alt=\"{title}\" width=\"{width:.0}\"></a><br><a href=\"{address}\">{title}</a>"
        )
    }
}

/// The title, in letters that every system allows in a file name.
pub(crate) fn file_name(scenario: &Scenario) -> String {
    let title = scenario.title.to_lowercase();
    let words = title.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    let name: String = ["netsplit"].into_iter().chain(words).collect::<Vec<_>>().join("-");
    name.get(..49).unwrap_or(&name).trim_end_matches('-').to_owned()
}

/// The picture with a title and a caption, and its new size.
fn captioned(svg: &str, Size { width, height }: Size, title: &str, caption: &str) -> (String, Size) {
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
