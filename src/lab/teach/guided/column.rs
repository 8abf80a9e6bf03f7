//! The column beside a scene's map, which shows one result at a time. Its meters are rows of the lab's table of two designs.

use netsplit_content::Scene;
use netsplit_content::cluster::Guide;
use netsplit_content::cluster::column::Meter;
use netsplit_experiments::replication_modes;
use netsplit_experiments::trial::{Totals, totals_so_far};
use netsplit_scenario::link::{self, SharedRun, packing};
use netsplit_sim::ids::SiteId;

use super::texts;
use crate::compare::trade::table::{Row, main_rows};
use crate::state::page::route::Route;
use crate::state::run::Run;
use crate::state::workspace::links::hash_at;

/// The name under which a beat's totals and its design are kept.
const RESULT: &str = "result";

pub enum Reading {
    /// The first cell is the earlier beat's, if there is one to compare with.
    Meter { row: Row, has_before: bool, is_measured: bool },
    /// With the heading and the technical name of each design, such as “synchronous”.
    Table { designs: [(String, String); 2], rows: Vec<Row> },
}

/// Call it at the end of a beat. It also takes the measures `place.SITE`, such as “in Tokyo” or “near Delhi”.
pub(super) fn keep_results(scene: &Scene, guide: &mut Guide, run: &mut Run) {
    if guide.dialogue(scene).current_beat().column.is_some() {
        let design = replication_modes::words(&run.session).0.to_owned();
        let result =
            (totals_so_far(&mut run.session), design.split(' ').next().unwrap_or_default().to_owned());
        guide.keep(scene, RESULT, packing::write(&result));
    }
    let scenario = run.session.scenario();
    for (site, own) in (0..).map(SiteId).zip(&scenario.sites) {
        let measure = format!("place.{}", own.name);
        if scene.measures.iter().any(|asked| asked.name == measure) {
            // A site that was dropped on another has joined it.
            let site = scenario.members(site).first().and_then(|member| run.site_of(*member)).unwrap_or(site);
            let at = run.frame.sites[site.index()];
            let place = match run.away_from_city(site, at) {
                None => texts::in_city(run.site_name(site, at)),
                Some(_) if run.is_remote_shop(at) => texts::THERE.to_owned(),
                Some(place) => place,
            };
            guide.keep(scene, &measure, place);
        }
    }
}

/// `None` if the beat has no meter, or if it would give away the answer to a question.
pub fn reading(scene: &Scene, guide: &Guide) -> Option<Reading> {
    let dialogue = guide.dialogue(scene);
    let (beat, column) = (dialogue.current_beat(), dialogue.current_beat().column.as_ref()?);
    let result = |name: &str| packing::read::<(Totals, String)>(guide.kept(RESULT, name)?);
    let before = result(&column.against).filter(|_| !column.against.is_empty());
    let now = result(&beat.name).filter(|_| dialogue.ended);
    let rows = main_rows(
        [&before, &now].map(|result| result.as_ref().map(|(totals, _)| *totals).unwrap_or_default()),
    );
    let [failed, stale, latency] = rows.clone();
    let row = match column.meter.filter(|_| !dialogue.waits || before.is_some())? {
        Meter::Availability => failed,
        Meter::Consistency => stale,
        Meter::Latency => latency,
        Meter::Table => {
            let earlier = scene.beats.iter().find(|other| other.name == column.against)?;
            let designs = [(earlier.label.clone(), before?.1), (beat.label.clone(), now?.1)];
            return Some(Reading::Table { designs, rows: rows.into() });
        }
    };
    Some(Reading::Meter { row, has_before: before.is_some(), is_measured: now.is_some() })
}

/// The lab's route to the run as it was before the current beat. `None` unless the beat has a question for the lab.
pub fn lab_route(scene: &Scene, guide: &Guide, run: &Run) -> Option<Route> {
    guide.dialogue(scene).current_beat().column.as_ref()?.lab.as_ref()?;
    let (mut scenario, until) = (run.session.scenario().clone(), guide.starts_at());
    scenario.script.retain(|step| step.at < until);
    let hash = hash_at(&scenario, until);
    link::encode(&SharedRun { scenario, until, hash }).ok().map(Route::Run)
}
