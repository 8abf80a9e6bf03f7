//! The texts of faults and of the reasons for lost writes.

use netsplit_texts::texts;

pub(crate) use crate::texts::{DOOMED, PRIMARY};

texts! {
    MAYBE_DOOMED = "may be discarded";
    WILL = "will";
    MAY = "may";
    disk_was_wiped(node) = "{node}’s disk was wiped⟦, and no other replica had the data⟧";
    crashed_without_persistence(node) = "{node} crashed without persistence⟦, and no other replica had the data⟧";
    resynced_after_crash(empty, node) = "{empty} restarted empty⟦, and then {node} discarded its own data to resync⟧";
    resynced_after_wipe(wiped, node) = "{wiped}’s disk was wiped⟦, and then {node} discarded its own data to resync⟧";
    resynced(node) = "{node} discarded its ⟦unreplicated ⟧data to resync⟦ from another node⟧";
    stepped_down(node) = "{node} stepped down for another primary⟦ and discarded its own data⟧";
    crashed_before_flush(node) = "{node} crashed before flushing to disk";
    never_stored(node) = "{node} acknowledged data that no disk held";
    tombstone_expired(node) = "{node} got the deleted value back⟦ after its tombstone had expired⟧";
    kept_older_value(node) = "{node} kept an older value⟦ because its timestamp is newer⟧";

    lagged(new, role) = "{new} was lagging⟦ behind⟧ when it became {role}";
    missed_data(fault, new, role) = "{fault}⟦, so {new} was missing data when it became {role}⟧";
    kept_accepting(old, new, role) = "{old} kept accepting writes⟦ after {new} became {role}⟧";
    wiped_and_promoted(new, role) = "{new}’s disk was wiped⟦ before it became {role}⟧";
    has_taken_over(node, role) = "{node} has taken over as {role}";

    AND = "and";
    and_also(clause, other) = "{clause}⟦ and {other}⟧";
    and_several(clause, others) = "{clause}⟦, {others}⟧";
    and_besides(clause, others) = "{clause}⟦, and {others}⟧";
    rule_and_faults(rule, faults) = "{rule}⟦: {faults}⟧";
    CLIENT = "client";
    SEVERAL_LINKS_ARE_CUT = "several links are cut";
    both(one, other) = "{one} and {other}";
    NODE = "node";
    LEADER = "leader";
    ONLY_REPLICA = "only replica";
    LINKS_ARE_CUT = "links are cut";
    link_is_cut(one, other) = "{one}–{other} is cut";
    is_isolated(name) = "{name} is isolated";
    are_isolated(names) = "{names} are isolated";
    is_down(node) = "{node} is down";
    are_down(nodes) = "{nodes} are down";
    is_paused(node) = "{node} is paused";
    is_slow(node) = "{node} is slow";
    has_slow_disk(node) = "{node}’s disk is slow";
    has_wrong_clock(node) = "{node}’s clock is wrong";
    is_byzantine(node) = "{node} is Byzantine";
    DROPS_MESSAGES = "messages are being dropped";
    DUPLICATES_MESSAGES = "messages are being duplicated";
    REORDERS_MESSAGES = "messages are being reordered";

    is_cut_one_way(from, to) = "⟦the link from ⟧{from} to {to} is cut⟦ one way⟧";
    partition_separates(one, other) = "a partition separates {one} from {other}";
    is_split(parts) = "the network is split into {parts} parts";

    link_was_cut(one, other) = "{one}–{other} was cut";
    was_cut_one_way(from, to) = "the link from {from} to {to} was cut one way";
    was_isolated(name) = "{name} was isolated";
    was_down(node) = "{node} was down";
    was_paused(node) = "{node} was paused";
    partition_separated(one, other) = "a partition separated {one} from {other}";
    was_split(parts) = "the network was split into {parts} parts";

    clock_of(node, error) = "{node}’s clock {error}";
    is(offset) = "is {offset}";
    runs(rate) = "runs {rate}";
    behind(time) = "{time} behind";
    ahead(time) = "{time} ahead";
    slow(rate) = "{rate} slow";
    fast(rate) = "{rate} fast";
    ppm(parts) = "{parts} ppm";

    // Why a request didn't see a write: a sentence about one request, and a clause about many.
    CACHE_ASKS_NO_REPLICA = "The client’s cache served the read, and it asks no replica until the entry expires.";
    cached_while_stale(reason) = "The client’s cache served the read, and the read that filled it was already stale. {reason}";
    A_CACHE_SERVES = "a client’s cache serves them";
    write_was_lost(reason) = "That write was lost, because {reason}.";
    NEWER_WRITE_WAS_LOST = "a newer write was lost";
    forgot_after_wipe(node) = "{node} lost the write when its disk was wiped, and then served the read without it.";
    lost_a_write_in_wipe(node) = "{node}’s disk was wiped";
    old_leader_took_write(role, old, new) = "The old {role}, {old}, committed the write after {new} had replaced it, so {new} didn’t have it.";
    took_over_after_wipe(new, role) = "{new} had the write until its disk was wiped, and then became {role} without it.";
    took_over_without_write(new, role) = "{new} became {role} before the write had been replicated to it.";
    took_over_after_fault(fault, new, role) = "{fault}, so {new} didn’t have the write when it became {role}.";
    new_leader_lacks(role, node) = "the new {role}⟦, {node},⟧ lacks a write";
    old_leader_served_read(role, old, new) = "The old {role}, {old}, kept serving reads after {new} had replaced it and accepted the write.";
    old_leader_serves(role, node) = "the old {role}⟦, {node},⟧ kept serving them";
    missed_the_write(node, when) = "{node} missed the write {when}.";
    missed_a_write(node, when) = "{node} missed a write⟦ {when}⟧";
    while_cut_off_from(node) = "while it was cut off from {node}";
    WHILE_DOWN = "while it was down";
    WHILE_OVERLOADED = "while it was overloaded";
    when_dropped(node) = "when a message from {node} was dropped";
    not_reached_yet(node) = "{node} served the read before the write had reached it.";
    WRITES_ARRIVE_LATE = "writes ⟦are acknowledged before they ⟧reach ⟦every replica⟧⦃some replicas late⦄";
    CANT_CROSS = "writes can’t cross the partition";
    lacked_the_write(node) = "{node} served the read without that write.";

    // Why a request isn't served
    CANT_REACH = "can’t reach";
    CANT_HEAR = "can’t hear from";
    cant_reach(from, verb, to) = "{from} {verb} {to}";
    cant_reach_the(from, verb, role) = "{from} {verb} the {role}";
    lacks_quorum(place, has, all, needed) = "{place}’s side has {has} of {all} nodes and needs {needed}";
    reaches_too_few(node, has, all, needed) = "{node} reaches {has} of {all} nodes and needs {needed}";
    each_reaches_too_few(nodes, needed, all) = "{nodes} each reach fewer than the {needed} of {all} nodes that they need";
    reaches_no_node(clients) = "{clients} can’t reach any node";
    responses_cant_reach(node, client) = "{node}’s responses can’t reach {client}";
    is_overloaded(node) = "{node} is overloaded";
    are_overloaded(nodes) = "{nodes} are overloaded";
    timeout_is_too_short(timeout) = "the ⟦client ⟧timeout of {timeout} is shorter than ⟦the round trips of a request⟧⦃the round trip⦄";
    NETWORK_DROPS_MESSAGES = "the network drops messages";
    MESSAGE_WAS_DROPPED = "a message was dropped";
    responds_with_error(node, why) = "{node} responds with an error⟦ (“{why}”)⟧";
    requests_stall_at(node) = "requests stall at {node}";

    // These follow the name of the node that has the request.
    waits_for(nodes) = "waits for {nodes}";
    is_cut_off_from(verb, nodes) = "{verb} {nodes}";
    DOESNT_GET_IT = "doesn’t get the request";
    RESPONSE_IS_LOST = "responds, but the response is lost";
    RESPONDS_WITH_ERROR = "responds with an error";
    KEEPS_IT_QUEUED = "has the request in its queue";
    CRASHES_WITH_IT = "crashes before it responds";
    HOLDS_IT = "has the request, but doesn’t complete it";

    // The causes of an overload, each followed by what would help.
    ALL_ARE_SATURATED = "all nodes are saturated";
    FEWER_MESSAGES = "Every message takes time, so a script that sends fewer messages can serve more requests.";
    MORE_NODES = "Another node helps if it takes over some of the keys.";
    MORE_REPLICAS = "Another replica helps if it takes over some of the reads.";
    serves_alone(node) = "{node} serves every request alone";
    SHARD_OR_REPLICATE = "Add nodes, and either shard the keys or read from replicas.";
    has_no_shard(node) = "{node} has no shard yet";
    needs_keys(node) = "The other nodes are saturated. {node} can help once it has some of their keys.";
    ALL_APPLY_WRITES = "every replica applies every write";
    takes_every_write(role) = "the {role} takes every write";
    SHARD_THE_WRITES = "More replicas can only share the reads. Shard the keys to share the writes.";
    serves_every_request(role) = "the {role} serves every request";
    READ_ELSEWHERE = "Replicas help only if clients read from them. Shards share the writes too.";
    clients_prefer(requests, node) = "clients send {requests} of their requests to {node}";
    SPREAD_CLIENTS = "Another node helps only if clients send requests to it.";
    forwards(node) = "{node} also forwards requests to other nodes";
    CACHE_THE_MAP = "Clients that cache the shard map contact the right node directly.";
    KEYS_RISE = "rising keys hit one shard at a time";
    HASH_THE_KEYS = "The other nodes wait for their turn. Hashing would spread consecutive keys.";
    hot_key(key, requests) = "one key, {key}, gets {requests} of the requests";
    KEY_IS_INDIVISIBLE = "A key can’t be split, so more shards or nodes can’t spread its load.";
    hot_shard(shard, requests) = "shard {shard} gets {requests} of the requests";
    only_holder(node, shard) = "only {node} can serve shard {shard}";
    needs_some_keys_of(shard) = "A new node helps only if it takes over some of {shard}’s popular keys.";
    split_for(shard, node) = "Split {shard}, so that {node} can take one half.";
    split_and_add(shard) = "A new node alone won’t help. Split {shard}, then add a node to take one half.";
    split_or_add(shard) = "A new node helps only if it takes over part of {shard}, for example after a split.";
    several_shards(node, count, requests) = "{node} has {count} shards, with {requests} of the requests";
    has_most_work(node) = "{node} has more work than the other nodes";
    has_room(node, busy) = "The load is uneven: {node} is only {busy} busy.";
}
