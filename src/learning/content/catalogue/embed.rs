//! Generates the iframe snippets that embed a scene or a run in another site, for each supported site generator.

use crate::markup::escaped;
use crate::texts;

/// The query that reduces a page to the scene or the guided run (`static/scripts/boot.js`).
pub const EMBED_QUERY: &str = "?embed";

/// The system that generates the embedding page.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Host {
    #[default]
    Html,
    Moodle,
    Hugo,
    MkDocs,
    Reveal,
}

impl Host {
    pub const ALL: [Self; 5] = [Self::Html, Self::Moodle, Self::Hugo, Self::MkDocs, Self::Reveal];

    pub fn name(self) -> &'static str {
        texts::HOSTS[self as usize].0
    }

    /// Where the snippet goes.
    pub fn instructions(self) -> &'static str {
        texts::HOSTS[self as usize].1
    }

    /// A file that the system needs once.
    pub fn file(self) -> Option<String> {
        (self == Self::Hugo).then(|| frame("{{ .Get `src` }}", "{{ .Get `title` }}", "100%"))
    }

    pub fn snippet(self, address: &str, title: &str) -> String {
        let (src, named) = (escaped(address), escaped(title));
        match self {
            Self::Html => frame(&src, &named, "640"),
            Self::Moodle | Self::MkDocs => frame(&src, &named, "100%"),
            // Hugo drops HTML from Markdown, and escapes what a shortcode is given.
            Self::Hugo => {
                let title = title.replace('"', "”").replace('\\', "/");
                format!("{{{{< netsplit src=\"{address}\" title=\"{title}\" >}}}}")
            }
            // With `data-src` the frame runs only while its slide is shown.
            Self::Reveal => {
                format!(
                    "<section><iframe class=\"r-stretch\" data-src=\"{src}\" title=\"{named}\"></iframe></section>"
                )
            }
        }
    }
}

/// The frame is taller on a phone, because the text is below the picture there.
fn frame(src: &str, title: &str, width: &str) -> String {
    let size = format!(
        "width=\"{width}\" height=\"480\" style=\"box-sizing: border-box; max-width: 100%; min-height: min(600px, 1000px - 100vw)\""
    );
    format!("<iframe src=\"{src}\" {size} title=\"{title}\" loading=\"lazy\"></iframe>")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_manual_shows_the_plain_snippet_and_names_the_other_hosts() {
        let manual = include_str!("../../../../docs/use/publish.md");
        let snippet = Host::Html.snippet("https://your.host/book/1/latency/?embed", "Latency");
        assert!(manual.contains(&snippet), "{snippet}");
        for host in Host::ALL.into_iter().filter(|host| *host != Host::Html) {
            assert!(manual.contains(host.name()), "{}", host.name());
        }
    }

    #[test]
    fn a_title_stays_inside_its_quotes() {
        for host in Host::ALL {
            let quotes = |title| host.snippet("a", title).matches('"').count();
            assert_eq!(quotes("a \"b\" c"), quotes(""));
        }
    }
}
