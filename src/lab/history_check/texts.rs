//! The texts of the page that checks histories.

use netsplit_texts::texts;

texts! {
    file_too_large(name, size, most) = "{name} is {size} MB, but a browser can judge at most {most} MB. Use the command line: netsplit check {name}";
    history_judged(name, operations, broken) = "{name}: {operations} operations, {broken} promises broken";
    which_column(name) = "Which column of {name} is which?";
}
