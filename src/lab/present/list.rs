//! Reads a prepared list of runs, in the forms that [`netsplit_scenes::slide`] describes.

use netsplit_scenario::link::{self, percent_decoded};
pub use netsplit_scenes::slide::{ANSWERS, Slide, View, WORDS, write};

use crate::route::Route;
use crate::texts;

/// More runs than a class has time for.
pub const RUNS: usize = 50;

pub fn route(slide: &Slide) -> Route {
    match slide.code.split_once('!') {
        Some((a, b)) => Route::Compare(a.to_owned(), b.to_owned()),
        None => Route::Run(slide.code.clone()),
    }
}

/// Reads a list. Runs that can't be opened are left out, with a sentence for each.
pub fn read(text: &str) -> (Vec<Slide>, Vec<String>) {
    let mut list = Vec::new();
    let mut problems = Vec::new();
    for (place, one) in text.split(',').filter(|one| !one.is_empty()).enumerate() {
        if place >= RUNS {
            problems.push(texts::too_many_runs(RUNS));
            break;
        }
        let mut parts = one.split('~');
        let code = parts.next().unwrap_or_default();
        let mut words = || shortened(&percent_decoded(parts.next().unwrap_or_default()));
        match entry(code, words(), words()) {
            Ok(mut slide) => {
                match words().as_str() {
                    "" => {}
                    "2" => {
                        slide.view = View::find(&words()).unwrap_or_default();
                        slide.right = words()
                            .parse()
                            .ok()
                            .filter(|number| (1..=ANSWERS).contains(number))
                            .map(|number: usize| number - 1);
                        slide.answers = [(); ANSWERS].map(|()| words());
                    }
                    _ => problems.push(texts::run_has_problem(place + 1, texts::NEWER_SLIDE)),
                }
                list.push(slide);
            }
            Err(problem) => problems.push(texts::run_has_problem(place + 1, &problem)),
        }
    }
    (list, problems)
}

/// An entry for a pasted link to a run or a comparison. An empty title is replaced by the scenario's.
pub fn entry(address: &str, title: String, question: String) -> Result<Slide, String> {
    let runs: Vec<&str> = match address.split_once("#/compare/") {
        Some((_, pair)) => pair.splitn(2, '/').collect(),
        None => address.splitn(2, '!').collect(),
    };
    let (mut codes, mut own_title) = (Vec::new(), String::new());
    for run in runs.into_iter().rev() {
        let shared = link::decode(run)
            .map_err(|problems| problems.first().map(ToString::to_string).unwrap_or_default())?;
        codes.insert(0, link::encode(&shared).map_err(|problem| problem.to_string())?);
        own_title = shared.scenario.title;
    }
    let title = if title.is_empty() { own_title } else { title };
    Ok(Slide { code: codes.join("!"), title, question, ..Slide::default() })
}

/// The text, cut to the longest title.
pub fn shortened(text: &str) -> String {
    text.chars().filter(|c| !c.is_control()).take(WORDS).collect()
}

#[cfg(test)]
mod tests {
    use netsplit_scenario::{Scenario, Session};

    use super::*;

    fn code(seed: u64) -> String {
        let scenario = Scenario { seed, title: format!("Seed {seed}"), ..Scenario::default() };
        Session::new(scenario).expect("valid").link().expect("short")
    }

    #[test]
    fn a_list_survives_its_form() {
        let list = vec![
            Slide {
                code: code(1),
                title: "A, b ~ c / 100 %".to_owned(),
                question: "Was? \u{1F980} é".to_owned(),
                answers: ["a ~ b", "", "c, d"].map(str::to_owned),
                right: Some(2),
                view: View::Logs,
            },
            Slide { code: code(2), title: "%41".to_owned(), ..Slide::default() },
            Slide { code: format!("{}!{}", code(3), code(4)), title: "Two".to_owned(), ..Slide::default() },
        ];
        let text = write(&list);
        assert!(
            text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.~,%!".contains(&byte)),
            "{text}"
        );
        assert_eq!(read(&text), (list, Vec::new()));
    }

    #[test]
    fn form_1_is_read_whole_and_stays_as_it_is() {
        let old = format!("{}~A%20cut~Who%20waits%3F", code(1));
        let (list, problems) = read(&old);
        assert_eq!(
            (list[0].title.as_str(), list[0].question.as_str(), problems.len()),
            ("A cut", "Who waits?", 0)
        );
        assert_eq!(write(&list), old);
        assert_eq!(read(&format!("{old}~3~more")).1.len(), 1);
    }

    #[test]
    fn what_can_not_be_opened_is_left_out_and_named() {
        let text = format!("{}~~,1.nonsense~A~B,,{}~Last~", code(3), code(4));
        let (list, problems) = read(&text);
        let titles: Vec<&str> = list.iter().map(|entry| entry.title.as_str()).collect();
        assert_eq!(titles, ["Seed 3", "Last"]);
        assert_eq!(problems.len(), 1);
        assert!(problems[0].starts_with("run 2: this link"), "{problems:?}");
        for noise in ["%", "%%%4", "~~~", ",,,", "%F0%9F", "\u{1F980}~%é"] {
            let _ = read(noise);
            let _ = percent_decoded(noise);
        }
        let many = vec![code(5); RUNS + 3].join(",");
        assert_eq!((read(&many).0.len(), read(&many).1.len()), (RUNS, 1));
    }
}
