//! The meters in a saved picture: beside the map, in light colours, with a style sheet of their own.

use netsplit_geometry::text_width;

use super::numbers::{Headline, Kind};
use super::strips::Strip;
use super::{Meter, MetersView, shards, texts};
use crate::markup::escaped;
use crate::state::geometry::Size;

/// In pixels.
const WIDTH: f64 = 440.0;
const LEAST_HEIGHT: f64 = 480.0;
const MARGIN: f64 = 16.0;
const STRIP_WIDTH: f64 = 330.0;
const FLAGS_HEIGHT: f64 = 60.0;
const HEAD_HEIGHT: f64 = 68.0;
const ROW_HEIGHT: f64 = 17.0;

const STYLE: &str = ".m text{font-size:13px;font-family:Georgia,serif;text-anchor:start;fill:#1d1c1a;stroke:none}.m .end{text-anchor:end}.m .middle{text-anchor:middle}\
.m .title{font-size:20px;font-weight:600}.m .big{font-size:36px;font-weight:600}.m .was{font-size:18px;font-weight:400;fill:#55524b}\
.m .latency{fill:#0b64a0}.m .good{fill:#00694d}.m text.stale,.m tspan.stale{fill:#8a5700}.m .failed,.m text.outage,.m .unserved{fill:#c22f17}.m .lost{fill:#7b2f9e}.m .kind{fill:#fff;font-size:10px}\
.m path{stroke-linecap:round;stroke-linejoin:round}.m path.stale{fill:#f2ac1d}.m .waiting{fill:#ecb9b0}.m .at-risk{fill:#f9dfa9}.m .served{fill:#cfe5da}.m path.outage{fill:#f3d5d0}\
.m .line{fill:none;stroke:#0b64a0;stroke-width:3}.m .other{fill:none;stroke:#8d897f;stroke-width:2}.m .guide{stroke:#ddd7ca}.m .fresh{stroke:#00694d;stroke-width:4}\
.m .rate{fill:none;stroke:#00694d;stroke-width:3}.m .offered{fill:none;stroke:#1d1c1a;stroke-width:1.5;stroke-dasharray:4 5}\
.m .reads{stroke-dasharray:5 7}.m .partial{stroke-opacity:0.4}.m .pair{font-size:20px;font-weight:600}.m .pair .was{font-size:15px}\
.m .gesture,.m .election{stroke:#1d1c1a;stroke-width:1.5}.m .election{stroke-dasharray:3 4}";

/// The picture of the map with the meters to its right, and its new size.
pub(crate) fn with_meters(map: &str, size: Size, view: &MetersView) -> (String, Size) {
    let meters: Vec<&Meter> = view.throughput.iter().chain(&view.meters).collect();
    let by_shard = view
        .by_shard
        .as_ref()
        .filter(|rows| !rows.is_empty())
        .map(|rows| shards::as_strip(rows, &view.flags));
    let even_height = size.height.max(LEAST_HEIGHT * meters.len() as f64 / 3.0);
    let each = (even_height - FLAGS_HEIGHT - MARGIN) / meters.len() as f64;
    // Availability is the last meter, so it can grow until every shard's label has a line.
    let rows = by_shard.as_ref().map_or(0, |strip| strip.labels.len());
    let extra = (HEAD_HEIGHT + rows as f64 * ROW_HEIGHT - each).max(0.0);
    let (width, height) = (size.width + WIDTH, even_height + extra);
    let mut out = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width:.0} {height:.0}\" width=\"{width:.0}\" height=\"{height:.0}\">\
         <style>{STYLE}</style>{map}<g class=\"m\" transform=\"translate({:.0})\">",
        size.width + MARGIN
    );
    // A saved picture has no list of steps, so it names the latest change and the latest takeover.
    for (is_election, y) in [(true, 18.0), (false, 36.0)] {
        if let Some(flag) = view.flags.iter().find(|flag| flag.is_election == is_election) {
            let shift = text_width(&flag.title, 13.0) * flag.x / 100.0;
            out += &text(along(flag.x) - shift, y, "", &escaped(&flag.title));
        }
    }
    for (x, label) in &view.ticks {
        out += &text(along(*x), 54.0, "middle", &escaped(label));
    }
    for (index, meter) in meters.into_iter().enumerate() {
        let counts =
            view.counts.iter().filter(|_| meter.kind == Kind::Consistency).map(|count| count.text.as_str());
        draw(
            &mut out,
            meter,
            by_shard.as_ref().filter(|_| meter.kind == Kind::Availability).unwrap_or(&meter.strip),
            &counts.collect::<Vec<_>>().join(", "),
            FLAGS_HEIGHT + index as f64 * each,
            if meter.kind == Kind::Availability { each + extra } else { each },
            view.before.is_none(),
        );
    }
    (out + "</g></svg>", Size { width, height })
}

fn along(percent: f64) -> f64 {
    percent / 100.0 * STRIP_WIDTH
}

/// Converts a strip's path from percent to pixels. A transform would stretch the strokes too, because SVG 1.1 has no
/// `vector-effect`.
fn in_pixels(path: &str, height: f64) -> String {
    let (x_scale, y_scale) = (STRIP_WIDTH / 100.0, height / 100.0);
    let commands = path.matches(char::is_alphabetic);
    let arguments = path.split(char::is_alphabetic).skip(1);
    let convert = |(command, arguments): (&str, &str)| {
        let scales = if matches!(command, "V" | "v") { [y_scale; 2] } else { [x_scale, y_scale] };
        let numbers = arguments.split(' ').filter_map(|number| number.parse::<f64>().ok());
        let scaled: Vec<_> =
            numbers.zip(scales).map(|(number, scale)| format!("{:.1}", number * scale)).collect();
        command.to_owned() + &scaled.join(" ")
    };
    commands.zip(arguments).map(convert).collect()
}

fn text(x: f64, y: f64, class: &str, markup: &str) -> String {
    format!("<text x=\"{x:.0}\" y=\"{y:.0}\" class=\"{class}\">{markup}</text>")
}

/// A number with its unit, after its earlier value or its status.
fn numbers(headline: &Headline, is_comparing: bool) -> String {
    let number = &headline.number;
    let was = match &headline.other {
        Some(other) if is_comparing => texts::spoken_sides(other.shown(), ""),
        Some(other) => format!("{} →", other.shown()),
        None => headline.status.to_owned(),
    };
    let (value, unit) = (number.shown(), format!(" {}", number.unit));
    let [was, value, unit] = [was.trim_end(), &value, unit.trim_end()].map(escaped);
    format!(
        "<tspan class=\"was\">{was} </tspan><tspan class=\"{}\">{value}</tspan><tspan class=\"was\">{unit}</tspan>",
        number.tone.class()
    )
}

fn draw(
    out: &mut String,
    meter: &Meter,
    strip: &Strip,
    counts: &str,
    top: f64,
    height: f64,
    is_comparing: bool,
) {
    let (Meter { title, subtitle, headline, .. }, right) = (meter, WIDTH - 2.0 * MARGIN);
    *out += &text(0.0, top + 36.0, "title", &escaped(title));
    *out += &text(0.0, top + 56.0, "", &escaped(subtitle));
    for ((headline, caption), y) in meter.parts().zip([top + 40.0, top + 19.0]) {
        if caption.is_empty() {
            *out += &text(right, y, "big end", &numbers(headline, is_comparing));
        } else {
            *out += &text(STRIP_WIDTH, y, "pair end", &numbers(headline, is_comparing));
            *out += &text(STRIP_WIDTH + 6.0, y, "", caption);
        }
    }
    *out += &text(
        right,
        top + 58.0,
        if counts.is_empty() { "failed end" } else { "lost end" },
        &escaped(format!("{} {counts}", headline.warning).trim()),
    );
    let (top, height) = (top + HEAD_HEIGHT, height - HEAD_HEIGHT);
    *out += &format!("<svg y=\"{top:.0}\" width=\"{STRIP_WIDTH}\" height=\"{height:.0}\">");
    for (class, data) in &strip.paths {
        *out += &format!("<path class=\"{class}\" d=\"{}\"/>", in_pixels(data, height));
    }
    *out += "</svg>";
    let baseline = |percent: f64| top + percent / 100.0 * height + 4.0;
    for (x, y, class, note) in &strip.notes {
        *out += &text(along(*x) + 3.0, baseline(*y), class, &escaped(note));
    }
    for label in &strip.labels {
        let value = label.number.as_ref().map_or("", |number| &number.text);
        *out += &text(STRIP_WIDTH + 6.0, baseline(label.y), "", &escaped(&format!("{} {value}", label.name)));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shell::tests::driver::Driver;
    use crate::shell::tests::{lab, play_on, settle};

    #[test]
    fn the_labels_of_the_shards_do_not_overlap() {
        let mut lab = lab();
        lab.open_example(crate::state::examples::place_of("six-shards"));
        settle(&mut lab);
        play_on(&mut lab, 3_000);
        let (svg, size) = with_meters("", Size { width: 800.0, height: 400.0 }, &lab.meters_view());
        let labels =
            svg.split("<text ").filter(|text| text.contains(" of 3 up") || text.contains("%</text>"));
        let lines: Vec<f64> = labels.filter_map(|text| text.split('"').nth(3)?.parse().ok()).collect();
        let lines = &lines[lines.len() - 6..];
        assert!(
            lines.windows(2).all(|pair| pair[1] - pair[0] >= 15.0) && lines[5] < size.height,
            "{lines:?}"
        );
    }

    #[test]
    fn a_strip_is_stretched_along_each_axis() {
        assert_eq!(in_pixels("M10 50H100V0v-10h0z", 80.0), "M33.0 40.0H330.0V0.0v-8.0h0.0z");
    }
}
