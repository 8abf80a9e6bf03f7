//! How the trials are shared among workers, and which of them are spared.

use super::*;
use crate::design::setup::headline::Phrase;
use crate::state::views::Kind;
use crate::state::workspace::trials::Trials;

fn with_two_cores() -> Lab {
    let mut lab = first_screen(5_000);
    lab.workspace.trials = Trials::new(2);
    lab
}

#[test]
fn the_tables_designs_come_first_on_a_worker_each_and_no_design_is_tried_twice() {
    let mut lab = with_two_cores();
    lab.choose_in_sentence(Phrase::Replication, "multi-leader");
    let tasks = try_remedies(&mut lab);
    let sizes: Vec<usize> = tasks.iter().map(Vec::len).collect();
    assert!(sizes.len() == 4 && sizes[..2] == [1, 1] && sizes[2].abs_diff(sizes[3]) <= 1, "{sizes:?}");
    let links = tasks.concat();
    assert!(links.iter().enumerate().all(|(place, link)| !links[..place].contains(link)));
    press(&mut lab);
    assert!(lab.table().is_some() && try_remedies(&mut lab).is_empty());
}

#[test]
fn an_open_menu_tries_the_present_design_in_advance() {
    let mut lab = with_two_cores();
    assert!(try_remedies(&mut lab).is_empty());
    lab.apply(|lab| lab.toggle_phrase(Phrase::Replication));
    assert_eq!(try_remedies(&mut lab).concat().len(), 1);
    lab.choose_in_sentence(Phrase::Replication, "raft");
    assert_eq!(try_remedies(&mut lab).concat().len(), 1);
    assert!(lab.table().is_some());
}

#[test]
fn a_table_whose_worker_does_not_load_ends_with_a_notice() {
    let mut lab = with_two_cores();
    lab.choose_in_sentence(Phrase::Replication, "raft");
    settle(&mut lab);
    lab.apply(|lab| lab.on_worker_lost(JobQueue::Trials(1), Vec::new()));
    lab.tick(0.0, &mut || true);
    assert!(lab.workspace.out.notices()[0].text.contains("couldn’t be compared"));
    assert!(!lab.workspace.views.has(Kind::Table) && !lab.is_animating());
    lab.choose_in_sentence(Phrase::Replication, "quorum");
    try_remedies(&mut lab);
    assert!(lab.table().is_some());
}
