//! Tests the layout and the SVG.

use netsplit_geometry::distance_to_segment;

use super::*;
use crate::draw::Target;
use crate::draw::geometry::Rect;
use crate::timestamps::Timestamps;
use crate::{Canvas, Overlay, Picture, draw};

const PHONE: Canvas = Canvas { width: 352.0, height: 330.0 };
/// The lab's panel in a small window.
const PANEL: Canvas = Canvas { width: 795.0, height: 160.0 };
const CUT: &str =
    r#"{ at_ms = 1005, action = "partition", groups = [["Ada", "London", "Cairo"], ["Rome"]] }"#;
const CRASH: &str = r#"{ at_ms = 1300, action = "crash", node = "Cairo" }"#;

fn picture(shown: &Shown, canvas: Canvas) -> Picture {
    draw(&shown.recording, &shown.view, &Overlay::default(), canvas)
}

fn has(picture: &Picture, text: &str) -> bool {
    picture.labels.iter().any(|(own, _)| own == text)
}

#[test]
fn labels_never_overlap_or_leave_the_picture() {
    for (protocol, canvas) in
        PROTOCOLS.into_iter().flat_map(|protocol| [(protocol, PHONE), (protocol, Canvas::SLIDE)])
    {
        let mut shown = Shown::new(scenario(protocol, &[CUT, WRITE, READ, CRASH]));
        for (now, bands, timestamps) in [
            (1020, Bands::Values, None),
            (1230, Bands::Roles, None),
            (1400, Bands::Values, Some(Timestamps::Vector)),
        ] {
            shown.view = View { now: ms(now), bands, timestamps, ..shown.view };
            let Picture { labels, size, .. } = picture(&shown, canvas);
            for (index, (text, place)) in labels.iter().enumerate() {
                let is_inside = place.x >= 0.0
                    && place.y >= 0.0
                    && place.x + place.width <= size.0
                    && place.y + place.height <= size.1;
                assert!(is_inside, "{protocol}: {text} at {place:?}");
                let other = labels[..index].iter().find(|(_, other)| other.overlaps(*place));
                assert_eq!(other, None, "{protocol}: {text} at {place:?}");
            }
        }
    }
}

#[test]
fn an_arrow_bends_around_one_that_it_would_hide() {
    // Rome is twice as far from London as Cairo is, so the two copies of the write have the same slope.
    let text = source("primary-backup", &[WRITE]).replace("x_km = 1500", "y_km = 6000");
    let shown = Shown::between(parse(&text), ms(1000), ms(1100));
    let picture = picture(&shown, Canvas::SLIDE);
    let segments = |node: u16| {
        let mut arrows = shown.view.arrows(&shown.recording);
        let target =
            Target::Message(arrows.find(|message| message.to == NodeId(node).into()).expect("a copy").id);
        Vec::from_iter(picture.targets.iter().filter(|(own, _)| *own == target).map(|(_, line)| *line))
    };
    let (near, far) = (segments(1), segments(2));
    let (tip, straight) = (near[0].1, (far[0].0, far[far.len() - 1].1));
    assert!(near.len() == 1 && distance_to_segment(tip, straight) < 10.0);
    assert!(far.iter().all(|line| distance_to_segment(tip, *line) > 15.0));
}

#[test]
fn an_omitted_message_is_faint_until_it_is_selected() {
    let mut shown = Shown::new(scenario("quorum", &[WRITE]));
    (shown.view.hidden, shown.view.shows_omitted) = (vec!["Stored".to_owned()], true);
    let faint = picture(&shown, Canvas::SLIDE);
    assert_eq!((faint.svg().matches("sd-arrow sd-omitted").count(), has(&faint, "ack")), (2, false));
    let ack = shown.recording.messages.iter().find(|message| message.kind == "Stored").expect("an ack");
    let overlay = Overlay { selected: Some(Target::Message(ack.id)), ..Overlay::default() };
    assert!(has(&draw(&shown.recording, &shown.view, &overlay, Canvas::SLIDE), "ack"));
}

#[test]
fn a_crowd_is_a_few_paths_in_which_each_arrow_can_be_selected() {
    let shown = Shown::new(busy(400));
    let crowd = picture(&shown, Canvas::SLIDE);
    let svg = crowd.svg();
    let paths = |class: &str| -> Vec<&str> {
        let start = format!(r#"path class="{class}"#);
        svg.split('<').filter(|element| element.starts_with(&start)).collect()
    };
    let shapes = |class: &str| paths(class).concat().matches('M').count();
    assert!(crowd.arrows > 500 && paths("sd-arrow").len() <= 5, "{} arrows", crowd.arrows);
    assert_eq!([shapes("sd-arrow"), shapes("sd-head")], [crowd.arrows, crowd.arrows + 1], "and the axis");
    assert_eq!(shapes("sd-bar"), shown.recording.operations.len());
    assert!(svg.matches('<').count() < 600, "{} tags", svg.matches('<').count());

    let is_arrow = |target: &&(Target, _)| matches!(target.0, Target::Message(_));
    let &(arrow, (from, to)) = crowd.targets.iter().filter(is_arrow).nth(300).expect("an arrow");
    assert_eq!(crowd.target_at(from.lerp(to, 0.5), 14.0), Some(arrow));
    let overlay = Overlay { selected: Some(arrow), ..Overlay::default() };
    let selected = draw(&shown.recording, &shown.view, &overlay, Canvas::SLIDE).svg();
    let on_top = selected.rsplit(r#"<path class="sd-arrow"#).next().and_then(|rest| rest.split('>').next());
    assert!(on_top.is_some_and(|path| path.contains("sd-selected") && path.matches('M').count() == 1));
}

#[test]
fn between_cramped_lanes_no_label_lies_on_another_lane_or_on_the_end_of_another_bar() {
    let mut shown = Shown::new(busy(10));
    shown.view.has_cards = false;
    let picture = picture(&shown, PANEL);
    let axes = &picture.axes;
    assert!((21..=90).contains(&picture.arrows), "{} arrows", picture.arrows);
    let is_operation = |target: &&(Target, _)| matches!(target.0, Target::Operation(_));
    let bars = picture.targets.iter().filter(is_operation);
    let ends: Vec<_> = bars.flat_map(|(_, (from, to))| [*from + (0.0, 6.0), *to + (0.0, -6.0)]).collect();
    let mut calls = 0;
    for (text, place) in picture.labels.iter().filter(|(_, place)| place.centre().y < axes.ruler - 1.0) {
        let lane = axes.lanes.iter().find(|(_, across)| (across - place.centre().y).abs() < 0.1);
        let (lane, _) = lane.unwrap_or_else(|| panic!("{text} is between two lanes"));
        if text.starts_with("read") || text.starts_with("write") {
            calls += 1;
            assert!(lane.client().is_some(), "{text} is on a node's lane");
            assert!(
                !ends.iter().any(|end| place.overlaps(Rect::with_centre_and_size(*end, (0.1, 0.1)))),
                "{text}"
            );
        }
    }
    assert!(calls > 0);
}

#[test]
fn the_time_axis_fits_or_is_pinned() {
    let shown = Shown::new(scenario("quorum", &[WRITE]));
    let squeezed = picture(&shown, PANEL);
    assert!(squeezed.size.1 <= PANEL.height && squeezed.pinned_ruler.is_none());
    let scrolled = picture(&shown, Canvas { height: 120.0, ..PANEL });
    let ruler = scrolled.pinned_ruler.expect("the lanes need more room");
    assert!(ruler.contains(">time<") && ruler.contains(">200 ms<") && !ruler.contains("London"), "{ruler}");
}

#[test]
fn faults_values_and_results_are_labelled() {
    let shown = Shown::new(scenario("quorum", &[CUT, WRITE, READ, CRASH]));
    let picture = picture(&shown, Canvas::SLIDE);
    for text in ["London", "network partition", "crashed", "write k1 = v1", "v1", "ok"] {
        assert!(has(&picture, text), "{text} in {:?}", picture.labels);
    }
    assert!(picture.svg().contains("sd-cross"));
}

#[test]
fn a_single_cut_link_is_not_called_a_partition() {
    let shown =
        Shown::new(scenario("quorum", &[r#"{ at_ms = 900, action = "cut", between = ["London", "Rome"] }"#]));
    let picture = picture(&shown, Canvas::SLIDE);
    assert!(has(&picture, "London–Rome cut") && !has(&picture, "network partition"));
}

#[test]
fn a_cut_link_that_skips_a_lane_joins_its_own_ends_and_tears_no_gap() {
    for canvas in [PHONE, Canvas::SLIDE] {
        let cut = |a: &str, b: &str| {
            let step = format!(r#"{{ at_ms = 900, action = "cut", between = ["{a}", "{b}"] }}"#);
            picture(&Shown::new(scenario("quorum", &[&step, WRITE])), canvas)
        };
        let neighbours = cut("London", "Cairo").svg();
        assert!(neighbours.contains("sd-tear") && !neighbours.contains("sd-link-cut"));

        let picture = cut("London", "Rome");
        let (svg, axes) = (picture.svg(), &picture.axes);
        assert!(!svg.contains("sd-tear"), "London can still reach Cairo, and Cairo can reach Rome");
        let lines: Vec<&str> = svg.split(r#"<path class="sd-bad sd-link-cut" d="M"#).skip(1).collect();
        assert!(lines.len() >= 2, "the line repeats while the link is cut");
        for line in lines {
            let numbers: Vec<f64> =
                line.split(['"', ' ', 'L']).take(4).map(|number| number.parse().expect("a number")).collect();
            let ends = if axes.is_vertical { [numbers[0], numbers[2]] } else { [numbers[1], numbers[3]] };
            for (end, node) in ends.into_iter().zip([NodeId(0), NodeId(2)]) {
                let lane = axes.across(node.into()).expect("it has a lane");
                assert!((end - lane).abs() <= axes.band / 2.0 + 0.5, "{end} is not at the lane at {lane}");
            }
        }
    }
}

#[test]
fn time_runs_down_on_a_phone_and_nothing_after_now_is_drawn() {
    let mut shown = Shown::new(scenario("quorum", &[WRITE, READ]));
    assert_eq!([PHONE, Canvas::SLIDE].map(|canvas| picture(&shown, canvas).axes.is_vertical), [true, false]);
    shown.view.now = ms(1012);
    let early = picture(&shown, Canvas::SLIDE);
    assert!(early.arrows == 1 && !has(&early, "ok") && !has(&early, "v1"));
}

#[test]
fn a_tap_finds_the_arrow_under_it() {
    let picture = picture(&Shown::new(scenario("single", &[WRITE])), Canvas::SLIDE);
    let &(arrow, (from, to)) =
        picture.targets.iter().find(|(target, _)| matches!(target, Target::Message(_))).expect("an arrow");
    assert_eq!(picture.target_at(from.lerp(to, 0.5), 14.0), Some(arrow));
    assert_eq!(picture.target_at(from + (400.0, 0.0), 14.0), None);
}

#[test]
fn a_name_stays_text() {
    let mut shown = Shown::new(scenario("single", &[WRITE]));
    shown.view.words = vec![("Ada".to_owned(), "<b>".to_owned())];
    let file = picture(&shown, Canvas::SLIDE).file("<i>&", "");
    assert!(file.contains("&lt;b&gt;") && !file.contains("<b>") && !file.contains("<i>"));
}

#[test]
fn a_snapshots_cut_joins_the_recordings_in_the_window() {
    let cut = |at_ms: u64, now| {
        let script = [
            r#"{ at_ms = 1, action = "configure", parameters = { apply = "transfer" } }"#,
            &format!(r#"{{ at_ms = {at_ms}, action = "command", node = "London", command = "snapshot" }}"#),
        ];
        let mut shown = Shown::new(scenario("broadcast", &script));
        shown.view.now = ms(now);
        let picture = picture(&shown, Canvas::SLIDE);
        (picture.svg().matches(r#"<path class="sd-snapshot"#).count(), has(&picture, "records 8"))
    };
    // One mark for each recording, and the line that joins them.
    assert_eq!([cut(1100, 1400), cut(1100, 1101), cut(500, 1400)], [(4, true), (2, true), (0, false)]);
}
