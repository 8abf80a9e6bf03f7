//! Renders an article as HTML. The library does that, except for the elements that differ on the site.

use netsplit_content::markup::escaped;
use pulldown_cmark::{Event, Tag, TagEnd};

use super::links::{Picture, Target};
use super::outline::text_until;
use super::{Article, Destinations, parser, table};

const LINE_BREAK: &str = "<br>";

impl Article {
    pub(crate) fn html(&self, destinations: &Destinations<'_>) -> Result<String, String> {
        let mut rewriter = Rewriter { article: self, destinations, headings: 0, link_end: None };
        let (mut events, mut rewritten) = (parser(&self.markdown).into_offset_iter(), Vec::new());
        while let Some((event, range)) = events.next() {
            let rest = &mut events.by_ref().map(|(event, _)| event);
            rewritten.push(rewriter.rewrite(event, &self.markdown[range.clone()], rest).map_err(
                |problem| {
                    let line = self.markdown[..range.start].matches('\n').count() + 1;
                    // The index is put together from parts of its file, so its lines have other numbers.
                    let place = if self.is_index() { String::new() } else { format!(" line {line}:") };
                    format!("{}:{place} {problem}", self.file)
                },
            )?);
        }
        let mut html = String::new();
        pulldown_cmark::html::push_html(&mut html, table::with_tables_rendered(rewritten));
        Ok(html)
    }
}

struct Rewriter<'a> {
    article: &'a Article,
    destinations: &'a Destinations<'a>,
    /// The number of headings so far.
    headings: usize,
    /// Within a link, the HTML that ends it.
    link_end: Option<String>,
}

impl<'a> Rewriter<'a> {
    /// `source` is the Markdown of the event's whole element. An element that is replaced as a whole consumes its events in `rest`.
    fn rewrite(
        &mut self,
        event: Event<'a>,
        source: &str,
        rest: &mut impl Iterator<Item = Event<'a>>,
    ) -> Result<Event<'a>, String> {
        let html = match event {
            Event::Start(Tag::Heading { level, classes, attrs, .. }) => {
                let id = Some(self.article.sections[self.headings].anchor.as_str().into());
                self.headings += 1;
                return Ok(Event::Start(Tag::Heading { level, id, classes, attrs }));
            }
            Event::Start(Tag::Link { dest_url, .. }) => self.start_link(&dest_url)?,
            Event::End(TagEnd::Link) => self.link_end.take().unwrap_or_default(),
            Event::Start(Tag::Image { dest_url, .. }) => {
                self.picture(&dest_url, &text_until(TagEnd::Image, rest))?
            }
            Event::Code(text) => match self.destinations.page_named(self.article, &text) {
                Some(address) if self.link_end.is_none() => link(&address, &code(&text)),
                _ => code(&text),
            },
            // A block may scroll sideways, so the keyboard has to reach it.
            Event::Start(Tag::CodeBlock(_)) => r#"<pre tabindex="0" translate="no"><code>"#.to_owned(),
            Event::End(TagEnd::CodeBlock) => "</code></pre>\n".to_owned(),
            Event::InlineHtml(tag) if &*tag == LINE_BREAK => LINE_BREAK.to_owned(),
            Event::Start(Tag::HtmlBlock) | Event::InlineHtml(_) if !is_comment(source) => {
                return Err(format!(
                    "expected Markdown, a comment or {LINE_BREAK}, but found the HTML “{}”",
                    source.trim()
                ));
            }
            Event::Html(_) | Event::InlineHtml(_) => String::new(),
            other => return Ok(other),
        };
        Ok(Event::InlineHtml(html.into()))
    }

    fn start_link(&mut self, link: &str) -> Result<String, String> {
        let (start, end) = match self.destinations.link(self.article, link)? {
            Target::Address(address) => (format!(r#"<a href="{}">"#, escaped(&address)), "</a>".to_owned()),
            Target::Unpublished(file) => {
                (String::new(), format!(" <small>({} in the source code)</small>", code(&file)))
            }
        };
        self.link_end = Some(end);
        Ok(start)
    }

    /// Its size is given, so that a section that a link opens stays in place while the picture loads.
    fn picture(&self, file: &str, description: &str) -> Result<String, String> {
        if description.is_empty() {
            return Err(format!("expected a description of “{file}” between the square brackets"));
        }
        let Picture { address, size } = self.destinations.picture(self.article, file)?;
        let (source, alt, width, height) = (escaped(&address), escaped(description), size.width, size.height);
        let image = format!(r#"<img src="{source}" alt="{alt}" width="{width}" height="{height}">"#);
        // As on GitHub, a click shows it at its full size.
        Ok(if self.link_end.is_none() { link(&address, &image) } else { image })
    }
}

fn link(address: &str, html: &str) -> String {
    format!(r#"<a href="{}">{html}</a>"#, escaped(address))
}

fn code(text: &str) -> String {
    format!(r#"<code translate="no">{}</code>"#, escaped(text))
}

fn is_comment(html: &str) -> bool {
    let after = html.trim().strip_prefix("<!--").and_then(|rest| rest.split_once("-->"));
    after.is_some_and(|(_, after)| after.is_empty())
}
