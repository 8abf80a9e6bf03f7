//! Everything that the first screen does not need: panels, sharing, presenting, other pages, workers.
//!
//! The deployed site has all this in a [module](super::modules) of its own, which is prefetched after the first interaction, or
//! when an address or its run needs it. The first screen's code must not name a panel or one of these components; it asks [`lazy`].

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use netsplit_lab::Effect;
use netsplit_lab::compare::trade::Trade;
use netsplit_lab::state::downloads::Needs;

use crate::check::validation::evidence;
use crate::shell::{dialogs, exit, modules, panels};
use crate::state::browser::platform;
use crate::state::widgets::lazy::{self, Services, State, Tools};
use crate::state::widgets::panel::view;
use crate::state::widgets::prelude::*;
use crate::state::worker::workers::Workers;
use crate::teach::assignments::on_demand as assignments;
use crate::teach::present::views;
use crate::{
    check::history_check, compare::side_by_side, teach::guided, teach::present, teach::share,
    teach::unfinished,
};

pub(crate) static TOOLS: Tools = Tools {
    panel: view::<panels::OpenPanel>,
    side_column: view::<panels::SideColumn>,
    compare_bar: view::<side_by_side::CompareBar>,
    share: view::<share::ShareCard>,
    present: view::<present::PresentView>,
    presentation: view::<views::PresentationView>,
    assignment: |handle| assignments::show(|views| views.card, handle),
    task_page: |handle| assignments::show(|views| views.task_page, handle),
    cluster_choice: |handle| assignments::show(|views| views.cluster_choice, handle),
    exit: exit::button,
    unfinished_offer: unfinished::offer_bar,
    changed_runs: unfinished::changed_runs,
    read_submissions: assignments::read_submissions,
    diagram: view::<crate::inspect::views::spacetime::Diagram>,
    strip: view::<guided::Strip>,
    evidence: view::<evidence::EvidenceView>,
    history: view::<history_check::HistoryView>,
    help: view::<dialogs::Help>,
    load_controls: crate::design::load::controls,
    present_key: |lab, key, event| present::key(lab, key, event).and_then(crate::state::widgets::handle::act),
    new_lab: Lab::new,
    add_to_lab: |lab| {
        lab.add_teaching_tools();
        lab.teach.load_storage(&mut lab.workspace, platform::stored);
    },
    catch_up_with_tabs: |lab| lab.teach.catch_up_with_tabs(platform::stored),
    arrive_outside_assignment: Lab::arrive_outside_assignment,
    resume_presentation: |lab, stored| lab.teach.present.resume_after_reload(&mut lab.workspace, stored),
    try_again: |lab, side| lab.retry_jobs(side),
    services: |handle| {
        Box::new(ToolServices {
            workers: Workers::new(handle.clone()),
            handle: handle.clone(),
            held: Rc::new(RefCell::new(cfg!(feature = "split").then(Vec::new))),
        })
    },
};

#[derive(Clone, Copy, PartialEq)]
enum Prefetch {
    NotStarted,
    Running,
    /// The download failed, or the user saves data.
    Refused,
}

thread_local! {
    static PREFETCH: Cell<Prefetch> = const { Cell::new(Prefetch::NotStarted) };
}

/// Requests the tools if the lab needs them. Returns whether to prefetch them without waiting for a click, because a link's run
/// may have an offer.
pub(crate) fn follow(lab: &Lab) -> bool {
    // The tools store a changed run for the next visit, so such a run needs them even if they aren't prefetched.
    if PREFETCH.get() == Prefetch::Refused && lab.run(Side::A).session.changes().can_undo() {
        lazy::wanted();
    }
    matches!(lazy::state(), State::Missing)
        && PREFETCH.get() == Prefetch::NotStarted
        && Trade::may_offer(&lab.workspace)
}

/// Fetches the tools, and all protocols, if they are wanted. A click also prefetches them, or retries a failed download.
pub(crate) fn fetch(is_pressed: bool, ended: impl FnOnce() + 'static) {
    match (lazy::state(), is_pressed) {
        (State::Wanted, _) | (State::Failed, true) => {
            lazy::set(State::Coming);
            js_sys::futures::spawn_local(async {
                if !modules::load(Needs::EVERYTHING).await {
                    lazy::set(State::Failed);
                }
                ended();
            });
        }
        (State::Missing, true) if PREFETCH.replace(Prefetch::Running) != Prefetch::Running => {
            js_sys::futures::spawn_local(async {
                // The protocols come first, because they are much smaller and the sentence's menus wait for them.
                if modules::prefetch(Needs::ANY_RUN).await && modules::prefetch(Needs::EVERYTHING).await {
                    ended();
                } else {
                    PREFETCH.set(Prefetch::Refused);
                }
            });
        }
        _ => {}
    }
}

struct ToolServices {
    workers: Workers,
    handle: Handle,
    /// The effects for workers, until their module has been downloaded.
    held: Rc<RefCell<Option<Vec<Effect>>>>,
}

impl ToolServices {
    /// The page downloads the workers' module before it starts the first one, because only the page can show the progress.
    fn download_worker(&self) {
        let (held, handle) = (Rc::clone(&self.held), self.handle.clone());
        js_sys::futures::spawn_local(async move {
            modules::download_worker().await;
            handle.act(move |lab, _| {
                held.take().into_iter().flatten().for_each(|effect| lab.workspace.out.push(effect));
            });
        });
    }
}

impl Services for ToolServices {
    fn perform(&mut self, effect: Effect) {
        if let Some(held) = &mut *self.held.borrow_mut() {
            match effect {
                Effect::Work(..) if held.is_empty() => {
                    self.download_worker();
                    return held.push(effect);
                }
                Effect::Work(..) | Effect::Stop(_) if !held.is_empty() => return held.push(effect),
                _ => {}
            }
        }
        match effect {
            Effect::Work(queue, task) => self.workers.give(queue, task),
            Effect::Stop(queue) => self.workers.stop(queue),
            Effect::Fetch(path) => {
                platform::fetch(
                    &path,
                    self.handle.on(|lab, _, text: Option<String>| {
                        lab.teach.guided.receive_scenes(&mut lab.workspace, text.as_deref());
                        lab.teach.present.on_scene_loaded(&mut lab.workspace, &mut lab.teach.guided);
                    }),
                );
            }
            _ => {}
        }
    }
}
