//! The header of every page.

/// A section of the site, with its link in the header.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Area {
    Chapters,
    Lab,
    Glossary,
    Teach,
    Practice,
    Examples,
}

const AREAS: [(Area, &str, &str); 6] = [
    (Area::Chapters, "book/", "Chapters"),
    (Area::Practice, "practice/", "Practice"),
    (Area::Lab, "lab/", "Lab"),
    (Area::Examples, "examples/", "Examples"),
    (Area::Glossary, "glossary/", "Glossary"),
    (Area::Teach, "teach/", "Teach"),
];

/// Without JavaScript, its search form leads to the list of all terms.
pub(crate) fn header(root: &str, current: Option<Area>) -> String {
    let link = |(area, path, name): (Area, &str, &str)| {
        let mark = if current == Some(area) { r#" aria-current="true""# } else { "" };
        format!(r#"<a href="{root}{path}" data-area="{path}"{mark}>{name}</a>"#)
    };
    format!(
        include_str!("header.html"),
        root = root,
        home = if root.is_empty() { "./" } else { root },
        links = AREAS.map(link).concat()
    )
}
