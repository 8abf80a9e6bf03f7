//! Validates a scene's runs and the actions of its beats. This happens during packing, so that pages don't have to do it.

use netsplit_scenario::build;
use netsplit_scenario::format::tree::Tree;
use netsplit_scenario::model::Step;
use netsplit_scenario::model::limits;
use netsplit_scenario::problem::Problem;

use crate::cluster::Guide;
use crate::drawings::chapter1::plan;
use crate::player::bundle::COURSE;
use crate::scene::cache::Cache;
use crate::scene::{Beat, Cue, Scene, Stage};
use crate::texts;
use crate::theatre::player::rows;
use crate::theatre::recorder::Recorder;

/// Starts every run of a scene, and reports all problems.
pub(crate) fn scene(scene: &Scene, tree: &Tree, cache: &dyn Cache) -> Result<(), Vec<Problem>> {
    // In a slider scene, a measure names a stop instead of a beat.
    if scene.stage != Stage::Slider {
        known_beats(scene)?;
    }
    known_options(scene, tree)?;
    known_editions(scene, tree)?;
    let began = match scene.stage {
        Stage::Theatre => Recorder::new(scene, COURSE.protocols, [], []).map(|_| ()),
        Stage::Cluster => cluster(scene),
        Stage::Slider => return crate::slider::validate::scene(scene, tree, cache),
        Stage::Diagram => return crate::diagram::validate::scene(scene, tree),
    };
    began.map_err(|mut problems| {
        for problem in problems.iter_mut().filter(|problem| !problem.field.starts_with("beats")) {
            problem.field = format!("run.{}", problem.field);
            problem.line = tree.line_of(&problem.field);
        }
        problems
    })
}

/// Checks that every beat that a measure names exists.
fn known_beats(scene: &Scene) -> Result<(), Vec<Problem>> {
    let settings = scene.knobs.iter().flat_map(|knob| &knob.options);
    let names: Vec<&String> =
        scene.beats.iter().map(|beat| &beat.name).chain(settings.map(|one| &one.name)).collect();
    let unknown =
        scene.measures.iter().find(|measure| !measure.beat.is_empty() && !names.contains(&&measure.beat));
    unknown.map_or(Ok(()), |measure| Err(vec![Problem::at("beats", texts::no_such_beat(measure))]))
}

/// Checks that each beat's `option` exists, and that its gestures have something to act on.
fn known_options(scene: &Scene, tree: &Tree) -> Result<(), Vec<Problem>> {
    let can_slide = scene.stage == Stage::Theatre && scene.knobs.len() == 1;
    for (beat, number) in scene.beats.iter().zip(1..) {
        let offers_purchase = scene.stage == Stage::Theatre
            && matches!(beat.cue, Cue::Press(_))
            && !beat.ask.is_empty()
            && !beat.act.buy.is_empty();
        let can_drag =
            offers_purchase && beat.drag.len() > 1 && scene.names.nodes.len() == 2 && !scene.is_far();
        let can_place =
            scene.below == &plan::DRAWING && matches!(beat.cue, Cue::Press(_)) && !beat.ask.is_empty();
        let against = beat.column.as_ref().map_or("", |column| &column.against);
        let has_meter = |other: &Beat| {
            other.name == against && other.column.as_ref().is_some_and(|column| column.meter.is_some())
        };
        let (field, message) = match beat.cue {
            _ if !beat.rows.is_empty() && !can_place => ("rows", texts::ROWS_NEED_A_PLAN.to_owned()),
            _ if !beat.rows.is_empty() && rows::placing(scene, beat, &beat.rows).is_none() => {
                ("rows", texts::ROW_NEEDS_A_BLOCK.to_owned())
            }
            _ if !against.is_empty() && !scene.beats[..number - 1].iter().any(has_meter) => {
                ("column.against", texts::expected(texts::AN_EARLIER_METER, format_args!("{against:?}")))
            }
            _ if beat.picks_buyer && !offers_purchase => ("pick_buyer", texts::PICK_NEEDS_BUYERS.to_owned()),
            _ if !beat.drag.is_empty() && !can_drag => ("drag", texts::DRAG_NEEDS_TWO_SHOPS.to_owned()),
            Cue::Slide(_) if !can_slide => ("slide", texts::SLIDE_NEEDS_A_KNOB.to_owned()),
            _ if beat.option.is_empty() || scene.option(&beat.option).is_some() => continue,
            _ => ("option", texts::expected(texts::AN_OPTION, format_args!("{:?}", beat.option))),
        };
        let field = format!("beats[{number}].{field}");
        return Err(vec![Problem { line: tree.line_of(&field), ..Problem::at(&field, message) }]);
    }
    Ok(())
}

fn known_editions(scene: &Scene, tree: &Tree) -> Result<(), Vec<Problem>> {
    for (edition, number) in scene.earlier.iter().zip(1..) {
        let (field, message) = match edition.beats.iter().find(|beat| **beat >= scene.beats.len()) {
            Some(beat) => ("beats", texts::expected(texts::A_BEAT, beat + 1)),
            None if (1..scene.edition).contains(&edition.number) => continue,
            None => ("edition", texts::expected(texts::AN_EDITION, edition.number)),
        };
        let field = format!("earlier[{number}].{field}");
        return Err(vec![Problem { line: tree.line_of(&field), ..Problem::at(&field, message) }]);
    }
    Ok(())
}

fn cluster(scene: &Scene) -> Result<(), Vec<Problem>> {
    let mut runs = Guide::default().runs(scene)?;
    for (place, beat) in scene.beats.iter().enumerate() {
        let tried =
            if beat.cue == Cue::Try { scene.knobs.first().map_or(0, |knob| knob.options.len()) } else { 1 };
        for setting in 0..tried {
            let guide = Guide::at(place, (beat.cue == Cue::Try).then_some(setting));
            if guide.begins(scene) {
                runs = guide.runs(scene)?;
            }
            for run in &mut runs {
                // After everything that the run itself scripts.
                let steps = beat
                    .given
                    .iter()
                    .chain(&beat.act.actions)
                    .map(|action| Step { at: limits::TIME, action: action.clone() });
                run.script.extend(steps);
                build(run).map_err(|problems| {
                    let field = format!("beats[{}]", place + 1);
                    problems
                        .into_iter()
                        .map(|problem| Problem::at(&field, problem.to_string()))
                        .collect::<Vec<_>>()
                })?;
            }
        }
    }
    Ok(())
}
