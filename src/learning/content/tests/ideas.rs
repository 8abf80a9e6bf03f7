//! Lists the ideas of the book's first chapter, and checks that each has a scene, guided run or glossary term with a
//! claim that demonstrates it. Other tests check the claims themselves.

use super::*;
use crate::slider::setup::Setup;

enum Seen {
    /// A scene or a guided run claims this.
    Claim(&'static str, &'static str),
    /// A term claims this of its run.
    Term(&'static str, &'static str),
}

use Seen::{Claim, Term};

type Idea = (u32, &'static str, &'static [Seen]);

const IDEAS: &[Idea] = &[
    // Distributed systems at a high level.
    (
        1,
        "a problem that no longer fits on one computer",
        &[Claim("town", "read.success_share < 0.75 and utilisation.london > 0.95")],
    ),
    (
        2,
        "big or small machines for the same money",
        &[
            Claim("town", "price_per_hour = b.price_per_hour"),
            Claim("town", "price_per_hour = 2 * b.price_per_hour"),
        ],
    ),
    (
        3,
        "the edge of big machines melts as the cluster grows",
        &[Claim(
            "big-or-many",
            "b.job.Chie.mean_ms / job.Chie.mean_ms < b.job.Chie.mean_ms@c64 / job.Chie.mean_ms@c64 < b.job.Chie.mean_ms@c32 / job.Chie.mean_ms@c32",
        )],
    ),
    (4, "more machines bring overhead", &[Claim("table", "throughput_per_s = 800 * 10 / 24 +- 20")]),
    // Scalability.
    (
        5,
        "scalable: more load is met by more machines",
        &[Claim("seats", "b.query_all.max_ms < 1.02 * query_all.max_ms@r100")],
    ),
    (
        6,
        "growing in size",
        &[
            Claim("seats", "query_all.max_ms > 9.9 * query_all.max_ms@r100"),
            Claim("seats", "read.max_ms = read.max_ms@r100 and b.read.max_ms = read.max_ms"),
        ],
    ),
    (7, "growing across the world", &[Claim("copy", "chie.look_ms < 1"), Claim("copy", "chie.buy_ms > 95")]),
    (
        8,
        "growing without more people to run it",
        &[Claim("nights", "bo.nights >= 26"), Claim("nights", "bo.nights <= 2")],
    ),
    // Performance.
    (
        9,
        "performance is work for time and resources",
        &[Claim("bus", "utilisation.server < 0.1 and write.mean_ms > 3 * write.mean_ms@b8")],
    ),
    (
        10,
        "batches: throughput against latency",
        &[
            Claim("bus", "throughput_per_s = 400 +- 2 and queue.server.max = 8"),
            Claim("bus", "availability@b4 < 1 and batch.wait_ms@b16 > batch.wait_ms"),
        ],
    ),
    (
        11,
        "low utilisation",
        &[
            Claim("till", "utilisation.server = 0.5 +- 0.02 and read.mean_ms * (1 - 0.5) = 10 +- 2"),
            Claim("till", "utilisation.server = 0.8 +- 0.02 and read.mean_ms * (1 - 0.8) = 10 +- 2"),
            Claim("till", "utilisation.server = 0.9 +- 0.02 and read.mean_ms * (1 - 0.9) = 10 +- 2"),
        ],
    ),
    (
        12,
        "latency is the time until something is visible",
        &[Claim("news", "tokyo.shows.ada.at_ms > cairo.shows.ada.at_ms")],
    ),
    (
        13,
        "where nothing happens, nothing is latent",
        &[Claim(
            "time-until-visible",
            "read.count@quiet = 1 and read.stale_count@quiet = 0 and diverged_keys@quiet = 0",
        )],
    ),
    (
        14,
        "no money buys a faster light",
        &[
            Claim("money", "ada.bought.at_ms <= 64"),
            Claim("light-floor", "link.Ada.Tokyo.light_ms@line = 95.6 +- 0.01 and write.min_ms@line >= 95.6"),
        ],
    ),
    (
        15,
        "each operation needs some work of the hardware",
        &[Claim(
            "light-floor",
            "write.min_ms@computer >= 95.6 and write.min_ms@first > write.min_ms@computer + 20",
        )],
    ),
    (
        16,
        "what distance costs depends on the question",
        &[Claim("copy", "chie.look_ms < 1"), Claim("copy", "ada.buy_ms > 95")],
    ),
    (
        17,
        "a query of everything waits for the slowest",
        &[Claim("band", "slow.share = 1 - 0.99 ^ 30 +- 0.03")],
    ),
    // Availability.
    (
        18,
        "availability is uptime by all time",
        &[Claim(
            "a-year-in-a-minute",
            "availability_by_time@one = 0.9 +- 0.04 and availability_by_time@one = node.n1.up_share@one +- 0.005",
        )],
    ),
    (
        19,
        "availability in nines",
        &[
            Claim("year", "0.88 < ada.up_share < 0.92"),
            Claim("year", "0.99 <= ada.up_share < 0.993"),
            Claim("year", "0.9975 < ada.up_share < 0.9996"),
        ],
    ),
    (
        20,
        "what must not fail together",
        &[
            Claim("fire", "one.down and two.down and three.down"),
            Claim("fire", "one.down and two.up and two.shows.ada and two.shows.bo and two.shows.chie"),
        ],
    ),
    (
        21,
        "more components fail more often",
        &[Claim("nights", "bo.nights <= 4"), Claim("nights", "bo.nights >= 26")],
    ),
    (
        22,
        "a steady system of shaky parts",
        &[
            Claim("shaky", "one.up_share > ada.up_share"),
            Claim("reliable-from-unreliable", "availability@any > availability@majority + 0.02"),
        ],
    ),
    (
        23,
        "availability is more than uptime",
        &[Claim("street", "one.up_share > 0.99"), Claim("street", "ada.up_share < 0.8")],
    ),
    (
        24,
        "first say which faults are to be survived",
        &[
            Term("failure model", "told.bo = 1 and client.ada.success_share = 1 and holds.n3.k1 = 0"),
            Term("failure model", "told.bo = 1 and not told.ada = 1 and told.ada.count = 1"),
        ],
    ),
    // What prevents us from achieving good things.
    (
        25,
        "more machines talk more",
        &[
            Claim("table", "(messages - 2 * operations) / write.count = 6 +- 0.4"),
            Claim("table", "(messages - 2 * operations) / write.count = 14 +- 0.6"),
        ],
    ),
    (
        26,
        "somebody always has the long way",
        &[Claim("copy", "chie.buy_ms < 1"), Claim("copy", "ada.buy_ms > 95")],
    ),
    (
        27,
        "an agreement in numbers",
        &[
            Claim("promises", "thrown_away_writes = 0 and write.p50_ms <= 20"),
            Claim("promises", "thrown_away_writes = 0 and write.p50_ms > 20"),
        ],
    ),
    // Abstractions and models.
    (
        28,
        "an old answer need not be a mistake",
        &[Claim("error-or-anomaly", "read.stale_share@weak > 0.15 and read.stale_share@buggy > 0.15")],
    ),
    (
        29,
        "without a limit on delay, no time to wait is right",
        &[
            Term(
                "failure detector",
                "noted.n2.suspects-a-node = 1 and noted.n3.suspects-a-node = 1 and leads.n2",
            ),
            Claim("patience", "false_alarms > 1"),
        ],
    ),
    (
        30,
        "a crash and a cut look the same",
        &[
            Claim("silence", "cut and cairo.up"),
            Claim(
                "be-the-node",
                "seen.London.fingerprint@cut = seen.London.fingerprint@crash = seen.London.fingerprint@pause",
            ),
        ],
    ),
    (
        31,
        "machines that lie, and how many outvote them",
        &[
            Term("Byzantine fault", "told.bo = 1 and not told.ada = 1 and told.ada.count = 1"),
            Claim("byzantine-failure", "meters.forged_reads@newest > 0 and meters.forged_reads = 0"),
            Term("masking quorum", "told.bo = 1 and told.bo.count = 1"),
        ],
    ),
    (
        32,
        "strong and weak consistency",
        &[Claim("curtain", "chie.slip = 2"), Claim("curtain", "chie.slip = 0")],
    ),
    (
        33,
        "the hard choice during a cut",
        &[
            Claim("start", "seat.7.twice + ada.refused * chie.refused = 1"),
            Claim(
                "refuse-or-accept",
                "client.Ada.success_share@one = 1 and client.Chie.success_share@one = 0",
            ),
        ],
    ),
    (
        34,
        "several copies that act as one",
        &[Claim("curtain", "chie.slip = 0"), Claim("curtain", "chie.wait_ms > 80")],
    ),
    (
        35,
        "a weaker promise leaves more freedom",
        &[Claim(
            "strong-against-eventual",
            "read.p50_ms@whole > b.read.p50_ms@whole + 5 and write.p50_ms@whole > b.write.p50_ms@whole + 5",
        )],
    ),
    (
        36,
        "it helps to know what lies together",
        &[Claim(
            "leaky-abstractions",
            "scan.shards_mean@one = 5 and scan.shards_mean@eight = 1 and scan.p50_ms@eight < scan.p50_ms@one / 2",
        )],
    ),
    // Design techniques.
    (
        37,
        "A and B are split, C is copied",
        &[
            Claim("lightning", "london.keeps = 8 and cairo.keeps = 8 and tokyo.keeps = 8"),
            Claim("lightning", "bo.bought and cairo.down"),
            Claim(
                "partition-and-replicate",
                "range.1.4.success_share@down = 1 and range.9.12.success_share@down = 1 and range.5.8.success_share@down = 0",
            ),
        ],
    ),
    (
        38,
        "split, each machine looks at less",
        &[Claim("seats", "b.query_all.max_ms < 1.02 * query_all.max_ms@r100")],
    ),
    (
        39,
        "parts fail by themselves",
        &[Claim(
            "partition-and-replicate",
            "range.1.8.success_share@down = 0.5 +- 0.1 and available.keys@down = 0.666667 +- 0.000001",
        )],
    ),
    (
        40,
        "by range or by hash",
        &[
            Claim("rows", "balance.max_over_mean@range = 2.36 +- 0.15 and 4 * 1.833 / 3.103 = 2.36 +- 0.01"),
            Claim("moving", "moved.keys@four = 19 and keys.Rio@four = 7"),
            Claim(
                "moving",
                "moved.keys@four = 6 and keys.Rio@four = 6 and keys.London@three - keys.London@four = 6",
            ),
        ],
    ),
    (
        41,
        "the access pattern decides where to split",
        &[
            Claim("rows", "scan.shards_mean@range = 1 and scan.shards_mean@hash = 3"),
            Claim("rows", "1.05 < balance.max_over_mean@hash < 1.6"),
        ],
    ),
    (
        42,
        "parts grow at different rates",
        &[Claim("hot-shards", "load.Tokyo@early > 0 and load.Cairo@early / load.Cairo@none = 1 +- 0.02")],
    ),
    (
        43,
        "copies share the work of readers",
        &[Term("replication", "utilisation.n1 + utilisation.n2 > 1.2 and read.p99_ms < 100")],
    ),
    (
        44,
        "a cache is quick because it does not ask",
        &[
            Claim("photo", "chie.asked = 60 and not chie.misled"),
            Claim("photo", "chie.asked = 4 and 2 < chie.misled <= 15"),
            Claim("photo", "chie.asked = 1 and chie.misled > 20"),
        ],
    ),
    (
        45,
        "copies keep a store open",
        &[Claim("reliable-from-unreliable", "availability@any = 1 - (1 - up_share@any) ^ 3 +- 0.005")],
    ),
    (
        46,
        "copies disagree, and that is where trouble begins",
        &[Claim("moment", "ada.bought and chie.bought and london.shows.ada and tokyo.shows.chie")],
    ),
    (
        47,
        "copies can’t be programmed as if there were one",
        &[Claim("count", "london.counts = 10 and tokyo.counts = 10")],
    ),
    (
        48,
        "a weaker promise is not harder, but different",
        &[Claim("count", "london.counts = 20 and tokyo.counts = 20")],
    ),
    (
        49,
        "the trade decides which promise it needs",
        &[
            Claim("evening", "read.stale_share > 0.15 and read.success_share = 1"),
            Claim("evening", "read.stale_share = 0 and read.success_share < 0.85"),
        ],
    ),
];

/// What a term says in its file.
fn entry(name: &str) -> String {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../static/terms");
    let files = std::fs::read_dir(folder)
        .expect("terms")
        .filter_map(|file| std::fs::read_to_string(file.ok()?.path()).ok());
    let all: String = files.collect();
    let (_, after) =
        all.split_once(&format!("\nname = \"{name}\"\n")).unwrap_or_else(|| panic!("there is no {name}"));
    after.split("[[terms]]").next().unwrap_or_default().to_owned()
}

#[test]
fn every_idea_of_the_chapter_is_shown_and_measured() {
    let numbers: Vec<u32> = IDEAS.iter().map(|(number, ..)| *number).collect();
    assert_eq!(numbers, (1..=49).collect::<Vec<_>>());
    let files = files();
    let claims = |slug: &str| -> Vec<Condition> {
        let scene = &files.iter().find(|one| one.scene.slug == slug).expect(slug).scene;
        let rounds = Setup::read(scene).into_iter().flat_map(|slider| slider.rounds);
        let of_stops = rounds.flat_map(|round| round.stops).flat_map(|stop| stop.claims);
        scene.beats.iter().flat_map(|beat| beat.claims.clone()).chain(of_stops).collect()
    };
    for (number, idea, seen) in IDEAS {
        assert!(!seen.is_empty(), "{number}: {idea}");
        for seen in *seen {
            match seen {
                Claim(slug, claim) => {
                    let wanted = Condition::parse(claim).expect(claim);
                    assert!(claims(slug).contains(&wanted), "{number}, {idea}: {slug} doesn’t claim {claim}");
                }
                Term(name, claim) => {
                    assert!(entry(name).contains(claim), "{number}, {idea}: {name} doesn’t claim {claim}");
                }
            }
        }
    }
}

/// The storage half of the first idea, which “Size scalability” states under “Why?”.
#[test]
fn a_thousand_records_need_ten_servers_that_hold_a_hundred() {
    let refused = |servers: u32| {
        let nodes: Vec<_> = (1..=servers).map(|n| format!("{{ name = 'n{n}', holds = 100 }}")).collect();
        let run = format!(
            "keys = 1000\nprotocol.name = 'single'\npartitioning = {{ scheme = 'range', replicas = 1 }}\nnodes = [{}]\n\
             [[clients]]\nname = 'c'\noperations = 1000\nkeys.kind = 'sequential'\nmix.write = 1\npace = {{ kind = 'closed', think_ms = 0 }}",
            nodes.join(", ")
        );
        let mut session =
            Session::new(netsplit_scenario::format::text::parse(&run).expect("a scenario")).expect("valid");
        session.advance(netsplit_sim::time::Time::ZERO + Span::from_s(2), u64::MAX);
        session.metrics().value("refused")
    };
    assert_eq!([1, 9, 10].map(refused), [900.0, 100.0, 0.0].map(Some));
}
