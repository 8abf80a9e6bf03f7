//! The texts of the map.

use netsplit_texts::texts;

pub(crate) use crate::texts::operation;

texts! {
    NO_LINK_CROSSED = "The swipe didn’t cross a link";

    put_back(name) = "{name} is back where it was";
    dropped(name, distances) = "{name} dropped. {distances}";
    grabbed(name) = "Grabbed {name}. Move it with the arrow keys, and hold Shift for small steps. Enter drops it, and Escape cancels";
    away_from(distance, delay, name) = "{distance} and {delay} from {name}";

    link(name) = "link {name}";
    A_MESSAGE = "a message";
    event(number, time) = "event {number}, {time}";
}
