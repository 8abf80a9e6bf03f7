//! Paints the messages on the map on every frame, bypassing the virtual DOM.

use std::f64::consts::TAU;

use gloo::utils::window;
use netsplit_lab::map::dots::{self, DotImage};
use netsplit_lab::map::flights::Flight;
use netsplit_lab::map::pen::{BAD, COLOURS, Colour, INK, PAPER, Pen};
use netsplit_lab::state::geometry::{Point, Size};
use wasm_bindgen::{Clamped, JsCast};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, ImageData};

pub(crate) struct Painter {
    pub(crate) canvas: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    size: Size,
    ratio: f64,
    colours: Vec<String>,
    dots: DotImage,
}

impl Painter {
    pub(crate) fn new(canvas: HtmlCanvasElement) -> Option<Self> {
        let context = canvas.get_context("2d").ok().flatten()?.dyn_into().ok()?;
        let mut brush = Self {
            canvas,
            context,
            size: Size::default(),
            ratio: 0.0,
            colours: Vec::new(),
            dots: DotImage::default(),
        };
        brush.read_colours();
        Some(brush)
    }

    pub(crate) fn read_colours(&mut self) {
        // Browsers return a custom property as it was written, and resolve it for the theme only when it is an element's
        // `color`. The canvas doesn't otherwise use its `color`.
        let Ok(Some(computed)) = window().get_computed_style(&self.canvas) else { return };
        let value = |name: &str| computed.get_property_value(name).unwrap_or_default();
        let colour = |(name, _): &(&str, &str)| {
            let _ = self.canvas.style().set_property("color", &format!("var({name})"));
            value("color")
        };
        self.colours = COLOURS.iter().map(colour).collect();
    }

    /// Resizing is slower than clearing, so the canvas is resized only if its size has changed.
    fn begin(&mut self, size: Size, ratio: f64) -> &CanvasRenderingContext2d {
        if size != self.size || (ratio - self.ratio).abs() > 1e-9 {
            (self.size, self.ratio) = (size, ratio);
            self.canvas.set_width((size.width * ratio) as u32);
            self.canvas.set_height((size.height * ratio) as u32);
            self.dots = DotImage::new(self.canvas.width(), self.canvas.height(), ratio);
        }
        let _ = self.context.set_transform(ratio, 0.0, 0.0, ratio, 0.0, 0.0);
        self.context.clear_rect(0.0, 0.0, size.width, size.height);
        self.context.begin_path();
        &self.context
    }

    /// `scale` is how much the map is enlarged, as on a projector.
    pub(crate) fn messages(&mut self, size: Size, scale: f64, flights: &[Flight]) {
        let context = self.begin(size, (window().device_pixel_ratio() * scale).clamp(1.0, 4.0));
        context.set_line_join("round");
        context.set_line_cap("round");
        let has_dots = self.put_dots(flights).is_some();
        flights
            .iter()
            .filter(|flight| !(has_dots && dots::is_plain(flight)))
            .for_each(|flight| message(flight, self));
    }

    /// Draws all plain dots as one image. `None` if they have to be drawn as paths.
    fn put_dots(&mut self, flights: &[Flight]) -> Option<()> {
        let rgb = |colour: Colour| dots::parse_rgb(self.colours.get(colour)?);
        let bytes = self.dots.draw(flights, rgb(PAPER)?, rgb(INK)?)?;
        let image = ImageData::new_with_u8_clamped_array(Clamped(bytes), self.canvas.width()).ok()?;
        self.context.put_image_data(&image, 0.0, 0.0).ok()
    }
}

impl Pen for Painter {
    fn line(&mut self, points: &[Point]) {
        if let [first, rest @ ..] = points {
            self.context.move_to(first.x, first.y);
            rest.iter().for_each(|point| self.context.line_to(point.x, point.y));
        }
    }

    fn circle(&mut self, Point { x, y }: Point, radius: f64) {
        self.context.move_to(x + radius, y);
        let _ = self.context.arc(x, y, radius, 0.0, TAU);
    }

    fn paint(&mut self, fill: Option<Colour>, line: Option<(Colour, f64)>, strength: f64) {
        let context = &self.context;
        context.set_global_alpha(strength);
        if let Some(colour) = fill {
            context.set_fill_style_str(&self.colours[colour]);
            context.fill();
        }
        if let Some((colour, width)) = line {
            context.set_stroke_style_str(&self.colours[colour]);
            context.set_line_width(width);
            context.stroke();
        }
        context.set_global_alpha(1.0);
        context.begin_path();
    }
}

/// Draws a message as a dot, hollow for a client's request or a response. A lost message is a cross. A held message has a ring
/// and two bars, like a pause button.
pub(crate) fn message(flight: &Flight, pen: &mut dyn Pen) {
    let (at, strength) = (flight.at, flight.strength.clamp(0.0, 1.0));
    let around = |x: f64, y: f64| Point::new(at.x + x, at.y + y);
    if flight.lost {
        pen.line(&[around(-5.0, -5.0), around(5.0, 5.0)]);
        pen.line(&[around(5.0, -5.0), around(-5.0, 5.0)]);
        return pen.paint(None, Some((BAD, 2.5)), strength);
    }
    pen.circle(at, dots::RADIUS);
    let (fill, outline) = if flight.is_clients { (PAPER, INK) } else { (INK, PAPER) };
    pen.paint(Some(fill), Some((outline, dots::OUTLINE_WIDTH)), strength);
    if flight.held || flight.lit {
        pen.circle(at, 12.0);
        pen.paint(None, Some(if flight.held { (BAD, 2.2) } else { (INK, 1.4) }), strength);
    }
    if flight.held {
        pen.line(&[around(-3.0, -24.0), around(-3.0, -16.0)]);
        pen.line(&[around(3.0, -24.0), around(3.0, -16.0)]);
        pen.paint(None, Some((BAD, 3.0)), strength);
    }
}
