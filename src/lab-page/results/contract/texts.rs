//! The texts of the protocol's contract.

use netsplit_texts::texts;

texts! {
    CONTRACT = "Contract";
    CONSISTENCY = "Consistency";
    DURABILITY = "Durability";
    NODES_PER_READ = "Nodes needed to read";
    NODES_PER_WRITE = "Nodes needed to write";
    GOAL_IS_NO_GUARANTEE = "A script has a goal instead of a contract. The checks can find a violation in this run, but they can’t prove that the script is correct.";
    FAULT = "Fault";
    STAYS_CORRECT = "Stays correct";
    KEEPS_SERVING = "Stays available";
    YES = "yes";
    NO = "no";
    survived(correct, all, serving) = "Stays correct under {correct} of {all} kinds of fault, and available under {serving}";
    UP_TO_ONE_NODE = "up to 1 node";
    up_to(ms) = "up to {ms} ms";
    up_to_nodes(count) = "up to {count} nodes";
    ANY_ONE_NODE = "any one node";
    all_nodes(count) = "all {count} nodes";
    any_nodes(some, all) = "any {some} of {all} nodes";
    PRIMARY_ALONE = "only the primary";
    primary_and(others) = "the primary and {others} more";
    CONTRACT_PER_SHARD = "These guarantees apply to each shard separately. Nodes, majorities and limits on faults are counted among the replicas of one shard.";
    NODE_OF_KEY = "the node that stores the key";
    all_replicas(count) = "all {count} replicas of the shard";
    any_replicas(some, all) = "any {some} of the shard’s {all} replicas";
    SHARD_PRIMARY_ALONE = "only the shard’s primary";
    shard_primary_and(others) = "the shard’s primary and {others} more";
    LINEARIZABLE = "Each operation [takes effect at one instant](linearizability) between its request and its response, as if there were only one replica.";
    SEQUENTIAL = "All clients see the operations in [one order](sequential-consistency) that respects each client’s own order, but reads may be stale.";
    CAUSAL = "No client sees [an effect before its cause](causal-consistency).";
    EVENTUAL = "Once writes stop and messages get through, all replicas [converge](eventual-consistency).";
    NO_CONSISTENCY = "Replicas may disagree forever.";
}
