//! The cache saves work, and never changes the site.

use std::cell::Cell;
use std::fs;

use netsplit_content::scene::cache::Cache;
use netsplit_content::scene::pack::{SceneFile, for_stage, for_stage_cached};
use netsplit_content::scene::{Stage, read};
use netsplit_scenario::format::toml_tree;

use super::{ADDRESS, BuildCache, CACHE, MANUAL, SITE, TERMS, content_folder, files, real_scene, with_added};

#[test]
fn only_the_same_build_gets_a_stored_result_and_only_a_whole_one() {
    let parent = std::env::temp_dir().join(format!("netsplit-cache-{}", std::process::id()));
    let open = |build: u8| BuildCache::for_build(&parent, build).unwrap();
    let first_in = |folder| fs::read_dir(folder).unwrap().next().unwrap().unwrap().path();
    open(1).put("a", "two\nlines");
    assert_eq!([open(1).get("a").as_deref(), open(1).get("b").as_deref()], [Some("two\nlines"), None]);

    let file = first_in(first_in(parent.clone()));
    fs::write(&file, fs::read_to_string(&file).unwrap().trim_end_matches('s')).unwrap();
    assert_eq!(open(1).get_or_compute("a", || "again".to_owned()), "again");

    fs::write(parent.join("terms.txt"), "").unwrap();
    assert_eq!(open(2).get("a"), None);
    assert!(!file.exists() && parent.join("terms.txt").exists());
    fs::remove_dir_all(parent).unwrap();
}

#[derive(Default)]
struct CountingCache {
    cache: BuildCache,
    puts: Cell<usize>,
}

impl Cache for CountingCache {
    fn get(&self, input: &str) -> Option<String> {
        self.cache.get(input)
    }

    fn put(&self, input: &str, result: &str) {
        self.puts.update(|puts| puts + 1);
        self.cache.put(input, result);
    }
}

#[test]
fn an_edit_of_a_slider_measures_only_the_stops_that_it_affects() {
    let text = real_scene("1/utilisation.toml").replace("lasts_ms = 60000", "lasts_ms = 3000");
    let cache = CountingCache::default();
    for (old, new, measured) in [
        ("", "", 4),
        ("say = \"The server", "\nsay = \"Our server", 0),
        ("per_second = 20", "per_second = 25", 1),
        ("lasts_ms = 3000", "lasts_ms = 2900", 4),
        ("y = \"read.mean_ms", "y = \"read.p99_ms", 4),
    ] {
        assert!(text.contains(old), "{old}");
        let (file, tree) = ("a.toml".to_owned(), toml_tree::read(&text.replace(old, new)).unwrap());
        let one = SceneFile { scene: read::scene(&file, &tree, &[]).unwrap(), file, tree };
        assert_eq!(for_stage_cached([&one], Stage::Slider, &cache), for_stage([&one], Stage::Slider));
        assert_eq!(cache.puts.take(), measured, "{new}");
    }
}

#[test]
#[ignore = "slow"]
fn after_edits_a_filled_cache_gives_the_same_site_as_an_empty_one() {
    let before = &*SITE;
    let edited = [
        ("challenges/01-shop.toml", "longitude = -77.5", "longitude = -120.0"),
        ("chapters/3/happened-before.toml", "Chie", "Cleo"),
        ("styles/diagram.css", "stroke-width: 2", "stroke-width: 7"),
    ]
    .map(|(file, old, new)| {
        let text = fs::read_to_string(content_folder().join(file)).unwrap();
        assert!(text.contains(old), "{file}");
        (file.to_owned(), text.replace(old, new))
    });
    let [cached, fresh] = with_added("cache", &edited, |folder| {
        [&*CACHE, &BuildCache::default()]
            .map(|cache| files(folder, &TERMS, &MANUAL, Some(ADDRESS), cache).unwrap())
    });
    assert_eq!(fresh.keys().find(|file| cached[*file] != fresh[*file]), None);
    for file in ["challenges/shop/index.html", "book/3/happened-before/index.html", "covers/paxos.svg"] {
        assert!(before[file] != fresh[file], "{file} shows no edit");
    }
}
