//! Turns a page into an HTML document, with `index.html` as the template.

use html_escape::{encode_double_quoted_attribute as attribute, encode_text};

use crate::Page;
use crate::header::header;

const TEMPLATE: &str = include_str!("../../../index.html");
/// The size of a preview image. `src/tools/site/previews.mjs` draws them.
const PREVIEW_SIZE: [&str; 2] = ["1200", "630"];

impl Page<String> {
    /// With the site's public `address`, the document also gets a canonical address and a link preview.
    pub fn document(&self, address: Option<&str>) -> String {
        let root = self.root();
        let is_for_developers =
            |line: &&str| line.trim_start().starts_with("<!--") || line.contains("data-trunk");
        let start = TEMPLATE.lines().take_while(|line| !line.contains("<title>"));
        let start = start.filter(|line| !is_for_developers(line)).collect::<Vec<_>>().join("\n");
        // `src/tools/site/pack.mjs` moves the files that aren't pages, and updates `data-files`.
        let start = start.replacen("<html", &format!("<html data-root=\"{root}\" data-files=\"{root}\""), 1);
        let head = self.metadata(address) + &self.resources() + &self.head;
        let body = on_one_line(&header(&root, self.area)) + &self.body;
        format!("{start}\n  {head}\n</head>\n<body>\n{body}\n</body>\n</html>\n")
    }

    fn metadata(&self, address: Option<&str>) -> String {
        let suffix = if self.title.contains("Netsplit") { "" } else { " · Netsplit" };
        let mut tags = format!("<title>{}{suffix}</title>", encode_text(&self.title));
        tags += &meta("name", "description", &self.description);
        if !self.is_listed() {
            tags += &meta("name", "robots", "noindex");
        } else if let Some(address) = address {
            let url = format!("{address}{}", self.path);
            tags += &format!(r#"<link rel="canonical" href="{}">"#, attribute(&url));
            for (property, content) in [
                ("og:type", "website"),
                ("og:site_name", "Netsplit"),
                ("og:title", &self.title),
                ("og:description", &self.description),
                ("og:url", &url),
                ("og:image", &format!("{address}{}", self.preview())),
                ("og:image:width", PREVIEW_SIZE[0]),
                ("og:image:height", PREVIEW_SIZE[1]),
            ] {
                tags += &meta("property", property, content);
            }
            tags += &meta("name", "twitter:card", "summary_large_image");
        }
        tags
    }

    fn resources(&self) -> String {
        let root = self.root();
        let sheet = |file: &String| format!(r#"<link rel="stylesheet" href="{root}{}">"#, attribute(file));
        let styles: String = self.styles.iter().map(sheet).collect();
        // The second link only names the file for `boot.js`. With a preload, Safari would download it twice.
        let module = self.module.map_or_else(String::new, |module| {
            format!(
                r#"<link rel="modulepreload" href="{root}{module}.js">
                <link rel="netsplit-module" href="{root}{module}_bg.wasm" type="application/wasm">"#
            )
        });
        on_one_line(&format!(
            r#"<link rel="icon" type="image/svg+xml" href="{root}static/icon.svg">
            {styles}
            <script src="{root}static/downloads.js"></script>
            <script src="{root}static/boot.js"></script>
            <script src="{root}static/site.js" defer="defer"></script>
            {module}"#
        ))
    }
}

fn meta(kind: &str, name: &str, content: &str) -> String {
    format!(r#"<meta {kind}="{name}" content="{}">"#, attribute(content))
}

/// Removes a template's indentation, which a browser would show as spaces between inline elements.
pub(crate) fn on_one_line(html: &str) -> String {
    html.lines().map(str::trim).collect()
}
