//! The headlines about keys that fail, and about shards that have lost a replica.

use netsplit_scenario::describe::units;
use netsplit_scenario::model::names::Names;

use super::{Cause, Clients, Condition, Health, ShardHealth, texts};
use crate::Shards;
use crate::headline::{Headline, Tone};

/// The number of keys in some of the shards.
fn keys(shards: &Shards<'_>, health: &Health, is_counted: &dyn Fn(&ShardHealth) -> bool) -> u32 {
    let counted = shards.shards.iter().filter(|one| health.shards.get(one.place).is_some_and(is_counted));
    counted.map(|one| one.keys).sum()
}

fn grouped(count: u32) -> String {
    units::grouped(count.into())
}

/// Names the largest loss of service. `None` if every shard serves every client.
pub fn headline(shards: &Shards<'_>, health: &Health, names: &Names) -> Option<Headline> {
    let all = shards.map.owners.len() as u32;
    let count = |is_counted: &dyn Fn(&ShardHealth) -> bool| keys(shards, health, is_counted);
    let working = count(&|shard| shard.condition <= Condition::AtRisk);
    let some = |keys: u32| match keys {
        2.. if keys == all => texts::all_keys(grouped(all)),
        _ => texts::some_keys(grouped(keys), grouped(all)),
    };
    let failing = |title: fn(String) -> String, keys: u32| {
        let (aside, aside_tone) = match (all - keys, working) {
            (0, _) => (String::new(), Tone::Plain),
            (rest, 0) => (texts::others_work_partly(grouped(rest)), Tone::AtRisk),
            _ if health.has_failures => (String::new(), Tone::Plain),
            (1, _) => (texts::OTHER_WORKS.to_owned(), Tone::Good),
            (rest, _) if rest == working => (texts::others_work(grouped(rest)), Tone::Good),
            _ => (texts::some_work_fully(grouped(working)), Tone::Good),
        };
        (keys > 0).then(|| Headline {
            title: title(some(keys)),
            tone: Tone::Bad,
            aside,
            aside_tone,
            shard_part: None,
        })
    };
    let is_erratic =
        |shard: &ShardHealth| shard.condition == Condition::Partial && shard.state.cause != Cause::CutOff;
    let worst = failing(texts::unavailable, count(&|shard| shard.condition == Condition::Unavailable))
        .or_else(|| failing(texts::read_only, count(&|shard| shard.state.fails[1])))
        .or_else(|| failing(texts::unreadable, count(&|shard| shard.state.fails[0])))
        .or_else(|| failing(texts::unreliable, count(&is_erratic)));
    if worst.is_some() {
        return worst;
    }
    let cut_off =
        health.shards.iter().fold(Clients::default(), |set, shard| set.union(shard.state.cut_off()));
    let (first, clients) = (cut_off.iter().next()?, cut_off.iter().count());
    let title =
        if clients == 1 { texts::is_cut_off(names.client(first)) } else { texts::are_cut_off(clients) };
    let (aside, aside_tone) = if clients < names.clients.len() {
        (texts::OTHER_CLIENTS_ARE_SERVED.to_owned(), Tone::Good)
    } else {
        (texts::are_affected(some(all - working)), Tone::Plain)
    };
    Some(Headline { title, tone: Tone::Bad, aside, aside_tone, shard_part: None })
}

/// `None` unless a lost replica is being replaced. It assumes that [`headline`] has found no failure.
pub fn repair_headline(shards: &Shards<'_>, health: &Health) -> Option<Headline> {
    let count = health.shards.iter().filter(|shard| shard.repaired.is_some()).count();
    (count > 0).then(|| warning(shards, health, texts::repairing(units::count(count as u64, texts::SHARD))))
}

/// `None` unless a shard has lost a replica. It assumes that [`headline`] has found no failure.
pub fn at_risk_headline(shards: &Shards<'_>, health: &Health) -> Option<Headline> {
    let count = health.shards.iter().filter(|shard| shard.condition == Condition::AtRisk).count();
    (count > 0).then(|| warning(shards, health, texts::at_risk(units::count(count as u64, texts::SHARD))))
}

fn warning(shards: &Shards<'_>, health: &Health, title: String) -> Headline {
    let aside = match shards.map.owners.len() {
        _ if health.has_failures => String::new(),
        1 => texts::THE_KEY_WORKS.to_owned(),
        keys => texts::all_work(grouped(keys as u32)),
    };
    Headline { title, tone: Tone::AtRisk, aside, aside_tone: Tone::Good, shard_part: None }
}
