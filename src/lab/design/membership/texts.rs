//! The texts of adding and removing nodes and clients.

use netsplit_texts::texts;

texts! {
    JOINS_AS_MEMBER = "The node joins now, and catches up first.";
    JOINS_AS_READ_REPLICA = "The node joins now, as a read replica that writes don’t wait for.";
    JOINS_SHARDED = "The node joins now, and the cluster rebalances.";
    RAISES_REPLICATION = "The run will replay from the start, because this node raises the replication factor.";
    CLIENT_JOINS = "The client starts now.";
    joins(name) = "{name} joins the cluster.";
    standby(node) = "{node}, on standby";
    ANYWHERE = "Anywhere";

    NODE_LEAVES = "from now on";
    HANDS_OVER = "it hands over its keys";
    IS_REPLACED = "copy its keys from other replicas";
    CLIENT_LEAVES = "from now on";

    NODE = "node";
    will_replay(nodes, reason) = "The run will replay from the start with {nodes}, because {reason}.";
    was_replayed(nodes) = "The run was replayed from the start with {nodes}.";
    FIXED_GROUP = "this cluster is a fixed group";
    ONE_IS_FIXED = "one of the two clusters is a fixed group";
    ONLY_READ_REPLICAS = "only a read replica can leave during a run";
    TESTS_WHOLE_RUNS = "a design is tested as a whole";

    too_many_nodes(most) = "A run can have at most {most} nodes.";
    too_many_clients(most) = "A run can have at most {most} clients, including those that have left.";
    needs_its_nodes(replicas) = "Each key has {replicas} replicas, so the cluster needs at least {replicas} nodes.";
    LAST_NODE = "The last node can’t be removed.";
    LAST_CLIENT = "The last client can’t be removed.";
    NOT_IN_CLUSTER = "It isn’t in the cluster.";
    ALREADY_LEAVING = "It is already leaving.";
}
