//! Draws a clock that shows a fraction of an hour.

use crate::theatre::shape::{At, Class, Shape, circle, group, path};

pub(crate) fn draw(class: impl Into<Class>, place: At, share: f64) -> Shape {
    let radius = 34.0;
    let angle = std::f64::consts::TAU * share.clamp(0.0, 0.999);
    let (x, y) = (radius * libm::sin(angle), -radius * libm::cos(angle));
    let far = u8::from(share > 0.5);
    let pie = format!("M0 0V-{radius}A{radius} {radius} 0 {far} 1 {x:.1} {y:.1}Z");
    let shapes = vec![
        circle("face", (0.0, 0.0), radius),
        path("busy", pie),
        circle("edge", (0.0, 0.0), radius),
        path("edge", format!("M0 -34v7M34 0h-7M0 34v-7M-34 0h7M0 0L{:.1} {:.1}", x * 0.7, y * 0.7)),
    ];
    group(class, place, shapes)
}
