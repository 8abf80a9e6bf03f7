//! Tests of watching a key. This file has the shared helpers.

mod clusters;
mod gestures;
mod recovery;
mod stories;

use netsplit_sim::history::CallKind;
use netsplit_sim::ids::ClientId;

use crate::shell::tests::driver::Driver;
use crate::shell::tests::{BASE, settle};
use crate::state::examples::place_of;
use crate::state::geometry::Size;
use crate::state::page::emphasis::plain;
use crate::state::run::values::ValueTile;
use crate::{Lab, Preferences, Side};

const ADA: ClientId = ClientId(0);
const BO: ClientId = ClientId(1);
const CHIE: ClientId = ClientId(2);

fn open(hash: &str) -> Lab {
    let mut lab = Lab::new(BASE, hash, &Preferences::default());
    lab.resize(Size { width: 820.0, height: 440.0 });
    settle(&mut lab);
    lab
}

fn example(id: &str) -> Lab {
    let mut lab = open("#/lab");
    lab.open_example(place_of(id));
    settle(&mut lab);
    lab
}

/// Plays until the run pauses or slow motion ends. Returns the number of frames.
fn play(lab: &mut Lab) -> usize {
    let is_over = |_: &usize| {
        lab.tick(100.0, &mut || true);
        !lab.clock().rebuilding && (!lab.clock().playing || lab.watch().pace.is_none())
    };
    (1..1_000).find(is_over).expect("the request ends")
}

/// Clicks one of a client's buttons, without playing.
fn click(lab: &mut Lab, client: ClientId, is_read: bool) {
    let buttons = lab.map(Side::A).client_values(client).expect("a key is watched").buttons;
    let (_, call) =
        buttons.into_iter().find(|(_, call)| (call.kind() == CallKind::Read) == is_read).expect("the button");
    lab.apply(|lab| lab.send_watched(client, call));
}

fn write(lab: &mut Lab, client: ClientId) -> usize {
    click(lab, client, false);
    play(lab)
}

fn read(lab: &mut Lab, client: ClientId) {
    click(lab, client, true);
    play(lab);
}

fn describe<'a>(tiles: impl IntoIterator<Item = &'a ValueTile>) -> String {
    tiles.into_iter().map(|tile| format!("{} {}", tile.look.id(), tile.text)).collect::<Vec<_>>().join(", ")
}

fn replicas(lab: &Lab) -> Vec<String> {
    lab.picture(Side::A)
        .nodes
        .iter()
        .flat_map(|node| &node.shown)
        .map(|shown| describe(&shown.tiles))
        .collect()
}

fn got(lab: &Lab, client: ClientId) -> String {
    lab.map(Side::A).client_values(client).expect("a key is watched").summary()
}

fn caption(lab: &mut Lab) -> String {
    plain(&lab.status(Side::A).expect("results are shown").text)
}
