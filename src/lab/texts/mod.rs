//! The words that people read in the lab. Charts, menus and what is said of runs have files of their own.

pub(crate) mod aftermath;
pub(crate) mod charts;
pub(crate) mod headline;
pub(crate) mod hunt;
pub(crate) mod menus;
pub(crate) mod runs;

use netsplit_texts::texts;

texts! {
    // Notices
    MESSAGES_DIFFER = "the two runs have different messages";
    STILL_REPLAYING = "One moment, please: the run is still being replayed.";
    IMPOSSIBLE = "That can’t be done";
    and_more_problems(count) = " (and {count} more)";
    no_such_control(name) = "There is no control “{name}”.";
    changed_from_the_start(time) = "Changed from the start and replayed to {time}";
    protocol_changed(protocol) = "Now running {protocol}, on the same cluster with the same faults";
    protocol_changed_without(protocol, steps) = "Now running {protocol}. These steps were for the other protocol, so \
        they are gone: {steps}. Undo brings them back.";
    opened(title) = "Opened: {title}";
    faults_added(steps, from, until) = "Added {steps} between {from} and {until}. One undo removes them all.";
    STEP = "step";
    and_more(count) = " and {count} more";
    NOT_SHARDED_NOW = "Every node has all keys now";
    sharded_now(scheme) = "Now sharded: {scheme}. The change applies from the beginning of the run.";
    more_keys_now(keys) = " It has {keys} keys now, so that there is something to shard.";

    // Playing
    RECORD_IS_FULL = "The recording has reached its size limit, so the run ends here. Go back in time or start again.";
    UNDONE = "Undone";
    REDONE = "Done again";
    RUN_ENDS_HERE = "The recording has reached its size limit, so the run ends here.";
    NOTHING_MORE = "Nothing more will happen: no message is on its way and no timer is set.";
    NO_MESSAGE = "No message arrived for a long time.";
    NO_OPERATION = "No client sent a request or got an answer for a long time.";
    START_OF_RUN = "This is the start of the run";
    replaying(share) = "Replaying … {share}";
    handles_nothing_more(node) = "{node} handles nothing more for a long time.";
    handled_nothing_before(node) = "{node} handled nothing before that.";

    // Gestures on the stage
    NO_LINK_CROSSED = "No link was crossed";
    put_back(name) = "{name} is back where it was";
    dropped(name, distances) = "{name} dropped. {distances}";
    grabbed(name) = "Holding {name}. Arrow keys move it, with Shift in small steps. Enter drops it, Escape puts it \
        back";
    away_from(distance, delay, name) = "{distance} and {delay} from {name}";

    // Guided runs
    NO_SUCH_GUIDED_RUN = "That guided run doesn’t exist, so here’s the first one.";
    guided_runs_unreadable(problem) = "The guided runs can’t be read: {problem}";
    GUIDED_RUNS_NOT_LOADED = "Could not load the guided runs. Reload the page to try again.";
    FOLLOW_THE_BUTTONS = "In a guided run, the buttons lead the way. In the lab you can change everything.";

    // Bookmarks and branches
    BOOKMARK_REMOVED = "Bookmark removed";
    BOOKMARK_SAVED = "Bookmark saved";
    NO_LATER_BOOKMARK = "There is no later bookmark";
    NO_EARLIER_BOOKMARK = "There is no earlier bookmark";
    BOTH_FORKED = "From here on, both runs go their own way";
    forked(number) = "Branch {number} starts here, and the run so far is kept";
    too_many_branches(most) = "There can be at most {most} branches. Drop one first.";
    branch_dropped(name) = "{name} dropped";
    FIRST_RUN = "First run";
    branch(number) = "Branch {number}";

    // The card that shares a run
    SHARES_THIS_RUN = "A link opens exactly this run.";
    TOO_LONG_FOR_A_LINK = "This run is too long for a link.";
    no_link(problem) = "There is no link: {problem}.";
    UNTITLED = "A Netsplit run";
    with_changes(changes) = ", with its {changes}";
    CHANGE = "change";
    shares_run(time, changes) = "this run at {time}{changes}";
    shares_comparison(time) = "both runs side by side at {time}";
    link_opens(what, length) = "It opens {what}. It has {length} characters.";
    too_long_for_a_code(length, most) = "This link has {length} characters, but a QR code holds at most {most}. You can save the scenario as a file below and share that. Or shorten the link: fork the run (F) to drop the rest of the script, or undo changes that the class doesn’t need.";
    easy_code(squares) = "The code has {squares} squares on each side. Phones should be able to scan it from a distance of up to five times its height.";
    dense_code(squares) = "The link is long, so the code is {squares} squares wide, and a phone has to be close to scan it. Fewer changes and a shorter note make the link shorter.";
    COPIED = "Copied.";
    LINK_COPIED = "The link is on your clipboard.";
    SNIPPET_COPIED = "The snippet is on your clipboard.";
    COPY_IT_YOURSELF = "Your browser won’t let this page copy. Select the text and copy it yourself.";

    // Files
    scenario_file(time, hash, scenario) = "# A run of Netsplit. Drop this file onto the page of the lab to open it.\n\
        # It was saved at {time}, where the run has the hash {hash}. The file opens at the start.\n{scenario}";
    reading(name) = "Reading {name}";
    nothing_changed(problem) = "{problem}. Nothing was changed.";
    file_is_open(name) = "{name} is open, at its start.";
    and_more_lines(count) = " And {count} more.";
    file_unreadable(name, problems, more) = "{name} can’t be opened; nothing was changed. {problems}{more}";
    file_too_large(name, size, most) = "{name} is {size} MB, but a browser can judge at most {most} MB. Use the command line: netsplit check {name}";
    history_judged(name, operations, broken) = "{name}: {operations} operations, {broken} promises broken";
    which_column(name) = "Which column of {name} is which?";

    // Links that are opened
    link_unreadable(problem) = "This link can’t be opened: {problem}. You still see the run that was here before.";
    WHAT_WAS_FIXED = "Rerun with three simulator bugs fixed: one node could depose a healthy primary, clients forgot the leader too \
        early, and phi accrual raised false alarms after a pause. Undo brings back the old run.";
    other_run(there, expected, hash) = "This run differs from the one that was shared. That one had the hash {expected} at {there}; \
        here the same scenario gives {hash}. The link was made by another version of Netsplit or by a program, and the two runs \
        diverge before {there}. You are seeing the same nodes, faults and workload, played by your version. To see the original, open \
        the link on the page it came from.";
    cant_compare(there, here) = "This run can’t be compared with the shared one: that one runs until {there}, but this recording hit its limit at {here}. You are still seeing the scenario from the link, run by this version of Netsplit.";
    ONLY_HERE = "This address works only on this computer. To hand it out, put Netsplit on a web server (see its README) and share from there.";
    no_hash(here) = "Opened at {here}. The link has no hash, so this run can’t be compared with the one that was \
        shared.";
    MORE_PROBLEMS = " There are more problems like this.";
    list_incomplete(problem, more) = "Not everything on this list can be opened: {problem}.{more}";
    RUN = "run";
    list_from_link(runs) = "This link has a list of {runs}. Press Page Down to begin. If you edit the list, its runs are added to your own.";

    // Locks
    LOCKED = "Locked by the maker of this link";
    LOCKS_MOVING = "moving nodes and clients";
    LOCKS_FAULTS = "cutting links, crashes and other faults";
    LOCKS_WORKLOAD = "changing the workload";
    LOCKS_PROTOCOL = "changing the protocol, its parameters and the network";
    LOCKS_TIME = "time travel";
    is_locked(what) = "The person who shared this link has locked {what}. “Open an unlocked copy” above the time bar gives you \
        a run without locks.";

    // Presenting
    too_many_runs(most) = "expected at most {most} runs; the rest is left out";
    run_has_problem(number, problem) = "run {number}: {problem}";
    NEWER_SLIDE = "its answers were written by a newer version of this page";
    PLACE_YOUR_BETS = "Let the class bet. Page Down plays the run";
    keys_moved(moved, all) = "{moved} of {all} keys moved";
    list_is_full(most) = "The list is full: it holds at most {most} runs.";
    untitled_run(number) = "Run {number}";
    is_listed(title) = "{title} is on the list";
    cant_be_listed(problem) = "This can’t be put on the list: {problem}.";
    is_unlisted(title) = "{title} is off the list";
    PRESENTING = "Presenting. Page Down goes on, Page Up goes back, B blanks the screen, Escape leaves";
    BACK_IN_THE_LAB = "Back in the lab";
    presented(title, number, of) = "{title}, run {number} of {of}";
    OUTCOME_IS_SHOWN = "The outcome is shown, and the run goes on";
    YOUR_SOLUTIONS = "Your solutions";
    PASTED_TEXT = "Pasted text";
    token_twice(source, name) = "{source}: {name}’s token appears more than once, and was graded only once. Another student may have submitted it.";
    tokens_known(source, known, all) = "{source}: {known} of {all} tokens were already in the list, and count only once.";
    WHICH_SOLUTION = "All three solve the task. Who waits longest for a write? And which site can each of them do without?";
    LAST_RUN = "That was the last run";

    // Two runs side by side
    BOTH = "both";
    COMPARING = "Comparing: B starts as a copy of A. Now change something in B";
    comparison_ended(side) = "The comparison has ended, leaving only {side}. To return to it, press your browser’s Back button.";
    now_shows(side) = "Controls and panels now show {side}";
    no_such_command(protocol, command) = "{protocol} has no command “{command}”";
    only_done_in(side, other, problem) = "This worked only in {side}. It failed in {other}: {problem}.";
    record_is_full_of(side) = "The recording of {side} has reached its size limit, so both runs end here. Go back in time or start again.";
    comparison_unreadable(side, problem) = "This comparison can’t be opened, because the link for {side} is broken: {problem}. Nothing was changed.";
    shared_at(side, there, here) = "{side} was shared at {there}, but is shown at {here}";
    has_other_hash(side, here, there) = "{side} has the hash {here} here, but had {there} when it was shared";
    has_no_hash(side) = "{side} came without a hash";
    verified(sides) = " Verified: {sides}.";
    cant_verify(problems, verified) = "This replay can’t be verified: {problems}.{verified}";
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

    // What differs between two runs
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
    step_at(step, time) = "{step} at {time}";
    more(count) = "{count} more";
    DONE_DURING_THE_RUN = "Done during the run";

    // Sharding
    shard_map_is_down(node) = "{node} keeps the shard map and is not running, so nobody can carry out this change.";
    LOOK_INSIDE_IT = "look inside it to find out more";
    refused(node, why) = "{node} refused this change: {why}.";
    shard_starts_at(key) = "starts at {key}";
    is_on_standby(node) = "{node} is on standby. Let it join the cluster first.";
    already_has_shard(node, shard) = "{node} already has shard {shard}";
    only_replica(shard) = "This is the only replica of shard {shard}. Move it instead.";
    has_to_stay(node) = "{node} keeps the shard map, so it has to stay.";

    // Long work
    NOT_LOADED = "A part of this page did not load. Check your connection.";
    runs_start(count) = "{count} runs start";
    runs_are_done(count) = "{count} runs are done";
    run_of_sweep(seed, values) = "This is the run with seed {seed}: {values}.";
    group_measured(group, figures) = "{group}: {figures}";
    FIGURE = "figure";
    BROKE_OFF = "This stopped halfway. Try again or reload the page.";
    CHOOSE_WHAT_TO_VARY = "choose what to vary";
    too_many_lines(most, knob) = "the chart has room for {most} lines, so give at most {most} values of {knob}";
    not_a_number_of_seeds(found) = "expected a number of seeds and found “{found}”";
    not_seconds(found) = "expected seconds, more than 0, and found “{found}”";

    // How much a screen reader is told
    TELL_OWN = "only what I do";
    TELL_REMARKABLE = "also what goes wrong";
    TELL_OPERATIONS = "also every operation";
    TELL_EVERYTHING = "every event";
}
