//! The texts of the sentence that describes the cluster.

use netsplit_texts::texts;

texts! {
    AND = " and ";
    nearest_system(system) = "Nearest real system: {system}";

    ONE_NODE = "1 node";
    nodes(count) = "{count} nodes";
    some_nodes(count, all) = "{count} of {all} nodes";
    ONE_SHOP = "1 ticket shop";
    shops(count) = "{count} ticket shops";
    NODES_1_EXPLAINED = "There is nothing to keep in sync, but one failure stops the service.";
    NODES_1_SYSTEM = "a single PostgreSQL server";
    NODES_2_EXPLAINED = "The data has a second replica, but a majority needs both nodes.";
    NODES_2_SYSTEM = "PostgreSQL with one standby";
    NODES_3_EXPLAINED = "The smallest cluster that still has a majority after one failure.";
    NODES_3_SYSTEM = "a typical MongoDB replica set";
    NODES_4_EXPLAINED = "A majority needs three nodes, so it still survives only one failure.";
    NODES_4_SYSTEM = "etcd while it grows from three nodes to five";
    NODES_5_EXPLAINED = "A majority is left after two failures.";
    NODES_5_SYSTEM = "etcd for a production Kubernetes cluster";
    NODES_6_EXPLAINED = "With sharding, six nodes share the load. Without it, a majority survives only two failures, as with five.";
    NODES_6_SYSTEM = "the smallest recommended Redis Cluster";
    NODES_7_EXPLAINED = "A majority is left after three failures.";
    NODES_7_SYSTEM = "the largest recommended etcd cluster";
    NODES_9_EXPLAINED = "A majority is left after four failures, but more replicas mean more messages.";
    NODES_9_SYSTEM = "Cassandra with three nodes in each of three data centres";
    NODES_32_EXPLAINED = "A cluster of this size is usually sharded, with only a few replicas of each key.";
    NODES_32_SYSTEM = "a large Cassandra cluster";

    IN_ONE_CITY = "in one city";
    IN_ONE_CITY_EXPLAINED = "Latency is lowest, but one local outage can take down every node.";
    IN_ONE_CITY_SYSTEM = "a regional Spanner instance";
    IN_TWO_DATA_CENTRES = "in two data centres";
    IN_TWO_DATA_CENTRES_EXPLAINED = "If Ashburn and London are cut apart, at most one of them has a majority.";
    IN_TWO_DATA_CENTRES_SYSTEM = "a main site with a disaster recovery site";
    ACROSS_EUROPE = "across Europe";
    ACROSS_EUROPE_EXPLAINED = "Frankfurt, Paris and London fail independently, but are only milliseconds apart.";
    ACROSS_EUROPE_SYSTEM = "a multi-region Spanner instance";
    ON_THREE_CONTINENTS = "on three continents";
    ON_THREE_CONTINENTS_EXPLAINED = "Ashburn, London and Tokyo. Waiting for another site means crossing an ocean or a continent.";
    ON_THREE_CONTINENTS_SYSTEM = "Spanner’s nam-eur-asia1 configuration";
    AROUND_THE_WORLD = "around the world";
    AROUND_THE_WORLD_EXPLAINED = "Nine cities. Every client has a node nearby, but most other nodes are far away.";
    AROUND_THE_WORLD_SYSTEM = "DynamoDB global tables";
    in_cities(names) = "in {names}";
    AT_ONE_SITE = "at one site";
    at_sites(count) = "at {count} sites";
    within(distance) = "within {distance}";
    IN_ONE_PLACE = "in one place";

    ONE_NODE_PER_SITE = "A request waits for a majority at one site. With one node per site, that is the same as R = W = 1.";

    A_CACHE = "a cache";
    caches(count) = "{count} caches";
    cache_for(lifetime) = "cache for {lifetime}";
    MIXED_CACHES = "caches with different lifetimes";
    NO_CACHE = "no cache";
    NO_CACHE_EXPLAINED = "Every read goes to a node. You can turn a client’s cache on again in Settings.";
    SHORT_CACHE = "cache for 200 ms";
    SHORT_CACHE_EXPLAINED = "A stale value expires soon, but fewer reads hit the cache.";
    MEDIUM_CACHE = "cache for 2 s";
    MEDIUM_CACHE_EXPLAINED = "A client reuses a value for two seconds, even if another client has overwritten it.";
    LONG_CACHE = "cache for 10 s";
    LONG_CACHE_EXPLAINED = "More reads hit the cache, but a stale value lasts longer.";

    NO_SHARDING = "no sharding";
    NO_SHARDING_EXPLAINED = "Every replica stores every key.";
    NO_SHARDING_SYSTEM = "etcd";
    RING = "hash ring sharding";
    RING_EXPLAINED = "Consistent hashing: a new node takes over some keys, and no other key moves.";
    RING_SYSTEM = "Cassandra";
    MODULO = "modulo sharding";
    MODULO_EXPLAINED = "A key belongs to node hash(key) mod n, so a new node reshuffles most keys.";
    MODULO_SYSTEM = "memcached with libmemcached’s default hashing";
    RANGE = "range sharding";
    RANGE_EXPLAINED = "Each shard is a range of sorted keys. Scans are cheap, but one range can get hot.";
    RANGE_SYSTEM = "Bigtable, CockroachDB";
    RENDEZVOUS = "rendezvous hashing";
    RENDEZVOUS_EXPLAINED = "A key belongs to the node with the highest hash(key, node). Few keys move.";
    RENDEZVOUS_SYSTEM = "Apache Ignite";
    JUMP = "jump hashing";
    JUMP_EXPLAINED = "Consistent hashing without a ring. Only the last node can leave cheaply.";
    JUMP_SYSTEM = "ClickHouse’s jumpConsistentHash";
    BOUNDED = "bounded-load hashing";
    BOUNDED_EXPLAINED = "A hash ring on which a full node passes keys on to the next node.";
    BOUNDED_SYSTEM = "HAProxy’s hash-balance-factor";
    ROUND_ROBIN = "round-robin sharding";
    ROUND_ROBIN_EXPLAINED = "Keys are assigned to the nodes in turn. That spreads them evenly, but a new node moves most keys.";
    ROUND_ROBIN_SYSTEM = "round-robin tables in Azure Synapse";
    DIRECTORY = "directory sharding";
    DIRECTORY_EXPLAINED = "A lookup table says where each key is. You edit it by dragging shards between nodes.";
    DIRECTORY_SYSTEM = "the Google File System’s master";
    ONE_SHARD = "a single shard";
    ONE_SHARD_EXPLAINED = "One shard holds all keys. Nodes that aren’t its replicas only forward requests.";
    SHARD_PER_NODE = "one shard per node";
    SHARD_PER_NODE_EXPLAINED = "Two-phase commit already gives each node its own keys. To use a sharding scheme, choose a replication protocol first.";
    CANNOT_SHARD = "With sharding, a client trusts the one node that it contacts, but a Byzantine node could lie. To use \
        sharding, choose another protocol first.";
    NO_BUILT_IN_SHARDING = "no built-in sharding";
    SCRIPT_PLACES_KEYS = "A script decides for itself which nodes store a key. To use a sharding scheme, choose a built-in protocol first.";
    keys_on(nodes) = "each key on {nodes}";
    KEYS_ON_EXPLAINED = "The quorum protocol places each key on N of the nodes, using its own hash ring.";

    REPLICA = "replica";
    with_replicas(replicas) = "with {replicas}";
    with_some_replicas(fewest, most) = "with {fewest} to {most} replicas";
    REPLICAS_1_EXPLAINED = "No replication. Writes cost the least, but a crashed node takes its keys with it.";
    REPLICAS_1_SYSTEM = "memcached";
    REPLICAS_2_EXPLAINED = "Each key is on a second node, so it survives a crash. A majority needs both nodes.";
    REPLICAS_2_SYSTEM = "Elasticsearch’s default of a primary and one replica";
    REPLICAS_3_EXPLAINED = "Each shard still has a majority after one failure. Three nodes apply each write.";
    REPLICAS_3_SYSTEM = "CockroachDB’s default";
    REPLICAS_4_EXPLAINED = "A majority needs three replicas, so it still survives only one failure.";
    REPLICAS_5_EXPLAINED = "Each shard still has a majority after two failures. Five nodes apply each write.";
    REPLICAS_5_SYSTEM = "CockroachDB’s default for its system ranges";
}
