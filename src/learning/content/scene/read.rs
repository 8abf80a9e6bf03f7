//! Reads a scene's file, and reports each mistake with its line and field. `docs/author/write-a-scene.md` shows a small
//! complete scene.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_scenario::claims::condition::{Condition, Measure};
use netsplit_scenario::claims::template;
use netsplit_scenario::format::fields::{Fields, Reader};
use netsplit_scenario::format::read;
use netsplit_scenario::format::tree::{Table, Tree, Value, field, text_field};
use netsplit_scenario::model::StepAction;
use netsplit_scenario::model::limits;
use netsplit_scenario::model::names::Names;
use netsplit_scenario::problem::Problem;
use netsplit_sim::faults::random_failures::{RandomFailures, Reliability};
use netsplit_sim::ids::{ClientId, Endpoint, NodeId};
use netsplit_sim::setup::Position;
use netsplit_sim::time::{Span, Time};

use crate::cluster::{column, curves, table};
use crate::scene::{
    Act, Answer, Beat, Caption, Cue, Edition, Goods, Knob, METERS, Pace, Person, Place, RowChange, Scene,
    Setting, Stage,
};
use crate::texts;
use crate::theatre::drawing::Drawing;
use crate::theatre::facts;
use crate::theatre::recorder::DOORS_OPEN;

/// The most items in any list of a scene.
pub(crate) const MOST: usize = 50;

/// Reads a scene from its file's name and content. `below` can name one of `drawings`.
pub fn scene(file: &str, tree: &Tree, drawings: &[&'static Drawing]) -> Result<Scene, Vec<Problem>> {
    scene_with(file, tree, drawings, |reader, [chart, rows], note| {
        let chart = chart.and_then(|tree| curves::read(reader, tree, note));
        (chart.map(Rc::new), rows.map(|tree| Rc::new(table::read(reader, tree, note))))
    })
}

/// Reads the fields `curves` and `table`. Only the lab shows them, so the other pages don't download this code.
type ReadFigures = fn(
    &Reader,
    [Option<&Tree>; 2],
    &dyn Fn(&Measure),
) -> (Option<Rc<curves::Curves>>, Option<Rc<table::Table>>);

pub(super) fn scene_with(
    file: &str,
    tree: &Tree,
    drawings: &[&'static Drawing],
    figures: ReadFigures,
) -> Result<Scene, Vec<Problem>> {
    let reader = Reader::default();
    let scene = read_scene(file, &reader, tree, drawings, figures);
    let problems = reader.problems();
    if problems.is_empty() { Ok(scene) } else { Err(problems) }
}

/// `news`, for both `news.toml` and `20-news.toml`.
pub(crate) fn id(file: &str) -> &str {
    let stem = file.trim_end_matches(".toml");
    stem.split_once('-').filter(|(number, _)| number.parse::<u32>().is_ok()).map_or(stem, |(_, id)| id)
}

/// The field `id`, which lets a file be renamed without breaking links and stored progress.
fn own_id(fields: &mut Fields<'_>) -> Option<String> {
    let tree = fields.get("id")?;
    let id = fields.reader().text("id", tree)?;
    if id.is_empty() || !id.bytes().all(|letter| letter.is_ascii_alphanumeric() || b"-_".contains(&letter)) {
        fields.reader().add(tree.line, "id", texts::expected(texts::AN_ID, format_args!("{id:?}")));
    }
    Some(id)
}

/// The names that a scene's file can use, and every measure so far.
struct SceneReader {
    stage: Stage,
    names: Names,
    seats: u32,
    /// Those of the scene's drawing.
    meters: &'static [&'static str],
    measures: RefCell<Vec<Measure>>,
}

fn read_scene(
    file: &str,
    reader: &Reader,
    tree: &Tree,
    drawings: &[&'static Drawing],
    figures: ReadFigures,
) -> Scene {
    let mut fields = reader.table("", tree);
    let slug = own_id(&mut fields).unwrap_or_else(|| id(file).to_owned());
    let title = fields.require_text("title", texts::TITLE);
    let run = fields.require("run", texts::RUN).cloned().unwrap_or_else(|| Value::Table(Table::new()).into());
    let stage = choice(
        &mut fields,
        "stage",
        &[
            ("theatre", Stage::Theatre),
            ("cluster", Stage::Cluster),
            ("diagram", Stage::Diagram),
            ("slider", Stage::Slider),
        ],
    );
    let clients = if stage == Stage::Theatre { Vec::new() } else { named_in(&run, "clients") };
    let names = Names { nodes: named_in(&run, "nodes"), clients, sites: named_in(&run, "sites") };
    let (seats, free) = hall(&mut fields);
    let mut names = SceneReader { stage, names, seats, meters: &[], measures: RefCell::default() };
    let people = items(&mut fields, "people", |fields| {
        let km = i64::from(limits::KM);
        let far = [fields.integer("x_km", -km..=km), fields.integer("y_km", -km..=km)];
        Person {
            name: fields.require_text("name", texts::A_NAME),
            at: names.shop(fields, "at").unwrap_or(NodeId(0)),
            position: far
                .iter()
                .any(Option::is_some)
                .then(|| Position { x_km: far[0].unwrap_or_default(), y_km: far[1].unwrap_or_default() }),
            wants: fields.integer("wants", 1..=seats.into()).map(|seat: u32| seat - 1),
        }
    });
    names.names.clients.extend(people.iter().map(|person| person.name.clone()));
    let cables = items_of(&mut fields, "cables", |reader, path, tree| names.cable(reader, path, tree));
    let cables: Vec<_> = cables.into_iter().flatten().collect();
    // By default, cables go from the first shop to each other shop, and to people far away.
    let shops = (1..names.names.nodes.len() as u16).map(|to| (NodeId(0).into(), NodeId(to).into()));
    let far = people.iter().enumerate().filter(|(_, person)| person.position.is_some());
    let far = far.map(|(index, person)| (ClientId(index as u16).into(), person.at.into()));
    let all: Vec<(Endpoint, Endpoint)> = shops.chain(far).collect();
    // The message for a misspelt name shouldn't suggest a retired drawing.
    let drawings = drawings
        .iter()
        .filter(|drawing| !drawing.is_retired() || text_field(tree, "below") == Some(drawing.name));
    let drawings: Vec<_> = drawings.map(|drawing| (drawing.name, Some(*drawing))).collect();
    let below = choice(&mut fields, "below", &drawings).unwrap_or(&Drawing::NONE);
    names.meters = below.meters;
    let knobs = names.knobs(&mut fields, below);
    let play = fields.get("play").map(|tree| {
        let mut fields = reader.table("play", tree);
        let play = (names.knobs(&mut fields, below), names.beat(&mut fields));
        fields.finish();
        play
    });
    let (curves, table) =
        figures(reader, [fields.get("curves"), fields.get("table")], &|measure| names.note(measure));
    let mut scene = Scene {
        slug,
        edition: fields.integer("edition", 1..=1000).unwrap_or(1),
        earlier: items(&mut fields, "earlier", edition),
        title,
        cables: if cables.is_empty() { all } else { cables },
        wear: names.wear(&mut fields),
        seats,
        sells: choice(&mut fields, "sells", &[("seats", Goods::Seats), ("shoes", Goods::Shoes)]),
        free,
        asks: fields.boolean("asks").unwrap_or_default(),
        below,
        legend: texts(&mut fields, "legend"),
        knobs,
        beats: items(&mut fields, "beats", |fields| names.beat(fields)),
        play: None,
        is_play: false,
        card: fields.text("card"),
        example: fields.text("example"),
        terms: fields.text("terms"),
        why: names.paragraphs(&mut fields, "why"),
        section: (fields.text("section"), fields.text("link")),
        cluster: fields.text("cluster"),
        beside: fields.get("beside").cloned(),
        sides: texts(&mut fields, "sides"),
        curves,
        table,
        meters: meters(&mut fields),
        watches: stage == Stage::Cluster && fields.boolean("watch").unwrap_or_default(),
        task: fields.text("task"),
        diagram: names.only_on(Stage::Diagram, &mut fields, "diagram"),
        slider: names.only_on(Stage::Slider, &mut fields, "slider"),
        stage,
        measures: Vec::new(),
        next: fields.text("next"),
        next_scene: fields.text("next_scene"),
        after: fields.text("after"),
        people,
        run,
        names: names.names,
    };
    fields.finish();
    scene.measures = names.measures.take();
    let play = play.map(|(knobs, beat)| {
        let (beats, card) = (vec![beat], String::new());
        Rc::new(Scene { knobs, beats, card, why: Vec::new(), is_play: true, ..scene.clone() })
    });
    Scene { play, ..scene }
}

fn edition(fields: &mut Fields<'_>) -> Edition {
    let index = |expected| {
        move |reader: &Reader, path: &str, tree: &Tree| match tree.value {
            Value::Integer(number) if (1..=MOST as i128).contains(&number) => number as usize - 1,
            _ => {
                reader.add(tree.line, path, texts::only_expected(expected));
                0
            }
        }
    };
    Edition {
        number: fields.require_integer("edition", texts::AN_EDITION),
        beats: items_of(fields, "beats", index(texts::A_BEAT)),
        stops: items_of(fields, "stops", index(texts::A_STOP)),
    }
}

fn named_in(run: &Tree, list: &str) -> Vec<String> {
    let Some(Value::List(items)) = field(run, list) else { return Vec::new() };
    items.iter().filter_map(|item| text_field(item, "name")).map(str::to_owned).collect()
}

fn meters(fields: &mut Fields<'_>) -> Vec<String> {
    let known = METERS.map(str::to_owned);
    let places = items_of(fields, "meters", |reader, path, tree| one(reader, path, tree, &known));
    places.into_iter().flatten().map(|place| known[place].clone()).collect()
}

/// How many seats there are, and which are free.
fn hall(fields: &mut Fields<'_>) -> (u32, Vec<u32>) {
    let Some(tree) = fields.get("hall") else { return (1, vec![0]) };
    let mut hall = fields.reader().table("hall", tree);
    let seats = hall.integer("seats", 1..=limits::KEYS.into()).unwrap_or(12);
    let free = items_of(&mut hall, "free", |reader, path, tree| match tree.value {
        Value::Integer(seat) if (1..=i128::from(seats)).contains(&seat) => seat as u32 - 1,
        _ => {
            reader.add(tree.line, path, texts::only_expected(texts::a_seat(seats)));
            0
        }
    });
    hall.finish();
    (seats, free)
}

impl SceneReader {
    /// Reads the random failures of nodes.
    fn wear(&self, fields: &mut Fields<'_>) -> Option<RandomFailures> {
        let tree = fields.get("wear")?;
        let mut wear = fields.reader().table("wear", tree);
        let mut span = |name| {
            wear.require_value(name, texts::MILLISECONDS_OR_NONE, netsplit_scenario::format::fields::span)
        };
        let [mtbf, mttr, until] =
            ["mtbf_ms", "mttr_ms", "until_ms"].map(|name| span(name).unwrap_or_default());
        let machines = Reliability { mtbf, mttr };
        let [mtbf, mttr] =
            ["region_mtbf_ms", "region_mttr_ms"].map(|name| wear.span(name).unwrap_or_default());
        let regions = Reliability { mtbf, mttr };
        let seed = wear.integer("seed", 0..=limits::WHOLE as i64).unwrap_or(1);
        wear.finish();
        // In a drawn scene, nothing fails before the first people arrive.
        let from = Time::ZERO + if self.stage == Stage::Theatre { DOORS_OPEN } else { Span::ZERO };
        Some(RandomFailures { machines, regions, nodes: None, seed, from, until: from + until })
    }

    /// Actions as in a scenario's script, without times.
    fn actions(&self, fields: &mut Fields<'_>, name: &'static str) -> Vec<StepAction> {
        let action = |reader: &Reader, path: &str, tree: &Tree| {
            read::step_action(reader.table(path, tree), &self.names)
        };
        items_of(fields, name, action).into_iter().flatten().collect()
    }

    fn beat(&self, fields: &mut Fields<'_>) -> Beat {
        Beat {
            name: fields.text("name"),
            label: fields.text("label"),
            option: fields.text("option"),
            without: texts(fields, "without"),
            eyes: fields
                .get("eyes")
                .and_then(|tree| one(fields.reader(), &fields.path("eyes"), tree, &self.names.nodes))
                .map(|place| NodeId(place as u16)),
            cue: self.cue(fields),
            ask: self.template(fields, "ask"),
            again: fields.boolean("again").unwrap_or_default(),
            plain: fields.boolean("plain").unwrap_or_default(),
            change: fields.get("change").cloned(),
            given: self.actions(fields, "given"),
            fog: fields.boolean("fog").unwrap_or_default(),
            diagram: self.only_on(Stage::Diagram, fields, "diagram"),
            slider: self.only_on(Stage::Slider, fields, "slider"),
            act: self.act(fields),
            meanwhile: items(fields, "meanwhile", |fields| self.act(fields)),
            picks_buyer: fields.boolean("pick_buyer").unwrap_or_default(),
            tries_all: fields.boolean("try_all").unwrap_or_default(),
            drag: self.settings(fields, "drag"),
            rows: items(fields, "rows", |fields| RowChange {
                row: fields.require_integer::<usize>("row", texts::A_ROW).wrapping_sub(1),
                from: fields.get("from").and_then(|_| self.shop(fields, "from")),
                to: self.shop(fields, "to").unwrap_or(NodeId(0)),
            }),
            ask_again: self.template(fields, "ask_again"),
            meter: match self.meters {
                [] => "",
                names => {
                    choice(fields, "meter", &names.iter().map(|name| (*name, *name)).collect::<Vec<_>>())
                }
            },
            column: (self.stage == Stage::Cluster).then(|| fields.table("column", column::read)).flatten(),
            say: items_of(fields, "say", |reader, path, tree| self.caption(reader, path, tree)),
            place: choice(
                fields,
                "place",
                // Only a retired drawing showed the last two.
                &[
                    ("hall", Place::Hall),
                    ("summary", Place::Summary),
                    ("left", Place::Shops),
                    ("taken", Place::Shops),
                ],
            ),
            claims: items_of(fields, "claims", |reader, path, tree| self.condition(reader, path, tree))
                .into_iter()
                .flatten()
                .collect(),
        }
    }

    /// On other stages, the field is unknown.
    fn only_on(&self, stage: Stage, fields: &mut Fields<'_>, name: &'static str) -> Option<Tree> {
        (self.stage == stage).then(|| fields.get(name).cloned()).flatten()
    }

    fn cue(&self, fields: &mut Fields<'_>) -> Cue {
        if self.stage == Stage::Diagram && fields.get("goal").is_some() {
            return Cue::Goal(self.require_condition(fields, "goal"));
        }
        let (press, turn) = (fields.text("press"), fields.text("turn"));
        let cut = fields.get("cut").and_then(|tree| self.cable(fields.reader(), &fields.path("cut"), tree));
        let bet = items(fields, "bet", |fields| Answer {
            say: fields.require_text("say", texts::ANSWER),
            right: self.require_condition(fields, "right"),
            praise: Some(fields.text("praise"))
                .filter(|praise| !praise.is_empty())
                .unwrap_or(texts::RIGHT.to_owned()),
            on: self.persons(fields, "on"),
            seat: fields.integer::<u32>("seat", 1..=self.seats.into()).map(|seat| seat - 1),
        });
        let slide = fields.get("slide").and_then(|tree| {
            let labels = texts(fields, "slide").try_into().ok();
            if labels.is_none() {
                fields.reader().add(
                    tree.line,
                    &fields.path("slide"),
                    texts::only_expected(texts::TWO_LABELS),
                );
            }
            labels
        });
        if let Some(labels) = slide {
            return Cue::Slide(labels);
        }
        match cut {
            Some((a, b)) => Cue::Cut(a, b),
            None if !bet.is_empty() => Cue::Bet(bet),
            None if !press.is_empty() => Cue::Press(press),
            None if !turn.is_empty() => Cue::Turn(turn),
            None if fields.boolean("try").unwrap_or_default() => Cue::Try,
            None => fields.integer("coins", 1..=u8::MAX.into()).map_or(Cue::Last, Cue::Spend),
        }
    }

    fn act(&self, fields: &mut Fields<'_>) -> Act {
        Act {
            actions: self.actions(fields, "do"),
            buy: self.persons(fields, "buy"),
            seat: None,
            later: fields.span("later_ms").unwrap_or_default(),
            order: self.persons(fields, "order"),
            call: self.persons(fields, "call"),
            own: self.own(fields),
            until: fields
                .get("until")
                .and_then(|tree| self.condition(fields.reader(), &fields.path("until"), tree)),
            lasts: fields.span("lasts_ms").unwrap_or_default(),
            pace: match (fields.number("flight_s"), fields.number("shown_s")) {
                (_, Some(seconds)) => Pace::Whole(seconds),
                (Some(seconds), None) => Pace::Flight(seconds),
                (None, None) => Pace::default(),
            },
        }
    }

    /// The seats that each shop may sell.
    fn own(&self, fields: &mut Fields<'_>) -> Vec<(NodeId, u32)> {
        items(fields, "own", |fields| {
            let seat = fields.require_integer::<u32>("seat", texts::A_SEAT);
            (self.shop(fields, "shop").unwrap_or(NodeId(0)), seat.saturating_sub(1))
        })
    }

    fn caption(&self, reader: &Reader, path: &str, tree: &Tree) -> Caption {
        if let Value::Text(text) = &tree.value {
            self.check_template(reader, path, tree, text);
            return Caption { when: None, text: text.clone(), goal: false };
        }
        let mut fields = reader.table(path, tree);
        let caption = Caption {
            when: Some(self.require_condition(&mut fields, "when")),
            text: self.template(&mut fields, "text"),
            goal: fields.boolean("goal").unwrap_or_default(),
        };
        fields.finish();
        caption
    }

    /// Texts that may contain measured values.
    fn paragraphs(&self, fields: &mut Fields<'_>, name: &'static str) -> Vec<String> {
        items_of(fields, name, |reader, path, tree| {
            let text = reader.text(path, tree).unwrap_or_default();
            self.check_template(reader, path, tree, &text);
            text
        })
    }

    /// A text that may contain measured values.
    fn template(&self, fields: &mut Fields<'_>, name: &'static str) -> String {
        let text = fields.text(name);
        if let Some(tree) = fields.get(name) {
            self.check_template(fields.reader(), &fields.path(name), tree, &text);
        }
        text
    }

    fn check_template(&self, reader: &Reader, path: &str, tree: &Tree, text: &str) {
        if let Err(message) = template::measures(text, &mut |measure| self.note(measure)) {
            reader.add(tree.line, path, message);
        }
    }

    /// Records a measure that will have to be taken.
    fn note(&self, measure: &Measure) {
        let mut known = self.measures.borrow_mut();
        if !known.contains(measure) {
            known.push(measure.clone());
        }
    }

    fn require_condition(&self, fields: &mut Fields<'_>, name: &'static str) -> Condition {
        let tree = fields.require(name, texts::A_CONDITION);
        let condition = tree.and_then(|tree| self.condition(fields.reader(), &fields.path(name), tree));
        condition.unwrap_or_default()
    }

    fn condition(&self, reader: &Reader, path: &str, tree: &Tree) -> Option<Condition> {
        let text = reader.text(path, tree)?;
        let condition =
            Condition::parse(&text).map_err(|message| reader.add(tree.line, path, message)).ok()?;
        condition.measures(&mut |measure| {
            if self.stage == Stage::Theatre && !facts::is_known(&measure.name, &self.names) {
                let message = texts::expected(texts::A_FACT, format_args!("\"{measure}\""));
                reader.add(tree.line, path, message);
            }
            self.note(measure);
        });
        Some(condition)
    }

    fn persons(&self, fields: &mut Fields<'_>, name: &'static str) -> Vec<ClientId> {
        let persons =
            items_of(fields, name, |reader, path, tree| one(reader, path, tree, &self.names.clients));
        persons.into_iter().flatten().map(|place| ClientId(place as u16)).collect()
    }

    fn shop(&self, fields: &mut Fields<'_>, name: &'static str) -> Option<NodeId> {
        let tree = fields.require(name, texts::A_SHOP)?;
        one(fields.reader(), &fields.path(name), tree, &self.names.nodes).map(|place| NodeId(place as u16))
    }

    fn cable(&self, reader: &Reader, path: &str, tree: &Tree) -> Option<(Endpoint, Endpoint)> {
        let names: Vec<String> = self.names.nodes.iter().chain(&self.names.clients).cloned().collect();
        let ends = reader.list(path, tree, 2);
        let ends: Vec<_> = ends.iter().filter_map(|(path, tree)| one(reader, path, tree, &names)).collect();
        let endpoint = |place: usize| match place.checked_sub(self.names.nodes.len()) {
            None => Endpoint::from(NodeId(place as u16)),
            Some(person) => ClientId(person as u16).into(),
        };
        match ends.as_slice() {
            [a, b] if a != b => Some((endpoint(*a), endpoint(*b))),
            _ => {
                reader.add(tree.line, path, texts::only_expected(texts::TWO_NAMES));
                None
            }
        }
    }

    fn knobs(&self, fields: &mut Fields<'_>, below: &Drawing) -> Vec<Knob> {
        items(fields, "knobs", |fields| Knob {
            at: self.place_of_knob(fields, below),
            options: self.settings(fields, "options"),
        })
    }

    fn settings(&self, fields: &mut Fields<'_>, name: &'static str) -> Vec<Setting> {
        items(fields, name, |fields| Setting {
            say: fields.require_text("say", texts::KNOB),
            name: fields.text("name"),
            change: fields.get("change").cloned(),
            actions: self.actions(fields, "do"),
            wear: self.wear(fields),
            later: fields.span("later_ms").unwrap_or_default(),
            own: self.own(fields),
        })
    }

    /// The shop, or the part of an answer, that a knob is at; `None` makes it a button.
    fn place_of_knob(&self, fields: &mut Fields<'_>, below: &Drawing) -> Option<usize> {
        let names = match below.knob_places {
            [] => self.names.nodes.clone(),
            places => places.iter().map(|place| (*place).to_owned()).collect(),
        };
        let tree = fields.get("at")?;
        one(fields.reader(), &fields.path("at"), tree, &names)
    }
}

/// The index of a name; reports an unknown one.
pub(crate) fn one(reader: &Reader, path: &str, tree: &Tree, names: &[String]) -> Option<usize> {
    reader.choice(path, tree, &names.iter().map(String::as_str).zip(0..).collect::<Vec<_>>())
}

/// One of several words; the default if it is missing.
pub(crate) fn choice<T: Copy + Default>(
    fields: &mut Fields<'_>,
    name: &'static str,
    known: &[(&str, T)],
) -> T {
    fields.choice(name, known).unwrap_or_default()
}

pub fn items<T>(fields: &mut Fields<'_>, name: &'static str, read: impl Fn(&mut Fields<'_>) -> T) -> Vec<T> {
    items_of(fields, name, |reader, path, tree| reader.whole_table(path, tree, &read))
}

/// A single value counts as a list of one.
pub fn items_of<T>(
    fields: &mut Fields<'_>,
    name: &'static str,
    read: impl Fn(&Reader, &str, &Tree) -> T,
) -> Vec<T> {
    let Some(tree) = fields.get(name) else { return Vec::new() };
    let (reader, path) = (fields.reader(), fields.path(name));
    if let Value::Text(_) | Value::Table(_) = tree.value {
        return vec![read(reader, &path, tree)];
    }
    reader.list(&path, tree, MOST).into_iter().map(|(path, tree)| read(reader, &path, tree)).collect()
}

pub fn texts(fields: &mut Fields<'_>, name: &'static str) -> Vec<String> {
    items_of(fields, name, |reader, path, tree| reader.text(path, tree).unwrap_or_default())
}
