//! The ground of the stage: the map of the world, the land of each side of a cut, and the plates of the sites.

use netsplit_lab::geometry::Rect;
use netsplit_lab::plates::{Plate, SIGN};
use netsplit_lab::stage::Stage;

use crate::platform::{element_id, file_address};
use crate::prelude::*;
use crate::stage::px;

pub(crate) fn ground(stage: &Stage) -> Html {
    // One path for each side, or seams would show between its pieces.
    let land = |side: u8| {
        let mut d = String::new();
        for (_, corners) in stage.lands.iter().filter(|(of, _)| *of == side) {
            for (place, corner) in corners.iter().enumerate() {
                d += &format!("{}{} {}", if place == 0 { 'M' } else { 'L' }, px(corner.x), px(corner.y));
            }
        }
        html! { <path class={format!("land version-{side}")} {d} /> }
    };
    let sides = stage.lands.iter().map(|(side, _)| side + 1).max().unwrap_or(0);
    html! {
        <>
            if let Some((corner, width)) = stage.map {
                <image href={file_address("static/land.svg")} x={px(corner.x)} y={px(corner.y)} width={px(width)} height={px(width)} />
            }
            { for (0..sides).map(land) }
        </>
    }
}

/// Below its machines. All of it takes the pointer.
pub(crate) fn plate(plate: &Plate, prefix: &str) -> Html {
    let Rect { centre, half_width, half_height } = plate.ground;
    let (x, y, width) = (px(centre.x - half_width), centre.y - half_height, px(2.0 * half_width));
    let id = prefix.to_owned() + &element_id(Target::Site(plate.site));
    html! {
        <g key={id.clone()} class={classes!("plate", plate.side.map(|side| format!("apart version-{side}")))}>
            if let Some(pin) = plate.pin {
                <path d={format!("M{} {}L{} {}", px(centre.x), px(centre.y), px(pin.x), px(pin.y))} />
                <circle cx={px(pin.x)} cy={px(pin.y)} r="3.5" />
            }
            <g {id} data-site={plate.name.clone()} role="button" tabindex="-1" aria-haspopup="dialog">
                <rect class="reach" x={x.clone()} y={px(y - SIGN / 2.0)} width={width.clone()} height={px(2.0 * SIGN)} />
                <rect class="floor" x={x.clone()} y={px(y)} width={width.clone()} height={px(2.0 * half_height)} rx="6" />
                <rect class="board" {x} y={px(y)} {width} height={px(SIGN)} rx="6" />
                <text x={px(centre.x)} y={px(y + 17.0)}>{ plate.name.clone() }</text>
            </g>
        </g>
    }
}
