//! The sentences of the headline. See [`crate::state::page::emphasis`] for the brackets. The short form of each has to fit in two
//! lines on a phone.

use netsplit_texts::texts;

texts! {
    INVITATION = "«Drag a node» or «click a link to cut it», and watch what changes.";
    INVITATION_TO_STROKE = "«Drag a node» or «cut across the map», and watch what changes.";
    PRIMARY = "primary";
    BACKUP = "backup";
    EVERY_BACKUP = "every backup";
    ACKNOWLEDGED_WRITE = "⟦acknowledged ⟧write";
    IS = "is";
    ARE = "are";
    WAS = "was";
    WERE = "were";

    SCRIPT_HAS_FAILED = "«The script has failed», so the run ends here.";

    // Offers
    restart(node) = "Restart {node}";
    RESTART_BOTH = "Restart both";
    RESTART_ALL = "Restart all";
    resume(node) = "Resume {node}";
    speed_up(node) = "Speed up {node}";
    fix_disk(node) = "Fix {node}’s disk";
    fix_clock(node) = "Fix {node}’s clock";
    make_honest(node) = "Make {node} honest";
    END_LOSS = "End message loss";
    FIX_NETWORK = "Fix the network";
    end_faults(count) = "End {count} faults";

    // Lost and overwritten writes
    will_be_lost(writes, will, role, leader) = "«{writes} {will} be lost», because the new {role}⟦, {leader},⟧ lacks the data.";
    are_lost(writes, are, cause) = "«{writes} {are} lost»: {cause}.";
    latest_is_lost(writes, cause) = "«{writes} are lost», the latest because {cause}.";
    to_lag(count) = "{count} to ⟦replication ⟧lag";
    to_cut(count, fault) = "{count} to a cut⟦ ({fault})⟧";
    to_downtime(count, fault) = "{count} to downtime⟦ ({fault})⟧";
    to_old_leader(count, role) = "{count} to the old {role}⟦, which kept accepting writes after the failover⟧";
    more_will_be_lost(count, will) = "⟦ {count} more {will} be lost.⟧";
    lost_earlier(writes_were) = "{writes_were} lost earlier.";
    overwritten(writes_were, how) = "«{writes_were} overwritten» {how}.";
    BY_THE_FAULT = "because of the fault⟦: nodes that couldn’t reach each other accepted writes to the same key⟧";
    JUST_NOW = "just now⟦ by concurrent writes, because the last write wins⟧";
    with_present(wide, lead, present) = "⟦{wide}⟧⦃«{lead}». {present}.⦄";

    // No write can commit
    no_write_commits(backups, verb, missing) = "«No write can commit»⟦, because⟧⦃:⦄ the primary ⟦waits for {backups} and ⟧{verb} {missing}.";
    no_majority(role, needed, members, because) = "«There’s no working {role}»: no node can reach a majority⟦ ({needed} of {members}){because}⟧.";
    because(faults) = ", because {faults}";
    old_log(node, newer) = "«There’s no leader»: {node}⟦ can reach a majority, but it⟧ has an older log than {newer}.";
    holds_on(leader) = "«{leader} has no majority», but it doesn’t step down⟦, so its followers elect no new leader⟧.";
    leader_is_cut_off(leader, verb) = "«The leader, {leader}, {verb} a majority.»⟦ The other nodes can elect a new leader.⟧";
    split_vote(one, other) = "«There’s no leader yet»: {one} and {other} both want votes⟦ in the same term⟧.";
    leader_is_paused(node) = "«The leader, {node}, is paused.» The first node ⟦whose timer runs out⟧⦃to time out⦄ will ask for votes.";
    WAITS_FOR_TIMEOUT = "«There’s no leader.» The first node ⟦whose timer runs out⟧⦃to time out⦄ will ask for votes.";
    taking_over(node) = "«There’s no working primary yet»: {node} is taking over.";
    yields(node, to) = "«There’s no primary»: {node} ⟦could take over, but it ⟧is waiting for {to}.";
    NO_CONTROLLER = "«The controller has no majority», so writes wait⟦ for a replica that it can’t replace⟧.";
    RECONFIGURING = "«A replica is unreachable», so writes wait⟦ until the controller takes it out⟧.";
    NONE_IN_SYNC = "«There’s no working primary», and no backup is in sync⟦ to replace it⟧.";
    too_few_in_sync(in_sync, needed) = "«Writes are refused», because too few replicas are in sync⟦ ({in_sync}, and the minimum is {needed})⟧.";
    PROMOTE_A_BACKUP = "«There’s no working primary.» Promote a backup to continue.";
    in_doubt(nodes, verb, coordinator) = "«Keys stay locked»: {nodes} ⟦voted yes and ⟧{verb} the coordinator⟦, {coordinator}, to learn the decision⟧.";

    // Two leaders
    two_primaries(old, new) = "«There are two primaries», {old} and {new}⟦, because neither has stepped down⟧.";
    replaced_leader(new, old) = "{new} is the new leader. «{old} can’t commit»⟦ anything, because it has no majority⟧.";

    // Unserved requests
    CLIENT = "client";
    NO_WRITE_SUCCEEDS = "No write succeeds";
    is_unserved(client) = "{client} isn’t being served";
    are_unserved(clients) = "{clients} aren’t ⟦being ⟧served";
    cant_write(clients) = "{clients} can’t write";
    some_are_unserved(clients) = "⟦Some requests from⟧⦃Service to⦄ {clients} ⟦failed or were late⟧⦃is degraded⦄";
    last_was_unserved(clients) = "The last request from {clients} failed or took over a second";
    too(problem) = "{problem} too.";
    problem_alone(problem) = "«{problem}».";
    problem_because(problem, reason) = "«{problem}»⟦, because⟧⦃:⦄ {reason}.";
    problem_while(problem, reason) = "«{problem}» while {reason}.";
    meanwhile(fault) = "⟦ Meanwhile, {fault}.⟧";
    aside(clause) = "⟦ {clause}.⟧";

    // A pause that has ended
    seconds(number) = "{number}\u{a0}s";
    up_to(time) = "up to {time}";
    SHARD = "shard";
    one_shard(letter) = "shard {letter}";
    several_shards(letters) = "shards {letters}";
    paused(time) = "«Writes paused for {time}».";
    paused_longer_for(time, client, longer) = "«Writes paused for {time}»⟦, and {client}’s for {longer}⟧.";
    client_paused(client, time) = "«{client}’s writes paused for {time}».";
    clients_paused(clients, time) = "«Writes from {clients} paused for up to {time}».";
    shards_paused(shards, time) = "«Writes to {shards} paused for {time}».";
    NOTHING_LOST = " No acknowledged write was lost.";

    ONE_WAS_RESCUED = "That was luck: one write was on no disk after the crash, and survived only because it had already been sent to another node.";
    were_rescued(count) = "That was luck: {count} writes were on no disk after the crash, and survived only because they had already been sent to another node.";

    // Faults that let writes commit
    STALE_BUT_AVAILABLE = "«Some reads are stale»⟦, because⟧⦃:⦄ ⟦every replica keeps responding, but ⟧writes can’t cross the partition.";
    stale_because(reason) = "«Some reads are stale»⟦, because⟧⦃:⦄ {reason}.";
    stale_during(fault) = "«Some reads are stale» while {fault}.";
    leader_commits_without(role, verb, nodes) = "«The {role} {verb} {nodes}», but it can still commit⟦ writes⟧.";
    link_is_unused(fault, role, links) = "{fault}, but the {role} doesn’t need {links}.";
    THAT_LINK = "that link";
    THOSE_LINKS = "those links";
    PARTITIONED = "«The network is partitioned», so writes can’t reach every replica.";
    failed_over(fault, node, role) = "{fault}. «{node} has taken over»⟦ as {role}, and writes succeed again⟧.";
    fault_and_past_failures(fault) = "«{fault}». Some earlier requests failed⟦ or were late⟧.";
    fault_and_stalled(fault) = "«{fault}», and a request⟦ that lost a message⟧ is still waiting.";
    slow_with_cost(fault, writes_wait, time) = "{fault}, so «{writes_wait} {time} for it».";
    WRITES_WAIT = "writes wait";
    SOME_WRITES_WAIT = "some writes wait";
    slow_without_cost(fault) = "«{fault}», but writes don’t wait for it.";
    enough_replicas(fault) = "«{fault}», but every request still reaches enough replicas.";
    fault_without_harm(fault) = "«{fault}», but no request is failing⟦ so far⟧.";

    // Good news
    SERVED = "Everyone is served.";
    SERVED_AND_FRESH = "Everyone is served with fresh reads.";

    // A node joins or leaves
    KEY = "key";
    other_nodes(count) = "{count} other nodes";
    takes_arcs(node, others) = "«{node} takes only the keys on its own arcs», from {others}.⟦ No other key moves.⟧";
    takes_keys(node, others) = "«Keys move only to {node}», from {others}.";
    passes_clockwise(node, others) = "«Only {node}’s keys move», clockwise to {others}.";
    passes_keys(node, others) = "«Only {node}’s keys move», to {others}.";
    bystanders_move(keys, verb, node) = "«{keys} {verb} between the other nodes», and not to or from {node}.";
    MOVE = "move";
    MOVES = "moves";
    other_replicas_move(keys) = "That applies to each key’s first replica. Other replicas of {keys} move too.";
    modulo_moves_more(before, after) = "Modulo moves more, because hash mod {before} and hash mod {after} often differ.";
    uneven_ring(keys) = "An even share is about {keys}, but hashes are spaced unevenly.";
    modulo_keeps(before, after) = "A key stays only if its hash mod {before} and its hash mod {after} pick the same node.";

    // No faults
    STALE_WITHOUT_CAUSE = "«Some reads are stale»: they miss a write that was already acknowledged.";
    waits_for_farthest(node, time) = "Every write waits for ⟦the farthest backup, ⟧{node}: a «{time}» round trip.";
    leader_waits_for(role, node, time) = "The {role} waits for {node}: a «{time}» round trip.";
    waits_for_majority(node, time) = "The leader waits for {node}⟦, which completes a majority⟧: a «{time}» round trip.";
    waits_for_replica(from, to, time) = "Writes from {from} wait for {to}: a «{time}» round trip.";
    travels_to_leader(from, role, time) = "Writes from {from} go to the {role}: a «{time}» round trip.";
    travels_to(from, to, time) = "Writes from {from} go to {to}: a «{time}» round trip.";
    took_path(client, time, nodes) = "A write from {client} took «{time}»⟦, on the path {nodes}⟧.";
    mostly_queued(client, time, node) = "A write from {client} took «{time}», mostly in {node}’s queue.";
    mostly_on_disk(client, time, node) = "A write from {client} took «{time}», mostly on {node}’s disk.";
    mostly_waiting(client, time, node) = "A write from {client} took «{time}», mostly waiting at {node}.";
    ONE_REPLICA = "One node holds all the data, so every request goes to that node.";
    NODE_ALONE = "One node acknowledges each write, without waiting for the others.";
    PRIMARY_ALONE = "The primary acknowledges writes without waiting for its backups.";
    NO_RECENT_WRITE = "No write has completed recently.";

    // Violations
    read_forged(client) = "«{client} read a forged value»⟦, which a Byzantine node made up⟧.";
    TWO_VALUES = "«Agreement is violated»: two different values were chosen for one key.";
    TWO_HOLDERS = "«Mutual exclusion is violated»: two workers held the lock, and neither lease had expired.";
    UNFENCED = "«Fencing is violated»: an old token was granted again, or accepted by storage.";
    OUT_OF_ORDER = "«Delivery order is violated»: a node delivered a message out of order.";
    INCONSISTENT_SNAPSHOT = "«A snapshot is inconsistent»: it missed a transfer or counted one twice.";
    RETRACTED = "«An answer was retracted»: a later sale made it false.";
    WRONG_TIMESTAMP = "«The clock condition is violated»: a timestamp didn’t increase.";

    // The seat
    is_free(seat) = "No one has bought {seat} yet. Click a person, then “Buy”.";
    has_bought(name, seat, took) = "{name} has bought {seat}, after waiting {took}.";
    have_bought(names, seat) = "{names} were each sold {seat}.";
    waits(name) = "{name} is waiting for a response.";
    got_no_ticket(name) = "{name} got no ticket: the shop couldn’t confirm the sale.";
    went_through(name) = "A shop has recorded the sale to {name} anyway. Not hearing back doesn’t mean that the sale failed.";
    SHOPS_DISAGREE = "Each shop has sold the same seat to a different buyer. Who keeps it once they compare their lists?";
    has_not_heard(shop) = "{shop} hasn’t heard yet: there the seat is still free. Try buying it there.";
    shops_agree(name) = "The shops agree: the seat is {name}’s.";
    loses(name, winner) = "{name} has a ticket but no seat, and doesn’t know it. The shops kept the newer sale, which was {winner}’s.";

    is_too_slow_to_join(node) = "{node} didn’t catch up fast enough, so the leader aborted its join. The join is retried until it succeeds or you remove {node}.";
    is_catching_up(node) = "{node} is catching up. Clients will use it once it has joined.";
    change_is_refused(reason) = "«The change was refused», because {reason}.";
    is_leaving(node) = "{node} is leaving, so clients no longer use it.";
    waits_to_join(node, reason) = "{node} is waiting to join, because {reason}.";
    waits_to_leave(node, reason) = "{node} is waiting to leave, because {reason}.";
    NOT_RUNNING = "it isn’t running";
    REACHES_NO_PEER = "it can’t reach any peer";
    cant_reach_leader(role, node) = "it can’t reach the {role}, {node}";
    LEADER_LACKS_MAJORITY = "the leader can’t reach a majority";
    there_is_no(role) = "there is no {role}";
    A_NODE_IS_OVERLOADED = "«A node is overloaded.»";
    is_overloaded(reason) = "«The cluster is overloaded», because {reason}.";
    could_serve(nodes, rate, reason) = "{nodes} nodes could serve {rate}/s, but «{reason}».";
    adding(node) = "Adding {node}";
    removing(node) = "Removing {node}";
    THE_SPLIT = "The split";
    THE_MOVE = "The move";
    raised(change, from, to) = "{change} «raised throughput from {from} to {to}/s».";
    lowered(change, from, to) = "{change} «lowered throughput from {from} to {to}/s».";
    didnt_help(change, reason) = "{change} didn’t help, because «{reason}».";
    IT_HAS_NO_SHARD = "it has no shard yet";
    had_enough(change) = "{change} can’t raise throughput: «every request was already served».";
    still_overloaded(reason) = "Throughput is still limited, because {reason}.";
    scans_and_load(mean, shards, load) = "A scan contacts «{mean} of {shards} shards». The busiest has «{load} of the load».";
    busiest_node(busy) = "The nodes keep up with the load. The busiest one is {busy} busy.";
}
