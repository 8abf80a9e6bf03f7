//! The texts of the map.

use netsplit_texts::texts;

pub(crate) use crate::widgets::texts::{ZOOM_IN_WITH_KEY, ZOOM_OUT_WITH_KEY};

texts! {
    TO_THE_MAP = "← The map";
    inside(site) = "Inside {site}";
    THE_CLUSTER = "The cluster";
    STAGE = "Stage: nodes, clients and links. Tab into the stage, then use the arrow keys to move around. Enter grabs a node or cuts a link, and M opens a menu. Messages are listed under “What is inside”.";
    LINKS = "Links";
    NODES_AND_CLIENTS = "Nodes and clients";
    ZOOM_IN = "Zoom in";
    ZOOM_OUT = "Zoom out";
    SHOW_EVERYTHING = "Show everything";
    menu_of(endpoint) = "Menu of {endpoint}";
    scale(distance) = "Scale: this line is {distance}";
    WATCHED_KEY = "Key to read and write ";

    RENAME = "Change the name";
    MOVE_TO = "Move to …";
    SOUTH = "South";
    EAST = "East";

    queued(count) = "{count} queued";

    why_client(client, trouble) = "{client}: {trouble}. Why?";
}
