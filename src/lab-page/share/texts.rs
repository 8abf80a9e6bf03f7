//! The texts of sharing and of saved files.

use netsplit_texts::texts;

pub(crate) use crate::widgets::texts::COPY;

texts! {
    A_CLUSTER = "A cluster in Netsplit";

    SHARE_THIS_RUN = "Share this run";
    LINK = "Link";
    QR_CODE = "QR code";
    SHOW_FULL_SCREEN = "Show it full screen";
    EMBED = "In another page";
    EMBED_HOST = "What your page is made with";
    EMBED_CLIENTS = "Show the meters’ strips";
    EMBED_HTML = "Snippet";
    EMBED_FILE = "The file to save once";
    COPY_HTML = "Copy the snippet";
    LOCKS = "Locks";
    LOCKS_SAY = "People who open the link can’t change what you lock here. This is for teaching, not for security: the page offers them an unlocked copy.";
    lock(what) = "Lock {what}";
    FILES = "Files";
    PICTURES = "Pictures";
    PICTURES_SAY = "The stage as it is now, and the space-time diagram as you left it, on white. Charts have their own buttons.";
    STAGE_SVG = "Stage as SVG";
    STAGE_PNG = "Stage as PNG";
    SPACE_TIME_SVG = "Space-time as SVG";
    SPACE_TIME_PNG = "Space-time as PNG";
    QR_CODE_OF_LINK = "QR code of the link";
    SCENARIO_SAYS = "The scenario is a text file (TOML) that you can edit. To open one, choose it here or drop it anywhere on the lab.";
    SAVE_SCENARIO = "Save the scenario";
    OPEN_SCENARIO = "Open a scenario";
    RUN_SAYS = "The run up to the playhead, in full or numbers only:";
    RUN_AS_JSON = "Run as JSON";
    FIGURES_AS_CSV = "Figures as CSV";
    HISTORY_SAYS = "What the clients saw, in the formats of other tools:";
    list_and(most, last) = "{most}; and {last}";
    locked(what) = "The person who shared this link has locked {what}.";
    OPEN_UNLOCKED = "Open an unlocked copy";
    OPEN_IN_NETSPLIT = "Open in Netsplit";
    HANDOUT = "A handout to print";
}

/// The legend below the map on a handout.
pub(crate) const MARKS: &[(&str, &str)] = &[
    (
        "disc",
        "A node. A tick means that it is up to date, and a number counts writes: those it is missing, or those that are uncommitted or diverged.",
    ),
    ("card", "A node or a site. A site is a city or a data centre."),
    ("person", "A client, with its latency or its trouble."),
    ("crown", "The node believes that it is the leader."),
    (
        "line",
        "A link, with its round-trip time. A dotted line joins a client to its node. A dashed line with a cross is cut.",
    ),
    ("thick line", "The round trip that limits writes."),
    ("tinted ground", "The sides of a partition. No message gets from one side to the other."),
];
