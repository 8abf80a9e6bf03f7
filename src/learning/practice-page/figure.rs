//! Draws a question's table or map, with the inputs on it. The choices that have no place on it form a row of their own.

use netsplit_content::figures::{self, Window};
use netsplit_content::theatre::picture::Picture;
use netsplit_practice::Question;
use netsplit_practice::figure::{Cell, Event, Figure, Map, Mark, Row, Shape, Table};
use netsplit_practice::question::{Entry, Field, Form, Marking};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::texts;

/// The number of colours in `diagram.css`.
const PALETTE: usize = 6;

pub(crate) struct Inputs<'a> {
    pub(crate) question: &'a Question,
    pub(crate) entry: &'a Entry,
    pub(crate) marking: Option<&'a Marking>,
    pub(crate) on_select: Callback<usize>,
    pub(crate) on_type: Callback<(usize, String)>,
    pub(crate) on_submit: Callback<()>,
}

impl Inputs<'_> {
    /// A diagram has a component of its own.
    pub(crate) fn picture(&self) -> Html {
        match &self.question.figure {
            Figure::Table(table) => self.table(table),
            Figure::Map(map) => self.map(map),
            Figure::Diagram(_) => Html::default(),
        }
    }

    /// The inputs that have no place in the picture.
    pub(crate) fn answers(&self) -> Html {
        let has_choices = match &self.question.figure {
            Figure::Table(table) => table.rows.iter().any(|row| row.choice.is_some()),
            Figure::Map(map) => has_keys(map),
            Figure::Diagram(_) => false,
        };
        let (choices, fields) = (self.question.choices(), self.question.fields());
        let choice = |index: usize| {
            html! { <label class={classes!("choice", self.state(index))}>{ self.checkbox(index, None) }{ choices[index].label.clone() }{ self.sign(index) }</label> }
        };
        html! {
            <>
                if !has_choices && !choices.is_empty() { <div class="choices">{ for (0..choices.len()).map(choice) }</div> }
                if !fields.is_empty() { <div class="fields">{ for fields.iter().enumerate().map(|(index, field)| self.field(index, field)) }</div> }
            </>
        }
    }

    /// After marking: `right` for a part of the answer, `missed` for a part that is lacking among the selected choices, and
    /// `wrong` for any other choice that was selected.
    fn verdict(&self, choice: usize) -> Option<(&'static str, &'static str, &'static str)> {
        self.marking?;
        let selected = &self.entry.selected;
        let can_miss = matches!(self.question.form, Form::Many(_)) && selected.contains(&true);
        match (self.question.choices()[choice].is_right, selected[choice]) {
            (true, false) if can_miss => Some(("missed", texts::WAS_MISSED, texts::MISSED_CHOICE)),
            (true, _) => Some(("right", "✓", texts::RIGHT_CHOICE)),
            (false, true) => Some(("wrong", "✗", texts::WRONG_CHOICE)),
            (false, false) => None,
        }
    }

    fn state(&self, choice: usize) -> Classes {
        classes!(
            self.entry.selected[choice].then_some("selected"),
            self.verdict(choice).map(|(class, ..)| class)
        )
    }

    fn sign(&self, choice: usize) -> Html {
        html! { if let Some((_, sign, meaning)) = self.verdict(choice) { <b class="sign" role="img" aria-label={meaning}>{ sign }</b> } }
    }

    fn checkbox(&self, choice: usize, name: Option<String>) -> Html {
        let kind = if matches!(self.question.form, Form::One(_)) { "radio" } else { "checkbox" };
        html! {
            <input type={kind} name="choice" aria-label={name} data-choice={choice.to_string()} checked={self.entry.selected[choice]}
                disabled={self.marking.is_some()} onchange={self.on_select.reform(move |_| choice)} />
        }
    }

    fn field(&self, index: usize, field: &Field) -> Html {
        let oninput = self.on_type.reform(move |event: InputEvent| {
            (index, event.target_unchecked_into::<HtmlInputElement>().value())
        });
        let result =
            self.marking.map(|marking| if marking.mistakes.contains(&index) { "wrong" } else { "right" });
        html! {
            <label class={classes!("field", result)}>
                <small>{ field.label.clone() }</small>
                <span>
                    <input inputmode="decimal" autocomplete="off" maxlength="12" data-field={index.to_string()}
                        value={self.entry.typed[index].clone()} disabled={result.is_some()} {oninput} />
                    { field.unit }
                </span>
                if let Some(result) = result { <b class="sign">{ format!("{} {}", if result == "right" { "✓" } else { "→" }, field.answer()) }</b> }
            </label>
        }
    }

    /// Rows that can be selected are labels, which a table can't contain. Screen readers get each of those as one phrase.
    fn table(&self, table: &Table) -> Html {
        let cells = || {
            table
                .rows
                .iter()
                .flat_map(|row| &row.cells)
                .map(|cell| &cell.text)
                .chain(table.headings.iter().skip(1))
        };
        let width = match cells().map(|text| text.chars().count()).max() {
            Some(0..=2) => "narrow-cells",
            Some(3..=4) => "medium-cells",
            _ => "wide-cells",
        };
        let has_choices = table.rows.iter().any(|row| row.choice.is_some());
        let heading = |(index, text): (usize, &String)| {
            let role = (!has_choices).then_some(if text.is_empty() { "cell" } else { "columnheader" });
            html! { <span class={if index == 0 { "name" } else { "cell" }} {role}>{ text.clone() }</span> }
        };
        html! {
            <div class={classes!("state-table", width, has_choices.then_some("selectable"))} role={(!has_choices).then_some("table")}>
                if !table.headings.is_empty() {
                    <div class="state-row headings" role={(!has_choices).then_some("row")} aria-hidden={has_choices.then_some("true")}>
                        { for table.headings.iter().enumerate().map(heading) }
                    </div>
                }
                { for table.rows.iter().map(|row| self.row(row, has_choices.then(|| table.spoken(row)))) }
            </div>
        }
    }

    fn row(&self, row: &Row, phrase: Option<String>) -> Html {
        let hidden = phrase.is_some().then_some("true");
        let role = |role: &'static str| hidden.is_none().then_some(role);
        let cell = |cell: &Cell| {
            let colour = cell.colour.map(|colour| format!("coloured sd-c{}", colour % PALETTE));
            html! { <span class={classes!("cell", colour)} role={role("cell")} aria-hidden={hidden}>{ cell.text.clone() }</span> }
        };
        let content = html! {
            <>
                <b class="name" role={role("rowheader")} aria-hidden={hidden}>{ row.name.clone() }</b>
                { for row.cells.iter().map(cell) }
                if !row.note.is_empty() { <small role={role("cell")} aria-hidden={hidden}>{ row.note.clone() }</small> }
            </>
        };
        match row.choice {
            Some(choice) => {
                html! { <label class={classes!("state-row", "choice", self.state(choice))}>{ self.checkbox(choice, phrase) }{ content }{ self.sign(choice) }</label> }
            }
            None => {
                html! { <div class={classes!("state-row", row.is_absent.then_some("absent"))} role={role("row").unwrap_or("img")} aria-label={phrase}>{ content }</div> }
            }
        }
    }

    fn map(&self, map: &Map) -> Html {
        // Screen readers skip a group that has nothing in it.
        let role = if has_keys(map) { "group" } else { "img" };
        let view_box = format!("0 0 {} {}", Map::SIZE, map.height.unwrap_or(Map::SIZE));
        let event = |event: &Event| html! { <tr><th scope="row">{ event.time.clone() }</th><td>{ event.text.clone() }</td></tr> };
        html! {
            <>
                <svg class={classes!("stage", "question-map", map.height.is_none().then_some("square"))} viewBox={view_box} {role} aria-label={map.description.clone()}>
                    <path d={map.lines.clone()} />
                    <path class="cut" d={map.cut_lines.clone()} />
                    if self.marking.is_some() { <path class="decisive" d={map.decisive_lines.clone()} /> }
                    { for map.marks.iter().enumerate().map(|(index, mark)| self.mark(index, mark)) }
                </svg>
                if !map.events.is_empty() {
                    <table class="question-events">
                        <thead><tr><th scope="col">{ texts::TIME }</th><th scope="col">{ texts::EVENT }</th></tr></thead>
                        <tbody>{ for map.events.iter().map(event) }</tbody>
                    </table>
                }
            </>
        }
    }

    fn mark(&self, index: usize, mark: &Mark) -> Html {
        let transform = format!("translate({:.1} {:.1})", mark.at.x, mark.at.y);
        let text = html! { <text y="5.5">{ mark.text.clone() }</text> };
        let paint =
            |figure| netsplit_scenes_page::shapes(&Picture { size: (0.0, 0.0), shapes: vec![figure] });
        let shop = |window| ("node", paint(figures::shop(&mark.text, window)));
        let server = |runs| paint(figures::server(&mark.text, runs));
        let (class, content) = match mark.shape {
            Shape::Key(choice) => return self.key(choice, transform, text),
            Shape::Node => ("node", server(true)),
            Shape::MainNode => ("node main", server(true)),
            Shape::CrashedNode => (
                "node",
                html! { <>{ server(false) }<text class="caption" y="35">{ texts::CRASHED }</text></> },
            ),
            Shape::Shop => shop(None),
            Shape::ShopWithSeats(free) => shop(Some(Window::FreeSeats(free))),
            Shape::UnknownShop => shop(Some(Window::Unknown)),
            Shape::Client => ("client", paint(figures::person(&mark.text, index))),
            Shape::Sign => ("shop-sign", text),
            Shape::Cut => ("label cut", text),
            Shape::Label => ("label", text),
        };
        html! { <g {class} {transform} aria-hidden="true">{ content }</g> }
    }

    fn key(&self, choice: usize, transform: String, text: Html) -> Html {
        let label = &self.question.choices()[choice].label;
        let name =
            self.verdict(choice).map_or_else(|| label.clone(), |(.., meaning)| format!("{label}, {meaning}"));
        let (on_select, on_submit) = (self.on_select.clone(), self.on_submit.clone());
        let onkeydown = move |event: KeyboardEvent| {
            match event.key().as_str() {
                " " => on_select.emit(choice),
                "Enter" => on_submit.emit(()),
                _ => return,
            }
            event.prevent_default();
        };
        html! {
            <g class={classes!("key", self.state(choice))} {transform} role="checkbox" tabindex={self.marking.is_none().then_some("0")}
                data-choice={choice.to_string()} aria-label={name}
                aria-checked={self.entry.selected[choice].to_string()} aria-disabled={self.marking.is_some().to_string()}
                onclick={self.on_select.reform(move |_| choice)} {onkeydown}>
                <circle class="target" r="23" />
                <circle class="disc" r="17" />
                { text }
                if let Some((_, sign, _)) = self.verdict(choice) { <text class="sign" x="18" y="-11">{ sign }</text> }
            </g>
        }
    }
}

fn has_keys(map: &Map) -> bool {
    map.marks.iter().any(|mark| matches!(mark.shape, Shape::Key(_)))
}
