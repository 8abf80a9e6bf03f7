//! The headline and the meters of a change.

use netsplit_protocols::partitioning::About;
use netsplit_scenario::describe::{Names, units};
use netsplit_sim::ids::NodeId;

use super::{Alternative, Cause, Change, KeyMove, Moves, node_colour, texts};
use crate::headline::Headline;
use crate::names::Colour;

/// Such as “5 of 24 keys move to n5”. A join or a leave keeps its headline until the next change.
pub fn headline(moves: &Moves, names: &Names) -> Option<Headline> {
    let change = moves.change.as_ref()?;
    let gaining = moves.keys.iter().filter(|key| key.gains_replica).count();
    if change.cause == Cause::Other && (gaining == 0 || !change.is_recent) {
        return None;
    }
    let title = |count: usize, [many, one, past]: [&str; 3]| {
        let present = if count == 1 { one } else { many };
        texts::some_keys(count, moves.keys.len(), if change.is_done { past } else { present })
    };
    let only = |nodes: &[NodeId]| if let [node] = nodes { Some(names.node(*node)) } else { None };
    if let Some((other, _)) = change.alternative.filter(|_| counts_copies(moves, change)) {
        let is_copying = moves.keys.iter().any(|key| key.gains_replica && key.is_pending);
        let verb = if is_copying { texts::COPYING } else { texts::COPIED };
        let place = only(&change.receivers).map(texts::to).unwrap_or_default();
        let aside = match other {
            Alternative::Modulo => texts::modulo_would_copy(change.alternative_copies),
            Alternative::Ring => texts::ring_would_copy(change.alternative_copies),
        };
        let title = texts::copies(verb, gaining, moves.keys.len()) + &place;
        return Some(Headline { title, aside, ..Headline::default() });
    }
    if counts_copies(moves, change) {
        let place = only(&change.receivers).map(texts::on).unwrap_or_default();
        let verbs = [texts::GET_A_REPLICA, texts::GETS_A_REPLICA, texts::GOT_A_REPLICA];
        return Some(Headline { title: title(gaining, verbs) + &place, ..Headline::default() });
    }
    let place = only(&moves.nodes_of_moved(|key| key.to)).map(texts::to).unwrap_or_default();
    let aside = change.alternative.map(|(other, moved)| match other {
        Alternative::Modulo => texts::modulo_would_move(moved),
        Alternative::Ring => texts::ring_would_move(moved),
    });
    Some(Headline {
        title: title(change.moved, [texts::MOVE, texts::MOVES, texts::MOVED]) + &place,
        aside: aside.unwrap_or_default(),
        ..Headline::default()
    })
}

/// The ring and its nodes count a key on its first replica, and so do the headline and the meters. But if
/// that would leave out most of the keys that are copied, they count those instead.
fn counts_copies(moves: &Moves, change: &Change) -> bool {
    moves.keys.iter().filter(|key| key.gains_replica).count() > 2 * change.moved
}

/// The meters “Keys that move” and “Copied so far”.
#[derive(Clone, Debug, PartialEq)]
pub struct Meters {
    /// The colour of the node that gets all moving keys, if there is one.
    pub colour: Option<Colour>,
    pub is_one_run: bool,
    pub keys: usize,
    /// Such as “when 4 nodes become 5”.
    pub occasion: String,
    /// The run's scheme, and then the other one. Empty unless a node joined or left.
    pub schemes: Vec<Tally>,
    pub copied: usize,
    pub to_copy: usize,
    /// Which nodes serve the keys that are being copied.
    pub meanwhile: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Tally {
    pub scheme: String,
    pub moved: usize,
    pub keys: usize,
}

impl Meters {
    /// `None` unless a change is recent.
    pub fn of(moves: &Moves, names: &Names, scheme: &About) -> Option<Self> {
        let change = moves.change.as_ref().filter(|change| change.is_recent)?;
        let to_copy = moves.keys.iter().filter(|key| key.gains_replica).count();
        let copied = moves.keys.iter().filter(|key| key.gains_replica && !key.is_pending).count();
        let (mut schemes, keys) = (Vec::new(), moves.keys.len());
        if let Some((other, moved)) = change.alternative {
            let (own, moved) = if counts_copies(moves, change) {
                (to_copy, change.alternative_copies)
            } else {
                (change.moved, moved)
            };
            let name = |id: &str| match id {
                _ if id == Alternative::Modulo.id() => texts::MODULO.to_owned(),
                _ if id == Alternative::Ring.id() => texts::HASH_RING.to_owned(),
                _ => scheme.title.to_owned(),
            };
            schemes.push(Tally { scheme: name(scheme.id), moved: own, keys });
            schemes.push(Tally { scheme: name(other.id()), moved, keys });
        }
        (to_copy > 0 || !schemes.is_empty()).then(|| Self {
            colour: if let [node] = change.receivers[..] { Some(node_colour(node)) } else { None },
            is_one_run: true,
            keys,
            occasion: occasion(moves, change),
            schemes,
            copied,
            to_copy,
            meanwhile: meanwhile(moves, change, names, copied == to_copy),
        })
    }

    /// One row for each run of a comparison. `None` unless a node has joined or left in both.
    pub fn beside(self, other: Self) -> Option<Self> {
        let row = |letter: &str, run: &Self| {
            run.schemes.first().map(|own| Tally { scheme: texts::of_run(letter, &own.scheme), ..*own })
        };
        let schemes = vec![row("A", &self)?, row("B", &other)?];
        let occasion = if self.occasion == other.occasion { other.occasion } else { String::new() };
        Some(Self { is_one_run: false, schemes, occasion, to_copy: 0, ..self })
    }
}

fn occasion(moves: &Moves, change: &Change) -> String {
    let after = moves.members.len();
    let before = match change.cause {
        Cause::Join(_) => after - 1,
        Cause::Leave(_) => after + 1,
        Cause::Other => return String::new(),
    };
    let verb = if before == 1 { texts::BECOMES } else { texts::BECOME };
    let counted =
        if moves.is_replicated && !counts_copies(moves, change) { texts::FIRST_REPLICAS } else { "" };
    texts::when_nodes_become(units::count(before as u64, texts::NODE), verb, after) + counted
}

fn meanwhile(moves: &Moves, change: &Change, names: &Names, is_copied: bool) -> String {
    let copies =
        |is_first| moves.keys.iter().filter(|key| key.gains_replica && key.moves() == is_first).count();
    match (&moves.nodes_of_moved(|key| key.from)[..], &change.receivers[..]) {
        _ if copies(false) > 0 && !counts_copies(moves, change) => {
            texts::moved_and_others(copies(true), copies(false))
        }
        _ if moves.is_replicated => texts::NEW_REPLICAS.to_owned(),
        (_, [node]) if change.is_done => texts::now_serves(names.node(*node)),
        _ if change.is_done => texts::FINISHED.to_owned(),
        _ if is_copied => texts::HANDING_OVER.to_owned(),
        ([node], _) => texts::serves_meanwhile(names.node(*node)),
        ([one, other], _) => texts::serve_meanwhile(names.node(*one), names.node(*other)),
        _ => texts::OLD_NODES_SERVE.to_owned(),
    }
}

impl Moves {
    /// The distinct nodes at one end of the moved keys' routes, in ascending order.
    pub fn nodes_of_moved(&self, end: fn(&KeyMove) -> NodeId) -> Vec<NodeId> {
        let mut nodes = Vec::new();
        for node in self.keys.iter().filter(|key| key.moves()).map(end) {
            if let Err(place) = nodes.binary_search(&node) {
                nodes.insert(place, node);
            }
        }
        nodes
    }
}
