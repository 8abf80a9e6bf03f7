//! The views of a run that is too long for its trace.

use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_sim::ids::OpId;

use super::*;
use crate::inspect::charts::choice::ChartKind;
use crate::inspect::views::operations::card::explained;
use crate::shell::tests::driver::Driver;
use crate::state::page::panels::Panel;
use crate::state::run::selection::Selected;

const CHATTY: &str = r#"
    protocol = { name = "raft", heartbeat_ms = 1 }
    nodes = [{ name = "n1" }, { name = "n2", x_km = 900 }, { name = "n3", y_km = 900 }]
    clients = [{ name = "c1", pace = { kind = "open", per_second = 3 } }]
"#;

#[test]
#[ignore = "slow"]
fn views_say_what_was_cleared_and_show_it_again_in_the_past() {
    let session = Session::new(text::parse(CHATTY).expect("a scenario")).expect("valid");
    let mut lab = page(&format!("#/lab/{}", session.link().expect("short")));
    play_on(&mut lab, 2_000);
    let arrows = |lab: &mut Lab| {
        lab.inspect.update_diagram(&lab.workspace, Side::A);
        let (recording, view) = lab.inspect.views[Side::A].spacetime.shown().expect("recorded");
        view.arrows(recording).map(|message| message.id).collect::<Vec<_>>()
    };
    lab.inspect.views[Side::A].spacetime.filter.shows_heartbeats = true;
    let early = (lab.run(Side::A).session.hash(), arrows(&mut lab));
    let card = |lab: &Lab| {
        explained(lab.run(Side::A), &lab.run(Side::A).session.cluster().history().operations[0]).0
    };
    let told = card(&lab);

    play_on(&mut lab, 220_000);
    assert!(lab.run(Side::A).thinning_notice(Time::ZERO).is_some() && !lab.run(Side::A).session.is_full());
    assert_eq!(card(&lab), told);
    assert!(!arrows(&mut lab).is_empty());
    lab.inspect.views[Side::A].charts.choose_chart(ChartKind::Traffic);
    assert!(
        lab.inspect.views[Side::A]
            .charts
            .draw(&mut lab.workspace.runs[Side::A], lab.inspect.percentiles.quantity(), &[])
            .notes
            .iter()
            .any(|note| note.contains("cleared"))
    );
    lab.workspace.page.open_panel(Panel::EVENTS, &mut lab.workspace.out);
    lab.tick(20.0, &mut || true);
    assert_eq!(
        lab.inspect.views[Side::A].events.matches().len(),
        lab.run(Side::A).session.cluster().trace().kept().len()
    );
    lab.run_mut(Side::A).select(Some(Selected::Operation(OpId(0))));
    assert!(!arrows(&mut lab).is_empty(), "the diagram replays the part that was cleared");

    lab.run_mut(Side::A).select(None);
    lab.scrub(Time(2_000_000_000));
    settle(&mut lab);
    lab.inspect.views[Side::A].spacetime = Default::default();
    lab.inspect.views[Side::A].spacetime.filter.shows_heartbeats = true;
    assert_eq!((lab.run(Side::A).session.hash(), arrows(&mut lab)), early);
    assert_eq!(lab.run(Side::A).thinning_notice(Time::ZERO), None);
}
