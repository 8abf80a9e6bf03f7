//! The texts about exercises that users read.

netsplit_texts::texts! {
    // Failures.
    ERROR = "The script failed";
    INCOMPLETE = "The script is incomplete";
    NO_MOVE_HANDLER = "This test moves a shard, but the script doesn't call node.onMove.";
    TOO_BUSY = "Too many messages and timers";
    too_many_events(events, time) = "The run reached its limit of {events} events after only {time}. Look for messages that keep causing more messages, or for a timer that fires every few milliseconds.";
    headline(words, name) = "{words} ({name})";
    NOT_LINEARIZABLE = "not linearizable";
    NOT_SEQUENTIAL = "not sequentially consistent";
    NO_READ_YOUR_WRITES = "violates read your writes";
    NO_MONOTONIC_READS = "violates monotonic reads";
    violates(guarantee) = "violates “{guarantee}”";
    missing_after_crash(writer) = "{writer}'s write is missing after a crash";
    missed_write(reader, writer) = "{reader}'s read missed {writer}'s completed write";
    DISAPPEARED = "A value was read, and then it disappeared";
    CAME_BACK = "An overwritten value came back";
    BOTH_ORDERS = "Two writes were seen in opposite orders";
    TWO_WINNERS = "Two competing writes both won";
    no_winner(client) = "{client}'s write was rejected, but no other write had won";
    TAKEN_THEN_EMPTY = "A key was reported as taken, and later as empty";
    too_low(reader) = "{reader} read a total that is too low";
    too_high(reader) = "{reader} read a total that is too high";
    CONTRADICTION = "The responses can't all be right";
    MISSED_OWN_WRITE = "A client didn't see its own write";
    WENT_BACK = "A client saw an older value after a newer one";
    WRONG_TOTAL = "An update is missing, or was applied twice";
    undecided(guarantee) = "The check couldn't decide whether this run is correct ({guarantee})";
    NEVER_WRITTEN = "A read returned a value that was never written";
    never_written(reader, value, key) = "{reader} read {value} from {key}, but no client wrote that value to this key.";
    REFUSED_WRITE = "A rejected write took effect";
    refused_write(writer, value, reader, key) = "{writer} was told that {value} wasn't written, but {reader} read it from {key}. If a write may still take effect, respond with request.giveUp().";
    IMPOSSIBLE_TOTAL = "A read returned an impossible total";
    impossible_total(reader, total, key, least, most) = "{reader} read {total} from {key}, but the additions so far can only give a total from {least} to {most}.";
    DIVERGED = "The nodes ended up with different values (no convergence)";
    final_reads_differ(first, value, key, second, other) = "The nodes had a second without requests or faults, but then {first} read {value} from {key}, and {second} read {other}.";
    NOTHING = "nothing";
    UNAVAILABLE = "A request wasn't served";
    REDIRECTED = "A client was redirected";
    redirected(client, node) = "{client} was redirected to {node}. In this exercise, each client’s own node has to serve it.";
    request_failed(client, call, outcome) = "{client} asked to {call}, but {outcome}. A solution has to serve this request.";
    NO_RECOVERY = "The nodes didn't recover";
    final_read_failed(client, call, outcome) = "After a second without faults, {client} asked to {call}, but {outcome}.";
    no_response(time) = "there was no response within {time}";
    source_too_long(most, found) = "a solution may have at most {most} bytes, but this one has {found}";
    DAMAGED_SOLUTION = "The solution in this link is damaged or incomplete. Ask for the whole link again.";

    // Mistakes in an exercise's file.
    expected(what) = "expected {what}";
    bad_id(most, found) = "the name of an exercise's folder may have at most {most} lower-case letters, digits and hyphens, but it is {found}";
    A_NUMBER = "a whole number";
    A_TEXT = "text";
    A_TABLE = "a table";
    AN_ITEM = "a list with at least one item";
    up_to(most) = "a whole number from 0 to {most}";
    an_amount(most) = "a whole number from -{most} to {most}";
    NOT_IN_RUN = "the solution is the protocol, and the tests have the steps, so remove this field";
    ONLY_FOR_REQUESTS = "only a request can have `concurrent` or `may_fail`";
    WAIT_TOO_LONG = "expected a wait of at most a minute";
    ONLY_MOVES = "expected the command move-shard-0, move-shard-1 or move-shard-2, with a target; a cluster has at most one shard for each node";
    NAMES_A_KIND = "a test can edit only a single request or response, because it doesn't know a solution's messages; between nodes, use cut or set-link";
    UNSUPPORTED_STEP = "a test can't use this action; expected a read, write, add or cas, a cut, crash, pause or its repair, clock, set-link, a move of a shard, or an edit of a client's message";
}
