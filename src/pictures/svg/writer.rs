//! Writes a document's elements, each with its style as attributes.

use html_escape::encode_double_quoted_attribute as escaped;
use roxmltree::{Document, Node};

use crate::sheet::Sheet;
use crate::style::{ATTRIBUTES, Style};

/// `css` becomes the only style sheet of the result.
pub(crate) fn write(document: &Document, sheet: &Sheet, css: Option<&str>) -> String {
    let mut writer = Writer { sheet, css, out: String::new() };
    writer.node(document.root_element(), None);
    writer.out + "\n"
}

struct Writer<'a> {
    sheet: &'a Sheet<'a>,
    css: Option<&'a str>,
    out: String,
}

impl Writer<'_> {
    fn node(&mut self, node: Node, parent: Option<&Style>) {
        if node.is_text() {
            self.out += &escaped(node.text().unwrap_or_default());
        }
        if !node.is_element() || node.has_tag_name("style") {
            return;
        }
        // Any rule overrides an attribute.
        let mut declarations: Vec<_> =
            node.attributes().map(|attribute| (attribute.name(), attribute.value())).collect();
        declarations.extend(self.sheet.declarations(node));
        let mut style = Style { declarations, parent };
        if style.own("display").is_some_and(|display| display == "none") {
            return;
        }
        // SVG 1.1 has no `paint-order`, and always paints the stroke over the letters. So a halo becomes a copy behind the text.
        if node.has_tag_name("text") && style.inherited("paint-order").is_some_and(|order| order == "stroke")
        {
            self.out += "<g aria-hidden=\"true\">";
            self.element(node, &style);
            self.out += "</g>";
            style.declarations.push(("stroke", "none"));
        }
        self.element(node, &style);
    }

    fn element(&mut self, element: Node, style: &Style) {
        let (tag, is_root) = (element.tag_name().name(), style.parent.is_none());
        self.out += &format!("<{tag}");
        if is_root {
            self.attribute("xmlns", "http://www.w3.org/2000/svg");
        }
        // SVG 1.1 has no `translate`, which is only for the browser's translator.
        let is_copied = |name: &str| name != "translate" && !ATTRIBUTES.contains(&name);
        for attribute in element.attributes().filter(|attribute| is_copied(attribute.name())) {
            self.attribute(attribute.name(), attribute.value());
        }
        for name in ATTRIBUTES {
            if let Some(value) = style.attribute(name) {
                self.attribute(name, &value);
            }
        }
        // Otherwise Inkscape and librsvg drop a space at the start or the end of a `tspan`.
        if tag == "text" && element.children().any(|child| child.has_tag_name("tspan")) {
            self.attribute("xml:space", "preserve");
        }
        if !element.has_children() {
            self.out += "/>";
            return;
        }
        self.out += ">";
        if let Some(css) = self.css.filter(|_| is_root) {
            self.out += &format!("<style>{}</style>", escaped(css));
        }
        for child in element.children() {
            self.node(child, Some(style));
        }
        self.out += &format!("</{tag}>");
    }

    fn attribute(&mut self, name: &str, value: &str) {
        self.out += &format!(" {name}=\"{}\"", escaped(value));
    }
}
