//! The map as a standalone SVG, for slides and handouts. It has the same drawing as the page, with its own style sheet and a
//! white background. The lab flattens it before saving it.

use netsplit_lab::map::flights::Flight;
use netsplit_lab::map::pen::{COLOURS, PAPER, drawn};
use netsplit_lab::map::picture::MapPicture;
use netsplit_lab::markup::escaped;
use netsplit_lab::state::geometry::Size;
use netsplit_lab::teach::share::pictures::{BAR_MARGIN, map_top, stage_size};
use netsplit_shards::ring::Ring;
use yew::virtual_dom::VNode;

use super::texts;
use crate::map::background::ground;
use crate::map::canvas::message;
use crate::map::{endpoints, lower_layer};

/// The page's own rules for the map.
const MARKS: &str = include_str!("../../../../static/styles/lab/map-marks.css");
/// The rules for the key-space bar and the tiles, with the colours of the shards, the load bars and the dots of keys.
const TILES: [&str; 5] = [
    include_str!("../../../../static/styles/shards/bar.css"),
    include_str!("../../../../static/styles/shards/base.css"),
    include_str!("../../../../static/styles/shards/tiles.css"),
    include_str!("../../../../static/styles/shards/load.css"),
    include_str!("../../../../static/styles/shards/ring.css"),
];
/// The rules that the page gets from other style sheets. The two variables choose the light theme.
const STYLE: &str = "svg{font-family:'Source Serif 4',Charter,Georgia,'Times New Roman',serif;--if-light:initial;--if-dark: ;}\
.reach,.halo{display:none}";
/// The light theme's colours that the messages don't use.
const MAP_COLOURS: [(&str, &str); 25] = [
    ("--paper-3", "#e9e4d9"),
    ("--ink-3", "#6d695f"),
    ("--rule", "#ddd7ca"),
    ("--board", "#3b3833"),
    ("--on-board", "#fcfbf8"),
    ("--accent", "#0b5a8c"),
    ("--version-0", "#0072b2"),
    ("--version-1", "#e69f00"),
    ("--version-2", "#009e73"),
    ("--version-3", "#cc79a7"),
    ("--version-4", "#56b4e9"),
    ("--version-5", "#d55e00"),
    ("--version-6", "#f0e442"),
    ("--ink-2", "#55524b"),
    ("--latency", "#0b64a0"),
    ("--good", "#00694d"),
    ("--good-fill", "#cfe5da"),
    ("--stale", "#8a5700"),
    ("--stale-fill", "#f2ac1d"),
    ("--on-stale", "#1d1c1a"),
    ("--lost", "#7b2f9e"),
    ("--failed", "#c22f17"),
    ("--side-0", "#e4e8eb"),
    ("--side-1", "#efe9dd"),
    ("--side-2", "#dedcd7"),
];

fn style() -> String {
    let colours = COLOURS.iter().chain(&MAP_COLOURS).map(|(name, light)| [*name, ":", *light, ";"].concat());
    ["svg{", &colours.collect::<String>(), "}", STYLE, MARKS, &TILES.concat()].concat()
}

pub(crate) fn svg(picture: &MapPicture, flights: &[Flight], ring: Option<&Ring>) -> String {
    let Size { width, height } = stage_size(picture, ring);
    let style = style();
    let mut out = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width:.0} {height:.0}\" width=\"{width:.0}\" height=\"{height:.0}\">\
         <title>{}</title><style>{style}</style><rect width=\"100%\" height=\"100%\" fill=\"{}\"/>",
        texts::A_CLUSTER,
        COLOURS[PAPER].1
    );
    ring.into_iter().for_each(|ring| write(&netsplit_shards_page::ring::view(ring), &mut out));
    out + &map_shapes(picture, flights, width - picture.size.width, "") + "</svg>\n"
}

/// The map starts at `left`. `land` replaces the world map, which is a separate file that a picture can't fetch.
pub(crate) fn map_shapes(picture: &MapPicture, flights: &[Flight], left: f64, land: &str) -> String {
    let (picture, mut out) = (&MapPicture { map: None, ..picture.clone() }, String::new());
    if let Some(bar) = &picture.key_space {
        out.push_str(&format!(
            "<g class=\"key-space\" transform=\"translate({BAR_MARGIN:.0} {BAR_MARGIN:.0})\">"
        ));
        write(&netsplit_shards_page::bar::picture(bar), &mut out);
        out.push_str("</g>");
    }
    out.push_str(&format!("<g transform=\"translate({left:.0} {:.0})\">", map_top(picture)));
    write(&ground(picture), &mut out);
    out.push_str(land);
    write(&lower_layer(picture, ""), &mut out);
    out.push_str("<g stroke-linejoin=\"round\" stroke-linecap=\"round\">");
    out.push_str(&drawn(|pen| flights.iter().for_each(|flight| message(flight, pen))));
    out.push_str("</g>");
    write(&endpoints(picture, "", None), &mut out);
    out + "</g>"
}

/// Serialises a node, leaving out the parts that are only for interaction and screen readers.
pub(crate) fn write(node: &VNode, out: &mut String) {
    match node {
        VNode::VText(text) => out.push_str(&escaped(&text.text)),
        VNode::VList(list) => list.iter().for_each(|part| write(part, out)),
        VNode::VTag(tag) => {
            out.push_str(&format!("<{}", tag.tag()));
            let is_seen = |name: &str| {
                !["aria-", "data-", "role", "tabindex"].iter().any(|unseen| name.starts_with(unseen))
            };
            for (name, value) in tag.attributes.iter().filter(|(name, _)| is_seen(name)) {
                out.push_str(&format!(" {name}=\"{}\"", escaped(value)));
            }
            out.push('>');
            tag.children().into_iter().for_each(|inner| write(inner, out));
            out.push_str(&format!("</{}>", tag.tag()));
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::state::run::side::Side;

    use super::*;
    use crate::shell::tests::driver::Driver;
    use crate::shell::tests::{fresh, play};

    #[test]
    fn the_picture_has_the_colours_of_the_page() {
        let sheets = include_str!("../../../../static/styles/lab/tokens.css");
        for (name, light) in COLOURS.into_iter().chain(MAP_COLOURS) {
            let is_it =
                |line: &str| line.trim_start().starts_with(&format!("{name}:")) && line.contains(light);
            assert!(sheets.lines().any(is_it), "{name}");
        }
    }

    #[test]
    fn every_colour_that_the_rules_use_is_defined() {
        let style = style();
        for (name, _) in style.split("var(").skip(1).filter_map(|rest| rest.split_once(')')) {
            let name = name.split(',').next().unwrap_or(name);
            assert!(style.contains(&format!("{name}:")), "{name}");
        }
    }

    #[test]
    fn the_picture_matches_the_map_and_is_self_contained() {
        let mut lab = fresh();
        play(&mut lab, 100);
        let mut picture = lab.picture(Side::A);
        let mut flights = Vec::new();
        lab.map(Side::A).flights(&mut flights);
        picture.nodes[0].endpoint.name = "a<b>&\"c\"".to_owned();
        let svg = svg(&picture, &flights, None);
        assert!(svg.contains("a&lt;b&gt;&amp;&quot;c&quot;") && !svg.contains("a<b"));
        for name in picture.nodes.iter().skip(1).map(|node| &node.endpoint.name) {
            assert!(svg.contains(&format!(">{name}")), "{name}");
        }
        assert_eq!(svg.matches("class=\"wire\"").count(), picture.links.len());
        assert_eq!(svg.matches("<line ").count(), 2 * picture.links.len() + picture.moves.len());
        for foreign in ["href", "style=", "<script", "NaN", "\"inf", " inf", "-inf\"", "-inf "] {
            assert!(!svg.contains(foreign), "{foreign}");
        }
        assert_eq!(svg.matches("url(").count(), svg.matches("url(#").count());
        assert_eq!(svg.matches("<text ").count(), svg.matches("</text>").count());
    }

    #[test]
    fn the_picture_of_a_sharded_cluster_has_its_tiles_in_their_colours() {
        let mut lab = fresh();
        lab.open_example(netsplit_lab::state::examples::place_of("three-shards"));
        lab.resize(Size { width: 800.0, height: 380.0 });
        play(&mut lab, 100);
        let svg = netsplit_svg::flatten(&svg(&lab.picture(Side::A), &[], None));
        for part in [">n2</text>", ">C</text>", "fill=\"#1a6fb0\"", "% busy</text>"] {
            assert!(svg.contains(part), "{part} in {svg}");
        }
        assert!(!svg.contains("var("));
    }

    #[test]
    fn a_saved_map_of_ranges_has_the_key_space_above_it() {
        let mut lab = fresh();
        lab.open_example(netsplit_lab::state::examples::place_of("three-shards"));
        lab.resize(Size { width: 800.0, height: 380.0 });
        let saved = lab.map_picture(Side::A, svg).svg;
        assert!(saved.contains("k5–k8") && saved.contains("fill=\"#b9daf1\""), "{saved}");
    }
}
