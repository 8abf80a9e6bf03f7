//! Tests that the vector clocks in the ShiViz log match the run's causality.

use std::collections::BTreeMap;

use netsplit_scenario::Session;
use netsplit_scenario::export::shiviz;
use netsplit_scenario::format::text;
use netsplit_sim::time::Time;

const SCENARIO: &str = r#"
seed = 5
[protocol]
name = "raft"
[[nodes]]
name = "first"
[[nodes]]
name = "n2"
[[nodes]]
name = "n3"
[[clients]]
name = "c1"
pace = { kind = "closed", think_ms = 5 }
[[clients]]
name = "c2"
pace = { kind = "closed", think_ms = 9 }
[network]
duplicate = 0.1
loss = 0.1
"#;

/// A host, its clock, and what happened.
type Entry = (String, BTreeMap<String, u64>, String);

fn entries(log: &str) -> Vec<Entry> {
    let mut lines = log.lines();
    assert_eq!(lines.next(), Some(r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)"));
    assert_eq!(lines.next(), Some(""));
    let mut entries = Vec::new();
    while let (Some(first), Some(event)) = (lines.next(), lines.next()) {
        let (host, clock) = first.split_once(' ').expect("a host and its clock");
        entries.push((host.to_owned(), serde_json::from_str(clock).expect("JSON"), event.to_owned()));
    }
    entries
}

/// The number of the message in `… sent (m12), at …`.
fn message<'a>(event: &'a str, what: &str) -> Option<&'a str> {
    let (_, rest) = event.split_once(&format!("{what} (m"))?;
    rest.split_once(')').map(|(number, _)| number)
}

#[test]
fn a_clock_is_below_another_exactly_if_word_can_have_come() {
    let scenario = text::parse(SCENARIO).unwrap_or_else(|problems| panic!("{problems:?}"));
    let mut session = Session::new(scenario).expect("a scenario");
    session.advance(Time(3_000_000_000), u64::MAX);
    let entries = entries(&shiviz::log(&session));
    assert!(entries.len() > 300, "{}", entries.len());
    assert!(
        entries.iter().any(|(host, ..)| host == "first") && entries.iter().any(|(host, ..)| host == "c2")
    );

    // What each event comes after, from the order of each host and the messages alone.
    let mut before: Vec<Vec<bool>> = Vec::new();
    let (mut last, mut sent): (BTreeMap<&str, usize>, BTreeMap<&str, usize>) = Default::default();
    let (mut handled, mut twice) = (0, BTreeMap::new());
    for (index, (host, clock, event)) in entries.iter().enumerate() {
        let mut all = vec![false; entries.len()];
        let from = message(event, "handled").map(|number| {
            handled += 1;
            *twice.entry(number).or_insert(0) += 1;
            sent[number]
        });
        for earlier in from.into_iter().chain(last.get(host.as_str()).copied()) {
            all[earlier] = true;
            before[earlier].iter().zip(&mut all).for_each(|(before, all)| *all |= before);
        }
        let own = last.insert(host, index).map_or(0, |earlier| entries[earlier].1[host]);
        assert_eq!(clock[host], own + 1, "a host counts its own events");
        if let Some(number) = message(event, "sent") {
            sent.insert(number, index);
        }
        before.push(all);
    }
    assert!(handled > 100 && twice.values().any(|&times| times == 2), "{handled}");
    let is_below = |a: &Entry, b: &Entry| {
        a.1 != b.1 && a.1.iter().all(|(host, ticks)| b.1.get(host).is_some_and(|other| ticks <= other))
    };
    for (index, later) in entries.iter().enumerate() {
        for (other, earlier) in entries.iter().enumerate() {
            assert_eq!(is_below(earlier, later), before[index][other], "{earlier:?} {later:?}");
        }
    }
}

/// The entries of node q after its start: its own counter, and the kind of event. `node` has q's settings.
fn entries_of_q(node: &str, script: &str) -> Vec<(u64, String)> {
    let scenario = format!(
        "protocol = {{ name = 'broadcast' }}\nnodes = [{{ name = 'p' }}, {{ name = 'q', {node} }}]\nscript = [{script}]"
    );
    let scenario = text::parse(&scenario).unwrap_or_else(|problems| panic!("{problems:?}"));
    let mut session = Session::new(scenario).expect("a scenario");
    session.advance(Time(1_000_000_000), u64::MAX);
    let own = entries(&shiviz::log(&session)).into_iter().filter(|(host, ..)| host == "q").skip(1);
    let kind = |event: &str| {
        let kind = ["handled", "local event", "sent"].into_iter().find(|kind| event.contains(kind));
        kind.unwrap_or(event).to_owned()
    };
    own.map(|(_, clock, event)| (clock["q"], kind(&event))).collect()
}

#[test]
fn a_local_event_has_its_own_entry_between_a_receipt_and_a_reply() {
    let commands = |[send, event, reply]: [u32; 3]| {
        format!(
            "{{ at_ms = {send}, action = 'command', node = 'p', command = 'send', target = 'q' }},
             {{ at_ms = {event}, action = 'command', node = 'q', command = 'event' }},
             {{ at_ms = {reply}, action = 'command', node = 'q', command = 'send', target = 'p' }},"
        )
    };
    let paused = format!(
        "{{ at_ms = 1, action = 'pause', node = 'q' }}, {} {{ at_ms = 9, action = 'resume', node = 'q' }}",
        commands([2, 3, 4])
    );
    let expected =
        [(2, "handled"), (3, "local event"), (4, "sent")].map(|(count, kind)| (count, kind.to_owned()));
    for (node, script) in [
        ("x_km = 0", commands([1, 2, 3])),
        ("x_km = 0", commands([1, 2, 2])),
        ("fsync_ms = 5", commands([1, 2, 3])),
        ("x_km = 0", paused),
    ] {
        assert_eq!(entries_of_q(node, &script), expected, "{node}: {script}");
    }
}
