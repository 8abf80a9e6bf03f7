//! The headline of an overloaded cluster.

use netsplit_scenario::describe;
use netsplit_scenario::model::names::Names;

use super::bottleneck::Cause;
use super::{Load, percent, texts};
use crate::headline::{Headline, Tone};

/// `None` while the nodes keep up.
pub fn headline(load: &Load, names: &Names) -> Option<Headline> {
    let bottleneck = load.bottleneck.as_ref()?;
    let name = names.node(bottleneck.node);
    let title = match bottleneck.overloaded {
        1 => texts::is_overloaded(name),
        count if count == bottleneck.members && count > 2 => texts::all_are_overloaded(count),
        count => texts::are_overloaded(count),
    };
    let aside = match &bottleneck.cause {
        Cause::HotShard { label, keys, requests, .. } => {
            texts::hot_shard(label, percent(*keys), percent(*requests))
        }
        Cause::HotKey { key, requests } => texts::hot_key(describe::key(*key), percent(*requests)),
        Cause::SeveralShards { count, requests } => texts::several_shards(name, count, percent(*requests)),
        Cause::RisingKeys => texts::RISING_KEYS.to_owned(),
        Cause::Forwarding => texts::forwards(name),
        Cause::Saturated if bottleneck.without_shard.is_none() && bottleneck.members > 1 => {
            texts::EVEN_LOAD.to_owned()
        }
        _ => bottleneck.without_shard.map(|node| texts::has_no_shard(names.node(node))).unwrap_or_default(),
    };
    Some(Headline { title, tone: Tone::Bad, aside, aside_tone: Tone::Plain, shard_part: None })
}
