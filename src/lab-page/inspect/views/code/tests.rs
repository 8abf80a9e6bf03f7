//! Tests the rendering of the code view.

use super::*;
use crate::inspect::views::texts;
use crate::shell::tests::{lab_at, picture};

#[test]
fn an_event_has_its_code_or_says_why_not() {
    let mut lab = lab_at(300);
    let trace = lab.run(Side::A).session.cluster().trace().kept().to_vec();
    let (mut with, mut without) = (0, 0);
    for (index, event) in trace.iter().enumerate().step_by(13) {
        lab.run_mut(Side::A).select(Some(Selected::Event(EventId(index as u32))));
        let html;
        (lab, html) = picture(lab, "code");
        assert!(html.contains(&format!("data-event=\"{index}\"")), "{html}");
        if lab.inspect.views[Side::A].code.function().is_some() {
            with += 1;
            assert!(html.contains("data-function=") && html.contains(texts::HANDLING), "{html}");
        } else {
            without += 1;
            assert!(html.contains(netsplit_lab::inspect::views::code::event::why_none(event.kind)), "{html}");
            assert_eq!(html.contains(texts::CAUSED_BY_BEGINNING), event.cause != EventId::NONE, "{event:?}");
        }
    }
    assert!(with > 3 && without > 3, "{with} {without}");
}
