//! Tests the conversion on small pictures. `tests/browser/teaching/pictures.test.mjs` renders the real ones.

use crate::{flatten, flatten_with_themes};

const START: &str = r#"<svg xmlns="http://www.w3.org/2000/svg">"#;
const THEMES: &str = ":root{--if-light:initial;--if-dark: ;--ink:var(--if-light, #111) var(--if-dark, #eee)}\
    @media (prefers-color-scheme:dark){:root{--if-light: ;--if-dark:initial}}";

fn picture(css: &str, elements: &str) -> String {
    format!("{START}<style>{css}</style>{elements}</svg>")
}

/// The flattened elements, without the root.
fn flat(css: &str, elements: &str) -> String {
    let svg = flatten(&picture(css, elements));
    svg.strip_prefix(START).and_then(|rest| rest.strip_suffix("</svg>\n")).expect("it has a root").to_owned()
}

#[test]
fn variables_resolve_to_the_light_theme() {
    assert_eq!(flat(&format!("{THEMES}path{{fill:var(--ink)}}"), "<path/>"), r##"<path fill="#111"/>"##);
}

#[test]
fn a_variable_is_resolved_where_it_is_declared() {
    let css =
        "svg{--a:red;--b:var(--a)}g{--a:blue}path{fill:var(--a);stroke:var(--b);opacity:var(--missing)}";
    assert_eq!(flat(css, "<g><path/></g>"), r#"<g><path fill="blue" stroke="red"/></g>"#);
}

#[test]
fn specificity_decides_and_then_order_and_an_attribute_comes_last() {
    let fill = |css| flat(css, r#"<path class="a b" fill="grey"/>"#).split('"').nth(3).map(str::to_owned);
    for (css, expected) in [
        ("", "grey"),
        ("svg > *{fill:red}", "red"),
        (".a{fill:red}svg path{fill:blue}", "red"),
        (".a{fill:red}.b{fill:blue}", "blue"),
        (":is(path, .x.y){fill:red}.a{fill:blue}", "red"),
        ("path, .x.y{fill:red}.a{fill:blue}", "blue"),
        ("/* .a{fill:red} */@layer parts{.a{fill:blue}}@keyframes k{to{fill:red}}", "blue"),
    ] {
        assert_eq!(fill(css).as_deref(), Some(expected), "{css}");
    }
}

#[test]
fn selectors_match_as_in_a_browser() {
    let elements = r#"<g class="top"><g><path class="sd-c1"/><rect class="sd-call"/></g></g>"#;
    for (selector, matches) in [
        (".top path", 1),
        (".top > path", 0),
        (".top > g > *", 2),
        (".sd-c", 0),
        (r#"[class*="sd-c"]"#, 2),
        (r#"g :is(.x, [class*="sd-c"]:not(.sd-call))"#, 1),
        ("rect:nth-child(2)", 1),
        ("path:nth-child(2)", 0),
        ("path:hover, rect", 1),
        ("#front path, path[role], path:has(a)", 0),
    ] {
        let svg = flat(&format!("{selector}{{fill:red}}"), elements);
        assert_eq!(svg.matches("red").count(), matches, "{selector}");
    }
}

#[test]
fn values_are_written_as_svg_1_1_has_them() {
    for (css, attributes) in [
        ("font-size:1.25em", r#" font-size="15""#),
        ("--size:9px;font-size:max(var(--size, 0px), 1em)", r#" font-size="12""#),
        ("font-family:inherit;cursor:pointer", ""),
        (r#"font-family:"A B",serif"#, r#" font-family="&quot;A B&quot;,serif""#),
        ("color:red;stroke:currentColor;fill:transparent", r#" fill="none" stroke="red""#),
        (
            "transform:translateY(6px) rotate(-4deg) scaleX(-1)",
            r#" transform="translate(0 6) rotate(-4) scale(-1 1)""#,
        ),
        ("transform:scale(2);transform-origin:center", ""),
    ] {
        assert_eq!(
            flat(&format!("text{{{css}}}"), r#"<g font-size="12"><text/></g>"#),
            format!(r#"<g font-size="12"><text{attributes}/></g>"#)
        );
    }
}

#[test]
fn a_non_scaling_stroke_keeps_its_width() {
    let elements = r#"<g transform="translate(1 2) scale(4)"><path transform="scale(-2 2)"/></g>"#;
    let svg = flat("path{stroke-width:2px;vector-effect:non-scaling-stroke}", elements);
    assert!(svg.contains(r#"stroke-width="0.25""#), "{svg}");
}

#[test]
fn hidden_elements_are_left_out() {
    assert_eq!(flat("g{display:none}", "<g><path/></g><rect/>"), "<rect/>");
}

#[test]
fn a_halo_is_drawn_behind_its_text() {
    assert_eq!(
        flat("text{stroke:white;paint-order:stroke}", "<text translate='no'>a</text>"),
        r#"<g aria-hidden="true"><text stroke="white">a</text></g><text stroke="none">a</text>"#
    );
}

#[test]
fn text_stays_text_and_keeps_its_spaces() {
    assert_eq!(
        flat("", "<text>&lt;var(--a)&amp;\u{ffff}<tspan> 111 ms</tspan></text>"),
        "<text xml:space=\"preserve\">&lt;var(--a)&amp;\u{fffd}<tspan> 111 ms</tspan></text>"
    );
}

#[test]
fn a_themed_picture_keeps_only_the_rules_that_it_uses() {
    let svg =
        flatten_with_themes(&picture(&format!("{THEMES}rect{{fill:red}}path{{fill:var(--ink)}}"), "<path/>"));
    let style = format!("<style>@supports (fill:var(--a)){{{THEMES}path{{fill:var(--ink)}}}}</style>");
    assert_eq!(svg, format!("{START}{style}<path fill=\"#111\"/></svg>\n"));
}
