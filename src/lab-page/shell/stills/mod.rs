//! The native build of the lab prints the picture that an address opens with, as SVG elements without styles. The site's
//! generator calls it for each picture, so it doesn't have to link the lab.

mod client;
mod land;
mod placement;

use std::process::ExitCode;

use netsplit_lab::map::picture::MapPicture;
use netsplit_lab::map::picture::still::StillClient;
use netsplit_lab::shell::still::{Layout, Still};
use netsplit_lab::state::geometry::{Point, Rect, Size};
use netsplit_lab::teach::share::pictures::map_top;

use self::client::Label;
use crate::state::widgets::prelude::*;
use crate::state::widgets::shapes::{rect, text};
use crate::teach::share::picture::{map_shapes, write};

const USAGE: &str = "expected ADDRESS WIDTH HEIGHT [--small|--to-scale [--clients CLIENT…]]";
/// The strip along the bottom that the cards leave to the clients. The site's generator adds it to a picture's height.
const CLIENTS_HEIGHT: f64 = 60.0;
/// In a picture with clients, the cards need no more than this. Any further height is a second strip, along the top.
const CARDS_HEIGHT: f64 = 304.0;
/// How many clients are drawn, unless they are named.
const MOST_CLIENTS: usize = 3;

pub(crate) fn main() -> ExitCode {
    crate::shell::modules::provide_built_in();
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match draw(&arguments.iter().map(String::as_str).collect::<Vec<_>>()) {
        Ok(shapes) => {
            println!("{shapes}");
            ExitCode::SUCCESS
        }
        Err(problem) => {
            eprintln!("{problem}");
            ExitCode::FAILURE
        }
    }
}

fn draw(arguments: &[&str]) -> Result<String, String> {
    let [address, width, height, options @ ..] = arguments else { return Err(USAGE.to_owned()) };
    let (width, height) = width.parse().ok().zip(height.parse().ok()).ok_or(USAGE)?;
    let (layout, rest) = match options {
        [] => (Layout::Full, options),
        ["--small", rest @ ..] => (Layout::Small, rest),
        ["--to-scale", rest @ ..] => (Layout::ToScale, rest),
        _ => return Err(USAGE.to_owned()),
    };
    let names = match rest {
        [] => None,
        ["--clients", names @ ..] => Some(names),
        _ => return Err(USAGE.to_owned()),
    };
    let (mut lab, size) = (Lab::paused_at(address), Size { width, height });
    Ok(match lab.still(size, layout) {
        Still::Ring(ring) => markup(&netsplit_shards_page::ring::view(&ring)),
        Still::Diagram(svg) => svg,
        Still::Map(picture) if layout == Layout::Full || chosen(&lab, &picture, names)?.is_empty() => {
            map_shapes(&picture, &[], 0.0, &land::visible_part(&picture, [0.0, picture.size.height]))
                + &markup(&in_sync_set(&lab, layout))
        }
        Still::Map(picture) => {
            let is_spread = layout == Layout::Small && !picture.is_tiled;
            let top = if is_spread { (height - CARDS_HEIGHT - CLIENTS_HEIGHT).max(0.0) } else { 0.0 };
            let inner = Size { width, height: height - top - CLIENTS_HEIGHT };
            let Still::Map(picture) = lab.still(inner, layout) else {
                unreachable!("its size doesn’t change the view")
            };
            let (clients, taken) = (chosen(&lab, &picture, names)?, lab.taken_areas(&picture));
            let shapes = with_clients(*picture, &clients, taken, top);
            format!("<g transform=\"translate(0 {top})\">{shapes}{}</g>", markup(&in_sync_set(&lab, layout)))
        }
    })
}

/// The lab has only a line of text for the set, which a small picture makes too small.
fn in_sync_set(lab: &Lab, layout: Layout) -> Html {
    let member = |card: Rect| {
        let tag = Rect::around(Point::new(card.centre().x, card.bottom() - 11.0), card.half_width(), 11.0);
        html! { <g class="in-sync">{ rect("frame", card, 7.0) }{ rect("tag", tag, 7.0) }{ text("word", tag.centre().x, tag.bottom() - 6.0, "in sync") }</g> }
    };
    lab.in_sync_cards().into_iter().filter(|_| layout == Layout::Small).map(member).collect()
}

fn chosen(lab: &Lab, picture: &MapPicture, names: Option<&[&str]>) -> Result<Vec<StillClient>, String> {
    let mut all = lab.still_clients();
    let Some(names) = names else {
        // The tiles show the load themselves.
        all.retain(|_| !picture.is_tiled);
        // The others have no part in the story of the watched key.
        if all.iter().any(StillClient::has_used_key) {
            all.retain(StillClient::has_used_key);
        }
        return Ok(all.into_iter().take(MOST_CLIENTS).collect());
    };
    let take = |name: &&str| match all.iter().position(|client| client.mark.endpoint.name == *name) {
        Some(index) => Ok(all.swap_remove(index)),
        None => Err(format!("clients: expected the name of a client, once; found “{name}”")),
    };
    names.iter().map(take).collect()
}

/// The background continues for `top` above the map, and below it.
fn with_clients(mut picture: MapPicture, clients: &[StillClient], taken: Vec<Rect>, top: f64) -> String {
    let Size { width, height } = picture.size;
    let bounds = Rect::new(0.0, -top, width, top + height + CLIENTS_HEIGHT);
    let regions = &mut picture.lands;
    for corner in
        regions.pieces.iter_mut().flat_map(|(_, corners)| corners).chain(regions.borders.iter_mut().flatten())
    {
        if corner.y < 0.5 {
            corner.y = bounds.y;
        } else if corner.y > height - 0.5 {
            corner.y = bounds.bottom();
        }
    }
    let labels: Vec<Label<'_>> = clients.iter().map(Label::of).collect();
    let areas = placement::place(&labels, &picture, taken, bounds);
    let all = |draw: fn(&Label<'_>, Rect) -> Html| {
        markup(&labels.iter().zip(&areas).map(|(label, area)| draw(label, *area)).collect())
    };
    // The links are below the cards.
    let below =
        land::visible_part(&picture, [bounds.y, bounds.bottom()]) + &all(|label, area| label.link(area));
    format!(
        "{}<g transform=\"translate(0 {:.0})\">{}</g>",
        map_shapes(&picture, &[], 0.0, &below),
        map_top(&picture),
        all(|label, area| label.view(area))
    )
}

fn markup(shapes: &Html) -> String {
    let mut out = String::new();
    write(shapes, &mut out);
    out
}

#[cfg(test)]
mod tests {
    use netsplit_lab::state::examples;

    use super::*;

    #[test]
    fn a_small_picture_has_the_named_clients_on_its_map() {
        let small = |names: &[&str]| {
            draw(&[&["#/example/replaced-entry", "388", "364", "--small", "--clients"], names].concat())
        };
        let with_ada = small(&["Ada"]).unwrap();
        for part in [">London<", "\"world\" d=\"M", ">Ada<", ">wrote<", "\"portrait ada", "\"uses\""] {
            assert!(with_ada.contains(part), "{part}");
        }
        assert!(!with_ada.contains(">Bo<") && !small(&[]).unwrap().contains(">Ada<"));
        assert!(small(&["Eve"]).unwrap_err().contains("“Eve”"));
        assert!(draw(&["#/example/replaced-entry", "819", "489"]).unwrap().contains(">Ada<"));
    }

    #[test]
    #[ignore = "slow"]
    fn every_examples_clients_fit_beside_its_cards() {
        let (size, bounds) =
            (Size { width: 388.0, height: CARDS_HEIGHT }, Rect::new(0.0, -60.0, 388.0, 424.0));
        for example in examples::ALL {
            let mut lab = Lab::paused_at(&format!("#/example/{}", example.id));
            let Still::Map(map) = lab.still(size, Layout::Small) else { continue };
            let (clients, mut taken) = (chosen(&lab, &map, None).unwrap(), lab.taken_areas(&map));
            let labels: Vec<Label<'_>> = clients.iter().map(Label::of).collect();
            for area in placement::place(&labels, &map, taken.clone(), bounds) {
                assert!(
                    bounds.contains_rect(area) && !taken.iter().any(|other| other.overlaps(area)),
                    "{}",
                    example.id
                );
                taken.push(area);
            }
        }
    }

    #[test]
    fn the_loading_lab_names_the_example_that_it_will_open() {
        let script = include_str!("../../../../static/scripts/first-picture.js");
        assert!(script.contains(&format!("'{}'", examples::WELCOME)));
    }

    #[test]
    #[ignore = "slow"]
    fn every_examples_nodes_fit_into_a_small_picture_without_overlapping() {
        let size = Size { width: 388.0, height: 304.0 };
        for example in examples::ALL {
            let Still::Map(map) =
                Lab::paused_at(&format!("#/example/{}", example.id)).still(size, Layout::Small)
            else {
                continue;
            };
            let areas: Vec<Rect> = map.nodes.iter().map(|node| node.cell.around(node.endpoint.at)).collect();
            for (index, area) in areas.iter().enumerate() {
                assert!(
                    area.inside(size) && areas[..index].iter().all(|other| other.overlap(area) < 1.0),
                    "{}",
                    example.id
                );
            }
        }
    }
}
