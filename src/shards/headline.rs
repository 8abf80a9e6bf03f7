//! The large line above the key space, which names the largest problem.

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    #[default]
    Plain,
    Good,
    AtRisk,
    Bad,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Headline {
    /// Such as “12 of 60 keys unavailable”.
    pub title: String,
    pub tone: Tone,
    /// A short sentence beside the title, such as “The other 48 still work.” It may be empty.
    pub aside: String,
    pub aside_tone: Tone,
}
