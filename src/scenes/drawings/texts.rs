//! The texts inside drawings.

use netsplit_texts::texts;

texts! {
    BET_WON = "Bet won";
    BET_LOST = "Bet lost";
    YOUR_BET = "Your bet";
    CUT_THE_CABLE = "Cut the cable";
    YOURS = "Yours!";
    SOLD = "Sold";
    CLOSED = "Closed";
    IS_IT_OPEN = "Open?";
    IT_IS_OPEN = "Open!";
    SIGN_OPEN = "OPEN";
    SIGN_CLOSED = "CLOSED";
    THE_SHOP = "The shop";
    machine(number) = "Machine {number}";
    needed(needed, count) = "{needed} of {count} needed";
    ONE_MACHINE = "1 machine";
    ONE_MUSICIAN = "1 musician";
    MACHINE = "Machine";
    DISK = "Disk";
    LINE = "Bandwidth";
    DISTANCE = "Distance";
    MILLISECONDS = "milliseconds";
    in_milliseconds(value) = "{value} milliseconds";
    ONE_SECOND = "1 second";
    GIVE_UP = "Give up";
    SOLD_TWICE_OVER = "one seat sold twice";
    BOTH_SIT = "both seated";
    sent_away(name) = "{name} sent away";
    BOTH_SENT_AWAY = "both sent away";
    days_closed(days) = "{days} days closed in all";
    BROKEN = "BROKEN";
    PEOPLE_SERVED = "People served";
    LONDON = "London";
    CAIRO = "Cairo";
    TOKYO = "Tokyo";
    QUICKEST = "quickest";
    CHEAPEST = "cheapest";
    BUSIEST = "busiest";
    wrong(count) = "{count} wrong";
    BANK = "Bank";
    BASKET = "Basket";
    THEATRE = "Theatre";
    FEED = "Feed";
    ms(value) = "{value} ms";
    evening(minutes) = "8:{minutes}";
}
