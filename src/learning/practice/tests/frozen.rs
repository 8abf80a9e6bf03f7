//! Quiz links that must give the same questions forever. Their wording may change, but not their facts or answers.

use crate::address::Address;
use crate::figure::Figure;
use crate::question::{Question, joined};

use super::solutions::numbers;

/// Each link, followed by a line for each of its questions. Only add to it.
const QUIZZES: &str = include_str!("quizzes.txt");

/// The numbers in a question's text, its figure and its answer, on one line.
pub(super) fn facts(question: &Question) -> String {
    let figure = match &question.figure {
        Figure::Table(table) => {
            let rows = table.rows.iter().map(|row| {
                let cells = joined(row.cells.iter().map(|cell| &cell.text), " ");
                format!(
                    "{}{} {cells} {:?}",
                    if row.is_absent { "-" } else { "" },
                    row.name,
                    numbers(&row.note)
                )
            });
            joined(rows, "; ").replace(" []", "")
        }
        Figure::Map(map) if map.height.is_some() => {
            // The description says which links are cut, and what each node chooses.
            let is_fact = |word: &&str| ["availability", "consistency", "cut", "works"].contains(word);
            let words = joined(map.description.split([' ', '.']).filter(is_fact), " ");
            let times = joined(map.events.iter().map(|event| &event.time), " ");
            format!("{:?} {words}{times} ({})", numbers(&map.description), question.answer())
        }
        Figure::Map(map) => {
            joined(map.marks.iter().filter(|mark| mark.text.len() < 9).map(|mark| &mark.text), " ")
        }
        Figure::Diagram(diagram) => {
            let recording = &diagram.recording;
            let bars = recording.operations.iter().map(|bar| {
                let result = bar.result.as_ref().expect("it has returned");
                let (from, to, value) =
                    (bar.invoked.as_ms(), result.at.as_ms(), result.value.map_or(0, |value| value.0));
                format!("c{} {} {value} {from}-{to}", bar.client.0 + 1, bar.text)
            });
            let arrows = diagram.view.arrows(recording).filter(|one| one.from.node().is_some());
            let arrows = arrows
                .map(|one| format!("{}>{} {}-{}", one.from, one.to, one.sent.as_ms(), one.end().as_ms()));
            let locals =
                recording.local_events.iter().map(|(node, at)| format!("n{} {}", node.0 + 1, at.as_ms()));
            joined(bars.chain(arrows).chain(locals), "; ")
        }
    };
    let choices = joined(question.choices().iter().map(|choice| u8::from(choice.is_right)), "");
    let fields = joined(question.fields().iter().map(|field| field.answer()), " ");
    format!("{:?} {figure} => {choices}{fields}", numbers(&question.given))
}

#[test]
fn shared_quizzes_keep_their_questions() {
    let links: Vec<_> = QUIZZES.lines().filter(|line| line.starts_with('#')).collect();
    assert!(links.len() >= 5);
    let mut lines = Vec::new();
    for link in links {
        let Some(Ok(Address::Quiz(quiz))) = Address::read(link) else { panic!("{link} no longer opens") };
        lines.push(quiz.fragment());
        lines.extend(
            quiz.questions().iter().map(|asked| format!("{} {}", asked.kind.id, facts(&asked.question))),
        );
    }
    assert!(QUIZZES.lines().eq(&lines), "the quizzes have changed, and are now:\n{}", lines.join("\n"));
}
