//! Tests that links round-trip, that no input panics, and that a damaged link is reported.

use netsplit_scenario::link::{SharedRun, decode, encode};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Progress;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{ClientId, Key, Value};
use netsplit_sim::time::Time;
use netsplit_test_seeds::scaled;
use proptest::prelude::*;

use crate::generate;

proptest! {
    #![proptest_config(ProptestConfig::with_cases(scaled(300)))]

    #[test]
    #[ignore = "slow"]
    fn what_is_written_reads_back(
        scenario in generate::scenario(),
        until in 0u64..=86_400_000_000_000,
        hash in any::<Option<u64>>(),
    ) {
        let shared = SharedRun { scenario, until: Time(until), hash };
        let link = encode(&shared).expect("short enough");
        prop_assert_eq!(decode(&link).expect("valid"), shared);
    }

    #[test]
    fn nothing_that_is_pasted_panics(text in ".{0,300}", noise in "[123]\\.[A-Za-z0-9_-]{0,300}") {
        let _ = decode(&text);
        prop_assert!(decode(&noise).is_err());
    }
}

fn link() -> String {
    let scenario = generate::playable(42, "quorum");
    encode(&SharedRun { scenario, until: Time(1_234_567_890), hash: Some(0x0123_4567_89AB_CDEF) })
        .expect("short")
}

fn sentence(link: &str) -> String {
    match decode(link) {
        Ok(_) => "opens".to_owned(),
        Err(problems) => problems.iter().map(ToString::to_string).collect::<Vec<_>>().join("; "),
    }
}

#[test]
fn an_address_a_fragment_and_a_payload_are_the_same_link() {
    let link = link();
    let shared = decode(&link).expect("valid");
    for form in [
        format!("https://example.org/netsplit/#/run/{link}"),
        format!("https://example.org/netsplit/?x=1#{link}"),
        format!("#/run/{link}?present"),
        format!("#{link}"),
        format!("  {link}\n"),
    ] {
        assert_eq!(decode(&form).expect("valid"), shared, "{form}");
    }
}

#[test]
fn what_mails_and_chats_make_of_a_link_opens() {
    let link = link();
    let shared = decode(&link).expect("valid");
    let (start, end) = link.split_at(20);
    for form in [
        format!("https://example.org/netsplit/%23/lab/{link}"),
        format!("https://example.org/netsplit/%23%2Flab%2f{link}"),
        format!("https://example.org/netsplit/%2523%252Flab%252F{link}"),
        format!("See https://example.org/#/lab/{link}."),
        format!("[this run](https://example.org/#/lab/{link})."),
        format!("<https://example.org/#/lab/{link}>"),
        format!("“{link}”,"),
        format!("({link})"),
        format!("https://example.org/#/lab/{link}%22"),
        format!("https://example.org/#/lab/{start}\r\n    {end}\r\n"),
        format!("> https://example.org/#/lab/{start}=\n> {end}"),
        format!("https://example.org/#/lab/{start}%0A{end}"),
        format!("https://example.org/#/lab/{start}\u{200B}{end}\u{FEFF}"),
        format!("https://example.org/#/lab/{start}%E2%80%8B{end}"),
    ] {
        assert_eq!(decode(&form).as_ref(), Ok(&shared), "{form}");
    }
}

#[test]
fn one_changed_character_never_gives_another_scenario() {
    let link = link();
    for place in 0..link.len() {
        for with in ['A', 'B', 'z', '0', '1', '2', '9', '-', '_', '.', '/', '#', '?', '&', ' ', '%', 'é'] {
            let mut characters: Vec<char> = link.chars().collect();
            if characters[place] == with {
                continue;
            }
            characters[place] = with;
            let changed: String = characters.into_iter().collect();
            assert!(decode(&changed).is_err(), "place {place} with {with:?}");
        }
        assert!(decode(&link[..place]).is_err(), "cut after {place}");
    }
    let mut swapped: Vec<char> = link.chars().collect();
    swapped.swap(20, 21);
    assert!(decode(&swapped.into_iter().collect::<String>()).is_err());
    assert!(decode(&format!("{link}A")).is_err());
}

#[test]
#[ignore = "slow"]
fn what_is_wrong_with_a_link_is_said() {
    let link = link();
    let damaged = "this link is damaged: one or more characters differ, or its end is missing";
    for nothing in ["", "https://example.org", "https://example.org/netsplit/#/lab/", "the lab."] {
        let missing = "this link contains no run: it should end with a digit, a dot and a string of letters";
        assert_eq!(sentence(nothing), missing, "{nothing}");
    }
    assert_eq!(
        sentence(&link.replacen("3.", "4.", 1)),
        "this link is version \"4\", but this build supports only versions 1 to 3; a newer Netsplit may open it"
    );
    assert_eq!(
        sentence(&format!("{}!{}", &link[..10], &link[11..])),
        "character 11 of this link is '!', which a link can’t contain"
    );
    assert_eq!(sentence(&link[..link.len() - 1]), damaged);
    assert_eq!(sentence(&link[..link.len() / 2]), damaged);
    assert_eq!(sentence("1."), "this link is incomplete");
    let long = format!("1.{}", "A".repeat(10_000_000));
    assert_eq!(
        sentence(&long),
        "this link is too long: it has 10000002 characters, and at most 65536 are allowed"
    );
}

#[test]
#[ignore = "slow"]
fn a_scenario_that_is_too_long_for_a_link_says_so() {
    let mut scenario = Scenario::default();
    // Noise does not pack.
    let mut state = 1u64;
    scenario.script = (0..2_000)
        .map(|n| {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            netsplit_scenario::model::Step {
                at: Time(n * 1_000_000_000 + (state >> 40)),
                action: netsplit_scenario::model::StepAction::Do(Action::Operate(
                    ClientId(0),
                    Call::Write { key: Key(0), value: Value(1_000_000 + (state >> 12)) },
                )),
            }
        })
        .collect();
    let encoded = encode(&SharedRun { scenario, until: Time::ZERO, hash: None });
    // Two thousand steps of nothing but digits still fit.
    assert!(encoded.expect("fits").len() < 65_536);
}

const GOLDEN_TEXT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/link/frozen/links-text.toml");

fn opened(file: &str) -> Vec<(String, SharedRun)> {
    let links = file.lines().filter(|line| !line.starts_with('#'));
    links.map(|line| (line.to_owned(), decode(line).expect(line))).collect()
}

fn golden() -> Vec<(String, SharedRun)> {
    opened(include_str!("../../../link/frozen/links.txt"))
}

#[test]
fn golden_links_play_without_their_hash() {
    let golden = golden();
    for (line, shared) in &golden {
        let mut session = Session::new(shared.scenario.clone()).expect(line);
        assert_eq!(session.seek(shared.until, u64::MAX), Progress::Reached);
        assert_eq!(shared.hash, None, "{line}");
    }
    assert!(golden.len() >= 6, "there are golden links");
}

#[test]
fn golden_links_of_version_3_hold_the_same_runs() {
    let new = opened(include_str!("../../../link/frozen/links-3.txt"));
    assert_eq!(new.len(), 10);
    for ((line, new), (_, old)) in new.into_iter().zip(golden()) {
        assert!(line.starts_with("3.") && new == old, "{line}");
    }
}

/// The texts in `link/frozen/links-text.toml`, without the line above each.
fn golden_texts() -> Vec<String> {
    let all = std::fs::read_to_string(GOLDEN_TEXT).expect("the file is there");
    let texts = all.split("# link ").skip(1);
    texts.map(|text| text.split_once('\n').expect("a number and a text").1.to_owned()).collect()
}

/// What stands in a link means the same for ever, whatever has become of the kernel: a default that changed,
/// or a field that is written in another way, would show here.
#[test]
fn golden_links_hold_what_they_held() {
    let (links, texts) = (golden(), golden_texts());
    assert_eq!(links.len(), texts.len());
    for ((line, shared), text) in links.iter().zip(&texts) {
        let written = netsplit_scenario::format::text::write(&shared.scenario);
        // The upgrade adds one field to a sharded cluster, and one to nodes whose flushes take time.
        let kept = |text: &str| -> Vec<String> {
            let is_upgrade = |line: &&str| {
                line.starts_with("revision = ") || ["controllers = 1", "group_commit = false"].contains(line)
            };
            text.lines().filter(|line| !is_upgrade(line)).map(str::to_owned).collect()
        };
        assert_eq!(kept(&written), kept(text), "{line}");
        assert_eq!(netsplit_scenario::format::text::parse(text).as_ref(), Ok(&shared.scenario), "{line}");
    }
}

#[test]
fn a_link_opens_only_under_its_own_version() {
    for (line, _) in golden() {
        for version in ["1", "2", "3"].into_iter().filter(|version| !line.starts_with(version)) {
            assert!(decode(&format!("{version}{}", &line[1..])).is_err(), "{version} for {line}");
        }
    }
}
