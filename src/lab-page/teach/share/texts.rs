//! The texts of sharing and of saved files.

use netsplit_texts::texts;

pub(crate) use crate::state::widgets::texts::COPY;

texts! {
    A_CLUSTER = "A cluster in Netsplit";

    SHARE_THIS_RUN = "Share this run";
    LINK = "Link";
    SEND_AS_QUESTION = "Send as a question";
    QUESTION_LINK = "Link for students";
    QUESTION_SAYS = "This link opens before the outcome, and hides it until the student reveals it.";
    COPY_PICTURE_AND_LINK = "Copy picture and link";
    QR_CODE = "QR code";
    SHOW_FULL_SCREEN = "Show full screen";
    EMBED = "Embed";
    EMBED_HOST = "Platform";
    EMBED_CLIENTS = "Include the meters’ charts";
    EMBED_DIAGRAM = "Show the space-time diagram instead of the map";
    EMBED_HTML = "Snippet";
    EMBED_FILE = "Shortcode file (save it once)";
    COMPARISON_HAS_NO_EMBED = "A comparison can’t be embedded, so share its link instead.";
    SLIDE_PROGRAMS = "For PowerPoint or Google Slides, use “Copy picture and link” instead.";
    COPY_HTML = "Copy the snippet";
    LOCKS = "Locks";
    LOCKS_SAY = "People who open the link can’t change what you lock here. Locks are a teaching aid, not security, \
        because anyone can open an unlocked copy.";
    lock(what) = "Lock {what}";
    DOWNLOADS = "Downloads";
    PICTURES_SAY = "Save the map or the space-time diagram as it is now, on a white background. Charts have their own save buttons.";
    MAP_SVG = "Map as SVG";
    MAP_PNG = "Map as PNG";
    SPACE_TIME_SVG = "Diagram as SVG";
    SPACE_TIME_PNG = "Diagram as PNG";
    QR_CODE_OF_LINK = "QR code of the link";
    SCENARIO_SAYS = "The scenario is a text file (TOML) that you can edit. To open one, choose it here or drop it anywhere on the lab.";
    SAVE_SCENARIO = "Save the scenario";
    OPEN_SCENARIO = "Open a scenario";
    RUN_SAYS = "The run up to the current time, its metrics, or its history of operations in the format of another tool:";
    RUN_AS_JSON = "Run as JSON";
    METRICS_AS_CSV = "Metrics as CSV";
    list_and(most, last) = "{most}; and {last}";
    locked(what) = "The person who shared this link has locked {what}.";
    OPEN_UNLOCKED = "Open an unlocked copy";
    OPEN_IN_NETSPLIT = "Open in Netsplit";
    ADD_AS_SLIDE = "Add as a slide";
    HANDOUT = "Printable handout";
}

/// The legend below the map on a handout.
pub(crate) const MARKS: &[(&str, &str)] = &[
    (
        "disc",
        "A node. A tick means that it is up to date, a wave that it has just served a stale read, and a number counts writes: those it is missing, or those that are uncommitted or diverged.",
    ),
    ("card", "A node or a site. A site is a city or a data centre."),
    ("face", "A client, with its latencies or its current problem."),
    ("crown", "The node believes that it is the leader."),
    (
        "line",
        "A link, with its round-trip time. A dotted line joins a client to its node. A dashed line with a cross is cut.",
    ),
    ("thick line", "The round trip that limits writes."),
    ("shaded area", "The sides of a partition. No message gets from one side to the other."),
];
