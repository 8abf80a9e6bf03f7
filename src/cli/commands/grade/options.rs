//! The arguments of `netsplit grade`.

use clap::builder::{PossibleValuesParser, TypedValueParser};
use netsplit_gradebook::Site;

#[derive(Clone, Debug, PartialEq, clap::Args)]
pub(crate) struct GradeOptions {
    /// The assignment’s link, or a file that contains it.
    #[arg(value_name = "ASSIGNMENT")]
    pub(crate) task: String,
    /// Files that contain the students' tokens.
    #[arg(value_name = "SUBMISSIONS", required = true)]
    pub(crate) answers: Vec<String>,
    /// Print one row per student, for the course site.
    #[arg(long)]
    pub(crate) gradebook: bool,
    /// Print each result and explanation (needs --gradebook).
    #[arg(long, requires = "gradebook")]
    pub(crate) report: bool,
    /// The kind of export: moodle-assignment, moodle-quiz,
    /// canvas, table or files [default: recognise it]
    #[arg(long, value_name = "KIND", requires = "gradebook", value_parser = kinds(), hide_possible_values = true, verbatim_doc_comment)]
    pub(crate) from: Option<Site>,
    /// Points for a solution [default: the export's maximum].
    #[arg(long, value_name = "N", requires = "gradebook", value_parser = points)]
    pub(crate) points: Option<f64>,
    /// Count the best attempt instead of the last.
    #[arg(long, requires = "gradebook")]
    pub(crate) best: bool,
    /// The grade column's title [default: Netsplit].
    #[arg(long, value_name = "TITLE", requires = "gradebook")]
    pub(crate) column: Option<String>,
    /// Replace grades that the export already has.
    #[arg(long, requires = "gradebook")]
    pub(crate) replace_grades: bool,
    /// Solutions to test in parallel [default: one per core].
    #[arg(long, value_name = "N")]
    pub(crate) threads: Option<usize>,
}

fn kinds() -> impl TypedValueParser<Value = Site> {
    PossibleValuesParser::new(Site::ALL.map(Site::id))
        .map(|id| Site::from_id(&id).expect("it is one of the ids"))
}

fn points(text: &str) -> Result<f64, &'static str> {
    netsplit_gradebook::Options::points(text).ok_or("expected a number above 0, such as 10")
}
