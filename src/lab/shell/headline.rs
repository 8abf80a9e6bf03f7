//! Chooses the headline above the map of a sharded cluster, from the features that may have one.

use netsplit_shards::headline::Headline;
use netsplit_shards::health;

use super::Lab;
use crate::run::side::Side;

impl Lab {
    /// The most important thing to say about the shards. `None` without sharding, and from the viewpoint of one node.
    pub fn band_headline(&self, side: Side) -> Option<Headline> {
        let run = self.run(side);
        let shards = run.shards()?;
        // The followed request's headline already says where the selected key lives.
        if let Some(followed) = self.follow.headline(run) {
            return Some(followed);
        }
        let results = self.workspace.shows_results(side).then_some(&run.shard_health);
        let news = results
            .and_then(|results| health::headline(&shards, results, run.session.names()))
            .or_else(|| {
                netsplit_shards::load::headline(&run.load, &run.map_names())
                    .filter(|_| self.workspace.shows_results(side))
            })
            .or_else(|| health::repair_headline(&shards, results?))
            // The result of a finished move never expires, so a later fault takes precedence.
            .or_else(|| health::at_risk_headline(&shards, results?).filter(|_| shards.map.moves.is_empty()))
            .or_else(|| crate::sharding::moves::headline(&self.workspace, side))
            .or_else(|| health::at_risk_headline(&shards, results?));
        crate::sharding::band::headline(&self.workspace, side, news)
    }
}
