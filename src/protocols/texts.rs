//! The reasons that protocols give while they run. A reason that only one protocol gives can instead be a constant in its
//! protocol's folder. The protocols' other texts are in their `about`, `contract`, `profile` and `view`.

pub(crate) use netsplit_sim::reasons::{
    FEWER_THAN_R, NO_LEADER, NO_LOCAL_REPLICA, NO_MAJORITY, NO_MAJORITY_AND_NOTHING_SENT, TOO_FEW_IN_SYNC,
    TOO_MANY_WAIT, VOTES_MISSING,
};
use netsplit_texts::texts;

// Why a request is refused, or why its outcome is unknown.
texts! {
    TOO_OLD = "the request is too old to tell whether it was already executed";
    NO_SETS_HERE = "this store doesn’t support sets";
    NO_CAS_WITHOUT_LEADER = "a leaderless store doesn’t support compare-and-set";
    NO_ADDING_WITHOUT_LEADER = "a leaderless store of registers doesn’t support increments";
    ONLY_REGISTERS = "a register supports only reads and writes";
    FEWER_THAN_W = "too few replicas responded in time for a write quorum";
    TOO_MANY_SIBLINGS = "the key already has 16 siblings, so the client must read them before it writes";
    FORWARDED_TO_NON_REPLICA = "the write was forwarded to a node that doesn’t store the key";
    NO_OWNER = "none of the key’s replicas responded in time";
    CONTRADICT = "the nodes disagree, and no value has enough votes";
    NOT_CONFIRMED = "a majority didn’t acknowledge the write in time";
    NO_SUCH_ELEMENT = "the element isn’t in this replica’s set";
    NO_CAS_WITHOUT_COORDINATION = "compare-and-set needs coordination, and these replicas don’t coordinate";
    HOLDS_REGISTERS = "this store’s registers support only reads and writes";
    HOLDS_COUNTERS = "this store’s counters support only reads and additions";
    HOLDS_SETS = "this store’s sets support only reads, insertions and removals";
    NO_SUCH_KEY = "the key doesn’t exist";
    SHARD_REPLACED = "the shard moved while the write was in progress";
    SET_SHRANK = "the in-sync set fell below its minimum while the write was in progress";
    KEY_IS_LOCKED = "another transaction has locked one of the keys";
    GIVEN_UP = "a participant had already aborted the transaction";
    ONLY_BROADCASTS = "the broadcast protocol supports only reads and writes";
    SHOP_CLOSED = "this shop has closed, and sells nothing more";
    NO_DELETES = "a key can be deleted only if writes overwrite it";
    ALREADY_CHOSEN = "another value has already been chosen for this key";
    WRITE_ONCE = "Paxos chooses one value for each key, and can’t change it";
    OLD_TOKEN = "storage has already seen a higher fencing token";
    NOT_UNDER_LOCK = "the lock’s workers support only reads, writes, deletes and additions";
}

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
    NO_SUCH_COMMAND = "there is no such command";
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
