//! A quiz has one question of each kind. Its link names everything that decides them, so it gives the same questions forever.

use netsplit_sim::revision::Revision;

use crate::draws::Draws;
use crate::kinds::{KINDS, Kind};
use crate::question::Question;
use crate::texts;

/// The version of the generators. `docs/develop/practice.md` says how to change a generator without changing old quizzes.
const VERSION: u32 = 1;
/// The revision of the simulator when the first quiz was shared.
const FIRST_REVISION: Revision = Revision(8);
pub const LENGTH: usize = 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quiz {
    revision: Revision,
    pub seed: u32,
}

impl Quiz {
    pub fn new(seed: u32) -> Self {
        Self { revision: Revision::CURRENT, seed }
    }

    /// Such as `#/quiz/v1/r8/12345`.
    pub fn fragment(self) -> String {
        format!("#/quiz/v{VERSION}/r{}/{}", self.revision.0, self.seed)
    }

    /// Reads the part of a fragment that follows `#/quiz`.
    pub(crate) fn read(text: &str) -> Result<Self, String> {
        let mut parts = text.trim_matches('/').split('/');
        let mut number = |prefix: &str, name: &str| {
            let part = parts.next().unwrap_or_default();
            let number = part.strip_prefix(prefix).and_then(|digits| digits.parse::<u32>().ok());
            number.ok_or_else(|| texts::damaged_link(name, part, Self::new(12345).fragment()))
        };
        // A later version may have other parts.
        let version = number("v", texts::VERSION_PART)?;
        if version != VERSION {
            return Err(texts::unknown_version(version, VERSION));
        }
        let revision = number("r", texts::REVISION_PART)?;
        let is_known = |revision: &Revision| (FIRST_REVISION..=Revision::CURRENT).contains(revision);
        let known = u8::try_from(revision).ok().map(Revision).filter(is_known);
        let revision = known.ok_or_else(|| texts::unknown_revision(revision, Revision::CURRENT.0))?;
        let seed = number("", texts::SEED_PART)?;
        parts.next().map_or(Ok(Self { revision, seed }), |rest| Err(texts::link_too_long(rest)))
    }

    pub fn questions(self) -> Vec<(&'static Kind, Question)> {
        let order = Draws::new(self.seed.into(), "quiz").distinct(LENGTH, LENGTH);
        let kinds = order.into_iter().map(|index| &KINDS[index]);
        kinds.map(|kind| (kind, kind.question(self.seed.into(), self.revision))).collect()
    }
}
