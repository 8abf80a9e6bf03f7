//! Puts the cause of an overload into words, for the headline and “Why?”.

use netsplit_shards::load::bottleneck::{Bottleneck, Cause};

use super::texts;
use crate::state::run::Run;
use crate::{describe, units};

pub(crate) struct Overload<'a> {
    pub(crate) bottleneck: &'a Bottleneck,
    /// A clause, such as `only n2 can serve shard B`.
    pub(crate) reason: String,
    /// A sentence or two about what would help.
    pub(crate) advice: String,
    /// Whether the advice is only to shard or to add nodes.
    pub(crate) needs_scaling: bool,
}

impl Run {
    /// `None` while the nodes keep up.
    pub(crate) fn overload(&self) -> Option<Overload<'_>> {
        let bottleneck = self.load.bottleneck.as_ref()?;
        let (name, role) = (
            self.place_name(bottleneck.node.into()),
            self.leader_word().or(self.shard_leader_word()).unwrap_or(texts::LEADER),
        );
        let empty = bottleneck.without_shard.map(|node| self.place_name(node.into()));
        let idlest = || {
            let busy = self.load.nodes[bottleneck.idlest.index()].busy.unwrap_or_default();
            texts::has_room(self.place_name(bottleneck.idlest.into()), units::rounded_percent(busy, 0))
        };
        let (reason, advice) = match &bottleneck.cause {
            // Only a script's author knows what another node or sharding would do for it.
            Cause::Saturated | Cause::ReplicatedWrites if self.is_scripted() => {
                (texts::ALL_ARE_SATURATED.to_owned(), texts::FEWER_MESSAGES.to_owned())
            }
            _ if self.is_scripted() => (texts::has_most_work(name), idlest()),
            Cause::Saturated => match (empty, bottleneck.members) {
                (Some(empty), _) => (texts::has_no_shard(empty), texts::needs_keys(empty)),
                (None, 1) => (texts::serves_alone(name), texts::SHARD_OR_REPLICATE.to_owned()),
                (None, _) if self.session.is_sharded() => {
                    (texts::ALL_ARE_SATURATED.to_owned(), texts::MORE_NODES.to_owned())
                }
                (None, _) => (texts::ALL_ARE_SATURATED.to_owned(), texts::MORE_REPLICAS.to_owned()),
            },
            Cause::ReplicatedWrites => {
                (texts::ALL_APPLY_WRITES.to_owned(), texts::SHARD_THE_WRITES.to_owned())
            }
            Cause::LeaderTakesWrites => (texts::takes_every_write(role), texts::SHARD_THE_WRITES.to_owned()),
            Cause::LeaderTakesAll => (texts::serves_every_request(role), texts::READ_ELSEWHERE.to_owned()),
            Cause::Clients(requests) => (
                texts::clients_prefer(units::rounded_percent(*requests, 0), name),
                texts::SPREAD_CLIENTS.to_owned(),
            ),
            Cause::Forwarding => (texts::forwards(name), texts::CACHE_THE_MAP.to_owned()),
            Cause::RisingKeys => (texts::KEYS_RISE.to_owned(), texts::HASH_THE_KEYS.to_owned()),
            Cause::HotKey { key, requests } => (
                texts::hot_key(describe::key(*key), units::rounded_percent(*requests, 0)),
                texts::KEY_IS_INDIVISIBLE.to_owned(),
            ),
            Cause::HotShard { label, requests, has_replicas, .. } => {
                let reason = if *has_replicas {
                    texts::hot_shard(label, units::rounded_percent(*requests, 0))
                } else {
                    texts::only_holder(name, label)
                };
                (reason, self.advice_on_shard(label, empty))
            }
            Cause::SeveralShards { count, requests } => {
                (texts::several_shards(name, count, units::rounded_percent(*requests, 0)), idlest())
            }
            Cause::Unknown => (texts::has_most_work(name), idlest()),
        };
        let needs_scaling = match bottleneck.cause {
            _ if self.is_scripted() => false,
            Cause::Saturated => empty.is_none(),
            Cause::ReplicatedWrites | Cause::LeaderTakesWrites | Cause::LeaderTakesAll => true,
            _ => false,
        };
        Some(Overload { bottleneck, reason, advice, needs_scaling })
    }

    fn advice_on_shard(&self, label: &str, empty: Option<&str>) -> String {
        let partitioning = self.session.scenario().partitioning.as_ref();
        match empty {
            _ if !self.scheme().is_some_and(|scheme| scheme.ordered) => texts::needs_some_keys_of(label),
            Some(empty) => texts::split_for(label, empty),
            // A join doesn't move split points that the scenario has fixed.
            None if partitioning.is_some_and(|chosen| !chosen.blocks.is_empty()) => {
                texts::split_and_add(label)
            }
            None => texts::split_or_add(label),
        }
    }
}
