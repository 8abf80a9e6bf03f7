//! The arguments of `netsplit grade`.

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
    /// Print every student's result and explanation.
    #[arg(long, requires = "gradebook")]
    pub(crate) report: bool,
    /// Points for a solution [default: Moodle's, or 1].
    #[arg(long, value_name = "N", requires = "gradebook", value_parser = points)]
    pub(crate) points: Option<f64>,
    /// Count the best attempt instead of the last.
    #[arg(long, requires = "gradebook")]
    pub(crate) best: bool,
    /// The grade column's title [default: Netsplit].
    #[arg(long, value_name = "TITLE", requires = "gradebook")]
    pub(crate) column: Option<String>,
}

fn points(text: &str) -> Result<f64, &'static str> {
    netsplit_gradebook::Options::points(text).ok_or("expected a number above 0, such as 10")
}
