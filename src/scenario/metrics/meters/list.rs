//! Converts a reading of the meters to named metrics, for the command line.

use netsplit_sim::ids::ClientId;
use netsplit_texts::texts;

use super::{Estimate, Reading};
use crate::{Metric, Scenario};

texts! {
    latency(kind) = "Mean {kind} latency, every client weighted equally";
    latency_of(kind, who) = "Mean {kind} latency, {who}";
    LATENCY_MEANS = "The mean of the clients' mean latencies, for requests that started and succeeded in the window. Every client has the same weight";
    DECISION_MEANS = "The mean write latency, without the writes that were refused because another value was chosen";
    unserved(kind) = "Clients with blocked {kind}s";
    UNSERVED_MEANS = "Clients with a failed or waiting request, and no success in the window or for a second";
    FRESH = "Fresh reads";
    FRESH_MEANS = "Successful reads that saw every write acknowledged before they began, and no forged value";
    FORGED = "Forged reads";
    FORGED_MEANS = "Reads that returned a value that a Byzantine node made up";
    part(kind) = "Availability of {kind}s, weighted as in the total";
    PART_MEANS = "The fraction of these requests that succeeded within a second, each weighted as in the availability of all requests";
    available(kind) = "{kind} that succeed within 1 s";
    AVAILABLE_MEANS = "The fraction of requests that succeeded within a second, averaged over the clients";
    RECOVERED = "Availability after recovery";
    RECOVERED_MEANS = "The availability without earlier requests of the clients that are served again";
    WEIGHTED_FRESH = "Fresh reads, every client weighted equally";
    weighted(kind) = "{kind} sent in the window that succeed within 1 s";
    WEIGHTED_MEANS = "The fraction of requests that succeeded within a second. Every client has the same weight, and its reads and writes have their configured shares";
    by_load(title) = "{title}, clients weighted by load";
    mean_latency(kind) = "Mean {kind} latency";
    BY_LOAD_MEANS = "Like the metric of the same name under “meters”, but each client is weighted by its rate of these requests, as in the lab’s meters and tables";
    REQUESTS = "Requests";
    WRITES = "Writes";
    READS = "Reads";
}

const KINDS: [(&str, bool); 2] = [("write", true), ("read", false)];

/// Selects the clients of a mean.
type Includes<'a> = &'a dyn Fn(ClientId) -> bool;

/// The metrics `meters.*`, and `by_load.*` if the reading's clients have different weights.
pub fn list(reading: &Reading, scenario: &Scenario) -> Vec<Metric> {
    let mut list = with_equal_weights(&Reading { weights: None, ..reading.clone() }, scenario);
    if reading.is_weighted_by_load() {
        list.extend(with_load_weights(reading, scenario));
    }
    list
}

/// Only the quantities that the lab shows.
fn with_load_weights(reading: &Reading, scenario: &Scenario) -> Vec<Metric> {
    let mut list = Vec::new();
    let mut add = |quantity: &str, title: String, unit, estimate: Option<Estimate>| {
        let name = reading.metric(quantity);
        let value = estimate.map(|estimate| estimate.value);
        list.push(Metric { name, title: by_load(title), unit, value, meaning: BY_LOAD_MEANS });
    };
    if reading.has_outvoted_writes() {
        add("decision_ms", mean_latency("decision"), "ms", reading.latency_ms(true, &|_| true));
    }
    for (kind, of_writes) in KINDS {
        add(&format!("{kind}_ms"), mean_latency(kind), "ms", reading.response_ms(of_writes, &|_| true));
    }
    add("availability", available(REQUESTS), "share", reading.availability(None));
    add("weighted_fresh_reads", FRESH.to_owned(), "share", reading.weighted_fresh_reads());
    let served = reading.weighted_availability(&scenario.clients, None);
    add("weighted_availability", weighted(REQUESTS), "share", served);
    list
}

fn with_equal_weights(reading: &Reading, scenario: &Scenario) -> Vec<Metric> {
    let mut list = Vec::new();
    let mut add = |name: String, title: String, unit, value: Option<f64>, meaning| {
        list.push(Metric { name: format!("meters.{name}"), title, unit, value, meaning });
    };
    let value = |estimate: Option<Estimate>| estimate.map(|estimate| estimate.value);
    let mut add_latencies = |kind: &str, meaning, mean: &dyn Fn(Includes<'_>) -> Option<f64>| {
        add(format!("{kind}_ms"), latency(kind), "ms", mean(&|_| true), meaning);
        for (id, client) in (0..).map(ClientId).zip(&scenario.clients) {
            let (name, own) = (&client.name, mean(&|other| other == id));
            add(format!("{kind}_ms.client.{name}"), latency_of(kind, name), "ms", own, meaning);
        }
        for (id, site) in scenario.site_ids().zip(&scenario.sites) {
            let (name, own) = (&site.name, mean(&|client| scenario.site_of(client.into()) == Some(id)));
            add(format!("{kind}_ms.site.{name}"), latency_of(kind, name), "ms", own, meaning);
        }
    };
    if reading.has_outvoted_writes() {
        add_latencies("decision", DECISION_MEANS, &|includes| value(reading.latency_ms(true, includes)));
    }
    for (kind, of_writes) in KINDS {
        add_latencies(kind, LATENCY_MEANS, &|includes| value(reading.response_ms(of_writes, includes)));
    }
    for (kind, of_writes) in KINDS {
        let count = reading.unserved_clients(of_writes) as f64;
        add(format!("{kind}_unserved_clients"), unserved(kind), "count", Some(count), UNSERVED_MEANS);
    }
    add("fresh_reads".to_owned(), FRESH.to_owned(), "share", value(reading.fresh_reads()), FRESH_MEANS);
    let forged = f64::from(reading.forged_reads());
    add("forged_reads".to_owned(), FORGED.to_owned(), "count", Some(forged), FORGED_MEANS);
    for (prefix, title, kind) in
        [("", REQUESTS, None), ("write_", WRITES, Some(true)), ("read_", READS, Some(false))]
    {
        let share = value(reading.availability(kind));
        add(format!("{prefix}availability"), available(title), "share", share, AVAILABLE_MEANS);
    }
    for (kind, of_writes) in KINDS {
        add(
            format!("availability.{kind}s"),
            part(kind),
            "share",
            reading.availability_part(of_writes),
            PART_MEANS,
        );
    }
    let fresh = value(reading.weighted_fresh_reads());
    add("weighted_fresh_reads".to_owned(), WEIGHTED_FRESH.to_owned(), "share", fresh, FRESH_MEANS);
    for (suffix, title, kind) in
        [("", REQUESTS, None), (".writes", WRITES, Some(true)), (".reads", READS, Some(false))]
    {
        let share = value(reading.weighted_availability(&scenario.clients, kind));
        add(format!("weighted_availability{suffix}"), weighted(title), "share", share, WEIGHTED_MEANS);
    }
    if let Some(recovered) = reading.after_recovery() {
        let share = value(recovered.availability(None));
        add("recovered_availability".to_owned(), RECOVERED.to_owned(), "share", share, RECOVERED_MEANS);
    }
    list
}
