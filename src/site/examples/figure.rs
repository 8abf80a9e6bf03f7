//! A moment of an answer, as a page shows it.

use netsplit_content::terms::{Term, plain};
use yew::prelude::*;

use super::answer::{Answer, MOMENTS};
use super::moment::Moment;
use super::play::{Played, play};
use super::{Example, pictures};
use crate::content::Content;
use crate::widgets::Links;

pub(crate) struct Figure<'a> {
    pub(crate) example: &'a Example,
    answer: &'a Answer,
    index: usize,
    pub(crate) played: Played,
}

impl<'a> Figure<'a> {
    /// In the order of the answer's moments.
    pub(crate) fn all(content: &Content, example: &'a Example, answer: &'a Answer) -> Vec<Self> {
        let played = play(answer, &content.cache).expect("the generator plays every answer first");
        played
            .into_iter()
            .enumerate()
            .map(|(index, played)| Self { example, answer, index, played })
            .collect()
    }

    pub(crate) fn of_term(content: &'a Content, term: &Term) -> Option<Self> {
        content.examples.iter().find_map(|example| {
            let answer = example.answer.as_ref()?;
            let shows_it = |moment: &Moment| moment.illustrates.iter().any(|name| name.words == term.name);
            let index = answer.moments.iter().position(shows_it)?;
            Some(Self::all(content, example, answer).swap_remove(index))
        })
    }

    fn moment(&self) -> &'a Moment {
        &self.answer.moments[self.index]
    }

    pub(crate) fn title(&self) -> &'a str {
        &self.moment().title.words
    }

    pub(crate) fn file(&self) -> String {
        pictures::path(&self.example.id, self.index, &self.played)
    }

    pub(crate) fn lab_path(&self) -> String {
        let (code, view) = (&self.played.code, &self.moment().picture.view);
        format!("lab/#/lab/{code}?{view}&picture={}-{}", self.example.id, self.index + 1).replace("?&", "?")
    }

    pub(crate) fn period(&self) -> Html {
        html! { if let Some(period) = &self.played.period { <p class="period">{ period }</p> } }
    }

    pub(crate) fn image(&self, links: &Links<'_>) -> Html {
        let bars = self.moment().picture.bars.iter().zip(&self.played.bars);
        let bars: String = bars.map(|((label, _), reading)| format!(" {label}: {}.", reading.text)).collect();
        let design =
            self.answer.choice().map(|choice| format!("{}: ", choice.designs[self.index / MOMENTS].name));
        let alt = format!(
            "{}{}. {}{bars}",
            design.unwrap_or_default(),
            self.title().trim_end_matches('?').replace('`', ""),
            plain(&self.played.say).replace('`', "")
        );
        html! { <img src={links.to(&self.file())} {alt} width={pictures::WIDTH.to_string()} height={pictures::height(self.answer, self.index).to_string()} /> }
    }
}
