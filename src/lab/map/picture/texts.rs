//! The map's labels and screen reader texts.

use netsplit_texts::texts;

texts! {
    READ = "read";
    WRITE = "write";
    READ_INITIAL = "r";
    WRITE_INITIAL = "w";
    both_latencies(reads, writes) = "r {reads} · w {writes} ms";
    LEADER = "leader";
    replication_delayed(delay) = "replication delayed by {delay}";
    delayed(delay) = "delayed {delay}";
    instead_of(now, before) = "{now} instead of {before}";

    // Links
    ms(time) = "{time} ms";
    changed_ms(before, now) = "{before} → {now} ms";
    ROUND_TRIP = " round trip";
    length_and_trip(length, time) = "{length} · {time}{ROUND_TRIP}";
    measured(time) = "{time} (measured)";
    LIMITING_TRIP = "round trip that limits writes";
    LIMITING_TRIP_ESTIMATE = "limiting round trip (estimate)";
    CLIENT_TRIP = "slowest client’s round trip";
    CLIENT_TRIP_ESTIMATE = "client’s round trip (estimate)";
    ESTIMATE = "estimate";
    LIMITS_WRITES = ". This round trip limits writes";
    LINK_IS_UP = "connected; select to cut";
    some_are_cut(cut, links) = "{cut} of {links} links cut";
    LINK_CUT = "cut";
    LINK_IS_CUT = "cut; select to heal";
    spoken_link(one, other, length, delay, round_trip, state) = "Link {one} to {other}, {length}, {delay} one way, \
        {round_trip} round trip, {state}";
    cut_one_way(from, to) = "cut {from} to {to}";
    spoken_cut_one_way(from, to) = "cut from {from} to {to} only; select to heal";
    PARTITION = "partition";
    SPOKEN_PARTITION = "Network partition; select to heal";

    // Strokes
    NODE = "node";
    LINE_KEYS = "← → move the line, ↑ ↓ turn it, and Enter cuts.";

    // Drags
    was(site) = "was {site}";
    was_here(name) = "{name} was here";
    DROP_TO_JOIN = "Drop it here to join this site.";
    JOINING = "joining";
    LEAVING = "leaving";
    CLIENTS_MOVE_TOO = "Moving a site moves its clients too.";

    // Nodes
    spoken_node(node) = "Node {node}";
    STATE_UNKNOWN = "state unknown";
    spoken_unknown(node) = "Node {node}, state unknown";
    LEADS = "leads";
    queued(messages) = "{messages} queued";
    QUEUED_MESSAGE = "message";
    no_value(key) = "{key} has no value here";
    is_value(key, value) = "{key} is {value}";
    has_values(key, count, values) = "{key} has {count} values: {values}";
    UNKNOWN = "unknown";
    ADDING = "adding";
    TIMED_OUT = "timed out";
    MAY_HAVE_WRITTEN = "maybe wrote";
    behind(writes) = "{writes} behind";
    some_are_up(up, nodes) = "{up} of {nodes} up";

    // The summary of a node's state
    about_key(key, facts) = "{key}: {facts}";
    and_more(facts, count) = "{facts} +{count}";
    times(count) = "×{count}";
    at_least(number) = "≥ {number}";
    held(count) = "{count} held";
    spoken_column(title, facts) = "{title}: {facts}";

    // The watched key
    NEWEST = "newest";
    PREVIOUS = "previous";
    OLD = "old";
    OUT_OF_DATE = "out of date";
    UNCONFIRMED = "unconfirmed";
    seat_is(seat, holder) = "{seat}: {holder}";
    FARTHEST_COPY = "farthest copy";
    NO_VALUE_YET = "no value yet";
    UNCOMMITTED = "uncommitted";
    UNACKNOWLEDGED = "unacknowledged";
    NOT_APPLIED = "not applied yet";
    IN_CONFLICT = "in conflict";
    written_at(time) = "at {time}";
    SIBLINGS = "siblings";
    OVERWRITTEN = "overwritten";
    ROLLED_BACK = "rolled back";
    IS_OLD = "(old)";
    IS_GONE = "(lost)";
    READING = "reading…";
    WRITING = "writing";
    READ_FAILED = "read failed";
    REFUSED = "refused";
    HAS_READ = "read";
    HAS_WRITTEN = "wrote";
    ADDED = "added";
    REMOVED = "removed";
    CACHE_IS_EMPTY = "cache is empty";
    seconds(time) = "{time} s";
    overwrote(kept, lost) = "{kept} overwrote {lost}";
    BOOKED = "booked";
    SAW = "saw";
    cache_expires(time) = "cache expires in {time}";
    READ_BUTTON = "Read";
    WRITE_BUTTON = "Write";
    write_value(value) = "Write {value}";
    ADD_ONE = "Add 1";
    TOMBSTONE = "tombstone";
    HAS_DELETED = "deleted";
    DELETE_BUTTON = "Delete";
    add_value(value) = "Add {value}";
    remove_value(value) = "Remove {value}";
    INSERT = "Insert";
    BUY = "Buy";
    LOOK = "Look";

    // Tolerance of Byzantine nodes
    BYZANTINE_NODE = "Byzantine node";
    tolerates(nodes, byzantine) = "{nodes} nodes tolerate {byzantine}";
    too_few_nodes(byzantine, needed) = "Too few nodes: tolerating {byzantine} takes {needed}";
    too_many_liars(nodes, tolerated, liars) = "Too many Byzantine nodes: {nodes} nodes tolerate {tolerated}, not {liars}";

    // Faults
    skewed_clock(offset) = "clock {offset}";
    drifting_clock(offset) = "clock drifting, {offset}";
    DATA_LOST = "data lost";
    DISK_WIPED = "disk wiped";
    UNFLUSHED_LOST = "unflushed writes lost";
    slow_disk(delay) = "disk +{delay}";
    slower(times) = "{times}× slower";
    BYZANTINE = "Byzantine";
    all_links(faults) = "all links: {faults}";
    impaired(percent, how) = "{percent} {how}";
    LOSS = "loss";
    REORDERED = "reordered";
    extra_delay(time) = "{time} extra delay";
    message_was(kind, what) = "{kind} {what}";
    DROPPED = "dropped";
    DUPLICATED = "duplicated";
    DELAYED = "delayed";

    // Clients
    spoken_client(client, node) = "Client {client}, talks to {node}";
    moved_to(node) = "moved to {node}";
    via(node) = "via {node}";
    on_node(node) = "on {node}";
    last(saw) = "last {saw}";
    stale(saw) = "{saw}: stale";
    READ_NOTHING = "read nothing";
    read(value) = "read {value}";
    read_values(count) = "read {count} values";
    wrote(value) = "wrote {value}";
    done(what) = "{what} succeeded";
}
