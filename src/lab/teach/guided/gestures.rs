//! The user's gestures in a guided scene. Only those that a beat is waiting for have an effect, unless the scene has set a task.

use netsplit_content::Press;
use netsplit_content::cluster::column::Meter;
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{Endpoint, NodeId, SiteId};
use netsplit_sim::sites::SiteAction;

use super::Guided;
use super::player::act;
use crate::state::page::host::SceneMode;
use crate::state::page::outbox::Tone;
use crate::state::page::texts::FOLLOW_THE_BUTTONS;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

impl Guided {
    pub(crate) fn mode(&self, workspace: &Workspace) -> SceneMode {
        let Some((scene, guide)) = self.shown(workspace) else { return SceneMode::default() };
        let awaited = guide.pending_actions(scene);
        let request = |action: &&Action| match action {
            Action::Operate(client, call) => Some((*client, *call)),
            _ => None,
        };
        let crash = |action: &&Action| match action {
            Action::Crash(node) | Action::CrashUnsynced(node) | Action::Wipe(node) => Some(*node),
            _ => None,
        };
        let run = &workspace.runs[Side::A];
        let movable_site = awaited.iter().find_map(|action| run.moved_site(action)).filter(|_| guide.waits());
        let column = guide.dialogue(scene).current_beat().column.as_ref();
        SceneMode {
            allows_gestures: guide.is_task(scene),
            movable_site,
            crashable_node: awaited.iter().find_map(crash),
            shows_limit: !guide.waits() && column.is_some_and(|column| column.meter == Some(Meter::Latency)),
            watches_key: scene.watches,
            requests: awaited.iter().filter_map(request).filter(|_| movable_site.is_none()).collect(),
        }
    }

    /// Presses the beat's button if it is waiting for this gesture.
    pub(crate) fn on_blocked_gesture(&self, workspace: &mut Workspace, gesture: &Action) {
        if let Some(player) = self.player {
            (player.on_blocked_gesture)(self, workspace, gesture);
        }
    }

    /// Plays the beat if the user has just finished the drag that it asks for.
    pub(crate) fn on_drop(&self, workspace: &mut Workspace) {
        if let Some(gesture) = own_move(&workspace.runs[Side::A]).cloned() {
            self.on_blocked_gesture(workspace, &gesture);
        }
    }

    pub(super) fn press_if_awaited(&self, workspace: &mut Workspace, gesture: &Action) {
        let Some((scene, guide)) = self.current(workspace) else { return };
        let (awaited, was_waiting) = (guide.pending_actions(scene), guide.waits());
        let wanted = awaited.into_iter().find(|wanted| satisfies(&workspace.runs[Side::A], gesture, wanted));
        let Some(wanted) = wanted.filter(|wanted| was_waiting || !is_site_move(wanted)) else {
            if guide.runs_until().is_none() {
                workspace.out.notify(Tone::Plain, FOLLOW_THE_BUTTONS);
            }
            return;
        };
        let isolated = if let Action::Site(site, SiteAction::CutOff) = wanted { Some(*site) } else { None };
        // The user may act before the beat has asked them to.
        if !was_waiting {
            self.press(workspace, Press::Go);
        }
        if !workspace.scene.guide.waits() {
            return;
        }
        // As in the lab, a site is cut off one link at a time.
        let run = &workspace.runs[Side::A];
        if let Some(site) = isolated.filter(|site| leaves_a_link(run, *site, gesture)) {
            let part = part_at(run, site, gesture);
            act(workspace, &[StepAction::Do(part)]);
        } else {
            self.press(workspace, Press::Go);
        }
    }
}

fn is_site_move(action: &Action) -> bool {
    matches!(action, Action::Site(_, SiteAction::Move(_)) | Action::Relocate(..))
}

/// The move that ends the script at the playhead. No time passes while a beat waits, so the user has made it.
fn own_move(run: &Run) -> Option<&Action> {
    match &run.session.scenario().script.iter().rfind(|step| step.at == run.session.now())?.action {
        StepAction::Do(action) if is_site_move(action) => Some(action),
        _ => None,
    }
}

/// A dragged site stays where the user has put it.
pub(super) fn keep_own_move(workspace: &Workspace, actions: &mut Vec<StepAction>) {
    if workspace.page.hosting.scene().is_some_and(|scene| scene.movable_site.is_some())
        && own_move(&workspace.runs[Side::A]).is_some()
    {
        actions.retain(|action| !matches!(action, StepAction::Do(action) if is_site_move(action)));
    }
}

/// Whether a site would still be connected to another site's node after the gesture.
fn leaves_a_link(run: &Run, site: SiteId, gesture: &Action) -> bool {
    let nodes = run.frame.nodes.iter().map(|node| Endpoint::from(node.id));
    let (inside, outside): (Vec<_>, Vec<_>) = nodes.partition(|node| run.site_of(*node) == Some(site));
    inside.iter().any(|a| outside.iter().any(|b| run.is_connected(*a, *b) && !cuts(run, gesture, *a, *b)))
}

/// A stroke also cuts links between other sites, which the scene needs.
fn part_at(run: &Run, site: SiteId, gesture: &Action) -> Action {
    let Action::Partition(groups) = gesture else { return gesture.clone() };
    let inside = run.placed().members(site);
    let others = groups.iter().filter(|group| !group.iter().any(|one| inside.contains(one)));
    let outside = others.flatten().copied().collect();
    Action::Partition(vec![inside, outside])
}

fn cuts(run: &Run, action: &Action, a: Endpoint, b: Endpoint) -> bool {
    match *action {
        Action::Cut(c, d) | Action::CutOneWay(c, d) => (a, b) == (c, d) || (a, b) == (d, c),
        Action::Isolate(endpoint) => a == endpoint || b == endpoint,
        Action::Site(site, SiteAction::CutOff) => {
            (run.site_of(a) == Some(site)) != (run.site_of(b) == Some(site))
        }
        Action::Partition(ref groups) => {
            let side = |endpoint| groups.iter().position(|group| group.contains(&endpoint));
            side(a).zip(side(b)).is_some_and(|(one, other)| one != other)
        }
        _ => false,
    }
}

/// The map heals a cable by putting both of its ends into one group.
fn heals(action: &Action) -> bool {
    match action {
        Action::Heal(..) | Action::HealAll | Action::Site(_, SiteAction::Rejoin) => true,
        Action::Partition(groups) => groups.len() == 1,
        _ => false,
    }
}

/// Whether a gesture does what the beat asks for: cutting one of its links is enough, and its site may move anywhere.
fn satisfies(run: &Run, gesture: &Action, wanted: &Action) -> bool {
    let stops = |node: &NodeId| matches!(wanted, Action::Crash(other) | Action::CrashUnsynced(other) | Action::Wipe(other) if other == node);
    match gesture {
        _ if gesture == wanted => true,
        _ if heals(gesture) => heals(wanted),
        _ if is_site_move(gesture) => {
            is_site_move(wanted) && run.moved_site(gesture) == run.moved_site(wanted)
        }
        Action::Cut(a, b) | Action::CutOneWay(a, b) => cuts(run, wanted, *a, *b),
        Action::Partition(_) => {
            let nodes = || run.frame.nodes.iter().map(|node| Endpoint::from(node.id));
            nodes().any(|a| nodes().any(|b| cuts(run, gesture, a, b) && cuts(run, wanted, a, b)))
        }
        Action::Crash(node) | Action::CrashUnsynced(node) | Action::Wipe(node) => stops(node),
        Action::Move(endpoint, _) => matches!(wanted, Action::Move(other, _) if other == endpoint),
        _ => false,
    }
}
