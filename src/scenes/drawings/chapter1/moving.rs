//! Draws rebalancing. Each shop has a colour and some of the seats. A seat that moves keeps the colour of its old shop,
//! and a person carries it to the window of the new shop. People who only swap seats between old shops look sad.

use netsplit_sim::ids::NodeId;

use crate::dialogue::Press;
use crate::drawings::props::person::Mood;
use crate::drawings::props::seat::seat;
use crate::drawings::props::{bystander, shop, window};
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Keeps, Room};
use crate::theatre::facts::moved;
use crate::theatre::recording::{Recording, Snapshot};
use crate::theatre::shape::{At, SWIPE, Shape, Touch, at, circle, ease, group, path, rect};

pub(crate) static DRAWING: Drawing = Drawing {
    name: "moving",
    draw: Some(draw),
    room: Room::Whole,
    keeps: Keeps::Beats,
    styles: &["moving"],
    ..Drawing::NONE
};

/// How many seats lie beside each other in a window, and how far apart.
const ACROSS: usize = 2;
const SEAT: (f64, f64) = (49.0, 41.0);
/// Above the windows.
const TOP: f64 = 8.0;
/// How long it takes to push a new shop into its place, in seconds.
const PUSHED_S: f64 = 0.6;
/// The size of a person who carries a seat, in local units: width, height above the middle, and height below it.
const CARRIER: (f64, f64, f64) = (76.0, 112.0, 70.0);
const LEGS: [&str; 2] =
    ["M-12 36L-24 62L-33 58M10 36L22 54L20 68H31", "M12 36L24 62L33 58M-10 36L-22 54L-20 68H-31"];
const STANDS: &str = "M-12 36V66H-20M12 36V66H20";
const ARMS: &str = "M-25 18L-31 -22L-24 -54M25 18L31 -22L24 -54";

/// A seat that changes shops.
struct Journey {
    seat: usize,
    from: usize,
    to: usize,
    /// In seconds of the film.
    arrives: f64,
}

/// The last two days, side by side.
fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let mut films: Vec<(&Recording, f64)> =
        stage.player.attempts().iter().map(|way| (&*way.recording, way.recording.ends)).collect();
    if stage.player.is_trying() || films.is_empty() || stage.scene.is_play {
        films.push((stage.recording, stage.seconds));
    }
    let most = if stage.scene.is_play { 1 } else { 2 };
    let films = &films[films.len().saturating_sub(most)..];
    let mut shapes = Vec::new();
    for ((recording, seconds), [x, y, width, height]) in films.iter().zip(stage.layout.split(films.len())) {
        shapes.push(rect("ground", (x + width / 2.0, y + height / 2.0), (width, height), 8.0));
        shapes.push(group("day", at(x, y, 1.0), day(stage, recording, *seconds, (width, height))));
    }
    shapes
}

/// The layout of one day.
struct Day {
    /// The seats that move; empty before the day begins.
    journeys: Vec<Journey>,
    /// By shop: how many seats it has at first, and how many come.
    had: Vec<usize>,
    come: Vec<usize>,
    /// From one shop to the next.
    step: f64,
    /// The size of a shop, and the height of its window in its own lengths.
    size: f64,
    window: f64,
    /// The size of people, and how many stand beside each other and behind each other at most.
    small: f64,
    columns: usize,
    lines: usize,
    height: f64,
}

impl Day {
    fn new(before: &Snapshot, journeys: Vec<Journey>, (width, height): (f64, f64)) -> Self {
        let shops = 0..before.shops.len();
        let had: Vec<usize> =
            before.shops.iter().map(|shop| shop.keeps.iter().filter(|has| **has).count()).collect();
        let count = |is_one: &dyn Fn(&Journey) -> bool| journeys.iter().filter(|way| is_one(way)).count();
        let come: Vec<usize> = shops.clone().map(|shop| count(&|way| way.to == shop)).collect();
        let after = |shop: usize| had[shop] + come[shop] - count(&|way| way.from == shop);
        let room: Vec<usize> = shops.map(|shop| had[shop].max(after(shop))).collect();
        let most = |counts: &[usize]| counts.iter().copied().max().unwrap_or_default();
        let window = 56.0 + SEAT.1 * most(&room).div_ceil(ACROSS) as f64;
        let step = width / had.len() as f64;
        let size = (step * 0.94 / 112.0).min(height * 0.42 / window);
        let columns = if step > 200.0 { 4 } else { 2 };
        let lines = most(&come).div_ceil(columns).max(1);
        let (wide, above, below) = CARRIER;
        let free = (height - TOP - window * size) * 0.78;
        let small = (step / columns as f64 / wide).min(free / (lines as f64 * (above + below)));
        Self { journeys, had, come, step, size, window, small, columns, lines, height }
    }

    fn x(&self, shop: usize) -> f64 {
        self.step * (shop as f64 + 0.5)
    }

    /// The lower edge of the windows.
    fn floor(&self) -> f64 {
        TOP + self.window * self.size
    }

    /// They set out one after the other.
    fn leaves(&self, number: usize) -> f64 {
        0.3 + 0.9 * number as f64 / self.journeys.len() as f64
    }

    /// Where somebody begins and ends their way.
    fn way(&self, number: usize) -> (At, At) {
        let (_, above, below) = CARRIER;
        let way = &self.journeys[number];
        let before = self.journeys[..number].iter().filter(|other| other.to == way.to).count();
        let beside = self.come[way.to].min(self.columns);
        let across = (before % self.columns) as f64 - (beside as f64 - 1.0) / 2.0;
        let up = (self.lines - 1 - before / self.columns) as f64 * (above + below) + below;
        let x = self.x(way.to) + across * self.step / self.columns as f64;
        let start = at(self.x(way.from), self.floor() + above * self.small * 0.6, self.small);
        (start, at(x, self.height - 4.0 - up * self.small, self.small))
    }
}

fn day(stage: &DrawContext<'_>, recording: &Recording, seconds: f64, size: (f64, f64)) -> Vec<Shape> {
    let waits = stage.player.is_waiting() && std::ptr::eq(recording, stage.recording);
    let day = if waits {
        Day::new(stage.snapshot, Vec::new(), size)
    } else {
        Day::new(&recording.snapshots[0], journeys(recording), size)
    };
    let before = if waits { stage.snapshot } else { &recording.snapshots[0] };
    let (mut shapes, mut carriers) = (Vec::new(), Vec::new());
    for (number, journey) in
        day.journeys.iter().enumerate().filter(|(number, _)| seconds > day.leaves(*number))
    {
        let (start, goal) = day.way(number);
        let share = ease((seconds - day.leaves(number)) / (journey.arrives - day.leaves(number)).max(0.1));
        let place = start.towards(goal, share);
        // To a shop that had no seats; all others only swap.
        let mood = if day.had[journey.to] == 0 { Mood::Glad } else { Mood::Sad };
        let legs = if share >= 1.0 { STANDS } else { LEGS[usize::from(goal.x < start.x)] };
        let owner = format!("carrier owned {}", shop::COLOURS[journey.from % shop::COLOURS.len()]);
        carriers.push(group(owner, place, carrier(stage, number, mood, legs, seconds < journey.arrives)));
    }
    for (number, before) in before.shops.iter().enumerate() {
        let has_left = |seat: &usize| {
            let mut gone = day.journeys.iter().enumerate();
            gone.any(|(number, way)| way.seat == *seat && seconds > day.leaves(number))
        };
        let seats = (0..before.keeps.len()).filter(|seat| before.keeps[*seat]);
        let mut slots: Vec<Option<usize>> = seats.map(|seat| (!has_left(&seat)).then_some(number)).collect();
        for arrived in day.journeys.iter().filter(|way| way.to == number && seconds >= way.arrives) {
            match slots.iter_mut().find(|slot| slot.is_none()) {
                Some(gap) => *gap = Some(arrived.from),
                None => slots.push(Some(arrived.from)),
            }
        }
        // A new shop is pushed into its place.
        let there = at(day.x(number), TOP + 48.0 * day.size, day.size);
        let away = at(there.x - day.step * 0.03, there.y + 60.0, day.size * 0.9);
        let pushed = match (day.had[number], waits) {
            (0, true) => 0.0,
            (0, false) => ease(seconds / PUSHED_S),
            _ => 1.0,
        };
        let can_push = pushed == 0.0 && waits && !stage.player.can_bet();
        shapes.push(Shape::Group {
            class: if can_push { format!("rocks {SWIPE}") } else { String::new() }.into(),
            at: At { turn: 4.0 * (1.0 - pushed), ..away.towards(there, pushed) },
            shapes: vec![store(stage, number, &slots, day.window)],
            touch: can_push.then_some(Touch { press: Press::Go, name: None }),
        });
    }
    shapes.extend(carriers);
    shapes
}

fn journeys(recording: &Recording) -> Vec<Journey> {
    let (first, last) = (&recording.snapshots[0], &recording.snapshots[recording.snapshots.len() - 1]);
    let journey = |(seat, to): (usize, NodeId)| {
        let from = first.shops.iter().position(|shop| shop.keeps[seat]).unwrap_or_default();
        let here = recording
            .snapshots
            .iter()
            .position(|snapshot| snapshot.shops[to.index()].keeps[seat])
            .unwrap_or_default();
        Journey { seat, from, to: to.index(), arrives: recording.starts[here] }
    };
    let mut journeys: Vec<Journey> = moved(first, last).into_iter().map(journey).collect();
    journeys.sort_by_key(|journey| journey.seat);
    journeys
}

/// A shop and its seats, each with the shop that it came from. `None` is the gap that a seat has left.
fn store(stage: &DrawContext<'_>, number: usize, slots: &[Option<usize>], height: f64) -> Shape {
    let mut shapes = vec![rect("box", (0.0, -48.0 + height / 2.0), (112.0, height), 6.0)];
    let name = stage.display_name(&stage.scene.names.nodes[number]);
    shapes.extend(window::front(name, (-56.0, -48.0), (112.0, 44.0)));
    for (place, origin) in slots.iter().enumerate() {
        let x = SEAT.0 * ((place % ACROSS) as f64 - (ACROSS as f64 - 1.0) / 2.0);
        let y = 15.0 + SEAT.1 * (place / ACROSS) as f64;
        let class = origin.map_or("gone", |shop| shop::COLOURS[shop % shop::COLOURS.len()]);
        shapes.push(group(class, at(x, y, 2.2), vec![seat(stage, At::default(), None)]));
    }
    group(format!("owned {}", shop::COLOURS[number % shop::COLOURS.len()]), At::default(), shapes)
}

/// A person who holds a seat over their head until they have delivered it.
fn carrier(
    stage: &DrawContext<'_>,
    number: usize,
    mood: Mood,
    legs: &'static str,
    has_seat: bool,
) -> Vec<Shape> {
    if !has_seat {
        return vec![path("limb", legs), bystander::one(number, At::default(), mood)];
    }
    vec![
        path("limb", legs),
        seat(stage, at(0.0, -80.0, 3.3), None),
        bystander::one(number, At::default(), mood),
        path("limb sleeve", ARMS),
        circle("hand", (-24.0, -57.0), 6.0),
        circle("hand", (24.0, -57.0), 6.0),
    ]
}
