//! The texts about load.

use netsplit_texts::texts;

texts! {
    serves(rate) = "serves {rate}/s";
    busy(percent) = "{percent} busy";
    waiting(count) = "{count} waiting";
    QUEUE_IS_FULL = "queue is full";
    QUEUE_IS_SLOW = "wait is too long";
    refused(rate) = "{rate}/s refused";
}
