//! The texts of comparisons.

use netsplit_texts::texts;

pub(crate) use crate::texts::step_at;

texts! {
    COMPARING = "Comparing: B starts as a copy of A. Now change something in B";
    now_shows(side) = "Controls and panels now show {side}";

    preset_hint(value, summary) = "A has {value}. {summary}";
    instead(protocol) = "{protocol} instead";
    promise(a, b, summary) = "A: {a}; B: {b}. {summary}";
    preset_made(difference) = "B is now like A, except for this: {difference}";

    NOT_SHARDED = "Not sharded";

    SAME = "the same";
    WORSE = "worse";
    BETTER = "better";
    CANT_TELL = "can’t tell";
    points(sign, points) = "{sign}{points} points";
    ABOUT_THE_SAME = "about the same";
    MORE = "more";
    LESS = "less";

    PROTOCOL = "Protocol";
    OF_SHARDING = "Sharding: ";
    OF_NETWORK = "Network: ";
    OF_CLUSTER = "Cluster: ";
    of_link(a, b) = "Link {a}–{b}: ";
    HAS_NO_CONTROL = "A detail that has no control";
    ITS_OWN = "its own";
    POSITION = "position";
    position(x, y) = "{x}, {y} km";
    WORK_VARIES = "work varies";
    YES = "yes";
    NO = "no";
    OPERATION_WORK = "work per operation";
    SLOW_MESSAGES = "slow messages";
    slow_messages(share, times) = "{share}, {times} times as long";
    CLOCK = "clock";
    clock(ahead, fast) = "{ahead} ns ahead, {fast} ppm fast";
    more(count) = "{count} more";
    DONE_DURING_THE_RUN = "Done during the run";
}
