//! Turns an SVG with style sheets into one that any drawing program can open.
//!
//! Netsplit's pictures share their style sheets with the page, but programs other than browsers know little CSS. They don't
//! support variables, for example, and draw such a picture in black. So every SVG file goes through [`flatten`], which applies
//! the rules and writes the result as SVG 1.1 attributes.
//!
//! | module | purpose |
//! |---|---|
//! | `sheet` | parses a style sheet, and finds the declarations that apply to an element |
//! | `selector` | parses and matches selectors |
//! | `style` | resolves an element's variables, font size and transform |
//! | `writer` | writes the elements |
//! | `brackets` | splits CSS text that has nested brackets |
//!
//! Selectors that aren't in `selector` and properties that aren't in `style` are ignored, including shorthands such as `font`.

mod brackets;
mod selector;
mod sheet;
mod style;
#[cfg(test)]
mod tests;
mod writer;

use roxmltree::Document;

use sheet::Sheet;

/// The same picture without style sheets. `@media` rules don't apply, so it has the colours of the light theme.
///
/// # Panics
///
/// If `svg` isn't well-formed XML, which means that the caller forgot to escape a text.
pub fn flatten(svg: &str) -> String {
    convert(svg, false)
}

/// Like [`flatten`], but a browser still follows the reader's theme, because it gets the rules that the picture uses. They are inside
/// `@supports`, which other programs skip. In an `<img>`, Safari may use another theme than the page's, so the picture must paint
/// its own background.
pub fn flatten_with_themes(svg: &str) -> String {
    convert(svg, true)
}

fn convert(svg: &str, keeps_themes: bool) -> String {
    // XML forbids these two even when they are escaped, and a user's title may contain them.
    let svg = svg.replace(['\u{fffe}', '\u{ffff}'], "\u{fffd}");
    let document = Document::parse(&svg).expect("a picture is well-formed XML");
    let styles = document.descendants().filter(|node| node.has_tag_name("style"));
    let css = sheet::without_comments(&styles.filter_map(|node| node.text()).collect::<String>());
    let sheet = Sheet::parse(&css);
    let for_browsers =
        keeps_themes.then(|| format!("@supports (fill:var(--a)){{{}}}", sheet.rules_used_by(&document)));
    writer::write(&document, &sheet, for_browsers.as_deref())
}
