//! Reads what the page would draw of one run, as plain values and words.

use std::fmt;

use netsplit_scenario::metrics::meters::Window;
use netsplit_shards::health::rows::Row as ShardRow;
use netsplit_sim::ids::EventId;

use super::super::returning::tab::Tab;
use super::super::*;
use crate::explain::finding::step::{Fact, Step};
use crate::explain::why::lost_writes;
use crate::map::picture::ClientLatency;
use crate::results::meters::numbers::{Headline, Kind, Number};
use crate::results::status::claim::{Claim, Problem};
use crate::results::status::repairs::{self, Repair};
use crate::results::status::{self, Status, result};
use crate::state::page::emphasis::{Screens, pieces, plain};

use crate::state::views;

pub(super) struct Card {
    pub(super) client: ClientId,
    pub(super) name: String,
    /// The value of `data-state`.
    pub(super) state: &'static str,
    pub(super) label: String,
    pub(super) latency: Vec<ClientLatency>,
}

impl Card {
    pub(super) fn is_red(&self) -> bool {
        matches!(self.state, "waiting" | "timed-out" | "refused")
    }
}

pub(super) struct Gauge {
    pub(super) now: Number,
    /// `None` in a comparison.
    pub(super) before: Option<Number>,
    pub(super) warning: String,
    pub(super) status: &'static str,
    pub(super) is_measuring: bool,
}

#[derive(Debug)]
pub(super) struct Row {
    pub(super) number: usize,
    pub(super) at: Time,
    pub(super) event: EventId,
    pub(super) fact: Fact,
    pub(super) text: String,
}

pub(super) struct Screen {
    pub(super) now: Time,
    pub(super) cards: Vec<Card>,
    pub(super) status: Status,
    /// Both lines of the caption, and its text on a phone.
    pub(super) caption: String,
    pub(super) on_phone: String,
    /// The good news that the headline starts with. Only a single run has any.
    pub(super) gain: String,
    /// The latency of writes, if the meter has it.
    pub(super) latency: Option<Gauge>,
    pub(super) consistency: Gauge,
    pub(super) availability: Gauge,
    /// The meter's count, and `data-lost`.
    pub(super) lost: (usize, usize),
    /// The steps of “What happened” as it is shown, and with all of them unfolded. `None` where the page has no place for it.
    pub(super) story: Option<(Vec<Row>, Vec<Row>)>,
    pub(super) incident: Option<Time>,
    /// Its last line, if that describes the present.
    pub(super) present: String,
    /// Whether the map has a number that the stepper doesn't list.
    pub(super) has_stray_number: bool,
    /// The label and the actions of each button that ends faults.
    pub(super) repairs: Vec<(String, Vec<Action>)>,
    /// The label of a candidate's tally, and the roles on the nodes' cards.
    pub(super) tally: String,
    pub(super) roles: Vec<String>,
    /// The availability meter's rows of single shards.
    pub(super) shards: Vec<ShardRow>,
    pub(super) has_table: bool,
    pub(super) is_watching: bool,
    pub(super) shows_load: bool,
}

const BUTTONS: [Repair; 2] = [Repair::Restart, Repair::Others];

fn repairs(lab: &Lab, side: Side) -> Vec<(String, Vec<Action>)> {
    let heal = status::can_heal(lab.run(side)).then(|| ("Heal".to_owned(), vec![Action::HealAll]));
    BUTTONS
        .into_iter()
        .filter_map(|button| repairs::offer(&lab.workspace, side, button))
        .chain(heal)
        .collect()
}

/// Presses one of the buttons that end faults, if there is one.
pub(super) fn press_a_repair(tab: &mut Tab, choice: usize) -> String {
    let all = repairs(&tab.lab, Side::A);
    let Some((label, _)) = all.get(choice % all.len().max(1)) else { return String::new() };
    let is_it = |button: &Repair| {
        repairs::offer(&tab.lab.workspace, Side::A, *button).is_some_and(|(own, _)| own == *label)
    };
    match BUTTONS.into_iter().find(is_it) {
        Some(button) => tab.does(|lab| repairs::accept(&mut lab.workspace, Side::A, button)),
        None => tab.does(|lab| _ = lab.act(Action::HealAll)),
    }
    label.clone()
}

fn rows(lab: &Lab, steps: &[Step]) -> Vec<Row> {
    let row = |step: &Step| {
        Some(Row {
            number: step.number,
            at: step.at,
            event: step.event?,
            fact: step.fact.clone(),
            text: plain(&step.text),
        })
    };
    steps.iter().filter(|_| lab.explain.story.is_shown(&lab.workspace)).filter_map(row).collect()
}

fn unfolded_rows(lab: &mut Lab) -> Vec<Row> {
    let top = lab.works.of(lab.workspace.top());
    let steps = lab.explain.story.all_steps(
        &lab.workspace,
        &|run| top.map_or_else(Vec::new, |work| work.story_steps(run, Time::MAX)),
        Time::MAX,
    );
    rows(lab, &steps)
}

pub(super) fn on_phone(text: &str) -> String {
    pieces(text).iter().filter(|piece| piece.screens != Screens::Wide).map(|piece| piece.text).collect()
}

/// The claims of both lines.
pub(super) fn claims(status: &Status) -> impl Iterator<Item = &Claim> {
    status.claim.iter().chain(&status.asides)
}

pub(super) fn problems(status: &Status) -> impl Iterator<Item = &Problem> {
    claims(status).filter_map(|claim| match claim {
        Claim::Unserved(problem, _) | Claim::AlsoUnserved(problem) => Some(problem),
        _ => None,
    })
}

pub(super) fn unserved_clients(status: &Status) -> Vec<ClientId> {
    problems(status).flat_map(|problem| problem.clients.iter().copied()).collect()
}

impl Screen {
    pub(super) fn of(lab: &mut Lab, side: Side) -> Self {
        let (picture, view) = (lab.picture(side), lab.meters_view());
        let headline =
            if lab.is_comparing() { lab.status(side).map(Into::into) } else { lab.result_headline() };
        let result::Headline { gain, status, .. } = headline.expect("results are shown");
        let (is_comparing, lost) = (lab.is_comparing(), lost_writes::count(lab.run_mut(side)));
        let gauge = |Headline { number, other, warning, status, is_measuring, .. }: &Headline| Gauge {
            now: other.as_ref().filter(|_| is_comparing && side == Side::A).unwrap_or(number).clone(),
            before: other.clone().filter(|_| !is_comparing),
            warning: if is_comparing { String::new() } else { warning.clone() },
            status: if is_comparing { "" } else { status },
            is_measuring: *is_measuring,
        };
        let [latency, consistency, availability] = view.meters.each_ref().map(|meter| &meter.headline);
        let counted =
            view.counts.iter().find(|count| count.side == side && count.metric == "thrown_away_writes");
        let has_story = !is_comparing && !lab.shows(views::Kind::Request);
        let story = has_story.then(|| {
            let shown = rows(lab, lab.explain.story.steps());
            let is_folded = (1..).zip(&shown).any(|(number, row)| row.number != number);
            let all = if is_folded { unfolded_rows(lab) } else { rows(lab, lab.explain.story.steps()) };
            (shown, all)
        });
        let last = lab.explain.story.steps().last().filter(|step| step.event.is_none());
        let listed = lab.steps().map_or(0, |(finding, _)| finding.steps.len());
        let run = lab.run(side);
        let cards = picture.clients.iter().map(|mark| Card {
            client: mark.client,
            name: mark.endpoint.name.clone(),
            state: mark.trouble.map_or("ok", |trouble| trouble.id()),
            label: mark.label.clone(),
            latency: mark.latency.clone(),
        });
        let rows_of_shards =
            view.by_shard.iter().flatten().filter(|(own, _)| *own == side).flat_map(|(_, rows)| rows);

        Self {
            now: run.session.now(),
            cards: cards.filter(|card| run.is_present(card.client.into())).collect(),
            caption: format!("{} {}", plain(&status.text), plain(&status.detail)),
            on_phone: on_phone(&status.text),
            status,
            gain,
            latency: (latency.kind == Kind::Latency { of_writes: true }).then(|| gauge(latency)),
            consistency: gauge(consistency),
            availability: gauge(availability),
            lost: (counted.map_or(0, |count| count.count), lost),
            story,
            incident: run.incident().start(),
            present: last.map(|step| plain(&step.text)).unwrap_or_default(),
            has_stray_number: picture.steps.iter().any(|step| step.number > listed),
            repairs: repairs(lab, side),
            tally: picture.tallies.first().map(|tally| tally.text.clone()).unwrap_or_default(),
            roles: picture.nodes.iter().map(|mark| mark.badge.clone()).collect(),
            shards: rows_of_shards.filter(|row| row.key.is_some()).cloned().collect(),
            has_table: lab.workspace.compares_designs(),
            is_watching: lab.workspace.is_watching(),
            shows_load: view.throughput.is_some(),
        }
    }

    /// The window that the screen claims to show.
    pub(super) fn window(&self) -> Window {
        let has_rates = self.availability.now.metric.is_empty();
        self.latency.as_ref().filter(|_| has_rates).unwrap_or(&self.availability).now.window
    }

    pub(super) fn has_red_card(&self) -> bool {
        self.cards.iter().any(Card::is_red)
    }
}

impl fmt::Display for Screen {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(
            out,
            "  at {} ms, from {} ms: {} {}",
            self.now.as_ms(),
            self.window().from.as_ms(),
            self.gain,
            self.caption
        )?;
        for card in &self.cards {
            write!(out, "  {}: {} “{}”", card.name, card.state, card.label)?;
        }
        for gauge in self.latency.iter().chain([&self.consistency, &self.availability]) {
            let before = gauge.before.as_ref().map(Number::shown).unwrap_or_default();
            write!(out, "\n  {before} → {} {:?} {}", gauge.now.shown(), gauge.now.tone, gauge.warning)?;
        }
        for row in self.story.iter().flat_map(|(shown, _)| shown) {
            write!(out, "\n  {}. {} ({} ms)", row.number, row.text, row.at.as_ms())?;
        }
        write!(out, "\n  {}", self.present)
    }
}
