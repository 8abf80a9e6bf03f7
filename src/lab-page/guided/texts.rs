//! The texts of guided scenes.

use netsplit_texts::texts;

pub(crate) use crate::widgets::texts::{CLOSE, LOADING};

texts! {
    GUIDED_RUN = "Guided run";
    POINTS_AS_YOU_GO = "Points appear as you go";
    YOUR_BET = "Your bet: ";
    WHY = "Why?";
    PLAY_WITH_THIS = "Play with this";
    WHAT_NEXT = "What next?";
    READ_MORE = "Read more: ";
}
