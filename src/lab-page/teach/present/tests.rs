//! Tests the rendering of presentations.

use netsplit_lab::Lab;
use netsplit_scenario::{Scenario, Session};

use super::texts;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{keep, page, picture};

fn link(seed: u64) -> String {
    let scenario = Scenario { seed, ..Scenario::default() };
    let mut session = Session::new(scenario).expect("valid");
    session.seek(netsplit_sim::time::Time(300_000_000), u64::MAX);
    format!("https://example.org/#/lab/{}", session.link().expect("short"))
}

#[test]
fn the_panel_and_the_presentation_are_drawn_at_every_step() {
    let mut lab = page("");
    lab.teach.present.toggle_preparing();
    let draw = |lab: &mut Lab, of: &'static str, run: &str, has: &str| {
        let (drawn, html) = picture(std::mem::replace(lab, page("")), of);
        *lab = drawn;
        keep(of, run, &html);
        assert!(html.contains(has), "{of} {run}: {html}");
    };
    draw(&mut lab, "present", "panel", texts::LIST_EMPTY);
    lab.teach.present.add_address(&mut lab.workspace.out, Ok(link(11)));
    lab.teach.present.add_address(&mut lab.workspace.out, Ok(link(12)));
    lab.teach.present.set_title(&mut lab.workspace.out, 0, "First");
    lab.teach.present.set_question(&mut lab.workspace.out, Some(0), "What will happen?");
    draw(&mut lab, "present", "list", "Question 2");
    lab.apply(|lab| lab.teach.present.start_list(&mut lab.workspace, &mut lab.teach.guided));
    draw(&mut lab, "present", "hidden", "1 of 2");
    draw(&mut lab, "hidden", "hidden", "The results are hidden.");
    lab.apply(|lab| lab.teach.present.advance(&mut lab.workspace, &mut lab.teach.guided));
    draw(&mut lab, "present", "asked", "Reveal");
    draw(&mut lab, "hidden", "asked", "What will happen?");
    lab.apply(|lab| lab.teach.present.advance(&mut lab.workspace, &mut lab.teach.guided));
    draw(&mut lab, "present", "revealed", ">Next<");
    assert!(lab.teach.present.shows_question());
    draw(&mut lab, "hidden", "revealed", "What will happen?");
    lab.teach.present.toggle_black(&mut lab.workspace);
    draw(&mut lab, "present", "blank", "present-black");
    for _ in 0..3 {
        lab.apply(|lab| lab.teach.present.advance(&mut lab.workspace, &mut lab.teach.guided));
    }
    draw(&mut lab, "present", "end", "The end");
}
