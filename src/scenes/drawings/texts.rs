//! The texts inside drawings.

use netsplit_texts::texts;

// People, shops and machines.
texts! {
    BET_WON = "Right";
    BET_LOST = "Wrong";
    YOUR_BET = "Your pick";
    CUT_THE_CABLE = "Cut the cable";
    YOURS = "Yours!";
    SOLD = "Sold";
    CLOSED = "Closed";
    IS_IT_OPEN = "Open?";
    IT_IS_OPEN = "Open!";
    SIGN_OPEN = "OPEN";
    SIGN_CLOSED = "CLOSED";
    BROKEN = "DOWN";
    THE_SHOP = "The shop";
    machine(number) = "Machine {number}";
    needed(needed, count) = "Needs {needed} of {count}";
    ONE_MACHINE = "1 machine";
    CALL = "call";
    CALLS = "calls";
    LATE = "late";
    ONE_MUSICIAN = "1 musician";
    LONDON = "London";
    CAIRO = "Cairo";
    TOKYO = "Tokyo";
    evening(minutes) = "8:{minutes}";
}

// Latency.
texts! {
    MACHINE = "Machine";
    DISK = "Disk";
    LINE = "Bandwidth";
    DISTANCE = "Distance";
    MILLISECONDS = "milliseconds";
    in_milliseconds(value) = "{value} milliseconds";
    ms(value) = "{value} ms";
    minutes(count) = "{count} min";
    FASTEST = "fastest";
    CHEAPEST = "cheapest";
    ONE_SEAT = "1 seat";
    seats(count) = "{count} seats";
    fare(coins) = "{coins} each";
    average_wait(minutes) = "average wait {minutes} min";
}

// Timeouts.
texts! {
    timeout(time) = "Timeout: {time}";
    SHOP_IS_UP = "While the shop is up";
    SHOP_HAS_CRASHED = "After the shop crashes";
    NO_FALSE_ALARM = "No false alarms";
    ONE_FALSE_ALARM = "1 false alarm";
    false_alarms(count) = "{count} false alarms";
    noticed_after(time) = "Crash noticed after {time}";
    NO_REPLY = "No reply ever comes";
}

// Availability.
texts! {
    PEOPLE_SERVED = "Customers";
    DARK_IS_DOWN = "Dark means down";
    UPTIME = "Uptime";
    uptime(percent, nines) = "{percent}% up: {nines}";
    NO_NINES = "less than 1 nine";
    ONE_NINE = "about 1 nine";
    nines(count) = "about {count} nines";
    NEVER_CLOSED = "never closed";
    days_closed(days) = "{days} days closed";
    DAYS_ALLOWED = "99% allows 3.65 days";
}

// Partitions and guarantees.
texts! {
    BOTH_OPEN = "Both open";
    BOTH_CLOSED = "Both closed";
    only_open(shop) = "Only {shop} open";
    SOLD_TWICE_OVER = "One seat sold twice";
    BOTH_SIT = "Both seated";
    sent_away(name) = "{name} turned away";
    BOTH_SENT_AWAY = "Both turned away";
    BANK = "Bank";
    BASKET = "Basket";
    THEATRE = "Theatre";
    FEED = "Feed";
    AGREEMENT = "Agreement";
    plan(number) = "Plan {number}";
}

/// The guarantees that a plan is scored on, each in two lines.
pub(crate) const GUARANTEES: [[&str; 2]; 3] =
    [["Open", "if cut"], ["No double", "sale"], ["No lost", "ticket"]];

// Sharding and caching.
texts! {
    shard(letter) = "Shard {letter}";
    REPLICATED = "replicated";
    BY_RANGE = "By range: along the rows";
    BY_HASH = "By hash: across the rows";
    stale(count) = "{count} stale";
    ONE_CALL = "1 call";
    calls(count) = "{count} calls";
}
