//! Evaluates the measures that conditions can use in a drawn scene. Shops and people have the names from the scene's
//! file:
//!
//! - `SHOP.shows.PERSON`: the shop's plan has a seat as theirs;
//! - `SHOP.keeps`, how many seats are at this shop, and `moved`, how many are elsewhere than when the beat began;
//! - `SHOP.counts`, how many guests stand on its slate;
//! - `PERSON.bought` (was told that the seat is theirs), `.late` (it was sold before), `.refused` (the shop would not sell), `.unsure`
//!   (nobody can know), `.served` (any of these);
//! - `PERSON.look_ms` and `.buy_ms`: how long a buyer waited to see the seat, and then to get it;
//! - of somebody who asks by themselves, `PERSON.asked` (how often a shop told them about a seat), `.wait_ms` (how long that took on average),
//!   `.misled` (how often they were told that a sold seat is free) and `.slip` (which answer no single shop could have given, as it called a
//!   seat free that an earlier one had called sold; 0: none);
//! - `SHOP.up`, `SHOP.paused`, `SHOP.down`; `cut`, some cable is; `agree`, all plans are the same; `disagreements`, on how many seats their copies differ;
//!   `seat.1.twice`, that seat was sold to two
//!   people; `lost`, how many messages were since the beat began.
//!
//! Each is 1 while it is true, and 0 while it is not. With `.at_ms` behind it, it is when that became true for the first time,
//! counted from the beat's beginning; what never became true is later than any time. `price` is what all machines cost.
//!
//! Of a crowd that asks by itself there are `crowd.waiting` (how many wait), `.served`, `.late` (who had to wait far longer than
//! others), `.line` (how many did on average), `.wait_ms`, `.longest_ms`, `.took_ms` (how long the beat has lasted), and `.together`
//! (how many are served at once). `NAME.up_share` is the share of the time in which a machine ran, or somebody was served; and
//! `NAME.nights` on how many nights it did not, or they were not, if the time is a month of 30.

use netsplit_scenario::claims::condition::Condition;
use netsplit_scenario::model::names::Names;
use netsplit_sim::frame::Status;
use netsplit_sim::ids::{ClientId, Endpoint, EndpointKind, NodeId};
use netsplit_sim::time::{Span, Time};

use crate::texts;
use crate::theatre::recording::{
    Reply, Shop, Snapshot, all_answers, bad_nights, first_regression, requests, share,
};

/// The suffix for the time at which a fact became true.
const WHEN: &str = ".at_ms";
/// The prefix for measures of the crowd.
pub(crate) const CROWD: &str = "crowd.";
/// The suffix for a fraction of the time.
const SHARE: &str = ".up_share";
/// The measure of how many seats have changed shops.
const MOVED: &str = "moved";
/// The measure of how many responses came after the timeout. The player knows it, because it takes a second run.
pub(crate) const FALSE_ALARMS: &str = "false_alarms";
/// The suffix for the number of nights with an outage.
const BAD_NIGHTS: &str = ".nights";

/// Something that can be true at a moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fact {
    /// A shop's plan shows a seat as this person's.
    Shows(NodeId, ClientId),
    Is(ClientId, Response),
    Runs(NodeId, Status),
    Keeps(NodeId),
    Counts(NodeId),
    Price,
    Lost,
    Agree,
    Disagreements,
    Cut,
    /// The shops have sold a seat to different people.
    Twice(u32),
}

/// A response that a person got.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Response {
    Bought,
    Late,
    Refused,
    Unsure,
    Served,
}

impl Fact {
    fn parse(name: &str, names: &Names) -> Option<Self> {
        let endpoint = |name: &str| names.find(name);
        Some(match name.split('.').collect::<Vec<_>>().as_slice() {
            ["lost"] => Self::Lost,
            ["agree"] => Self::Agree,
            ["disagreements"] => Self::Disagreements,
            ["cut"] => Self::Cut,
            ["price"] => Self::Price,
            ["seat", seat, "twice"] => Self::Twice(seat.parse::<u32>().ok()?.checked_sub(1)?),
            [shop, "shows", person] => Self::Shows(endpoint(shop)?.node()?, endpoint(person)?.client()?),
            [shop, "keeps"] => Self::Keeps(endpoint(shop)?.node()?),
            [shop, "counts"] => Self::Counts(endpoint(shop)?.node()?),
            [name, word] => match endpoint(name)?.kind() {
                EndpointKind::Node(shop) => Self::Runs(
                    shop,
                    match *word {
                        "up" => Status::Up,
                        "paused" => Status::Paused,
                        "down" => Status::Down,
                        _ => return None,
                    },
                ),
                EndpointKind::Client(person) => Self::Is(
                    person,
                    match *word {
                        "bought" => Response::Bought,
                        "late" => Response::Late,
                        "refused" => Response::Refused,
                        "unsure" => Response::Unsure,
                        "served" => Response::Served,
                        _ => return None,
                    },
                ),
            },
            _ => return None,
        })
    }

    /// 1 if it is true; of messages, seats, guests and coins, how many.
    fn at(self, snapshot: &Snapshot) -> f64 {
        let holds = match self {
            Self::Lost => return snapshot.lost_so_far as f64,
            Self::Disagreements => return snapshot.disputed_seats().len() as f64,
            Self::Keeps(shop) => {
                return snapshot.shops[shop.index()].keeps.iter().filter(|has| **has).count() as f64;
            }
            Self::Counts(shop) => return snapshot.shops[shop.index()].slate.len() as f64,
            Self::Price => return snapshot.shops.iter().map(|shop| shop.price).sum(),
            Self::Shows(shop, person) => snapshot.shops[shop.index()].seats.contains(&Some(person)),
            Self::Is(person, word) => {
                let told = snapshot.people[person.index()].told;
                match word {
                    Response::Bought => matches!(told, Reply::Yours(_)),
                    Response::Late => told == Reply::Sold,
                    Response::Refused => told == Reply::Closed,
                    Response::Unsure => matches!(told, Reply::Unsure(_)),
                    Response::Served => !matches!(told, Reply::Nothing | Reply::Waits | Reply::Asks),
                }
            }
            Self::Runs(shop, status) => snapshot.shops[shop.index()].status == status,
            Self::Cut => snapshot.cut.contains(&true),
            Self::Twice(seat) => {
                let sold = || snapshot.shops.iter().filter_map(|shop| *shop.seats.get(seat as usize)?);
                sold().any(|holder| sold().any(|other| other != holder))
            }
            Self::Agree => snapshot.shops.windows(2).all(|two| two[0].seats == two[1].seats),
        };
        f64::from(holds)
    }

    pub(crate) fn first(self, snapshots: &[Snapshot]) -> Option<Time> {
        snapshots.iter().find(|snapshot| self.at(snapshot) > 0.0).map(|snapshot| snapshot.at)
    }
}

/// The value of a name at the end of what was seen so far.
pub(crate) fn number(name: &str, names: &Names, snapshots: &[Snapshot]) -> Option<f64> {
    let last = snapshots.last()?;
    if let Some(word) = name.strip_prefix(CROWD) {
        return crowd(word, &snapshots[0], last);
    }
    if let Some(value) = answers(name, names, snapshots) {
        return Some(value);
    }
    if let Some(name) = name.strip_suffix(SHARE) {
        return Some(up_share(names.find(name)?, snapshots));
    }
    if let Some(name) = name.strip_suffix(BAD_NIGHTS) {
        let (endpoint, whole) = (names.find(name)?, last.at.since(snapshots[0].at).0 as f64);
        let bad = bad_nights(snapshots, whole, |snapshot| is_up(endpoint, snapshot));
        return Some(bad.iter().filter(|is_bad| **is_bad).count() as f64);
    }
    if name == MOVED {
        return Some(moved(&snapshots[0], last).len() as f64);
    }
    match name.strip_suffix(WHEN) {
        Some(name) => {
            let first = Fact::parse(name, names)?.first(snapshots);
            Some(first.map_or(f64::INFINITY, |first| first.since(snapshots[0].at).as_ms()))
        }
        None => Some(Fact::parse(name, names)?.at(last)),
    }
}

/// At the end of what was seen so far.
pub(crate) fn holds(condition: &Condition, names: &Names, snapshots: &[Snapshot]) -> bool {
    condition.holds(&|measure| number(&measure.name, names, snapshots)) == Some(true)
}

pub(crate) fn is_known(name: &str, names: &Names) -> bool {
    if let Some(word) = name.strip_prefix(CROWD) {
        return [
            "together",
            "waiting",
            "served",
            "late",
            "line",
            "busy_share",
            "wait_ms",
            "longest_ms",
            "took_ms",
        ]
        .contains(&word);
    }
    if answers(name, names, &[]).is_some() {
        return true;
    }
    let bare = name.strip_suffix(WHEN).unwrap_or(name);
    let shared = name.strip_suffix(SHARE).or_else(|| name.strip_suffix(BAD_NIGHTS));
    let shared = shared.and_then(|name| names.find(name));
    [MOVED, FALSE_ALARMS].contains(&name) || shared.is_some() || Fact::parse(bare, names).is_some()
}

/// Such as `2 s` or `2.5 s`.
pub(crate) fn in_seconds(span: Span) -> String {
    texts::seconds(format!("{:.1}", span.as_ms() / 1000.0).trim_end_matches(".0"))
}

/// The seats that have come to a shop which didn't have them before, with that shop.
fn moved(before: &Snapshot, after: &Snapshot) -> Vec<(usize, NodeId)> {
    let shops = (0..).map(NodeId).zip(before.shops.iter().zip(&after.shops));
    let came = |(shop, (old, new)): (NodeId, (&Shop, &Shop))| {
        let seats = old.keeps.iter().zip(&new.keeps).enumerate();
        seats.filter(|(_, (had, has))| **has && !**had).map(|(seat, _)| (seat, shop)).collect::<Vec<_>>()
    };
    shops.flat_map(came).collect()
}

/// A measure of the crowd between two snapshots.
fn crowd(word: &str, from: &Snapshot, to: &Snapshot) -> Option<f64> {
    let (before, after) = (from.crowd, to.crowd);
    let passed = to.at.since(from.at).as_ms().max(1.0);
    let waited = after.waited_ms - before.waited_ms;
    Some(match word {
        "together" => f64::from(after.together),
        "waiting" => f64::from(after.waiting),
        "served" => f64::from(after.served - before.served),
        "late" => f64::from(after.late - before.late),
        "line" => waited / passed,
        "busy_share" => (after.busy_ms - before.busy_ms) / passed / to.shops.len() as f64,
        "wait_ms" => waited / f64::from((after.served - before.served).max(1)),
        "longest_ms" => after.longest_ms,
        "took_ms" => passed,
        _ => return None,
    })
}

/// A measure of a person's responses and their latency; `None` if the name is not such a measure.
fn answers(name: &str, names: &Names, snapshots: &[Snapshot]) -> Option<f64> {
    let (who, word) = name.rsplit_once('.')?;
    let who = names.find(who)?.client()?;
    let told = all_answers(snapshots).filter(|(answer, _)| answer.who == who);
    let purchase = |number: usize| {
        let purchase = requests(snapshots, who).get(number).copied();
        purchase
            .and_then(|purchase| Some(purchase.came?.since(purchase.asked).as_ms()))
            .unwrap_or(f64::INFINITY)
    };
    Some(match word {
        "look_ms" => purchase(0),
        "buy_ms" => purchase(1),
        "asked" => told.filter(|(answer, _)| answer.shop.is_some()).count() as f64,
        "misled" => told.filter(|(answer, snapshot)| answer.misleads(snapshot)).count() as f64,
        "slip" => first_regression(snapshots, who).map_or(0.0, |number| number as f64 + 1.0),
        "wait_ms" => {
            let waits: Vec<f64> = told.map(|(answer, _)| answer.came.since(answer.asked).as_ms()).collect();
            waits.iter().sum::<f64>() / waits.len().max(1) as f64
        }
        _ => return None,
    })
}

/// The share of time in which a machine ran, or somebody was served.
fn up_share(endpoint: Endpoint, snapshots: &[Snapshot]) -> f64 {
    let whole = snapshots.last().map_or(0.0, |last| last.at.since(snapshots[0].at).0 as f64);
    share(snapshots, whole, |snapshot| is_up(endpoint, snapshot))
}

/// Whether a machine runs, or somebody is served.
fn is_up(endpoint: Endpoint, snapshot: &Snapshot) -> bool {
    match endpoint.kind() {
        EndpointKind::Node(shop) => snapshot.shops[shop.index()].status == Status::Up,
        EndpointKind::Client(person) => snapshot.people[person.index()].served == Some(true),
    }
}
