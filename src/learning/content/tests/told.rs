//! Tests the responses about seats that clients get, and how they are drawn.

use netsplit_scenario::claims::measure::Window;
use netsplit_scenario::claims::template::Value;
use netsplit_sim::time::Time;

use super::*;

#[test]
fn an_hour_of_looks_is_drawn_as_it_was() {
    let scene = named("photo");
    for setting in 0..3 {
        let player = play_set(&scene, &[setting]);
        let fact = |name| facts::number(name, &scene.names, &player.recording().snapshots).expect(name);
        for tall in [false, true] {
            let shapes = picture(&player, tall).shapes;
            let mut asked = 0.0;
            placed(&shapes, At::default(), &mut |shape, _| {
                if let Shape::Path { class, d } = shape
                    && class == "asks"
                {
                    asked += d.matches('M').count() as f64;
                }
            });
            assert_eq!(groups(&shapes, "look misled") as f64, fact("chie.misled"), "setting {setting}");
            assert_eq!((groups(&shapes, "look"), asked), (60, fact("chie.asked")), "setting {setting}");
        }
    }
}

#[test]
fn a_checker_comes_to_the_same_verdict_as_who_points_at_an_answer() {
    let mut player = Player::new(named("curtain"), &COURSE);
    let mut verdicts = Vec::new();
    loop {
        while player.tick(LOOK_S).is_some() {}
        let shared = link::decode(&player.link().expect("short enough")).expect("a link");
        let mut session = Session::new(shared.scenario).expect("a scenario that was played");
        session.seek(shared.until, u64::MAX);
        let mut window = Window::since(&mut session, Time::ZERO);
        verdicts
            .push(["broken.monotonic-reads-by-clock", "broken.linearizable"].map(|name| window.value(name)));
        let Some(next) = player.buttons().into_iter().find(|button| button.press != Press::Again) else {
            break;
        };
        if matches!(next.press, Press::Next | Press::Play) {
            break;
        }
        player.press(next.press);
    }
    let [broken, holds] = [1.0, 0.0].map(|value| Some(Value::Number(value)));
    assert_eq!(verdicts.first(), Some(&[broken.clone(), broken]));
    assert_eq!(verdicts.last(), Some(&[holds.clone(), holds]));
}
