//! The background: the map of the world, the sides of a partition, and the cards of the sites.

use netsplit_lab::map::layout::cards::{SIGN, SiteCard};
use netsplit_lab::map::layout::tiles::COUNT_LINE;
use netsplit_lab::map::picture::{Ghost, MapPicture};
use netsplit_lab::state::geometry::{Point, Rect};

use crate::state::browser::platform::{element_id, file_address};
use crate::state::widgets::prelude::*;
use crate::state::widgets::shapes::{circle, line, path, px, rect, text};

/// Sides share these tints, because a rift separates them anyway.
const TINTS: [&str; 3] = ["land side-0", "land side-1", "land side-2"];
const CORNER: f64 = 7.0;

pub(crate) fn ground(picture: &MapPicture) -> Html {
    // One path per tint, or seams would show between the pieces.
    let land = |(tint, class): (usize, &'static str)| {
        let mut d = String::new();
        for (_, corners) in
            picture.lands.pieces.iter().filter(|(side, _)| usize::from(*side) % TINTS.len() == tint)
        {
            for (place, corner) in corners.iter().enumerate() {
                d += &format!("{}{} {}", if place == 0 { 'M' } else { 'L' }, px(corner.x), px(corner.y));
            }
        }
        (!d.is_empty()).then(|| path(class, d))
    };
    html! {
        <>
            <g>{ for TINTS.into_iter().enumerate().filter_map(land) }</g>
            if let Some(([across, down, corner], width)) = picture.map {
                <image href={file_address("static/land.svg")} width={px(width)} height={px(width)}
                    transform={format!("matrix({:.6} {:.6} {:.6} {:.6} {:.1} {:.1})", across.x, across.y, down.x, down.y, corner.x, corner.y)} />
            }
            <g>{ for picture.lands.borders.iter().map(|[from, to]| line("rift", *from, *to)) }</g>
        </>
    }
}

/// A white card with a dark header.
pub(crate) fn card(area: Rect, title: &str) -> Html {
    let (centre, top) = (area.centre(), area.y);
    let header = format!(
        "M{} {}v-{side}q0-{CORNER} {CORNER}-{CORNER}h{}q{CORNER} 0 {CORNER} {CORNER}v{side}z",
        px(area.x),
        px(top + SIGN),
        px(area.width - 2.0 * CORNER),
        side = SIGN - CORNER,
    );
    html! { <>{ rect("floor", area, CORNER) }{ path("board", header) }{ text("title", centre.x, top + 17.0, title) }</> }
}

/// The true position of a site whose card had to move aside.
pub(crate) fn pin(site: &SiteCard) -> Option<Html> {
    let at = site.pin?;
    Some(html! { <>{ line("tether", site.ground.centre(), at) }{ pin_head(at) }</> })
}

pub(crate) fn pin_head(at: Point) -> Html {
    circle("site-pin", at, 4.5)
}

/// A site card, drawn below its nodes. Its whole area receives pointer events.
pub(crate) fn site_card(site: &SiteCard, prefix: &str) -> Html {
    let (centre, half_width) = (site.ground.centre(), site.ground.half_width());
    let header = Point::new(centre.x, site.ground.y + SIGN / 2.0);
    let id = prefix.to_owned() + &element_id(Target::Site(site.site));
    html! {
        <g key={id.clone()} class="plate">
            <g {id} data-site={site.name.clone()} role="button" tabindex="-1" aria-haspopup="dialog">
                { rect("reach", Rect::around(header, half_width, SIGN), 0.0) }
                { card(site.ground, &site.title) }
                { text("count", centre.x, header.y + SIGN / 2.0 + COUNT_LINE - 3.0, &site.count) }
            </g>
        </g>
    }
}

pub(crate) fn ghost(Ghost { from, to, label, label_at }: &Ghost) -> Html {
    html! {
        <g class="old-place" aria-hidden="true">
            { line("tether", *from, *to) }{ circle("", *from, 17.0) }{ text("", label_at.x, label_at.y, label) }
        </g>
    }
}
