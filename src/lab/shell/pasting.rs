//! Turns a pasted address into slides.

use super::{Lab, Preferences};
use crate::state::examples::{self, experiments};
use crate::state::page::route::Route;
use crate::teach::present::list::Slide;
use crate::teach::present::texts;

impl Lab {
    /// Adds a list, an example, an experiment, a run, a comparison or a scene to the presentation's list.
    pub fn add_pasted(&mut self, address: &str) {
        let (present, out) = (&mut self.teach.present, &mut self.workspace.out);
        let route = Route::parse(address.split_once('#').map_or("", |(_, fragment)| fragment));
        match (&route, example_of_page(address)) {
            (Route::Present(list, ..), _) => present.add_list(out, list),
            (Route::Example(id), _) => present.add_slide(out, example_slide(id)),
            (Route::Experiment(id), _) if experiments::ALL.iter().any(|one| one.id == id) => {
                present.add_slide(out, Ok(opened_slide(&route)));
            }
            (Route::Lab, Some(id)) => present.add_slide(out, example_slide(id)),
            _ => present.add_address(out, Ok(address.to_owned())),
        }
    }
}

/// The id in the address of an example's page, such as `examples/kafka/`.
fn example_of_page(address: &str) -> Option<&str> {
    let path = address.split(['?', '#']).next()?.trim_end_matches("index.html").trim_end_matches('/');
    path.rsplit_once("examples/").map(|(_, id)| id).filter(|id| !id.contains('/'))
}

fn example_slide(id: &str) -> Result<Slide, String> {
    if examples::ALL.iter().all(|example| example.id != id) {
        return Err(texts::EXAMPLE_HAS_NO_RUN.to_owned());
    }
    Ok(opened_slide(&Route::Example(id.to_owned())))
}

/// The slide that the user would get by opening an example or an experiment, and adding its run.
fn opened_slide(route: &Route) -> Slide {
    let paused = Preferences { reduced_motion: true, ..Preferences::default() };
    let mut lab = Lab::new("", &route.print(), &paused);
    while lab.clock().rebuilding {
        lab.tick(0.0, &mut || true);
    }
    lab.teach.present.add_open_run(&mut lab.workspace, &lab.teach.guided);
    lab.teach.present.list().first().cloned().expect("every example and experiment fits into a link")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shell::tests::driver::Driver;
    use crate::shell::tests::{BASE, lab, page, settle};
    use crate::state::page::route::Audience;
    use crate::teach::present::list::{self, RUNS};

    #[test]
    fn an_example_gets_the_same_slide_by_either_address_as_from_the_lab() {
        for id in ["three-cities", "read-your-own-write"] {
            let mut opened = page(&format!("#/example/{id}"));
            settle(&mut opened);
            opened.teach.present.add_open_run(&mut opened.workspace, &opened.teach.guided);
            for path in ["lab/#/example/ID", "examples/ID/", "examples/ID/index.html?from=mail#try"] {
                let mut lab = lab();
                lab.add_pasted(&(BASE.to_owned() + &path.replace("ID", id)));
                assert_eq!(
                    (lab.teach.present.list(), lab.workspace.out.notices()),
                    (opened.teach.present.list(), &[][..])
                );
            }
        }
        let mut lab = lab();
        lab.add_pasted(&format!("{BASE}examples/sync-or-async/"));
        assert!(lab.teach.present.list().is_empty());
        assert!(lab.workspace.out.notices()[0].text.contains(texts::EXAMPLE_HAS_NO_RUN));
    }

    #[test]
    #[ignore = "slow"]
    fn every_example_can_be_pasted() {
        for example in examples::ALL {
            assert_eq!(example_slide(example.id).map(|slide| slide.title), Ok(example.title.to_owned()));
        }
    }

    #[test]
    #[ignore = "slow"]
    fn a_pasted_experiment_keeps_its_question_and_its_view() {
        for experiment in experiments::ALL {
            let mut lab = lab();
            lab.add_pasted(&format!("{BASE}lab/#/experiment/{}", experiment.id));
            let slides = lab.teach.present.list();
            assert_eq!(slides[0].title, experiment.question);
            let is_kept = |part: &str| format!("{:?}", slides[0]).contains(part);
            let mut parts = experiment.view.split('&');
            assert!(
                parts.all(|part| !part.starts_with("pin=") && !part.starts_with("year=") || is_kept(part)),
                "{slides:?}"
            );
        }
    }

    #[test]
    fn a_list_is_added_whole_as_one_step_or_not_at_all() {
        let slides = list::read("scene.news~News~Who%20knows%3F,guided.leader~Leader~").0;
        let link = |slides: &[Slide], audience| {
            format!("{BASE}lab/{}", Route::Present(list::write(slides), 1, audience).print())
        };
        let mut lab = lab();
        for audience in [Audience::Class, Audience::Student] {
            lab.apply(|lab| lab.add_pasted(&link(&slides, audience)));
        }
        assert_eq!(lab.teach.present.list(), [slides.clone(), slides.clone()].concat());
        lab.undo();
        assert_eq!(lab.teach.present.list(), slides);
        lab.add_pasted(&link(&vec![slides[0].clone(); RUNS - 1], Audience::Class));
        assert_eq!(lab.teach.present.list(), slides);
        assert_eq!(lab.workspace.out.notices().last().unwrap().text, texts::list_is_full(RUNS));
    }
}
