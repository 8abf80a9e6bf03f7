//! The customers whose reads go back in time. The simulator plays their reads at replicas that have missed writes.

use netsplit_sim::faults::edit::MessageEdit;
use netsplit_sim::history::{Call, Outcome};

use super::{Cases, first_accepted};
use crate::draws::Draws;
use crate::figure::{Cell, Figure, Row, Table};
use crate::question::{Choice, Form, Question};
use crate::script::{KEY, Script, write};
use crate::texts;

/// Each has missed one more sale than the previous shop.
const SHOPS: [&str; 3] = ["London", "Cairo", "Tokyo"];
const CUSTOMERS: [&str; 4] = ["Ada", "Bo", "Chie", "Dev"];
const STEP_MS: u64 = 50;

pub(super) fn generate(draws: &mut Draws, _: Cases) -> Question {
    let seats = draws.between(5, 9);
    // By customer: the shops that serve the two reads.
    let routes = first_accepted(|| {
        let pairs = draws.distinct(CUSTOMERS.len(), SHOPS.len().pow(2));
        let routes: Vec<_> = pairs.iter().map(|pair| [pair / SHOPS.len(), pair % SHOPS.len()]).collect();
        let occurs =
            |test: fn(usize, usize) -> bool| routes.iter().any(|[first, second]| test(*first, *second));
        // Neither a change of shop nor a stale second read is always a violation.
        (occurs(|first, second| first < second)
            && occurs(|first, second| first > second)
            && occurs(|first, second| (1..=first).contains(&second)))
        .then_some(routes)
    });
    let mut script = Script::new("quorum", SHOPS);
    script.set_count("r", 1);
    script.set_count("w", 1);
    script.set_choice("repair", "off");
    script.add_clients();
    let sales = SHOPS.len() - 1;
    for sale in 1..=sales {
        for shop in SHOPS.len() - sale..SHOPS.len() {
            script.edit(sale as u64 * STEP_MS, [0, shop], "Store", MessageEdit::Drop);
        }
        script.call(sale as u64 * STEP_MS, 0, write(sale));
    }
    let free = [0, 1, 2].map(|shop| {
        let mut script = script.clone();
        script.call(3 * STEP_MS, shop, Call::Read { key: KEY });
        let Outcome::Read(sold) = script.play(4 * STEP_MS).cluster().history().operations[sales].outcome
        else {
            panic!("a shop responds from its own copy");
        };
        seats - sold.map_or(0, |sold| sold.0 as usize)
    });
    let choice = |(name, route): (&&str, &[usize; 2])| {
        let [first, second] = route.map(|shop| free[shop]);
        let is_right = second > first;
        let reason =
            if is_right { texts::goes_back(first, second) } else { texts::never_goes_back(first, second) };
        Choice { label: (*name).to_owned(), is_right, reason, run: None }
    };
    let row = |(customer, route): (usize, &[usize; 2])| Row {
        name: CUSTOMERS[customer].to_owned(),
        cells: route.map(|shop| Cell::coloured(SHOPS[shop], shop)).into(),
        choice: Some(customer),
        ..Row::default()
    };
    let headings = texts::ROUTE_HEADINGS.map(str::to_owned).to_vec();
    Question {
        given: texts::monotonic_given(free[0], free[1], free[2]),
        ask: texts::MONOTONIC_ASK.to_owned(),
        figure: Figure::Table(Table { headings, rows: routes.iter().enumerate().map(row).collect() }),
        form: Form::Many(CUSTOMERS.iter().zip(&routes).map(choice).collect()),
        explanation: texts::MONOTONIC_EXPLAINED.to_owned(),
        runs: Vec::new(),
    }
}
