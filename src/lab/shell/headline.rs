//! Chooses the headline above the map of a sharded cluster, from the features that may have one.

use netsplit_shards::headline::Headline;

use super::Lab;
use crate::run::side::Side;

impl Lab {
    /// The most important thing to say about the shards. `None` without sharding, and from the viewpoint of one node.
    pub fn band_headline(&self, side: Side) -> Option<Headline> {
        let run = self.run(side);
        if !run.shows_shards() {
            return None;
        }
        // It already says where the selected key lives.
        if let Some(followed) = self.follow.headline(run) {
            return Some(followed);
        }
        let news = None
            // Keys that are unavailable.
            .or_else(|| None)
            // An overloaded node.
            .or_else(|| {
                netsplit_shards::load::headline(&run.load, &run.names)
                    .filter(|_| self.workspace.shows_results(side))
            })
            // Keys that move.
            .or_else(|| crate::sharding::moves::headline(&self.workspace, side));
        crate::sharding::band::headline(&self.workspace, side, news)
    }
}
