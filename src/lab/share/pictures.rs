//! Saves the map or the space-time diagram as a picture with a caption.

use super::captioned::captioned;
use super::files::file_name;
use super::texts;
use crate::geometry::Size;
use crate::map::flights::Flight;
use crate::map::picture::MapPicture;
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
    save(workspace, side, &format!("-space-time.{format}"), &svg, size);
}

/// `ending` is added to the run's file name, and decides the format.
pub(crate) fn save(workspace: &mut Workspace, side: Side, ending: &str, svg: &str, size: Size) {
    let run = &workspace.runs[side];
    let title = texts::step_at(run.title(), units::playhead(run.session.now()));
    let caption = run.bookmark_here().map_or_else(|| sentence(run, &workspace.page), str::to_owned);
    let (svg, Size { width, height }) = captioned(svg, size, &title, &caption);
    let name = file_name(run) + ending;
    workspace.out.push(if ending.ends_with("svg") {
        Effect::Save { name, text: svg }
    } else {
        Effect::SavePixels { name, svg, width, height }
    });
}
