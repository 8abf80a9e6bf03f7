//! The reasons why a trial stopped, or served too few requests.

use netsplit_texts::texts;

texts! {
    reached_limit(at) = "it reached its event limit at {at}.";
    overloaded(node) = "{node} is overloaded";
    TOO_SLOW = "they take over a second";
}
