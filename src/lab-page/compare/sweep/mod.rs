//! The parameter sweep panel: one or two settings vary over several values, each with several seeds. The chart fills in as runs
//! finish.

mod texts;

use netsplit_chart_page::ChartView;
use netsplit_experiments::sweep_parameter::SweepParameter;
use netsplit_lab::compare::sweep::presets::{self, Preset};
use netsplit_lab::compare::sweep::{ParameterSweep, SweepRuns};
use netsplit_lab::inspect::charts::formula_plot::{self, Plot};

use crate::state::widgets::buttons::{link, press, toggle};
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::{Choice, options_with_more};
use crate::state::widgets::tables::head;

pub(crate) const PANEL: PanelView = PanelView::new::<SweepPanel>(Panel::SWEEP, texts::SWEEP_TAB);

/// Low enough to fit in the panel without scrolling.
const CHART_HEIGHT: f64 = 170.0;

#[component]
fn SweepPanel(HandleProps { handle }: &HandleProps) -> Html {
    handle.look(|lab, side| lab.compare.sweep.fit(&lab.workspace.runs[side].session));
    let lab = handle.read();
    let form = &lab.compare.sweep;
    let runs = form.runs();
    let (done, of, running) =
        runs.map_or((0, 0, false), |runs| (runs.results.done(), runs.sweep.jobs(), runs.is_running()));
    // Enter in a field submits the form even while the button says Stop.
    let submit = handle
        .on(move |lab, side, ()| {
            if !running {
                start(lab, side);
            }
        })
        .reform(|event: SubmitEvent| event.prevent_default());
    let knob = |knob: &SweepParameter| {
        let unit = if knob.unit.is_empty() { String::new() } else { format!(" ({})", knob.unit) };
        (knob.id.clone(), format!("{}{unit}", knob.title), form.is_common_knob(&knob.id))
    };
    let knobs: Vec<Choice> = form.knobs().iter().map(knob).collect();
    let second_knobs = [&[(String::new(), texts::NONE.to_owned(), true)], &knobs[..]].concat();
    let all = form.measures();
    let listed =
        all.iter().filter(|(name, title, _)| name == form.measure() || form.lists_measure(name, title));
    let measures: Vec<Choice> = listed.map(|(name, title, _)| (name.clone(), title.clone(), true)).collect();
    let matches = all.iter().filter(|(name, title, _)| form.lists_measure(name, title)).count();
    let found =
        if form.filter().is_empty() { String::new() } else { texts::metrics_found(matches, all.len()) };
    let help = form.find(form.knob()).map_or_else(String::new, |knob| match knob.bounds {
        (least, most) if knob.choices.is_empty() => texts::from_to(least, most),
        _ => texts::any_of(knob.choices.join(", ")),
    });
    html! {
        <section class="runs" data-running={running.to_string()} data-done={done.to_string()} data-of={of.to_string()}>
            { preset_buttons(handle, form) }
            <form onsubmit={submit}>
                { select(handle, "sweep-knob", texts::PARAMETER, &knobs, form.knob()) }
                { text(handle, "sweep-values", texts::VALUES, form.values(), &help) }
                { select(handle, "sweep-measure", texts::METRIC, &measures, form.measure()) }
                { text(handle, "sweep-filter", texts::FIND_METRIC, form.filter(), &found) }
                <p class="buttons">
                    if running {
                        { press("sweep-stop", texts::STOP, handle.press(|lab, _| lab.compare.sweep.stop(&mut lab.workspace))) }
                    } else {
                        <button type="submit" class="primary" data-control="sweep-run">{ texts::RUN_SWEEP }</button>
                    }
                    if form.preset().is_some() { { link("sweep-own", texts::LEAVE_PRESET, handle.press(|lab, _| lab.compare.sweep.leave_preset())) } }
                </p>
                { select(handle, "sweep-second", texts::SECOND_PARAMETER, &second_knobs, form.second()) }
                if !form.second().is_empty() {
                    { text(handle, "sweep-second-values", texts::VALUES, form.second_values(), texts::UP_TO_FOUR) }
                }
                { text(handle, "sweep-seeds", texts::SEEDS, form.seeds(), texts::SEEDS_HELP) }
                { text(handle, "sweep-seconds", texts::SECONDS, form.seconds(), texts::SECONDS_HELP) }
            </form>
            <div class="sweep-results">
                if !form.problem().is_empty() { <p class="problem" role="alert">{ form.problem().to_owned() }</p> }
                { for form.capacity_remark().map(|remark| capacity_offer(handle, remark, lab.shown_run().session.is_sharded())) }
                if let Some(runs) = form.runs() { { self::runs(handle, form, runs) } } else { <p class="sweep-intro">{ texts::SWEEP_INTRO }</p> }
            </div>
        </section>
    }
}

fn start(lab: &mut Lab, side: Side) {
    lab.compare.sweep.start(&mut lab.workspace, side);
}

fn start_preset(lab: &mut Lab, side: Side, preset: &'static Preset) {
    lab.compare.sweep.choose_preset(&lab.workspace.runs[side], preset);
    start(lab, side);
}

fn capacity_offer(handle: &Handle, remark: &'static str, is_sharded: bool) -> Html {
    let button = |id: &'static str, label: &'static str| {
        let preset = presets::ALL.iter().find(|preset| preset.id == id)?;
        let onclick = handle.press(move |lab, side| {
            lab.compare.sweep.set_capacity(&lab.workspace.runs[side], preset);
            start(lab, side);
        });
        Some(press(format!("sweep-capacity-{id}"), label, onclick))
    };
    html! {
        <p class="sweep-capacity">
            <span>{ remark }{ texts::THROUGHPUT_STAYS_FLAT }</span>
            { for button(presets::SHARDS, if is_sharded { texts::SET_CAPACITY } else { texts::SET_CAPACITY_AND_SHARD }) }
            { for button(presets::REPLICAS, texts::SET_CAPACITY_ONLY).filter(|_| !is_sharded) }
        </p>
    }
}

fn preset_buttons(handle: &Handle, form: &ParameterSweep) -> Html {
    let button = |preset: &'static Preset| {
        let is_chosen = form.preset().is_some_and(|chosen| chosen.id == preset.id);
        let onclick = handle.press(move |lab, side| start_preset(lab, side, preset));
        toggle(format!("sweep-preset-{}", preset.id), preset.title, is_chosen, onclick)
    };
    html! { <div class="sweep-presets" role="group" aria-label={texts::PRESETS}>{ for presets::ALL.iter().map(button) }</div> }
}

fn runs(handle: &Handle, form: &ParameterSweep, runs: &SweepRuns) -> Html {
    let (done, of) = (runs.results.done(), runs.sweep.jobs());
    let mut status = if runs.is_running() {
        texts::runs_done(done, of)
    } else if done < of {
        texts::stopped_after(done, of)
    } else {
        let (seconds, length) = (runs.took_ms / 1_000.0, runs.sweep.plan().until_ns as f64 / 1e9);
        let speed = units::grouped(libm::round(done as f64 * length / seconds.max(1e-3)));
        texts::runs_took(of, length, units::three_digits(seconds), speed)
    };
    let (plot, unplayed) = (plot(form, runs), runs.sweep.unplayed_steps());
    if plot.is_none() {
        status.push_str(texts::RUN_AGAIN);
    }
    html! {
        <>
            if !runs.note.is_empty() { <p class="small" data-control="sweep-note">{ runs.note.clone() }</p> }
            { for plot.map(|plot| html! { <ChartView key="chart" figure={plot.named("runs", texts::POINTS_AS_RUNS_END)} /> }) }
            <p class="sweep-progress">
                if runs.is_running() { <progress max={of.to_string()} value={done.to_string()} aria-label={texts::RUNS_DONE}></progress> }
                <span class="small" data-control="sweep-status">{ status }</span>
                if done > 0 && !runs.is_running() { { link("sweep-csv", texts::SAVE_ALL_METRICS, handle.hand_out(|lab, _| lab.compare.sweep.save(&mut lab.workspace.out))) } }
            </p>
            if unplayed > 0 { <p class="small">{ texts::unplayed_steps(units::count(unplayed as u64, "step")) }</p> }
            { for (0..runs.sweep.cells()).filter_map(|cell| stopped_runs(runs, cell)) }
            { for (0..runs.sweep.cells()).filter_map(|cell| skipped_steps(runs, cell)) }
            { violations(handle, runs) }
        </>
    }
}

fn stopped_runs(runs: &SweepRuns, cell: usize) -> Option<Html> {
    let warning = runs.results.stop_warning(&runs.sweep, cell)?;
    Some(html! { <p class="problem" data-control="sweep-failed">{ warning }</p> })
}

/// A run that skipped a step, such as crashing the leader, would otherwise look like one that survived it.
fn skipped_steps(runs: &SweepRuns, cell: usize) -> Option<Html> {
    let count = runs.results.skipped(cell).len();
    let warning = || texts::skipped_a_step(runs.sweep.words(cell), count, runs.sweep.plan().seeds);
    (count > 0).then(|| html! { <p class="small" data-control="sweep-skipped">{ warning() }</p> })
}

/// For each value, the first run that lost a write or violated a guarantee.
fn violations(handle: &Handle, runs: &SweepRuns) -> Html {
    let row = |cell| {
        let (job, verdict) = runs.results.broke(cell)?;
        let verdict = netsplit_checkers::title(verdict).unwrap_or(verdict).to_owned();
        let open = handle.press(move |lab, _| lab.compare.sweep.open_job(&mut lab.workspace, job));
        let seed = texts::open_seed(runs.sweep.scenario_of_job(job).seed);
        Some(html! {
            <tr key={cell}><td>{ runs.sweep.words(cell) }</td><td>{ verdict }</td>
                <td>{ link("sweep-open", seed, open) }</td></tr>
        })
    };
    let rows: Vec<Html> = (0..runs.sweep.cells()).filter_map(row).collect();
    if rows.is_empty() {
        return Html::default();
    }
    html! {
        <table class="small" key="broken">
            <caption>{ texts::VIOLATIONS }</caption>
            { head(texts::SETTINGS, &[texts::VIOLATED, texts::RUN]) }
            <tbody>{ rows }</tbody>
        </table>
    }
}

/// A metric that was chosen after the sweep has no chart until the sweep is run again.
fn plot(form: &ParameterSweep, runs: &SweepRuns) -> Option<Plot> {
    let place = runs.sweep.plan().measures.iter().position(|name| *name == form.measure())?;
    let known = form.measures().iter().find(|(name, ..)| *name == form.measure());
    let (title, unit) = known.map_or(("", ""), |(_, title, unit)| (title, unit));
    let mut plot = formula_plot::of_sweep(&runs.sweep, &runs.results, place, title, unit, &runs.title);
    plot.figure.height = CHART_HEIGHT;
    Some(plot)
}

fn select(handle: &Handle, name: &'static str, label: &'static str, of: &[Choice], chosen: &str) -> Html {
    html! {
        <label class="field"><span>{ label }</span>
            <select data-control={name} onchange={handle.enter(move |lab, side, text| lab.compare.sweep.fill(&lab.workspace.runs[side], name, text))}>
                { options_with_more(of, chosen) }
            </select>
        </label>
    }
}

fn text(handle: &Handle, name: &'static str, label: &'static str, value: &str, help: &str) -> Html {
    // Update on every keystroke, or the next render would restore the old text.
    let oninput =
        handle.enter(move |lab, side, text| lab.compare.sweep.fill(&lab.workspace.runs[side], name, text));
    html! {
        <label class="field"><span>{ label }</span>
            <input type="text" data-control={name} value={value.to_owned()} title={help.to_owned()} autocomplete="off" {oninput} />
            if !help.is_empty() { <span class="small help">{ help.to_owned() }</span> }
        </label>
    }
}

#[cfg(test)]
mod tests;
