//! Tests of following a request, through the lab's own actions.

mod shards;

use netsplit_scenario::format::text;
use netsplit_scenario::request_trace::Spent;
use netsplit_sim::action::Action;
use netsplit_sim::history::{Call, CallKind, Operation};
use netsplit_sim::ids::{ClientId, Key, NodeId, Value};
use netsplit_sim::time::Span;

use super::arrows::{Arrows, Look};
use super::waterfall::Waterfall;
use super::*;
use crate::results::meters::strips::latency_y;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{BASE, lab, page, play_on, settle};
use crate::state::downloads::Needs;
use crate::state::geometry::{Point, Size};
use crate::state::run::causes::Subject;
use crate::state::run::selection::Target;
use crate::state::views::Kind;
use crate::{Lab, Preferences, To};

const ADA: ClientId = ClientId(0);
const BO: ClientId = ClientId(1);
const WRITE: Call = Call::Write { key: Key(0), value: Value::FRESH };
const BUSY: &str = r#"{ kind = "open", per_second = 4 }"#;
const SILENT: &str = r#"{ kind = "silent" }"#;

/// Three cities with a client in two of them, paused at three seconds.
fn cities(protocol: &str, pace: &str, nodes: usize) -> Lab {
    let city = |index: usize| ["Ashburn", "London", "Tokyo"][index % 3];
    let nodes: Vec<String> = (0..nodes)
        .map(|index| format!(r#"{{ name = "n{}", site = "{}" }}"#, index + 1, city(index)))
        .collect();
    let scenario = format!(
        r#"protocol = {{ {protocol} }}
sites = [{{ name = "Ashburn", latitude = 39, longitude = -77.5 }}, {{ name = "London", latitude = 51.5, longitude = -0.1 }},
  {{ name = "Tokyo", latitude = 35.7, longitude = 139.7 }}]
nodes = [{}]
clients = [{{ name = "Ada", site = "Ashburn", timeout = "1650ms", pace = {pace} }},
  {{ name = "Bo", site = "London", timeout = "1650ms", pace = {pace} }}]"#,
        nodes.join(", ")
    );
    let mut lab = lab();
    assert!(lab.load(text::parse(&scenario).expect("a scenario")));
    settle(&mut lab);
    play_on(&mut lab, 3_000);
    lab
}

fn busy() -> Lab {
    cities(r#"name = "primary-backup", acks = 1"#, BUSY, 3)
}

fn silent(acks: u8) -> Lab {
    cities(&format!(r#"name = "primary-backup", acks = {acks}"#), SILENT, 3)
}

/// Runs frames until the view is up to date.
fn draw(lab: &mut Lab) {
    lab.tick(0.0, &mut || true);
    while lab.clock().rebuilding || lab.works.get::<Follow>().is_some_and(Work::is_busy) {
        lab.tick(0.0, &mut || true);
    }
}

fn follow(lab: &mut Lab, choice: &Choice) {
    lab.dispatch(To::A, &|lab, _| lab.follow_request(choice.clone()));
    draw(lab);
}

fn send(lab: &mut Lab, client: ClientId) {
    lab.dispatch(To::A, &|lab, _| lab.send_and_follow(client, WRITE));
    draw(lab);
}

fn go_to_end(lab: &mut Lab) {
    lab.apply(|lab| lab.with_work(Follow::go_to_end));
    draw(lab);
}

fn click(lab: &mut Lab, client: ClientId) {
    let at = lab.map(Side::A).point_of(client.into());
    lab.apply(|lab| lab.press_map(Side::A, Some(Target::Endpoint(client.into())), at, false));
    lab.release(at);
    draw(lab);
}

fn trace(lab: &Lab) -> &RequestTrace {
    lab.follow()
        .trace()
        .unwrap_or_else(|| panic!("no trace: {:?}", lab.works.get::<Follow>().map(|follow| &follow.followed)))
}

fn operations(lab: &Lab) -> &[Operation] {
    &lab.run(Side::A).session.cluster().history().operations
}

fn arrows(lab: &Lab) -> Arrows {
    lab.follow().arrow_plan(lab.map(Side::A), lab.maps[Side::A].size()).expect("a trace").lay_out()
}

fn notice(lab: &Lab) -> &str {
    lab.workspace.out.notices().last().map_or("", |notice| &notice.text)
}

fn node(number: u16) -> Endpoint {
    NodeId(number - 1).into()
}

#[test]
fn a_click_follows_a_client_a_second_opens_its_menu_and_done_resumes() {
    let mut lab = busy();
    lab.toggle_play();
    click(&mut lab, BO);
    let mut writes = operations(&lab).iter().filter(|one| one.call.kind() == CallKind::Write);
    let latest = writes.rfind(|one| one.client == BO && one.returned.is_some());
    assert_eq!(Some(&trace(&lab).operation), latest);
    assert!(!lab.clock().playing && lab.maps[Side::A].menu().is_none());
    assert!(lab.picture(Side::A).dimmed.contains(&ADA.into()));
    assert!(!lab.picture(Side::A).dimmed.contains(&BO.into()));
    click(&mut lab, BO);
    assert_eq!(lab.maps[Side::A].menu(), Some(Target::Endpoint(BO.into())));
    lab.apply(|lab| lab.workspace.close_explanation());
    assert!(lab.clock().playing && lab.picture(Side::A).dimmed.is_empty());

    let mut lab = silent(1);
    click(&mut lab, ADA);
    assert!(!lab.shows(Kind::Request) && lab.maps[Side::A].menu().is_some(), "there is nothing to follow");
}

#[test]
fn a_request_sent_while_paused_is_played_to_its_end_and_described() {
    let mut lab = silent(1);
    send(&mut lab, ADA);
    let (run, trace) = (lab.run(Side::A), trace(&lab));
    assert!(trace.operation.outcome.is_success() && !lab.clock().playing);
    assert_eq!(run.session.now(), trace.end);
    let waterfall = Waterfall::of(run, trace, None);
    let hops = waterfall.rows.iter().filter_map(|row| Some((row.number?, row.label.as_str())));
    assert_eq!(
        hops.collect::<Vec<_>>(),
        [(1, "Ada to Ashburn"), (2, "Ashburn to London"), (3, "London to Ashburn"), (4, "Ashburn to Ada")]
    );
    assert_eq!(waterfall.others, ["Not waited for (dashed arrows): Ashburn to Tokyo and back."]);
    let caption = lab.follow().caption(run);
    assert!(caption.main.starts_with("The network took "), "{caption:?}");
    assert!(caption.detail.starts_with("2 messages between Ashburn and London took "), "{caption:?}");
    assert_eq!(arrows(&lab).stop, None);
}

#[test]
fn the_caption_adds_up_all_links_between_two_sites() {
    let mut lab = silent(1);
    send(&mut lab, BO);
    let caption = lab.follow().caption(lab.run(Side::A));
    assert!(caption.detail.starts_with("4 messages between Ashburn and London took "), "{caption:?}");
}

#[test]
fn a_failed_request_shows_its_loss_and_where_it_stopped() {
    let mut lab = silent(2);
    lab.act(Action::Cut(node(1), node(3)));
    send(&mut lab, ADA);
    let Arrows { arrows, stop } = arrows(&lab);
    assert_eq!(stop.map(|stop| stop.endpoint), Some(node(1)));
    let lost = arrows.iter().map(|arrow| &arrow.route).filter(|route| route.look == Look::Lost);
    assert_eq!(lost.map(|route| (route.from, route.to)).collect::<Vec<_>>(), [(node(1), node(3))]);
    let waterfall = Waterfall::of(lab.run(Side::A), trace(&lab), lab.follow().route());
    assert!(waterfall.stop.iter().any(|sentence| sentence.contains("from Ashburn to Tokyo was lost")));
    let caption = lab.follow().caption(lab.run(Side::A));
    assert!(caption.main == waterfall.stop[0] && caption.detail.starts_with("Waiting took "), "{caption:?}");
}

#[test]
#[ignore = "slow"]
fn the_map_and_the_waterfall_agree_in_every_example_and_at_every_size() {
    let examples = (0..crate::state::examples::ALL.len()).map(|number| {
        let mut lab = lab();
        lab.open_example(number);
        settle(&mut lab);
        play_on(&mut lab, 300);
        (crate::state::examples::ALL[number].id, lab)
    });
    let crowds = [9, 30].map(|nodes| ("cities", cities(r#"name = "quorum", r = 5, w = 5"#, SILENT, nodes)));
    let mut checked = 0;
    for (name, mut lab) in examples.chain(crowds) {
        let Some(call) =
            crate::explain::following::calls_for(lab.run(Side::A), lab.workspace.watched()).first().copied()
        else {
            continue;
        };
        lab.dispatch(To::A, &|lab, _| lab.send_and_follow(ADA, call));
        draw(&mut lab);
        let waterfall = Waterfall::of(lab.run(Side::A), trace(&lab), lab.follow().route());
        let sum = |bars: &mut dyn Iterator<Item = Span>| bars.map(|span| span.0).sum::<u64>();
        assert_eq!(
            sum(&mut waterfall.rows.iter().map(|row| row.bar.duration)),
            trace(&lab).latency().0,
            "{name}"
        );
        assert_eq!(
            sum(&mut waterfall.totals.iter().map(|bar| bar.duration)),
            trace(&lab).latency().0,
            "{name}"
        );
        for (width, height) in [(820.0, 480.0), (390.0, 300.0)] {
            lab.resize(Size { width, height });
            let (Arrows { arrows, .. }, names) = (arrows(&lab), lab.run(Side::A).map_names());
            for row in waterfall.rows.iter().filter(|row| row.bar.spent == Spent::Network) {
                let number = row.number.expect("a message has a number");
                let arrow = arrows.iter().find(|arrow| arrow.route.numbers.contains(&number));
                let route = &arrow.unwrap_or_else(|| panic!("{name}, {width}: no arrow for {row:?}")).route;
                assert_eq!(
                    format!("{} to {}", names.endpoint(route.from), names.endpoint(route.to)),
                    row.label
                );
                checked += 1;
            }
            let badges: Vec<_> = arrows.iter().filter_map(|arrow| arrow.badge.as_ref()).collect();
            for (index, (text, area)) in badges.iter().enumerate() {
                assert!(area.inside(Size { width, height }), "{name}, {width}: {text} is off the map");
                let covered = badges[..index].iter().find(|(_, other)| other.overlap(area) > 60.0);
                assert_eq!(covered, None, "{name}, {width}: {text} covers a number");
            }
        }
    }
    assert!(checked > 50, "{checked}");
}

#[test]
fn a_point_on_a_meter_follows_the_nearest_request_of_its_row() {
    let mut lab = busy();
    let view = lab.meters_view();
    let ended = operations(&lab).iter().filter(|one| one.returned.is_some_and(|at| at > view.axis.from));
    let ended: Vec<Operation> = ended.copied().collect();
    assert!(ended.len() > 10);
    for operation in ended {
        let (end, is_read) =
            (operation.returned.expect("it has ended"), operation.call.kind() == CallKind::Read);
        let x = 100.0 * end.since(view.axis.from).as_ms() / view.axis.to.since(view.axis.from).as_ms();
        let top = 50.0 * f64::from(operation.client.0);
        let [latency, consistency, availability] = &view.meters;
        let on_line = latency_y(end.since(operation.invoked).as_ms(), latency.strip.ceiling_ms);
        let points = if is_read {
            [(consistency, top + 25.0), (availability, top + 37.0)]
        } else {
            [(latency, on_line), (availability, top + 12.0)]
        };
        for (meter, y) in points {
            let mut point = meter.strip.point_at(meter.kind, view.axis, x, y);
            // A fast write may be nearer to the line of reads.
            point.kind = meter.kind;
            lab.apply(|lab| lab.follow_nearest(&point));
            draw(&mut lab);
            assert_eq!(lab.followed_operation(), Some(operation.id), "{:?}", meter.kind);
        }
    }
}

#[test]
fn next_request_stays_with_the_client_and_plays_on_if_it_has_to() {
    let mut lab = busy();
    follow(&mut lab, &Choice::Latest(BO));
    for _ in 0..4 {
        let before = trace(&lab).operation.id.index();
        follow(&mut lab, &Choice::Next);
        let next = operations(&lab)[before + 1..].iter().find(|one| one.client == BO);
        assert_eq!(Some(&trace(&lab).operation), next);
        assert!(!trace(&lab).is_pending() && !lab.clock().playing);
    }

    let mut lab = silent(1);
    send(&mut lab, ADA);
    send(&mut lab, BO);
    let now = lab.run(Side::A).session.now();
    follow(&mut lab, &Choice::Operation(OpId(0)));
    follow(&mut lab, &Choice::Next);
    assert_eq!(trace(&lab).operation.client, BO);
    follow(&mut lab, &Choice::Next);
    assert_eq!((notice(&lab), lab.followed_operation()), (texts::NO_LATER_REQUEST, Some(OpId(1))));
    assert_eq!(lab.run(Side::A).session.now(), now);
}

#[test]
fn scrubbing_shows_the_request_as_it_was_at_the_playhead() {
    let mut lab = silent(1);
    send(&mut lab, ADA);
    let whole = trace(&lab).clone();
    lab.scrub(whole.operation.invoked + Span::from_ms(10));
    draw(&mut lab);
    assert!(trace(&lab).is_pending() && trace(&lab).latency() == Span::from_ms(10));
    assert_eq!(arrows(&lab).stop, None);
    lab.scrub(Time(1_000));
    draw(&mut lab);
    assert_eq!(lab.works.get::<Follow>().map(|follow| &follow.followed), Some(&Followed::NotSent));
    assert!(!lab.workspace.address().expect("a link").contains("request="));
    go_to_end(&mut lab);
    assert_eq!(trace(&lab), &whole);
    assert_eq!(lab.follow().reason_to_go_to_end(lab.run(Side::A)), None);
}

#[test]
fn a_changed_past_never_shows_another_request_under_the_same_number() {
    let mut lab = busy();
    send(&mut lab, ADA);
    let sent = trace(&lab).clone();
    play_on(&mut lab, 1_000);
    lab.undo();
    assert_eq!(lab.follow().trace(), None, "the old trace is dropped before the next frame");
    draw(&mut lab);
    assert!(operations(&lab).len() > sent.operation.id.index());
    assert_eq!(lab.works.get::<Follow>().map(|follow| &follow.followed), Some(&Followed::Gone));
    lab.redo();
    draw(&mut lab);
    assert_eq!(trace(&lab).parts, sent.parts);

    let mut scenario = lab.run(Side::A).session.scenario().clone();
    scenario.clients[BO.index()].pace = netsplit_sim::setup::Pace::Silent;
    lab.apply(|lab| lab.workspace.edit(Side::A, scenario));
    draw(&mut lab);
    let found = trace(&lab).operation;
    assert!(found.id != sent.operation.id && (found.client, found.invoked) == (ADA, sent.operation.invoked));
}

#[test]
fn a_gesture_another_run_why_and_a_comparison_close_the_view() {
    let actions: [fn(&mut Lab); 5] = [
        |lab| lab.toggle_link(node(1), node(2)),
        |lab| {
            let at = lab.map(Side::A).point_of(node(2));
            lab.press_map(Side::A, Some(Target::Endpoint(node(2))), at, false);
            lab.move_pointer(Point::new(at.x + 40.0, at.y));
        },
        |lab| lab.open_example(1),
        |lab| crate::explain::stepper::open(&mut lab.workspace, Side::A, Subject::Unserved(OpId(0))),
        |lab| lab.start_comparison(),
    ];
    for (index, action) in actions.into_iter().enumerate() {
        let mut lab = busy();
        follow(&mut lab, &Choice::Latest(ADA));
        assert!(lab.follow().trace().is_some());
        action(&mut lab);
        draw(&mut lab);
        assert!(!lab.shows(Kind::Request), "action {index}");
    }
}

#[test]
fn nothing_is_followed_in_a_comparison_or_from_the_viewpoint_of_a_node() {
    let hides: [fn(&mut Lab); 2] =
        [|lab| lab.start_comparison(), |lab| lab.run_mut(Side::A).viewpoint = Some(NodeId(0))];
    for hide in hides {
        let mut lab = busy();
        hide(&mut lab);
        click(&mut lab, ADA);
        assert!(!lab.shows(Kind::Request) && lab.maps[Side::A].menu().is_some());
        follow(&mut lab, &Choice::Operation(OpId(0)));
        assert!(!lab.shows(Kind::Request));
    }
}

#[test]
#[ignore = "slow"]
fn discarded_messages_get_a_message_and_going_back_restores_them() {
    let mut lab = cities(r#"name = "quorum", r = 5, w = 5"#, r#"{ kind = "open", per_second = 200 }"#, 9);
    while lab.run(Side::A).session.thinned_until().is_none() {
        play_on(&mut lab, 2_000);
    }
    follow(&mut lab, &Choice::Operation(OpId(3)));
    assert_eq!(lab.follow().caption(lab.run(Side::A)).main, texts::DISCARDED);
    go_to_end(&mut lab);
    assert_eq!(trace(&lab).operation.id, OpId(3));
}

#[test]
fn the_address_a_shared_link_and_a_reload_open_on_the_same_request() {
    let mut lab = cities(r#"name = "abd""#, BUSY, 3);
    let plain = lab.workspace.address().expect("a link");
    follow(&mut lab, &Choice::Operation(OpId(5)));
    let address = lab.workspace.address().expect("a link");
    assert_eq!(address, format!("{plain}?request=5"));
    lab.apply(|lab| lab.teach.share.open(&mut lab.workspace));
    let shared = lab.teach.share.card().expect("it is open").address.clone();
    assert_eq!(shared, format!("{plain}?atomic_register&request=5"));

    let hash = |address: &str| address[BASE.len()..].to_owned();
    let mut stored = Preferences::default();
    stored.stored_runs.number = Some(lab.workspace.run_id() + 7);
    let mut navigated = busy();
    navigated.dispatch(To::A, &|lab, _| lab.open_address(&hash(&address), None));
    for mut opened in [page(&hash(&shared)), Lab::new(BASE, &hash(&address), &stored), navigated] {
        draw(&mut opened);
        assert_eq!((trace(&opened), notice(&opened)), (trace(&lab), ""));
        opened.dispatch(To::A, &|lab, _| lab.open_address(&hash(&plain), None));
        draw(&mut opened);
        assert!(!opened.shows(Kind::Request));
    }
    assert_eq!(Needs::of_address(&hash(&address), false), Needs::EVERYTHING);
}

#[test]
fn a_link_with_a_bad_operation_opens_its_run_and_says_which_exist() {
    let source = busy();
    let hash = source.workspace.own_route().expect("a link").print();
    for number in ["9999", "-1", "x", "", "99999999999999999999"] {
        let mut lab = page(&format!("{hash}?request={number}"));
        draw(&mut lab);
        assert_eq!(notice(&lab), texts::link_with_unknown_operation(number, operations(&source).len() - 1));
        assert!(
            !lab.shows(Kind::Request)
                && lab.run(Side::A).session.hash() == source.run(Side::A).session.hash()
        );
    }
    let mut lab = busy();
    lab.dispatch(To::A, &|lab, _| lab.open_address("#/lab/3.damaged?request=1", None));
    draw(&mut lab);
    assert!(!lab.shows(Kind::Request), "the run that stays open isn't the link's");
}
