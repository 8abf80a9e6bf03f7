//! Tests the examples' pages, the errors in their answers, and the links to them.

use netsplit_scenario::Session;
use netsplit_scenario::format::toml_tree;

use super::{SITE, between, content, content_folder};
use crate::cache::BuildCache;
use crate::content::term_path;
use crate::examples::{
    self,
    answer::Answer,
    play::{Played, play},
};

#[test]
#[ignore = "slow"]
fn the_terms_scenes_and_lessons_that_an_example_names_link_to_it() {
    let content = content();
    assert!(content.examples.iter().any(|example| !example.scenes.is_empty()));
    for example in &content.examples {
        let terms = example.terms.iter().map(|name| term_path(content.term_called(name).expect(name)));
        let scenes = example.scenes.iter().map(|id| content.book.path_of_scene(id).expect(id));
        for path in terms.chain(scenes).chain(example.lessons.iter().map(|id| format!("teach/{id}/"))) {
            let page = SITE.get(&format!("{path}index.html")).expect(&path);
            assert!(
                page.contains(&example.path()) || page.contains(&example.lab_path()),
                "{path} lacks {}",
                example.id
            );
        }
    }
}

#[test]
#[ignore = "slow"]
fn the_search_and_the_list_leave_out_only_retired_examples() {
    for text in [&SITE["search.txt"], &SITE["examples/index.html"]] {
        let ids = ["overlapping-quorums", "fifth-node-modulo", "quorum-of-three"];
        assert_eq!(ids.map(|id| text.contains(&format!("examples/{id}/"))), [true, true, false]);
    }
}

/// Plays the manual's answer on the manual's run, after one replacement in the answer.
fn play_manual(old: &str, new: &str) -> Result<Vec<Played>, String> {
    play_from("answers/replication/far-backup.toml\n", old, new)
}

fn play_choice(old: &str, new: &str) -> Result<Vec<Played>, String> {
    play_from("answers/choices/far-backup.toml\n", old, new)
}

/// `file` ends the first line of the example.
fn play_from(file: &str, old: &str, new: &str) -> Result<Vec<Played>, String> {
    let manual = include_str!("../../../docs/author/other-content.md");
    let run = between(manual, "runs/replication/far-backup.toml\n", "```")[0];
    let text = between(manual, file, "```")[0];
    assert!(text.contains(old), "{old}");
    let answer = Answer::parse("a.toml", &text.replacen(old, new, 1), toml_tree::read(run).unwrap());
    play(&answer.map_err(|problems| format!("a.toml: {}", problems[0]))?, &BuildCache::default())
}

#[test]
fn an_answer_gets_its_numbers_and_links_from_the_run() {
    let played = play_manual("", "").unwrap();
    let bars: Vec<&str> = played.iter().map(|one| one.bars[0].text.as_str()).collect();
    assert_eq!(bars, ["100%", "0%", "100%", "100%"]);
    // Light in fibre needs 60 ms to the backup and back.
    let ms: f64 = between(&played[0].say, "takes ", "\u{a0}ms")[0].parse().unwrap();
    assert!((60.0..70.0).contains(&ms), "{ms}");
    let (mut session, until, hash) = Session::open(&played[1].code).unwrap();
    session.seek(until, u64::MAX);
    assert_eq!((until.0, hash), (5_900_000_000, Some(session.hash())));
}

#[test]
fn a_moment_with_figures_names_their_period() {
    let period = |old: &str, new: &str, moment: usize| {
        play_manual(old, new).unwrap().swap_remove(moment).period.unwrap_or_default().replace('\u{a0}', " ")
    };
    assert_eq!(period("", "", 1), "Measured from 2 s to 5.9 s.");
    let with_caption =
        |say: &str| period("say = \"Writes continue,", &format!("bars = []\nsay = \"{say}"), 3);
    assert_eq!(with_caption("Writes continue,"), "");
    assert_eq!(with_caption("{diverged_keys} keys differ,"), "Measured at 5.9 s.");
    assert_eq!(with_caption("{thrown_away_writes} are lost,"), "Measured from 0 s to 5.9 s.");
    assert_eq!(
        with_caption("{thrown_away_writes} of {write.count} are lost,"),
        "Measured from 2 s to 5.9 s. Lost writes are counted from the start."
    );
}

#[test]
#[ignore = "slow"]
fn every_moment_with_figures_has_its_period_on_the_page() {
    for example in &content().examples {
        let Some(answer) = example.answer.as_ref().filter(|answer| answer.choice().is_none()) else {
            continue;
        };
        let page = &SITE[&format!("{}index.html", example.path())];
        let mut captions = between(page, "<figcaption>", "</figcaption>");
        captions.extend(between(page, "id=\"contrast\"", "</section>"));
        assert_eq!(captions.len(), answer.moments.len(), "{}", example.id);
        for (moment, caption) in answer.moments.iter().zip(captions) {
            let has_figures = !moment.picture.bars.is_empty() || moment.say.words.contains('{');
            assert_eq!(
                caption.contains("<p class=\"period\">Measured "),
                has_figures,
                "{}: {caption}",
                example.id
            );
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_mistake_in_an_answer_is_reported_with_its_file_and_line() {
    for (old, new, error) in [
        (
            "share = 0",
            "share = 0.5",
            "line 20: moments[2].claims[1]: this is not true at that moment: write.success_share is 0",
        ),
        ("{write.p50_ms}", "55ms", "line 12: moments[1].say: no claim checks the number 55"),
        ("until it returns", "for 4 s", "line 2: answer: no claim checks the number 4"),
        ("until it returns", "for {write.max_ms}", "line 2: answer: only `say` can have a measure"),
        ("p50_ms", "p51_ms", "line 12: moments[1].say: write.p51_ms has no value"),
        ("write.success_share", "write.sucess", "line 7: bars[1].value: write.sucess has no value"),
        ("[contrast]", "[[moments]]", "expected three [[moments]], found 4"),
        ("[contrast]", "[contrast]\nbeside = 4", "beside: expected"),
        ("from_ms = 7000", "from_ms = 9500", "moments[3].from_ms: expected a time before at_ms"),
        ("\"n2\"", "\"n7\"", "its run is invalid: line 6: "),
    ] {
        let found = play_manual(old, new).err().expect(error);
        assert!(found.starts_with("a.toml: ") && found.contains(error), "{found}");
    }
}

#[test]
fn every_answer_belongs_to_an_example() {
    let topics = std::fs::read_dir(content_folder().join("answers")).unwrap();
    let examples = examples::read(&content_folder()).unwrap();
    for file in topics.flat_map(|topic| std::fs::read_dir(topic.unwrap().path()).unwrap()) {
        let file = file.unwrap().path().display().to_string();
        assert!(examples.iter().flat_map(|one| &one.answer).any(|answer| answer.file == file), "{file}");
    }
}

#[test]
#[ignore = "slow"]
fn an_examples_page_has_a_linked_picture_of_each_moment_and_no_program() {
    for example in &content().examples {
        let Some(answer) = &example.answer else { continue };
        let page = &SITE[&format!("{}index.html", example.path())];
        for number in 1..=answer.moments.len() {
            let name = format!("{}-{number}", example.id);
            assert!(
                page.contains(&format!("stills/{name}-")) && page.contains(&format!("picture={name}\"")),
                "{name}"
            );
        }
        assert!(
            !page.contains(".wasm") && SITE["previews.json"].contains(&format!("stills/{}-2-", example.id))
        );
        assert_eq!(page.contains("data-choice-page"), answer.choice().is_some(), "{}", example.id);
    }
    let page = &SITE["examples/stale-cache/index.html"];
    assert!(page.contains("picture=stale-cache-2\" class=\"action filled\">Try it in the lab"), "{page}");
    let contrast = between(page, "id=\"contrast\"", "</section>")[0];
    assert_eq!(between(contrast, "stills/stale-cache-", "-"), ["2", "4"]);
    for term in ["consistent-hashing", "shard", "siblings", "hinted-handoff"] {
        assert!(SITE[&format!("glossary/{term}/index.html")].contains("stills/"), "{term}");
    }
}

#[test]
fn a_choice_measures_both_designs_in_each_situation() {
    let played = play_choice("", "").unwrap();
    let figures: Vec<f64> = played.iter().map(|one| one.figure.as_ref().unwrap().value.unwrap()).collect();
    // Light in fibre needs 60 ms to the backup and back.
    assert!(figures[0] > 60.0 && figures[3] < 10.0, "{figures:?}");
    assert_eq!([figures[1], figures[4], figures[2]], [0.0, 1.0, 0.0]);
    assert!(figures[5] > 0.0);
}

#[test]
#[ignore = "slow"]
fn a_mistake_in_a_choice_is_reported_and_so_is_an_unfair_page() {
    let lost = "label = \"writes lost\", singular = \"write lost\", better = \"lower\"";
    for (old, new, error) in [
        (lost, "label = \"lost\", better = \"higher\"", "“Synchronous” is better at no moment"),
        ("question =", "why_no_win = \"None.\"\nquestion =", "line 1: why_no_win: each design wins a moment"),
        ("thrown_away_writes > 0", "thrown_away_writes = 0", "moments[3].b.claims[1]: this is not true"),
        ("value = \"write.p50_ms\"", "value = \"write.p51_ms\"", "write.p51_ms has no value at any moment"),
        ("better = \"lower\"", "better = \"low\"", "moments[1].figure.better: expected"),
        ("\nb = { say = \"The primary replies", "\nc = { say = \"The primary replies", "moments[1]."),
        ("[[designs]]", "[[systems]]", ""),
        ("is nearby.", "is 5 km away.", "designs[1].if: no claim checks the number 5"),
        ("names = [", "names = [\"a\", ", "systems[1].names: expected a text for each design"),
    ] {
        let found = play_choice(old, new).err().expect(error);
        assert!(found.starts_with("a.toml: ") && found.contains(error), "{error}: {found}");
    }
}

#[test]
#[ignore = "slow"]
fn the_start_page_and_a_choices_chapter_lead_to_it_and_it_names_real_systems() {
    let content = content();
    assert!(
        SITE["index.html"].contains("examples/#choices")
            && SITE["examples/index.html"].contains("id=\"choices\"")
    );
    for example in &content.examples {
        let Some((answer, choice)) = example.answer.as_ref().zip(example.choice()) else { continue };
        let chapter = &SITE[&format!("book/{}/index.html", answer.chapter.unwrap())];
        assert!(chapter.contains(&example.path()) || chapter.contains("examples/#choices"), "{}", example.id);
        assert!(choice.systems.len() >= 3 && !example.terms.is_empty(), "{}", example.id);
    }
    let results = between(&SITE["examples/sync-or-async/index.html"], "data-result=\"", "\"");
    assert_eq!(results, ["worse", "better", "worse", "better", "better", "worse"]);
    let page = &SITE["examples/sync-or-async/index.html"];
    let overview = between(page, "class=\"six-figures\"", "</table>")[0];
    assert_eq!(between(overview, "<em>", "</em>"), ["Faster", "More available", "More durable"]);
    assert_eq!(between(overview, "translate=\"no\">", "</b>").len(), 6);
    assert!(!page.contains("Measured from"), "it has only single requests");
}
