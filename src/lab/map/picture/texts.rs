//! The map's labels and screen reader texts.

use netsplit_texts::texts;

texts! {
    // Links
    ms(time) = "{time} ms";
    changed_ms(before, now) = "{before} → {now} ms";
    ROUND_TRIP = " round trip";
    length_and_trip(length, time) = "{length} · {time}{ROUND_TRIP}";
    LIMITING_TRIP = "round trip that limits writes";
    LIMITING_TRIP_ESTIMATE = "limiting round trip (estimate)";
    CLIENT_TRIP = "slowest client’s round trip";
    CLIENT_TRIP_ESTIMATE = "client’s round trip (estimate)";
    ESTIMATE = "estimate";
    LIMITS_WRITES = ". This round trip limits writes";
    LINK_IS_WHOLE = "whole; press to cut";
    some_are_cut(cut, links) = "{cut} of {links} links cut";
    LINK_CUT = "cut";
    LINK_IS_CUT = "cut; press to heal";
    spoken_link(one, other, length, delay, round_trip, state) = "Link {one} to {other}, {length}, {delay} one way, \
        {round_trip} round trip, {state}";
    cut_one_way(from, to) = "cut {from} to {to}";
    spoken_cut_one_way(from, to) = "cut from {from} to {to} only; press to heal";

    // Drags
    was(site) = "was {site}";
    was_here(name) = "{name} was here";
    CLIENTS_MOVE_TOO = "Moving a site moves its clients too.";

    // Nodes
    spoken_node(node) = "Node {node}";
    OUT_OF_SIGHT = "out of sight";
    spoken_out_of_sight(node) = "Node {node}, out of sight";
    LIES = "lies";
    SLOW = "slow";
    LEADS = "leads";
    in_line(count) = "{count} messages waiting";
    no_value(key) = "{key} has no value here";
    is_value(key, value) = "{key} is {value}";
    several_values(count) = "{count} values";
    has_values(key, count, values) = "{key} has {count} values: {values}";
    holds_shards(shards) = ", holds shards {shards}";
    STANDS_BY = ", on standby outside the cluster";
    STANDBY = "standby";

    // Clients
    spoken_client(client, node) = "Client {client}, talks to {node}";
    last(saw) = "last {saw}";
    stale(saw) = "{saw}: stale";
    READ_NOTHING = "read nothing";
    read(value) = "read {value}";
    read_values(count) = "read {count} values";
    wrote(value) = "wrote {value}";
    done(what) = "{what} done";
}
