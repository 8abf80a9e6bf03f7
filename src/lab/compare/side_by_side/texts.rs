//! The texts of comparisons.

use netsplit_texts::texts;

pub(crate) use crate::texts::step_at;

texts! {
    COMPARING = "Comparison started. B is identical to A, so change something in B";
    now_shows(side) = "Controls and panels now show {side}";

    preset_made(difference) = "B now differs from A in one way: {difference}";

    WITHOUT_FLAW = "Without the flaw";
    without_flaw_hint(flaw) = "A has a deliberate flaw: {flaw}. B runs the correct protocol.";
    with_flaw(title, flaw) = "{title}, with a deliberate flaw: {flaw}";

    AVAILABILITY = "Availability";
    AVAILABILITY_BY_TIME = "Availability by time";
    since(metric, time) = "{metric} since {time}";

    SAME = "the same";
    WORSE = "worse";
    BETTER = "better";
    CANT_TELL = "can’t tell";
    points(sign, points) = "{sign}{points} points";
    ABOUT_THE_SAME = "about the same";
    MORE = "more";
    LESS = "less";

    PROTOCOL = "Protocol";
    SHARDING = "Sharding";
    OF_SHARDING = "Sharding: ";
    OF_NETWORK = "Network: ";
    OF_CLUSTER = "Cluster: ";
    of_link(a, b) = "Link {a}–{b}: ";
    SOURCE = "Script";
    FIRST_SOURCE = "version 1";
    SECOND_SOURCE = "version 2";
    HAS_NO_CONTROL = "Other settings";
    CUSTOM = "custom";
    POSITION = "position";
    position(x, y) = "{x}, {y} km";
    WORK_VARIES = "random service time";
    YES = "yes";
    NO = "no";
    OPERATION_WORK = "service time per operation";
    SLOW_MESSAGES = "slow messages";
    slow_messages(share, times) = "{share}, {times} times as long";
    CLOCK = "clock";
    clock(ahead, fast) = "{ahead} ns ahead, {fast} ppm fast";
    more(count) = "{count} more";
    DONE_DURING_THE_RUN = "Actions during the run";
}
