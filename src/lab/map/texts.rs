//! The texts of the map.

use netsplit_texts::texts;

pub(crate) use crate::texts::operation;

texts! {
    NOTHING_SEPARATED = "The line doesn’t separate anything that is connected";
    line_separates(names) = "The line separates {names} from the rest";
    line_started(place) = "{place}. Left and Right move it, and Up and Down turn it. Enter partitions the network, and Escape cancels";

    put_back(name) = "{name} is back where it was";
    dropped(position) = "Dropped {position}";
    in_city(name, city) = "{name} in {city}";
    grabbed(name) = "Grabbed {name}. Move it with the arrow keys, and hold Shift for small steps. Enter drops it, and Escape cancels";
    away_from(distance, delay, name) = "{distance} and {delay} from {name}";

    link(name) = "link {name}";
    A_MESSAGE = "a message";
    event(number, time) = "event {number}, {time}";
}
