//! Makes a picture with a caption of the map or the space-time diagram, to save or to copy.

use netsplit_shards::ring::Ring;
use netsplit_sim::ids::OpId;

use super::captioned::captioned;
use super::files::file_name;
use super::texts;
use crate::design::setup::headline::sentence;
use crate::design::sharding::ring::ring;
use crate::inspect::views::spacetime::SpaceTime;
use crate::map::flights::Flight;
use crate::map::picture::MapPicture;
use crate::markup::escaped;
use crate::state::geometry::Size;
use crate::state::page::effect::Effect;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::units;

/// Draws the map and its messages as SVG with a style sheet, to the right of the ring if there is one. The page provides it,
/// because the page has the styles.
pub type DrawMap = fn(&MapPicture, &[Flight], Option<&Ring>) -> String;

/// The ring in a saved picture, whatever its size on the page.
const RING: Size = Size { width: 560.0, height: 420.0 };

/// The map with the ring that the run shows, and their size.
pub(crate) fn of_stage(
    draw: DrawMap,
    run: &Run,
    shows_results: bool,
    map: &MapPicture,
    flights: &[Flight],
) -> (String, Size) {
    let ring = ring(run, shows_results, RING);
    (draw(map, flights, ring.as_ref()), stage_size(map, ring.as_ref()))
}

/// The room around the key-space bar.
pub const BAR_MARGIN: f64 = 14.0;

/// The room that the key-space bar takes above the map.
pub fn map_top(map: &MapPicture) -> f64 {
    map.key_space.as_ref().map_or(0.0, |bar| bar.height + 2.0 * BAR_MARGIN)
}

pub fn stage_size(map: &MapPicture, ring: Option<&Ring>) -> Size {
    ring.map_or(Size { height: map_top(map) + map.size.height, ..map.size }, |ring| Size {
        width: ring.width + map.size.width,
        height: ring.height.max(map.size.height),
    })
}

/// The diagram as it was last updated, as a slide. `witness` are the operations to mark.
pub(crate) fn of_diagram(run: &Run, spacetime: &SpaceTime, witness: Vec<OpId>) -> Picture {
    let moment = || {
        let title = texts::step_at(run.title(), units::playhead(run.session.now()));
        run.bookmark_here().map_or(title.clone(), |caption| format!("{title}: {caption}"))
    };
    let title = spacetime.followed_title(run).unwrap_or_else(moment);
    let (svg, size) = spacetime.slide(witness, &title);
    Picture { svg, size, title, name: file_name(run) }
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
        Self { svg: netsplit_svg::flatten(&svg), size, title, name: file_name(run) }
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
