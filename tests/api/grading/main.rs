//! Grades two students' tokens.

use netsplit_gradebook::assignment::Assignment;
use netsplit_gradebook::assignment::marks::{self, Mark, Marker};
use netsplit_gradebook::assignment::token::Token;

#[test]
fn an_outsider_grades_tokens() {
    let assignment = Assignment::read(include_str!("task.txt").trim()).unwrap();
    let mut marker = Marker::new(assignment).unwrap();
    let tokens = Token::all_in(include_str!("answers.txt")).unwrap();
    let marks: Vec<Mark> = tokens.iter().map(|token| marker.mark(token)).collect();
    let results: Vec<_> =
        marks.iter().map(|mark| (mark.name.as_str(), mark.is_solved(), mark.reached())).collect();
    assert_eq!(results, [("Ana Kovač", true, 3), ("Bo", false, 1)]);
    assert_eq!(marks[0].grade(10.0), 10.0);
    assert!(marks::csv(&marks).contains("\"Bo\",0,1,"));
}
