//! Tests the rendering of a scripted run.

use netsplit_lab::compare::side_by_side;

use super::*;
use crate::shell::panels::PANELS;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{open_text, picture, play};

const MARKUP: &str = "<img src=x>";

fn lab(exercise: &str) -> Lab {
    netsplit_scripting::provide();
    let mut lab = open_text(&format!(
        "nodes = [{{ name = 'n1' }}, {{ name = 'n2' }}]\nclients = [{{ name = 'Ada' }}]\n\
         [protocol]\nname = 'script'\nexercise = '{exercise}'\nsource = \'\'\'\n\
         node.label('{MARKUP}'); node.log('{MARKUP}'); node.disk.set('{MARKUP}', 1);\n\
         node.after(100, () => {{ throw new Error('{MARKUP}'); }});\n\'\'\'"
    ));
    play(&mut lab, 20);
    lab
}

#[test]
#[ignore = "slow"]
fn an_error_has_a_card_and_a_marked_line() {
    let (lab, card) = picture(lab("no-such-exercise"), "script-error");
    assert!(card.contains("The script failed at n1, on line 2") && card.contains("rewind-error"), "{card}");
    assert!(!card.contains("edit-code"), "{card}");
    let (_, code) = picture(lab, "code");
    assert!(code.contains(texts::FAILED_HERE) && code.contains(texts::HOW_TO_EDIT), "{code}");
}

#[test]
#[ignore = "needs Node"]
fn the_solution_of_an_exercise_links_to_its_editor() {
    for id in catalogue::ids().take(1) {
        let (_, card) = picture(lab(id), "script-error");
        assert!(card.contains(&format!("href=\"../exercises/{id}/#code=")), "{card}");
    }
}

#[test]
#[ignore = "slow"]
fn every_panel_shows_a_scripts_texts_as_text_and_guarantees_nothing() {
    let mut lab = lab("");
    lab.apply(|lab| side_by_side::start(&mut lab.workspace));
    lab.apply(|lab| lab.inspect_node(Side::B, Some(NodeId(0))));
    let panels = PANELS.iter().filter(|view| (view.is_there)(&lab)).map(|view| view.panel.0);
    let mut shown = Vec::new();
    for name in ["stage", "status", "script-error"].into_iter().chain(panels).collect::<Vec<_>>() {
        let html;
        (lab, html) = picture(lab, name);
        assert!(!html.contains("<img"), "{name}: {html}");
        for claim in ["up to date", "Stays correct", "Nodes needed", "Based on", "size limit"] {
            assert!(!html.contains(claim), "{name} says “{claim}”");
        }
        shown.extend(html.contains("&lt;img").then_some(name));
    }
    assert!(["stage", "script-error", "inside", "code"].iter().all(|name| shown.contains(name)), "{shown:?}");
}
