//! The texts of “Watch one key”. Captions and prices have the markup of [`crate::state::page::emphasis`].

use netsplit_texts::texts;

// The caption.
texts! {
    START_QUIET = "Only you use the key x. «Write it» at one client, and then «read it» at another.";
    start(key) = "The map shows the value of {key} at each of its replicas. «Write it» at one client, and then «read it» at another.";
    WRITE = "write";
    READ = "read";
    ms(time) = "{time}\u{a0}ms";
    cache_of(client) = "{client}’s cache";
    still_has(copy, value) = "{copy} still has {value}";
    in_progress(client, kind) = "{client}’s {kind} is in progress.";
    not_acknowledged(client) = "«{client}’s write wasn’t acknowledged.» It may or may not take effect.";
    not_swapped(client) = "«{client}’s compare-and-set found another value,» so it wrote nothing.";
    OVERLAPPED = "The read began while the write was in progress, so neither value counts as stale.";
    read_failed(client) = "«{client}’s read failed,» so it returned no value.";
    refused(client, kind, reason) = "«{client}’s {kind} was refused:» {reason}.";
    acknowledged(client, time) = "«{client}’s write was acknowledged after {time}.»";
    try_a_read(old) = "But {old}. What does a read return there?";
    but(old) = "But {old}.";
    is_moving(nodes) = "Its shard is still being copied to {nodes}.";
    has_moved(nodes) = "It has since moved with its shard to {nodes}.";
    became_visible(time) = "Every replica has it now. It became visible everywhere {time} after it was sent.";
    HAS_SPREAD = "Every replica has it now.";
    LATER_WRITES = "The background traffic has written this key since.";
    read_in(client, value, time) = "«{client} read {value} in {time}.»";
    read_although(client, value, old) = "«{client} read {value}, although {old}.»";
    CAME_FROM_CACHE = "The value came from the cache.";
    now_cached(client) = "The result is now in {client}’s cache. What if another client writes?";
    in_both_sets(node) = "{node} is in both the write set and the read set.";
    served_by(node) = "{node} served the read.";
    stale_cache(client, value, cause) = "«{client} read {value} from the cache,» although a newer write was acknowledged.⟦ {cause}⟧";
    wrote_then_read(client, written, read) = "«{client} wrote {written}, but then read {read}.»";
    read_after(client, read, writer, written) = "«{client} read {read},» although {writer}’s {written} was already acknowledged.";
    read_stale(client, value) = "«{client} read {value},» although a newer write was already acknowledged.";
    NO_OVERLAP = "No replica is in both the write set and the read set.";
    conflict(one, value, other, other_value) = "«{one} has {value}, but {other} has {other_value}.» Both writes were acknowledged.";
    TRY_HEALING = "What happens when you heal the network?";
    overwritten(client, value, winner, kept) = "«{client}’s write of {value} was acknowledged, and then overwritten»⟦ by {winner}’s {kept}, which was written without seeing it⟧.";
    lost(client, value, reason) = "«{client}’s write of {value} was acknowledged, and then lost,» because {reason}.";
    siblings(values) = "«{values} were written concurrently, and are kept as siblings»⟦ until a client reads them and writes a new value⟧.";
}

// Offers and their prices.
texts! {
    TURN_CACHE_OFF = "Turn the cache off";
    WITHOUT_CACHE = "Without the cache";
    price_fresh(value, new, old) = "this read returns {value}, and takes «{new} instead of {old}».";
    price_stale(value, new, old) = "this read takes «{new} instead of {old}», but it returns {value}, which is stale.";
    price_failure(new, old) = "this read «fails after {new}» instead of returning a stale value in {old}.";
    WRITE_IS_UNACKNOWLEDGED = " The write is no longer acknowledged.";
    write_is_slower(new, old) = " The write takes {new} instead of {old}.";
    price_unacknowledged(new, old) = "this write «ends after {new} without an acknowledgement», instead of being acknowledged in {old}.";
    price_kept(new, old) = "this write survives, and takes «{new} instead of {old}».";
    price_siblings(values) = "no write is lost, but a reader has to «merge {values}» instead of getting one value.";
    price_overwritten(client, value) = "a reader gets one value, but «{client}’s write of {value} is overwritten».";
    with_price(phrase, price) = "{phrase}, {price}";
    if_chosen(label, price) = "If you now choose “{label}”, {price}";
    was_replayed(price) = "Your clicks were replayed. {price}";
}

// The map and the strip.
texts! {
    arrives_in(time) = "arrives in {time}";
    IN_BOTH_SETS = "in both sets";
    write_set(size) = "write set, W = {size}";
    read_set(size) = "read set, R = {size}";
    WITH_FALLBACKS = "with fallback nodes, they can miss";
    must_overlap(w, r, n) = "{w} + {r} > {n}, so they overlap";
    may_not_overlap(w, r, n) = "{w} + {r} ≤ {n}, so they can miss";
    COPYING = "copying";
    flag_acknowledged(client, value) = "{client}’s {value} is acknowledged";
    flag_read(client, value) = "{client} reads {value}";
    flag_failed(client, kind) = "{client}’s {kind} has no result";
}

// Captions about a recovery.
texts! {
    stored_and_applied(stored, all, applied) = "It is stored on {stored} of {all} nodes, and applied on {applied}.";
    stored_while_down(stored, all, down) = "It is stored on {stored} of {all} nodes, {down} of them down.";
    ONE = "one";
    no_majority(client, reached, voters) = "«{client}’s write wasn’t acknowledged,» and {reached} of {voters} nodes is no majority.⟦ The write may still take effect.⟧";
    read_failed_write(client, value, writer) = "«{client} read {value}, which is {writer}’s failed write.» It was never acknowledged, but it took effect anyway.";
    survived_takeover(node, write) = "«{node} took over, and {write} survived,» because it is in {node}’s log.";
    missing_after_takeover(node, write) = "«{node} took over without {write},» although that was acknowledged.";
    survived_in_flight(write, node) = "«{write} survived only because it was in flight» when {node} crashed.";
    LOSE_IT = "Lose it in flight";
    IF_MESSAGES_ARE_LOST = "If those messages are lost";
    price_only_copy(node) = "the write is «only on {node}» when that node crashes.";
    never_committed(write, log, node) = "«{write} was never committed, so {log} replaced it» on {node}.⟦ It wasn’t acknowledged, so it doesn’t count as lost.⟧";
    keeps_hint(node, write, owner) = "«{node} stores {write} as a hint,» because {owner} didn’t respond.";
    is_sending(node, from, mechanism) = "«{node} missed a write, so {from} is sending it» via {mechanism}.";
    has_caught_up(node, mechanism, value, from) = "«{node} caught up via {mechanism},» and got {value} from {from}.";
    found_by_read(node) = "⟦ A read showed that {node}’s copy was stale.⟧";
    kept_as_hint(node) = "⟦ {node} had stored the write as a hint.⟧";
    FOUND_BY_COMPARING = "⟦ The two replicas compared their data in the background.⟧";
    sends_state(from, node) = "«{from} is sending its state to {node},» which will merge it with its own.";
    has_merged(node, result, rule) = "«{node} merged to {result},» by {rule}.";
    COUNTER_RULE = "keeping each node’s latest count⟦, so no update is lost or counted twice⟧";
    SET_RULE = "keeping every element that either replica added, unless one of them had removed it";
}

// Steps of “What happened”.
texts! {
    merged_to(node, result) = "{node} «merged to {result}»";
    is_catching_up(node, mechanism) = "{node} is catching up via «{mechanism}»";
    is_still_stale(node) = "{node} «stays stale» until it is repaired";
}

// The cards, and the table of a merge.
texts! {
    key_is(key, value) = "{key} = {value}";
    is_old(value) = "{value}, old";
    REPLACED = "replaced";
    hint_for(node) = "hint for {node}";
    NOT_A_REPLICA = "not a replica";
    merge_at(node) = "The merge at {node}";
    had(node) = "{node} had";
    MERGED = "Merged";
    REMOVED = "removed";
    ADDED_AT = "Sum of the updates made at";
    ELEMENTS = "Elements";
}
