//! Declares the settings of nodes and sites, and of positions.

use netsplit_sim::setup::Position;
use netsplit_sim::sites::Coordinates;

use super::{Setting, Visitor};
use crate::model::limits;
use crate::model::settings::texts;
use crate::model::{Node, Site};

pub(crate) fn position(position: &mut Position, each: &mut dyn Visitor) {
    let most = f64::from(limits::KM);
    each.number(&Setting::plain("x_km", ("km", -most, most)), &mut position.x_km);
    each.number(&Setting::plain("y_km", ("km", -most, most)), &mut position.y_km);
}

/// Where a site is.
pub(crate) fn coordinates(place: &mut Coordinates, each: &mut dyn Visitor) {
    each.number(&Setting::plain("latitude", ("°", -90.0, 90.0)).needed(), &mut place.latitude);
    each.number(&Setting::plain("longitude", ("°", -180.0, 180.0)).needed(), &mut place.longitude);
}

pub fn site(site: &mut Site, each: &mut dyn Visitor) {
    coordinates(&mut site.place, each);
    let scale = ("", 0.0, limits::NODES as f64, 1.0, 5.0);
    each.number(&Setting::new("replicas", texts::AT_SITE, texts::AT_SITE_HELP, scale), &mut site.replicas);
}

pub fn node(node: &mut Node, each: &mut dyn Visitor) {
    let region = Setting::new("region", texts::REGION, texts::REGION_HELP, ("", 0.0, 65_535.0, 1.0, 0.0));
    each.number(&region, &mut node.region);
    let words = [texts::INSIDE, texts::STANDING_BY];
    each.truth(&Setting::choice("spare", texts::SPARE, texts::SPARE_HELP), words, &mut node.spare);
    let price = Setting::new("price", texts::PRICE, texts::PRICE_HELP, ("per hour", 0.0, 1e6, 0.01, 10.0));
    each.number(&price, &mut node.price);
    let scale = ("", 0.0, f64::from(limits::KEYS), 1.0, 50.0);
    let holds = Setting::new("holds", texts::HOLDS, texts::HOLDS_HELP, scale).zero(texts::NO_LIMIT);
    each.number(&holds, &mut node.holds);
    let workers = Setting::new("workers", texts::WORKERS, texts::WORKERS_HELP, ("", 1.0, 1_000.0, 1.0, 16.0));
    each.number(&workers, &mut node.workers);
    let most = limits::DELAY.as_ms();
    let ms = ("ms", 0.0, most, 0.1, 20.0);
    each.number(&Setting::new("service_ms", texts::SERVICE, texts::SERVICE_HELP, ms), &mut node.service);
    let queue = Setting::new("queue", texts::QUEUE, texts::QUEUE_HELP, ("", 0.0, 1e6, 1.0, 200.0));
    each.number(&queue.zero(texts::NO_LIMIT), &mut node.queue);
    let shed = Setting::new("shed_ms", texts::SHED, texts::SHED_HELP, ("ms", 0.0, most, 1.0, 200.0));
    each.number(&shed.zero(texts::NEVER), &mut node.shed);
    each.truth(&Setting::choice("service_varies", "", ""), ["", ""], &mut node.service_varies);
    let per_operation = Setting::plain("service_per_operation_ms", ("ms", 0.0, most));
    each.number(&per_operation, &mut node.service_per_operation);
    each.number(&Setting::plain("hiccup_share", ("share", 0.0, 1.0)), &mut node.hiccup_share);
    let times = Setting::plain("hiccup_times", ("×", 1.0, f64::from(limits::SLOW)));
    each.number(&times, &mut node.hiccup_times);
    each.number(&Setting::new("fsync_ms", texts::FSYNC, texts::FSYNC_HELP, ms), &mut node.fsync);
    let group_commit = Setting::choice("group_commit", texts::GROUP_COMMIT, texts::GROUP_COMMIT_HELP);
    each.truth(&group_commit, [texts::NO, texts::YES], &mut node.group_commit);
    let persistent = Setting::choice("persistent", texts::PERSISTENT, texts::PERSISTENT_HELP);
    each.truth(&persistent, [texts::NO, texts::YES], &mut node.persistent);
    let most = limits::SPAN.as_ms();
    let mut skew_ms = node.clock_skew_ns as f64 / 1e6;
    each.number(&Setting::plain("clock_skew_ms", ("ms", -most, most)), &mut skew_ms);
    node.clock_skew_ns = libm::round(skew_ms * 1e6) as i64;
    let most = f64::from(limits::DRIFT_PPM);
    each.number(&Setting::plain("clock_drift_ppm", ("ppm", -most, most)), &mut node.clock_drift_ppm);
}
