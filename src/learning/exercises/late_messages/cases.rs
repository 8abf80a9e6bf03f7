//! Cycles through the main choices of a plan. If they were random, a hundred runs would miss some
//! combinations.

const AIMS: [Aim; 3] = [Aim::MisleadRead, Aim::MisleadUpdate, Aim::ConfirmUpdate];
/// It isn't a multiple of three, so each node of the default cluster coordinates each case.
const CASES: usize = 20;

/// The intended effect of the old replies on the later attempt.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Aim {
    /// A first phase usually reads state, so its old replies hide another node's update.
    MisleadRead,
    MisleadUpdate,
    /// A later phase usually stores state, so its old replies confirm an update that no peer has.
    ConfirmUpdate,
}

#[derive(Clone, Copy)]
pub(super) struct Case {
    pub(super) aim: Aim,
    /// A restart resets a counter in memory, so that a new request can get an old request's number.
    pub(super) restarts: bool,
    pub(super) changes_key: bool,
    pub(super) has_rival: bool,
    /// The requests come from a peer's client, which matters if a solution forwards them to a primary.
    pub(super) is_forwarded: bool,
}

impl Case {
    /// Each aim comes with and without a restart, twice with one key and once with two. The rest have a
    /// rival.
    pub(super) fn of_run(number: u32) -> Self {
        let index = number as usize % CASES;
        Self {
            aim: AIMS[index % 3],
            restarts: index % 6 >= 3,
            changes_key: (12..18).contains(&index),
            has_rival: index >= 18,
            // Three runs with a restart and three without, so that each node coordinates both.
            is_forwarded: (86..92).contains(&(number % 100)),
        }
    }
}
