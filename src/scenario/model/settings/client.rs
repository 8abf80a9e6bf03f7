//! Declares a client's settings: its pace, its mix of operations, its choice of keys, and its timeouts and retries.

use std::mem::discriminant;

use netsplit_sim::level::Level;
use netsplit_sim::setup::{Failover, KeyPick, Mix, Pace};
use netsplit_sim::time::Span;

use super::{Kind, Setting, Visitor, kind};
use crate::model::Client;
use crate::model::limits;
use crate::model::settings::texts;

const SPAN: f64 = limits::SPAN.as_ms();

const PACES: [Kind<Pace>; 5] = [
    ("closed", texts::CLOSED, Pace::Closed { think: Span::from_ms(20) }),
    ("open", texts::OPEN, Pace::Open { per_second: 50.0 }),
    ("silent", texts::SILENT, Pace::Silent),
    ("job", texts::JOB, Pace::Job { accesses: 10, compute: Span::from_ms(1) }),
    ("absent", texts::ABSENT, Pace::Absent),
];

const PATTERNS: [Kind<KeyPick>; 5] = [
    ("uniform", texts::UNIFORM_KEYS, KeyPick::Uniform),
    ("zipf", texts::HOT_KEYS, KeyPick::Zipf { exponent: 1.0 }),
    ("sequential", texts::SEQUENTIAL, KeyPick::Sequential),
    ("tenants", texts::BY_TENANT, KeyPick::Tenants { tenants: 6, exponent: 1.0 }),
    ("growing", texts::GROWING, KeyPick::Growing { tenants: 6, doubling: Span::from_s(1) }),
];

const LEVELS: [Kind<Level>; 4] =
    [level(Level::Default), level(Level::One), level(Level::Majority), level(Level::All)];

const fn level(level: Level) -> Kind<Level> {
    (level.id(), level.id(), level)
}

/// Visits a client's settings. Its home is a node's name in a file, so the file reader handles that.
pub fn client(client: &mut Client, each: &mut dyn Visitor) {
    pace(&mut client.pace, true, each);
    workload(client, each);
}

/// Everything but the pace.
pub fn workload(client: &mut Client, each: &mut dyn Visitor) {
    each.table("mix", true, &mut |each| mix(&mut client.mix, each));
    keys(&mut client.keys, each);
    let reads = Setting::choice("read_level", texts::READ_LEVEL, texts::READ_LEVEL_HELP);
    kind(each, &reads, &LEVELS, &mut client.read_level);
    let writes = Setting::choice("write_level", texts::WRITE_LEVEL, texts::WRITE_LEVEL_HELP);
    kind(each, &writes, &LEVELS, &mut client.write_level);
    let scale = ("", 1.0, f64::from(limits::KEYS), 1.0, 50.0);
    let scan = Setting::new("scan_keys", texts::SCAN_KEYS, texts::SCAN_KEYS_HELP, scale);
    each.number(&scan, &mut client.scan_keys);
    let words = [texts::NEIGHBOURS, texts::ANYWHERE];
    each.truth(&Setting::choice("apart", texts::APART, texts::APART_HELP), words, &mut client.apart);
    let scale = ("", 1.0, f64::from(limits::BATCH), 1.0, 50.0);
    each.number(&Setting::new("batch", texts::BATCH, texts::BATCH_HELP, scale), &mut client.batch);
    let scale = ("ms", 0.0, limits::DELAY.as_ms(), 1.0, 50.0);
    each.number(&Setting::new("linger_ms", texts::LINGER, texts::LINGER_HELP, scale), &mut client.linger);
    let scale = ("ms", 0.0, limits::TIME.as_ms(), 1.0, 5_000.0);
    each.number(&Setting::new("cache_ms", texts::CACHE, texts::CACHE_HELP, scale), &mut client.cache);
    let scale = ("ms", limits::TIMEOUT_LEAST.as_ms(), SPAN, 1.0, 1_000.0);
    each.number(&Setting::new("timeout_ms", texts::TIMEOUT, texts::TIMEOUT_HELP, scale), &mut client.timeout);
    let scale = ("", 0.0, f64::from(limits::RETRIES), 1.0, 5.0);
    each.number(&Setting::new("retries", texts::RETRIES, texts::RETRIES_HELP, scale), &mut client.retries);
    restraint(client, each);
    routing(client, each);
    each.number(&Setting::plain("starts_ms", ("ms", 0.0, limits::TIME.as_ms())), &mut client.starts);
    let operations = Setting::plain("operations", ("", 0.0, f64::from(u32::MAX)));
    each.number(&operations, &mut client.operations);
}

fn routing(client: &mut Client, each: &mut dyn Visitor) {
    let words = [texts::NO, texts::YES];
    let (mut fails_over, mut any_site) =
        (client.failover != Failover::Off, client.failover == Failover::AnySite);
    each.truth(&Setting::choice("failover", texts::FAILOVER, texts::FAILOVER_HELP), words, &mut fails_over);
    each.truth(
        &Setting::choice("other_sites", texts::OTHER_SITES, texts::OTHER_SITES_HELP),
        words,
        &mut any_site,
    );
    client.failover = match (fails_over, any_site) {
        (false, _) => Failover::Off,
        (true, false) => Failover::OwnSite,
        (true, true) => Failover::AnySite,
    };
    each.truth(
        &Setting::choice("caches_map", texts::CACHES_MAP, texts::CACHES_MAP_HELP),
        words,
        &mut client.caches_map,
    );
}

fn restraint(client: &mut Client, each: &mut dyn Visitor) {
    let (wait, share) = (("ms", 0.0, limits::DELAY.as_ms(), 1.0, 1_000.0), ("share", 0.0, 1.0, 0.01, 1.0));
    each.number(&Setting::new("backoff_ms", texts::BACKOFF, texts::BACKOFF_HELP, wait), &mut client.backoff);
    let jitter = Setting::new("backoff_jitter", texts::BACKOFF_JITTER, texts::BACKOFF_JITTER_HELP, share);
    each.number(&jitter, &mut client.backoff_jitter);
    each.number(
        &Setting::new("retry_budget", texts::BUDGET, texts::BUDGET_HELP, share).zero(texts::NO_LIMIT),
        &mut client.retry_budget,
    );
    let breaker = Setting::new("breaker", texts::BREAKER, texts::BREAKER_HELP, ("", 0.0, 1_000.0, 1.0, 20.0));
    each.number(&breaker.zero(texts::NEVER), &mut client.breaker);
    let rest = Setting::new(
        "breaker_ms",
        texts::BREAKER_COOLDOWN,
        texts::BREAKER_COOLDOWN_HELP,
        ("ms", 1.0, SPAN, 1.0, 5_000.0),
    );
    each.number(&rest, &mut client.breaker_rest);
    let hedge = Setting::new("hedge_ms", texts::HEDGE, texts::HEDGE_HELP, wait);
    each.number(&hedge.zero(texts::NEVER), &mut client.hedge);
}

/// Visits the choice of keys. A skewed choice is written as just `zipf`, which is the oldest syntax.
fn keys(keys: &mut KeyPick, each: &mut dyn Visitor) {
    let has_table = !matches!(*keys, KeyPick::Uniform | KeyPick::Zipf { .. });
    each.table("keys", has_table, &mut |each| pattern(keys, each));
    let mut zipf = if let KeyPick::Zipf { exponent } = *keys { Some(exponent) } else { None };
    each.number(&Setting::new("zipf", texts::ZIPF, texts::ZIPF_HELP, EXPONENT), &mut zipf);
    if let Some(exponent) = zipf {
        *keys = KeyPick::Zipf { exponent };
    }
}
const EXPONENT: super::Scale = ("", 0.0, limits::SHAPE, 0.1, 2.0);

/// When a client sends, if that is given.
pub fn pace(pace: &mut Pace, is_there: bool, each: &mut dyn Visitor) -> bool {
    each.table("pace", is_there, &mut |each| {
        let setting = Setting::choice("pace", texts::PACE, texts::PACE_HELP);
        let is_same = |(.., other): &Kind<Pace>| discriminant(other) == discriminant(pace);
        let old = PACES.iter().position(is_same).unwrap_or(0);
        if !super::choose(each, &setting, &PACES, old, pace) {
            return;
        }
        match pace {
            Pace::Absent | Pace::Silent => {}
            Pace::Closed { think } => {
                let scale = ("ms", 0.0, SPAN, 1.0, 200.0);
                let setting = Setting::new("think_ms", texts::THINK, texts::THINK_HELP, scale).needed();
                each.number(&setting, think);
            }
            Pace::Open { per_second } => {
                let scale = ("per s", 0.0, limits::RATE, 1.0, 500.0);
                let setting = Setting::new("per_second", texts::RATE, texts::RATE_HELP, scale).needed();
                each.number(&setting, per_second);
            }
            Pace::Job { accesses, compute } => {
                let scale = ("", 1.0, f64::from(limits::ACCESSES), 1.0, 100.0);
                let setting = Setting::new("accesses", texts::ACCESSES, texts::ACCESSES_HELP, scale);
                each.number(&setting.needed(), accesses);
                let scale = ("ms", 0.0, SPAN, 1.0, 200.0);
                each.number(&Setting::new("compute_ms", texts::COMPUTE, texts::COMPUTE_HELP, scale), compute);
            }
        }
    })
}

fn mix(mix: &mut Mix, each: &mut dyn Visitor) {
    let mut share = |name, title, help, weight: &mut u16| {
        each.number(&Setting::new(name, title, help, ("", 0.0, 65_535.0, 1.0, 10.0)), weight);
    };
    share("mix_read", texts::READS, texts::READS_HELP, &mut mix.read);
    share("mix_write", texts::WRITES, texts::WRITES_HELP, &mut mix.write);
    share("mix_delete", texts::DELETES, texts::DELETES_HELP, &mut mix.delete);
    share("mix_cas", texts::CAS, texts::CAS_HELP, &mut mix.cas);
    share("mix_add", texts::ADDITIONS, texts::ADDITIONS_HELP, &mut mix.add);
    share("mix_insert", texts::INSERTIONS, texts::INSERTIONS_HELP, &mut mix.insert);
    share("mix_remove", texts::REMOVALS, texts::REMOVALS_HELP, &mut mix.remove);
    share("mix_scan", texts::SCANS, texts::SCANS_HELP, &mut mix.scan);
    share("mix_query_all", texts::QUERIES_OF_ALL, texts::QUERIES_OF_ALL_HELP, &mut mix.query_all);
    share("mix_pair", texts::PAIRS, texts::PAIRS_HELP, &mut mix.pair);
}

fn pattern(keys: &mut KeyPick, each: &mut dyn Visitor) {
    if !kind(each, &Setting::choice("pattern", texts::KEYS, texts::KEYS_HELP), &PATTERNS, keys) {
        return;
    }
    if let KeyPick::Tenants { tenants, .. } | KeyPick::Growing { tenants, .. } = keys {
        let scale = ("", 1.0, f64::from(limits::KEYS), 1.0, 50.0);
        let setting = Setting::new("tenants", texts::TENANTS, texts::TENANTS_HELP, scale).needed();
        each.number(&setting, tenants);
    }
    match keys {
        KeyPick::Uniform | KeyPick::Sequential => {}
        KeyPick::Zipf { exponent } => {
            each.number(&Setting::plain("exponent", ("", 0.0, limits::SHAPE)).needed(), exponent);
        }
        KeyPick::Tenants { exponent, .. } => {
            let (title, help) = (texts::TENANT_SKEW, texts::ZIPF_HELP);
            each.number(&Setting::new("exponent", title, help, EXPONENT), exponent);
        }
        KeyPick::Growing { doubling, .. } => {
            let scale = ("ms", 1.0, limits::TIME.as_ms(), 1.0, 5_000.0);
            let setting = Setting::new("doubling_ms", texts::DOUBLING, texts::DOUBLING_HELP, scale).needed();
            each.number(&setting, doubling);
        }
    }
}
