//! Chooses where a new slide asks its question, and how it gets from there to what the lecturer has on the screen.

use netsplit_scenario::metrics::meters::DEADLINE;
use netsplit_sim::time::Time;

use super::link;
use super::list::Slide;
use super::timing::{self, Timing};
use crate::state::page::suffix::{BEFORE, LAST_STEP, PERIOD, STEP, TAB};
use crate::state::run::Run;
use crate::state::run::account::incident::ChangeKind;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

/// The last fault before any repair or takeover. The class sees the faults up to it, and nothing of what follows from them.
fn shown_fault(run: &Run) -> Option<Time> {
    let (incidents, start) = (run.story_incidents(Time::MAX), run.story_start(Time::MAX)?);
    let times = |kind| incidents.iter().flat_map(move |incident| incident.times_of(kind));
    let takeovers = run.takeovers().into_iter().map(|(at, _)| at).filter(|at| *at > start);
    let end = times(ChangeKind::Repair).chain(takeovers).min().unwrap_or(Time::MAX);
    times(ChangeKind::Fault).filter(|at| *at < end).max().or(Some(start))
}

/// `slide` has the open run at the playhead, and the open view.
pub(super) fn staged(slide: Slide, workspace: &Workspace) -> Slide {
    let (run, view) = (&workspace.runs[Side::A], link::of(&slide));
    // In the stepper, the playhead is before the moment that the slide is about.
    let (session, step) = (&run.session, view.step().and_then(|(number, end)| Some((number, end?))));
    let end = step.map(|(_, end)| end);
    // The run may know only the faults before the playhead.
    let fault = match end.filter(|end| *end > session.now()) {
        Some(end) => run.copy_at(end).as_ref().and_then(shown_fault),
        None => shown_fault(run),
    };
    let fault = fault.filter(|_| !workspace.runs.is_comparing());
    let asks_at = match link::followed(&view, session) {
        Some(request) => Some(timing::before_request(session, request.invoked)),
        None => timing::before_last_request(session).filter(|_| workspace.is_watching()),
    };
    if link::is_timeless(&view) && step.is_none() {
        return slide;
    }
    if view.get(BEFORE).is_some() && step.is_none() {
        // A steady table needs no playing. That of an incident is final once its last request has a result.
        let counted = view.get(PERIOD).and_then(|period| period.split_once(',')?.1.parse().ok()).map(Time);
        let end = session.seek_target().max(counted.unwrap_or_default() + DEADLINE);
        let code = fault.and_then(|fault| timing::from_fault(&slide.code, fault, end));
        return Slide { code: code.unwrap_or(slide.code), ..slide };
    }
    let has_own_view = view.get(TAB).is_some() && end.is_none() || workspace.shows_load();
    let told = fault.filter(|_| asks_at.is_none() && !has_own_view);
    let told =
        told.and_then(|fault| timing::from_fault(&slide.code, fault, end.unwrap_or(session.horizon())));
    let is_rewound = end.is_none() && session.horizon() > session.seek_target();
    let is_exact = link::has_explanation(&view) || workspace.is_watching();
    let rewound = || timing::rewound(&slide.code, is_exact, asks_at.or(fault), end).filter(|_| !is_rewound);
    let (has_incident, mut view) = (told.is_some(), view.without(&[STEP, BEFORE, PERIOD]));
    let Some(code) = told.or_else(rewound) else { return slide };
    if has_incident || step.is_some() && Timing::of(&code).is_some_and(|timing| timing.stops().len() == 1) {
        view.add(STEP, &1);
        step.inspect(|(number, _)| {
            view.add(LAST_STEP, &format_args!("{number},{}", session.seek_target().0));
        });
    }
    Slide { code, suffix: view.0, ..slide }
}

#[cfg(test)]
mod tests {
    use netsplit_sim::action::Action;
    use netsplit_sim::ids::{NodeId, SiteId};
    use netsplit_sim::sites::SiteAction;

    use super::super::{Step, list};
    use super::*;
    use crate::Lab;
    use crate::compare::trade::table::Table;
    use crate::compare::trade::tests::{try_remedies, until_idle};
    use crate::design::setup::headline::Phrase;
    use crate::shell::tests::driver::Driver;
    use crate::shell::tests::{page, play_on, settle};
    use crate::state::views::Start;

    fn three_cities(mode: &str) -> Lab {
        let mut lab = page("#/example/three-cities");
        lab.switch_mode(Side::A, mode);
        settle(&mut lab);
        play_on(&mut lab, 3_000);
        lab
    }

    fn table(lab: &Lab) -> Option<Table> {
        lab.table()
    }

    /// Presents two copies of the slide.
    fn present(lab: &mut Lab) -> Lab {
        for _ in 0..2 {
            lab.apply(|lab| lab.teach.present.add_open_run(&mut lab.workspace, &lab.teach.guided));
        }
        let mut class = page(&format!("#/present/{}", list::write(lab.teach.present.list())));
        until_idle(&mut class, |_| {});
        class
    }

    /// Presses the remote until the slide has shown everything.
    fn reveal(class: &mut Lab) {
        for _ in 0..20 {
            if class.is_slide_done() {
                return;
            }
            assert!(
                class.teach.present.step() == Step::Revealed
                    || table(class).is_none() && !class.shows_meters()
            );
            until_idle(class, Lab::advance_slide);
        }
        panic!("the slide doesn't end");
    }

    #[test]
    fn a_slide_shows_the_faults_and_the_change_and_ends_on_the_same_table() {
        for has_faults in [true, false] {
            let mut lab = three_cities("synchronous");
            let faults = [
                Action::Cut(NodeId(0).into(), NodeId(2).into()),
                Action::Site(SiteId(2), SiteAction::CutOff),
            ];
            let mut last_fault = None;
            for fault in faults.into_iter().filter(|_| has_faults) {
                last_fault = Some(lab.run(Side::A).session.now());
                lab.act(fault);
                play_on(&mut lab, 2_000);
            }
            lab.choose_in_sentence(Phrase::Replication, "multi-leader");
            try_remedies(&mut lab);
            play_on(&mut lab, 12_000);
            try_remedies(&mut lab);
            let (saved, mut class) = (table(&lab).expect("it is open"), present(&mut lab));
            assert_eq!(class.teach.present.showing().change.as_ref(), Some(&saved.designs));
            assert_eq!(class.teach.present.asked_at(), last_fault.unwrap_or(lab.run(Side::A).session.now()));
            assert_eq!(class.run(Side::A).cut_links().next().is_some(), has_faults);
            assert!(class.page().hosting.slide.unwrap().hides_load, "it would give the answer away");
            reveal(&mut class);
            assert_eq!(table(&class).as_ref(), Some(&saved));
            assert!(!class.compare.trade.has_button());
            until_idle(&mut class, Lab::rewind_slide);
            assert!(class.teach.present.hides() && table(&class).is_none());
            reveal(&mut class);
            for press in [Lab::advance_slide, Lab::rewind_slide] {
                until_idle(&mut class, press);
            }
            assert_eq!((class.teach.present.at(), table(&class)), (Some(0), Some(saved)));
        }
    }

    #[test]
    fn a_slide_ends_on_the_step_at_which_it_was_added() {
        let mut lab = three_cities("raft");
        let crashed = lab.run(Side::A).session.now();
        lab.act(Action::Crash(NodeId(0)));
        play_on(&mut lab, 4_000);
        until_idle(&mut lab, |lab| lab.workspace.open_steps(Side::A, None, Start::Step(3)));
        let mut class = present(&mut lab);
        let place = |lab: &Lab| (lab.steps().map(|(_, index)| index), lab.run(Side::A).session.now());
        assert_eq!(place(&class), (None, crashed));
        reveal(&mut class);
        assert_eq!(place(&class), place(&lab));
        until_idle(&mut class, Lab::advance_slide);
        assert_eq!((class.teach.present.at(), place(&class)), (Some(1), (None, crashed)));
        until_idle(&mut class, Lab::rewind_slide);
        assert_eq!((class.teach.present.at(), place(&class)), (Some(0), place(&lab)));
    }
}
