//! Every mode of the lab has a way out that is labelled in words.

use netsplit_lab::compare::side_by_side;
use netsplit_lab::state::views::Choice;
use netsplit_lab::state::workspace::locks::Lock;

use super::driver::Driver;
use super::{chapter, fresh, lab_at, open_text, page, picture};
use crate::state::widgets::prelude::*;

fn after(mut lab: Lab, action: impl FnOnce(&mut Lab)) -> Lab {
    lab.apply(action);
    lab
}

fn link() -> String {
    fresh().run(Side::A).session.link().expect("it is short")
}

/// The text of a control. An icon button has no text.
fn label<'a>(html: &'a str, control: &str) -> Option<&'a str> {
    let (_, rest) = html.split_once(&format!(r#"data-control="{control}""#))?;
    rest.split_once('>')?.1.split('<').next()
}

fn as_student(tool: &str) -> Lab {
    page(&page(tool).teach.assignments.route(None).print())
}

fn with_viewpoint() -> Lab {
    after(chapter("#/chapter/1/leader"), |lab| lab.run_mut(Side::A).viewpoint = Some(NodeId(0)))
}

fn with_slide_draft() -> Lab {
    after(page("#/open/lessons"), |lab| {
        lab.teach.present.begin_draft(&mut lab.workspace, &mut lab.teach.guided, None);
    })
}

fn comparing() -> Lab {
    after(fresh(), |lab| side_by_side::start(&mut lab.workspace))
}

fn locked() -> Lab {
    let mut scenario = fresh().run(Side::A).session.scenario().clone();
    scenario.locked = Lock::ALL.into();
    open_text(&netsplit_scenario::format::text::write(&scenario))
}

fn following() -> Lab {
    after(lab_at(3_000), |lab| lab.follow_request(Choice::Latest(ClientId(0))))
}

/// Opens a mode. A table of whole labs would overflow a test's stack.
type Open = fn() -> Lab;

#[test]
#[ignore = "slow"]
fn the_header_leaves_every_mode_that_takes_over_the_page() {
    let modes: [(Open, &str, &str); 9] = [
        (|| as_student("#/open/assignment"), "task-leave", "Leave assignment"),
        (|| page("#/open/assignment"), "task-leave", "Leave assignment"),
        (|| as_student("#/open/puzzle"), "task-leave", "Leave puzzle"),
        (|| page("#/open/puzzle"), "task-leave", "Leave puzzle"),
        (|| page("#/open/grading"), "task-leave", "Leave grading"),
        (|| chapter("#/chapter/1/leader"), "scene-leave", "Leave scene"),
        (with_viewpoint, "scene-leave", "Leave scene"),
        (|| page("#/history"), "page-leave", "Back to the lab"),
        (|| page("#/evidence"), "page-leave", "Back to the lab"),
    ];
    for (open, control, words) in modes {
        let (lab, header) = picture(open(), "top");
        assert_eq!(label(&header, control), Some(words));
        let (lab, header) = picture(after(lab, Lab::leave), "top");
        assert!(lab.page().has_tools() && lab.workspace.shows_results(Side::A), "{words}");
        assert!(lab.page().panel.is_none() && !lab.page().panel_height.is_full(), "{words}");
        assert!(header.contains("Examples") && label(&header, control).is_none(), "{words}");
    }
}

#[test]
fn every_other_mode_has_a_labelled_way_out_in_its_own_bar() {
    let modes: [(Open, &str, &str, &str); 7] = [
        (|| page(&format!("#/present/{}~A~B", link())), "present", "present-leave", "Exit"),
        (|| page(&format!("#/ask/{}~A~B", link())), "present", "present-leave", "Exit"),
        (|| page("#/open/lessons"), "present", "present-close", "Done"),
        (with_slide_draft, "present", "draft-cancel", "Cancel"),
        (comparing, "compare-bar", "keep-a", "End, keep A"),
        (locked, "locked", "unlock", "Open an unlocked copy"),
        (following, "column", "follow-done", "Done"),
    ];
    for (open, part, control, words) in modes {
        assert_eq!(label(&picture(open(), part).1, control), Some(words));
    }
}
