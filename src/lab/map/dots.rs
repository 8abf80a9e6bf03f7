//! Draws the dots of a busy map into one image. Without a GPU, a canvas takes most of a frame to draw them as separate paths.

use super::flights::Flight;

pub const RADIUS: f64 = 3.2;
pub const OUTLINE_WIDTH: f64 = 1.2;
/// Copying this many pixels to a canvas takes less time than drawing one dot as a path.
const PIXELS_PER_PATH: usize = 4_000;
/// 1 as a fixed-point number.
const WHOLE: u32 = 256;

pub type Rgb = [u8; 3];

/// Reads a colour as browsers compute it, such as `rgb(29, 28, 26)`.
pub fn parse_rgb(text: &str) -> Option<Rgb> {
    let mut parts = text.strip_prefix("rgb(")?.strip_suffix(')')?.split(',');
    let mut next = || parts.next()?.trim().parse().ok();
    Some([next()?, next()?, next()?])
}

/// Whether a message is only an opaque dot. The image leaves out the others.
pub fn is_plain(flight: &Flight) -> bool {
    !flight.lost && !flight.held && !flight.lit && flight.strength >= 1.0
}

#[derive(Default)]
pub struct DotImage {
    width: usize,
    height: usize,
    /// The image's pixels per unit of the map.
    ratio: f64,
    /// RGBA, not premultiplied.
    pixels: Vec<[u8; 4]>,
}

impl DotImage {
    pub fn new(width: u32, height: u32, ratio: f64) -> Self {
        Self { width: width as usize, height: height as usize, ratio, pixels: Vec::new() }
    }

    /// Returns the image's bytes, or `None` if there are so few dots that paths are faster.
    pub fn draw(&mut self, flights: &[Flight], paper: Rgb, ink: Rgb) -> Option<&[u8]> {
        let (dots, pixels) = (flights.iter().filter(|flight| is_plain(flight)), self.width * self.height);
        if dots.clone().count() <= pixels / PIXELS_PER_PATH {
            return None;
        }
        self.pixels.resize(pixels, [0; 4]);
        self.pixels.as_flattened_mut().fill(0);
        let [paper, ink] = [paper, ink].map(|[red, green, blue]| u32::from_le_bytes([red, green, blue, 0]));
        for dot in dots {
            let (fill, outline) = if dot.is_clients { (paper, ink) } else { (ink, paper) };
            self.add_dot(dot.at.x * self.ratio, dot.at.y * self.ratio, fill, outline);
        }
        Some(self.pixels.as_flattened())
    }

    fn add_dot(&mut self, x: f64, y: f64, fill: u32, outline: u32) {
        // An edge fades over one pixel, so each circle reaches half a pixel further.
        let [inner, outer] = [-0.5, 0.5].map(|side| (RADIUS + side * OUTLINE_WIDTH) * self.ratio + 0.5);
        let span =
            |at: f64, limit: usize| (at - outer + 0.5) as usize..((at + outer + 0.5) as usize).min(limit);
        let columns = span(x, self.width);
        // Blending with integers is much faster.
        let [inner, outer] = [inner, outer].map(|radius| (radius * f64::from(WHOLE)) as u32);
        for row in span(y, self.height) {
            let down = row as f64 + 0.5 - y;
            for column in columns.clone() {
                let across = column as f64 + 0.5 - x;
                let distance = ((across * across + down * down).sqrt() * f64::from(WHOLE)) as u32;
                if distance >= outer {
                    continue;
                }
                let pixel = &mut self.pixels[row * self.width + column];
                let covered = outer - distance;
                // The outline is wider than a pixel, so only the outline blends with what is below the dot.
                let (colour, alpha) = if covered >= WHOLE {
                    (mix(outline, fill, inner.saturating_sub(distance).min(WHOLE)), 255)
                } else {
                    let alpha = covered + u32::from(pixel[3]) * (WHOLE - covered) / WHOLE;
                    (mix(u32::from_le_bytes(*pixel), outline, covered * WHOLE / alpha), alpha)
                };
                *pixel = (colour | (alpha << 24)).to_le_bytes();
            }
        }
    }
}

/// The colour that is `fraction` of the way from one to another. One multiplication handles both red and blue.
fn mix(from: u32, to: u32, fraction: u32) -> u32 {
    let channels = |mask: u32| (((from & mask) * (WHOLE - fraction) + (to & mask) * fraction) / WHOLE) & mask;
    channels(0x00ff_00ff) | channels(0x0000_ff00)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::geometry::Point;

    const PAPER: Rgb = [250, 240, 230];
    const INK: Rgb = [10, 20, 30];
    const SIDE: u32 = 40;

    fn dot(x: f64, y: f64) -> Flight {
        let at = Point::new(x, y);
        Flight { at, is_clients: false, strength: 1.0, lost: false, message: None, held: false, lit: false }
    }

    fn area(image: &mut DotImage, flights: &[Flight]) -> f64 {
        let bytes = image.draw(flights, PAPER, INK).expect("the image is small");
        bytes.chunks(4).map(|pixel| f64::from(pixel[3]) / 255.0).sum()
    }

    #[test]
    fn a_dot_covers_its_circle_and_is_clipped_at_the_edges() {
        for ratio in [1.0, 1.5, 2.0] {
            let (mut image, end) = (DotImage::new(SIDE, SIDE, ratio), f64::from(SIDE) / ratio);
            let circle = std::f64::consts::PI * ((RADIUS + OUTLINE_WIDTH / 2.0) * ratio).powi(2);
            for (x, y, visible) in
                [(9.3, 10.8, 1.0), (0.0, 10.0, 0.5), (end, end, 0.25), (-50.0, 5.0, 0.0), (5.0, 1e30, 0.0)]
            {
                let drawn = area(&mut image, &[dot(x, y)]) / circle;
                assert!(
                    (drawn - visible).abs() < 0.02,
                    "{drawn} of a dot at {x}, {y}, enlarged {ratio} times"
                );
            }
        }
    }

    #[test]
    fn a_later_dot_covers_an_earlier_one_and_a_clients_dot_is_hollow() {
        let mut image = DotImage::new(SIDE, SIDE, 2.0);
        let flights = [dot(8.0, 0.0), Flight { is_clients: true, ..dot(11.0, 0.0) }];
        let bytes = image.draw(&flights, PAPER, INK).expect("the image is small");
        for (column, [red, green, blue]) in [(9, PAPER), (14, INK), (19, PAPER), (28, INK)] {
            assert_eq!(bytes[column * 4..][..4], [red, green, blue, 255], "column {column}");
        }
    }

    #[test]
    fn sparse_dots_and_special_messages_are_left_to_the_pen() {
        let (mut image, plain) = (DotImage::new(800, 500, 1.0), dot(5.0, 5.0));
        assert!(image.draw(&[plain; 20], PAPER, INK).is_none());
        assert!(image.draw(&[plain; 200], PAPER, INK).is_some());
        for special in [
            Flight { lost: true, ..plain },
            Flight { held: true, ..plain },
            Flight { lit: true, ..plain },
            Flight { strength: 0.5, ..plain },
        ] {
            assert!(image.draw(&[special; 200], PAPER, INK).is_none(), "{special:?}");
        }
    }

    #[test]
    fn only_opaque_rgb_colours_are_parsed() {
        assert_eq!(parse_rgb("rgb(10, 20, 30)"), Some(INK));
        assert_eq!(["", "rgba(1, 2, 3, 0.5)", "oklch(0.5 0.1 20)"].map(parse_rgb), [None; 3]);
    }
}
