//! Exports a chart: its data as CSV (RFC 4180), and its drawing as a standalone SVG.

use std::fmt::Write;

use netsplit_files::csv::line;
use netsplit_geometry::text_width;
use netsplit_scenario::describe::markup::escaped;
use netsplit_texts::wrapped;

use crate::drawing::{Drawing, FONT_SIZE, Shape};
use crate::{Cell, Chart, texts};

/// The SVG's style sheet, with the colours of the light theme.
const STYLE: &str = "text{font-size:11px;font-family:Georgia,serif;fill:#55524b}.h{font-size:13px;fill:#1d1c1a}.up,.axis{text-anchor:end}.across,.name{text-anchor:middle}\
.head,.name,.end{fill:#1d1c1a}path{fill:none;stroke:currentColor;stroke-width:1.6;stroke-linejoin:round;stroke-linecap:round}.tint{stroke:none;fill:currentColor;opacity:.14}\
.dots{stroke-width:4;opacity:.75}.dots.write,.dots.other-1{stroke-linecap:square}.marks,.names{fill:#fcfbf8}.bars{stroke:none;fill:currentColor;opacity:.7}\
.line.second,.line.formula,.line.other-1{stroke-dasharray:5 3}.line.other-2,.change{stroke-dasharray:2 3}.line.other-3{stroke-dasharray:8 3 2 3}\
.grid{color:#ddd7ca;stroke-width:1}.second,.lit,.told,.now{color:#1d1c1a}.first,.write{color:#0b5a8c}.read,.change{color:#6d695f}.bad,.down{color:#b03c00}\
.good,.formula{color:#00694d}.stale,.cut,.version-1{color:#e69f00}.paused,.version-3{color:#cc79a7}.odd,.version-4{color:#56b4e9}.other-0,.version-0{color:#0072b2}\
.other-1,.version-5{color:#d55e00}.other-2,.version-2{color:#009e73}.other-3{color:#55524b}.version-6{color:#f0e442}";
const WIDTH: f64 = 640.0;
const LETTERS_PER_LINE: usize = 115;

impl Chart {
    /// The chart's data. Lines end with CR LF, and a missing measurement is empty, not zero.
    pub fn csv(&self) -> String {
        let title = |(title, unit): &(String, &str)| {
            if unit.is_empty() { title.clone() } else { format!("{title} ({unit})") }
        };
        let mut text = line(self.table.columns.iter().map(title));
        for row in &self.table.rows {
            text.push_str(&line(row.cells.iter().map(|cell| match cell {
                Cell::Text(text) => text.clone(),
                Cell::Number(value) => value.map_or_else(String::new, |value| value.to_string()),
            })));
        }
        text
    }

    pub fn svg(&self) -> String {
        netsplit_svg::flatten(&self.styled_svg())
    }

    /// The SVG before its style sheet is applied.
    pub fn styled_svg(&self) -> String {
        let drawing = Drawing::new(self, WIDTH);
        let mut drawn = String::new();
        for shape in &drawing.shapes {
            write_shape(&mut drawn, shape);
        }
        let (mut x, mut y) = (8.0, drawing.size.1 + 4.0);
        for (class, sample, name) in self.keys() {
            let key_width = 34.0 + text_width(&name, FONT_SIZE);
            if x > 8.0 && x + key_width > WIDTH {
                (x, y) = (8.0, y + 15.0);
            }
            let _ = write!(
                drawn,
                "<path class=\"{class}\" transform=\"translate({x:.0} {y:.0})\" d=\"{sample}\"/>"
            );
            write_shape(&mut drawn, &Shape::Text("key".to_owned(), (x + 22.0, y + 10.0), name));
            x += key_width;
        }
        y += 12.0;
        for line in self.notes.iter().flat_map(|note| wrapped(note, LETTERS_PER_LINE)) {
            y += 14.0;
            write_shape(&mut drawn, &Shape::Text("note".to_owned(), (8.0, y), line));
        }
        let height = y + 30.0;
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{WIDTH:.0}\" height=\"{height:.0}\" viewBox=\"0 0 {WIDTH:.0} {height:.0}\">\
             <title>{}</title><style>{STYLE}</style><rect width=\"100%\" height=\"100%\" fill=\"#fcfbf8\"/>\
             <text class=\"h\" x=\"8\" y=\"16\">{}</text><g transform=\"translate(0 22)\">{drawn}</g></svg>\n",
            escaped(&self.spoken),
            escaped(&self.title)
        )
    }

    /// The legend: classes, a sample of 18 by 12 pixels, and a name.
    pub fn keys(&self) -> Vec<(String, String, String)> {
        let mut keys: Vec<(String, String, String)> = Vec::new();
        let mut add = |class: String, sample: String, name: &str| {
            if !name.is_empty() && keys.iter().all(|(.., known)| known != name) {
                keys.push((class, sample, name.to_owned()));
            }
        };
        for series in
            self.plots.iter().flat_map(|plot| &plot.series).filter(|series| !series.points.is_empty())
        {
            add(series.class(), series.sample(), &series.name);
        }
        for band in self.plots.iter().flat_map(|plot| &plot.bands) {
            add(format!("tint {}", band.ink), "M0 1h18v10h-18z".to_owned(), band.name);
        }
        if self.plots.iter().any(|plot| !plot.changes.is_empty()) {
            add("change".to_owned(), "M9 0v12".to_owned(), texts::CHANGED);
        }
        keys
    }
}

fn write_shape(text: &mut String, shape: &Shape) {
    let _ = match shape {
        Shape::Path(class, path, tooltip) if tooltip.is_empty() => {
            write!(text, "<path class=\"{class}\" d=\"{path}\"/>")
        }
        Shape::Path(class, path, tooltip) => {
            write!(text, "<path class=\"{class}\" d=\"{path}\"><title>{}</title></path>", escaped(tooltip))
        }
        Shape::Text(class, (x, y), words) => {
            write!(text, "<text class=\"{class}\" x=\"{x:.1}\" y=\"{y:.1}\">{}</text>", escaped(words))
        }
    };
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Row, Table};

    #[test]
    fn the_pictures_colours_are_those_of_the_page() {
        let page = include_str!("../../../static/styles/lab/tokens.css");
        for colour in STYLE.split('#').skip(1) {
            let colour = format!("#{}", &colour[..6]);
            assert!(page.contains(&format!("var(--if-light, {colour})")), "{colour}");
        }
    }

    #[test]
    fn what_was_not_measured_is_empty_and_not_zero() {
        let rows = vec![
            Row::new(Cell::Text("a, \"b\"".to_owned()), [None]),
            Row::new(Cell::Text("c".to_owned()), [Some(0.5)]),
        ];
        let table = Table::new("", &[("what", ""), ("p50", "ms")], rows);
        let csv = Chart { table, ..Chart::default() }.csv();
        assert_eq!(csv, "what,p50 (ms)\r\n\"a, \"\"b\"\"\",\r\nc,0.5\r\n");
    }
}
