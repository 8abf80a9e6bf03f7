//! Writes each scene's first picture as an SVG file, so that a list of scenes needs no program.

use std::rc::Rc;

use netsplit_scenes::Scene;
use netsplit_scenes::catalogue::cover::{cover, diagram_cover, slider_cover};
use netsplit_scenes::scene::Stage;
use netsplit_scenes::terms::slug;

use crate::content::{Content, read_file};
use crate::document::to_text;

pub(crate) fn path(scene: &str) -> String {
    format!("covers/{}.svg", slug(scene))
}

pub(crate) fn draw(content: &Content, scene: &Scene) -> Result<String, String> {
    styled_svg(content, scene).map(|svg| netsplit_svg::flatten_with_themes(&svg))
}

fn styled_svg(content: &Content, scene: &Scene) -> Result<String, String> {
    let styles_of = |names: &mut dyn Iterator<Item = String>| {
        names
            .map(|name| read_file(&content.folder.join(format!("styles/{name}.css"))))
            .collect::<Result<String, _>>()
    };
    if scene.stage == Stage::Diagram {
        let styles = styles_of(&mut ["site/tokens", "diagram"].map(str::to_owned).into_iter())?;
        return Ok(diagram_cover(Rc::new(scene.clone())).file(&scene.title, &styles));
    }
    let scene = Rc::new(scene.clone());
    let (picture, class) = slider_cover(Rc::clone(&scene))
        .map_or_else(|| (cover(&scene), "stage"), |picture| (picture, "servers"));
    let shapes = to_text(netsplit_scenes_page::shapes(&picture));
    // An image can't use its page's style sheets.
    let drawings = scene.below.styles.iter().map(|name| format!("drawings/{name}"));
    let mut sheets = ["site/tokens", &format!("scene/{class}")]
        .map(str::to_owned)
        .into_iter()
        .chain(drawings)
        .chain(["scene/cover".to_owned()]);
    let styles = styles_of(&mut sheets)?;
    let (width, height) = picture.size;
    Ok(format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"{class}\" viewBox=\"0 0 {width} {height}\"><style><![CDATA[{styles}]]></style>{shapes}</svg>\n"
    ))
}
