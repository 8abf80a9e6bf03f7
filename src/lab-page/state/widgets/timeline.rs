//! Draws operations as bars, with a lane per session. Only their order matters, so every call and return gets its own column.

use netsplit_experiments::history_check::DrawnOperation;
use netsplit_sim::collections::sorting::InOrder;
use yew::prelude::*;

use crate::state::widgets::shapes::px;

pub(crate) struct Scale {
    pub(crate) names: f64,
    pub(crate) begin: f64,
    pub(crate) lane: f64,
    pub(crate) column: f64,
    /// Where an event is in its column, from 0 to 1.
    pub(crate) at: f64,
    /// Columns left free after the last event.
    pub(crate) rest: f64,
}

pub(crate) struct Timeline<'a> {
    scale: &'a Scale,
    names: &'a [String],
    lanes: Vec<u32>,
    events: Vec<u64>,
    /// The x of each event, and then that of the column after the last one.
    places: Vec<f64>,
}

impl<'a> Timeline<'a> {
    /// `room` gives the least width of an operation's bar.
    pub(crate) fn of(
        scale: &'a Scale,
        names: &'a [String],
        shown: &[&DrawnOperation],
        room: impl Fn(&DrawnOperation) -> f64,
    ) -> Self {
        let mut events: Vec<u64> =
            shown.iter().flat_map(|drawn| [Some(drawn.call), drawn.end]).flatten().collect();
        events.put_in_order();
        let mut lanes: Vec<u32> = shown.iter().map(|drawn| drawn.session).collect();
        lanes.put_in_order();
        lanes.dedup();
        let column = |event: u64| events.partition_point(|other| *other < event);
        let mut places = vec![scale.names + scale.column * scale.at];
        for next in 1..=events.len() {
            let ending = shown.iter().filter(|drawn| drawn.end.map_or(events.len(), column) == next);
            let ends = ending.filter_map(|drawn| Some(places.get(column(drawn.call))? + room(drawn)));
            places.push(ends.fold(places[next - 1] + scale.column, f64::max));
        }
        Self { scale, names, lanes, events, places }
    }

    pub(crate) fn place(&self, event: u64) -> f64 {
        self.places[self.events.partition_point(|other| *other < event)]
    }

    /// The left end of a bar, its right end, and the middle of its lane.
    pub(crate) fn bar(&self, drawn: &DrawnOperation) -> [f64; 3] {
        let open = self.width() - self.scale.column * self.scale.rest / 4.0;
        let lane = self.lanes.iter().position(|session| *session == drawn.session).unwrap_or(0);
        [self.place(drawn.call), drawn.end.map_or(open, |end| self.place(end)), self.middle(lane)]
    }

    pub(crate) fn name(&self, session: u32) -> &str {
        self.names.get(session as usize).map_or("", String::as_str)
    }

    fn middle(&self, lane: usize) -> f64 {
        self.scale.lane * (0.5 + lane as f64)
    }

    fn width(&self) -> f64 {
        self.places[self.events.len()] + self.scale.column * (self.scale.rest - self.scale.at)
    }

    /// Draws the lanes and bars. If `whole` is given, screen readers get that summary instead of each bar.
    pub(crate) fn draw(&self, title: &'static str, whole: Option<String>, bars: Html) -> Html {
        let (class, role) =
            if whole.is_some() { ("operations tiny", Some("img")) } else { ("operations", None) };
        let (width, height) = (self.width(), self.scale.lane * self.lanes.len() as f64);
        let lane = |(lane, session): (usize, &u32)| {
            let y = self.middle(lane);
            html! {
                <>
                    <path class="lane" d={format!("M{} {y:.1}H{width:.1}", self.scale.begin)} />
                    <text translate="no" class="session" x="0" y={px(y + 4.0)}>{ self.name(*session).to_owned() }</text>
                </>
            }
        };
        html! {
            <div class="scroll" tabindex="0" role="region" aria-label={title}>
                <svg {class} {role} aria-label={whole} width={px(width)} height={px(height)}
                    viewBox={format!("0 0 {width} {height}")}>
                    { for self.lanes.iter().enumerate().map(lane) }
                    { bars }
                </svg>
            </div>
        }
    }
}
