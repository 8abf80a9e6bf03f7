//! Grading on the page, without a browser.

use netsplit_experiments::assignment::token::Token;
use netsplit_lab::assignments::ANSWERS;
use netsplit_lab::page::effect::Effect;

use super::*;
use crate::shell::tests::{fresh, page, picture};

#[test]
fn whatever_gets_no_mark_is_listed_and_stays_through_a_reload() {
    let mut lab = fresh();
    lab.set_task();
    let token = Token::new("Mina", &lab.task().expect("it is set").start);
    let export = format!("name,answer\nMina,{token}\nJun,I ran out of time\nEze,{token}\n");
    let effects = lab.does(To::Page, &|lab| {
        lab.open_file("essay.txt", Ok("Dear lecturer".to_owned()));
        lab.open_file("scan.pdf", Err("scan.pdf is too large".to_owned()));
        lab.open_file("class.csv", Ok(export.clone()));
    });
    let ungraded = lab.work().homework.ungraded.clone();
    let begins =
        ["essay.txt: No answers", "scan.pdf is", "class.csv: line 3 has no token", "class.csv: Mina’s token"];
    assert!(
        ungraded.len() == 4 && ungraded.iter().zip(begins).all(|(why, begin)| why.starts_with(begin)),
        "{ungraded:?}"
    );
    assert_eq!(lab.work().homework.pile(Pile::Answers).of, 1);

    thread_local!(static STORED: std::cell::RefCell<Option<String>> = const { std::cell::RefCell::new(None) });
    STORED.set(effects.into_iter().rev().find_map(|effect| match effect {
        Effect::Store(ANSWERS, text) => Some(text),
        _ => None,
    }));
    let address = lab.task_address();
    let mut lab = page(&address[address.find('#').expect("a route")..]);
    lab.take_stored(|key| STORED.with_borrow(Clone::clone).filter(|_| key == ANSWERS));
    assert_eq!((&lab.work().homework.ungraded, lab.work().homework.pile(Pile::Answers).of), (&ungraded, 1));
    let (mut lab, html) = picture(lab, "task");
    assert!(html.contains("Jun,I ran out of time"), "{html}");
    lab.clear_answers();
    assert!(!picture(lab, "task").1.contains("Not graded"));
}
