//! The texts of unfinished work.

use netsplit_texts::texts;

texts! {
    UNFINISHED_WORK = "Unfinished work";
    ENTER_NAME = "Worked on this before? Enter your name to continue.";
    NAME_OR_NUMBER = "Your name or student number";
    HAS_ATTEMPT = "You’ve worked on this before.";
    CONTINUE_ATTEMPT = "Continue your attempt";
    HAS_DRAFT = "You’ve edited an assignment before.";
    CONTINUE_DRAFT = "Continue your draft";
    START_AFRESH = "Start afresh";
    other_attempts(count) = "Your other attempts ({count})";
    other_drafts(count) = "Your other drafts ({count})";
    CHANGED_RUNS = "Runs that you changed";
    DELETE = "Delete";
    delete_work(summary) = "Delete “{summary}”";
    goals_met(met, all) = "Goals met: {met} of {all}";
    NOT_CHECKED = "Goals not checked yet";
}
