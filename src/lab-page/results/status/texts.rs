//! The buttons of the status line and of the “Why?” panel.

use netsplit_texts::texts;

texts! {
    STATUS = "Status";
    HEAL = "Heal";
    HEAL_SAYS = "Reconnect every link that is cut";
    SKIP = "Skip";
    WHY = "Why?";
    CLOSE = "Close the explanation";
    NOT_TO_SCALE = "not to scale";
    NOTHING_TO_EXPLAIN = "There’s nothing to explain at this moment of the run.";
    EACH_WAS_ACKNOWLEDGED = "Each of these writes was acknowledged.";
    of_side(letter) = "{letter}: ";
}
