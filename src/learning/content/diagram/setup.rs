//! Reads a scene's `[diagram]` table, with a beat's `[beats.diagram]` merged into it.

use netsplit_diagram::edit::{Address, Choice};
use netsplit_diagram::outcomes::Tone;
use netsplit_diagram::state_picture::StatePicture;
use netsplit_diagram::timestamps::Timestamps;
use netsplit_diagram::view::{Bands, Routine};
use netsplit_diagram::{Scope, View};
use netsplit_scenario::Problem;
use netsplit_scenario::claims::condition::{Condition, Measure};
use netsplit_scenario::claims::template;
use netsplit_scenario::format::fields::{Fields, Reader};
use netsplit_scenario::format::tree::{Table, Tree, Value};
use netsplit_scenario::model::names::Names;
use netsplit_sim::ids::{ClientId, Endpoint, Key, NodeId};
use netsplit_sim::time::Time;

use super::chart::{self, ChartSetup};
use super::texts;
use crate::dialogue::Press;
use crate::scene::Scene;
use crate::scene::read::{choice, items, items_of, one, texts as list};

/// The cast in the order of the diagram's palette.
const CAST: [&str; 3] = ["ada", "bo", "chie"];

// Scene files and links to the lab use the same names.
pub(super) const TIMESTAMPS: [(&str, Timestamps); 3] = [
    ("lamport", Timestamps::Lamport),
    ("lamport-with-name", Timestamps::LamportWithName),
    ("vector", Timestamps::Vector),
];
pub(super) const BANDS: [(&str, Bands); 3] =
    [("values", Bands::Values), ("roles", Bands::Roles), ("events", Bands::Events)];
pub(super) const STATE_PICTURES: [(&str, StatePicture); 5] = [
    ("logs", StatePicture::Logs),
    ("quorums", StatePicture::Quorums),
    ("acceptors", StatePicture::Acceptors),
    ("channels", StatePicture::Channels),
    ("counters", StatePicture::Counters),
];

/// How one beat shows the run, and what the reader can do in it.
#[derive(Clone, Debug, PartialEq)]
pub struct Setup {
    pub scope: Scope,
    /// Its `now` is where the beat ends.
    pub view: View,
    /// Where “now” stops while the beat waits for its cue.
    pub wait: Option<Time>,
    pub is_map: bool,
    /// Shown instead of the diagram.
    pub chart: Option<ChartSetup>,
    /// If the nodes' Merkle trees are shown instead, how many levels of them.
    pub tree: Option<usize>,
    /// Whether every arrow can be edited.
    pub is_puzzle: bool,
    /// The names of the events to highlight.
    pub compared: Vec<String>,
    /// The messages that the caption is about.
    pub highlighted: Vec<Address>,
    /// The nodes that the caption isn't about.
    pub dimmed: Vec<Endpoint>,
    /// Whether the beat ends where the first highlighted message arrives.
    pub stops_at_highlight: bool,
    /// A moment to mark with a labelled line.
    pub moment: Option<(Time, String)>,
    /// A phone call from one client to another, which is no part of the run.
    pub call: Option<(Endpoint, Endpoint)>,
    /// The node whose suspicions are marked with the silence that caused them.
    pub silence: Option<Endpoint>,
    /// A flaw that only simplifies the run, and so isn't named above the diagram. It may be empty.
    pub harmless_flaw: String,
    pub switch: Switch,
    /// The checker whose witness is drawn; may be empty.
    pub witness: String,
    /// The first one that applies is shown above the diagram, and on the outcome strip.
    pub results: Vec<Outcome>,
    pub handles: Vec<HandleSetup>,
    pub arrows: Vec<(Address, Vec<Choice>)>,
    pub solution: Vec<Press>,
    /// The measures in `results`.
    pub measures: Vec<Measure>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Switch {
    #[default]
    None,
    /// Between the options of the scene's knob.
    Knob,
    /// Between the map and the diagram.
    View,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Outcome {
    pub when: Option<Condition>,
    pub label: String,
    pub text: String,
    pub tone: Tone,
}

#[derive(Clone, Debug, PartialEq)]
pub struct HandleSetup {
    pub drags: Drags,
    pub range: (Time, Time),
    /// The lane on which it is drawn, if that isn't the lane of its step.
    pub lane: Option<Endpoint>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Drags {
    Now,
    Arrival(Address),
    /// Every message of this one's kind is delayed as much as it is.
    EveryArrival(Address),
    Timer(NodeId, String, u32),
    /// The index of a step in the script that the run began with.
    Step(usize),
    /// The length of time that this step sets, with the instant from which it is drawn and its label.
    Length(usize, Time, String),
}

/// The setup of every beat. A problem's field begins with `diagram`, wherever its line is.
pub(super) fn read(scene: &Scene) -> Result<Vec<Setup>, Vec<Problem>> {
    let read_beat = |beat: &crate::scene::Beat| {
        let mut tree = scene.diagram.clone().unwrap_or_else(|| Value::Table(Table::new()).into());
        beat.diagram.iter().for_each(|own| tree.merge(own.clone()));
        let reader = Reader::default();
        let mut fields = reader.table("diagram", &tree);
        let setup = setup(&mut fields, scene);
        fields.finish();
        // A time that couldn't be read is 0, and is already reported.
        let mut problems = reader.problems();
        if problems.is_empty() && setup.view.to <= setup.scope.from {
            problems.push(Problem::at("diagram.to_ms", texts::A_WINDOW));
        }
        let window = setup.scope.from..=setup.view.to;
        if problems.is_empty() && setup.moment.as_ref().is_some_and(|(at, _)| !window.contains(at)) {
            problems.push(Problem::at("diagram.moment.at_ms", texts::IN_THE_WINDOW));
        }
        if setup.switch == Switch::Knob && scene.knobs.len() != 1 {
            problems.push(Problem::at("diagram.switch", texts::NEEDS_A_KNOB));
        }
        if problems.is_empty() { Ok(setup) } else { Err(problems) }
    };
    scene.beats.iter().map(read_beat).collect()
}

fn setup(fields: &mut Fields<'_>, scene: &Scene) -> Setup {
    let (names, from) = (&scene.names, fields.time("from_ms").unwrap_or_default());
    let view = view(fields, names, from);
    let key = Key(fields.integer::<u32>("key", 1..=i64::from(u16::MAX)).map_or(0, |key| key - 1));
    let results = items(fields, "results", outcome);
    let mut measures = Vec::new();
    for result in &results {
        result.when.iter().for_each(|when| when.measures(&mut |measure| measures.push(measure.clone())));
        // `outcome` has reported a malformed text.
        let _ = template::measures(&result.text, &mut |measure| measures.push(measure.clone()));
    }
    let choices = Choice::ALL.map(|choice| choice.id().to_owned());
    let arrows = items(fields, "arrows", |fields| {
        let listed = items_of(fields, "choices", |reader, path, tree| one(reader, path, tree, &choices));
        let listed: Vec<_> = listed.into_iter().flatten().map(|index| Choice::ALL[index]).collect();
        (address(fields, names), if listed.is_empty() { vec![Choice::Drop] } else { listed })
    });
    Setup {
        scope: Scope { from, key, has_details: view.state_picture.is_some() },
        view,
        wait: fields.time("wait_ms"),
        is_map: fields.boolean("map").unwrap_or_default(),
        chart: items(fields, "chart", chart::read).pop(),
        tree: ordinal(fields, "tree").map(|levels| levels as usize),
        is_puzzle: fields.boolean("puzzle").unwrap_or_default(),
        compared: list(fields, "compare"),
        highlighted: items(fields, "highlight", |fields| address(fields, names)),
        dimmed: items_of(fields, "dim", |reader, path, tree| one(reader, path, tree, &names.nodes))
            .into_iter()
            .flatten()
            .map(|node| NodeId(node as u16).into())
            .collect(),
        stops_at_highlight: fields.boolean("stop_at_highlight").unwrap_or_default(),
        moment: items(fields, "moment", |fields| {
            (fields.require_time("at_ms"), fields.require_text("label", texts::A_LABEL))
        })
        .pop(),
        call: items(fields, "call", |fields| {
            (endpoint(fields, "from", names), endpoint(fields, "to", names))
        })
        .pop(),
        silence: fields.get("silence").is_some().then(|| endpoint(fields, "silence", names)),
        harmless_flaw: fields.text("harmless_flaw"),
        switch: choice(fields, "switch", &[("knob", Switch::Knob), ("view", Switch::View)]),
        witness: fields.text("witness"),
        results,
        handles: items(fields, "handles", |fields| handle(fields, names)),
        arrows,
        solution: items(fields, "solution", |fields| solution_move(fields, scene, &choices)),
        measures,
    }
}

fn view(fields: &mut Fields<'_>, names: &Names, from: Time) -> View {
    let to = fields.require_time("to_ms");
    let all: Vec<_> = names.nodes.iter().chain(&names.clients).cloned().collect();
    let [lanes, clocks, senders] = ["lanes", "clocks", "senders"].map(|name| {
        let listed = items_of(fields, name, |reader, path, tree| one(reader, path, tree, &all));
        listed.into_iter().flatten().map(|index| names.endpoints()[index]).collect::<Vec<_>>()
    });
    let words = fields.get("words").map(|tree| {
        let mut words = fields.reader().table(&fields.path("words"), tree);
        let replacement = |(old, tree): (&str, &Tree)| {
            // A packed scene doesn't quote its keys.
            if old.contains(" = ") {
                fields.reader().add(tree.line, &fields.path("words"), texts::NO_EQUALS.to_owned());
            }
            Some((old.to_owned(), fields.reader().text(&fields.path("words"), tree)?))
        };
        words.rest().into_iter().filter_map(replacement).collect()
    });
    let pictures = STATE_PICTURES.map(|(name, picture)| (name, Some(picture)));
    let pictures = [&[("none", None)][..], &pictures].concat();
    let has_logs = fields.boolean("logs").unwrap_or_default();
    let client = |name: &str| names.clients.iter().position(|own| own.eq_ignore_ascii_case(name));
    View {
        to,
        now: fields.time("now_ms").map_or(to, |now| now.min(to).max(from)),
        zero: fields.time("zero_ms").unwrap_or(from),
        lanes: if lanes.is_empty() { names.endpoints() } else { lanes },
        hidden: list(fields, "hide"),
        routine: choice(
            fields,
            "heartbeats",
            &[("ticks", Routine::Ticks), ("arrows", Routine::Arrows), ("hidden", Routine::Hidden)],
        ),
        hides_repeats: !fields.boolean("repeats").unwrap_or_default(),
        bands: choice(fields, "bands", &BANDS),
        shows_omitted: fields.boolean("omitted").unwrap_or(true),
        state_picture: choice(fields, "state", &pictures).or(has_logs.then_some(StatePicture::Logs)),
        clocks,
        senders,
        has_timers: fields.boolean("timers").unwrap_or_default(),
        hides_details: !fields.boolean("details").unwrap_or(true),
        has_cards: fields.boolean("cards").unwrap_or(true),
        timestamps: choice(fields, "timestamps", &TIMESTAMPS.map(|(name, kind)| (name, Some(kind)))),
        words: words.unwrap_or_default(),
        colours: CAST.map(|name| client(name).map(|index| ClientId(index as u16))).into(),
        ..View::default()
    }
}

fn outcome(fields: &mut Fields<'_>) -> Outcome {
    let (reader, when, text) = (fields.reader(), fields.text("when"), fields.text("text"));
    let mut report =
        |name, message| reader.add(fields.get(name).and_then(|tree| tree.line), &fields.path(name), message);
    let when =
        (!when.is_empty()).then(|| Condition::parse(&when).map_err(|message| report("when", message)).ok());
    template::measures(&text, &mut |_| {}).unwrap_or_else(|message| report("text", message));
    Outcome {
        when: when.flatten(),
        label: fields.require_text("label", texts::A_LABEL),
        text,
        tone: choice(fields, "tone", &[("neutral", Tone::Neutral), ("good", Tone::Good), ("bad", Tone::Bad)]),
    }
}

fn endpoint(fields: &mut Fields<'_>, name: &'static str, names: &Names) -> Endpoint {
    let all: Vec<_> = names.nodes.iter().chain(&names.clients).cloned().collect();
    let index = fields
        .require(name, texts::A_LANE)
        .and_then(|tree| one(fields.reader(), &fields.path(name), tree, &all));
    index.map_or(NodeId(0).into(), |index| names.endpoints()[index])
}

fn ordinal(fields: &mut Fields<'_>, name: &'static str) -> Option<u32> {
    fields.integer(name, 1..=i64::from(u16::MAX))
}

fn address(fields: &mut Fields<'_>, names: &Names) -> Address {
    Address {
        from: endpoint(fields, "from", names),
        to: endpoint(fields, "to", names),
        kind: fields.require_text("kind", texts::A_KIND),
        nth: ordinal(fields, "nth").unwrap_or(1),
    }
}

fn handle(fields: &mut Fields<'_>, names: &Names) -> HandleSetup {
    let drags = if fields.boolean("now").unwrap_or_default() {
        Drags::Now
    } else if let Some(step) = ordinal(fields, "step") {
        match fields.time("from_ms") {
            Some(from) => {
                Drags::Length(step as usize - 1, from, fields.require_text("label", texts::A_LABEL))
            }
            None => Drags::Step(step as usize - 1),
        }
    } else if let Some(tree) = fields.get("timer") {
        let node = endpoint(fields, "node", names).node().unwrap_or_else(|| {
            fields.reader().add(tree.line, &fields.path("node"), texts::A_NODE.to_owned());
            NodeId(0)
        });
        Drags::Timer(node, fields.require_text("timer", texts::A_KIND), ordinal(fields, "nth").unwrap_or(1))
    } else if fields.boolean("every").unwrap_or_default() {
        Drags::EveryArrival(address(fields, names))
    } else {
        Drags::Arrival(address(fields, names))
    };
    HandleSetup {
        drags,
        lane: fields.get("lane").is_some().then(|| endpoint(fields, "lane", names)),
        range: (fields.time("min_ms").unwrap_or_default(), fields.time("max_ms").unwrap_or(Time::MAX)),
    }
}

fn solution_move(fields: &mut Fields<'_>, scene: &Scene, choices: &[String]) -> Press {
    let options: Vec<_> =
        scene.knobs.iter().take(1).flat_map(|knob| &knob.options).map(|option| option.name.clone()).collect();
    let mut pick = |name, known: &[String]| {
        fields.get(name).and_then(|tree| one(fields.reader(), &fields.path(name), tree, known))
    };
    let (choice, option) = (pick("choice", choices), pick("option", &options));
    match (ordinal(fields, "handle").zip(fields.time("to_ms")), ordinal(fields, "arrow").zip(choice), option)
    {
        (Some((handle, to)), None, None) => Press::Move(handle as usize - 1, to),
        (None, Some((arrow, choice)), None) => Press::Edit(arrow as usize - 1, choice),
        (None, None, Some(option)) => Press::Try(option),
        _ => {
            fields.reader().add(None, fields.path("").trim_end_matches('.'), texts::A_MOVE.to_owned());
            Press::Again
        }
    }
}
