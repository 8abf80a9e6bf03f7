//! The words of the questions and their explanations.

use netsplit_texts::texts;

/// Values whose names say nothing about which is newer.
pub(crate) const VALUES: [&str; 6] = ["fig", "kiwi", "lime", "mango", "pear", "plum"];
pub(crate) const ELEMENTS: [&str; 4] = ["eggs", "jam", "milk", "tea"];
pub(crate) const ACCEPTOR_HEADINGS: [&str; 3] = ["acceptor", "number", "value"];
pub(crate) const REPLICA_HEADINGS: [&str; 3] = ["replica", "value", "timestamp"];
pub(crate) const ROUTE_HEADINGS: [&str; 3] = ["", "first read", "second read"];
pub(crate) const ARRIVAL_HEADINGS: [&str; 3] = ["update", "number", "arrived at"];
pub(crate) const PURCHASE_HEADINGS: [&str; 2] = ["", "buys at"];
pub(crate) const WRITER_HEADINGS: [&str; 3] = ["", "has read", "writes"];
/// By the number of sales that have arrived.
pub(crate) const SALES_SEEN: [&str; 4] =
    ["none of them has", "only the first has", "only the first two have", "all three have"];
/// The diagram's words for a key that was never written.
pub(crate) const NO_VALUE: [&str; 2] = ["empty", "nothing"];

// The titles of the kinds.
texts! {
    AVAILABILITY = "Availability of a design";
    STALE_READ = "Stale reads";
    PARTITION = "Network partitions";
    WRITE_LATENCY = "Replicated writes";
    MOVING_KEYS = "Keys that move";
    CONSISTENCY_MODELS = "Consistency models";
    TIMESTAMPS = "Causality and timestamps";
    DELIVERY = "Delivery order";
    RAFT_ELECTION = "Raft logs and elections";
    PAXOS_VALUE = "Paxos proposals";
    QUORUM_READ = "Quorum reads";
    MERGE = "Merging replicas";
    ALL_TOPICS = "All topics";
    chapter(number) = "Chapter {number}";
}

// Entries and addresses.
texts! {
    named(name, value) = "{name}: {value}";
    numbered_cell(value, heading, number) = "{value} at {heading} {number}";
    SELECT_SOMETHING = "Select an answer first.";
    field_is_empty(field) = "Enter a number for “{field}” first.";
    not_a_number(field, typed) = "“{field}” needs a number such as 42 or 97.2, but you entered “{typed}”.";
    VERSION_PART = "version";
    REVISION_PART = "revision";
    CHAPTER_PART = "chapter";
    SEED_PART = "seed";
    damaged_link(part, found, example) = "This quiz link is cut off or damaged: it has “{found}” where its {part} should be. A whole link ends like this: {example}";
    link_too_long(rest) = "This quiz link is damaged: it should end with its seed, but continues with “{rest}”.";
    unknown_version(found, known) = "This quiz needs version {found} of the question generator, but this copy of Netsplit has only versions 1 to {known}. Reload the page, or update your offline copy.";
    unknown_revision(found, known) = "This quiz needs revision {found} of the simulator, for which this copy of Netsplit has no quizzes. Its latest revision is {known}. Reload the page, or update your offline copy.";
    unknown_chapter(found) = "This quiz link names chapter {found}, but only chapters 1 to 5 have a quiz.";
    unknown_topic(found, ids) = "There’s no practice topic called “{found}”. The address can name a chapter, from chapter-1 to chapter-5, or one of these: {ids}.";
}

// Availability.
texts! {
    availability_given(replicas, quorum) = "A store has {replicas} replicas at three sites, and a write needs {quorum} of them. Sites fail independently, and a replica is down exactly when its site is. Clients can reach every site that is up.";
    AVAILABILITY_ASK = "What percentage of the time can a write succeed? Give one decimal.";
    AVAILABILITY_FIELD = "Availability";
    uptime(percent) = "up {percent}% of the time";
    ALL_SITES_UP = "All sites up";
    sites_down(sites) = "{sites} down";
    write_succeeds(case) = "{case}: succeeds";
    write_fails(case) = "{case}: fails";
    case_probability(case, formula, percent) = "{case}: {formula} = {percent}%";
    availability_explained(cases) = "Add up the probabilities of the cases that leave enough replicas:\n{cases}";
}

// Downtime.
texts! {
    needs_any(machines) = "A shop has {machines} machines, and is open while at least one of them is up. Each machine fails at random times, independently of the rest.";
    needs_all(machines) = "A shop has {machines} machines, and needs every one of them, so it closes whenever any machine is down. Each machine fails at random times, independently of the rest.";
    DOWNTIME_ASK = "How much of the time is the shop closed?";
    THE_SHOP = "Shop";
    machine(number) = "Machine {number}";
    percent(number) = "{number}%";
    down(percent) = "down {percent}";
    OF_THE_TIME = "of the time";
    machines_described(machines, percent) = "Each of the {machines} machines is down {percent} of the time.";
    needs_any_explained(formula, closed) = "The shop closes only while its machines are all down together, which is rare: {formula} = {closed} of the time.";
    needs_all_explained(formula, open, closed) = "Any failure closes the shop, so it’s down more often than a single machine. Its machines are all up {formula} = {open} of the time, and it’s closed for the other {closed}.";
}

// Surviving shards.
texts! {
    SHARDS_GIVEN = "A store’s keys are split into four shards, A to D. Each row shows the shards that one server stores. Now two of the servers are destroyed.";
    SHARDS_ASK = "Which shards survive?";
    DESTROYED = "destroyed";
    shard(name) = "Shard {name}";
    shard_survives(servers) = "It’s still stored on {servers}.";
    shard_is_lost(servers) = "It was stored only on {servers}.";
    SHARDS_EXPLAINED = "A shard survives as long as one of its replicas does. Two replicas protect it against the loss of any one server, but not against the loss of both.";
}

// Stale reads.
texts! {
    stale_read_given(seats) = "Each shop shows its own copy of the number of free seats, which starts at {seats}. London sends news of each sale immediately. The map shows how many milliseconds (ms) the news takes.";
    stale_read_ask(shop) = "How many free seats does Chie see in {shop}?";
    AT_FIRST = "seats at first";
    WINDOWS_DESCRIBED = "The shops’ windows show the seats at first. ";
    news_described(ms, shop) = "News takes {ms} ms from London to {shop}. ";
    sells_seat(left) = "London sells a seat, leaving {left}.";
    looks_in(shop) = "Chie reads the number in {shop}.";
    seats(count) = "{count} seats";
    sales_arrive(ms, shop, times) = "News takes {ms} ms to reach {shop}, so the sales arrive there at {times} ms.";
    sales_seen(ms, sales, seats) = "At {ms} ms, {sales} arrived, so Chie sees {seats} seats.";
    READ_IS_FRESH = "Her read is up to date.";
    READ_IS_STALE = "Her read is stale.";
    DIAGRAM_LEGEND = "Each band shows a shop’s copy over time, and each arrow is a message.";
    THE_READ = "Chie’s read";
}

// Monotonic reads.
texts! {
    monotonic_given(london, cairo, tokyo) = "London has sold two seats, and has {london} left. Its news is delayed, so Cairo still shows {cairo} and Tokyo shows {tokyo}. Meanwhile, each customer reads the number twice, at the shops in the table.";
    MONOTONIC_ASK = "Whose reads violate monotonic reads?";
    goes_back(first, second) = "The reads return {first} and then {second}, which is older.";
    never_goes_back(first, second) = "The reads return {first} and then {second}, which isn’t older.";
    MONOTONIC_EXPLAINED = "With monotonic reads, a client never reads an older value than one that it has already read. Its reads may still be stale, and may come from different shops.";
}

// Network partitions.
texts! {
    HUB_GIVEN = "Before a shop offers its customer a seat, it tries to check with London. Now some cables are cut. The map shows what each shop chooses when it can’t reach London.";
    MAJORITY_GIVEN = "Before a shop serves a read, it tries to check with a majority of the five shops, counting itself. Messages can pass along several cables. The map shows what each shop chooses when the check fails.";
    PARTITION_ASK = "Who is still served during this partition?";
    AVAILABILITY_CHOSEN = "availability";
    CONSISTENCY_CHOSEN = "consistency";
    CUT = "cut";
    FREE = "free";
    shop_described(customer, shop, choice) = "{customer} is at the {shop} shop, which chooses {choice}. ";
    cable_is_cut(one, other) = "The cable between {one} and {other} is cut. ";
    cable_works(one, other) = "The cable between {one} and {other} works. ";
    reaches_hub(shop) = "{shop} can still reach London";
    misses_hub(shop) = "{shop} can’t reach London";
    reaches_majority(shop, count) = "{shop}’s side is a majority, with {count} of the 5 shops";
    misses_majority(shop, count) = "{shop}’s side has only {count} of the 5 shops";
    serves_as_usual(reach) = "{reach}, so it serves its customer as usual.";
    serves_anyway(reach) = "{reach}, but it stays available by using its own copy.";
    refuses(reach) = "{reach}, so it refuses in order to stay consistent.";
    request_of(customer) = "{customer}’s request";
    PARTITION_EXPLAINED = "Only a shop that is cut off has to choose. If it chooses availability, it keeps serving, and may offer a seat that is already sold. If it chooses consistency, it turns its customers away.";
}

// Write latency.
texts! {
    latency_given(quorum) = "Ada sends a write to n1, which stores it and sends it to all other replicas at the same time. n1 responds once it knows that {quorum} of the replicas, counting itself, stored the write. The map shows one-way delays, and nothing else takes time.";
    LATENCY_ASK = "How long does Ada wait for the response?";
    LATENCY_FIELD = "Latency";
    delay(ms) = "{ms} ms";
    link_described(name, ms) = "The delay between n1 and {name} is {ms} ms. ";
    crash_described(name) = "{name} has crashed. ";
    latency_explained(others, node, client_ms, node_ms, total) = "n1 needs acknowledgements from {others} of the other replicas, and the last one that it needs comes from {node}. Ada waits for her own round trip and for that one: 2 × {client_ms} + 2 × {node_ms} = {total} ms.";
    latency_explained_alone(client_ms, total) = "n1 is enough by itself, so it replicates in the background. Ada waits only for her own round trip: 2 × {client_ms} = {total} ms.";
    THE_WRITE = "Ada’s write";
}

// Lost writes.
texts! {
    lost_writes_given(delay, cut, crash) = "London, the primary, replies “ok” to each purchase immediately, and sends Cairo a copy that takes {delay} ms. At {cut} ms their link is cut, which also drops the copies in flight. At {crash} ms London crashes for good. After Eli’s attempt, Cairo takes over.";
    LOST_WRITES_ASK = "Who gets an “ok” for a purchase that is then lost?";
    NEVER_ACKNOWLEDGED = "London has already crashed, so there is no “ok”.";
    copy_arrives(ms) = "The copy reaches Cairo at {ms} ms, before the cut.";
    copy_is_lost(ms) = "The copy would have arrived at {ms} ms, after the cut.";
    THE_COPIES = "The copies";
    LOST_WRITES_EXPLAINED = "With asynchronous replication, “ok” means only that the primary has the write. A failover loses every write that hasn’t reached the backup.";
}

// Keys that move.
texts! {
    ring_given(positions) = "On this hash ring, the circles are keys, labelled with their hashes. A key belongs to the next node clockwise. Node D is new, and joins at {positions}.";
    modulo_given(before, after) = "The nodes are numbered from 0. Divide a key’s hash by the number of nodes, and the remainder (“mod”) picks its node. The cluster grows from {before} to {after} nodes.";
    MOVING_ASK = "Which keys move to a different node?";
    CLOCKWISE = "hashes 0 to 99, clockwise";
    KEY_HEADING = "key";
    HASH_HEADING = "hash";
    key(hash) = "key {hash}";
    ring_described(hashes, nodes) = "The ring has the {hashes}. {nodes}";
    point_described(node, hash) = "Node {node} is at {hash}.";
    key_stays(node) = "It stays on {node}.";
    key_moves(from, to) = "It moves from {from} to {to}.";
    remainders(hash, before, old, after, new) = "{hash} mod {before} = {old}, and {hash} mod {after} = {new}.";
    RING_EXPLAINED = "D takes only the keys between each of its positions and the node before that position. No other key moves.";
    modulo_explained(before, after) = "A key stays only if its hash has the same remainder for both sizes of the cluster. On average, {before} of every {after} keys move. Consistent hashing would move only 1 in {after} on average, and only to the new node.";
}

// Consistency models.
texts! {
    HISTORY_GIVEN = "Each bar is an operation on a register, from its request to its response. A read that finds no value returns “nothing”, and every register starts without one.";
    HISTORY_ASK = "Which is the strongest of these models that the history satisfies?";
    SHORT_HISTORY_GIVEN = "The clients write and read one key, x. Each bar is an operation, from its request to its response. At the start x has no value, so a read would return “nothing”.";
    SHORT_HISTORY_ASK = "Which is the strongest model that this run satisfies?";
    LINEARIZABLE = "Linearizability";
    SEQUENTIAL = "Sequential consistency";
    CAUSAL = "Causal consistency";
    NO_MODEL = "None of these";
    NOTHING = "nothing";
    violated(witness) = "It’s violated. {witness}.";
    witness_of(model) = "{model}: the violation";
    IMPLIED = "It holds too, because a stronger model does.";
    CAUSAL_HOLDS = "It holds, because no read misses a write that its client depends on. Clients may see concurrent writes in different orders.";
    holds_in_real_time(order) = "It holds, because this order explains every read and respects real time: {order}.";
    holds_in_order(order) = "It holds, because this order explains every read and keeps each client’s own order: {order}.";
    reads(client, key, value) = "{client} reads {key} = {value}";
    writes(client, key, value) = "{client} writes {key} = {value}";
    HISTORY_EXPLAINED = "Linearizability needs one order of all operations in which each read returns the latest write to its key, and which respects real time. Sequential consistency needs such an order too, but it only has to respect each client’s own order.";
    CAUSAL_MODEL_EXPLAINED = "Causal consistency needs only that no client sees an effect without its cause.";
}

// Timestamps.
texts! {
    LAMPORT_GIVEN = "Each circle is an event: a local step, a send or a receipt. Every Lamport clock starts at 0 and counts in steps of one. Every event advances it, including a receipt.";
    VECTOR_GIVEN = "Each circle is an event: a local step, a send or a receipt. Every vector clock starts at [0,0,0], and every event adds one to its node’s own entry.";
    lamport_ask(event) = "What is the Lamport timestamp of event {event}?";
    vector_ask(event) = "What is the vector timestamp of event {event}?";
    LAMPORT_FIELD = "Timestamp";
    lamport_receipt(node, before, carried, result) = "A receipt takes the maximum of the node’s clock and the message’s timestamp, and adds 1. {node}’s clock is {before} and the message carries {carried}, so the result is {result}.";
    lamport_step(node, before, result) = "A local step or a send adds 1 to the node’s clock. {node}’s previous event has {before}, so the result is {result}.";
    vector_receipt(node, before, carried, result) = "A receipt takes the maximum of each entry, and then adds 1 to the node’s own entry. {node}’s clock is {before} and the message carries {carried}, so the result is {result}. Each entry counts one node’s events in this event’s causal past, including the event itself.";
    vector_step(node, before, result) = "A local step or a send adds 1 to the node’s own entry. {node}’s previous event has {before}, so the result is {result}. Each entry counts one node’s events in this event’s causal past, including the event itself.";
    PAST_GIVEN = "Each circle is an event: a local step, a send or a receipt. The three computers communicate only through the messages that are drawn.";
    past_ask(event) = "Which of these events “happened before” event {event}?";
    past_explained(event) = "An event happened before {event} only if a path leads from it to {event}, forwards along lanes and arrows. An event that is only earlier by the clock is concurrent with {event}.";
    CAUSAL_PAST = "The event’s past";
    ALL_TIMESTAMPS = "All timestamps";
}

// Delivery order.
texts! {
    DELIVERY_GIVEN = "Ada, Bo and Chie broadcast messages. Each message’s vector counts the broadcasts that its sender had delivered from each of them, including the message itself. The first row counts those that Dev has delivered.";
    delivery_ask(order) = "Under {order} order, which messages could Dev deliver next?";
    CAUSAL_ORDER = "causal";
    FIFO_ORDER = "FIFO";
    sent_by(sender) = "from {sender}";
    DELIVERED_SO_FAR = "delivered";
    DELIVERED = "Dev delivers it as soon as it arrives.";
    held_back(messages) = "Dev holds it back until it has delivered {messages}.";
    arrives(message) = "{message} arrives";
    IN_FLIGHT = "The diagram leaves out messages that are still in flight at its end.";
    CAUSAL_EXPLAINED = "Under causal order, the sender’s entry must be exactly one more than Dev’s, and no other entry may be higher than Dev’s.";
    FIFO_EXPLAINED = "Under FIFO order, the sender’s entry must be exactly one more than Dev’s, and the other entries don’t matter.";
}

// Total order.
texts! {
    TOTAL_ORDER_GIVEN = "Under total order broadcast, the sequencer in London numbers the updates, starting at 1. The table shows all the updates that have reached Tokyo so far.";
    TOTAL_ORDER_ASK = "Which updates has Tokyo delivered by now?";
    THE_UPDATES = "The updates";
    total_order_explained(missing) = "Tokyo delivers updates in the order of their numbers, whenever they arrive. It has every number below {missing}, so it has delivered those. It holds back any higher number until {missing} arrives.";
}

// Raft.
texts! {
    RAFT_GIVEN = "These are the logs of a Raft cluster of five nodes that has no leader. Each box is an entry, and shows the term in which it was created. All running nodes can reach each other, and a crashed node stays down.";
    RAFT_ASK = "Which nodes could win the next election?";
    INDEX_HEADING = "index";
    CRASHED = "crashed";
    wins_with(voters) = "It wins with the votes of {voters}.";
    loses_with(voters) = "Only {voters} would vote for it.";
    times_out_first(node) = "{node} campaigns";
    LAGGING_EXPLAINED = "A node refuses a candidate whose log is older than its own. These logs differ only in length, so the shorter log is the older one. A candidate needs three of the five votes, counting its own.";
    RAFT_EXPLAINED = "A node votes only for a candidate whose log is at least as up to date as its own. The log whose last entry has the higher term is more up to date, and if those terms are equal, the longer log is. A candidate needs three of the five votes, counting its own.";
}

// Committed entries.
texts! {
    commit_given(leader) = "These are the logs of a Raft cluster of five nodes. Each box is an entry, and shows its term. All entries come from the current leader, {leader}, which knows what each follower has stored.";
    COMMIT_ASK = "What is the index of the last committed entry?";
    INDEX_FIELD = "Index";
    entry_title(index) = "Entry {index}";
    entry(index) = "entry {index}";
    commit_explained(index, holders, fewer) = "An entry of the leader’s term is committed once a majority has stored it: three of five nodes, counting the leader. Entry {index} is on {holders}, but the next one is only on {fewer}.";
}

// Paxos.
texts! {
    paxos_given(value, number) = "The table shows the last proposal that each of five Paxos acceptors has accepted. Ada would like “{value}” to be chosen. She sends Prepare with the number {number}, and three acceptors respond with a promise.";
    PAXOS_ASK = "Which value does Ada send in her Accept messages?";
    NONE = "none";
    PROMISES = "promises";
    NO_RESPONSE = "no response";
    own_value(value) = "{value} (her own)";
    PAXOS_FREE = "None of the three promises reports an accepted proposal, so no value can have been chosen, and Ada may propose her own. She doesn’t know what the other two acceptors have accepted.";
    paxos_bound(number, acceptor, value) = "A proposer must adopt the value of the highest-numbered proposal that its promises report, because for all it knows, that value is already chosen. Here it is number {number}, from {acceptor}, with the value “{value}”. Acceptors that don’t respond play no part.";
    ADAS_PROPOSAL = "Ada’s proposal";
}

// Quorum reads.
texts! {
    quorum_given(replicas, quorum) = "Earlier writes reached only some of a key’s {replicas} replicas, and no more updates arrive. Ada’s read waits for any R = {quorum} replicas, and returns the value with the highest timestamp among their responses.";
    QUORUM_ASK = "Which values could the read return?";
    read_from(replicas) = "The read returns it if {replicas} respond first, for example.";
    never_read(newer, replicas, quorum) = "{newer} of the {replicas} replicas have a newer value, so any {quorum} replicas include one of them.";
    respond(replicas) = "{replicas} respond";
    quorum_explained(quorum) = "The read can return a value only if at least {quorum} replicas have that value or an older one. Otherwise, every read quorum overlaps the replicas that have a newer value.";
}

// Overlapping quorums.
texts! {
    overlap_given(replicas, written) = "A seat is stored on N = {replicas} replicas. Ada’s purchase has succeeded with W = {written}, and hasn’t reached any other replica. Bo’s read waits for any R replicas, and returns the newest value among their responses.";
    OVERLAP_ASK = "What is the smallest R that guarantees that Bo reads “sold”?";
    OVERLAP_FIELD = "R";
    SOLD = "sold";
    read_quorum(quorum) = "R = {quorum}";
    overlap_explained(stale, needed, written, replicas) = "The purchase is missing from {stale} of the replicas, which may respond first, so the read needs one more. That is the rule R + W > N: {needed} + {written} > {replicas}.";
}

// Merging.
texts! {
    COUNTER_GIVEN = "A grow-only counter (G-Counter) has one entry for each node. The rows show Ada’s and Bo’s replicas of it, just before they merge.";
    COUNTER_ASK = "What are the entries after the merge, and what is the counter’s value?";
    replica_of(node) = "at {node}";
    VALUE_FIELD = "Value";
    counter_explained(formula, value) = "A merge keeps the higher number in each entry, because adding them would count some increments twice. The value is the sum of the entries: {formula} = {value}.";
    set_given(elements) = "Ada and Bo have replicas of an observed-remove set (OR-Set), and both start with {{{elements}}}. During a network partition, each makes three changes, from left to right. Then the replicas merge.";
    SET_ASK = "Which elements are in the merged set?";
    add(element) = "add {element}";
    remove(element) = "remove {element}";
    insertion_survives(node) = "{node} added it during the partition, and no removal has seen that addition.";
    NEVER_REMOVED = "It was there at the start, and no one removed it.";
    ALL_REMOVED = "Every addition of it was seen by a later removal.";
    NEVER_INSERTED = "No one added it.";
    SET_EXPLAINED = "Each addition gets a unique tag, even if the element is already there. A removal deletes only the tags that its replica has seen, so an addition wins over a concurrent removal.";
    THE_MERGE = "The merge";
}

// Siblings.
texts! {
    SIBLINGS_GIVEN = "A store uses version vectors. While its network is unreliable, five people write to one key at different replicas, in order from top to bottom. The table shows the value that each had read before writing. Then all replicas merge.";
    SIBLINGS_ASK = "Which values does the store keep?";
    NEVER_REPLACED = "No writer had read it, so it stays as a sibling.";
    replaced_by(writers) = "{writers} had read it before writing, so it’s replaced.";
    SIBLINGS_EXPLAINED = "A write replaces only the versions that its writer knew of, however late it comes. The remaining values are concurrent, so the store keeps them all as siblings.";
}
