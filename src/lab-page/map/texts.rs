//! The texts of the map.

use netsplit_texts::texts;

pub(crate) use crate::state::widgets::texts::{ZOOM_IN_WITH_KEY, ZOOM_OUT_WITH_KEY};

texts! {
    FOLLOW = "Follow a request";
    FOLLOW_HINT = "see where the latest one spent its time";
    A_MAJORITY = "a majority";
    needs(votes) = "needs {votes}";
    MS = "ms";
    LOG = "log";
    TO_THE_MAP = "← Back to the map";
    is_fixed(node) = "{node} can’t be moved";
    inside(site) = "Inside {site}";
    THE_CLUSTER = "The cluster";
    HAS_CACHE = "This client has a cache";
    MAP_HELP = "Map of nodes, clients and links. Tab into the map, then use the arrow keys to move around. Enter grabs a \
        node or cuts a link, X starts a partition, and M opens a menu. Messages in flight are listed under “State”.";
    LINKS = "Links";
    NODES_AND_CLIENTS = "Nodes and clients";
    ZOOM_IN = "Zoom in";
    ZOOM_OUT = "Zoom out";
    SHOW_EVERYTHING = "Zoom to fit";
    menu_of(endpoint) = "Menu for {endpoint}";
    scale(distance) = "Scale: this line is {distance}";
    key_is(key) = "{key} =";
    WRITE_SET = "W";
    READ_SET = "R";
    send(action, client) = "{action}, as {client}";

    RENAME = "Name";
    MOVE_TO = "Move to…";
    SOUTH = "South";
    EAST = "East";

    queued(count) = "{count} queued";

    why_client(client, trouble) = "{client}: {trouble}. Why?";
}
