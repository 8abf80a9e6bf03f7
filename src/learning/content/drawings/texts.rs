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
    FREE = "Free";
    STILL_FREE = "Still free";
    SOLD_TWICE = "Sold twice";
    sold_to(name) = "Sold to {name}";
    CLOSED = "Closed";
    IS_IT_OPEN = "Open?";
    IT_IS_OPEN = "Open!";
    SIGN_OPEN = "OPEN";
    SIGN_CLOSED = "CLOSED";
    BROKEN = "DOWN";
    THE_SHOP = "The shop";
    machine(number) = "Machine {number}";
    needed(needed, count) = "Needs {needed} of {count}";
    SERVER = "Server";
    ONE_SERVER = "1 server";
    CALL = "call";
    CALLS = "calls";
    LONDON = "London";
    CAIRO = "Cairo";
    TOKYO = "Tokyo";
    evening(minutes) = "8:{minutes}";
}

// A shop's check with the other shop, and the drag that makes it slower.
texts! {
    buy_for(buy, name) = "{buy} for {name}";
    wanted_seat(number) = "Seat {number}?";
    is_seat_free(number) = "Is seat {number} still free?";
    YES_IT_IS = "Yes, it is.";
    UNANSWERED = "No reply";
    NO_ONE_SERVED = "No one served";
    move_shop_to(place) = "Move the shop to {place}";
    wait_for_ticket(name) = "{name}’s wait for a ticket";
}

// Latency.
texts! {
    MACHINE = "Machine";
    READ = "read";
    WRITE = "write";
    km_away(km) = "{km} km away";
    waited_ms(value) = "waited {value} ms";
    DISK = "Disk";
    LINE = "Bandwidth";
    DISTANCE = "Distance";
    MILLISECONDS = "milliseconds";
    in_milliseconds(value) = "{value} milliseconds";
    ms(value) = "{value} ms";
    minutes(count) = "{count} min";
}

// Timeouts.
texts! {
    timeout(time) = "Timeout: {time}";
    REPLY_TIMES = "How long each reply took";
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
    AVAILABILITY = "Availability";
    TIME = "Time →";
    FORMULA_ABOVE = "uptime";
    FORMULA_BELOW = "uptime + downtime";
    NINES = "Nines";
    DOWNTIME_A_YEAR = "Downtime a year";
    DAYS = "days";
    HOURS = "hours";
    MINUTES = "minutes";
    SECONDS = "seconds";
    closed_for(time) = "{time} closed";
    ONE_REPLICA = "1 replica";
    replicas(count) = "{count} replicas";
    lost(count) = "{count} lost";
    NO_NINES = "less than 1 nine";
    ONE_NINE = "about 1 nine";
    nines(count) = "about {count} nines";
    NEVER_CLOSED = "never closed";
    DAYS_ALLOWED = "99% allows 3.65 days";
}

// Partitions.
texts! {
    PARTITION = "During a partition";
    NO_PARTITION = "No partition";
    UNAVAILABLE = "Unavailable";
    BOTH_OPEN = "Both open";
    BOTH_CLOSED = "Both closed";
    only_open(shop) = "Only {shop} open";
    SOLD_TWICE_OVER = "One seat sold twice";
    BOTH_SIT = "Both seated";
    sent_away(name) = "{name} turned away";
    BOTH_SENT_AWAY = "Both turned away";
}

// The seat plan.
texts! {
    row(number) = "Row {number}";
    move_row(number) = "Move row {number}";
    copy_row(number) = "Copy row {number}";
    here(button) = "{button} here";
    into_shop(button, shop) = "{button}, to {shop}";
    asks(shop) = "asks {shop}";
    SOLD_BUT = "sold, but still";
    free_in(shop) = "free in {shop}";
    AVERAGE_WAIT = "Average wait";
    ROWS_ON_SALE = "Rows on sale";
    ROWS_WITH_COPY = "Rows with a second copy";
    COPIES_WITH_SALE = "Copies that have the sale";
    DISPUTED_SEATS = "Seats whose copies disagree";
    out_of(count, all) = "{count} of {all}";
    was(value) = "{value} →";
}

// Caching.
texts! {
    stale(count) = "{count} stale";
    CORRECT_READ = "correct read";
    STALE_READ = "stale read";
    SEAT_SOLD = "seat sold";
    calls_to(shop) = "Calls to {shop}";
    minutes_old(count) = "Photo: {count} min old";
    ONE_CALL = "1 call";
    calls(count) = "{count} calls";
}
