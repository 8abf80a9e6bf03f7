//! All user-facing text of the checkers. The messages about files are in [`files`].

pub(crate) mod files;

use netsplit_texts::texts;

texts! {
    // The name of each guarantee, and its explanation for students.
    LINEARIZABLE = "Linearizable";
    LINEARIZABLE_MEANS = "The cluster behaves as if there were one copy of the data. Every operation takes effect at one instant \
        between its request and its response, so once a write is acknowledged, no later read returns anything \
        older.";
    SEQUENTIAL = "Sequential";
    SEQUENTIAL_MEANS = "All clients see the same order of operations, and it preserves each client’s own order. It doesn’t have \
        to match real time, so reads can be stale.";
    CAUSAL_MEMORY = "Causal memory";
    CAUSAL_MEMORY_MEANS = "No client sees an effect without its cause, and each client sees the writes in one order that never \
        changes. Two clients can order concurrent writes differently, and may never agree.";
    CAUSAL_CONVERGENCE = "Causal convergence";
    CAUSAL_CONVERGENCE_MEANS = "No client sees an effect without its cause, and all clients agree on which of two writes is newer. So two \
        replicas that have received the same writes hold the same data.";
    CAUSAL = "Causal";
    CAUSAL_MEANS = "No client sees an effect without its cause: if you have read a value, you also see what its writer had \
        written or read before. Concurrent writes can be seen in any order.";
    PRAM = "PRAM";
    PRAM_MEANS = "You see each client’s writes in the order in which it made them (pipelined RAM). Writes from different \
        clients can arrive in any order, so you might see a reply before the post that it replies to.";
    READ_YOUR_WRITES_BY_CLOCK = "Read your writes, by the clock";
    READ_YOUR_WRITES_BY_CLOCK_MEANS = "After your own write, you never read a value from before it. Real time decides which of two values is older.";
    MONOTONIC_READS_BY_CLOCK = "Monotonic reads, by the clock";
    MONOTONIC_READS_BY_CLOCK_MEANS = "Once you have read a value, you never read an older one. Real time decides which of \
        two values is older.";
    BOUNDED_STALENESS = "Bounded staleness";
    BOUNDED_STALENESS_MEANS = "A read can be stale, but only by a limited number of versions and a limited time. Within those limits, \
        reads can even go backwards.";
    READ_YOUR_WRITES = "Read your writes";
    READ_YOUR_WRITES_MEANS = "After your own write you never read anything older. Post a comment, reload the page, and it \
        is there.";
    MONOTONIC_READS = "Monotonic reads";
    MONOTONIC_READS_MEANS = "Once you have read something, it won’t disappear. Reload the page, and you’ll never see an older version.";
    MONOTONIC_WRITES = "Monotonic writes";
    MONOTONIC_WRITES_MEANS = "If you have seen one of a client’s writes, you also see its earlier writes. If it creates a page and then \
        links to it, you never see the link without the page.";
    WRITES_FOLLOW_READS = "Writes follow reads";
    WRITES_FOLLOW_READS_MEANS = "If you have seen a client’s write, you also see what that client had read before making it. You never see \
        a reply without the post that it replies to.";
    NO_LOST_WRITES = "No acknowledged write lost";
    NO_LOST_WRITES_MEANS = "Once a write is acknowledged, the cluster keeps it until a newer write replaces it.";
    CONVERGES = "Convergence";
    CONVERGES_MEANS = "Once the network has healed and writes stop, all replicas end up with the same data.";
    READ_ATOMIC = "Read atomic";
    READ_ATOMIC_MEANS = "When a client writes several keys together, other clients see either all of those writes or none of them.";
    AGREEMENT = "Agreement";
    AGREEMENT_MEANS = "Only one value is ever chosen for a key, and no node learns a different one.";
    FENCING = "Fencing";
    FENCING_MEANS = "Each grant of the lock has a higher token than the last, and the tokens of the writes that storage accepts never decrease.";
    MUTUAL_EXCLUSION = "Mutual exclusion";
    MUTUAL_EXCLUSION_MEANS = "No two workers hold the lock at the same time, unless the lease of one of them has expired.";
    DELIVERY_ORDER = "Delivery order";
    DELIVERY_ORDER_MEANS = "Every node delivers broadcasts in the selected order: FIFO, causal or total. Immediate delivery is checked against total order.";
    CLOCK_CONDITION = "Clock condition";
    CLOCK_CONDITION_MEANS = "If one event happened before another, both its Lamport timestamp and its vector timestamp are smaller.";
    CONSISTENT_SNAPSHOT = "Consistent snapshot";
    CONSISTENT_SNAPSHOT_MEANS = "A snapshot includes the send of every receipt that it includes, and records exactly the tickets that were in flight.";
    NO_RETRACTION = "No retraction";
    NO_RETRACTION_MEANS = "Once a node has answered the standing query, it never changes its answer.";
    ONLY_IF_CLOCKS_AGREE = "That requires synchronised clocks, because partitioned replicas have no other way to order their writes.";
    UNTIL_THE_BOUND = "All clients can be served as long as the partition is shorter than the staleness bound.";

    // Milestones.
    NEEDS_MILESTONES = "Clients can’t see this property, so it can’t be checked from a history.";
    NEEDS_A_HISTORY = "This property is checked from the history.";
    two_values(key, first, second) = "Two different values were chosen for {key}: {first}, and then {second}.";
    reused_token(service, token, last) = "{service} granted token {token}, even though it had already granted token {last}.";
    two_holders(worker, token, other, its_token) = "{worker} took the lock with token {token} before {other} had released token {its_token}, and neither lease had expired.";
    unfenced(storage, worker, token, other, last) = "{storage} accepted a write from {worker} with token {token} after one from {other} with token {last}.";
    majority_accepted(nodes, value, number) = "a majority ({nodes}) accepted {value} in proposal {number}";
    learned(node, value) = "{node} learned {value}";
    delivered_twice(node, value) = "{node} delivered {value} twice.";
    delivered_early(node, value, missing, sender, verb) = "{node} delivered {value} before {missing}, even though {sender} had {verb} {missing} before it sent {value}.";
    BROADCAST = "broadcast";
    DELIVERED = "delivered";
    different_orders(position, first, second) = "The nodes delivered different sequences: message {position} was {first}, but {second}.";
    value_at(value, node) = "{value} at {node}";
    LAMPORT = "Lamport";
    VECTOR = "vector";
    receipt_not_later(sender, kind, sent, node, received) = "{sender} sent a message with the {kind} timestamp {sent}, but {node} received it with {received}, which isn’t greater.";
    receipt_without_send(node, sender) = "{node}’s recorded balance includes a transfer that {sender} sent after recording its own.";
    wrong_channel_state(sender, node, recorded, actual) = "The number of tickets in flight from {sender} to {node} was {actual}, but the snapshot recorded {recorded}.";
    retracted(node, first, second) = "{node} answered “{first}”, and later “{second}”.";
    event_not_later(node, kind, first, second) = "An event at {node} has the {kind} timestamp {first}, but the next one has {second}, which isn’t greater.";

    // Values and keys.
    NOTHING = "nothing";
    EMPTY_SET = "an empty set";
    forged(node) = "n{node}'s forged value";
    FORGED_TOGETHER = "the colluding nodes' forged value";
    text_value(name) = "the text “{name}”";
    number_value(name) = "the number {name}";
    word_value(name) = "the word {name}";
    quoted(text) = "“{text}”";
    quoted_end(text) = "“…{text}”";
    key_called(name) = "key `{name}`";
    older_value(value) = "the older value {value}";
    older_values(values) = "the older values {values}";
    and(first, second) = "{first} and {second}";
    and_more(some, more) = "{some} and {more} more";

    // Operations, and how they ended.
    READ = "read";
    WRITE = "write";
    CAS = "compare-and-set";
    APPEND = "append";
    ADDITION = "addition";
    INSERTION = "insertion";
    REMOVAL = "removal";
    cas_of(from, to) = "compare-and-set from {from} to {to}";
    of(what, whose) = "{what} of {whose}";
    to(what, key) = "{what} to {key}";
    on(what, key) = "{what} on {key}";
    into(what, key) = "{what} into {key}";
    from(what, key) = "{what} from {key}";
    by(session, what) = "{session}'s {what}";
    returned(value) = "returned {value}";
    found(value) = "found {value}";
    TOOK_EFFECT = "took effect";
    ACKNOWLEDGED = "was acknowledged";
    SUCCEEDED = "succeeded";
    FAILED = "failed";
    REFUSED = "was refused";
    UNKNOWN_OUTCOME = "ended without a known outcome";
    PENDING = "is still in progress";

    // Times and intervals.
    in_brackets(sentence, more) = "{sentence} ({more})";
    JUST_AFTER = "just after";
    ms_after(ms) = "{ms} ms after";
    ONE_EVENT_AFTER = "one event after";
    events_after(events) = "{events} events after";
    at_ms(ms) = "at {ms} ms";
    at_event(event) = "at event {event}";
    from_to_ms(from, to) = "{from} to {to} ms";
    from_to_events(from, to) = "events {from} to {to}";
    from_event(event) = "from event {event}";
    ONE_UNIT_AFTER = "1 time unit after";
    units_after(units) = "{units} time units after";
    at_time(time) = "at time {time}";
    from_to_times(from, to) = "time {from} to {to}";
    from_time(time) = "from time {time}";

    // Stale reads.
    own(session, what) = "{session}'s own {what}";
    and_returned(began, returned) = "{began}, and {returned}";
    as_if_backwards(sentence) = "{sentence}, as if time ran backwards";
    began_after(read, gap, update) = "{read} began {gap} {update} was acknowledged";
    began_after_own(read, gap, update) = "{read} began {gap} its own {update} was acknowledged";
    began_after_own_sum(read, gap, sum) = "{read} began {gap} its own additions, {sum} in all, were acknowledged";
    and_still(began, found) = "{began}, and still {found}";
    but_then(first, second, gap, found) = "{first}; {second} began {gap} that and {found}";
    its_next(first, gap, found) = "{first}; its next one began {gap} that and {found}";
    versions_behind(sentence, versions, allowed) = "{sentence}, which was {versions} behind; allowed: {allowed}";
    ONE_VERSION = "1 version";
    versions(count) = "{count} versions";
    versions_and_ms(versions, ms) = "{versions} and {ms} ms";

    // Responses that no order of the operations explains.
    no_order_on(key, answers) = "No order of the operations on {key} explains all of these results: {answers}";
    earlier_ones(count) = "and {count} earlier ones";
    several_at_once(read, values, origins) = "{read} returned {values} together, but a register holds only one value: they are {origins}";
    several_in_register(read, answer) = "{read} {answer}, but a register holds only one value";
    never_written(value) = "{value}, which no client had written";
    which_nobody_wrote(found) = "{found}, which no client ever wrote";
    before_the_write(found) = "{found}, before any client had begun to write it";
    before_the_insertion(found) = "{found}, before any client had begun to insert it";
    but_only(found, write) = "{found}, but there was only {write}";
    but(sentence, why) = "{sentence}, but {why}";
    there_and_back(first, old, second, new, third) = "{first} returned {old}, then {second} returned {new}, and then {third} returned {old} again, though no \
        client had written it again";
    each_before_the_other(key, one, other, operations) = "On {key}, {one} must have come before {other} and {other} before \
        {one}, and each was written only once: {operations}";
    both_found_nothing(first, second) = "{first} and {second} both found nothing there, but only one can have been the first";
    both_replaced(first, second, value) = "{first} and {second} both replaced {value}, which was there only once";
    failed_on_nothing(cas) = "{cas} failed, though nothing had been written";
    failed_for_no_reason(cas, gap, write) = "{cas} failed, though it began {gap} {write} was acknowledged, and nothing else \
        had been written since";

    // Counters and sets.
    wrong_sum(found, before, others) = "{found}, but {before}, and {others}";
    NO_ADDITION_BEFORE = "no addition was acknowledged before it began";
    additions_before(sum) = "the additions acknowledged before it began add up to {sum}";
    NO_OTHER_ADDITION = "no other was in progress";
    ONE_OTHER_ADDITION = "the one other addition that may have taken effect can't explain the difference";
    other_additions(count) = "the {count} other additions that may have taken effect can't explain the difference";
    wrong_way(sentence) = "{sentence}, but all additions go the other way";
    still_in_it(began, element) = "{began}, and {element} was still in it";
    not_in_it(began, element) = "{began}, and {element} was not in it";
    not_removed(sentence) = "{sentence}, though no client had asked to remove it";
    not_removed_since(sentence) = "{sentence}, though no client had asked to remove it since";
    never_removed(sentence) = "{sentence}, though no client can have removed it";
    inserted_once(sentence) = "{sentence}, though it was inserted only once";
    showed(read, element) = "{read} showed {element}";
    showed_no_more(read, element) = "{read} no longer showed {element}";
    DID_NOT = "did not";
    SHOWED_IT_AGAIN = "showed it again";

    // Sessions that disagree about the order of the writes.
    with_the_likeliest(sentence) = "Each of these reads may have seen one of several writes, but no choice explains them all. With the likeliest choice: {sentence}";
    SOMEBODY = "A client";
    impossible_effect(who, cas) = "{who} saw the effect of {cas}, which can't have succeeded, because the value that it expected was never written";
    failed_alone(cas) = "{cas} failed, though nothing else was ever written there";
    comma(sentence, more) = "{sentence}, {more}";
    which(operation, found) = "{operation}, which {found}";
    effect_before_cause(operations) = "An effect came before its cause. These operations form a cycle, in which each came after the one before it: {operations}";
    before_own_write(answered, write) = "{answered}, even though it came before {write}";
    AND_SO_ON = ", and so on";
    came_after(one, other) = "{one} came after {other}";
    wrote_after(session, value) = "which {session} wrote after {value}";
    wrote_after_reading(session, value) = "which {session} wrote after reading {value}";
    put_in_place_of(session, value) = "which {session} put in place of {value}";
    came_after_with_one(value) = "which came after {value}, with one operation in between";
    came_after_with(value, between) = "which came after {value}, with {between} operations in between";
    and_then(known, read, found) = "{known}, and then {read} {found}";
    FAILED_AS_IF_OLDER = "failed, as if it had found something older";
    no_shared_order(reads) = "The sessions saw the writes in different orders, and no single order explains them all: {reads}";
    no_order_for(session, reads) = "No order of the writes explains everything that {session} saw: {reads}";
    included(element) = "included {element}";
    never_inserted(read, element) = "{read} includes {element}, which no client inserted";
    misses_own_insertion(read, element, session) = "{read} is missing {element}, even though {session} had inserted it";
    misses_element_read(read, element, session) = "{read} is missing {element}, even though an earlier read by {session} included it";
    misses_earlier_insertion(read, later, element, writer) = "{read} includes {later} but not {element}, even though {writer} inserted {element} first";
    misses_cause(read, later, element, writer) = "{read} includes {later} but not {element}, even though {writer} had read {element} before inserting {later}";
    misses_dependency(read, element, operations) = "{read} is missing {element}, even though each of these operations must come before the next: {operations}";
    in_any_order_of_reads(sentence) = "A client had several reads in flight at once, and no order of them explains their results. In one order, {sentence}";
    THEN = ", then ";
    no_order_in_time(operations) = "No order of the operations that fits both their times and each session's own order explains this: {operations}";
    no_single_order(operations) = "No single order of all operations that keeps each session's own order explains this: {operations}";

    // Acknowledged writes that are lost.
    acknowledged_when(operation, sent, when) = "{operation}{sent} was acknowledged {when}";
    sent_to(node) = ", sent to {node},";
    lost_at_rest(acknowledged, node, held) = "{acknowledged}, but no replica has kept it or anything newer: {node} holds {held}";
    gone_at_rest(acknowledged) = "{acknowledged}, but no replica has kept it";
    inserted(value, key) = "{value} was inserted into {key} only once";
    removed(removal, when) = "{removal} was acknowledged {when}";
    back_at_rest(inserted, removed, node) = "{inserted}, and {removed}, but {node} holds it again: it was resurrected";
    wrong_at_rest(key, sum, node, number, what) = "The acknowledged additions to {key} add up to {sum}, but {node} holds {number}: {what}";
    sum_nowhere(key, sum, one, number, other, number_there) = "The acknowledged additions to {key} add up to {sum}, but no replica has all of them exactly once: \
        {one} holds {number} and {other} holds {number_there}";
    is_missing(amount) = "{amount} is missing";
    counted_twice(amount) = "{amount} was counted more than once";
    MISSING_OR_TWICE = "some of it is missing, or was counted more than once";
    whichever_counted(sentence) = "{sentence}, whichever additions with an unknown outcome took effect";
    not_seen_since(sentence) = "{sentence}; no client has seen it since";
    rest_not_seen(sentence) = "{sentence}; no client has seen the rest since";
    one_more_lost(sentence) = "{sentence}, and one more is missing too";
    more_lost(sentence, more) = "{sentence}, and {more} more are missing too";

    // Writes that were made together.
    half_refused(writer, done, refused) = "{writer} wrote two keys together, but only one write was applied: its {done} took effect, and its {refused} was refused";
    half_read(reader, keys, writer, answer, older) = "{reader} read {keys} together, and saw half of what {writer} had written together: the first {answer}, and the second {older}";

    // Replicas that differ.
    still_differ(difference) = "The network has healed and writes have stopped, but {difference}";
    different_values(one, held, key, other, held_there) = "{one} holds {held} for {key} and {other} holds {held_there}";
    missing_value(one, value, key, other) = "{one} holds {value} among the values of {key} and {other} does not";
    more_differences(sentence, count) = "{sentence}; they differ in {count} values";
    down_and_behind(node) = "{node} is down and out of date";

    // Why a verdict is unknown.
    ABOUT_REPLICAS = "This check needs the replicas' final state, which a history shows only if it has final reads";
    NOTHING_TOGETHER = "This check applies to multi-key writes, and the history doesn’t say which writes were made together";
    not_settled(difference) = "Not converged yet: {difference}";
    too_many_overlap(key, steps) = "Too many operations on {key} overlap: no result after {steps} search steps";
    too_many_orders(steps) = "No result after {steps} search steps: too many orders of the operations are possible";
    too_many_choices(steps) = "No result after {steps} search steps: too many values may come from more than one write, or a session had \
        too many operations in flight";
    TOO_LONG = "The history is too long to check within the step budget";
    only_registers_and_sets(answered) = "This model applies only to registers, and to sets whose elements are inserted once and never removed: \
        {answered}, and that doesn't say which writes it saw";
    not_a_register(key, read) = "{key} is not a register, and {read} doesn't show which version it saw";
    several_writers(read, value) = "{read} returned {value}, which may come from more than one write";
    text_hides_writes(key, read) = "{key} is append-only text, and {read} doesn’t show which writes it saw";
    sum_hides_writes(key, read) = "{key} is both incremented and decremented, and {read} doesn't show which changes it saw";
    mixture_hides_writes(key, read) = "{key} is updated in several ways, and {read} doesn't show which updates it saw";
    text_hides_its_writes(key) = "{key} is append-only text, and its value doesn’t show which writes are in it";
    mixture_hides_its_writes(key) = "{key} is updated in several ways, and its value doesn't show which writes are in it";
    late_or_lost(sentence) = "{sentence}. The history doesn't show whether it is delayed or lost";
    missed_and_replaced(read, write) = "{read} missed {write}, which was overwritten before any later read saw it";
    missed_and_removed(read, insertion) = "{read} missed {insertion}, and the element was removed before any client saw it";
    but_also(first, second) = "{first}. But {second}";
    missed_removal(read, removal) = "{read} missed {removal}";
    needs_final_reads(sentence) = "{sentence}. To find out, let the system recover, and then end the test with final reads";
    needs_a_set(sentence) = "{sentence}. To find out, record each write as the insertion of a unique element into a set, and end the test \
        with final reads";
    overwritten_or_lost(sentence) = "{sentence}. A register keeps only its last value, so the history doesn't show whether a write was lost \
        or just overwritten";
    siblings_lack_a_write(read) = "{read} lacks an acknowledged write";
    only_if_linearizable(key) = "{key} has deletes, compare-and-sets or repeated values, so only a linearizable history would show that \
        none of its writes was lost";
    NEEDS_REPLICAS = "During a run, this check needs the replicas' state";
    only_down(sentence, node) = "{sentence}; only {node}, which is down, still holds it";
    lost_or_twice(sentence) = "{sentence}: something was lost, or counted more than once";
    too_often(value, key) = "{value} was inserted into {key} and removed too often to check";
    up_and_down(key) = "{key} goes up and down too often to tell what each read of it saw";
}
