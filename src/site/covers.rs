//! Writes each scene's first picture and each level's starting cluster as an SVG file, so that a list of them needs no program.

use std::rc::Rc;

use netsplit_content::Scene;
use netsplit_content::catalogue::cover::{cover, diagram_cover, quiz_cover, slider_cover};
use netsplit_content::catalogue::sites;
use netsplit_content::cluster::Guide;
use netsplit_content::scene::Stage;
use netsplit_content::terms::slug;
use netsplit_scenario::model::Scenario;
use yew::Html;

use crate::content::{Content, read_file};
use crate::document::to_text;

/// The name of the cover that all quizzes share.
pub(crate) const QUIZ: &str = "quiz";

pub(crate) fn path(scene: &str) -> String {
    format!("covers/{}.svg", slug(scene))
}

pub(crate) fn draw(content: &Content, scene: &Scene) -> Result<String, String> {
    let runs = (scene.stage == Stage::Cluster).then(|| Guide::default().runs(scene).ok()).flatten();
    if let Some(cluster) = runs.iter().flatten().find(|run| !run.sites.is_empty()) {
        return draw_cluster(content, cluster, false);
    }
    styled_svg(content, scene).map(|svg| flatten(content, &svg))
}

pub(crate) fn draw_cluster(content: &Content, cluster: &Scenario, is_outage: bool) -> Result<String, String> {
    let backdrop = if is_outage { "backdrop outage" } else { "backdrop" };
    let picture = sites::draw(cluster);
    let svg = wrap(content, netsplit_scenes_page::shapes(&picture), picture.size, "stage", backdrop, &[])?;
    Ok(flatten(content, &svg))
}

pub(crate) fn draw_quiz(content: &Content) -> Result<String, String> {
    let picture = quiz_cover();
    let svg = wrap(content, netsplit_scenes_page::shapes(&picture), picture.size, "stage", "backdrop", &[])?;
    Ok(flatten(content, &svg))
}

fn flatten(content: &Content, svg: &str) -> String {
    content.cache.get_or_compute(&format!("flatten {svg}"), || netsplit_svg::flatten_with_themes(svg))
}

fn styled_svg(content: &Content, scene: &Scene) -> Result<String, String> {
    if scene.stage == Stage::Diagram {
        let styles = read_styles(content, ["site/tokens", "diagram"].map(str::to_owned))?;
        let draw = || diagram_cover(Rc::new(scene.clone())).file(&scene.title, &styles);
        return Ok(content.picture(scene, &format!("cover {styles}"), draw));
    }
    let scene = Rc::new(scene.clone());
    let (picture, class) = slider_cover(Rc::clone(&scene))
        .map_or_else(|| (cover(&scene), "stage"), |picture| (picture, "servers"));
    wrap(content, netsplit_scenes_page::shapes(&picture), picture.size, class, "backdrop", scene.below.styles)
}

/// An image can't use its page's style sheets, so it includes those of its class and its drawings. It paints its own background
/// too, because in Safari it doesn't follow its page's theme, so its ink could vanish on the page's background.
fn wrap(
    content: &Content,
    shapes: Html,
    (width, height): (f64, f64),
    class: &str,
    backdrop: &str,
    drawings: &[&str],
) -> Result<String, String> {
    let sheets = ["site/tokens", "scene/figures"]
        .into_iter()
        .chain((class == "servers").then_some("scene/servers"))
        .chain(["scene/stage"])
        .map(str::to_owned)
        .chain(drawings.iter().map(|name| format!("drawings/{name}")))
        .chain(["scene/cover".to_owned()]);
    let (styles, shapes) = (read_styles(content, sheets)?, to_text(shapes));
    Ok(format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"{class}\" viewBox=\"0 0 {width} {height}\"><style><![CDATA[{styles}]]></style><rect class=\"{backdrop}\" width=\"{width}\" height=\"{height}\"/>{shapes}</svg>\n"
    ))
}

fn read_styles(content: &Content, names: impl IntoIterator<Item = String>) -> Result<String, String> {
    names.into_iter().map(|name| read_file(&content.folder.join(format!("styles/{name}.css")))).collect()
}
