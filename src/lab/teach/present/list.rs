//! Reads a prepared list, in the forms that [`netsplit_content::catalogue::slide`] describes.

use netsplit_scenario::link::{self, percent_decoded};
use netsplit_sim::time::Span;

use super::link::{self as view, EXPLANATIONS};
use super::texts;
use crate::state::page::outbox::{Outbox, Tone};
use crate::state::page::route::Route;
use crate::state::page::site_address;
use crate::state::page::suffix::Suffix;
use crate::units::SPEEDS;

pub use netsplit_content::catalogue::slide::{ANSWERS, Hidden, Kind, Slide, View, WORDS, write};

/// The maximum length of a list: more runs than a class has time for.
pub const RUNS: usize = 50;

/// The route that the lab has open while a slide is presented.
pub fn route(slide: &Slide) -> Route {
    match (slide.kind(), slide.code.split_once('!')) {
        (Kind::Scene(_), _) => Route::Lab,
        (Kind::Guided(name), _) => Route::Chapter { number: 1, slug: Some(name.to_owned()) },
        (Kind::Three, Some((first, _))) => Route::Run(first.to_owned()),
        (_, Some((a, b))) => Route::Compare(a.to_owned(), b.to_owned(), None),
        (_, None) => Route::Run(slide.code.clone()),
    }
}

/// The address that opens a slide outside the presentation.
pub fn address(slide: &Slide) -> String {
    match slide.kind() {
        Kind::Scene(name) => site_address(&format!("theatre.html#/scene/{name}")),
        // The slide may start before the request or the failure that it explains.
        _ => route(slide).print() + &view::of(slide).without(&EXPLANATIONS).after(""),
    }
}

/// Parses a speed in nanoseconds. `None` if the lab doesn't offer that speed.
pub fn speed(text: &str) -> Option<Span> {
    text.parse().ok().map(Span).filter(|speed| SPEEDS.contains(speed))
}

/// Reads a list. Runs that can't be opened are left out, with an error message for each.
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
                    form @ ("2" | "3" | "4") => {
                        slide.view = View::find(&words()).unwrap_or_default();
                        slide.right = words()
                            .parse()
                            .ok()
                            .filter(|number| (1..=ANSWERS).contains(number))
                            .map(|number: usize| number - 1);
                        slide.answers = [(); ANSWERS].map(|()| words());
                        if form != "2" {
                            slide.hidden = Hidden::find(&words()).unwrap_or_default();
                            slide.speed = speed(&words());
                        }
                        if form == "4" {
                            slide.suffix = view::read(&percent_decoded(parts.next().unwrap_or_default()));
                        }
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

/// Shows a notice about the runs that [`read`] has left out.
pub(super) fn report(problems: &[String], out: &mut Outbox) {
    if let Some(first) = problems.first() {
        let more = if problems.len() > 1 { texts::MORE_PROBLEMS } else { "" };
        out.notify(Tone::Bad, texts::list_incomplete(first, more));
    }
}

/// An entry for a pasted link to a run, a comparison, a scene or a guided scene. An empty title is replaced by the scenario's.
pub fn entry(address: &str, title: String, question: String) -> Result<Slide, String> {
    if let Some(scene) = Slide::of_scene(address, title.clone()) {
        return Ok(Slide { question, ..scene });
    }
    let runs: Vec<&str> = match address.split_once("#/compare/") {
        Some((_, pair)) => pair.split('/').take(2).collect(),
        None => address.splitn(3, '!').collect(),
    };
    let (mut codes, mut own_title) = (Vec::new(), String::new());
    for run in runs.into_iter().rev() {
        let shared = link::decode(run)
            .map_err(|problems| problems.first().map(ToString::to_string).unwrap_or_default())?;
        codes.insert(0, link::encode(&shared).map_err(|problem| problem.to_string())?);
        own_title = shared.scenario.title;
    }
    let title = if title.is_empty() { own_title } else { title };
    let fragment = address.rsplit('#').next().unwrap_or_default();
    let suffix = Suffix(view::read(&Suffix::of(fragment).0));
    Ok(Slide {
        code: codes.join("!"),
        view: view::projector_view(&suffix),
        suffix: suffix.0,
        title,
        question,
        ..Slide::default()
    })
}

/// An entry for the run or the comparison of a route. An assignment's route gives the student's run.
pub(super) fn of_route(route: &Route, view: &Suffix) -> Result<Slide, String> {
    let address = if let Route::Assignment(_, Some(run)) = route { run.clone() } else { route.print() };
    entry(&(address + &view.after("")), String::new(), String::new())
}

/// Truncates a text to the maximum length of a title, and removes control characters.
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
    fn a_list_round_trips_through_its_text_form() {
        let list = vec![
            Slide {
                code: code(1),
                title: "A, b ~ c / 100 %".to_owned(),
                question: "Was? \u{1F980} é".to_owned(),
                answers: ["a ~ b", "", "c, d"].map(str::to_owned),
                right: Some(2),
                view: View::Logs,
                ..Slide::default()
            },
            Slide {
                code: code(1),
                title: "Slowly".to_owned(),
                view: View::Votes,
                hidden: Hidden::Run,
                speed: Some(SPEEDS[9]),
                ..Slide::default()
            },
            Slide { code: [1, 2, 3].map(code).join("!"), title: "Three".to_owned(), ..Slide::default() },
            Slide::of_scene("https://x/theatre.html#/scene/news", "News".to_owned()).expect("a scene"),
            Slide::of_scene("lab.html#/chapter/1/leader", "Leader".to_owned()).expect("a guided run"),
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
    fn a_pasted_address_names_the_part_of_its_scene() {
        let code = |address| entry(address, String::new(), String::new()).expect("a scene").code;
        assert_eq!(code("https://x/book/1/latency/#embed"), "scene.book-1-latency");
        assert_eq!(code("https://x/book/1/latency/?embed#deeper"), "scene.book-1-latency-deeper");
        assert_eq!(code("https://x/book/1/scaling/deeper/"), "scene.book-1-scaling-deeper");
    }

    #[test]
    fn forms_1_to_3_are_read_whole_and_stay_as_they_are() {
        let old = format!("{}~A%20cut~Who%20waits%3F", code(1));
        let (list, problems) = read(&old);
        assert_eq!(
            (list[0].title.as_str(), list[0].question.as_str(), problems.len()),
            ("A cut", "Who waits?", 0)
        );
        assert_eq!(write(&list), old);
        let second = format!("{old}~2~logs~2~Ada~Bo~");
        assert_eq!(write(&read(&second).0), second);
        let third = format!("{old}~3~votes~2~Ada~Bo~~run~0");
        assert_eq!(write(&read(&third).0), third);
        assert_eq!(read(&format!("{old}~5~more")).1.len(), 1);
    }

    #[test]
    fn a_pasted_link_keeps_its_view_but_not_its_modules() {
        let paste = |suffix: &str| {
            entry(&format!("https://x/?from=mail#/lab/{}{suffix}", code(1)), String::new(), String::new())
                .expect("a run")
        };
        assert_eq!([paste("").suffix, paste("?raft&sharding").suffix], ["", ""]);
        let slide = paste("?raft&load&request=4&lanes=a%20b,c~d");
        assert_eq!(slide.suffix, "load&request=4&lanes=a%20b,c~d");
        assert!(address(&slide).ends_with("?load&lanes=a%20b,c~d"));
        let list = vec![slide];
        assert_eq!(read(&write(&list)), (list, Vec::new()));
        let diagram = crate::state::page::panels::Panel::SPACE_TIME.0;
        assert_eq!(paste(&format!("?tab={diagram}&full")).view, View::Diagram);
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
