//! Messages about history files: parse errors, what a format can't express, and what was changed.

use netsplit_texts::texts;

texts! {
    // Results of checking a recording.
    NO_OPERATION = "Nothing to check: the history has no operations";
    NO_SUCCESS = "Nothing to check: no operation succeeded";
    recorded_as_failed(write) = "{write} is recorded as failed, which means it certainly had no effect. Record a write that timed out as unknown (`:info` in Jepsen’s histories)";
    also(sentence) = "; {sentence}";
    perhaps_first(value, key, name) = "; if {key} began with {value}, pass `--initial {name}`";
    similar_key(written, read) = "; that value was written to “{written}”, which isn't the same key as \
        “{read}”, because keys are compared byte for byte";
    only_if_failures_compared(sentence) = "A compare-and-set can fail for any reason. If all of these failed because they found another value, this \
        guarantee would be violated: {sentence}";
    if_it_compared(sentence) = "{sentence}; this counts only if the compare-and-set failed because it found another value";

    NEEDS_TIMES = "This model needs times: it depends on when each operation started and ended, and this history doesn't say";
    times_may_be_ignored(column) = "This model needs times, and none were recognised. If `{column}` or other ignored columns \
        have them, name those with `--columns start=NAME,end=NAME`";
    with_more_budget(reason) = "{reason}. `--budget` allows more steps";
    UNCHECKED_SUMS = "No violation was found, but the sums that additions returned aren't checked, and they could \
        show one. To check them, record each addition as a cas from the old sum to the new one, and either \
        drop the sums or add an outcome column";
    UNCHECKED_PREVIOUS_VALUES = "No violation was found, but writes seem to return the previous value, which isn't \
        checked and could show one. To check it, record each write as a cas from the previous value to the new one. \
        If a result only says that the write succeeded, pass `--outcomes ok=WORD`. Otherwise, leave those results out";
    UNCLEAR_OUTCOMES = "No violation was found, but some responses don't say whether their update succeeded, and \
        that could hide one. Say what they mean with `--outcomes ok=WORD,failed=WORD`, or add an outcome column";
    starting_with(count, text) = "{count} in all, starting with `{text}`";
    starting_in(count, text, place) = "{count} in all, starting with `{text}` in {place}";
    starting_blank(count, place) = "{count} in all, starting with an empty cell in {place}";
    depends_on_effect(which) = "The result depends on failed updates whose error doesn't say whether they took effect \
        ({which}). If they may have, pass `--errors unknown` or record their outcome as unknown. If they certainly \
        had no effect, pass `--errors failed` or remove the error's text";
    depends_on_failure(which) = "The result depends on operations that aren't recorded as failed, but have a text that \
        may be an error ({which}). If it is an error, pass `--errors unknown` or record their outcome as unknown. \
        If it is a response with another meaning, give that meaning as in `--outcomes ok=WORD`";
    depends_on_failure_in(which, column) = "The result depends on `{column}`, which was ignored, but has texts that may be \
        errors ({which}). If it is the outcome, pass `--columns result={column}`. If it only has errors, pass \
        `--errors unknown`. Otherwise, name the right column, or pass `--columns result=none`";
    depends_on_outcome(which) = "The result depends on operations with an unfamiliar outcome ({which}). Say what each word \
        means with `--outcomes ok=WORD,failed=WORD,unknown=WORD`. If all such updates had no effect, you can pass \
        `--errors failed` instead, and if they may have, `--errors unknown`";
    depends_on_blank(which) = "The result depends on operations that have no outcome, although others are recorded as \
        successful ({which}). Say what an empty outcome means with `--outcomes unknown=`, `--outcomes failed=` or \
        `--outcomes ok=`";
    depends_on_key(column, mapping) = "The result depends on `{column}`, which was ignored, but may be the key. If it is, \
        pass `--columns {mapping}`. Otherwise, name the right column, or pass `--columns key=none` if there is only one key";
    depends_on_key_or_outcome(column, argument) = "The result depends on `{column}`, which was ignored, but may be the key or \
        the outcome. Pass `--columns key={argument}` or `--columns result={argument}`, and use `none` for a column that \
        the file doesn't have";
    and_open_columns(reason, mapping) = "{reason}. You can settle all open columns at once with `--columns {mapping}`";
    depends_on_time(column, mapping) = "The result depends on `{column}`, which was ignored, but may be the time. If it is, \
        pass `--columns {mapping}`. Otherwise, name the right column, or pass `--columns start=none`";
    DEPENDS_ON_INITIAL = "The result depends on the initial value, because the first reads return 0, which no operation \
        writes. If every key starts at 0, pass `--initial 0`. If keys start without a value, pass `--initial nil`";
    depends_on_conflict(which, column) = "The result depends on operations that are recorded as successful, but have an \
        error ({which}). If the error counts, pass `--errors unknown`. If it is from an earlier attempt, pass \
        `--columns result={column}`";
    depends_on_column(which, column, argument) = "The result depends on `{column}`, which was ignored, but may say that operations \
        didn't succeed ({which}). If it is the outcome, pass `--columns result={argument}`. Otherwise, name the right \
        column, or pass `--columns result=none`";
    depends_on_separator(cell, line, thousands, decimal) = "The result depends on times such as `{cell}` in line {line}, \
        which could mean {thousands} or {decimal}. Remove the thousands separators from the times, or write `{cell}0` \
        there if these are decimals";
    depends_on_duration(column, first, second) = "The result depends on whether the durations are in {first} or in \
        {second}. Give their unit, as in `--columns duration={column}:{second}`";
    DEPENDS_ON_TIES = "No violation was found, but several clients have consecutive operations with the same time, and \
        no order was found that fits every client's own. A finer clock avoids this, and `--budget` allows a longer search";
    own_order_unknown(client) = "Some of {client}'s operations have the same time, and its lines aren't in sequence, so \
        the order of those operations isn't checked. List each client's operations in the order in which it made them";
    depends_on_absence(which, text) = "The result depends on reads whose response may mean that the key has no value \
        ({which}). If it does, pass `--no-value '{text}'` or write `not found` in its place. If it doesn't, pass \
        `--no-value none`";
    depends_on_comment(which) = "The result depends on rows that start with #, which may be operations or comments \
        ({which}). Put the first cell in quotes if the row is an operation, and delete the row if it isn't";
    DEPENDS_ON_UNIT = "The result depends on the unit of the times, which the file doesn't give. Pass `--time-unit` \
        with ns, us, ms or s, or put the unit in the name of the time column, as in `start_ms`";
    ONLY_VERSIONS = "Only the bound on versions was checked, because the history has only the order of its events";
    DELETE = "delete";
    TOMBSTONE = "a tombstone";

    // Why a model that holds wasn't tested.
    untested(reason) = "This result proves little, because {reason}";
    NO_ACKNOWLEDGED_WRITE = "no write was acknowledged";
    NO_READ = "no read returned a result";
    NO_KEY_WRITTEN_AND_READ = "no key was both written and read";
    NO_READ_AFTER_WRITE = "no key was read after a write to it was acknowledged";
    NO_READ_OF_OWN_WRITE = "no client read a key after writing it";
    NO_SECOND_READ = "no client read the same key twice";
    NO_SECOND_WRITE = "no client wrote twice";
    NO_WRITE_AFTER_READ = "no client wrote after reading";
    NO_SECOND_FINAL_READ = "no key has two final reads to compare";
    NO_MULTI_KEY_READ = "no client read several keys together";

    // Final reads.
    final_read(session, key) = "{session}'s final read of {key}";
    final_reads_differ(difference) = "The final reads disagree: {difference}";
    final_reads_may_differ(difference) = "The final reads disagree ({difference}), but an update with an unknown outcome may have taken effect between them";
    two_results(read, result, session, other) = "{read} {result}, and {session}'s {other}";
    only_one_found(session, element, key, other) = "{session} found {element} in {key}, and {other} did not";
    no_final_read(key) = "No final read of {key} got a response after its last update";
    unusable_final_read(session, key) = "{session}'s final read of {key} got no response, or began before the last update ended. The other final reads agree";
    wrong_final_sum(read, result, sum) = "{read} {result}, but the acknowledged additions add up to {sum}";
    not_explained_by_unknown(sentence) = "{sentence}, and the additions with an unknown outcome can't explain the difference";
    final_read_misses(read, insertion) = "{read} is missing {insertion}, which was acknowledged";
    missing_in_all(sentence, count) = "{sentence}. In all, it is missing {count} acknowledged elements";
    final_read_has_removed(read, element, removal) = "{read} still has {element}, even though {removal} was acknowledged";
    final_read_is_old(read, found, write) = "{read} returned {found}, even though {write} was acknowledged";

    // The names of the formats.
    JSON_LINES = "JSON lines";
    JEPSEN_EDN = "Jepsen's EDN";
    JEPSEN_LOG = "Jepsen's console log";
    PORCUPINE_KV = "Porcupine's key-value log";
    JEPSEN_JSON = "Jepsen's events as JSON";
    TABLE = "CSV with a header";
    TEXTBOOK = "Textbook notation";

    // Parse errors. Each of these follows "expected".
    in_line(line, expected) = "line {line}: expected {expected}";
    in_field(line, field, expected) = "line {line}, field `{field}`: expected {expected}";
    a_history(forms) = "a history in one of these formats: {forms}. If it is a table, name its columns with `--columns`";
    at_most_mb(megabytes) = "a file of at most {megabytes} MB";
    shorter_line(megabytes) = "a line of at most {megabytes} MB";
    shorter_entry(megabytes) = "an entry of at most {megabytes} MB; the entry that starts here is longer, or a closing bracket or quote is missing";
    at_most_operations(count) = "at most {count} operations";
    JSON_OBJECT = "a JSON object";
    json_object_at(column, error) = "a JSON object; at column {column}: {error}";
    edn_at(column, error) = "EDN; at column {column}: {error}";
    and_hidden(expected, character) = "{expected}. Note that {character}";
    json_operation(example) = "an operation such as {example}";
    not_etcd_report(example) = "one operation per line, but found a report from etcd's robustness tests (ClientId, Input, Call, \
        Output, Return), which Netsplit can't read. Convert each single-key get, put and delete, from all clients, to a line like this: {example}";
    NIL_FOR_DELETE = "nil or [key nil] for a delete";
    TEXTBOOK_OPERATION = "an operation such as W(x)a or R(x)a";
    PROCESS_LABEL = "the name of a process before its operations, as in P1: W(x)a";
    value_after(operation) = "a value after {operation}, as in {operation}a or {operation}NIL";
    EDN_MAP = "a map such as {:type :invoke, :f :read, :value nil, :process 0}";
    the_end(bracket) = "{bracket} at the end";
    NOTHING_MORE = "nothing after the end of the history";
    MISSING_FIELD = "a value (the field is missing)";
    WHOLE_NUMBER = "a whole number";
    WHOLE_FROM_0 = "a whole number, 0 or more";
    FROM_0 = "a number, 0 or more";
    FROM_0_OR_NULL = "a number, 0 or more, or null";
    WHOLE_63_BITS = "a whole number of at most 63 bits";
    NANOSECONDS = "a number of nanoseconds, 0 or more";
    NUMBER_OR_NAME = "a whole number or a name in quotes";
    NUMBER_TEXT_OR_NULL = "a whole number, a string or null";
    NUMBERS_AND_TEXTS = "a list of whole numbers and non-empty strings";
    OK_VALUES = "true, false or null";
    NULL_FOR_READ = "null for a read. If it means nothing in a read, pass `--columns found=out`, and if it is the result, \
        `--columns found=value`";
    PAIR_FOR_CAS = "[from, to] for a cas";
    TEXT_FOR_APPEND = "a string for an append";
    NUMBER_FOR_ADD = "a whole number for an add";
    WHOLE_63_BITS_FOR_ADD = "a whole number of at most 63 bits for an add";
    ELEMENT = "a whole number or non-empty string for an element";
    after_the_call(call) = "a number no smaller than the call’s, {call}";
    NULL_IF_PENDING = "null for an operation that never returned";
    CLIENT_OR_NAME = "a whole number, or a name for a process that is not a client";
    EVENT_TYPES = ":invoke, :ok, :fail or :info";
    EDN_PAIR_FOR_CAS = "[from to] or [key [from to]] for a cas";
    EDN_VALUE = "a whole number, a string, a keyword, true, false or nil";
    EDN_AFTER_CALL = "a value in EDN after the name of the call";
    KEY_AND_VALUE = "[key value], as in its call";
    sorted_events(least) = "a number, {least} or more: events are sorted by it";
    events_in_order(line) = "events in the order in which they happened, but `time` is earlier here than in line \
        {line}. Sort the events by it, or give every event a whole number as its `time`";
    events_in_order_of(name, line) = "events in the order in which they happened, but `{name}` is earlier here than in line \
        {line}. If it is the time, pass `--columns start={name}`. If the lines are in the right order, pass `--columns start=none`";
    field_in_every_event(name) = "a field called `{name}` in every event, because `--columns` names it as the time";
    field_in_every_call(name) = "a field called `{name}` in every call, because `--columns` names it as the key";
    unit_of_fractions(name) = "a unit for `{name}`, because it has decimals. Give it as in `--columns start={name}:s`";
    another_process(process, line) = "another process, because the outcome of process {process}’s call in line {line} is unknown";
    overlapping_events(line) = "a return for this process's latest call, but this one may belong to its call in line \
        {line}. Give calls that overlap different process numbers";
    call_before_return(process) = "a call by process {process} before its return";

    // Mistakes in the syntax of EDN and JSON.
    NEVER_CLOSED = "the entry that starts here never ends, because a closing bracket or quote is missing";
    unmatched(bracket) = "this {bracket} doesn't match the last opening bracket; a list or map before it may be unclosed";
    KEY_WITHOUT_VALUE = "this map has a key without a value";
    KEY_TWICE = "this map has the same key twice";
    ELEMENT_TWICE = "this set has the same element twice";
    BAD_NUMBER = "this is not a valid number";
    BAD_ESCAPE = "this backslash starts an unknown escape sequence";
    BAD_KEYWORD = "a colon must be followed by a name";
    BAD_TAG = "a # must be followed by a tag or a set";
    BAD_SYNTAX = "this is not valid EDN";
    TOO_DEEP = "lists or objects are nested too deeply";
    never_closed(what) = "the file ends in the middle of {what}, so a closing bracket or quote is missing";

    // Invisible characters.
    hidden_character(column, name, code, remedy) = "column {column} has {name} ({code}); {remedy}";
    NO_BREAK_SPACE = "a no-break space";
    ZERO_WIDTH_SPACE = "a zero-width space";
    SOFT_HYPHEN = "a soft hyphen";
    BYTE_ORDER_MARK = "a byte order mark";
    CURLY_QUOTE = "a curly quote";
    UNUSUAL_SPACE = "a special kind of space";
    INVISIBLE_CHARACTER = "an invisible character";
    USE_A_SPACE = "replace it with an ordinary space";
    USE_A_QUOTE = "replace it with a straight quote (\")";
    DELETE_IT = "delete it";

    // Unsupported operations.
    JSON_CALLS = "read, write, delete, cas, append, add, insert or remove";
    EDN_CALLS = ":read, :write, :delete, :cas, :append, :add, :insert or :remove";
    TABLE_CALLS = "read, write, delete, cas or add";
    NO_TRANSACTIONS = "single operations, but found a transaction. Transactions are not supported; Elle is a checker for them";
    lock(known, found) = "{known}; “{found}” is a lock operation, and locks are not supported. To check it, record it as a :cas of the holder’s name";
    queue(known, found) = "{known}; “{found}” is a queue operation, and only registers, counters, sets and append-only text are supported";
    unknown_call(known, found) = "{known}; “{found}” is none of these";
    GROWING_TEXT = "append-only text";
    NUMBER = "a counter";
    SET = "a set";
    no_such_call(line, kind) = "an operation that fits the key's type: line {line} says the key is {kind}";

    // Tables.
    WHO = "Client";
    CALLED = "Start time";
    RETURNED = "End time";
    OPERATION = "Operation";
    KEY = "Key";
    VALUE = "Value";
    RESULT = "Outcome";
    DURATION = "Duration, instead of one of the times";
    FOUND = "Read result, if not in “Value”";
    known_columns(known, pair) = "columns such as client=NAME, where client is one of {known}; `{pair}` is not";
    known_outcomes(pair) = "pairs such as ok=WORD in `--outcomes`, which start with ok, failed, unknown or not-found; `{pair}` is not";
    one_outcome_for(word) = "one meaning for `{word}` in `--outcomes`, but it has two";
    or_own_words(expected) = "{expected}. If the file has its own words for outcomes, say what each means with \
        `--outcomes ok=WORD,failed=WORD,unknown=WORD`";
    or_another_column(expected, name) = "{expected}. If this is the wrong column, choose another with `--columns {name}=NAME`";
    or_no_client(expected) = "{expected}. If the operations have no clients, pass `--columns client=none`";
    and_unrecognised(expected, mapping) = "{expected}. Others weren't recognised either, so add those of \
        `--columns {mapping}` that the file has";
    column_called(name, all) = "a column called `{name}`; the columns are {all}";
    column_for(name, all) = "a column for the {name}; the columns are {all}. Choose one with `--columns {name}=NAME`";
    columns_for_times(name, all) = "a column for the {name}; the columns are {all}. Choose the time columns with `--columns \
        start=NAME,end=NAME` or `--columns start=NAME,duration=NAME`, or check the table without times with `--columns start=none,end=none`. If calls and \
        returns have separate rows, first name the column that tells them apart with `--columns phase=NAME`";
    UNMARKED_PAIRS = "a column that says `call` or `return` in each row, because the rows seem to pair up as calls and \
        returns. If there is one, name it with `--columns phase=NAME`. If each row is a whole operation, pass \
        `--columns phase=none`";
    PHASES = "`call`, `return` or an outcome such as `ok`, because calls and returns have separate rows (one other word may \
        replace `return`, but not two, because either might mean a failure)";
    CALL_FIRST = "a call before this return, but this client has no matching call in progress. Sort the rows by time, \
        or remove this row if it isn't part of an operation";
    times_for_overlap(line) = "a time column, because this call overlaps the same client's call in line {line}. If \
        the rows are in time order, number them and pass `--columns start=NAME`";
    overlapping_calls(line) = "a return for this client's latest call, but this one may belong to its call in line \
        {line}. If a client's calls overlap, add a `request_id` column";
    same_as_call(line) = "the same operation and key as in the call in line {line}";
    column_for_reads(all) = "one column for the result of a read; the columns are {all}. Choose one with \
        `--columns found=NAME`, or use `--columns found=none` if the results are in the value column";
    and_found(expected, found) = "{expected}, and found `{found}`";
    spreadsheet_error(cell) = "a value, and found `{cell}`, which is a spreadsheet error";
    rounded(cell) = "a value, and found `{cell}`: a spreadsheet has rounded it, so store this column as text";
    DATE = "a valid date such as 2026-12-14T09:30:00.100Z, as in the rows above";
    NUMBER_OR_DATE = "a number, or a valid date in every row, such as 2026-12-14T09:30:00.100Z";
    with_zone(line) = "a date with a time zone, as in line {line}";
    without_zone(line) = "a date without a time zone, as in line {line}";
    short_row(expected, found) = "{expected} cells, as in the header, but this row has {found}. If the file was cut off, \
        delete the row. Otherwise, end it with a line break";
    ONE_ROW = "one operation, but a quoted cell here has lines that look like other rows. Remove the stray quotes";
    CLOSING_QUOTE = "a closing quote in the last cell. If the file was cut off, delete the row";
    client_number(number) = "client {number}";
    ambiguous_time(cell, thousands, decimal) = "an unambiguous time, but `{cell}` could mean {thousands} or {decimal}. Remove the thousands \
        separators from the times, or write `{cell}0` here if these are decimals";
    mixed_marks(mark, cell) = "the same number format in every row, but the `{mark}` in `{cell}` doesn't mean what it was taken to mean \
        above. Remove the thousands separators from the times";
    unit_of_durations(column, client) = "a unit for `{column}`, because in the unit of the times, {client}'s operations \
        overlap each other. Give it as in `--columns duration={column}:ns`";
    A_DURATION = "a duration of 0 or more, such as `12` or `12ms`";
    unit_of_times(name, column) = "a unit for `{column}`, because the durations have one. Give it as in `--columns {name}={column}:ms`";
    NOT_BEFORE_START = "a time that is not before the start";
    TIME_IF_ANSWERED = "a time, because the operation got a response. If its outcome means that it got none, pass `--outcomes unknown=WORD`";
    NAME_IN_EVERY_ROW = "a name or a number in every row";
    TWO_FOR_CAS = "two values for a cas, such as `3 4`";
    RESULTS = "ok, not found, failed or unknown (unless an operation certainly had no effect, its outcome is unknown)";

    // JSON with its own field names.
    field_called(name, all) = "a field called `{name}`; the fields are {all}";
    field_for(meaning, name, all) = "a field for the {meaning}; the fields are {all}. Choose one with \
        `--columns {name}=NAME`";
    one_field_for(meaning, name, candidates) = "one field for the {meaning}, but it could be any of \
        {candidates}. Choose one with `--columns {name}=NAME`";
    or_none(expected, mapping) = "{expected}, or use `--columns {mapping}` if there is none";
    READ_RESULT = "result of a read";
    PRESENT = "present, as it is in other operations";
    VALUE_READ = "the value that was read, as it is in other reads";
    or_found_nothing(expected, name) = "{expected}. If a read without it found nothing, pass `--columns found={name}`";
    OUTCOME_PRESENT = "present, as it is in other operations. If operations without it succeeded, pass `--outcomes ok=`, and if \
        their outcome is unknown, `--outcomes unknown=`";
    lists_ignored(names) = "Only one list of operations is read. These lists were ignored: {names}";
    in_own_field(path, expected) = "`{path}` to be {expected}";
    at_most_fields(count, bytes) = "at most {count} different fields, with names of at most {bytes} bytes";
    object_per_operation(example) = "one object per operation, but found separate objects for calls and \
        returns. Such events need Jepsen's field names, as in {example}. If each object is a whole operation, pass \
        `--columns phase=none`";

    // Parts of a file that aren't checked.
    FIELD = "field";
    COLUMN = "column";
    ignored(noun, names) = "These {noun}s were ignored: {names}";
    no_key(noun, ignored) = "No {noun} was recognised as the key, so all operations are taken to use one key. \
        If it is among the ignored {noun}s ({ignored}), pass `--columns key=NAME`";
    no_outcome(noun, ignored) = "No {noun} was recognised as the outcome, so operations are taken to have \
        succeeded. If it is among the ignored {noun}s ({ignored}), pass `--columns result=NAME`";
    cells_ignored(line) = "Cells beyond the header's last column were ignored, starting in line {line}";
    comments_ignored(line) = "Rows that start with # were skipped as comments, but line {line} looks like an operation";
    paired_by_call(column, word) = "The rows pair up, so `{word}` in the column `{column}` is taken to mark a call. If each \
        row is a whole operation, pass `--columns phase=none`";
    paired_by_return(column, word) = "The rows pair up, so `{word}` in the column `{column}` is taken to mark a return";
    NO_DURATIONS = "The start and the end are the same column, so operations are taken to have no duration. That can \
        show a violation where the real operations overlapped";
    since_1970(unit) = "The times are taken to be {unit} since 1970. If they aren't, pass `--time-unit`";
    UNIT_IGNORED = "`--time-unit` is ignored, because the history gives its own unit or has no usable times";
    line_number(line) = "line {line}";
    line_of_file(line, file) = "line {line} of {file}";
    occurrences(what, count, text, place) = "{what} ({count} in all, starting with `{text}` in {place})";
    ERROR_RESPONSE = "Operations whose response looks like an error are taken to have an unknown outcome";
    CAS_RESPONSE = "A cas has an unknown outcome if its response doesn't say whether it succeeded";
    ERROR_IGNORED = "Errors were ignored in operations that are recorded as successful";
    RESULT_ELSEWHERE = "Reads may have their result in a column or field that was ignored";
    ERROR_AS_VALUE = "Reads returned values that look like errors. If those reads failed, record their outcome as `failed`";
    REPEATED_AMOUNT = "Returns that repeat the amount of their addition aren't treated as sums, so they aren't checked";
    sums_ignored(sum, place) = "The sums that additions returned aren't checked, such as `{sum}` in {place}";
    results_ignored(result, place) = "The values that updates returned aren't checked, such as `{result}` in {place}";

    // One history in several files.
    at_most_mb_in_all(megabytes) = "at most {megabytes} MB in all files together";
    empty_file(name) = "{name} has no operations";
    same_times(expected, other, found) = "{expected}, as in {other}, but this file has {found}. The files of \
        one history must use the same clock";
    key_as_in(other) = "a column or field called `key`, because the operations in {other} have keys. If all \
        files have the key under another name, pass `--columns key=NAME`";
    ONE_KEY_IN_ALL_FILES = "No operation names a key, so all files are taken to use the same key";
    QUOTED_NUMBERS = "A number in a table is treated as different from the same number in quotes in JSON, \
        and these files have both";
    DATES = "dates with a time zone";
    LOCAL_DATES = "dates without a time zone";
    TIMES_WITH_UNIT = "times with a unit";
    TIMES_WITHOUT_UNIT = "times without a unit";
    UNTIMED = "no times";
    shared_client(client, one, other) = "{client} is in both {one} and {other}, and is treated as one client. \
        If these are different clients, give them different names";
    EVENTS_WITH_TIMES = "a time in every event, because only times can order the events of several files. If another \
        field has the time, pass `--columns start=NAME`";
    EVENTS_IN_EVERY_FILE = "Jepsen's events, because another file has them, and they can't be combined with \
        other formats";

    // Reasons why a history can't be written in a format.
    WITHOUT_TIMES = "this format needs times, and the history has none";
    only_read(form) = "{form} can be read, but not written";
    overlaps(session, next, before) = "{session} calls operation {next} before the outcome of operation {before} is known, and this format doesn't let a process do that";
    ONE_KEY = "this format has only one key, but the history has several";
    ONLY_REGISTERS = "this format only has reads, writes and compare-and-sets";
    ONLY_TEXTS = "this format only has reads, writes and appends";
    ONE_VALUE = "a read found several values, and this format only has registers";
    negative(number) = "{number} is negative, and this format has no negative numbers";
    too_large(number) = "{number} is too large for this format";
    only_numbers(text) = "“{text}” is text, but this format only has whole numbers";
    no_escapes(text) = "“{text}” has quotes, backslashes or line breaks, and this format can't hold them";
    TOMBSTONE_AS_SIBLING = "this format can’t express a read that returned a tombstone among its siblings";
    WRITE_OF_NOTHING = "this format can’t express a write of nothing";
    CAS_OF_NOTHING = "this format can’t express a compare-and-set from or to nothing";
    refused_update(operation) = "operation {operation} was refused, but this format can’t show refused updates";
    refused_cas(operation) = "operation {operation} is a refused compare-and-set, and the only refusal this format can record is “found another value”";
    open_read(operation) = "operation {operation} is a read that never returned, and this format would make it look as if it had found nothing";
    unanswered(operation) = "operation {operation} ended without a response, and this format only has operations that succeed";
    looks_like_set(key) = "{key} gets additions, and a read found several values: this format would take it for a set";
    EMPTY_NAME = "this format can't tell an empty value from a missing one";
    alike_values(name) = "several different values are called “{name}”, and this format can't tell them apart";
    alike_keys(name) = "several keys are called “{name}”, and this format can't tell them apart";
    number_or_text(number) = "the number {number} and the text “{number}” are the same in this format";

    // Notes about changes and oddities.
    ONE_WAS = "1 operation was";
    were(count) = "{count} operations were";
    left_out(operations, why) = "{operations} left out: {why}";
    OTHER_KEY = "on another key";
    WITHOUT_EFFECT = "refused by the cluster, so it had no effect";
    UNANSWERED_READ = "a read without a response";
    as_never_returned(operations) = "{operations} saved as “never returned”, because the outcome is unknown";
    more_processes(count) = "{count} more processes than sessions: in this format, a process does one thing at a time, and ends when an outcome is unknown";
    NO_TIMES = "This history has no times, so only each client's own order counts. Linearizability and the other models that need \
        times can't be checked";
    STARTS_AT_ZERO = "Every key is assumed to start at 0, because a read returns a 0 that no process writes";
    line_skipped(line, text) = "Line {line} was skipped, because it doesn't start with an operation: “{text}”";
    read_as_no_value(text) = "“{text}” is taken to mean that the key has no value, because no operation writes it";
    read_as_thousands(cell, line, thousands) = "The time `{cell}` in line {line} is ambiguous. It was read as {thousands}, and similar times likewise. \
        If these are decimals, write `{cell}0` there";
    read_as_decimal(cell, line, thousands) = "The time `{cell}` in line {line} is ambiguous. It was read as having three decimals, and similar times \
        likewise. If it means {thousands}, remove the thousands separators from the times";
    full_width(wide, narrow) = "“{wide}” has full-width characters, so it is treated as different from “{narrow}”";
    transactions_ignored(column) = "The column `{column}` is ignored, and each row is checked as a single operation. Transactions are not supported";
    UNMARKED_FINAL_READS = "The reads after the last pause of 10 s are treated as final reads, as in Maelstrom's g-set workload";
    shown_twice(line, value) = "Line {line} shows {value} twice; it was counted once";
    shown_twice_and_more(line, value, reads) = "Line {line} shows {value} twice, and {reads} more reads show a value twice; each was counted once";
}
