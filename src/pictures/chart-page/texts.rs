//! The texts of the charts.

use netsplit_texts::texts;

texts! {
    NONE_CHOSEN = "nothing selected";
    NOTHING_MEASURED = "Nothing measured yet.";
    save_svg(chart) = "Save the {chart} chart as SVG";
    SVG = "SVG";
    save_csv(chart) = "Save the {chart} data as CSV";
    CSV = "CSV";
    CHART_KEYS = "Use the arrow keys to read its values.";
    CHART_KEYS_SELECT = "Use the arrow keys to read its values, and Enter to select an operation.";
    CHART_KEYS_OPEN = "Use the arrow keys to read its values, and Enter to open a run.";
    DATA_TABLE = "Data table";
    data_table_of(title) = "{title}, data table";
}
