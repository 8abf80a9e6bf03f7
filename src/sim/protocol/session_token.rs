//! The token with which a client keeps its session guarantees while it moves between replicas.

use super::Token;

/// The first word of a [`Token`] that holds a [`SessionToken`].
const MARKER: u64 = u64::from_be_bytes(*b"session:");
/// Each entry is a log's number, an epoch and an index.
const ENTRY_WORDS: usize = 3;

/// A place in a log. Every position of a newer epoch is higher than those of an older one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LogPosition {
    pub epoch: u64,
    pub index: u64,
}

impl LogPosition {
    pub fn new(epoch: u64, index: u64) -> Self {
        Self { epoch, index }
    }
}

/// The highest position that a client has written or read in each log. It travels as a [`Token`], but a client merges all
/// that it gets, and sends the result with its requests for every key.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct SessionToken(Option<Token>);

impl SessionToken {
    /// The number of a replica group's own log. The sharding layer translates between it and the shard's id.
    pub const OWN_LOG: u32 = 0;

    pub fn at(log: u32, position: LogPosition) -> Self {
        Self(Some(Token::from([MARKER, log.into(), position.epoch, position.index])))
    }

    /// Any other kind of token gives an empty session token.
    pub fn from_token(token: Option<&Token>) -> Self {
        Self(token.filter(|words| words.first() == Some(&MARKER)).cloned())
    }

    pub fn into_token(self) -> Option<Token> {
        self.0
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_none()
    }

    /// Each log's number and position.
    pub fn positions(&self) -> impl Iterator<Item = (u32, LogPosition)> {
        let words = self.0.as_ref().map_or(&[][..], |words| &words[1..]);
        let entries = words.as_chunks::<ENTRY_WORDS>().0.iter();
        entries.map(|&[log, epoch, index]| (log as u32, LogPosition { epoch, index }))
    }

    pub fn position(&self, log: u32) -> Option<LogPosition> {
        self.positions().find(|(known, _)| *known == log).map(|(_, position)| position)
    }

    /// Keeps the higher position in each log, because responses can overtake each other.
    pub fn merge(&mut self, other: &Self) {
        for (log, position) in other.positions() {
            if self.position(log) < Some(position) {
                let mut words = vec![MARKER, log.into(), position.epoch, position.index];
                for (log, position) in self.positions().filter(|(known, _)| *known != log) {
                    words.extend([log.into(), position.epoch, position.index]);
                }
                self.0 = Some(words.into());
            }
        }
    }
}
