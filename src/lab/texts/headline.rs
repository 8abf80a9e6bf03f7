//! The run in one sentence, such as: “*Five machines* *on three continents* keep the same list. *The majority decides.* Then
//! *Tokyo is cut off*.”

use netsplit_texts::texts;

texts! {
    // How many, and where
    ONE_MACHINE = "One machine";
    machines(number) = "{number} machines";
    IN_ONE_CITY = "in one city";
    IN_ONE_REGION = "in one region";
    ON_THREE_CONTINENTS = "on three continents";
    AROUND_THE_WORLD = "around the world";
    in_cities(names) = "in {names}";
    in_many_cities(number) = "in {number} cities";
    within(distance) = "within {distance}";
    IN_ONE_PLACE = "in one place";
    AND = " and ";
    KEEP_THE_SAME = " keep the same list. ";
    KEEPS_IT = " keeps a list. ";
    SHARE_IT_OUT = " share out a list. ";
    sell_the_same(shops) = "{shops} sell the same seats. ";
    THEN = " Then ";
    STOP = ".";

    // Who decides, and a system that does it like that
    EVERY_COPY = "Every copy must answer.";
    SYNCHRONOUS = "PostgreSQL, all standbys synchronous";
    ONE_FIRST = "One answers at once, and the copies follow.";
    ASYNCHRONOUS = "PostgreSQL, asynchronous";
    SENTINEL = "Asynchronous with automatic failover, as in Redis Sentinel";
    ONE_COPY = "One machine decides, and one copy must answer.";
    ANY_ONE = "PostgreSQL with ANY 1";
    SOME_COPIES = "One machine decides, and some copies must answer.";
    SEMISYNCHRONOUS = "Semisynchronous replication";
    MAJORITY = "The majority decides.";
    RAFT = "Raft, as in etcd and Consul";
    EACH_FIRST = "Each one answers right away, and tells the others later.";
    ONE = "Cassandra with ONE";
    NEARBY = "A majority of the local copies must answer.";
    LOCAL_QUORUM = "Cassandra with LOCAL_QUORUM";
    MOST_COPIES = "There is no leader, and a majority of the copies must answer.";
    QUORUM = "Cassandra with QUORUM";
    ANY_COPIES = "There is no leader, and a set number of copies have to answer.";
    DYNAMO = "Quorums, as in Dynamo";
    GOSSIP = "Each changes its own copy, and the news goes round.";
    CRDTS = "Gossip with CRDTs";

    // What happens
    NEXT = "next";
    INSTEAD = "instead";
    WHERE_THE_LEADER_IS = "that’s where the leader is";
    line_is_cut_one_way(from, to) = "nothing gets from {from} to {to}";
    buys(name, seat) = "{name} buys seat {seat}";
    NOTHING = "nothing happens";
    is_cut_off(name) = "{name} is cut off";
    is_joined_again(name) = "{name} is reconnected";
    is_lost(name) = "{name} is lost";
    comes_back(name) = "{name} comes back";
    line_is_cut(one, other) = "the line between {one} and {other} is cut";
    line_is_mended(one, other) = "the line between {one} and {other} is mended";
    CUT_IN_TWO = "the cluster is cut apart";
    ALL_IS_MENDED = "the cut is mended";
    crashes(name) = "{name} crashes";
    loses_its_disk(name) = "{name} loses its disk";
    is_paused(name) = "{name} is paused";
    goes_on(name) = "{name} goes on";
    becomes_slow(name) = "{name} becomes slow";
    is_quick_again(name) = "{name} is quick again";
    is_moved(name) = "{name} is moved";
    takes_over(name) = "{name} takes over";
    THE_RUN_CHANGES = "the set-up is changed";
    both(first, last) = "{first}, and {last}";
    after_much(first, last) = "{first}, more happens, and finally {last}";
}

pub(crate) const NUMBERS: [&str; 10] =
    ["No", "One", "Two", "Three", "Four", "Five", "Six", "Seven", "Eight", "Nine"];
