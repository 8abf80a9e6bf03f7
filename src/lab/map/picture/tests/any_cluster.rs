//! Lays out a seeded sample of the clusters that the sentence can build. With `--nocapture`, it prints a link to each of the most
//! crowded pictures.

use netsplit_geometry::text_width;
use netsplit_sim::action::Action;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{ClientId, NodeId};
use netsplit_sim::random::{Purpose, stream};

use crate::design::setup::headline::tests::{begun, choose};
use crate::design::setup::headline::{Phrase, choices};
use crate::map::layout::cards::SIGN;
use crate::map::layout::detail::CLIENT_LINES;
use crate::map::picture::MapPicture;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{play_on, settle};
use crate::state::examples::WELCOME;
use crate::state::geometry::{Point, Rect, Size};
use crate::state::run::Run;
use crate::state::run::projection::project;
use crate::state::views::Kind;
use crate::{Lab, Side};

const CLUSTERS: u64 = 60;
const MOST_CROWDED: usize = 20;
/// The margin of a card, which has no text.
const BORDER: f64 = 3.0;
/// In a grid, the centres of cards in the same row or column differ by up to this much.
const IN_LINE: f64 = 30.0;

type Named = Vec<(String, Rect)>;

/// The map's size on a laptop, on a phone and in an embed. The key space and the clients' rows take some of its height.
fn sizes(run: &Run) -> [(f64, f64); 3] {
    let [laptop, phone, embed] =
        match (run.session.scenario().partitioning.is_some(), run.is_watched, run.frame.clients.len() > 4) {
            (false, false, _) => [489.0, 325.0, 300.0],
            (false, true, false) => [443.0, 288.0, 318.0],
            (false, true, true) => [338.0, 352.0, 300.0],
            (true, false, _) => [356.0, 380.0, 207.0],
            (true, true, false) => [310.0, 380.0, 207.0],
            (true, true, true) => [240.0, 380.0, 207.0],
        };
    [(819.0, laptop), (390.0, phone), (640.0, embed)]
}

fn cards(lab: &Lab, picture: &MapPicture) -> Named {
    let map = lab.map(Side::A);
    let mut cards: Named = picture.cards.iter().map(|card| (card.title.clone(), card.ground)).collect();
    let loose = picture.nodes.iter().filter(|node| map.card_of(node.node.into()).is_none());
    cards.extend(loose.map(|node| (node.endpoint.name.clone(), node.cell.around(node.endpoint.at))));
    for client in &picture.clients {
        let mut area = map.footprint(client.client.into());
        if client.label.is_empty() && client.card.is_none() && client.area.is_none() {
            area.height -= CLIENT_LINES.1 * picture.detail.client_scale();
        }
        cards.push((client.endpoint.name.clone(), area));
    }
    cards
}

fn labels(picture: &MapPicture) -> Named {
    let text =
        |(at, text): &(Point, String)| (text.clone(), Rect::around(*at, text_width(text, 14.0) / 2.0, 8.0));
    let mut labels: Named = picture.faults.iter().map(|tag| (tag.text.clone(), tag.area)).collect();
    labels.extend(picture.tolerance.iter().map(|note| (note.text.clone(), note.area)));
    for link in &picture.links {
        labels.extend(link.label.iter().map(text));
        labels.extend(link.limit.as_ref().and_then(|limit| Some((limit.time.clone(), limit.area?))));
    }
    for arrow in &picture.value_arrows {
        labels.extend(arrow.note.iter().map(text));
        labels.extend(arrow.tile.iter().map(|(at, tile)| (tile.text.clone(), Rect::around(*at, 14.0, 14.0))));
    }
    let votes = picture.votes.iter().filter(|vote| !vote.is_lost && !vote.text.is_empty());
    labels.extend(votes.map(|vote| (vote.text.clone(), vote.label)));
    labels.extend(picture.tallies.iter().map(|tally| (tally.text.clone(), tally.area)));
    labels.extend(
        picture.steps.iter().map(|step| (format!("step {}", step.number), Rect::around(step.at, 11.0, 11.0))),
    );
    labels
}

fn overlaps(areas: &Named, size: Size) -> Vec<String> {
    let mut problems = Vec::new();
    for (index, (name, area)) in areas.iter().enumerate() {
        problems.extend((!area.inside(size)).then(|| format!("{name} leaves the map")));
        let covered = areas[..index].iter().filter(|(_, other)| other.overlap(area) > 0.0);
        problems.extend(covered.map(|(other, _)| format!("{name} covers {other}")));
    }
    problems
}

fn problems(lab: &Lab, picture: &MapPicture) -> Vec<String> {
    let cards = cards(lab, picture);
    let insides: Named = cards.iter().map(|(name, area)| (name.clone(), area.grown(-BORDER))).collect();
    // A node's value and its words are drawn inside its cell.
    let cells =
        picture.nodes.iter().map(|node| (node.endpoint.name.clone(), node.cell.around(node.endpoint.at)));
    let titles = picture.cards.iter().map(|card| (card.title.clone(), Rect { height: SIGN, ..card.ground }));
    let layers = [cards, cells.chain(titles).collect(), [insides.clone(), labels(picture)].concat()];
    let mut problems: Vec<String> = layers.iter().flat_map(|areas| overlaps(areas, picture.size)).collect();
    for curve in picture
        .value_arrows
        .iter()
        .map(|arrow| arrow.curve)
        .chain(picture.votes.iter().map(|vote| vote.curve))
    {
        let is_crossed =
            |area: &Rect| (0..=50).any(|step| area.distance(curve.at(f64::from(step) / 50.0)) == 0.0);
        let crossed = insides.iter().filter(|(_, area)| is_crossed(area));
        problems.extend(crossed.map(|(name, _)| format!("an arrow crosses {name}")));
    }
    problems.extend(geography(lab, picture));
    problems
}

/// Tiles have schematic places, and tests of their own.
fn geography(lab: &Lab, picture: &MapPicture) -> Vec<String> {
    let (map, mut problems) = (lab.map(Side::A), Vec::new());
    let true_place = |site| lab.maps[Side::A].view().point(project(map.site_shown_at(site)));
    for card in picture.cards.iter().filter(|_| !picture.is_tiled) {
        let at = true_place(card.site);
        let clients = map.run.placed().members(card.site).into_iter().map(|one| map.footprint(one));
        if clients.chain([card.ground]).all(|area| area.distance(at) > 10.0)
            && card.pin.is_none_or(|pin| pin.distance(at) > 0.1)
        {
            problems.push(format!("{} has no pin", card.title));
        }
        for other in &picture.cards {
            let (truly, drawn) = (true_place(other.site) - at, other.ground.centre() - card.ground.centre());
            if truly.x > truly.y.abs() && drawn.x < -IN_LINE || truly.y > truly.x.abs() && drawn.y < -IN_LINE
            {
                problems.push(format!("{} and {} have changed places", card.title, other.title));
            }
        }
    }
    problems
}

#[derive(Default)]
struct Sample {
    problems: Vec<String>,
    /// For each cluster and screen, how crowded its most crowded picture is, and how to open it.
    most_crowded: Vec<(String, f64, String)>,
    /// On each screen, the numbers of arrows of a key, of values on them, of votes and of tallies.
    drawn: [[usize; 4]; 3],
}

impl Sample {
    fn look(&mut self, lab: &mut Lab, cluster: &str) {
        let run = lab.run(Side::A);
        let view = if run.is_watched { "?key=x" } else { "" };
        for (screen, (width, height)) in sizes(run).into_iter().enumerate() {
            lab.resize(Size { width, height });
            let (picture, name) = (lab.picture(Side::A), format!("{cluster}, screen {screen}"));
            let link = || format!("{width} {height} {}{view}", lab.workspace.own_route().unwrap().print());
            let problems = problems(lab, &picture);
            self.problems.extend((!problems.is_empty()).then(|| format!("{name}: {problems:?} {}", link())));
            let values = picture.value_arrows.iter().filter(|arrow| arrow.tile.is_some()).count();
            let counts = [picture.value_arrows.len(), values, picture.votes.len(), picture.tallies.len()];
            self.drawn[screen].iter_mut().zip(counts).for_each(|(sum, count)| *sum += count);
            let areas = [cards(lab, &picture), labels(&picture)].concat();
            let covered: f64 = areas.iter().map(|(_, area)| area.width * area.height).sum();
            let crowding = covered / (width * height) + 0.03 * (counts[0] + counts[2]) as f64;
            if !self.most_crowded.iter().any(|(other, most, _)| *other == name && *most >= crowding) {
                self.most_crowded.retain(|(other, ..)| *other != name);
                self.most_crowded.push((name, crowding, link()));
            }
        }
    }

    fn play(&mut self, lab: &mut Lab, cluster: &str, steps_ms: &[u64]) {
        for ms in steps_ms {
            play_on(lab, *ms);
            self.look(lab, cluster);
        }
    }

    fn add_cluster(&mut self, seed: u64) {
        let (mut lab, mut random) = (begun(WELCOME, 0), stream(seed, Purpose::Trials, 0, 0));
        let (is_watched, has_election) = (!seed.is_multiple_of(3), seed.is_multiple_of(2));
        let mut cluster = format!("seed {seed}:");
        for phrase in [Phrase::Nodes, Phrase::Placement, Phrase::Replication, Phrase::Sharding] {
            let mut ids: Vec<_> = choices(lab.run(Side::A), phrase).iter().map(|choice| choice.id).collect();
            // Most modes have no elections, and most entries of the last menu turn sharding on.
            match phrase {
                Phrase::Replication if has_election && random.chance(0.7) && ids.contains(&"raft") => {
                    ids.retain(|id| ["raft", "failover", "paxos"].contains(id));
                }
                Phrase::Sharding if random.chance(0.7) => continue,
                _ => {}
            }
            let id = ids[random.below(ids.len() as u64) as usize];
            choose(&mut lab, phrase, id);
            cluster = format!("{cluster} {id}");
        }
        self.play(&mut lab, &cluster, &[1_500]);
        if is_watched && lab.workspace.can_show(Kind::Watch) {
            lab.apply(|lab| crate::explain::watch::open(&mut lab.workspace));
            settle(&mut lab);
            for button in 0..2 {
                let client = ClientId(random.below(lab.run(Side::A).frame.clients.len() as u64) as u16);
                let buttons = lab.map(Side::A).client_values(client).unwrap().buttons;
                buttons
                    .get(button)
                    .into_iter()
                    .for_each(|(_, call)| lab.apply(|lab| lab.send_watched(client, *call)));
                lab.workspace.clock.playing = false;
                self.play(&mut lab, &cluster, &[3, 60, 600]);
            }
        }
        if has_election {
            lab.act(Action::Crash(lab.run(Side::A).leader().unwrap_or(NodeId(0))));
            lab.workspace.clock.playing = false;
            for _ in 0..200 {
                play_on(&mut lab, 15);
                let nodes = &lab.run(Side::A).frame.nodes;
                if nodes.iter().any(|node| node.replica.ballot.is_some_and(|ballot| ballot.votes.is_some())) {
                    break;
                }
            }
            self.play(&mut lab, &cluster, &[0, 40, 70, 1_000]);
        }
    }
}

#[test]
#[ignore = "slow"]
fn nothing_overlaps_in_any_cluster_on_any_screen() {
    let mut sample = Sample::default();
    (0..CLUSTERS).for_each(|seed| sample.add_cluster(seed));
    sample.most_crowded.put_in_order_by(|a, b| b.1.total_cmp(&a.1));
    for (name, _, link) in sample.most_crowded.iter().take(MOST_CROWDED) {
        println!("{name}: {link}");
    }
    assert!(sample.problems.is_empty(), "{}", sample.problems.join("\n"));
    // Leaving everything out would avoid overlaps too.
    for screen in sample.drawn {
        assert!(
            screen
                .iter()
                .zip(sample.drawn[0])
                .all(|(count, on_laptop)| *count >= 10 && 3 * count > on_laptop),
            "{:?}",
            sample.drawn
        );
    }
}
