//! Tests what the diagram's component renders.

use super::*;

#[test]
fn a_selected_event_shows_its_causal_relations_and_its_edits() {
    let mut lab = crate::shell::tests::lab_at(400);
    lab.inspect.update_diagram(&lab.workspace, Side::A);
    let end = *lab.inspect.views[Side::A].spacetime.ends().last().expect("there are arrows");
    select(&mut lab, Side::A, Some(Selected::Event(end.event)));
    let before = lab.inspect.views[Side::A].spacetime.causality()[0].before;
    let (_, html) = crate::shell::tests::picture(lab, "spacetime");
    assert!(before > 0 && html.contains(&format!("{before} events happened before this event")), "{html}");
    assert!(html.contains(&format!("data-before=\"{before}\"")), "{html}");
    assert!(html.contains("data-control=\"message-drop\""), "{html}");
}
