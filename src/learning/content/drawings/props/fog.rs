//! Draws fog over everything that a remote client can't see.

use crate::theatre::context::DrawContext;
use crate::theatre::drawing::Room;
use crate::theatre::shape::{At, Shape, group, path, text};

/// Waves of its edge, and banks behind each other.
const WAVES: u32 = 7;
const BANKS: u32 = 3;

/// The fog lifts slowly.
pub(crate) fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    if !stage.scene.beats.iter().any(|beat| beat.fog) {
        return Vec::new();
    }
    let [_, top, right, bottom] = stage.layout.ground;
    let (left, deep) = (stage.layout.fog, if stage.layout.wide { 30.0 } else { 9.0 });
    let wave = (bottom - top) / f64::from(WAVES);
    let waves: String =
        (0..WAVES).map(|_| format!("a{wave:.0} {:.0} 0 0 0 0 {:.1}", wave * 0.55, -wave)).collect();
    let class = if stage.player.is_foggy() { "fog" } else { "fog lifted" };
    // As far as the ground and with its corners, so that it lies on it.
    let (edge, foot) = (right - 8.0, bottom - top - 16.0);
    let bank = |number| {
        let left = left + deep * f64::from(number);
        path("", format!("M{left} {top}H{edge}a8 8 0 0 1 8 8v{foot}a8 8 0 0 1 -8 8H{left}{waves}Z"))
    };
    let mut shapes: Vec<Shape> = (0..BANKS).map(bank).collect();
    // Below what the fog hides, so that no word lies on another.
    let high = match (stage.layout.wide, stage.scene.below.room) {
        (true, _) => 210.0,
        (_, Room::None) => 360.0,
        _ => 150.0,
    };
    shapes.push(text("", ((left + right) / 2.0, top + high), "?"));
    vec![group(class, At::default(), shapes)]
}
