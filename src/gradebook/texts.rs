//! The texts of the gradebook, and the problems with its files.

use netsplit_texts::texts;

// Files.
texts! {
    NOT_TEXT = "this kind of file can’t be read. Expected text, CSV, HTML, Word, an .xlsx workbook, or a zip of these";
    DAMAGED_ZIP = "the zip file is damaged or incomplete";
    UNREADABLE_ENTRY = "it is damaged, encrypted, or compressed in an unusual way. Unzip it, and open the folder";
    too_large(mib) = "it unpacks to more than {mib} MiB";
    DAMAGED_OFFICE_FILE = "the document is damaged. Save it as CSV or text";
    in_file(file, problem) = "{file}: {problem}";
    NO_TOKEN_IN_TEXT = "no token was found. A token begins with “netsplit:”";
    line_without_token(line, text) = "line {line} has no token, so it was not graded: “{text}”";
    damaged_token(line, text) = "line {line} has a damaged token, so it was not graded: “{text}”";
    lines_without_token(count, line, text) = "{count} lines have text but no token, so check them for missed submissions. The first is line {line}: “{text}”";
    row_number(line) = "Row {line}";
}

// Results.
texts! {
    SOLVED = "Solved";
    NOT_SOLVED = "Not solved";
    DAMAGED = "Damaged token";
    NO_TOKEN = "No token";
    misses(goal, measured) = "Goal {goal} isn’t met – {measured}.";
    IS_DAMAGED = "The token is incomplete or was edited.";
    counts(number, all, rule) = "Attempt {number} of {all} counts ({rule}).";
    THE_LAST = "the last";
    THE_LAST_INTACT = "the last with an intact token";
    THE_BEST = "the best";
    same_token(name) = "Same token as {name}.";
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
