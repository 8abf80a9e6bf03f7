//! Checks what the class sees in every question of the lesson plans.

use std::sync::LazyLock;

use netsplit_content::course::{self, Lesson, Question};
use netsplit_diagram::{Canvas, Overlay, draw};
use netsplit_sim::ids::NodeId;

use super::diagram::SlideDiagram;
use super::*;
use crate::Lab;
use crate::map::picture::MapPicture;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{page, settle};
use crate::state::geometry::Size;
use crate::teach::present::list::{self, View};

/// Reading them plays every run, so the tests share the result.
pub(crate) static LESSONS: LazyLock<Vec<Lesson>> = LazyLock::new(|| {
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../../static/course");
    course::read(&folder).expect("every claim holds")
});

fn questions() -> impl Iterator<Item = &'static Question> {
    LESSONS.iter().flat_map(|lesson| &lesson.questions)
}

/// The lab at the moment of the question.
fn asking(question: &Question) -> Lab {
    let mut lab = page(&format!("#/present/{}", list::write(std::slice::from_ref(&question.slide))));
    lab.apply(|lab| lab.teach.present.start_list(&mut lab.workspace, &mut lab.teach.guided));
    settle(&mut lab);
    lab
}

fn go_to_last_stop(lab: &mut Lab) {
    let end = lab.teach.present.showing().stops.last().expect("a question has a stop").at;
    lab.apply(|lab| {
        lab.workspace.seek(Side::A, end);
        lab.workspace.synchronize(Side::A);
    });
    settle(lab);
}

#[test]
#[ignore = "slow"]
fn every_question_states_its_setting_and_its_reveal_shows_before_and_after() {
    for question in questions() {
        let (mut lab, title) = (asking(question), &question.slide.title);
        assert_eq!(lab.teach.present.opening().map(|mark| &mark.caption), Some(&question.given), "{title}");
        let (asked, hash) = (lab.teach.present.asked_at(), lab.run(Side::A).session.hash());
        let mut diagram = SlideDiagram::default();
        let axis = diagram.update(&lab.teach.present, lab.run(Side::A)).map(|(_, view)| view.to);
        go_to_last_stop(&mut lab);
        let run = lab.run(Side::A);
        // Pre-vote adds a role that no lesson explains.
        assert!(run.parameter(NodeId(0), "prevote").is_none_or(|is_on| is_on == 0), "{title}");
        match question.slide.view {
            View::Cluster | View::Logs | View::Keys | View::Votes => {
                let before = lab.teach.present.run_at_question(run).expect("it is the same scenario");
                assert!(before.session.hash() == hash && run.session.hash() != hash, "{title}");
            }
            View::Meters => {
                let mut meters = lab.meters_view();
                meters.mark(asked, "Question");
                assert!(meters.moment.is_some_and(|(x, _)| x > 10.0), "{title}");
            }
            View::Diagram | View::Lamport | View::Vectors => {
                let (recording, view) = diagram.update(&lab.teach.present, run).expect("it has a window");
                assert_eq!(Some(view.to), axis, "{title}");
                let overlay = Overlay { moment: Some((asked, "Question".to_owned())), ..Overlay::default() };
                let picture = draw(recording, &view, &overlay, Canvas::SLIDE);
                assert!(picture.labels.iter().any(|(text, _)| text == "Question"), "{title}");
                // Claims can't name timestamps, so the captions are checked against the picture.
                let words = question.explanation.split(' ').chain(question.answer.split(' '));
                let stamps =
                    words.filter(|word| view.timestamps.is_some() && word.contains(char::is_numeric));
                for stamp in
                    stamps.map(|word| word.trim_end_matches([',', '.'])).filter(|stamp| *stamp != "1")
                {
                    assert!(picture.labels.iter().any(|(text, _)| text == stamp), "{title}: {stamp}");
                }
                assert!(picture.arrows <= 60, "{title}: {} arrows are too many to follow", picture.arrows);
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_slide_without_an_opening_caption_names_its_cluster_unless_it_hides_the_run() {
    let headline = |lab: &Lab| lab.teach.present.headline(&lab.workspace);
    let mut question = questions().next().expect("there is one").clone();
    assert_eq!(headline(&asking(&question)), None);
    let code = page("").run(Side::A).session.link().expect("short");
    question.slide = list::Slide { code: code.clone(), ..question.slide };
    let expected = "3 nodes within 950 km, synchronous replication, no sharding.";
    assert_eq!(headline(&asking(&question)).as_deref(), Some(expected));
    question.slide.hidden = Hidden::Run;
    assert_eq!(headline(&asking(&question)), None);
    question.slide =
        list::Slide { code: format!("{code}!{code}"), hidden: Hidden::Nothing, ..question.slide };
    assert_eq!(headline(&asking(&question)), None);
}

#[test]
#[ignore = "slow"]
fn the_map_of_the_question_stays_as_it_was_after_the_reveal() {
    let question = questions().find(|one| one.slide.view == View::Votes).expect("there is one");
    let mut lab = asking(question);
    lab.resize(Size { width: 500.0, height: 500.0 });
    let leaders = |picture: MapPicture| picture.nodes.iter().map(|node| node.leads).collect::<Vec<_>>();
    let before = leaders(lab.picture(Side::A));
    go_to_last_stop(&mut lab);
    assert_ne!(leaders(lab.picture(Side::A)), before);
    assert_eq!(lab.map_at_question().map(leaders), Some(before));
}
