//! Makes a picture with a caption of the map or the space-time diagram, to save or to copy.

use super::captioned::captioned;
use super::files::file_name;
use super::texts;
use crate::geometry::Size;
use crate::map::flights::Flight;
use crate::map::picture::MapPicture;
use crate::markup::escaped;
use crate::page::effect::Effect;
use crate::run::Run;
use crate::run::side::Side;
use crate::setup::headline::sentence;
use crate::units;
use crate::views::spacetime::{SpaceTime, drawing, narration};
use crate::workspace::Workspace;

/// Draws the map and its messages as SVG. The page provides it, because the page has the styles.
pub type DrawMap = fn(&MapPicture, &[Flight]) -> String;

/// The diagram as SVG, with its description, and its size.
pub(super) fn diagram_svg(run: &Run, spacetime: &mut SpaceTime) -> (String, Size) {
    let picture = spacetime.picture(run);
    (drawing::svg(&picture, &narration::whole(run, spacetime, &picture)), picture.size)
}

/// `format` is `svg` or `png`.
pub fn save_diagram(workspace: &mut Workspace, side: Side, spacetime: &mut SpaceTime, format: &str) {
    let (svg, size) = diagram_svg(&workspace.runs[side], spacetime);
    let picture = Picture::new(workspace, side, &svg, size);
    workspace.out.push(picture.save(&format!("-space-time.{format}")));
}

/// A self-contained picture with its title and caption.
pub struct Picture {
    pub svg: String,
    pub size: Size,
    pub title: String,
    /// The run's file name, without an ending.
    pub name: String,
}

impl Picture {
    pub(crate) fn new(workspace: &Workspace, side: Side, svg: &str, size: Size) -> Self {
        let run = &workspace.runs[side];
        let title = texts::step_at(run.title(), units::playhead(run.session.now()));
        let caption = run.bookmark_here().map_or_else(|| sentence(run, &workspace.page), str::to_owned);
        let (svg, size) = captioned(svg, size, &title, &caption);
        Self { svg, size, title, name: file_name(run) }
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
