//! Hosts one map on the page: its elements, canvas, size and pointer listeners. A comparison has two.

use std::cell::Cell;
use std::rc::Rc;

use gloo::events::EventListener;
use netsplit_lab::map::flights::Flight;
use netsplit_lab::map::picture::MapPicture;
use netsplit_lab::state::workspace::links::hex;
use web_sys::{Element, HtmlCanvasElement};

use super::input;
use crate::map::MapView;
use crate::map::canvas::Painter;
use crate::map::menu::MenuView;
use crate::state::browser::diagram_input::{Watch, watch};
use crate::state::browser::platform;
use crate::state::widgets::lazy::SHARDING;
use crate::state::widgets::prelude::*;

/// With more messages in flight, the labels of nodes and clients change on nearly every frame.
const BUSY_FLIGHTS: usize = 150;

struct Attached {
    brush: Painter,
    _listeners: Vec<EventListener>,
    _watch: Option<Watch>,
}

pub(crate) struct MapHost {
    /// The prefix of every id: empty, or [`platform::OF_B`].
    prefix: &'static str,
    handle: Handle,
    element: NodeRef,
    canvas: NodeRef,
    /// `None` for the second map when there is no comparison.
    picture: Option<Rc<MapPicture>>,
    /// The chip that is being dragged.
    carried: Option<Html>,
    attached: Option<Attached>,
    flights: Vec<Flight>,
    /// Measured together with the size, because reading it during a frame forces an extra layout.
    scale: Rc<Cell<f64>>,
}

impl MapHost {
    pub(crate) fn of_a(handle: &Handle) -> Self {
        Self::new(handle.for_map(To::A), "")
    }

    pub(crate) fn of_b(handle: &Handle) -> Self {
        Self::new(handle.to(To::B), platform::OF_B)
    }

    fn new(handle: Handle, prefix: &'static str) -> Self {
        Self {
            prefix,
            handle,
            element: NodeRef::default(),
            canvas: NodeRef::default(),
            picture: None,
            carried: None,
            attached: None,
            flights: Vec::new(),
            scale: Rc::new(Cell::new(1.0)),
        }
    }

    /// Whether the map has many messages or a heavy load, and shows no election, whose timers and votes have to move smoothly.
    pub(crate) fn is_busy(&self) -> bool {
        let has_election = |picture: &MapPicture| {
            !picture.votes.is_empty() || picture.nodes.iter().any(|node| node.ring.is_some())
        };
        (self.flights.len() > BUSY_FLIGHTS
            || self.picture.as_deref().is_some_and(|picture| picture.has_heavy_load))
            && self.picture.as_deref().is_some_and(|picture| !has_election(picture))
    }

    /// Returns whether anything changed.
    pub(crate) fn renew(&mut self) -> bool {
        if !self.prefix.is_empty() && !self.handle.read().is_comparing() {
            return self.picture.take().is_some();
        }
        let picture = self.handle.look(|lab, side| lab.picture(side));
        let is_new = self.picture.as_deref() != Some(&picture);
        if is_new {
            self.picture = Some(picture.into());
        }
        let carried = self.handle.look(|lab, side| (SHARDING.get()?.carried_chip)(lab, side));
        std::mem::replace(&mut self.carried, carried) != self.carried || is_new
    }

    /// The title is for comparisons. `layer` is a view's drawing on the map.
    pub(crate) fn view(&self, handle: &Handle, title: Option<&String>, layer: Html) -> Html {
        let Some(picture) = &self.picture else { return html! {} };
        let handle = handle.for_map(self.handle.target());

        html! {
            <MapView picture={picture.clone()} handle={handle.clone()} prefix={self.prefix} title={title.cloned().unwrap_or_default()}
                canvas={self.canvas.clone()} ground={self.element.clone()} band={SHARDING.get().map(|code| (code.band)(&handle)).unwrap_or_default()}>
                { layer }
                if let Some(carried) = &self.carried {
                    <svg class="layer carried" viewBox={format!("0 0 {:.0} {:.0}", picture.size.width, picture.size.height)} aria-hidden="true">
                        { carried.clone() }</svg>
                }
                { for SHARDING.get().and_then(|code| (code.add_layer)(&handle)) }
                <MenuView {handle} />
            </MapView>
        }
    }

    pub(crate) fn rendered(&mut self) {
        let (Some(canvas), Some(element)) =
            (self.canvas.cast::<HtmlCanvasElement>(), self.element.cast::<Element>())
        else {
            self.attached = None;
            return;
        };
        if self.attached.is_some() {
            return;
        }
        let Some(brush) = Painter::new(canvas) else { return };
        let (handle, scale) = (self.handle.clone(), self.scale.clone());
        let _watch = watch(&element, move |element| measure(&handle, element, &scale));
        self.attached =
            Some(Attached { brush, _listeners: input::listeners(&element, &self.handle), _watch });
    }

    pub(crate) fn measure(&self) {
        if let Some(element) = self.element.cast::<Element>() {
            measure(&self.handle, &element, &self.scale);
        }
    }

    pub(crate) fn read_colours(&mut self) {
        if let Some(attached) = &mut self.attached {
            attached.brush.read_colours();
        }
    }

    /// Draws the messages, and updates the attributes that change on every frame.
    pub(crate) fn paint(&mut self) {
        let (Some(picture), Some(attached)) = (&self.picture, &mut self.attached) else { return };
        let flights = &mut self.flights;
        let (now, hash, over) = self.handle.look(|lab, side| {
            lab.map(side).flights(flights);
            picture.keep_off_texts(flights);
            (lab.run(side).session.now(), lab.run(side).session.hash(), lab.maps[side].hovered().is_some())
        });
        attached.brush.messages(
            picture.size,
            self.scale.get(),
            if picture.hides_messages { &[] } else { flights },
        );
        let Some(element) = self.element.cast::<Element>() else { return };
        let lab = self.handle.read();
        let attributes = [
            ("data-run-time-ns", now.0.to_string()),
            ("data-in-flight", flights.len().to_string()),
            ("data-run-hash", hex(hash)),
            ("data-over", if over { "message" } else { "" }.to_owned()),
            ("data-playing", lab.clock().playing.to_string()),
            ("data-replaying", lab.clock().rebuilding.to_string()),
        ];
        for (name, value) in attributes {
            // Fails only for an invalid name.
            let _ = element.set_attribute(name, &value);
        }
    }
}

fn measure(handle: &Handle, element: &Element, scale: &Cell<f64>) {
    scale.set(platform::map_scale(element));
    let size = platform::map_size(element);
    handle.act(move |lab, side| lab.maps[side].resize(&lab.workspace, size));
}
