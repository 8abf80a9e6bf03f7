//! Texts that say whether a guarantee applies to a run, and why not.
//!
//! Each reason is a sentence that can stand alone, or follow “This is expected:”. It must not begin with a proper name.

use netsplit_texts::texts;

texts! {
    expected(reason) = "This is expected: {reason}";
    CHANGED_SINCE = " The settings have changed since then.";
    EARLIER_SETTINGS = "The current settings guarantee this, but earlier settings in this run didn’t.";
    two_reasons(fault, reason) = "{fault} A separate weakness is that {reason}";
    a_bug(protocol, guarantee) = "This is not expected: {protocol} should guarantee {guarantee} with these settings and faults, so this is a bug.";
    script_misses_goal(guarantee) = "This is not expected: the script aims for {guarantee}, so look for a mistake in it.";
    has_a_flaw(guarantee, flaw) = "This is expected: the run has a deliberate flaw ({flaw}). Without it, the protocol guarantees {guarantee}.";
    also_has_a_flaw(expectation, flaw) = "{expectation} The run also has a deliberate flaw ({flaw}).";

    ONLY_FOR_REGISTERS = "This check applies only to registers, but in this run a write doesn’t replace the key’s value";
    EMPTY_STORES = "This check looks at the values in node.store, but the script keeps none there";

    LINEARIZABILITY = "linearizability";
    READ_YOUR_WRITES = "read-your-writes";
    MONOTONIC_READS = "monotonic reads";
    DURABILITY = "durability";
    CONVERGENCE = "convergence";
    READ_ATOMICITY = "read atomicity";
    AGREEMENT = "agreement";
    FENCING = "fencing";
    MUTUAL_EXCLUSION = "mutual exclusion";
    DELIVERY_ORDER = "the delivery order";
    CONSISTENT_SNAPSHOT = "snapshot consistency";
    NO_RETRACTION = "that answers are final";
    CLOCK_CONDITION = "the clock condition";

    GUARANTEED = "Guaranteed with these settings.";
    GOAL_OF_SCRIPT = "The script aims for this guarantee.";
    GUARANTEED_WITHOUT_FLAW = "The correct protocol guarantees this, but the run has a deliberate flaw.";
    GUARANTEED_AT_A_SITE = "Guaranteed only to clients that stay at one site, because writes made elsewhere may not have arrived yet.";

    // Reasons in the settings.
    NOT_GUARANTEED = "These settings don’t provide this guarantee.";
    WEAKER_LEVEL = "A client’s read or write level makes its requests wait for fewer replicas than this guarantee needs.";
    NO_TRANSACTIONS = "This protocol has no transactions, so each key is read and written separately.";
    LAST_WRITE_WINS = "Last-write-wins keeps only the write with the higher timestamp, even if the other one was acknowledged.";
    SESSIONS_SWITCHED = "Session tokens were switched on or off during the run, so a read can miss what its client saw before.";
    SETTINGS_CHANGED = "The settings changed during the run, so nodes may have applied the same writes differently.";
    ONLY_ON_PRIMARY = "An acknowledged write is on the primary’s disk. The read replicas get it a little later.";
    FORCED_READ_REPLICA = "A read replica was promoted by force. Writes never waited for it, so it may be missing acknowledged \
        ones, and the old primary may keep serving requests.";
    CACHED = "A client serves reads from its cache, which can be stale.";
    CHANGES_SITES = "LOCAL_QUORUM covers only one site, and some clients may send requests to more than one.";

    // Faults that the contract doesn't tolerate.
    AFTER_A_WIPE = "A disk was wiped, and these settings assume that disks keep their data.";
    AFTER_A_CRASH = "A node without persistence crashed and lost its data, and these settings assume that nodes keep theirs.";
    CRASH_IS_A_WIPE = "A node without persistence restarts empty, so its crash has the effect of a wiped disk.";
    TOO_MANY_WIPES = "More disks were wiped than these settings tolerate.";
    AFTER_A_LIE = "A node was Byzantine, and these settings assume that nodes don’t lie.";
    TOO_MANY_BYZANTINE = "More nodes were Byzantine than these settings tolerate.";
    AFTER_SKEW = "A node’s clock was wrong, and these settings rely on synchronised clocks.";
    TOO_MUCH_SKEW = "A node’s clock was wrong by more than the uncertainty ε that commit wait allows for.";
    AFTER_DRIFT = "A node’s clock drifted, and these settings rely on clocks that run at the same rate.";
    AFTER_A_DUPLICATE = "The network duplicated a message, and with these settings a duplicate of a refused write can still take effect.";
    AFTER_A_RETRY = "A client retried a write, and with these settings a retry can be applied twice or reach other replicas.";
}
