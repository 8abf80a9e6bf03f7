//! Tests sites: membership, distances, and faults of a whole site.

use netsplit_scenario::edit::templates::with_sites;
use netsplit_scenario::format::text;
use netsplit_scenario::model::{Coordinates, StepAction};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::frame::{Frame, Status};
use netsplit_sim::ids::{ClientId, Endpoint, NodeId, SiteId};
use netsplit_sim::setup::Position;
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::{Span, Time};

const SITES: &str = r#"
[protocol]
name = "raft"

[[sites]]
name = "tokyo"
latitude = 35.7
longitude = 139.7

[[sites]]
name = "london"
latitude = 51.5
longitude = -0.1

[[nodes]]
name = "n1"
site = "tokyo"

[[nodes]]
name = "n2"
site = "london"
x_km = 3
y_km = 4

[[clients]]
name = "c1"
site = "london"
"#;

/// What is wrong with [`SITES`] after a change.
fn wrong(old: &str, new: &str) -> String {
    assert!(SITES.contains(old), "{old}");
    match text::parse(&SITES.replacen(old, new, 1)) {
        Ok(_) => "nothing".to_owned(),
        Err(problems) => problems
            .iter()
            .map(|one| format!("{}: {}", one.field, one.message))
            .collect::<Vec<_>>()
            .join("\n"),
    }
}

#[test]
fn a_file_says_who_is_where() {
    let scenario = text::parse(SITES).expect("valid");
    let (tokyo, london) = (SiteId(0), SiteId(1));
    let (n1, n2, c1) = (Endpoint::from(NodeId(0)), Endpoint::from(NodeId(1)), Endpoint::from(ClientId(0)));
    assert_eq!((scenario.members(tokyo), scenario.members(london)), (vec![n1], vec![n2, c1]));
    assert_eq!((scenario.site_of(n1), scenario.site_of(c1)), (Some(tokyo), Some(london)));
    let written = text::write(&scenario);
    assert!(written.contains("site = \"london\"\nx_km = 3\ny_km = 4\n"), "{written}");
    assert!(!written.contains("region") && !written.contains("x_km = 0"), "{written}");
    assert_eq!(text::parse(&written), Ok(scenario));
    assert_eq!(Scenario::default().site_of(n1), None);
}

#[test]
fn what_is_wrong_with_sites_is_said() {
    assert_eq!(
        wrong("name = \"n1\"\nsite = \"tokyo\"", "name = \"n1\""),
        "nodes[1].site: missing; this scenario has sites, so every node and client needs one of them: tokyo or london"
    );
    assert_eq!(
        wrong("name = \"c1\"\nsite = \"london\"", "name = \"c1\"\nsite = \"paris\""),
        "clients[1].site: expected the name of a site (tokyo or london), but found \"paris\""
    );
    assert_eq!(
        wrong("name = \"n1\"", "name = \"london\""),
        "nodes[1].name: \"london\" is already the name of sites[2]"
    );
    assert_eq!(
        wrong("latitude = 35.7", "latitude = 95"),
        "sites[1].latitude: expected a number from -90 to 90, but found 95"
    );
    assert_eq!(
        wrong("latitude = 35.7\n", ""),
        "sites[1].latitude: missing; expected a number from -90 to 90"
    );
    assert_eq!(
        wrong("site = \"tokyo\"", "site = \"tokyo\"\nregion = 3"),
        "nodes[1].region: the region of a node is its site, so leave this out"
    );
    let none = "[protocol]\nname = \"raft\"\n[[nodes]]\nname = \"n1\"\nsite = \"tokyo\"";
    let problems = text::parse(none).expect_err("there are no sites");
    assert_eq!(
        problems[0].to_string(),
        "line 5: nodes[1].site: this scenario has no sites: describe them in [[sites]], each with its name, latitude and longitude"
    );
    let step =
        |action: &str| wrong("[[clients]]", &format!("[[script]]\nat = \"1s\"\n{action}\n[[clients]]"));
    assert!(
        step("action = \"lose\"\nsite = \"n1\"")
            .ends_with("expected the name of a site (tokyo or london), but found \"n1\"")
    );
    assert!(step("action = \"isolate\"\nsite = \"paris\"").ends_with(
        "expected the name of a site, node or client (tokyo, london, n1, n2 or c1), but found \"paris\""
    ));
}

#[test]
fn between_sites_light_follows_the_great_circle() {
    let scenario = text::parse(SITES).expect("valid");
    let km = scenario.site_distance_km(SiteId(0), SiteId(1));
    assert!((km - 9_560.0).abs() < 50.0, "{km}");
    assert_eq!(scenario.site_delay(SiteId(0), SiteId(1)), scenario.network.floor(km));
    let mut frame = Frame { all_links: true, ..Frame::default() };
    let mut session = Session::new(scenario.clone()).expect("valid");
    session.frame(&mut frame);
    assert_eq!(frame.links.len(), 3);
    for link in &frame.links {
        assert_eq!(link.distance_km.to_bits(), scenario.distance_km(link.a, link.b).to_bits());
        // n2 is five kilometres from the middle of its site, where the client is.
        let expected = if link.a == NodeId(0).into() { km } else { 5.0 };
        assert_eq!(link.distance_km.to_bits(), expected.to_bits());
        assert_eq!(link.floor, link.quality.floor(expected));
    }
    let osaka = Coordinates { latitude: 34.7, longitude: 135.5 };
    session.edit().act(Action::Site(SiteId(0), SiteAction::Move(osaka))).expect("possible");
    session.frame(&mut frame);
    let moved = scenario.sites[1].place.distance_km(osaka);
    assert_eq!(frame.links[0].distance_km.to_bits(), moved.to_bits());
    assert_eq!(frame.sites[0], osaka);
}

#[test]
fn what_happens_to_a_site_is_one_step_and_one_undo() {
    let mut session = Session::new(with_sites("raft", &[("tokyo", 3), ("london", 2)])).expect("valid");
    let tokyo = SiteId(0);
    let look = |session: &Session| {
        let mut frame = Frame::default();
        session.frame(&mut frame);
        let cut = frame.links.iter().filter(|link| link.cut_forward && link.cut_back).count();
        (cut, frame.nodes.iter().filter(|node| node.status == Status::Down).count())
    };
    // Three machines and a client at one end, two and a client at the other; clients have no link with each other.
    let deeds = [
        (SiteAction::CutOff, (3 * 3 + 2, 0), "isolated Tokyo"),
        (SiteAction::Rejoin, (0, 0), "reconnected Tokyo"),
        (SiteAction::Lose, (0, 3), "crashed every node in Tokyo"),
        (SiteAction::BringBack, (0, 0), "restarted every node in Tokyo"),
    ];
    for (n, (what, seen, said)) in deeds.into_iter().enumerate() {
        session.advance(Time::ZERO + Span::from_ms(500 * (n as u64 + 1)), u64::MAX);
        let before = look(&session);
        session.edit().act(Action::Site(tokyo, what)).expect("possible");
        assert_eq!((look(&session), session.scenario().script.len()), (seen, n + 1), "{said}");
        assert_eq!(session.describe_step(n), said);
        assert!(session.edit().undo());
        session.resume(u64::MAX);
        assert_eq!((look(&session), session.scenario().script.len()), (before, n), "{said}");
        assert!(session.edit().redo());
        session.resume(u64::MAX);
    }
    session.edit().act(Action::Site(tokyo, SiteAction::BringBack)).expect("possible");
    assert_eq!(session.describe_step(4), "restarted every node in Tokyo, which changed nothing");
}

#[test]
fn a_cut_off_site_can_work_on_by_itself() {
    let mut session = Session::new(with_sites("raft", &[("tokyo", 3), ("london", 2)])).expect("valid");
    session.advance(Time::ZERO + Span::from_s(2), u64::MAX);
    session.edit().act(Action::Site(SiteId(0), SiteAction::CutOff)).expect("possible");
    session.advance(Time::ZERO + Span::from_s(6), u64::MAX);
    let late = |client| {
        let operations = &session.cluster().history().operations;
        let since = Time::ZERO + Span::from_s(4);
        let is_done = |op: &&netsplit_sim::history::Operation| {
            op.client == ClientId(client) && op.invoked > since && op.version.is_some()
        };
        operations.iter().filter(is_done).count()
    };
    assert!(late(0) > 10, "three of five machines are in Tokyo");
    assert_eq!(late(1), 0, "London has no majority");
}

#[test]
fn a_program_that_names_no_site_is_told() {
    let mut scenario = with_sites("raft", &[("ashburn", 1), ("london", 1), ("tokyo", 1)]);
    scenario.clients[1].region = 7;
    let problems = Session::new(scenario.clone()).err().expect("there is no such site");
    assert_eq!(problems[0].to_string(), "clients[2].site: there is no site 7 in this scenario");
    scenario.clients[1].region = 1;
    let mut session = Session::new(scenario).expect("valid");
    let step = StepAction::Do(Action::Site(SiteId(9), SiteAction::Lose));
    assert!(session.edit().do_step(step).is_err());
    // Another machine is at the site of the last one, in its middle.
    let mut more = session.scenario().clone();
    more.resize_nodes(4);
    assert_eq!((more.nodes[3].region, more.nodes[3].position), (2, Position::default()));
    session.edit().replace(more).expect("valid");
}
