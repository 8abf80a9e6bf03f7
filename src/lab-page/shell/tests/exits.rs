//! Every mode of the lab has a way out that is labelled in words.

use netsplit_lab::compare;
use netsplit_lab::follow::Choice;
use netsplit_lab::workspace::locks::Lock;

use super::driver::Driver;
use super::{chapter, fresh, lab_at, open_text, page, picture};
use crate::widgets::prelude::*;

fn after(mut lab: Lab, action: impl FnOnce(&mut Lab)) -> Lab {
    lab.apply(action);
    lab
}

fn link() -> String {
    fresh().run(Side::A).session.link().expect("it is short")
}

/// The text of a control. A mere icon has none.
fn label<'a>(html: &'a str, control: &str) -> Option<&'a str> {
    let (_, rest) = html.split_once(&format!(r#"data-control="{control}""#))?;
    rest.split_once('>')?.1.split('<').next()
}

#[test]
fn the_header_leaves_every_mode_that_takes_over_the_page() {
    let as_student = |tool| page(&page(tool).assignments.route(None).print());
    let viewpoint =
        after(chapter("#/chapter/1/leader"), |lab| lab.run_mut(Side::A).viewpoint = Some(NodeId(0)));
    let modes = [
        (as_student("#/open/assignment"), "task-leave", "Leave assignment"),
        (page("#/open/assignment"), "task-leave", "Leave assignment"),
        (as_student("#/open/puzzle"), "task-leave", "Leave puzzle"),
        (page("#/open/puzzle"), "task-leave", "Leave puzzle"),
        (page("#/open/grading"), "task-leave", "Leave grading"),
        (chapter("#/chapter/1/leader"), "scene-leave", "Leave scene"),
        (viewpoint, "scene-leave", "Leave scene"),
        (page("#/history"), "page-leave", "Back to the lab"),
        (page("#/evidence"), "page-leave", "Back to the lab"),
    ];
    for (lab, control, words) in modes {
        let (lab, header) = picture(lab, "top");
        assert_eq!(label(&header, control), Some(words));
        let (lab, header) = picture(after(lab, Lab::leave), "top");
        assert!(lab.page().has_tools() && lab.workspace.shows_results(Side::A), "{words}");
        assert!(lab.page().panel.is_none() && !lab.page().panel_height.is_full(), "{words}");
        assert!(header.contains("Examples") && label(&header, control).is_none(), "{words}");
    }
}

#[test]
fn every_other_mode_has_a_labelled_way_out_in_its_own_bar() {
    let mut locked = fresh().run(Side::A).session.scenario().clone();
    locked.locked = Lock::ALL.into();
    let draft = |lab: &mut Lab| lab.present.begin_draft(&mut lab.workspace, &mut lab.guided, None);
    let followed = after(lab_at(3_000), |lab| lab.follow_request(Choice::Latest(ClientId(0))));
    let modes = [
        (page(&format!("#/present/{}~A~B", link())), "present", "present-leave", "Exit"),
        (page(&format!("#/ask/{}~A~B", link())), "present", "present-leave", "Exit"),
        (page("#/open/lessons"), "present", "present-close", "Done"),
        (after(page("#/open/lessons"), draft), "present", "draft-cancel", "Cancel"),
        (after(fresh(), |lab| compare::start(&mut lab.workspace)), "compare-bar", "keep-a", "End, keep A"),
        (
            open_text(&netsplit_scenario::format::text::write(&locked)),
            "locked",
            "unlock",
            "Open an unlocked copy",
        ),
        (followed, "follow", "follow-done", "Done"),
    ];
    for (lab, part, control, words) in modes {
        assert_eq!(label(&picture(lab, part).1, control), Some(words));
    }
}
