//! The labels of the year.

use netsplit_texts::texts;

texts! {
    EACH_NODE_IS_UP = "Each node is up";
    percent(value) = "{value}%";
    OF_THE_TIME = "of the time";
    EACH_SITE_IS_UP = "Each site is up";
    ALWAYS = "always";
    A_REPAIR_TAKES = "A repair takes";
    TEN_MINUTES = "10 minutes";
    AN_HOUR = "an hour";
    A_DAY = "a day";
    A_WEEK = "a week";
    CLOSE = "Close";
    CLOSE_THE_YEAR = "Close the year";
    ONE_YEAR = "One year";
    CARDS = "Time by number of failed nodes. Select one to watch it.";
    WATCH = "Watch this on the map";
    SHOW_OWN_RUN = "Show your own run again";
    PROGRESS = "Progress of the preview";
    STAY_UP_LONGER = "Stay up longer";
}
