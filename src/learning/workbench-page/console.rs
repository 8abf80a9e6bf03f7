//! Shows the output of `console.log` beside every result.

use netsplit_scenario::describe::units;
use netsplit_workbench::console::Line;
use yew::prelude::*;

use crate::app::App;
use crate::results::test_name;
use crate::texts;

pub(crate) fn view(app: &App) -> Html {
    let Some(output) = app.bench.output() else {
        return html! {
            if app.bench.expects_output() {
                <div class="console" data-console=""><p><b>{ texts::CONSOLE }</b>{ " " }{ texts::NO_OUTPUT }</p></div>
            }
        };
    };
    let (test, count) = (test_name(app, output.test), units::count(output.total as u64, "line"));
    let is_other_run = app.bench.replay.as_ref().is_some_and(|replay| replay.test != output.test);
    let line = |line: &Line| html! { <li><span>{ line.origin.clone() }</span>{ " " }<code translate="no">{ line.text.clone() }</code></li> };
    html! {
        <div class="console" data-console="">
            <p>
                <b>{ texts::CONSOLE }</b>{ " " }
                { if is_other_run { texts::printed_elsewhere(test, count) } else { texts::printed(test, count) } }
                if output.lines.len() < output.total { { " " }{ texts::last_lines(output.lines.len()) } }
            </p>
            <div role="region" aria-label={texts::CONSOLE} tabindex="0"><ol>{ for output.lines.iter().map(line) }</ol></div>
        </div>
    }
}
