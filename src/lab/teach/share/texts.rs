//! The texts of sharing and of saved files.

use netsplit_texts::texts;

pub(crate) use crate::texts::step_at;

texts! {
    SHARES_THIS_RUN = "A link opens exactly this run.";
    TOO_LONG_FOR_A_LINK = "This run is too long for a link.";
    no_link(problem) = "The link can’t be created: {problem}.";
    with_changes(changes) = ", with its {changes}";
    CHANGE = "change";
    shares_run(time, changes) = "this run at {time}{changes}";
    SHARES_ASSIGNMENT = "the assignment with its starting cluster";
    shares_comparison(time) = "both runs side by side at {time}";
    link_opens(what, length) = "The link opens {what}, and is {length} characters long.";
    COPIED = "Copied.";
    LINK_COPIED = "The link is on your clipboard.";
    SNIPPET_COPIED = "The snippet is on your clipboard.";
    PICTURE_COPIED = "The picture and the link are on your clipboard. If an app pastes only the picture, copy the link separately.";
    PICTURE_DOWNLOADED = "Your browser can’t copy the picture, so it’s in your downloads instead. The link is on your clipboard.";
    NOTHING_COPIED = "Your browser blocked access to the clipboard, so the picture is in your downloads. Select the link and copy it yourself.";
    COPY_IT_YOURSELF = "Your browser blocked access to the clipboard. Select the text and copy it yourself.";
    NO_WEB_ADDRESS = "This copy of Netsplit has no web address, so it can’t make a whole link. Others can add this text to the address of their own netsplit.html.";
    NO_CODE_WITHOUT_ADDRESS = "There is no QR code, because this copy of Netsplit has no web address.";
    ONLY_HERE = "This link works only on this computer. To share it, host Netsplit on a web server (see its README) and create the link there.";

    EMBED_OMITS_REQUEST = "An embed can’t show the request that you’re following. To keep it, share the link instead.";
    EMBED_OMITS_DIAGRAM = "An embed shows either the map or the space-time diagram. You can choose the diagram below.";
    EMBED_OMITS_MODES = "An embed can’t show the table of all modes. To put the table on your page, use “Copy picture and link”.";
    EMBED_OMITS_PANEL = "An embed can’t show the open panel. To keep it, share the link instead.";

    DIAGRAM = "Space-time diagram";
    UNTITLED = "A Netsplit run";

    too_long_for_a_code(length, most) = "This link has {length} characters, but a QR code holds at most {most}. You can save the scenario as a file below and share that. Or shorten the link: fork the run (F) to drop the rest of the script, or undo changes that the class doesn’t need.";
    easy_code(squares) = "The code has {squares} squares on each side. Phones should be able to scan it from a distance of up to five times its height.";
    dense_code(squares) = "The link is long, so the code is {squares} squares wide, and a phone has to be close to scan it. To \
        shorten the link, make fewer changes or write a shorter note.";

    scenario_file(time, hash, scenario) = "# A run of Netsplit. Drop this file onto the page of the lab to open it.\n\
        # It was saved at {time}, where the run has the hash {hash}. The file opens at the start.\n{scenario}";
    reading(name) = "Reading {name}";
    nothing_changed(problem) = "{problem}. Nothing was changed.";
    file_is_open(name) = "Opened {name} at the start of its run.";
    and_more_lines(count) = " And {count} more.";
    file_unreadable(name, problems, more) = "{name} can’t be opened, so nothing was changed. {problems}{more}";
}
