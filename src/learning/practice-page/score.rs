//! The results of a finished quiz, each with a link to the scene that teaches its question.

use yew::prelude::*;

use crate::app::Asked;
use crate::card::review_link;
use crate::texts;

pub(crate) fn right_answers(results: &[bool]) -> usize {
    results.iter().filter(|is_right| **is_right).count()
}

pub(crate) fn sentence(results: &[bool]) -> String {
    texts::quiz_score(right_answers(results), results.len())
}

pub(crate) fn list(questions: &[Asked], results: &[bool], links_topics: bool) -> Html {
    let item = |(Asked { kind, scene, .. }, is_right): (&Asked, &bool)| {
        let (class, sign, word) =
            if *is_right { ("right", "✓", texts::WAS_RIGHT) } else { ("wrong", "✗", texts::WAS_MISSED) };
        html! {
            <li {class}>
                <b class="sign" role="img" aria-label={word}>{ sign }</b>
                if links_topics { <a href={format!("#{}", kind.id)}>{ kind.title }</a> } else { <span>{ kind.title }</span> }
                { review_link(scene) }
            </li>
        }
    };
    html! { <ol class="quiz-results">{ for questions.iter().zip(results).map(item) }</ol> }
}
