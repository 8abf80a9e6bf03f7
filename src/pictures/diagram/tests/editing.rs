//! Tests that a gesture changes the run as the picture promises.

use super::*;
use crate::edit::{Choice, Editor, Grip, Handle};

impl Shown {
    fn editor(&self) -> Editor<'_> {
        Editor::new(&self.session, &self.recording, &self.view)
    }

    fn arrivals(&self) -> Vec<Grip> {
        self.view.arrows(&self.recording).filter_map(|message| self.editor().arrival(message)).collect()
    }

    fn moved(&self, grip: &Grip, to: Time) -> Self {
        Self::between(grip.moved(self.session.scenario(), to), self.recording.scope.from, self.view.to)
    }
}

#[test]
fn an_arrowhead_lands_where_it_is_dragged_and_a_second_drag_replaces_the_first() {
    for protocol in PROTOCOLS {
        let shown = Shown::new(scenario(protocol, &[WRITE, READ]));
        assert!(shown.arrivals().len() >= 4, "{protocol}");
        for grip in shown.arrivals().into_iter().filter(|grip| grip.at < ms(1350)) {
            let same = |shown: &Shown| {
                shown.arrivals().into_iter().find(|own| own.handle == grip.handle).expect("it is still sent")
            };
            let once = shown.moved(&grip, grip.at + Span::from_ms(3));
            assert_eq!(same(&once).at, grip.at + Span::from_ms(3), "{protocol}: {}", grip.name);
            let twice = once.moved(&same(&once), grip.at + Span::from_ms(1));
            assert_eq!(
                (same(&twice).at, twice.session.scenario().script.len()),
                (grip.at + Span::from_ms(1), 3)
            );
            assert_eq!(same(&twice).moved(twice.session.scenario(), Time::ZERO), *shown.session.scenario());
        }
    }
}

#[test]
fn a_message_can_be_dropped_duplicated_and_restored() {
    let shown = Shown::new(scenario("single", &[WRITE]));
    let menu = |shown: &Shown| shown.editor().menu(&shown.recording.messages[0]).expect("it can be edited");
    let chosen = |shown: &Shown, choice| Shown::new(menu(shown).chosen(shown.session.scenario(), choice));
    assert_eq!(chosen(&shown, Choice::Duplicate).recording.messages[0].deliveries.len(), 2);
    let dropped = chosen(&shown, Choice::Drop);
    assert!(dropped.recording.messages.len() == 1 && dropped.recording.messages[0].lost.is_some());
    assert_eq!(menu(&dropped).choices, [Choice::Restore]);
    assert_eq!(chosen(&dropped, Choice::Restore).session.hash(), shown.session.hash());
}

#[test]
fn an_operation_moves_past_other_steps_but_a_crash_stays_before_its_restart() {
    let faults = [
        r#"{ at_ms = 1100, action = "crash", node = "London" }"#,
        r#"{ at_ms = 1150, action = "restart", node = "London" }"#,
    ];
    let shown = Shown::new(scenario("single", &[WRITE, faults[0], faults[1]]));
    let [write, crash, _] = &shown.editor().steps()[..] else { panic!("expected three handles") };
    assert_eq!(shown.moved(write, ms(1300)).recording.operations[0].invoked, ms(1300));
    assert!(shown.moved(crash, ms(1300)).session.scenario().script[1].at < ms(1150));
}

#[test]
fn a_timer_fires_where_its_tip_is_dragged() {
    let shown = Shown::between(scenario("raft", &[]), ms(100), ms(500));
    let grip = |shown: &Shown| {
        let timer = shown.recording.timers.iter().find(|timer| timer.name == "Election" && timer.node.0 == 2);
        shown.editor().timer(timer.expect("it is set")).expect("it can be edited")
    };
    assert!(matches!(grip(&shown).handle, Handle::Timer { nth: 1, .. }));
    let once = shown.moved(&grip(&shown), ms(160));
    let twice = once.moved(&grip(&once), ms(152));
    assert_eq!((grip(&twice).at, twice.session.scenario().script.len()), (ms(152), 1));
    assert_eq!(follow::elections(&twice.session)[0].won.map(|(_, node)| node.0), Some(2));
}
