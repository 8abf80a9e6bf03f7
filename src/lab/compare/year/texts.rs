//! The texts of the year's column. See [`crate::state::page::emphasis`] for the brackets.

use netsplit_texts::texts;

texts! {
    PLAYING = "Playing every combination of failed nodes…";
    lead(lead, rest) = "«{lead}», {rest}";
    gain(lead) = "{lead},";
    not(old) = "not {old}";
    LESS_THAN_ONE_NODE = "less than with one node";
    MORE_THAN_ONE_NODE = "more than with one node";
    AS_ONE_NODE = "about as long as with one node";
    AS_BEFORE = "about as long as before";
    ONLY_NODE = "whenever the only node is down.";
    with_reason(comparison, reason) = "{comparison}, {reason}.";
    sentence(comparison) = "{comparison}.";
    but(price) = " «But {price}.»";

    ONE_NODE = "One node";
    WRITES_DOWN = "Writes down";
    SQUARES = "one square is one day";
    READS_DOWN = "Reads down";
    REPAIRS = "Repairs";
    AT_ONE_SITE = "At one site";
    at_sites(count) = "At {count} sites";
    WITHOUT_FAULTS = "without faults";
    before(result) = "before: {result}";

    with_mode(mode, time) = "With {mode}, writes are down {time} a year.";
    with_sites(count, time) = "With the nodes spread over {count} sites, writes are down {time} a year.";
    TRYING_MODES = "Trying the other replication modes…";
    NO_BETTER_MODE = "None of the main replication modes stays up longer on these nodes.";

    PREVIEW_OF_ALL = "On the map, all nodes are up.";
    preview_of_one(node) = "On the map, {node} crashes.";
    preview_of_several(last, earlier) = "On the map, {last} crashes after {earlier}.";

    NO_WORKER = "The year couldn’t be played, because the background job didn’t load. Check your connection, and try again.";
    BAD_LINK = "The part of this link that names the previous design is damaged, so the year is compared with one node.";
}
