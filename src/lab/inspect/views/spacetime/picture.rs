//! Draws the diagram with the lab's selection, handles and outcome strip, for the page or for a file.

use netsplit_diagram::draw::Target as Mark;
use netsplit_diagram::{Canvas, Overlay, Picture, draw};
use netsplit_sim::ids::OpId;

use super::SpaceTime;
use crate::state::geometry::{Point, Size};
use crate::state::run::Run;
use crate::state::run::selection::{Selected, Target};

/// A saved picture is in the light theme, on white. Linux has a substitute for Times, and its default serif is too wide for the labels.
const FILE_STYLES: &str = concat!(
    ".sd{--if-light:initial;--if-dark: ;}",
    include_str!("../../../../../static/styles/diagram.css"),
    ".sd{--sd-ground:#fff;font-family:'Source Serif 4',Charter,Georgia,'Times New Roman',serif}"
);

impl SpaceTime {
    /// `width` is the canvas's width in the units of the page's gestures. `witness` are the operations to mark.
    pub fn picture(&mut self, run: &Run, canvas: Canvas, width: f64, witness: Vec<OpId>) -> Picture {
        let Some((recording, view)) = self.shown() else { return Picture::default() };
        let selected = match run.selected {
            Some(Selected::Event(event)) => Some(Mark::Event(event)),
            Some(Selected::Operation(op)) => Some(Mark::Operation(op)),
            _ => self.selected_message(run).map(|message| Mark::Message(message.id)),
        };
        let strip = self.dragged().map(|(handle, strip)| (handle.clone(), strip.to_vec()));
        let overlay = Overlay {
            grips: self.grips(run),
            // The shading would hide what the drag changes.
            cones: if strip.is_some() { Vec::new() } else { self.cones(run) },
            strip,
            selected,
            witness,
            ..Overlay::default()
        };
        let picture = draw(recording, view, &overlay, canvas);
        let (axes, scale) = (&picture.axes, width / canvas.width);
        self.names =
            view.lanes.iter().filter_map(|lane| Some((*lane, axes.across(*lane)? * scale))).collect();
        self.window.lay_out(axes.start * scale, (axes.end - axes.start) * scale);
        picture
    }

    /// The node or client whose name is at a point. `x` is along the time axis.
    pub fn name_at(&self, at: Point) -> Option<Selected> {
        let is_near = |across: f64| at.x < self.window.left && (across - at.y).abs() < 13.0;
        let (lane, _) = self.names.iter().find(|(_, across)| is_near(*across))?;
        Some(Selected::Target(Target::Endpoint(*lane)))
    }

    /// The diagram as a 16:9 SVG, without the selection and the handles.
    pub(crate) fn slide(&self, witness: Vec<OpId>, title: &str) -> (String, Size) {
        let overlay = Overlay { title: title.to_owned(), witness, ..Overlay::default() };
        let picture = self
            .shown()
            .map(|(recording, view)| draw(recording, view, &overlay, Canvas::SLIDE))
            .unwrap_or_default();
        (
            netsplit_svg::flatten(&picture.file(title, FILE_STYLES)),
            Size { width: picture.size.0, height: picture.size.1 },
        )
    }
}

/// The selection that a tap on a mark makes.
pub fn selection(mark: Mark) -> Selected {
    match mark {
        Mark::Message(message) => Selected::Message(message),
        Mark::Operation(op) => Selected::Operation(op),
        Mark::Event(event) => Selected::Event(event),
    }
}
