//! The controls for a run's settings, and the theme with its colours.

use netsplit_sim::frame::Status;
use netsplit_sim::setup::Position;

use super::*;
use crate::design::setup::settings::{self, Settings};
use crate::state::page::effect::Theme;
use crate::state::page::outbox::Tone;

#[test]
#[ignore = "slow"]
fn every_control_of_the_lab_can_be_entered_at_the_start_and_later() {
    for later in [false, true] {
        // CI takes every fourth example, and other ones for a later start.
        let (first, step) =
            if netsplit_test_seeds::runs_all_seeds() { (0, 1) } else { (2 * usize::from(later), 4) };
        for example in (first..crate::state::examples::ALL.len()).step_by(step) {
            let mut lab = lab();
            lab.open_example(example);
            if later {
                play(&mut lab, 1_000);
            }
            let of =
                [Settings::Protocol, Settings::Client(ClientId(0)), Settings::Network, Settings::Cluster];
            for control in
                of.into_iter().flat_map(|of| settings::controls(lab.run(Side::A), of)).collect::<Vec<_>>()
            {
                let name = &control.name;
                if lab.design.setup.control(Side::A, lab.run(Side::A), name).is_none() {
                    continue; // An earlier entry replaced the jitter or pace that this control belongs to.
                }
                lab.enter(name, &another(&control), true);
                frames(&mut lab, 100);
                let bad = lab.workspace.out.notices().iter().find(|notice| notice.tone == Tone::Bad);
                assert!(bad.is_none(), "{name}: {bad:?}");
            }
        }
    }
}

#[test]
fn the_timeout_of_the_clients_is_not_that_of_the_protocol() {
    for chosen in [None, Some(ClientId(0))] {
        let mut lab = lab();
        lab.apply(|lab| {
            lab.choose_entry(Side::A, crate::design::setup::headline::Phrase::Replication, "raft");
        });
        lab.design.setup.choose_client(Side::A, chosen);
        let protocol = lab.run(Side::A).session.scenario().protocol.clone();
        let controls = settings::controls(lab.run(Side::A), Settings::Client(ClientId(0)));
        let timeout = controls.iter().find(|control| control.name.ends_with("timeout_ms")).unwrap();
        lab.enter(&timeout.name, &Entry::Number(777.0), true);
        let scenario = lab.run(Side::A).session.scenario();
        assert_eq!((scenario.clients[0].timeout.as_ms(), &scenario.protocol), (777.0, &protocol));
    }
}

#[test]
fn a_change_belongs_to_the_scenario_at_the_start_and_to_the_script_later() {
    let mut lab = lab();
    lab.enter("loss", &Entry::Number(5.0), true);
    assert!((lab.run(Side::A).session.scenario().network.loss - 0.05).abs() < 1e-9);
    assert!(script(&lab).is_empty());
    lab.toggle_play();
    frames(&mut lab, 500);
    lab.enter("loss", &Entry::Number(20.0), true);
    assert!(matches!(script(&lab)[..], [StepAction::SetNetwork { .. }]));
    assert!((lab.run(Side::A).session.scenario().network.loss - 0.05).abs() < 1e-9);
    assert_eq!(
        lab.design.setup.control(Side::A, lab.run(Side::A), "loss").map(|control| control.value()),
        Some(Entry::Number(20.0))
    );
}

#[test]
fn a_slider_that_is_dragged_is_one_undo() {
    let mut lab = lab();
    lab.toggle_play();
    frames(&mut lab, 500);
    for ms in 1..=30 {
        lab.enter("base_ms", &Entry::Number(f64::from(ms)), ms == 30);
        frames(&mut lab, 40);
    }
    let steps = script(&lab).len();
    assert!((3..=8).contains(&steps), "{steps}");
    lab.undo();
    assert!(script(&lab).is_empty());
}

#[test]
fn removing_nodes_removes_the_steps_that_name_them() {
    let mut lab = lab();
    lab.enter("nodes", &Entry::Number(5.0), true);
    lab.enter("clients", &Entry::Number(4.0), true);
    assert_eq!((lab.run(Side::A).frame.nodes.len(), lab.run(Side::A).frame.clients.len()), (5, 4));
    lab.act_by_menu(Action::Crash(NodeId(4)));
    lab.act_by_menu(Action::Cut(n(1), n(5)));
    lab.act_by_menu(Action::Move(n(2), Position { x_km: 1, y_km: 1 }));
    lab.enter("nodes", &Entry::Number(2.0), true);
    assert_eq!(lab.run(Side::A).frame.nodes.len(), 2);
    assert!(matches!(script(&lab)[..], [StepAction::Do(Action::Move(..))]), "{:?}", script(&lab));
    assert!(lab.workspace.out.offers_undo());
    assert_eq!(lab.workspace.out.notices().len(), 1, "{:?}", &lab.workspace.out.notices());
    lab.undo();
    assert_eq!(lab.run(Side::A).frame.nodes.len(), 5);
}

#[test]
fn another_protocol_replays_the_same_faults() {
    let mut lab = lab();
    lab.toggle_play();
    frames(&mut lab, 1_000);
    lab.act_by_menu(Action::Crash(NodeId(1)));
    frames(&mut lab, 1_000);
    lab.toggle_play();
    lab.switch_protocol("quorum");
    frames(&mut lab, 500);
    assert_eq!(lab.run(Side::A).session.about().id, "quorum");
    assert_eq!(lab.picture(Side::A).nodes[1].status, Status::Down);
}

#[test]
fn the_theme_is_applied_and_remembered() {
    let mut lab = lab();
    let effects =
        lab.dispatch(To::A, &|lab, _| lab.workspace.page.choose_theme(Theme::Dark, &mut lab.workspace.out));
    assert_eq!(effects, [Effect::Apply(Theme::Dark), Effect::Store("netsplit.theme", "dark".to_owned())]);
}

/// A colour of the style sheet, light and dark, as red, green and blue.
fn colours(sheet: &str, token: &str) -> [[f64; 3]; 2] {
    let line =
        sheet.lines().find_map(|line| line.trim().strip_prefix(&format!("--{token}: var(--if-light, ")));
    let line = line.unwrap_or_else(|| panic!("no token {token}"));
    let pair: Vec<&str> = line.split(") var(--if-dark, ").collect();
    [0, 1].map(|theme: usize| {
        let hex = pair[theme].trim_start_matches('#');
        [0, 2, 4].map(|at| {
            let byte = u8::from_str_radix(&hex[at..at + 2], 16).expect("two hexadecimal digits");
            f64::from(byte) / 255.0
        })
    })
}

/// Contrast as WCAG 2 defines it.
fn contrast(a: [f64; 3], b: [f64; 3]) -> f64 {
    let luminance = |colour: [f64; 3]| {
        let [red, green, blue] = colour
            .map(|part| if part <= 0.040_45 { part / 12.92 } else { libm::pow((part + 0.055) / 1.055, 2.4) });
        0.2126 * red + 0.7152 * green + 0.0722 * blue
    };
    let (a, b) = (luminance(a), luminance(b));
    (a.max(b) + 0.05) / (a.min(b) + 0.05)
}

#[test]
fn every_text_and_outline_has_enough_contrast() {
    let sheet = include_str!("../../../../static/styles/lab/tokens.css");
    for paper in ["paper", "paper-2"] {
        let paper = colours(sheet, paper);
        for theme in [0, 1] {
            for text in ["ink", "ink-2", "ink-3", "accent", "good", "bad", "quoted"] {
                let measured = contrast(colours(sheet, text)[theme], paper[theme]);
                assert!(measured >= 4.5, "{text}: {measured:.2}");
            }
        }
    }
    let button = [0, 1]
        .map(|theme: usize| contrast(colours(sheet, "on-accent")[theme], colours(sheet, "accent")[theme]));
    assert!(button.iter().all(|measured| *measured >= 4.5), "{button:?}");
    for hue in 0..crate::state::run::values::colours::HUES {
        colours(sheet, &format!("version-{hue}"));
    }
}
