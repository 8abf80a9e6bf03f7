//! Writes each scene's first picture as an SVG file, so that a list of scenes needs no program.

use std::rc::Rc;

use netsplit_scenes::Scene;
use netsplit_scenes::catalogue::cover::cover;
use netsplit_scenes::terms::slug;

use crate::content::{Content, read_file};
use crate::document::to_text;

pub(crate) fn path(scene: &str) -> String {
    format!("covers/{}.svg", slug(scene))
}

pub(crate) fn draw(content: &Content, scene: &Scene) -> Result<String, String> {
    let picture = cover(&Rc::new(scene.clone()));
    let shapes = to_text(netsplit_scenes_page::shapes(&picture));
    // An image can't use its page's style sheets.
    let drawings = scene.below.styles.iter().map(|name| format!("drawings/{name}"));
    let sheets = ["site/tokens", "scene/stage"]
        .map(str::to_owned)
        .into_iter()
        .chain(drawings)
        .chain(["scene/cover".to_owned()]);
    let styles = sheets
        .map(|name| read_file(&content.folder.join(format!("styles/{name}.css"))))
        .collect::<Result<String, _>>()?;
    let (width, height) = picture.size;
    Ok(format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"stage\" viewBox=\"0 0 {width} {height}\"><style><![CDATA[{styles}]]></style>{shapes}</svg>\n"
    ))
}
