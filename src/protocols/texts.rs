//! The explanations that several protocols give while they run. They are only displayed.

use netsplit_texts::texts;

// Why a node refuses or delays a command, and what happens to a pending change.
texts! {
    NEEDS_TRANSFERS = "snapshots need the setting “transfer tickets”";
    NEEDS_A_SET = "this command needs the setting “add to a set”";
    SENDS_TO_ITSELF = "a node can’t send a message to itself";
    NO_LONGER_LEADER = "it is no longer the leader";
    KNOWS_NO_LEADER = "it doesn’t know of a leader";
    IS_MEMBER = "that node is already a member";
    CANT_BE_MEMBER = "that node can't be a member";
    IS_NOT_A_MEMBER = "that node is not a member";
    LAST_MEMBER = "the last member can’t be removed";
    CHANGE_IN_PROGRESS = "the previous membership change is still in progress";
    LEADS_ALREADY = "it is already the leader";
    TRANSFER_IN_PROGRESS = "a leadership transfer is already in progress";
    WAITS_FOR_CHANGE = "this change waits until the previous one is committed";
    WAITS_FOR_OWN_TERM = "this change waits until the leader has committed an entry of its own term";
    NOT_ADDED = "the pending addition of a node is dropped";
    REMOVAL_DROPPED = "the pending removal is dropped";
    CHANGE_NOT_COMMITTED = "a membership change isn’t committed yet, and the next leader may drop it";
    TOO_SLOW = "new entries arrive faster than the node can catch up";
    NOT_RESPONDING = "the node isn’t responding";
    WAITS_FOR_MAJORITY = "the membership change waits until a majority responds";
    CHANGE_TRUNCATED = "they included a membership change, which is dropped";
    BEHIND_SESSION = "it may be missing a write that the client has seen, so it forwards the read";
    IS_PRIMARY = "it is already the primary";
    LOWEST_LEADS = "with these settings, the lowest-numbered node is the primary";
    LOST_MAJORITY = "it has lost contact with a majority";
    NEEDS_CONTROLLER = "the controller has to agree first";
    NOT_IN_SYNC = "it isn’t in the in-sync set";
    NEEDS_FORCE = "a read replica has no vote, so it can be promoted only by force";
    IS_NOT_PRIMARY = "it isn’t the primary";
    PRIMARY_CANT_LEAVE = "it is the primary, so promote another node first";
    IS_REMOVED = "it has been removed from the cluster";
    IS_HANDED_OVER = "its shard is being handed over";
    NEEDS_VOTES = "a majority has to vote for it first";
    NO_HEARTBEAT_YET = "it hasn’t received a heartbeat from its primary yet";
    NOT_THE_CONTROLLER = "this node doesn’t lead the controller";
    IS_IN_CLUSTER = "the node is in the cluster already";
    IS_OUTSIDE_CLUSTER = "the node isn’t in the cluster";
    IS_LAST_NODE = "the last node can’t leave the cluster";
    HAS_NO_SHARDS = "the data isn’t sharded";
    SHARD_MEMBERS_ARE_FIXED = "a shard’s members change only when the controller replaces the shard";
}

// Why a node refuses its vote. These fit on an arrow of the map.
texts! {
    HAS_A_LEADER = "it still has a leader";
    HAS_NEWER_LOG = "its log is newer";
    HAS_VOTED = "it has already voted";
    HAS_NEWER_TERM = "its term is newer";
    HAS_NEWER_EPOCH = "its epoch is newer";
}
