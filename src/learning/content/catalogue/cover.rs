//! Draws still pictures of a scene: a thumbnail for the list of scenes, and a diagram for the glossary.

use std::rc::Rc;

use netsplit_diagram::outcomes::Tone;
use netsplit_scenario::format::tree::{Value, field};

use crate::diagram::DiagramPlayer;
use crate::diagram::setup::Outcome;
use crate::figures::{self, Window};
use crate::player::bundle::COURSE;
use crate::scene::{Cue, Scene, Stage};
use crate::slider::SliderPlayer;
use crate::theatre::picture::{Picture, picture};
use crate::theatre::player::Player;
use crate::theatre::recorder::Recorder;
use crate::theatre::shape::{Shape, at, circle, group, path};
use crate::{Performer, Press};

/// Width and height of a map, and the room around it.
const SIZE: (f64, f64) = (1280.0, 500.0);
const ROOM: f64 = 90.0;
/// With more nodes than this, cables would cover each other.
const CABLES: usize = 8;

/// A customer at a shop whose seats are unknown.
pub fn quiz_cover() -> Picture {
    let shapes = vec![
        path("site-link", "M120 100H300"),
        group("", at(110.0, 100.0, 1.6), vec![figures::shop("London", Some(Window::FreeSeats(7)))]),
        group("", at(310.0, 100.0, 1.6), vec![figures::shop("Cairo", Some(Window::Unknown))]),
        figures::face("Chie", 0, at(438.0, 116.0, 1.1)),
    ];
    Picture { size: (512.0, 200.0), shapes }
}

/// The first picture of a drawn scene, or the map of a scene that plays in the lab.
pub fn cover(scene: &Rc<Scene>) -> Picture {
    if scene.stage == Stage::Theatre && Recorder::new(scene, COURSE.protocols, [], []).is_ok() {
        // A thumbnail is too small for the legend.
        let scene = Rc::new(Scene { legend: Vec::new(), ..Scene::clone(scene) });
        let mut first = picture(&Player::new(scene, &COURSE), false);
        still(&mut first.shapes);
        return first;
    }
    let (nodes, clients) = (places(scene, "nodes"), places(scene, "clients"));
    let all = || nodes.iter().chain(&clients);
    let middle = |pick: fn(&(f64, f64)) -> f64| {
        let (least, most) = all().map(pick).fold((f64::MAX, f64::MIN), |(a, b), at| (a.min(at), b.max(at)));
        ((least + most) / 2.0, (most - least).max(1.0))
    };
    let ((x, width), (y, height)) = (middle(|at| at.0), middle(|at| at.1));
    let scale = ((SIZE.0 - 4.0 * ROOM) / width).min((SIZE.1 - 2.0 * ROOM) / height);
    let place = |at: &(f64, f64)| (SIZE.0 / 2.0 + (at.0 - x) * scale, SIZE.1 / 2.0 + (at.1 - y) * scale);
    let mut cables = String::new();
    for (index, a) in nodes.iter().enumerate().filter(|_| nodes.len() <= CABLES) {
        // With several nodes, only the run says which one a client talks to.
        let alone = clients.iter().filter(|_| nodes.len() == 1);
        for b in nodes[index + 1..].iter().chain(alone) {
            let ((x1, y1), (x2, y2)) = (place(a), place(b));
            cables.push_str(&format!("M{x1:.0} {y1:.0}L{x2:.0} {y2:.0}"));
        }
    }
    let radius = if nodes.len() <= CABLES { 42.0 } else { 20.0 };
    let mut shapes = vec![path("map-cable", cables)];
    shapes.extend(nodes.iter().map(|at| circle("map-node", place(at), radius)));
    shapes.extend(
        clients
            .iter()
            .map(place)
            .map(|(x, y)| path("map-client", format!("M{x:.0} {:.0}l28 28l-28 28l-28 -28z", y - 28.0))),
    );
    Picture { size: SIZE, shapes }
}

/// The servers of a slider scene, at the stop that answers its first question.
pub fn slider_cover(scene: Rc<Scene>) -> Option<Picture> {
    let mut player = SliderPlayer::start(scene, &COURSE).ok()?;
    while player.is_locked() && player.press(Press::Go) {}
    player.skip();
    let pane = player.panes().iter().flatten().next_back()?;
    Some(pane.servers(player.round(), (SIZE.0 * 0.3, SIZE.1 * 0.3)))
}

/// The whole run of a diagram scene's first beat.
pub fn diagram_cover(scene: Rc<Scene>) -> netsplit_diagram::Picture {
    let player = DiagramPlayer::new(Rc::clone(&scene), &COURSE);
    player
        .sheet()
        .without_controls()
        .draw(netsplit_diagram::Canvas { width: SIZE.0 * 0.6, height: SIZE.1 * 0.6 })
}

/// A diagram scene at a moment that shows its idea, as SVG for a page that has the diagram's style sheet.
pub struct Illustration {
    /// The result line above the diagram.
    pub result: Option<Outcome>,
    pub wide: String,
    pub tall: String,
}

/// Plays a diagram scene until its first goal is solved, or else to its end. A puzzle stays unsolved, so that its answer isn't given away.
/// If the goal only leads from a good result to a neutral one, it shows an exception to the scene's idea, so the beat before it is drawn.
pub fn illustration(scene: Rc<Scene>) -> Illustration {
    let mut player = DiagramPlayer::new(Rc::clone(&scene), &COURSE);
    let mut before_goal = None;
    loop {
        player.settle();
        let (waits, cue) = (player.dialogue().waits, &player.dialogue().current_beat().cue);
        let press = match cue {
            Cue::Goal(_) if !waits || player.setup().is_puzzle => break,
            Cue::Bet(_) if waits => Press::Answer(0),
            _ => Press::Go,
        };
        if !matches!(cue, Cue::Goal(_)) {
            before_goal = Some((player.result(), player.sheet()));
        }
        if !player.press(press) {
            break;
        }
    }
    let has_tone = |result: &Option<Outcome>, tone| result.as_ref().is_some_and(|result| result.tone == tone);
    let (result, sheet) = before_goal
        .filter(|(before, _)| has_tone(before, Tone::Good) && has_tone(&player.result(), Tone::Neutral))
        .unwrap_or_else(|| (player.result(), player.sheet()));
    let sheet = sheet.without_controls();
    let draw = |width, height| sheet.draw(netsplit_diagram::Canvas { width, height }).svg();
    Illustration { result, wide: draw(780.0, 330.0), tall: draw(356.0, 420.0) }
}

/// Removes the touch targets, because a thumbnail isn't interactive.
fn still(shapes: &mut [Shape]) {
    for shape in shapes {
        if let Shape::Group { shapes, touch, .. } = shape {
            *touch = None;
            still(shapes);
        }
    }
}

fn places(scene: &Scene, list: &str) -> Vec<(f64, f64)> {
    let Some(Value::List(endpoints)) = field(&scene.run, list) else { return Vec::new() };
    let km =
        |endpoint, name| if let Some(Value::Integer(km)) = field(endpoint, name) { *km as f64 } else { 0.0 };
    endpoints.iter().map(|endpoint| (km(endpoint, "x_km"), km(endpoint, "y_km"))).collect()
}
