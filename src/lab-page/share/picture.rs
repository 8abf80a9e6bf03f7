//! The stage as a picture that stands alone, for slides and handouts: what the page draws, with a style sheet of its own, always
//! on white.

use netsplit_lab::flights::Flight;
use netsplit_lab::geometry::Size;
use netsplit_lab::markup::escaped;
use netsplit_lab::spacetime::drawing::{COLOURS, PAPER, drawn};
use netsplit_lab::stage::Stage;
use yew::virtual_dom::VNode;

use crate::map::ground;
use crate::paint::message;
use crate::stage::{endpoints, ways};
use crate::texts;

/// The colours are filled in.
const STYLE: &str = "svg{font:13px 'Source Serif 4',Charter,Georgia,serif}text{text-anchor:middle;fill:var(--ink)}.reach,.halo{display:none}\
.wire,.scale path{fill:none;stroke:var(--ink-3);stroke-width:1.6;stroke-linecap:round}.home .wire{stroke-dasharray:1 5}.arrow{fill:var(--bad)}\
.cut .wire{stroke:var(--bad);stroke-dasharray:3 9}.half .wire{stroke-dasharray:none}.move-arrow{stroke:var(--accent);stroke-width:5;opacity:.5}.move-head{fill:var(--accent)}\
.under{fill:var(--paper)}.body{fill:currentColor;fill-opacity:.26;stroke:currentColor;stroke-width:5}.client .body{stroke-width:4}.waiting .body{stroke-dasharray:7 4}\
.share{fill:none;stroke:currentColor;stroke-width:5}.rim{fill:none;stroke:var(--ink-3)}.down .body,.standing-by .body{fill:none;stroke:var(--ink-3);stroke-width:3;stroke-dasharray:4 4}\
.hatched{fill:url(#hatch)}.hatch{stroke:var(--ink-3)}.pause-bars{stroke:var(--ink);stroke-width:3}.paused .value{display:none}.name{font-weight:600}.value{font-family:'IBM Plex Mono',monospace}\
.long,.link-label,.badge,.rank text,.down .name,.down .value{paint-order:stroke;stroke:var(--paper);stroke-width:4;stroke-linejoin:round}.link-label,.badge,.rank text,.scale text{font-size:12px}\
.link-label.cut,.down .badge,.paused .badge,.failed .badge{fill:var(--bad)}.scale text{text-anchor:start}\
.plate rect,.plate path{fill:var(--paper);stroke:var(--ink-3)}.plate text{font-weight:600}.land{fill:currentColor;opacity:.14}.awning{fill:var(--paper);stroke:var(--ink)}.area{fill:var(--paper);stroke:var(--ink-3)}.come{fill:var(--accent);opacity:.38}.stage-block text{font-size:10.5px;font-weight:600}\
.version-none{color:var(--ink-3)}.version-0{color:var(--version-0)}.version-1{color:var(--version-1)}.version-2{color:var(--version-2)}\
.version-3{color:var(--version-3)}.version-4{color:var(--version-4)}.version-5{color:var(--version-5)}.version-6{color:var(--version-6)}";

pub(super) fn svg(stage: &Stage, flights: &[Flight]) -> String {
    // The map is a file of its own, which the picture could not fetch.
    let stage = &Stage { map: None, ..stage.clone() };
    let Size { width, height } = stage.size;
    let style = COLOURS
        .iter()
        .fold(STYLE.to_owned(), |style, (name, light)| style.replace(&format!("var({name})"), light));
    let mut out = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width:.0} {height:.0}\" width=\"{width:.0}\" height=\"{height:.0}\">\
         <title>{}</title><style>{style}</style><rect width=\"100%\" height=\"100%\" fill=\"{}\"/>",
        texts::A_CLUSTER,
        COLOURS[PAPER].1
    );
    write(&ground(stage), &mut out);
    write(&ways(stage, ""), &mut out);
    out.push_str("<g stroke-linejoin=\"round\" stroke-linecap=\"round\">");
    out.push_str(&drawn(|pen| flights.iter().for_each(|flight| message(flight, pen))));
    out.push_str("</g>");
    write(&endpoints(stage, "", None), &mut out);
    out + "</svg>\n"
}

/// Leaves out what only hands and screen readers need.
fn write(node: &VNode, out: &mut String) {
    match node {
        VNode::VText(text) => out.push_str(&escaped(&text.text)),
        VNode::VList(list) => list.iter().for_each(|part| write(part, out)),
        VNode::VTag(tag) => {
            let from = out.len();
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
            // A node's fill is translucent: paper below it hides the links.
            if tag.attributes.iter().any(|attribute| attribute == ("class", "body")) {
                let body = out.split_off(from);
                out.push_str(&(body.replace("\"body\"", "\"under\"") + &body));
            }
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::{fresh, play};

    #[test]
    fn the_picture_holds_what_the_stage_shows_and_nothing_from_elsewhere() {
        let mut lab = fresh();
        play(&mut lab, 100);
        let mut stage = lab.stage();
        let mut flights = Vec::new();
        lab.flights(&mut flights);
        stage.nodes[0].endpoint.name = "a<b>&\"c\"".to_owned();
        let svg = svg(&stage, &flights);
        assert!(svg.contains("a&lt;b&gt;&amp;&quot;c&quot;") && !svg.contains("a<b"));
        for name in stage.nodes.iter().skip(1).map(|node| &node.endpoint.name) {
            assert!(svg.contains(&format!(">{name}</text>")), "{name}");
        }
        assert_eq!(svg.matches("class=\"wire\"").count(), stage.links.len());
        assert_eq!(svg.matches("<line ").count(), 2 * stage.links.len() + stage.moves.len());
        for foreign in ["href", "var(", "style=", "<script", "NaN", "inf"] {
            assert!(!svg.contains(foreign), "{foreign}");
        }
        assert_eq!(svg.matches("url(").count(), svg.matches("url(#").count());
        assert_eq!(svg.matches("<text ").count(), svg.matches("</text>").count());
    }
}
