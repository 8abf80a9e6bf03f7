//! The legend of the tiles. It lists only the symbols that the tiles have, and explains them as far as there is room.

use netsplit_geometry::Rect;

use super::label::{Align, Label, text_width};
use super::{Role, Tile, texts};

pub const LINE_HEIGHT: f64 = 19.0;
const FONT: f64 = 14.0;
/// The width of a symbol with the gap after it, and the gap between two entries.
const SYMBOL: f64 = 21.0;
const GAP: f64 = 14.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Symbol {
    Filled,
    Outlined,
    Dashed,
    Load,
    Controller,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    pub symbol: Option<(Symbol, Rect)>,
    pub label: Label,
}

/// A symbol and its wordings, from the longest to the shortest.
type Meaning = (Option<Symbol>, [&'static str; 3]);

/// `hides_links` adds a hint on how to see the links.
pub fn legend(tiles: &[&Tile], hides_links: bool, room: Rect) -> Vec<Entry> {
    let chips = || tiles.iter().flat_map(|tile| &tile.chips).map(|chip| &chip.replica);
    let has = |role: Role| chips().any(|replica| replica.role == role);
    let has_leaders = has(Role::Leader) || has(Role::Follower);
    let briefly = |long, short| [long, short, short];
    let all: [(bool, Meaning); 8] = [
        (has_leaders, (Some(Symbol::Filled), [texts::LEADER_IN_FULL, texts::LEADER_BRIEFLY, texts::LEADER])),
        (has_leaders, (Some(Symbol::Outlined), briefly(texts::FOLLOWER_IN_FULL, texts::FOLLOWER))),
        (
            !has_leaders && has(Role::Peer),
            (Some(Symbol::Outlined), briefly(texts::REPLICA_IN_FULL, texts::REPLICA)),
        ),
        (
            !has_leaders && has(Role::OnlyCopy),
            (Some(Symbol::Filled), briefly(texts::ONLY_COPY_IN_FULL, texts::ONLY_COPY)),
        ),
        (
            tiles.iter().any(|tile| tile.controller.is_some()),
            (Some(Symbol::Controller), briefly(texts::CONTROLLER_IN_FULL, texts::CONTROLLER)),
        ),
        (tiles.iter().any(|tile| tile.load_bar.is_some()), (Some(Symbol::Load), [texts::LOAD; 3])),
        (chips().any(|replica| !replica.can_serve), (Some(Symbol::Dashed), [texts::CANNOT_SERVE; 3])),
        (hides_links, (None, [texts::LINKS_HINT; 3])),
    ];
    let meanings: Vec<Meaning> =
        all.into_iter().filter(|(applies, _)| *applies).map(|(_, one)| one).collect();
    let complete =
        |wording| Some(flow(&meanings, wording, room)).filter(|fitting| fitting.len() == meanings.len());
    complete(0).or_else(|| complete(1)).unwrap_or_else(|| flow(&meanings, 2, room))
}

/// The entries that fit, line by line. They sit at the bottom of `room`.
fn flow(meanings: &[Meaning], wording: usize, room: Rect) -> Vec<Entry> {
    let (mut entries, mut x, mut y) = (Vec::new(), room.x, room.y);
    for (symbol, wordings) in meanings {
        let indent = if symbol.is_some() { SYMBOL } else { 0.0 };
        let width = text_width(wordings[wording], FONT);
        if x + indent + width > room.right() {
            (x, y) = (room.x, y + LINE_HEIGHT);
        }
        if indent + width > room.width || y + LINE_HEIGHT > room.bottom() {
            break;
        }
        let text = Rect::new(x + indent, y, width, LINE_HEIGHT);
        entries.push(Entry {
            symbol: symbol.map(|symbol| (symbol, Rect::new(x, y + 2.0, 15.0, 15.0))),
            label: Label::new("", wordings[wording], FONT, Align::Left, text),
        });
        x = text.right() + GAP;
    }
    let lower =
        entries.last().map_or(0.0, |last| room.bottom() - last.label.area.centre().y - LINE_HEIGHT / 2.0);
    for entry in &mut entries {
        entry.label.area.y += lower;
        entry.symbol.iter_mut().for_each(|(_, area)| area.y += lower);
    }
    entries
}
