//! Reads the latest drag from the script, so that a link or a replay shows the same comparison with the old position.

use netsplit_scenario::model::{Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::ids::{Endpoint, EndpointKind};
use netsplit_sim::setup::Position;
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Span;

use crate::map::input::state::Drag;
use crate::state::geometry::Point;
use crate::state::run::Run;
use crate::state::run::projection::{project, sum};
use crate::state::run::selection::Target;

/// How long the map compares with the old position after a drop.
const DROP_LASTS: Span = Span::from_s(8);

/// `None` unless the last change before the playhead is a recent move.
pub(super) fn last_drag(run: &Run) -> Option<Drag> {
    let (scenario, now) = (run.session.scenario(), run.session.now());
    let is_request =
        |step: &Step| matches!(step.action, StepAction::Do(Action::Operate(..) | Action::Ask(..)));
    let change =
        run.changes_until(now).into_iter().rfind(|change| !is_request(&scenario.script[change.step]))?;
    let last = Some(&scenario.script[change.step]).filter(|step| now.since(step.at) < DROP_LASTS)?;
    if let Some(Target::Endpoint(endpoint)) = relocated(last) {
        let left =
            run.placed_before(last).site_of(endpoint).filter(|_| run.has(Target::Endpoint(endpoint)))?;
        return Some(Drag { left: Some(left), ..drag_from(endpoint, run.place_of(endpoint)) });
    }
    let (target, mut earlier) = (moved(last)?, scenario.script[..change.first_step].iter().rev());
    let before = earlier.find(|step| moved(step) == Some(target) || relocated(step) == Some(target));
    let before = before.map(|step| &step.action);
    let (endpoint, origin, site) = match target {
        Target::Site(site) => {
            let old = match before {
                Some(StepAction::Do(Action::Site(_, SiteAction::Move(place)))) => *place,
                _ => scenario.sites.get(site.index())?.place,
            };
            let member = run.names.endpoints().into_iter().find(|one| run.site_of(*one) == Some(site))?;
            (member, run.place_of(member), Some((site, old)))
        }
        Target::Endpoint(endpoint) if run.has(target) => {
            let old = match (before, endpoint.kind()) {
                (Some(StepAction::Do(Action::Move(_, place))), _) => *place,
                // It was relocated to the centre of its site.
                (Some(_), _) => Position::default(),
                (_, EndpointKind::Node(node)) => scenario.nodes[node.index()].position,
                (_, EndpointKind::Client(client)) => scenario.clients[client.index()].position,
            };
            let site = run.site_of(endpoint).and_then(|site| run.frame.sites.get(site.index()));
            (endpoint, site.map_or(old, |site| sum(old, project(*site))), None)
        }
        _ => return None,
    };
    // A drag that was cancelled ends where it began.
    let has_moved = match site {
        Some((site, old)) => run.frame.sites.get(site.index()) != Some(&old),
        None => origin != run.place_of(endpoint),
    };
    has_moved.then_some(Drag { site, ..drag_from(endpoint, origin) })
}

fn drag_from(endpoint: Endpoint, origin: Position) -> Drag {
    let grip = Point::default();
    Drag { endpoint, grip, origin, site: None, left: None, committed: origin, committed_ms: 0.0 }
}

fn moved(step: &Step) -> Option<Target> {
    match step.action {
        StepAction::Do(Action::Move(endpoint, _)) => Some(Target::Endpoint(endpoint)),
        StepAction::Do(Action::Site(site, SiteAction::Move(_))) => Some(Target::Site(site)),
        _ => None,
    }
}

fn relocated(step: &Step) -> Option<Target> {
    let StepAction::Do(Action::Relocate(endpoint, _)) = step.action else { return None };
    Some(Target::Endpoint(endpoint))
}
