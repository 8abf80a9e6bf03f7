//! The native build of the lab prints the picture that an address opens with, as SVG elements without styles. The site's
//! generator calls it for each picture, so it doesn't have to link the lab.

mod land;

use std::process::ExitCode;

use netsplit_geometry::text_width;
use netsplit_lab::geometry::{Point, Rect, Size};
use netsplit_lab::map::picture::values::ClientValues;
use netsplit_lab::map::picture::{MapPicture, Portrait};
use netsplit_lab::run::values::Look;
use netsplit_lab::shell::still::Still;
use netsplit_scenes::faces::{self, Mood};

use crate::map::portrait::portrait;
use crate::share::picture::{map_shapes, write};
use crate::widgets::prelude::*;
use crate::widgets::shapes::text;
use crate::widgets::value_tile::{side_by_side, width};

const USAGE: &str = "expected ADDRESS WIDTH HEIGHT [--small [CLIENT…]]";
const TILE: f64 = 24.0;
const FONT: f64 = 16.0;

pub(crate) fn main() -> ExitCode {
    crate::shell::modules::provide_built_in();
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match draw(&arguments.iter().map(String::as_str).collect::<Vec<_>>()) {
        Ok(lines) => {
            println!("{}", lines.join("\n"));
            ExitCode::SUCCESS
        }
        Err(problem) => {
            eprintln!("{problem}");
            ExitCode::FAILURE
        }
    }
}

/// One line with the picture, and one with each client's row.
fn draw(arguments: &[&str]) -> Result<Vec<String>, String> {
    let [address, width, height, rest @ ..] = arguments else { return Err(USAGE.to_owned()) };
    let (width, height) = width.parse().ok().zip(height.parse().ok()).ok_or(USAGE)?;
    let (mut lab, size) = (Lab::paused_at(address), Size { width, height });
    let clients = match rest {
        [] => rest,
        ["--small", clients @ ..] => clients,
        _ => return Err(USAGE.to_owned()),
    };
    let picture = match lab.still(size, !rest.is_empty()) {
        Still::Map(picture) => map(&picture),
        Still::Ring(ring) => markup(&netsplit_shards_page::ring::view(&ring)),
        Still::Diagram(svg) => svg.replace('\n', " "),
    };
    let rows = clients.iter().map(|name| match lab.values_of_client(name) {
        Some(values) => Ok(markup(&row(&values))),
        None => Err(format!("clients: expected a client called “{name}”, and a view that watches a key")),
    });
    [Ok(picture)].into_iter().chain(rows).collect()
}

fn map(picture: &MapPicture) -> String {
    map_shapes(picture, &[], 0.0, &land::visible_part(picture))
}

fn markup(shapes: &Html) -> String {
    let mut out = String::new();
    write(shapes, &mut out);
    out
}

/// A client's last requests and its cache, centred on y = 0.
fn row(values: &ClientValues) -> Html {
    let cache =
        values.cache.iter().filter(|cache| !cache.tiles.is_empty()).map(|cache| ("cached", &cache.tiles));
    let face = Portrait { character: faces::character(&values.name, 0), mood: Mood::Calm };
    let mut x = 44.0 + text_width(&values.name, FONT).max(36.0);
    let mut parts = Vec::new();
    for (verb, tiles) in values.results.iter().map(|(verb, tiles)| (*verb, tiles)).chain(cache) {
        let area = Rect::new(x + text_width(verb, FONT) + 4.0, -TILE / 2.0, width(tiles, TILE), TILE);
        let remark = match tiles.first().map(|tile| tile.look) {
            Some(Look::Old) => "stale",
            Some(Look::Overwritten) => "lost",
            _ => "",
        };
        parts.push(html! { <>{ text("word", x, 5.0, verb) }{ side_by_side(tiles, area) }{ text(remark, area.right() + 5.0, 5.0, remark) }</> });
        x = area.right() + text_width(remark, FONT) + 14.0;
    }
    html! { <>{ portrait(face, Point::new(14.0, -1.0), 12.0) }{ text("who", 29.0, 5.0, &values.name) }
    if parts.is_empty() { { text("idle", x, 5.0, "no request yet") } } else { { for parts } }</> }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::examples;

    use super::*;

    #[test]
    fn a_small_picture_has_its_clients_in_rows_instead_of_on_the_map() {
        let small = draw(&["#/example/replaced-entry", "388", "304", "--small", "Ada"]).unwrap();
        assert!(
            small[0].contains(">London<")
                && small[0].contains("\"world\" d=\"M")
                && !small[0].contains(">Ada<")
        );
        assert!(small[1].contains(">Ada<") && small[1].contains(">wrote<"), "{}", small[1]);
        assert!(draw(&["#/example/replaced-entry", "819", "489"]).unwrap()[0].contains(">Ada<"));
        assert!(
            draw(&["#/example/replaced-entry", "388", "304", "--small", "Eve"])
                .unwrap_err()
                .contains("“Eve”")
        );
    }

    #[test]
    fn the_loading_lab_names_the_example_that_it_will_open() {
        let script = include_str!("../../../static/scripts/first-picture.js");
        assert!(script.contains(&format!("'{}'", examples::WELCOME)));
    }

    #[test]
    #[ignore = "slow"]
    fn every_examples_nodes_fit_into_a_small_picture_without_overlapping() {
        let size = Size { width: 388.0, height: 304.0 };
        for example in examples::ALL {
            let Still::Map(map) = Lab::paused_at(&format!("#/example/{}", example.id)).still(size, true)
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
