//! The value that a distant replica returns while writes are in flight. The simulator plays the writes and the read.

use netsplit_sim::history::{Call, Outcome};

use super::{Cases, first_accepted};
use crate::draws::Draws;
use crate::figure::{Event, Figure, Map, Shape};
use crate::question::{Choice, Form, Question, Run, listed};
use crate::script::{KEY, Script, client, ms, node, record, value_words, write};
use crate::texts;

/// The first one sells the seats.
const SHOPS: [&str; 3] = ["London", "Cairo", "Tokyo"];
const READER: &str = "Chie";
const SALES: usize = 3;
/// The time of the first sale, which the question calls 0.
const START_MS: u64 = 20;
/// The delay from a customer to her shop. The question gives the times at which requests reach the shops.
const CLIENT_MS: u64 = 1;

pub(super) fn generate(draws: &mut Draws, cases: Cases) -> Question {
    // The number of sales that the read sees.
    let seen = first_accepted(|| {
        Some(draws.pick(&[0, 1, 1, 2, 2, SALES])).filter(|seen| cases.allow(*seen < SALES))
    });
    first_accepted(|| draw_question(draws, seen))
}

fn draw_question(draws: &mut Draws, seen: usize) -> Option<Question> {
    let (seats, shop) = (draws.between(5, 9), draws.between(1, 2));
    let mut tens = |least, most| 10 * draws.between(least, most) as u64;
    let (delays, sales) = ([0, tens(2, 4), tens(5, 8)], [0, tens(1, 2), tens(3, 4)]);
    // Every other time is a multiple of ten, so the read never ties with an arrival.
    let read_ms = sales[SALES - 1] + tens(0, 6) + 5;

    let mut script = Script::new("quorum", SHOPS);
    script.set_count("r", 1);
    script.set_count("w", 1);
    script.set_choice("repair", "off");
    script.set_delay([node(0), node(1)], delays[1]);
    script.set_delay([node(0), node(2)], delays[2]);
    let [buyer, reader] = [("Ada", 0), (READER, shop)].map(|(name, home)| {
        let added = script.add_client(name, home);
        script.set_delay([client(added), node(home)], CLIENT_MS);
        added
    });
    for (sale, at) in sales.iter().enumerate() {
        script.call(START_MS + at - CLIENT_MS, buyer, write(sale + 1));
    }
    script.call(START_MS + read_ms - CLIENT_MS, reader, Call::Read { key: KEY });
    let arrivals = sales.map(|at| at + delays[shop]);
    let session = script.play(START_MS + read_ms.max(arrivals[SALES - 1]) + 20);
    let Outcome::Read(value) = session.cluster().history().operations[SALES].outcome else {
        panic!("a shop responds from its own copy");
    };
    if value.map_or(0, |value| value.0 as usize) != seen {
        return None;
    }

    let mut map = map(delays, shop, seats as u32);
    let event = |at: u64, text| Event { time: texts::delay(at), text };
    map.events.extend((1..).zip(sales).map(|(sold, at)| event(at, texts::sells_seat(seats - sold))));
    map.events.push(event(read_ms, texts::looks_in(SHOPS[shop])));
    let choice =
        |sold| Choice { label: texts::seats(seats - sold), is_right: sold == seen, ..Choice::default() };
    let timing = texts::sales_arrive(delays[shop], SHOPS[shop], listed(arrivals));
    let result = texts::sales_seen(read_ms, texts::SALES_SEEN[seen], seats - seen);
    let verdict = if seen == SALES { texts::READ_IS_FRESH } else { texts::READ_IS_STALE };
    let run = Run::new(texts::THE_READ, move || {
        let mut diagram = record(&session, START_MS - 10, [node(0), node(shop), client(reader)]);
        let view = &mut diagram.view;
        (view.zero, view.hides_details) = (ms(START_MS), true);
        // With quorums of one, these messages change no result.
        view.hidden = ["Stored", "Fetch", "Fetched"].map(str::to_owned).to_vec();
        view.words = value_words((1..=SALES).map(|sold| seats - sold));
        view.words.extend(texts::NO_VALUE.map(|word| (word.to_owned(), seats.to_string())));
        diagram
    });
    Some(Question {
        given: texts::stale_read_given(seats),
        ask: texts::stale_read_ask(SHOPS[shop]),
        figure: Figure::Map(map),
        form: Form::One((0..=SALES).map(choice).collect()),
        explanation: format!("{timing} {result} {verdict}"),
        runs: vec![run.with_note(texts::DIAGRAM_LEGEND)],
    })
}

/// A slower cable is longer.
fn map(delays: [u64; 3], read_at: usize, seats: u32) -> Map {
    let mut map = Map::with_height(176.0);
    let seller = map.add(46.0, 88.0, SHOPS[0], Shape::ShopWithSeats(seats));
    map.add(seller.x, seller.y + 53.0, texts::AT_FIRST, Shape::Label);
    map.description += texts::WINDOWS_DESCRIBED;
    for (shop, y) in [(1, 41.0), (2, 135.0)] {
        let shape = if shop == read_at { Shape::UnknownShop } else { Shape::ShopWithSeats(seats) };
        let at = map.add(192.0 + 0.7 * delays[shop] as f64, y, SHOPS[shop], shape);
        map.add((seller.x + at.x) / 2.0, (seller.y + y) / 2.0, texts::delay(delays[shop]), Shape::Label);
        map.lines += &Map::line(seller, at);
        if shop == read_at {
            map.decisive_lines = Map::line(seller, at);
            map.add(at.x + 70.0, y, READER, Shape::Client);
        }
        map.description += &texts::news_described(delays[shop], SHOPS[shop]);
    }
    map
}
