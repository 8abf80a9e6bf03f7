//! The texts of the map.

use netsplit_texts::texts;

pub(crate) use crate::texts::operation;

texts! {
    NO_LINK_CROSSED = "No link was crossed";

    put_back(name) = "{name} is back where it was";
    dropped(name, distances) = "{name} dropped. {distances}";
    grabbed(name) = "Holding {name}. Arrow keys move it, with Shift in small steps. Enter drops it, Escape puts it \
        back";
    away_from(distance, delay, name) = "{distance} and {delay} from {name}";

    link(name) = "link {name}";
    A_MESSAGE = "a message";
    event(number, time) = "event {number}, {time}";
}
