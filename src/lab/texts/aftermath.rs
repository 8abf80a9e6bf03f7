//! What a fault has done: sides, lost writes, logs that part, and a seat that was sold twice.

use netsplit_texts::texts;

texts! {
    // Sides
    side(who, count, all, stuck) = "{who}: {count} of {all}{stuck}";
    NO_MAJORITY = ", no majority";
    and_others(name) = "{name} and others";

    // Lost writes
    WRITE = "write";
    SALE = "sale";
    WILL = "will";
    MAY = "may";
    will_be_lost(writes, will) = "{writes} {will} be lost";
    lost(writes) = "{writes} lost";
    overwritten(writes) = "{writes} overwritten";
    lost_and_more(writes, more, will) = "{writes} lost, {more} more {will} be";
    leader_lacks(leader) = "{leader} leads now, and doesn’t have these. When the others copy its log, they are gone.";
    confirmed_from(name, time) = "{name}’s writes, first acknowledged at {time}";
    at(time, why) = "At {time} {why}.";
    EARLIER_ONES = "Earlier ones are under “Look closer”, with what the clients saw.";
    doomed(leader, writes) = "The new leader, {leader}, lacks {writes} that had been confirmed.";

    // Two logs
    ONE_ENTRY = "1 entry";
    entries(count) = "{count} entries";
    will_drop(node, entries, leader, doom) = "{node}’s log has {entries} that {doom}, because the new leader, {leader}, has a different log.";
    has_dropped(node, leader) = "{node} has replaced its old entries with {leader}’s.";

    // The seat
    is_free(seat) = "Nobody has bought {seat} yet. Press a person, then “Buy”.";
    has_bought(name, seat, took) = "{name} has bought {seat}, after waiting {took}.";
    have_bought(names, seat) = "{names} were each sold {seat}.";
    waits(name) = "{name} is waiting for an answer.";
    got_no_ticket(name) = "{name} got no ticket: the shop couldn’t confirm the sale.";
    went_through(name) = "A shop has recorded the sale to {name} anyway. Not hearing back doesn’t mean that the sale failed.";
    SHOPS_DISAGREE = "Each shop has sold the same seat to a different buyer. Who keeps it once they compare their lists?";
    has_not_heard(shop) = "{shop} hasn’t heard yet: there the seat is still free. Let somebody buy it!";
    shops_agree(name) = "The shops agree: the seat is {name}’s.";
    loses(name, winner) = "{name} has a ticket and no seat. These shops keep whichever sale is newer, here {winner}’s, and nobody told {name}.";
}
