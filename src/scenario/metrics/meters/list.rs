//! Converts a reading of the meters to named metrics, for the command line.

use netsplit_sim::ids::ClientId;
use netsplit_texts::texts;

use super::{Estimate, Reading};
use crate::{Metric, Scenario};

texts! {
    latency(kind) = "Mean {kind} latency, every client weighted equally";
    latency_of(kind, who) = "Mean {kind} latency, {who}";
    LATENCY_MEANS = "The mean of the clients' mean latencies, for requests that started and succeeded in the window";
    unserved(kind) = "Clients with blocked {kind}s";
    UNSERVED_MEANS = "Clients with a failed or waiting request, and no success in the window or for a second";
    FRESH = "Fresh reads";
    FRESH_MEANS = "Successful reads that saw every write acknowledged before they began";
    available(kind) = "{kind} that succeed within 1 s";
    AVAILABLE_MEANS = "The fraction of requests that succeeded within a second, averaged over the clients";
    REQUESTS = "Requests";
    WRITES = "Writes";
    READS = "Reads";
}

pub fn list(reading: &Reading, scenario: &Scenario) -> Vec<Metric> {
    let mut list = Vec::new();
    let mut add = |name: String, title: String, unit, value: Option<f64>, meaning| {
        list.push(Metric { name: format!("meters.{name}"), title, unit, value, meaning });
    };
    let value = |estimate: Option<Estimate>| estimate.map(|estimate| estimate.value);
    for (kind, of_writes) in [("write", true), ("read", false)] {
        let mean = |includes: &dyn Fn(ClientId) -> bool| value(reading.latency_ms(of_writes, includes));
        add(format!("{kind}_ms"), latency(kind), "ms", mean(&|_| true), LATENCY_MEANS);
        for (id, client) in (0..).map(ClientId).zip(&scenario.clients) {
            let (name, own) = (&client.name, mean(&|other| other == id));
            add(format!("{kind}_ms.client.{name}"), latency_of(kind, name), "ms", own, LATENCY_MEANS);
        }
        for (id, site) in scenario.site_ids().zip(&scenario.sites) {
            let (name, own) = (&site.name, mean(&|client| scenario.site_of(client.into()) == Some(id)));
            add(format!("{kind}_ms.site.{name}"), latency_of(kind, name), "ms", own, LATENCY_MEANS);
        }
        let count = reading.unserved_clients(of_writes) as f64;
        add(format!("{kind}_unserved_clients"), unserved(kind), "count", Some(count), UNSERVED_MEANS);
    }
    add("fresh_reads".to_owned(), FRESH.to_owned(), "share", value(reading.fresh_reads()), FRESH_MEANS);
    for (prefix, title, kind) in
        [("", REQUESTS, None), ("write_", WRITES, Some(true)), ("read_", READS, Some(false))]
    {
        let share = value(reading.availability(kind));
        add(format!("{prefix}availability"), available(title), "share", share, AVAILABLE_MEANS);
    }
    list
}
