//! Solves each kind of question as a student would: from its text and figure alone, by the textbook's rule. A solver also
//! asserts that the question leaves nothing open.

use std::collections::BTreeSet;

use netsplit_diagram::draw::geometry::Point;
use netsplit_diagram::timestamps::stamp;

use crate::figure::{Diagram, Figure, Map, Row, Shape};
use crate::question::Question;

#[derive(Debug, PartialEq, Eq)]
pub(super) enum Solution {
    /// The labels of the right choices.
    Labels(BTreeSet<String>),
    Tenths(Vec<u64>),
}

impl Solution {
    pub(super) fn of(question: &Question) -> Self {
        match question.fields() {
            [] => {
                labels(question.choices().iter().filter(|choice| choice.is_right).map(|choice| &choice.label))
            }
            fields => Self::Tenths(fields.iter().map(|field| field.tenths).collect()),
        }
    }
}

pub(super) fn labels(labels: impl IntoIterator<Item = impl ToString>) -> Solution {
    Solution::Labels(labels.into_iter().map(|label| label.to_string()).collect())
}

pub(super) fn whole(numbers: impl IntoIterator<Item = u64>) -> Solution {
    Solution::Tenths(numbers.into_iter().map(|number| number * 10).collect())
}

/// The words that are numbers. A name such as `n1` isn't one.
pub(super) fn numbers(text: &str) -> Vec<u64> {
    text.split(' ').filter_map(|word| word.trim_end_matches(['.', ',', '%']).parse().ok()).collect()
}

pub(super) fn rows(question: &Question) -> &[Row] {
    let Figure::Table(table) = &question.figure else { panic!("expected a table") };
    &table.rows
}

pub(super) fn cells(row: &Row) -> Vec<u64> {
    row.cells.iter().flat_map(|cell| numbers(&cell.text)).collect()
}

pub(super) fn map(question: &Question) -> &Map {
    let Figure::Map(map) = &question.figure else { panic!("expected a map") };
    map
}

pub(super) fn diagram(question: &Question) -> &Diagram {
    let Figure::Diagram(diagram) = &question.figure else { panic!("expected a diagram") };
    diagram
}

fn assert_distinct<T: Ord + std::fmt::Debug>(items: &[T]) {
    assert_eq!(items.iter().collect::<BTreeSet<_>>().len(), items.len(), "a tie in {items:?}");
}

pub(super) fn availability(question: &Question) -> Solution {
    let [replicas, quorum] = numbers(&question.given)[..] else { panic!("expected two numbers") };
    // By the number of running replicas: its probability.
    let mut chances = vec![1.0];
    for site in rows(question) {
        let (uptime, size) = (numbers(&site.note)[0] as f64 / 100.0, site.cells.len());
        let mut next = vec![0.0; chances.len() + size];
        for (running, chance) in chances.iter().enumerate() {
            next[running] += chance * (1.0 - uptime);
            next[running + size] += chance * uptime;
        }
        chances = next;
    }
    assert_eq!(chances.len() as u64, replicas + 1);
    let tenths = chances[quorum as usize..].iter().sum::<f64>() * 1000.0;
    assert!((tenths - tenths.round()).abs() < 1e-6, "{tenths} would have to be rounded");
    Solution::Tenths(vec![tenths.round() as u64])
}

pub(super) fn downtime(question: &Question) -> Solution {
    let notes = map(question).marks.iter().filter(|mark| mark.text.starts_with("down"));
    let down: Vec<_> = notes.map(|mark| numbers(&mark.text)[0] as f64 / 100.0).collect();
    assert_eq!(numbers(&question.given), [down.len() as u64]);
    let closed: f64 = if question.given.contains("at least one") {
        down.iter().product()
    } else {
        1.0 - down.iter().map(|down| 1.0 - down).product::<f64>()
    };
    labels([format!("{}%", (closed * 1000.0).round() / 10.0)])
}

pub(super) fn stale_read(question: &Question) -> Solution {
    let Map { marks, events, .. } = map(question);
    let (read, sales) = events.split_last().expect("the read is the last event");
    let shop = marks.iter().position(|mark| read.text.contains(&mark.text)).expect("the shop is on the map");
    assert!(question.ask.contains(&marks[shop].text));
    let (delay, now) = (numbers(&marks[shop + 1].text)[0], numbers(&read.time)[0]);
    let mut seats = numbers(&question.given)[0];
    for sale in sales {
        let arrival = numbers(&sale.time)[0] + delay;
        assert_ne!(arrival, now);
        if arrival < now {
            seats = numbers(&sale.text)[0];
        }
    }
    labels([format!("{seats} seats")])
}

/// It follows the lines as they are drawn, from each customer to the shops.
pub(super) fn partition(question: &Question) -> Solution {
    let Map { marks, lines, .. } = map(question);
    let nearest = |at: Point, test: fn(Shape) -> bool| {
        let distance = |index: &usize| marks[*index].at.distance_squared(at) as u64;
        (0..marks.len())
            .filter(|index| test(marks[*index].shape))
            .min_by_key(distance)
            .expect("there are marks")
    };
    let ends: Vec<_> = numbers(&lines.replace(['M', 'L'], " "))
        .chunks(2)
        .map(|end| {
            nearest(Point::new(end[0] as f64, end[1] as f64), |shape| {
                !matches!(shape, Shape::Sign | Shape::Cut)
            })
        })
        .collect();
    let is_served = |customer: &usize| {
        let mut reached = BTreeSet::from([*customer]);
        for line in marks.iter().flat_map(|_| ends.chunks(2)) {
            if line.iter().any(|end| reached.contains(end)) {
                reached.extend(line);
            }
        }
        let mut shops = reached.iter().map(|index| &marks[*index]).filter(|mark| mark.shape != Shape::Client);
        let can_check = if question.given.contains("majority") {
            shops.count() >= 3
        } else {
            shops.any(|shop| shop.text == "London")
        };
        can_check
            || marks[nearest(marks[*customer].at, |shape| shape == Shape::Sign)]
                .text
                .ends_with("availability")
    };
    let customers = (0..marks.len()).filter(|index| marks[*index].shape == Shape::Client);
    labels(customers.filter(is_served).map(|index| &marks[index].text))
}

pub(super) fn write_latency(question: &Question) -> Solution {
    let quorum = numbers(&question.given)[0] as usize;
    let links = map(question).marks.chunks_exact(2);
    let delays = |shape| {
        links.clone().filter(move |link| link[0].shape == shape).map(|link| numbers(&link[1].text)[0])
    };
    let mut round_trips: Vec<_> = delays(Shape::Node).map(|delay| 2 * delay).chain([0]).collect();
    round_trips.sort_unstable();
    whole([2 * delays(Shape::Client).sum::<u64>() + round_trips[quorum - 1]])
}

pub(super) fn moving_keys(question: &Question) -> Solution {
    let given = numbers(&question.given);
    let Figure::Map(map) = &question.figure else {
        let [_, before, after] = given[..] else { panic!("expected the two sizes") };
        let moves = |row: &&Row| cells(row)[0] % before != cells(row)[0] % after;
        return labels(rows(question).iter().filter(moves).map(|row| &row.name));
    };
    let nodes = map.marks.windows(2).filter(|pair| matches!(pair[0].shape, Shape::Node | Shape::MainNode));
    let nodes: Vec<u64> = nodes.map(|pair| numbers(&pair[1].text)[0]).collect();
    let keys = map.marks.iter().filter(|mark| matches!(mark.shape, Shape::Key(_)));
    let keys: Vec<u64> = keys.map(|mark| numbers(&mark.text)[0]).collect();
    assert_distinct(&[&nodes[..], &keys].concat());
    let next_node = |key: u64| (key..).map(|hash| hash % 100).find(|hash| nodes.contains(hash));
    let moving = keys.iter().filter(|key| next_node(**key).is_some_and(|node| given.contains(&node)));
    labels(moving.map(|key| format!("key {key}")))
}

struct Operation {
    client: u16,
    is_write: bool,
    key: String,
    /// `nothing` for the initial value.
    value: String,
    start: u64,
    end: u64,
}

fn permutations(items: &[usize]) -> Vec<Vec<usize>> {
    let starting_with = |first: &usize| {
        let rest: Vec<_> = items.iter().copied().filter(|item| item != first).collect();
        permutations(&rest).into_iter().map(|rest| [vec![*first], rest].concat()).collect::<Vec<_>>()
    };
    if items.is_empty() { vec![Vec::new()] } else { items.iter().flat_map(starting_with).collect() }
}

/// Whether some order of these operations respects a relation, and gives each read the value of the last write before it.
fn can_order(all: &[Operation], chosen: &[usize], precedes: &dyn Fn(usize, usize) -> bool) -> bool {
    permutations(chosen).iter().any(|order| {
        order.iter().enumerate().all(|(place, &index)| {
            let (one, mut earlier) = (&all[index], order[..place].iter().map(|other| &all[*other]));
            let last = earlier.rfind(|other| other.is_write && other.key == one.key);
            (one.is_write || last.map_or("nothing", |write| &write.value) == one.value)
                && order[..place].iter().all(|other| !precedes(index, *other))
        })
    })
}

/// Causal consistency is that of Ahamad and others (1995): each client can order its own operations and all writes causally.
pub(super) fn consistency_models(question: &Question) -> Solution {
    let bars = diagram(question).recording.operations.iter().map(|bar| {
        let (words, result) =
            (bar.text.split(' ').collect::<Vec<_>>(), bar.result.as_ref().expect("it has returned"));
        let value = words.get(3).map_or(result.text.as_str(), |value| value).to_owned();
        let (start, end, key) = (bar.invoked.0, result.at.0, words[1].to_owned());
        Operation { client: bar.client.0, is_write: words[0] == "write", key, value, start, end }
    });
    let all: Vec<_> = bars.collect();
    assert_distinct(&all.iter().flat_map(|one| [one.start, one.end]).collect::<Vec<_>>());
    assert_distinct(&all.iter().filter(|one| one.is_write).map(|one| &one.value).collect::<Vec<_>>());

    let indices: Vec<_> = (0..all.len()).collect();
    let in_time = |a: usize, b: usize| all[a].end < all[b].start;
    let in_program = |a: usize, b: usize| all[a].client == all[b].client && in_time(a, b);
    let pairs = || indices.iter().flat_map(|a| indices.iter().map(move |b| (*a, *b)));
    let is_read_by = |a: usize, b: usize| all[a].is_write && !all[b].is_write && all[a].value == all[b].value;
    let mut causes: BTreeSet<_> = pairs().filter(|&(a, b)| in_program(a, b) || is_read_by(a, b)).collect();
    for middle in 0..all.len() {
        let implied: Vec<_> = pairs()
            .filter(|&(a, b)| causes.contains(&(a, middle)) && causes.contains(&(middle, b)))
            .collect();
        causes.extend(implied);
    }
    let is_causal_for = |client: u16| {
        let seen: Vec<_> =
            (0..all.len()).filter(|one| all[*one].is_write || all[*one].client == client).collect();
        can_order(&all, &seen, &|a, b| causes.contains(&(a, b)))
    };
    labels([if can_order(&all, &indices, &in_time) {
        "Linearizability"
    } else if can_order(&all, &indices, &in_program) {
        "Sequential consistency"
    } else if question.choices().iter().any(|choice| choice.label.starts_with("Causal"))
        && (0..3).all(is_causal_for)
    {
        "Causal consistency"
    } else {
        "None of these"
    }])
}

/// A Lamport timestamp is the length of the longest chain that ends at the event. A vector counts the events in its past.
pub(super) fn timestamps(question: &Question) -> Solution {
    let Diagram { recording, view, .. } = diagram(question);
    assert!(view.timestamps.is_none(), "the figure gives the answer away");
    // Only for the letters, lanes and times of the circles.
    let events: Vec<_> = stamp(recording, view).into_iter().map(|one| (one.name, one.lane, one.at)).collect();
    assert_distinct(&events.iter().map(|(.., at)| at).collect::<Vec<_>>());
    assert_distinct(&events.iter().map(|(name, ..)| name).collect::<Vec<_>>());
    let (mut chains, mut pasts) = (Vec::<u64>::new(), Vec::<BTreeSet<usize>>::new());
    for (index, (_, lane, at)) in events.iter().enumerate() {
        let is_cause = |earlier: &usize| {
            let (_, from, sent) = events[*earlier];
            from == *lane || view.arrows(recording).any(|arrow| (arrow.sent, arrow.end()) == (sent, *at))
        };
        let causes: Vec<_> = (0..index).filter(is_cause).collect();
        chains.push(causes.iter().map(|cause| chains[*cause]).max().unwrap_or(0) + 1);
        pasts.push(causes.iter().flat_map(|cause| pasts[*cause].clone()).chain([index]).collect());
    }
    let asked = events.iter().position(|(name, ..)| question.ask.ends_with(&format!("event {name}?")));
    let asked = asked.expect("the event is in the figure");
    if question.ask.contains("happened before") {
        let past = pasts[asked].iter().map(|one| &events[*one]);
        return labels(past.filter(|(_, lane, _)| *lane != events[asked].1).map(|(name, ..)| name));
    }
    if question.ask.contains("Lamport") {
        return whole([chains[asked]]);
    }
    whole(
        view.lanes
            .iter()
            .map(|lane| pasts[asked].iter().filter(|one| events[**one].1 == *lane).count() as u64),
    )
}

/// Birman, Schiper and Stephenson (1991), section 5.1.
pub(super) fn delivery(question: &Question) -> Solution {
    let (own, messages) = rows(question).split_first().expect("the first row is the receiver's");
    let is_ready = |message: &&Row| {
        let sender = ["Ada", "Bo", "Chie"].iter().position(|name| message.note.ends_with(name));
        cells(message).into_iter().zip(cells(own)).enumerate().all(|(node, (needed, delivered))| {
            if Some(node) == sender {
                needed == delivered + 1
            } else {
                needed <= delivered || question.ask.contains("FIFO")
            }
        })
    };
    labels(messages.iter().filter(is_ready).map(|message| &message.name))
}

/// Ongaro and Ousterhout (2014), section 5.4.1.
pub(super) fn raft_election(question: &Question) -> Solution {
    let all = rows(question);
    for (one, other) in all.iter().flat_map(|one| all.iter().map(move |other| (cells(one), cells(other)))) {
        let shared = one.iter().zip(&other).rposition(|(a, b)| a == b).map_or(0, |index| index + 1);
        assert!(
            one.is_sorted() && one[..shared] == other[..shared],
            "{one:?} and {other:?} can't both occur"
        );
    }
    let running = || all.iter().filter(|row| !row.is_absent);
    let age = |row: &Row| (cells(row).pop(), row.cells.len());
    let wins =
        |candidate: &&Row| 2 * running().filter(|voter| age(voter) <= age(candidate)).count() > all.len();
    labels(running().filter(wins).map(|row| &row.name))
}

/// The scene on elections compares only the lengths of logs, so that rule has to be enough.
pub(super) fn election_by_length(question: &Question) -> Solution {
    let running = || rows(question).iter().filter(|row| !row.is_absent);
    let wins =
        |candidate: &&Row| running().filter(|voter| voter.cells.len() <= candidate.cells.len()).count() >= 3;
    let solution = labels(running().filter(wins).map(|row| &row.name));
    assert_eq!(solution, raft_election(question));
    solution
}

/// Lamport (2001), section 2.2.
pub(super) fn paxos_value(question: &Question) -> Solution {
    let (all, own_number) = (rows(question), numbers(&question.given)[0]);
    let proposals = |row: &Row| cells(row).pop().map(|number| (number, row.cells[1].text.clone()));
    let accepted: BTreeSet<_> = all.iter().filter_map(proposals).collect();
    assert_distinct(&accepted.iter().map(|(number, _)| *number).chain([own_number]).collect::<Vec<_>>());
    assert!(accepted.iter().all(|(number, _)| *number < own_number));
    // With more than a majority, the answer would depend on which promises she waits for.
    assert_eq!(all.iter().filter(|row| !row.is_absent).count(), all.len() / 2 + 1);
    let own = question.given.split(['“', '”']).nth(1).expect("her value is quoted");
    let highest = all.iter().filter(|row| !row.is_absent).filter_map(proposals).max();
    labels([highest.map_or_else(|| format!("{own} (her own)"), |(_, value)| value)])
}

pub(super) fn quorum_read(question: &Question) -> Solution {
    let [replicas, quorum] = numbers(&question.given)[..] else { panic!("expected two numbers") };
    let mut stored: Vec<_> = rows(question).iter().map(|row| (cells(row)[0], &row.cells[0].text)).collect();
    assert_eq!(stored.len() as u64, replicas);
    stored.sort();
    let versions: BTreeSet<_> = stored.iter().collect();
    assert_distinct(&versions.iter().map(|(timestamp, _)| timestamp).collect::<Vec<_>>());
    labels(stored[quorum as usize - 1..].iter().map(|(_, value)| value))
}

/// Shapiro and others (2011), specifications 6 and 15.
pub(super) fn merge(question: &Question) -> Solution {
    let [first, second] = rows(question) else { panic!("expected two replicas") };
    let Some(initial) = question.given.split(['{', '}']).nth(1) else {
        let merged: Vec<_> = cells(first).into_iter().zip(cells(second)).map(|(a, b)| a.max(b)).collect();
        return whole(merged.iter().copied().chain([merged.iter().sum()]));
    };
    let initial: BTreeSet<_> = initial.split(", ").map(|element| (element, String::new())).collect();
    let (mut added, mut removed) = (initial.clone(), BTreeSet::new());
    for replica in [first, second] {
        let mut seen = initial.clone();
        for (step, cell) in replica.cells.iter().enumerate() {
            match cell.text.split_once(' ') {
                Some(("add", element)) => _ = seen.insert((element, format!("{} {step}", replica.name))),
                Some((_, element)) => removed.extend(seen.iter().filter(|(own, _)| *own == element).cloned()),
                None => panic!("expected a verb and an element"),
            }
        }
        added.extend(seen);
    }
    labels(added.difference(&removed).map(|(element, _)| element))
}

/// The names of the rows that pass a test.
pub(super) fn rows_where(question: &Question, test: impl Fn(&Row) -> bool) -> Solution {
    labels(rows(question).iter().filter(|row| test(row)).map(|row| &row.name))
}

pub(super) fn surviving_shards(question: &Question) -> Solution {
    let copies = rows(question).iter().filter(|row| !row.is_absent).flat_map(|row| &row.cells);
    labels(copies.map(|cell| format!("Shard {}", cell.text)))
}

/// Seats are only sold, so a higher number is an older one.
pub(super) fn monotonic_reads(question: &Question) -> Solution {
    let seats = |shop: &str| numbers(question.given.split_once(shop).expect("the text names each shop").1)[0];
    assert_distinct(&numbers(&question.given));
    rows_where(question, |row| seats(&row.cells[1].text) > seats(&row.cells[0].text))
}

pub(super) fn total_order(question: &Question) -> Solution {
    let arrived: Vec<_> = rows(question).iter().map(|row| cells(row)[0]).collect();
    rows_where(question, |row| (1..cells(row)[0]).all(|number| arrived.contains(&number)))
}

pub(super) fn lost_writes(question: &Question) -> Solution {
    let [delay, cut, crash] = numbers(&question.given)[..] else { panic!("expected three times") };
    rows_where(question, |row| {
        let at = cells(row)[0];
        assert_distinct(&[at, at + delay, cut, crash]);
        at < crash && at + delay > cut
    })
}

/// The last index that this many logs have.
pub(super) fn last_index_on(question: &Question, logs: usize) -> Solution {
    let holders = |index: u64| rows(question).iter().filter(|row| row.cells.len() as u64 >= index).count();
    whole((1..).take_while(|index| holders(*index) >= logs).last())
}

/// Ongaro and Ousterhout (2014), section 5.3. Counting replicas is enough only for entries of the leader's term.
pub(super) fn committed_entries(question: &Question) -> Solution {
    assert!(rows(question).iter().flat_map(cells).all(|term| term == 1));
    last_index_on(question, 3)
}

pub(super) fn quorum_overlap(question: &Question) -> Solution {
    let [replicas, written] = numbers(&question.given)[..] else { panic!("expected N and W") };
    assert_eq!(rows(question).iter().filter(|row| row.cells[0].text == "sold").count() as u64, written);
    whole([replicas - written + 1])
}

pub(super) fn siblings(question: &Question) -> Solution {
    let column = |index: usize| rows(question).iter().map(move |row| &row.cells[index].text);
    labels(column(1).filter(|written| column(0).all(|read| read != *written)))
}
