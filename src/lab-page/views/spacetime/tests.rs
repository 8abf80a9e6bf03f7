//! Tests pointer and keyboard input on the space-time diagram.

use netsplit_lab::geometry::Point;
use netsplit_lab::views::spacetime::picture::Shape;

use super::*;

#[test]
fn a_click_selects_the_event_and_shows_its_causal_relations() {
    let mut lab = crate::shell::tests::lab_at(400);
    let dots = lab.views[Side::A].spacetime.picture(&lab.workspace.runs[Side::A]).dots;
    let dot = dots.iter().find(|dot| dot.shape == Shape::Return).expect("one");
    lab.views[Side::A].spacetime.click(
        &mut lab.workspace.runs[Side::A],
        Point::new(dot.at.x + 2.0, dot.at.y - 2.0),
        false,
        &mut lab.workspace.out,
    );
    assert_eq!(lab.run(Side::A).selected, Some(Selected::Event(dot.event)));
    let one = &lab.views[Side::A].spacetime.causality()[0];
    let (before, sum) = (one.before, one.before + one.after + one.concurrent);
    assert!(before > 0 && sum < lab.run(Side::A).session.cluster().trace().len());
    let roles: Vec<Role> = lab.views[Side::A]
        .spacetime
        .picture(&lab.workspace.runs[Side::A])
        .dots
        .iter()
        .map(|dot| dot.role)
        .collect();
    assert!(roles.contains(&Role::Past) && roles.contains(&Role::Selected), "{roles:?}");
    let (_, html) = crate::shell::tests::picture(lab, "spacetime");
    assert!(html.contains(&format!("{before} events happened before this event")), "{html}");
    assert!(html.contains(&format!("data-before=\"{before}\"")), "{html}");
    assert!(html.contains(&format!("<li data-event=\"{}\" aria-current=\"true\">", dot.event.0)), "{html}");
}
