//! The line under the map that describes the latest event, the bookmark at the playhead, or the progress of a replay.

use netsplit_sim::history::CallKind;
use netsplit_sim::ids::MessageId;
use netsplit_sim::trace::EventKind;
use netsplit_texts::capitalised;

use super::texts;
use crate::state::page::host::Host;
use crate::state::run::Run;
use crate::state::run::events::describe_event;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::state::workspace::runs::Runs;
use crate::units::{self, SPEEDS};

/// The fastest speed, in virtual milliseconds per second, at which single events are described.
const WORDS_UP_TO_MS: u64 = 50;

/// `pointed` is the message under the pointer, or the one whose menu is open.
pub fn is_shown(workspace: &Workspace, side: Side, pointed: Option<MessageId>) -> bool {
    let run = &workspace.runs[side];
    let has_news = workspace.clock.rebuilding || run.bookmark_here().is_some() || pointed.is_some();
    workspace.page.allowed().remarks
        && (workspace.page.shows_all_controls() || !workspace.clock.playing && has_news)
}

pub fn caption(workspace: &Workspace, side: Side, pointed: Option<MessageId>) -> String {
    let run = &workspace.runs[side];
    if workspace.clock.rebuilding {
        return texts::replaying(units::percent(
            libm::floor(replayed_fraction(&workspace.runs) * 100.0) / 100.0,
        ));
    }
    // An embed shows the bookmark above the map.
    if let Some(caption) = run
        .bookmark_here()
        .filter(|_| !workspace.clock.playing && !matches!(workspace.page.hosting.host, Host::Embed))
    {
        return caption.to_owned();
    }
    if let Some(flight) = pointed.and_then(|message| run.flight(message)) {
        let carried = match run.carried(flight) {
            carried if carried.is_empty() => String::new(),
            carried => texts::carrying(&carried),
        };
        return texts::message(run.describe_message(flight, &run.map_names()), &carried, run.arrival(flight));
    }
    let cluster = run.session.cluster();
    if workspace.clock.playing && SPEEDS[workspace.clock.speed].0 > WORDS_UP_TO_MS * 1_000_000 {
        let succeeded =
            cluster.history().operations.iter().filter(|operation| operation.outcome.is_success());
        let reads = succeeded.clone().filter(|operation| operation.call.kind() == CallKind::Read).count();
        let writes = units::count((succeeded.count() - reads) as u64, texts::WRITE);
        return texts::completed_so_far(units::count(reads as u64, texts::READ), writes);
    }
    let playing = workspace.clock.playing;
    let is_notable = |kind: EventKind| {
        !playing
            || matches!(kind, EventKind::Returned { .. } | EventKind::Acted { .. } | EventKind::Noted { .. })
    };
    let event = cluster
        .trace()
        .numbered(0)
        .rev()
        .take(2_000)
        .find(|(_, event)| is_notable(event.kind) && run.is_visible(event));
    let Some((id, event)) = event else { return texts::NOTHING_YET.to_owned() };
    let text = describe_event(id, &run.session, &run.map_names());
    // Other events start with the name of a node or client, which keeps its case.
    let text = if matches!(event.kind, EventKind::Acted { .. }) { capitalised(&text) } else { text };
    text + "."
}

/// How much of a replay the slower run has done, from 0 to 1.
fn replayed_fraction(runs: &Runs) -> f64 {
    let fraction = |run: &Run| run.session.now().0 as f64 / run.session.seek_target().0.max(1) as f64;
    runs.all().map(fraction).fold(1.0, f64::min)
}
