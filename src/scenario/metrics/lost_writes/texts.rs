//! Texts that explain why an acknowledged write was lost.

use netsplit_texts::texts;

pub(super) use crate::describe::texts::{ACKNOWLEDGED_WRITE, was, were};

texts! {
    writes_lost(count, of, holders, began, at, why) = "{count} of {of} lost. {holders}{began} {at}, {why}.";
    AT = "At";
    BEGAN_AT = "First, at";
    IT = "it";
    THEM = "them";
    HOLDER = "node";
    applied_only_on(node, them) = "Only {node} had applied {them}. ";
    applied_on(nodes, them) = "{nodes} had applied {them}. ";
    each_applied_on_some(nodes) = "Each had been applied on at least one of {nodes}. ";
    overwritten_unseen(node) = "{node} kept a concurrent write with a newer timestamp";
    tombstone_expired(node) = "{node} got the deleted value back after its tombstone had expired";
    discarded(node) = "{node} discarded the only remaining copy";
    resynced(node, from) = "{node} resynced from {from} and discarded the only remaining copy";
    resynced_from_wiped(node, from, at) = "{node} discarded the only remaining copy to resync from {from}, whose disk had been wiped at {at}";
    resynced_from_empty(node, from, at) = "{node} discarded the only remaining copy to resync from {from}, which had crashed without persistence at {at}";
    crashed_without_persistence(node) = "{node} crashed without persistence, and it held the only remaining copy";
    crashed_before_disk(node) = "{node} crashed before flushing the only remaining copy to disk";
    disk_wiped(node) = "{node}’s disk was wiped, and it held the only remaining copy";
    never_stored(node) = "{node}’s acknowledgement arrived, but no disk held the write";
    older_with_newer_timestamp(node) = "{node} kept an older value because its timestamp is newer";
    may_be_lost(count, of, why) = "{count} of {of} may be lost, because {why}.";
    some_of_them(count) = "{count} of them";
    on_no_disk(them) = "no disk has {them}, and only a message in flight or a node’s memory can restore the data";
    missing_from(node, them) = "{node} lacks {them}, and its data may replace that of the other replicas";
    on_minority(them) = "a majority of the acceptors lacks {them}, and can choose another value";
    undelivered(them) = "no node has delivered {them}, and a wiped node can use the same sequence numbers again";
    outdated(them) = "an older value has a newer timestamp, and would replace {them}";
    deleted_value_on(node, them) = "{node} has missed {them}, and can bring deleted data back once the tombstone expires";
}
