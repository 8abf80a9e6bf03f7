//! The texts around the meters. Numbers and flags carry their own texts.

use netsplit_texts::texts;

texts! {
    ALL_KEYS = "The meters count the background traffic on all keys.";
    METERS = "Meters";
    FLAGS = "Recent changes, faults and elections";
    FLAGS_APPEAR_HERE = "Moves, faults and elections appear here.";
    PAUSED = "Paused";
    PLAY = "Play";
    SO_FAR = " so far";
    SET_CAPACITY = "Set a capacity";
    capacity_help(rate) = "Limit each node to {rate} messages per second, and replay the run";
    BY_SHARD = "by shard";
    BY_CLIENT = "by client";
    run(letter) = "Run {letter}";
    WHY = "Why?";
    why_of(meter) = "{meter}: why?";
}
