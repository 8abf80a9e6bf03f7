//! The customers who are still served during a network partition. The simulator plays each customer's request.

use netsplit_sim::action::Action;
use netsplit_sim::history::Call;

use super::{Cases, first_accepted};
use crate::draws::Draws;
use crate::figure::{Figure, Map, Shape};
use crate::question::{Choice, Form, Question, Run};
use crate::script::{KEY, Script, client, node, record};
use crate::texts;

const SHOPS: [&str; 5] = ["Cairo", "Tokyo", "Lima", "Rome", "London"];
const CUSTOMERS: [&str; 5] = ["Ada", "Bo", "Chie", "Dev", "Eli"];
/// The shop that the others check with, unless they need a majority.
const HUB: usize = 4;
const MAJORITY: usize = 3;
const REQUEST_MS: u64 = 20;

struct Cable {
    ends: [usize; 2],
    is_cut: bool,
}

struct Case {
    /// Without a hub, the shops form a chain.
    has_hub: bool,
    cables: Vec<Cable>,
    /// By shop that has a customer: whether it chooses availability.
    stays_available: Vec<bool>,
}

pub(super) fn around_hub(draws: &mut Draws, cases: Cases) -> Question {
    generate(draws, cases, true)
}

pub(super) fn with_majority(draws: &mut Draws, cases: Cases) -> Question {
    generate(draws, cases, false)
}

fn generate(draws: &mut Draws, cases: Cases, has_hub: bool) -> Question {
    let customers = SHOPS.len() - usize::from(has_hub);
    let case = first_accepted(|| {
        let cable =
            |shop| Cable { ends: [shop, if has_hub { HUB } else { shop + 1 }], is_cut: draws.one_in(2) };
        let cables = (0..HUB).map(cable).collect();
        let stays_available = (0..customers).map(|_| draws.one_in(3)).collect();
        Some(Case { has_hub, cables, stays_available }).filter(|case| case.is_worth_asking(cases))
    });
    let (choices, runs) = (0..customers).map(|shop| case.request(shop)).unzip();
    Question {
        given: if has_hub { texts::HUB_GIVEN } else { texts::MAJORITY_GIVEN }.to_owned(),
        ask: texts::PARTITION_ASK.to_owned(),
        figure: Figure::Map(case.map()),
        form: Form::Many(choices),
        explanation: texts::PARTITION_EXPLAINED.to_owned(),
        runs,
    }
}

impl Case {
    fn quorum(&self) -> usize {
        if self.has_hub { 2 } else { MAJORITY }
    }

    /// The shops that a shop can check with, including itself.
    fn reached(&self, shop: usize) -> Vec<usize> {
        let is_reached = |&other: &usize| {
            if self.has_hub {
                other == shop || other == HUB && !self.cables[shop].is_cut
            } else {
                self.cables[shop.min(other)..shop.max(other)].iter().all(|cable| !cable.is_cut)
            }
        };
        (0..SHOPS.len()).filter(is_reached).collect()
    }

    fn is_cut_off(&self, shop: usize) -> bool {
        self.reached(shop).len() < self.quorum()
    }

    /// The shops' choices alone don't give the answer. Around a hub or in a diagnostic case, the cables alone don't either.
    fn is_worth_asking(&self, cases: Cases) -> bool {
        let occurs = |is_cut_off, stays_available| {
            let mut shops = self.stays_available.iter().enumerate();
            shops.any(|(shop, own)| *own == stays_available && self.is_cut_off(shop) == is_cut_off)
        };
        occurs(true, false)
            && occurs(false, false)
            && (occurs(true, true) || !self.has_hub && cases == Cases::All)
    }

    fn request(&self, shop: usize) -> (Choice, Run) {
        let (name, reached) = (SHOPS[shop], self.reached(shop));
        // Around a hub, a request involves only two shops.
        let (names, home) = if self.has_hub { (vec![name, SHOPS[HUB]], 0) } else { (SHOPS.to_vec(), shop) };
        let nodes = names.len();
        let mut script = Script::new("quorum", names);
        script.set_count("r", self.quorum());
        script.set_time("timeout", 40);
        script.set_choice("short", if self.stays_available[shop] { "accept" } else { "refuse" });
        if !self.has_hub {
            let mut sides: Vec<Vec<_>> =
                (0..nodes).map(|shop| self.reached(shop).into_iter().map(node).collect()).collect();
            sides.dedup();
            script.act(1, Action::Partition(sides));
        } else if self.cables[shop].is_cut {
            script.connect_only(1, &[home]);
        }
        script.add_client(CUSTOMERS[shop], home);
        script.call(REQUEST_MS, 0, Call::Read { key: KEY });
        let session = script.play(REQUEST_MS + 75);
        let is_right = session.cluster().history().operations[0].outcome.is_success();

        let reach = match (self.has_hub, self.is_cut_off(shop)) {
            (true, true) => texts::misses_hub(name),
            (true, false) => texts::reaches_hub(name),
            (false, true) => texts::misses_majority(name, reached.len()),
            (false, false) => texts::reaches_majority(name, reached.len()),
        };
        let reason = match (is_right, self.is_cut_off(shop)) {
            (true, false) => texts::serves_as_usual(reach),
            (true, true) => texts::serves_anyway(reach),
            (false, _) => texts::refuses(reach),
        };
        // The customer's side comes first, so that the request isn't drawn across the partition.
        let first = if self.has_hub { home } else { reached[0] };
        let shops = (first..nodes).chain(0..first).map(node);
        let run = Run::new(texts::request_of(CUSTOMERS[shop]), move || {
            let mut diagram = record(&session, REQUEST_MS - 5, [client(0)].into_iter().chain(shops));
            diagram.view.words =
                texts::NO_VALUE.map(|word| (word.to_owned(), texts::FREE.to_owned())).to_vec();
            diagram
        });
        (
            Choice { label: CUSTOMERS[shop].to_owned(), is_right, reason, run: Some(shop) },
            run.with_note(texts::DIAGRAM_LEGEND),
        )
    }

    /// Each shop has its choice in its window, and its customer beside it. A chain zigzags, so that it fits a laptop's screen.
    fn map(&self) -> Map {
        let spacing = if self.has_hub { 64.0 } else { 46.0 };
        let (mut map, mut places) = (Map::with_height(254.0), Vec::new());
        for (shop, stays_available) in self.stays_available.iter().enumerate() {
            let (x, side) = if self.has_hub || shop % 2 == 1 { (248.0, 1.0) } else { (92.0, -1.0) };
            let y = 26.0 + spacing * shop as f64;
            let choice =
                if *stays_available { texts::AVAILABILITY_CHOSEN } else { texts::CONSISTENCY_CHOSEN };
            places.push(map.add(x, y, SHOPS[shop], Shape::Shop));
            map.add(x, y + 12.0, choice, Shape::Sign);
            let customer = map.add(x + side * 73.0, y, CUSTOMERS[shop], Shape::Client);
            map.lines += &Map::line(places[shop], customer);
            map.description += &texts::shop_described(CUSTOMERS[shop], SHOPS[shop], choice);
        }
        if self.has_hub {
            // The cables end at the shops' left edges, so that none crosses another shop.
            places.iter_mut().for_each(|place| place.x -= 42.0);
            places.push(map.add(46.0, 26.0 + spacing * 1.5, SHOPS[HUB], Shape::Shop));
        }
        for Cable { ends, is_cut } in &self.cables {
            let ([from, to], [one, other]) = (ends.map(|end| places[end]), ends.map(|end| SHOPS[end]));
            if *is_cut {
                let at = from.lerp(to, 0.5);
                map.add(at.x, at.y, texts::CUT, Shape::Cut);
                map.cut_lines += &Map::line(from, to);
                map.description += &texts::cable_is_cut(one, other);
            } else {
                map.lines += &Map::line(from, to);
                map.description += &texts::cable_works(one, other);
            }
        }
        map
    }
}
