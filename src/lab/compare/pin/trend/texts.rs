//! The texts of a trend. See [`crate::state::page::emphasis`] for the brackets.

use netsplit_texts::texts;

// The clients' cards.
texts! {
    one_in_stale(reads) = "1\u{a0}in\u{a0}{reads} stale";
    MOSTLY_STALE = "mostly stale";
}

// The plots.
texts! {
    STALE = "Stale reads";
    LOST = "Lost writes";
    THROUGHPUT = "Throughput";
    FAILED = "Failed requests";
    READ_TIME = "Time to read";
    WRITE_TIME = "Time to write";
    SCAN_TIME = "Time to scan";
    MESSAGES = "Messages per request";
    MESSAGES_PER_WRITE = "Messages per write";
    VISIBLE_TIME = "Time until visible";
    LOOKUP_TIME = "Time to read one key";
    MEDIAN_WRITE_TIME = "Median time to write";
    PER_SECOND = "/s";
    MS = "\u{a0}ms";
    LINEAR = "dashed: linear growth";
    at_most(limit) = "target: at most {limit}";
    at_least(limit) = "target: at least {limit}";
    in_unit(title, unit) = "{title} ({unit})";
}

// One value.
texts! {
    NO_READ_IS_STALE = "no read is stale";
    are_stale(share) = "{share} of reads are stale";
    NO_WRITE_IS_LOST = "no write is lost";
    ONE_WRITE_IS_LOST = "1 write is lost";
    are_lost(count) = "{count} writes are lost";
    throughput_is(rate) = "throughput is {rate}";
    fail(share) = "{share} of requests fail";
    reads_take(time) = "reads take {time}";
    writes_take(time) = "writes take {time}";
    scan_takes(time) = "a scan takes {time}";
    write_needs(count) = "a write needs {count} messages";
    request_needs(count) = "a request needs {count} messages";
    visible_after(time) = "a write is visible everywhere after {time}";
    lookup_takes(time) = "reading one key takes {time}";
    median_write_takes(time) = "a typical write takes {time}";

    WITHOUT_A_CACHE = "without a cache";
    WITHOUT_WRITES = "without writes";
    with_writes(percent) = "with {percent}% writes";
    NODE = "node";
    KEY = "key";
    with(amount) = "with {amount}";
    with_batches(size) = "with batches of {size}";
    with_setting_at(value) = "with the slider at {value}";
}

// The headline.
texts! {
    differs(clause, old, elsewhere) = "«{clause}», not {old} {elsewhere}.";
    is_zero(clause, old, elsewhere) = "«{clause}», compared to {old} {elsewhere}.";
    is_the_same(clause, elsewhere) = "«{clause}», about the same as {elsewhere}.";
    alone(clause) = "«{clause}.»";
    but(clause, old) = " «But {clause}», not {old}.";
    also(clause, old) = " {clause}, not {old}.";
    still(clause) = " {clause}, which is about the same.";
    also_alone(clause) = " {clause}.";
    not_compared(clause) = "«{clause}», so latencies aren’t compared.";
    no_difference(clause) = "«{clause}.» This setting makes no measurable difference in this run.";
    lead(lead, rest) = "«{lead}» {rest}.";
    AND = ", and ";
    MEETS_TARGETS = "This design meets its targets.";
    MISSES_A_TARGET = "This design misses a target.";

    TRYING = "Trying each value of the setting…";
    NO_REQUESTS = "There is no trend, because no request is served in the period that it measures.";
    CANT_TRY = "There is no trend, because this run can’t be replayed within a million events.";
    NO_WORKER = "There is no trend, because the background job didn’t load. Check your connection, and try again.";
}
