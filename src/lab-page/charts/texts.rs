//! The texts of the charts.

use netsplit_texts::texts;

use crate::widgets::panel::PanelTexts;
pub(crate) use crate::widgets::texts::WHAT_TO_SHOW;

texts! {
    NONE_CHOSEN = "none chosen";
    NOTHING_MEASURED = "Nothing measured yet.";
    save_svg(chart) = "Save the chart of {chart} as SVG";
    SVG = "SVG";
    save_csv(chart) = "Save the numbers of {chart} as CSV";
    CSV = "CSV";
    CHART_KEYS = "Arrow keys read it.";
    CHART_KEYS_SELECT = "Arrow keys move along it, Enter selects.";
    NUMBERS = "Numbers";
    in_numbers(title) = "{title}, in numbers";

    CHART = "Chart";
    WHICH_OPERATIONS = "Which operations";
    WHICH_TIME = "Which time";
    SAVE_OPERATIONS = "Save all operations as CSV";
}

pub(crate) const CHARTS_TAB: PanelTexts = ["Charts", "Every metric over time."];
