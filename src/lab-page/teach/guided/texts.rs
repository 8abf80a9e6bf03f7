//! The texts of guided scenes.

use netsplit_texts::texts;

pub(crate) use crate::state::widgets::texts::{CLOSE, LOADING};

texts! {
    SCENE = "Scene";
    POINTS_AS_YOU_GO = "Points appear as you go";
    YOUR_PREDICTION = "Your prediction: ";
    WHY = "Why?";
    OPEN_IN_LAB = "Open in the lab";
    MORE_SCENES = "More scenes";
    SHOW_TAKEAWAY = "Show the takeaway";
    RESULT = "Result";
    UNTIL_NOW = "until now";
    ON_THE_MAP = "on the map";
    same_shop(seat) = "It’s the same shop, with only {seat} in view.";
    NOT_MEASURED = "…";
    READ_MORE = "Read more: ";
}
