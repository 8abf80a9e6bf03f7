//! The texts of the gradebook, and the problems with its files.

use netsplit_texts::texts;

// Files.
texts! {
    NOT_TEXT = "this kind of file can’t be read. Expected text, CSV, HTML, Word, an .xlsx workbook, or a zip of these";
    DAMAGED_ZIP = "the zip file is damaged or incomplete";
    UNREADABLE_ENTRY = "it is damaged, encrypted, or compressed in an unusual way. Unzip it, and open the folder";
    too_large(mib) = "it is too large to read, because it has more than {mib} MiB";
    zip_too_large(mib, files) = "it is too large to read, because it unpacks to more than {mib} MiB or {files} files. Unzip it, and open the files that you need";
    NESTED_TOO_DEEPLY = "it is inside too many other zips. Unzip it, and open the files that you need";
    DOCUMENT_TOO_LARGE = "the document is too large to read. Save the part with the token as text";
    DAMAGED_OFFICE_FILE = "the document is damaged. Save it as CSV or text";
    NAME_IS_NOT_UTF_8 = "The file’s name isn’t in UTF-8, so each unreadable byte is shown as � and its number. To see the name, unzip the files on the computer that zipped them, and open the folder.";
    in_file(file, problem) = "{file}: {problem}";
    NO_TOKEN_IN_TEXT = "no token was found. A token begins with “netsplit:”";
    line_without_token(line, text) = "line {line} has no token, so it was not graded: “{text}”";
    damaged_token(line, text) = "line {line} has a damaged token, so it was not graded: “{text}”";
    lines_without_token(count, line, text) = "{count} lines have text but no token, so check them for missed submissions. The first is line {line}: “{text}”";
    repeated_token(name) = "the token of {name} appears more than once, but was counted once. Check whether two students submitted it.";
    rows_may_be_joined(line) = "a quoted cell that begins in line {line} has lines that look like rows. If they are other students, remove the quotes around them.";
    ROW_IS_SHORT = "This row has fewer cells than the header, so check whether the file was cut off.";
    row_number(line) = "Row {line}";
}

// The kind of export.
texts! {
    recognised(kind) = "Netsplit recognised {kind}.";
    not_recognised(kind) = "Netsplit didn’t recognise a Moodle or Canvas export, so it read this as {kind}.";
    chosen(kind) = "Netsplit read this as {kind}, as you chose.";
    is_not_this_kind(kind, requirement) = "This can’t be read as {kind}, which needs {requirement}.";
    PERHAPS_WORKSHEET = "this may be Moodle’s grading worksheet in a language that Netsplit doesn’t know. If so, export it in English, or choose Moodle assignment as the kind of export.";
    PERHAPS_CANVAS_TABLE = "Netsplit can’t tell whether the column “ID” has Canvas’s user ids. If it does, choose Canvas as the kind of export.";
    PERHAPS_QUIZ = "this may be the report of a Moodle quiz. If so, export it in English, or choose Moodle quiz as the kind of export.";
    PERHAPS_CANVAS_FILES = "Netsplit can’t tell whether Canvas named these files, so each file counts as one student. If they are from Canvas, add the gradebook’s export, or choose Canvas as the kind of export.";
    PERHAPS_MOODLE_FILES = "Netsplit can’t tell whether Moodle named these files, so each file counts as one student. If they are from Moodle, add the grading worksheet, or choose Moodle assignment as the kind of export.";
    unknown_address(title) = "Netsplit can’t tell whether the column “{title}” has the students’ own addresses, so it didn’t use it to join their attempts. If it does, rename the column to “Email”.";
    QUIZ_WITHOUT_IDENTITIES = "This report has no email address or id for its students, so Moodle can’t import their grades. The grades are only in Netsplit’s report. Ask your Moodle administrator to show email addresses in reports.";
}

/// For each [`Site`](crate::Site), its name in a sentence, and what an export needs to be read as that kind.
pub(crate) const EXPORTS: [[&str; 2]; 5] = [
    [
        "a Moodle assignment’s export",
        "the grading worksheet, or the zip of submissions with the names that Moodle gave them",
    ],
    ["a Canvas export", "a table with the column “ID”, or submissions with the names that Canvas gave them"],
    ["a Moodle quiz’s report", "a table with a header"],
    ["a form’s responses or another table", "a header with a title such as “Name” or “Email”"],
    ["separate files or tokens", "a file for each student"],
];

// Grades and comments that the lecturer has entered.
texts! {
    grade_is_kept(entered) = "The existing grade {entered} is kept.";
    other_grade_is_kept(entered, grade) = "The existing grade {entered} is kept, although the token gives {grade}.";
    grade_is_replaced(entered, grade) = "The existing grade {entered} is replaced with {grade}.";
    comment_is_replaced(comment) = "The earlier comment is replaced. It was “{comment}”";
    BACKSLASH_IN_COMMENT = "A space is added after a backslash in your comment, because Moodle would otherwise misread the file.";
    formulas_are_guarded(title) = "In the column “{title}”, an apostrophe is put before text that a spreadsheet could run as a formula.";
    gradebook_is_missing(title) = "Netsplit can’t see how many points “{title}” is worth in Canvas, or which grades it already has, so the import replaces those grades. Add the gradebook’s export to keep them and to use the assignment’s points.";
    assignment_is_new(title) = "The gradebook has no assignment called “{title}”, so Canvas will propose a new one.";
    assignment_is_ambiguous(titles) = "Several assignments have this title, so the file for Canvas has no grades. Enter one of these titles: {titles}.";
    POINTS_ARE_MISSING = "There are no grades yet, because these files don’t say how many points the assignment is worth. Enter the points for a solution.";
}

// Results.
texts! {
    SOLVED = "Solved";
    NOT_SOLVED = "Not solved";
    DAMAGED = "Damaged token";
    NO_TOKEN = "No token";
    WRONG_ASSIGNMENT = "Wrong assignment";
    HAS_OTHER_ASSIGNMENT = "An attempt with a token for a different assignment was ignored.";
    CHECK_THE_LINK = "Some tokens are for a different assignment, so they get no grade. Check that you opened the link that those students got, because every edit changes it.";
    misses(goal, measured) = "Goal {goal} isn’t met – {measured}.";
    partial_credit(passed, all) = "Only the {all} tests that the starter fails earn points, and this code passes {passed} of them.";
    IS_DAMAGED = "The token is incomplete or was edited.";
    counts(number, all, rule) = "Attempt {number} of {all} counts ({rule}).";
    THE_LAST = "the last";
    THE_LAST_INTACT = "the last with an intact token";
    THE_BEST = "the best";
    ORDER_IS_UNKNOWN = "The attempts have no number or time that Netsplit can read, so they are in the order of the files and rows.";
    DATES_ARE_AMBIGUOUS = "The dates could begin with the day or with the month, and the other reading would count a different attempt. To settle it, write them with the year first.";
    unfinished(status) = "This was graded, although its status in Moodle is “{status}”.";
    several_names(names) = "These submissions count as one student’s, but have different names: {names}.";
    same_token(name) = "Same token as {name}.";
    same_source(name) = "Same code as {name}.";
    IS_STARTER = "This is the unchanged starter.";
    SAME_NAME = "Another submission has the same name, and nothing shows whether it is the same student.";

    not_in_export(name) = "{name} isn’t in the course site’s export, so this grade is only in the report.";
    USES_A_SCALE = "This Moodle assignment is graded on a scale, so the Grade column was left as it is. Switch it to points, or fill in that column yourself.";
    NEEDS_WORKSHEET = "These are Moodle submissions. Add the assignment’s grading worksheet to get a file that Moodle imports.";
    above_maximum(maximum) = "Moodle skips grades above the assignment’s maximum of {maximum}.";
    NAME = "Name";
    IDENTITY = "Address, id or file";
}

/// The columns that are added to a student's row, after the grade.
pub(crate) const COLUMNS: [&str; 5] =
    ["Netsplit result", "Netsplit details", "Netsplit remarks", "Name in token", "Explanation"];
