//! The files that need the site's public address: the sitemap, and the list of preview images to draw.

use netsplit_content::markup::escaped;
use serde_json::json;

use crate::covers;
use crate::document::RenderedPage;

/// Checks the address, and ends it with a slash.
pub(crate) fn public_address(address: &str) -> Result<String, String> {
    let host =
        ["https://", "http://"].iter().find_map(|scheme| address.strip_prefix(scheme)).unwrap_or_default();
    if host.is_empty()
        || host.starts_with('/')
        || host.contains(|letter: char| letter.is_whitespace() || "?#".contains(letter))
    {
        return Err(format!(
            "SITE_URL: expected an address such as https://example.org/netsplit/, but found “{address}”"
        ));
    }
    Ok(format!("{}/", address.trim_end_matches('/')))
}

pub(crate) fn files(pages: &[RenderedPage], address: &str) -> [(String, String); 3] {
    let listed = || pages.iter().filter(|page| page.is_listed());
    let urls: String = listed()
        .map(|page| format!("<url><loc>{}</loc></url>\n", escaped(&format!("{address}{}", page.path))))
        .collect();
    let sitemap = format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n{urls}</urlset>\n"
    );
    let preview = |page: &RenderedPage| {
        let cover = page.cover.as_deref().map(covers::path);
        let pictures = if page.pictures.is_empty() { Vec::from_iter(cover) } else { page.pictures.clone() };
        json!({ "file": page.preview(), "title": page.title, "description": page.description, "pictures": pictures })
    };
    [
        ("sitemap.xml".to_owned(), sitemap),
        ("robots.txt".to_owned(), format!("Sitemap: {address}sitemap.xml\n")),
        ("previews.json".to_owned(), json!(listed().map(preview).collect::<Vec<_>>()).to_string()),
    ]
}
