//! The texts of the load's controls.

use netsplit_texts::texts;

texts! {
    load_is(rate) = "The load is now {rate} requests per second.";
    UNIFORM = "Uniform keys";
    SKEWED = "Skewed keys";
    RISING = "Rising keys";
    HOT = "One hot key";
    MIXED = "Mixed keys";
    UNLIMITED = "These nodes have unlimited capacity.";
    AMPLE = "No load here can saturate these nodes.";
    capacity_is(rate, queue) = "Each node now processes {rate} messages per second, and queues up to {queue} requests.";
}
