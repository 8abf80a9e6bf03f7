//! The texts about a request's route through the shards.

use netsplit_texts::texts;

// The headline.
texts! {
    route(request, shards) = "{request} → {shards}";
    reads(client, keys) = "{client} reads {keys}";
    writes(client, keys) = "{client} writes {keys}";
    deletes(client, key) = "{client} deletes {key}";
    updates(client, key) = "{client} updates {key}";
    scans(client, first, last) = "{client} scans {first}–{last}";
    ALL_KEYS = "all keys";
    shard(label) = "shard {label}";
    shards(labels) = "shards {labels}";
    KEY = "key";
    SHARD = "shard";
    read_in(keys, shards, time) = "{keys} from {shards} in {time}";
    written_in(keys, shards, time) = "{keys} written to {shards} in {time}";
    some_keys(done, keys) = "{done} of {keys}";
    one_is_missing(keys, shard) = "{keys}: {shard} is missing";
    several_are_missing(keys, shards) = "{keys}: {shards} are missing";
    no_response(keys) = "{keys}: no response";
    DID_NOT_SUCCEED = "It didn’t succeed.";
    and(first, last) = "{first} and {last}";
    and_more(first, number) = "{first} and {number} more";
}

// Roles of nodes.
texts! {
    COORDINATOR = "coordinator";
    LEADER = "leader";
    FOLLOWER = "follower";
    REPLICA = "has the data";
    FORWARDS = "forwards";
    REDIRECTS = "redirects";
    RETURNS = "returns it";
}

// A query's shards and its result.
texts! {
    shard_on(shard, node) = "{shard} on {node}";
    SLOWEST = "slowest";
    NO_RESPONSE = "no response";
    FAILED = "failed";
    waited_for(time, shard) = "The query waited {time} for its slowest shard, {shard}.";
    other_shard(label, time) = "Shard {label} responded after {time}.";
    other_shards(number, time) = "The other {number} shards had responded after {time}.";
    silent(client, keys, shards) = "{client} has no result for {keys}, because {shards} didn’t respond in time.";
    refused(client, keys, shards) = "{client} has no result for {keys}, because {shards} responded with an error.";
    has_value(key, value) = "{key} = {value}";
    result(values) = "Result: {values}.";
    nothing_written(number) = "The query read all {number} keys. None has a value, because no client has written them yet.";
    ONE_IS_EMPTY = "1 key has no value.";
    are_empty(number) = "{number} keys have no value.";
}
