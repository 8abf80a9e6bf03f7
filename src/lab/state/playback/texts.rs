//! The texts of playback, bookmarks and branches.

use netsplit_texts::texts;

texts! {
    RECORD_IS_FULL = "The recording has reached its size limit, so the run ends here. Rewind, or start again.";
    RUN_ENDS_HERE = "The recording has reached its size limit, so the run ends here.";
    SCRIPT_ENDS_HERE = "The run ends here, because its script has failed.";
    NOTHING_MORE = "Nothing more will happen, because no message is in flight and no timer is set.";
    NO_MESSAGE = "No message arrived for a long time.";
    NO_OPERATION = "No client sent a request or got a response for a long time.";
    START_OF_RUN = "This is the start of the run";

    replaying(share) = "Replaying… {share}";
    completed_so_far(reads, writes) = "Completed so far: {reads} and {writes}.";
    READ = "read";
    WRITE = "write";
    carrying(carried) = " ({carried})";
    message(message, carried, arrival) = "{message}{carried}: {arrival}.";
    NOTHING_YET = "Nothing has happened yet.";

    BOOKMARK_REMOVED = "Bookmark removed.";
    BOOKMARK_SAVED = "Bookmark saved";
    NO_LATER_BOOKMARK = "There is no later bookmark";
    NO_EARLIER_BOOKMARK = "There is no earlier bookmark";

    later_changes_apply(changes) = "Later changes still apply: {changes}.";
    change_at(change, time) = "{change} at {time}";
    and_more(changes, count) = "{changes} and {count} more";
    LATER_CHANGES_DROPPED = "The later changes were dropped.";

    BOTH_FORKED = "Both runs were forked here";
    LATER_ACTIONS_REMOVED = "Both runs were forked here, so their later actions were removed.";
    forked(number) = "Branch {number} starts here. The original run is kept.";
    too_many_branches(most) = "There can be at most {most} branches. Delete one first.";
    branch_dropped(name) = "Deleted “{name}”.";
    slower(times) = "{times}× slower";
}
