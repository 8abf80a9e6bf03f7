//! The summary after a pass: the cost against the reference, the change since the last failure, and the lesson.

use netsplit_exercises::Cost;
use netsplit_scenario::describe::units;
use netsplit_workbench::diff::{self, ChangedLine};
use netsplit_workbench::{LastFailure, MORE_RUNS};
use yew::prelude::*;

use crate::app::{App, Message};
use crate::results::test_name;
use crate::{browser, texts};

/// A longer change starts collapsed, so that the lesson stays in view.
const MAX_CHANGED_LINES: usize = 5;

pub(crate) fn grouped(count: u32) -> String {
    units::grouped(count.into())
}

pub(crate) fn view(app: &App) -> Html {
    let (bench, results) = (&app.bench, &app.bench.results);
    html! {
        <div class="panel passed" role="region" aria-label={texts::ALL_PASSED} tabindex="0">
            <header>
                <h2 class="good">{ texts::ALL_PASSED }</h2>
                if bench.is_outdated() { <span class="flag">{ texts::OUTDATED }</span> }
            </header>
            <p>
                { texts::no_violation(grouped(results.runs)) }{ " " }
                { app.button("search-more", texts::search_more(grouped(MORE_RUNS)), Message::SearchMore) }
            </p>
            if let Some(cost) = results.cost { { costs(cost, bench.exercise.reference) } }
            if let Some(failure) = &bench.last_failure { { change(app, failure) } }
            if !bench.exercise.lesson.is_empty() {
                <h3>{ texts::WHY_IT_WORKS }</h3>
                <p>{ browser::template("lesson") }</p>
            }
        </div>
    }
}

pub(crate) fn buttons(app: &App) -> Html {
    let fixed =
        app.bench.last_failure.as_ref().map(|failure| failure.test).filter(|test| *test < app.bench.search());
    html! {
        <>
            <span class="edits">if let Some(test) = fixed { { app.button("show-fixed-run", texts::SHOW_FIXED_RUN, Message::Choose(test)) } }</span>
            { browser::template("next") }
        </>
    }
}

fn costs(own: Cost, reference: Option<Cost>) -> Html {
    let metric = |id: &'static str, title: &'static str, unit: &'static str, of: fn(Cost) -> f64| {
        let longest = reference.map_or(0.0, of).max(of(own)).max(f64::MIN_POSITIVE);
        let bar = |class: &'static str, name: &'static str, cost: Cost| {
            html! {
                <div {class}>
                    <dt>{ name }</dt>
                    <dd>
                        <b>{ format!("{}{unit}", of(cost)) }</b>
                        <svg aria-hidden="true"><rect width={format!("{:.1}%", of(cost) / longest * 100.0)} height="100%" rx="2" /></svg>
                    </dd>
                </div>
            }
        };
        html! {
            <div data-cost={id}>
                <h3>{ title }</h3>
                <dl>{ bar("own", texts::YOURS, own) }{ reference.map(|cost| bar("reference", texts::REFERENCE, cost)) }</dl>
            </div>
        }
    };
    html! {
        <div class="costs">
            { metric("read", texts::READ_LATENCY, " ms", |cost| cost.read_ms) }
            { metric("update", texts::UPDATE_LATENCY, " ms", |cost| cost.update_ms) }
            { metric("messages", texts::MESSAGES, "", |cost| cost.messages_per_operation) }
            <p>{ texts::AVERAGES }</p>
        </div>
    }
}

fn change(app: &App, failure: &LastFailure) -> Html {
    let lines = diff::changed_lines(&failure.source, &app.bench.results.source);
    let added = lines.iter().filter(|line| line.is_added).count();
    let line = |line: &ChangedLine<'_>| {
        let text = format!("{} {:>3} {}", if line.is_added { '+' } else { '−' }, line.number, line.text);
        if line.is_added {
            html! { <ins>{ text }</ins> }
        } else {
            html! { <del>{ text }</del> }
        }
    };
    html! {
        if !lines.is_empty() {
            <h3>{ texts::YOUR_FIX }</h3>
            <details data-change="" open={lines.len() <= MAX_CHANGED_LINES}>
                <summary>{ texts::fixed_by(test_name(app, failure.test), units::count(added as u64, "line"), lines.len() - added) }</summary>
                <pre translate="no">{ for lines.iter().map(line) }</pre>
            </details>
        }
    }
}
