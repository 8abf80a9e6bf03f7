//! The texts of guided scenes.

use netsplit_texts::texts;

texts! {
    NO_SUCH_SCENE = "That scene doesn’t exist, so here’s the first one.";
    scenes_unreadable(problem) = "The scenes can’t be read: {problem}";
    SCENES_NOT_LOADED = "The scenes didn’t load. Reload the page to try again.";
    THERE = "there";
    in_city(city) = "in {city}";
}
