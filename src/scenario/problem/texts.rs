//! The error messages for scenarios, links and actions. Each says what was expected and what was found; the caller
//! prefixes the field.

use netsplit_texts::texts;

// Errors in one field.
texts! {
    NOTHING = "nothing";
    expected(what, found) = "expected {what}, but found {found}";
    only_expected(what) = "expected {what}";
    missing(what) = "missing; expected {what}";
    unknown_field(more) = "unknown field{more}";
    no_such(word, more) = "there is no {word}{more}";
    did_you_mean(name) = "; did you mean {name}?";
    or_expected(names) = "; expected {names}";
    said_already(name) = ", because {name} already sets it";
    needs_unit(name, value) = "needs a unit, as in {name} = \"{value}ms\"";
    NO_LEVELS = "This protocol has no consistency levels.";
    EMPTY_FILE = "This file is empty";
    ONLY_COMMENTS = "This file is empty, apart from comments";
    TOO_DEEP = "lists or tables are nested too deeply";
    LIST_NOT_CLOSED = "a list is still open here, so a closing ] is missing on this line or above";
    TABLE_NOT_CLOSED = "a table is still open here, so a closing } is missing on this line or above";
    given_twice(name) = "{name} is given twice";
    named_twice(name) = "{name} is named twice";
    given_under_both(id) = "given twice, as {id} and as {id}_ms";
    write_brackets(name) = "; for a list, write [[{name}]], in double brackets, above each item";
    is_a_list(name) = "this is a list, so write [[{name}]], in double brackets, above each item";
    no_site_number(site) = "there is no site {site} in this scenario";
    not_in_scenario(endpoint) = "there is no {endpoint} in this scenario";
}

// Descriptions of expected values.
texts! {
    A_TABLE = "a table";
    A_LIST = "a list";
    A_LONG_TEXT = "a long string";
    TOO_MANY_DIGITS = "a number with too many digits";
    A_DATE = "a date";
    ANY_VALUE = "a table, a list, a number or a string";
    TEXT_IN_QUOTES = "text in quotes";
    A_NUMBER = "a number";
    TRUE_OR_FALSE = "true or false";
    A_TIME = "a time such as \"1s\" or \"250ms\"";
    MILLISECONDS = "milliseconds";
    SINCE_START = "milliseconds since the start (0 or more)";
    MILLISECONDS_OR_NONE = "milliseconds (0 or more)";
    A_PARAMETER = "a whole number, text in quotes, or milliseconds if the name has _ms";
    HASH = "16 hexadecimal digits";
    a_revision(newest) = "1 to {newest} (a higher revision needs a newer version of Netsplit)";
    only_version(version) = "{version} (the only version that this build supports)";
    at_most(most) = "at most {most}";
    at_least(least) = "at least {least}";
    at_most_characters(most) = "at most {most} characters";
    at_most_bytes(most) = "at most {most} bytes of text";
    at_most_a_day(most) = "at most {most} milliseconds (one day)";
    ms_between(least, most) = "from {least} to {most} milliseconds";
    number_between(least, most) = "a number from {least} to {most}";
    whole_between(least, most) = "a whole number from {least} to {most}";
    whole_between_in_cluster(least, most, nodes) = "a whole number from {least} to {most} in a cluster of {nodes}";
    parameter_ms_between(least, most) = "a time from {least} to {most} milliseconds, with _ms at the end of its name";
    above_zero(most) = "more than 0 and at most {most} hours";
    a_key(keys) = "a key from 1 to {keys}";
    name_of(what, names) = "the name of a {what} ({names})";
    a_protocol(names) = "a protocol ({names})";
    a_scheme(names) = "a sharding scheme ({names})";
    a_command(protocol, names) = "a command of {protocol} ({names})";
    parameters(count) = "{count} parameters";
    NODE = "node";
    CLIENT = "client";
    NODE_OR_CLIENT = "node or client";
    A_NODE = "the name of a node";
    A_CLIENT = "the name of a client";
    AN_ENDPOINT = "the name of a node or client";
    SITE = "site";
    SITE_NODE_OR_CLIENT = "site, node or client";
    A_SITE = "the name of a site";
    ANY_PLACE = "the name of a site, node or client";
    TWO_NAMES = "a list of two names";
    LISTS_OF_NAMES = "a list of lists of names";
    NAME_OF_A_NODE = "a name such as \"n1\"";
    NAME_OF_A_SITE = "a name such as \"tokyo\"";
    NAME_OF_A_CLIENT = "a name such as \"c1\"";
    PROTOCOL_TABLE = "a table with the name of a protocol";
    SOURCE = "the script's JavaScript";
    too_many_scripted_nodes(most, found) = "a script can run on at most {most} nodes, but there are {found}";
    PROTOCOL_NAME = "the name of a protocol";
    SCHEME_NAME = "the name of a scheme";
    COMMAND_NAME = "the name of a command";
    CAPTION = "a caption";
    first_key(most) = "the block's first key (1 to {most})";
    ZIPF_OR_KEYS = "either zipf or keys (not both)";
    key_or_x(most) = "a whole number from 1 to {most}, or \"x\"";
    A_MESSAGE = "the number of a message (0 or more)";
    NUMBER_OR_ADDRESS = "the number of a message (0 or more), or instead the fields from, to and kind";
    MESSAGE_KIND = "a kind of message of the protocol, or request or response";
    a_message_kind(from, to) = "a kind of message from {from} to {to}";
    has_none(protocol) = "{protocol} has none";
    A_TIMER = "the name of a timer";
    ORDINAL = "which one, counted from the step’s time (1 or more)";
    NTH_OR_EVERY = "either nth or every = true (not both)";
    message_delay(most) = "how many milliseconds later the message arrives (at most {most})";
    timeout(most) = "after how many milliseconds the timer fires (at most {most})";
    slowness(most) = "how many times slower the node gets (1 for normal speed, at most {most})";
    disk_delay(most) = "how many milliseconds longer each disk flush takes (0 for normal speed, at most {most})";
    amount(most) = "a whole number from -{most} to {most} (negative to subtract)";
    element(most) = "the element to remove (a whole number from 1 to {most})";
    key_count(most) = "how many keys (1 to {most})";
    PACE_TABLE = "a table with a kind";
    PARAMETER_TABLE = "a table of parameters";
    a_good_name(most) = "a name that starts with a letter and has at most {most} letters, digits and hyphens";
    A_BANDWIDTH = "0 for no limit, or from 0.001 to 1000000 megabits per second";
}

// Conflicts between fields.
texts! {
    CANT_RUN = "this scenario can't be run";
    name_is_taken(name, first) = "{name} is already the name of {first}";
    reserved_name(name) = "{name} is a reserved word for a client's home, so it can't be a name";
    CONTROL_CHARACTERS = "expected text without control characters";
    BETWEEN_CLIENTS = "clients don't send messages to each other; expected the name of a node";
    TWO_ENDS = "a link needs two different ends";
    LINK_IS_LISTED = "this link is already in the list";
    NO_MORE_THAN_HIGH = "expected no more than high_ms";
    NO_MORE_THAN_UNTIL = "expected no later than until";
    STEP_ORDER = "earlier than the step above it; write the steps in order of time";
    BOOKMARK_ORDER = "earlier than the bookmark above it; put the bookmarks in order of time";
    a_weight(kinds) = "expected a weight above 0 for {kinds}";
    no_such_parameter(owner, names) = "{owner} has no such parameter; expected {names}";
    no_commands(protocol, found) = "{protocol} has no commands, so {found} can't be used";
    no_command(protocol, number) = "{protocol} has no command {number}";
    needs_target(command) = "missing; {command} needs the name of a node";
    no_target(command) = "unknown field; {command} takes no target";
    in_two_groups(endpoint) = "{endpoint} is in two groups";
    SETS_EVERYTHING = "this action sets every value, but a step may contain only the values that change";
    value_is_taken(other, value) = "script[{other}] already writes {value}; leave the value out to get a unique one";
}

// Roles.
texts! {
    has_no_leader(protocol) = "{protocol} has no leader, so this step has to name a node";
    LEADER_PER_SHARD = "a sharded cluster has no single leader, so this step has to name a node";
    MEANS_OLD_LEADER = "\"leader\" is the node that leads at the time of this step. For the node that an earlier step crashed or paused, write \"old-leader\"";
    role_outside_script(role) = "only a script step can name \"{role}\"; expected the name of a node";
    role_is_a_name(role) = "this step needs \"{role}\" as a role, so no node, client or site can have that name";
    NOT_A_STEP = "a script can't contain this action";
}

// Sites.
texts! {
    needs_a_site(names) = "missing; this scenario has sites, so every node and client needs one of them: {names}";
    NO_SITES = "this scenario has no sites: describe them in [[sites]], each with its name, latitude and longitude";
    SITE_IS_REGION = "the region of a node is its site, so leave this out";
}

// Sharding.
texts! {
    needs_sharding(what) = "{what} need sharded data: give the scenario a [partitioning]";
    QUERY_WEIGHTS = "scan, query_all and pair";
    QUERIES = "operations on several keys";
    or_controller(advice) = "{advice}, or protocol settings that let the controller change the members";
    RESHARDING = "changes to which nodes hold the data";
    PARAMETERS = "these parameters";
    NOT_DOWNLOADED = "this run's protocol hasn't finished downloading; try again in a moment";
    CANT_SHARD = "this protocol doesn't support sharding";
    SPLITS_ITSELF = "this protocol shards the keys itself";
    SPARE_NEEDS_SHARDING = "no node can join this cluster, so a standby node needs sharded data: give the scenario a [partitioning]";
    is_no_spare(node) = "{node} is a member from the start; to let it join later, give it spare = true";
    cant_return(node) = "{node} has left, and can't return; add another node with spare = true, and let that one join";
    voter_cant_leave(node) = "{node} is a voting member, and only a read replica (a node with spare = true) can leave; to take {node} out of service, crash it";
    NEEDS_A_SPARE = "expected the name of a node with spare = true, but found a role";
    REMOVAL_NEEDS_CONTROLLER = "only a controller can remove a failed node, and this cluster has none; use the action \"leave\"";
    value_is_reserved(problem) = "{problem}. The lower numbers are reserved for generated values, because a client has a load or a step has no value. Leave the value out to get a unique one";
    SPARES_COME_LAST = "without sharding, the standby nodes must be listed after all the other nodes";
    FIRST_IS_NO_SPARE = "the first node starts as a controller, so it can't be a standby";
    keeps_shard_map(node) = "{node} is the only controller, so it can't leave";
    ONLY_SPARES_HAVE_REPLICAS = "expected a node that isn’t a spare at a site that has replicas";
    no_blocks(scheme) = "{scheme} does not keep keys in order, so it has no blocks";
    FIRST_BLOCK = "the first block has to begin at key 1";
    BLOCK_ORDER = "expected a key that comes after that of the block above";
    SPARE_HOLDS_NOTHING = "a standby node can't hold data";
    TWO_KEYS = "a pair needs two different keys";
    AN_OWNER = "expected the name of at least one node";
    CONTROLLER_IS_FIXED = "the controller’s job can’t change during a run; set this in [protocol] instead";
    ONE_CONTROLLER_IS_FIXED = "a run can’t switch to or from a single controller; set `controllers` in [partitioning] instead";
    SAME_FOR_ALL_NODES = "sharding settings apply to all nodes, so leave out the node";
    no_sharding_parameter(id) = "the sharding has no parameter {id}";
}

// Exceeded limits.
texts! {
    SCRIPT_HAS_FAILED = "an error in the script has ended this run; rewind it or fix the script";
    RECORD_IS_FULL = "this run has reached its event limit; rewind it or start again";
    script_is_full(most) = "the script is full: it has {most} steps";
    too_many_faults(most, present, more) = "a script can have at most {most} steps, but it has {present} and these faults add {more}; choose fewer kinds of fault, a lower rate or a shorter time";
    long_caption(most, found) = "a caption can have at most {most} characters, and this one has {found}";
    too_many_bookmarks(most) = "a run can have at most {most} bookmarks";
}

// Links.
texts! {
    run_is_too_long(what) = "this run is too long for a link ({what}); share it as a file, or shorten its script";
    MORE_THAN_1_MIB = "more than 1 MiB of text";
    MORE_THAN_64_KIB = "more than 65536 characters";
    link_is_too_long(most, found) = "this link is too long: it has {found} characters, and at most {most} are allowed";
    NO_RUN = "this link contains no run: it should end with a digit, a dot and a string of letters";
    newer_link(version) = "this link is version {version}, but this build supports only versions 1 to 3; a newer Netsplit may open it";
    wrong_character(place, character) = "character {place} of this link is {character}, which a link can’t contain";
    CUT_SHORT = "this link is incomplete";
    DAMAGED = "this link is damaged: one or more characters differ, or its end is missing";
    UNPACKS_TOO_LARGE = "this link unpacks to more than 1 MiB, which no scenario needs";
    NO_TEXT = "this link contains no text";
    UNREADABLE_LINE = "this line can't be read";
}

// Conditions and templates.
texts! {
    not_in_formula(text) = "{text} isn't allowed in a formula: expected numbers and x";
    not_in_condition(text) = "{text} isn't allowed in a condition";
    no_number(text) = "{text} is not a number";
    no_measure(text) = "{text} is not a metric: expected NAME, or NAME@BEAT for its value at a beat";
    ONE_BEHIND_NOT = "expected one comparison after “not”";
    at_the_end(what) = "expected {what} at the end";
    THE_END = "the end";
    A_BRACKET = "a )";
    A_MEASURE = "a metric or a number";
    A_TOLERANCE = "a number as the tolerance";
    ONLY_EQUAL = "a tolerance can only be used with =";
    OPEN_BRACE = "a { has no }";
    UNIT_OF_SUM = "a sum needs a unit: {a / b as times}";
    A_UNIT = "ms, percent, count, times, km, plain or kept";
}
