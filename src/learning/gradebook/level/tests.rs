//! Plays every level, and checks the errors in a level's file.

use super::*;
use crate::assignment::guessing::GUESSES;
use crate::assignment::link_of;
use crate::assignment::marks::Marker;
use crate::assignment::token::Token;

/// `LEVEL=shop` selects one level.
fn levels() -> Vec<(usize, Level)> {
    let all = read_all(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../static/challenges"));
    let all = all.unwrap_or_else(|problems| panic!("{}", problems[0]));
    let is_chosen = |(_, level): &(usize, Level)| std::env::var("LEVEL").ok().is_none_or(|id| id == level.id);
    let chosen: Vec<_> = (1..).zip(all).filter(is_chosen).collect();
    assert!(!chosen.is_empty());
    chosen
}

#[test]
#[ignore = "slow"]
fn on_three_seeds_only_the_solution_wins_as_homework() {
    let mut wrong = Vec::new();
    for (_, level) in levels() {
        for seed in level.start.seed..level.start.seed + 3 {
            let start = link_of(Scenario { seed, ..level.start.clone() });
            let homework = Assignment::read(&Assignment { start, ..level.assignment.clone() }.code());
            let mut marker = Marker::new(homework.expect("whole")).expect("it opens");
            for (name, design) in
                [("start", &level.start), ("mistake", &level.mistake), ("solution", &level.solution)]
            {
                let mark = marker.mark(&Token::new("", &link_of(design.clone())));
                let results =
                    mark.judged.as_ref().unwrap_or_else(|why| panic!("{}, {name}: {why}", level.id));
                let values: Vec<&str> = results.iter().map(|goal| goal.measured.as_str()).collect();
                let line = format!("{}, {name}, seed {seed}: {}", level.id, values.join("; "));
                println!("{line}");
                wrong.extend((mark.is_solved() != (name == "solution")).then_some(line));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
#[ignore = "takes minutes: `make levels` runs it"]
fn from_level_four_on_at_most_one_guess_in_five_wins() {
    let mut too_easy = Vec::new();
    for (number, level) in levels() {
        let mut marker = Marker::new(level.assignment).expect("it opens");
        let marks: Vec<_> = (0..GUESSES).filter_map(|guess| marker.mark_guess(guess)).collect();
        let graded = marks.iter().filter(|mark| mark.judged.is_ok()).count();
        let winners: Vec<_> = marks.iter().filter(|mark| mark.is_solved()).collect();
        println!("{}: {} of {graded} guesses win", level.id, winners.len());
        if std::env::var("LEVEL").is_ok() {
            winners.iter().for_each(|mark| println!("  {} #/lab/{}", mark.how(), mark.link));
        }
        too_easy.extend((number >= 4 && 5 * winners.len() > graded).then_some(level.id));
    }
    assert!(too_easy.is_empty(), "{too_easy:?}");
}

#[test]
fn a_mistake_in_a_file_is_reported_with_its_line() {
    let manual = include_str!("../../../../docs/author/other-content.md");
    let source = manual
        .split("```")
        .find_map(|block| block.strip_prefix("toml file=static/challenges/14-shop.toml\n"))
        .expect("an example");
    let problem = |source: &str| match read("01-shop.toml", source) {
        Ok(level) => level.check().err().map(|error| error.problem),
        Err(problems) => problems.into_iter().next(),
    };
    assert_eq!(problem(source), None);
    for (old, new, at, says) in [
        ("\"placement\"", "\"plaecment\"", "may_change", "expected node-count, placement"),
        ("write-p99", "speed", "speed", "expected no-lost"),
        ("limit = 20", "limit = -1", "limit", "a number from 0"),
        ("limit = 20", "limit = 20, when = \"outage\"", "limit", "start.script is missing"),
        ("hints =", "goals_needed = 2\nhints =", "goals_needed", "from 1 to 1"),
        ("hints =", "fixed_nodes = [\"n7\"]\nhints =", "fixed_nodes", "expected n1"),
        ("hints =", "hnits = 1\nhints =", "hnits", "did you mean"),
        ("https://", "javascript:", "javascript", "https://"),
        ("acks = 0", "acks = 7", "acks", "a whole number"),
        ("\"n1\", site = \"London\"", "\"n1\", site = \"Rome\"", "Rome", "Rome"),
        ("limit = 20", "limit = 900", "[start]", "to lose"),
        ("limit = 20", "limit = 0", "[solution]", "misses goal 1"),
        ("\"placement\", ", "", "[solution]", "allow changing"),
    ] {
        let source = source.replace(old, new);
        let problem = problem(&source).unwrap_or_else(|| panic!("{new} was accepted"));
        let line = (1..).zip(source.lines()).find(|(_, line)| line.contains(at)).map(|(number, _)| number);
        assert!(problem.line == line && problem.message.contains(says), "{new}: {problem}");
    }
    assert!(read("Shop.toml", source).is_err());
}
