//! A diagram scene's stage at one moment: the diagram, the map, a chart or a Merkle tree.

use std::rc::Rc;

use netsplit_diagram::draw::chart::Chart;
use netsplit_diagram::draw::draw_map;
use netsplit_diagram::draw::tree::Trees;
use netsplit_diagram::{Canvas, Overlay, Picture, View, draw, narration};

use super::run::Run;

/// Everything that is needed to draw the stage, at any size.
#[derive(Clone)]
pub struct Sheet {
    pub(super) run: Rc<Run>,
    pub view: View,
    pub(super) overlay: Overlay,
    pub(super) is_map: bool,
    pub(super) tree: Option<usize>,
    /// With the number of points that are shown.
    pub(super) chart: Option<(Rc<Chart>, usize)>,
}

impl Sheet {
    pub fn draw(&self, canvas: Canvas) -> Picture {
        let Run { recording, scenario, .. } = &*self.run;
        if let Some((chart, shown)) = &self.chart {
            return chart.draw(*shown, canvas);
        }
        if let Some((trees, depth)) = self.trees() {
            return trees.draw(depth, canvas);
        }
        if !self.is_map {
            return draw(recording, &self.view, &self.overlay, canvas);
        }
        let positions = scenario
            .nodes
            .iter()
            .map(|node| node.position)
            .chain(scenario.clients.iter().map(|client| client.position));
        let places: Vec<_> = recording.names.endpoints().into_iter().zip(positions).collect();
        draw_map(recording, &self.view, canvas, &places)
    }

    /// The plain diagram of the whole window, even where the scene shows the map.
    #[must_use]
    pub fn without_controls(self) -> Self {
        Self {
            overlay: Overlay {
                flaw: self.overlay.flaw,
                compared: self.overlay.compared,
                moment: self.overlay.moment,
                marks: self.overlay.marks,
                ..Overlay::default()
            },
            is_map: false,
            view: View {
                now: if self.tree.is_some() { self.view.now } else { self.view.to },
                shows_omitted: false,
                ..self.view
            },
            ..self
        }
    }

    fn trees(&self) -> Option<(Trees<'_>, usize)> {
        self.tree.and_then(|depth| Some((Trees::of(&self.run.recording, &self.view)?, depth)))
    }

    pub fn events(&self) -> Vec<String> {
        if let Some((trees, depth)) = self.trees() {
            return trees.sentences(depth);
        }
        let points = |(chart, shown): &(Rc<Chart>, usize)| chart.sentences(*shown);
        self.chart.as_ref().map_or_else(|| narration::events(&self.run.recording, &self.view), points)
    }
}
