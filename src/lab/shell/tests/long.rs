//! The views of a run that is too long for its record.

use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_sim::ids::OpId;

use super::*;
use crate::charts::choice::Chart;
use crate::page::panels::Panel;
use crate::run::selection::Selected;
use crate::views::operations::card::explained;
use crate::views::spacetime::narration;

const CHATTY: &str = r#"
    protocol = { name = "raft", heartbeat_ms = 1 }
    nodes = [{ name = "n1" }, { name = "n2", x_km = 900 }, { name = "n3", y_km = 900 }]
    clients = [{ name = "c1", pace = { kind = "open", per_second = 3 } }]
"#;

#[test]
fn views_say_what_was_cleared_and_show_it_again_in_the_past() {
    let session = Session::new(text::parse(CHATTY).expect("a scenario")).expect("valid");
    let mut lab = page(&format!("#/lab/{}", session.link().expect("short")));
    play_on(&mut lab, 2_000);
    let (early, arrows) = (lab.run.session.hash(), lab.diagram().arrows);
    let card = |lab: &Lab| explained(&lab.run, &lab.run.session.cluster().history().operations[0]).0;
    let told = card(&lab);

    play_on(&mut lab, 220_000);
    assert!(lab.run.cleared(Time::ZERO).is_some() && !lab.run.session.is_full());
    assert_eq!(card(&lab), told);
    lab.toggle_routine();
    assert!(!lab.diagram().arrows.is_empty());
    lab.toggle_routine();
    lab.run.views.charts.chart = Chart::Traffic;
    assert!(lab.chart().notes.iter().any(|note| note.contains("cleared")));
    lab.show_view(Some(Panel::EVENTS));
    lab.tick(20.0, &mut || true);
    assert_eq!(lab.run.views.happened.matches.len(), lab.run.session.cluster().trace().kept().len());
    lab.select(Some(Selected::Operation(OpId(0))));
    let picture = lab.diagram();
    assert!(picture.arrows.is_empty() && narration::note(&lab.run, &picture).contains("cleared"));

    lab.select(None);
    lab.scrub(Time(2_000_000_000));
    settle(&mut lab);
    lab.run.views.spacetime.window = Default::default();
    assert_eq!((lab.run.session.hash(), lab.diagram().arrows), (early, arrows));
    assert_eq!(lab.run.cleared(Time::ZERO), None);
}
