//! Makes a picture with a caption of the map or the space-time diagram, to save or to copy.

use netsplit_shards::ring::Ring;
use netsplit_sim::ids::OpId;

use super::texts;
use crate::design::setup::headline::sentence;
use crate::design::sharding::ring;
use crate::inspect::views::spacetime::SpaceTime;
use crate::map::flights::Flight;
use crate::map::picture::MapPicture;
use crate::state::geometry::Size;
use crate::state::page::saved_picture::{Picture, file_name};
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::views::Views;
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
    views: &Views,
    shows_results: bool,
    map: &MapPicture,
    flights: &[Flight],
) -> (String, Size) {
    let ring = ring::of_run(run, views, shows_results, RING);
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
    Picture { svg, size, title, name: file_name(run.session.scenario()) }
}

/// A picture of the map, with the run's title and a caption.
pub(crate) fn with_caption(workspace: &Workspace, side: Side, svg: &str, size: Size) -> Picture {
    let run = &workspace.runs[side];
    let title = texts::step_at(run.title(), units::playhead(run.session.now()));
    let caption = run.bookmark_here().map_or_else(|| sentence(run, &workspace.page), str::to_owned);
    Picture::new(run.session.scenario(), svg, size, title, &caption)
}
