//! Plays one run of the current stop, and keeps its picture up to date.

use netsplit_scenario::link::{self, SharedRun};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::frame::Frame;
use netsplit_sim::time::Time;

use super::servers::{self, Moment, Part, Vote, Work};
use super::setup::Round;
use super::shards::ShardsPicture;
use crate::player::bundle::Bundle;
use crate::theatre::picture::Picture;

pub struct Pane {
    session: Session,
    frame: Frame,
    work: Work,
    votes: Vec<Vote>,
    crowd: usize,
    pub shards: Option<ShardsPicture>,
    /// The payload that opens the run in the lab.
    pub link: Option<String>,
}

impl Pane {
    /// `None` if the run is invalid, which packing has checked. `hash` is the run's at the round's still moment.
    pub(super) fn new(
        scenario: Scenario,
        round: &Round,
        crowd: usize,
        bundle: &Bundle,
        now: Time,
        hash: Option<u64>,
    ) -> Option<Self> {
        let shared = SharedRun { scenario, until: round.shown.still, hash };
        let mut pane = Self {
            link: link::encode(&shared).ok(),
            session: Session::with_protocols(bundle.protocols, shared.scenario).ok()?,
            frame: Frame::default(),
            work: Work::default(),
            votes: Vec::new(),
            crowd,
            shards: round.shards.as_ref().map(ShardsPicture::new),
        };
        if round.parts.contains(&Part::Votes) {
            pane.votes = Vote::all(&pane.session, round.shown.to);
        }
        pane.advance(now);
        Some(pane)
    }

    pub(super) fn advance(&mut self, now: Time) {
        self.session.advance(now, u64::MAX);
        self.session.frame(&mut self.frame);
        self.work.update(&self.session);
        if let Some(shards) = &mut self.shards {
            shards.update(&mut self.session, &self.frame);
        }
    }

    pub fn session(&self) -> &Session {
        &self.session
    }

    /// Draws the clients and servers, for text of 13 units.
    pub fn servers(&self, round: &Round, size: (f64, f64)) -> Picture {
        let moment = Moment {
            session: &self.session,
            frame: &self.frame,
            work: &self.work,
            votes: &self.votes,
            round,
            crowd: self.crowd,
        };
        Picture { size, shapes: servers::draw(&moment, size) }
    }
}
