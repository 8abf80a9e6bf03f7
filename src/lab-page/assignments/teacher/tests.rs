//! Grading on the page, without a browser.

use netsplit_experiments::assignment::token::Token;
use netsplit_lab::assignments::ANSWERS;
use netsplit_lab::page::effect::Effect;

use super::*;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{fresh, page, picture};

#[test]
fn ungraded_submissions_are_listed_and_survive_a_reload() {
    let mut lab = fresh();
    lab.apply(|lab| lab.edit_assignment());
    let token = Token::new("Mina", &lab.assignment().expect("it is set").start);
    let export = format!("name,answer\nMina,{token}\nJun,I ran out of time\nEze,{token}\n");
    let effects = lab.dispatch(To::A, &|lab, _| {
        lab.open_file("essay.txt", Ok("Dear lecturer".to_owned()));
        lab.open_file("scan.pdf", Err("scan.pdf is too large".to_owned()));
        lab.open_file("class.csv", Ok(export.clone()));
    });
    let ungraded = lab.assignments.ungraded().to_vec();
    let begins = [
        "essay.txt: No submissions",
        "scan.pdf is",
        "class.csv: line 3 has no token",
        "class.csv: Mina’s token",
    ];
    assert!(
        ungraded.len() == 4 && ungraded.iter().zip(begins).all(|(why, begin)| why.starts_with(begin)),
        "{ungraded:?}"
    );
    assert_eq!(lab.assignments.batch(Batch::Answers).of, 1);

    thread_local!(static STORED: std::cell::RefCell<Option<String>> = const { std::cell::RefCell::new(None) });
    STORED.set(effects.into_iter().rev().find_map(|effect| match effect {
        Effect::Store(ANSWERS, text) => Some(text),
        _ => None,
    }));
    let address = lab.page().address(&lab.assignments.route(None));
    let mut lab = page(&address[address.find('#').expect("a route")..]);
    lab.apply(|lab| lab.load_storage(|key| STORED.with_borrow(Clone::clone).filter(|_| key == ANSWERS)));
    assert_eq!((lab.assignments.ungraded(), lab.assignments.batch(Batch::Answers).of), (&ungraded[..], 1));
    let (mut lab, html) = picture(lab, "task");
    assert!(html.contains("Jun,I ran out of time"), "{html}");
    lab.assignments.clear_answers(&mut lab.workspace.out);
    assert!(!picture(lab, "task").1.contains("Not graded"));
}
