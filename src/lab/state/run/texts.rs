//! The texts of runs: their events, messages and sites.

use netsplit_texts::texts;

pub(crate) use crate::texts::operation;

texts! {
    more_nodes(count) = "And {count} more nodes. Select one to see it here.";
    TERM = "term";
    EPOCH = "epoch";

    action(did) = "action: {did}";
    MESSAGE_HELD = "message held";
    MESSAGE_RELEASED = "message released";
    messages_cleared(until) = "Most messages before {until} were cleared from the recording to save memory. Rewind to see them again.";

    message_from_to(kind, from, to) = "{kind} from {from} to {to}";
    value_of(key) = "a value of {key}";
    HELD = "held";
    arrives_in(time) = "arrives in {time}";

    REMOTE_SHOP = "new place";
    near(city) = "near {city}";
    north_of(city) = "north of {city}";
    east_of(city) = "east of {city}";
    south_of(city) = "south of {city}";
    west_of(city) = "west of {city}";

    moved_to(site, city) = "moved {site} to {city}";
    cut(link) = "cut {link}";
    cut_one_way(link) = "cut {link} in one direction";
    healed(link) = "healed {link}";
    delayed_replication(link, delay) = "delayed replication on {link} by {delay}";
    restored_replication(link) = "stopped delaying replication on {link}";
    changed_link(link) = "changed the link {link}";
    ALL_LINKS = "all links";
    set_loss(percent, links) = "set {percent}% loss on {links}";
    ended_loss(links) = "ended the loss on {links}";
    set_load(rate) = "set the load to {rate} requests a second";
    CHANGED_THE_LOAD = "changed the load";
    dropped(message) = "dropped the {message}";
    duplicated(message) = "duplicated the {message}";
    held(message) = "held the {message}";

    seat(number) = "seat {number}";
    asked_to_buy(name, seat) = "asked {name} to buy {seat}";
    asked_to_look(name, seat) = "asked {name} to look at {seat}";
    DELETED = "deleted";
    NO_VALUE = "no value";
    many_values(count) = "{count} values";
    AND = "and";
    FREE = "free";
    SOLD = "sold";
    BOUGHT_IT = "bought it";
    SAW_IT_FREE = "saw it free";
    SAW_IT_SOLD = "saw it sold";

    added(client) = "added {client}";
}

// The ways in which a replica catches up.
texts! {}
