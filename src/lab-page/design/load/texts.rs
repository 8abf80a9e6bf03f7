//! The texts of the row of controls.

use netsplit_texts::texts;

texts! {
    CONTROLS = "Load and nodes";
    LOAD = "Load";
    ADD = "Add a node or a client";
    RUN_A_YEAR = "Run a year";
    YEAR_HELP = "Shows how long this design is down in a year of crashes";
    CHANGE_THE_LOAD = "Change the load";
    SHOW = "Show the load’s controls and the throughput meter";
    HIDE = "Hide the load’s controls and the throughput meter";
    REQUESTS = " requests";
    PER_SECOND = "/s";
    per_second(rate) = "{rate} requests per second";
    KEYS = "Choice of keys";
    KEYS_HELP = "Skewed: the first keys are the most popular. Rising: each request uses the next key, as with timestamps. One hot key: k1 gets most of the requests.";
}
