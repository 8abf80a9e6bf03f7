//! The texts of the page that checks histories.

use netsplit_texts::texts;

texts! {
    file_too_large(name, size, most) = "{name} is {size} MB, but the browser can check at most {most} MB. Use the command line: netsplit check {name}";
    history_checked(name, operations, broken) = "{name}: {operations} operations, {broken} guarantees violated";
    which_column(name) = "Choose what each column of {name} contains";
}
