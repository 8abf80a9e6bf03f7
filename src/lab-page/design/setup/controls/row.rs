//! One setting: label, field, slider, help.

use netsplit_lab::design::setup::controls::{AppliesFrom, Control, Entry, Field};
use netsplit_lab::state::downloads::Needs;
use web_sys::HtmlInputElement;

use crate::design::setup::texts;
use crate::state::browser::platform::{element_id, value};
use crate::state::widgets::fields::typed;
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;

/// A row in the menu of a node or a link. The first screen reaches it, so it shares only the markup with [`settings_row`].
pub(crate) fn menu_row(control: Control, target: Target, handle: &Handle) -> Html {
    let (handle, name) = (handle.to(To::Each), control.name.clone());
    // A choice can ask for the controller, and a node's menu opens before the controller's module has arrived.
    let is_choice = matches!(control.field, Field::Choice { .. });
    let handle = if is_choice { handle.needing(Needs::ALL_PROTOCOLS) } else { handle };
    let entered = Callback::from(move |(entry, done): (Entry, bool)| {
        let name = name.clone();
        if done {
            handle.act(move |lab, side| lab.enter_in_menu(side, target, &name, &entry));
        }
    });
    row(control, Some(target), false, Html::default(), None, entered)
}

/// The button goes beside a number's field. `need` names another setting that this one depends on.
pub(super) fn settings_row(
    control: Control,
    says_replay: bool,
    button: Html,
    need: Option<String>,
    handle: &Handle,
) -> Html {
    let name = control.name.clone();
    // Both runs of a comparison need the same seed, or chance could explain every difference.
    let handle = handle.to(if name == "seed" { To::Each } else { To::Chosen });
    let entered = Callback::from(move |(entry, done): (Entry, bool)| {
        let name = name.clone();
        handle.act(move |lab, side| lab.enter_setting(side, &name, &entry, done));
    });
    row(control, None, says_replay, button, need, entered)
}

/// `of` is a node or a link, or `None` for the whole run. `entered` also gets whether a drag has ended.
fn row(
    control: Control,
    of: Option<Target>,
    says_replay: bool,
    button: Html,
    need: Option<String>,
    entered: Callback<(Entry, bool)>,
) -> Html {
    let Control { name, title, help, field, takes } = &control;
    let id = match of {
        Some(target) => format!("control-{name}-{}", element_id(target)),
        None => format!("control-{name}"),
    };
    let help_id = format!("{id}-help");
    let own = of.is_some().then(|| name.clone());
    let data = of.is_none().then(|| name.clone());
    let replays = says_replay && *takes == AppliesFrom::Start;
    html! {
        <div key={name.clone()} class={classes!("control", matches!(field, Field::Choice { .. }).then_some("choice"))} data-setting={own}>
            <label for={id.clone()}>
                { title.clone() }
                if replays { <span class="replays" title={texts::REPLAYS}>{ " ↺" }</span> }
            </label>
            { match field {
                Field::Choice { of, chosen } => {
                    let choose = entered.reform(|event: Event| (Entry::Choice(value(&event)), true));
                    html! {
                        <select {id} data-control={data} aria-describedby={help_id.clone()} onchange={choose}>
                            { options(of.iter().cloned(), chosen) }
                        </select>
                    }
                }
                Field::Number { value, least, most, step, reach, unit } => {
                    // Hide floating-point rounding errors.
                    let text = plain((value * 1e6).round() / 1e6);
                    let confirm = confirm((*least, *most), &entered);
                    let dragged = entered.reform(|event: InputEvent| {
                        (Entry::Number(event.target_unchecked_into::<HtmlInputElement>().value_as_number()), false)
                    });
                    html! {
                        <>
                            <span class="number">
                                { typed(html! {
                                    <input type="number" {id} data-control={data} aria-describedby={help_id.clone()}
                                        min={plain(*least)} max={plain(*most)} step="any" value={text.clone()} onchange={confirm.clone()}
                                        data-step={plain(*step)} required=true data-clamps="" />
                                }) }
                                if !unit.is_empty() { <span class="unit">{ *unit }</span> }
                            </span>
                            { button }
                            if reach > least {
                                { typed(html! {
                                    <input type="range" min={plain(*least)} max={plain(*reach)} step={slider_step(*least, *step, *reach)}
                                        value={text} aria-label={texts::slider(title)} tabindex="-1"
                                        oninput={dragged} onchange={confirm} />
                                }) }
                            }
                        </>
                    }
                }
            } }
            if let Some(need) = need { <p class="need">{ need }</p> }
            <p class="help" id={help_id}>{ help.clone() }</p>
        </div>
    }
}

/// Clamps an entered number to the allowed range.
fn confirm((least, most): (f64, f64), entered: &Callback<(Entry, bool)>) -> Callback<Event> {
    let entered = entered.clone();
    Callback::from(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let number = field.value_as_number().clamp(least, most);
        field.set_value(&plain(number));
        entered.emit((Entry::Number(number), true));
    })
}

/// A slider's steps start at its minimum, so a fine step keeps round numbers reachable.
fn slider_step(least: f64, step: f64, reach: f64) -> String {
    if (least / step).fract().abs() > 1e-9 || reach - least < step { "any".to_owned() } else { plain(step) }
}

fn plain(value: f64) -> String {
    format!("{value}")
}
