//! Decides a scene's current sentence and buttons. Drawn scenes ([`crate::theatre::player`]), diagram scenes
//! ([`crate::diagram`]) and guided runs in the lab ([`crate::cluster`]) share this logic.

use netsplit_scenario::claims::condition::{Condition, Measure};
use netsplit_scenario::claims::template::{Measured, Phrase, Value, render};

use netsplit_sim::time::{Span, Time};

use crate::scene::{Answer, BET, Beat, Caption, Cue, Prediction, Scene, Stage};
use crate::texts;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Press {
    /// Gives the cue of the waiting beat, or of the next one.
    Go,
    Answer(usize),
    /// Turns a knob to its next setting.
    Knob(usize),
    /// Plays with the only knob set to this.
    Try(usize),
    /// Plays with settings that were not tried yet.
    Other,
    /// Spends a coin where the fewest were spent.
    Spend,
    /// Jumps to the end of the animation.
    Skip,
    /// Shows the beat again. A slider scene already loops, so there it pauses or resumes.
    Again,
    /// Starts the game on this stage.
    Play,
    Next,
    /// Moves one of a diagram's handles.
    Move(usize, Time),
    /// Makes a choice in the menu of one of a diagram's arrows.
    Edit(usize, usize),
    /// Takes back the last edit of a diagram.
    Undo,
    /// Asks for a hint about a diagram's goal.
    Hint,
}

const SIMPLE: [(&str, Press); 7] = [
    ("g", Press::Go),
    ("o", Press::Other),
    ("s", Press::Spend),
    ("p", Press::Play),
    ("n", Press::Next),
    ("u", Press::Undo),
    ("h", Press::Hint),
];

impl Press {
    /// A short form for browser storage and attributes. It is empty for presses that only affect the animation.
    pub fn word(self) -> String {
        match self {
            Self::Answer(number) => format!("a{number}"),
            Self::Knob(number) => format!("k{number}"),
            Self::Try(number) => format!("t{number}"),
            Self::Move(handle, to) => format!("m{handle}:{}", to.0),
            Self::Edit(arrow, choice) => format!("e{arrow}:{choice}"),
            _ => SIMPLE.iter().find(|(_, other)| *other == self).map_or("", |(word, _)| word).to_owned(),
        }
    }

    pub fn from_word(word: &str) -> Option<Self> {
        let (letter, number) = word.split_at_checked(1)?;
        match letter {
            "a" => number.parse().ok().map(Self::Answer),
            "k" => number.parse().ok().map(Self::Knob),
            "t" => number.parse().ok().map(Self::Try),
            "m" | "e" => {
                let (index, second) = number.split_once(':')?;
                let (index, second) = (index.parse().ok()?, second.parse().ok()?);
                Some(if letter == "m" {
                    Self::Move(index, Time(second))
                } else {
                    Self::Edit(index, second as usize)
                })
            }
            _ => SIMPLE.iter().find(|(other, _)| *other == word).map(|(_, press)| *press),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Button {
    pub label: String,
    pub press: Press,
    /// Whether it is the default choice.
    pub is_primary: bool,
    /// For a knob: its setting, from 0, and how many there are.
    pub knob: Option<(usize, usize)>,
}

impl Button {
    pub fn new(say: &str, press: Press, main: bool) -> Self {
        Self { label: say.to_owned(), press, is_primary: main, knob: None }
    }

    /// The main button during an animation.
    pub(crate) fn skip() -> Self {
        Self::new(texts::SKIP, Press::Skip, true)
    }
}

/// The user's position in a scene, and the values measured so far.
pub struct Dialogue<'a> {
    pub scene: &'a Scene,
    pub beat: usize,
    /// Whether the beat still waits for its cue.
    pub waits: bool,
    /// Whether all of it has been shown.
    pub ended: bool,
    pub bet: Option<usize>,
    /// The index of the right answer, if the stage has fixed it, so that a drag in progress can't change the verdict.
    pub right: Option<usize>,
    /// Settings of the only knob that were tried.
    pub tried: Vec<usize>,
    pub measured: Box<Measured<'a>>,
}

impl<'a> Dialogue<'a> {
    pub fn current_beat(&self) -> &'a Beat {
        &self.scene.beats[self.beat]
    }

    pub fn is_over(&self) -> bool {
        self.ended && self.beat + 1 == self.scene.beats.len()
    }

    pub fn holds(&self, condition: &Condition) -> bool {
        condition.holds(&|measure| (self.measured)(measure)?.number()) == Some(true)
    }

    /// The answers of the last bet.
    pub(crate) fn answers(&self) -> &'a [Answer] {
        let bet =
            |beat: &'a Beat| if let Cue::Bet(answers) = &beat.cue { Some(answers.as_slice()) } else { None };
        self.scene.beats[..=self.beat].iter().rev().find_map(bet).unwrap_or_default()
    }

    pub fn answer(&self) -> Option<&'a Answer> {
        self.answers().get(self.bet?)
    }

    fn is_right(&self, index: usize) -> bool {
        self.right.map_or_else(|| self.holds(&self.answers()[index].right), |right| right == index)
    }

    /// The index of the answer that the run supports. If there are several, the reader's own comes first.
    pub fn right_index(&self) -> Option<usize> {
        self.answer()
            .and(self.bet)
            .into_iter()
            .chain(0..self.answers().len())
            .find(|index| self.is_right(*index))
    }

    pub fn right_answer(&self) -> Option<&'a Answer> {
        self.answers().get(self.right_index()?)
    }

    /// The text of `{bet}`, which is empty if the reader skipped the prediction.
    fn verdict(&self) -> String {
        match (self.answer(), self.right_answer()) {
            (None, _) => String::new(),
            _ if self.awaits_proof() => texts::TO_BE_TESTED.to_owned(),
            (Some(answer), _) if self.right_index() == self.bet => answer.praise.clone(),
            (_, Some(right)) => texts::right_answer_is(&right.say),
            (Some(answer), None) => texts::was_wrong(&answer.say),
        }
    }

    /// Whether the reader has made a prediction, and has yet to meet the goal that decides it.
    pub(crate) fn awaits_proof(&self) -> bool {
        self.bet.is_some() && self.current_beat().tests_bet() && !self.ended
    }

    /// Whether the scene has said how the bet went.
    pub fn is_bet_revealed(&self) -> bool {
        self.bet_won().is_some() || self.scene.has_revealed_bet(self.beat)
    }

    /// Whether enough was measured to decide the bet.
    fn is_decided(&self) -> bool {
        let number = |measure: &Measure| (self.measured)(measure)?.number();
        self.answers().iter().all(|answer| answer.right.holds(&number).is_some())
    }

    /// `None` until the result is revealed.
    pub fn bet_won(&self) -> Option<bool> {
        let beat = self.current_beat();
        let tells = beat.ask.contains(BET) || self.ended && beat.reveals_bet();
        self.answer().filter(|_| tells && !self.awaits_proof()).map(|_| self.right_index() == self.bet)
    }

    /// The reader's answer to the latest [prediction](Scene::predictions), for `static/scripts/site/predictions.js`. It is `open|KEY|ANSWER`
    /// until the verdict, and `right|KEY|ANSWER|RIGHT ANSWER` or `wrong|…` while the verdict is shown. Otherwise it is empty.
    pub fn prediction(&self) -> String {
        let asked =
            self.scene.predictions().into_iter().find(|one| std::ptr::eq(one.answers, self.answers()));
        let (Some(Prediction { key, .. }), Some(answer)) = (asked, self.answer()) else {
            return String::new();
        };
        match self.bet_won() {
            Some(is_right) => {
                let right = self.right_answer().map_or("", |right| &right.say);
                [if is_right { "right" } else { "wrong" }, &key, &answer.say, right].join("|")
            }
            None if self.is_bet_revealed() => String::new(),
            None => ["open", &key, &answer.say].join("|"),
        }
    }

    /// The caption for the end of the beat.
    fn result(&self) -> Option<&'a Caption> {
        let is_true = |caption: &&Caption| caption.when.as_ref().is_none_or(|when| self.holds(when));
        self.current_beat().say.iter().rev().find(is_true)
    }

    /// Whether the game's goal is reached.
    pub fn has_won(&self) -> bool {
        self.ended && self.result().is_some_and(|caption| caption.goal)
    }

    pub fn sentence(&self) -> String {
        let text = self.text();
        // A goal's `ask` only announces the verdict, so the caption that follows begins with it.
        if self.ended && self.current_beat().tests_bet() && !text.contains(BET) {
            return self.render(&[BET, " ", text].concat());
        }
        self.render(text)
    }

    /// The current sentence as a template, before values are filled in.
    pub fn text(&self) -> &'a str {
        let beat = self.current_beat();
        if self.waits && !beat.ask.is_empty() {
            return &beat.ask;
        }
        let said = if self.ended {
            self.result()
        } else {
            beat.say.first().filter(|caption| !caption.is_result() && !self.waits)
        };
        said.map_or_else(|| self.before(), |caption| &caption.text)
    }

    /// Fills in the measured values and the result of the bet.
    pub fn render(&self, text: &str) -> String {
        self.render_phrases(text).into_iter().map(|told| told.text).collect::<String>().trim().to_owned()
    }

    /// In pieces, each with its measures.
    pub fn render_phrases(&self, text: &str) -> Vec<Phrase> {
        let value = |measure: &Measure| match &*measure.name {
            "bet" => Some(Value::Text(self.verdict())),
            _ => (self.measured)(measure),
        };
        render(text, &value)
    }

    /// The last sentence before this beat.
    fn before(&self) -> &'a str {
        let beats = self.scene.beats[..=self.beat].iter().rev();
        // Its last sentence, or else its question.
        let said = beats.flat_map(|beat| beat.say.iter().rev().map(|say| &say.text).chain([&beat.ask]));
        said.into_iter().find(|text| !text.is_empty() && !text.contains(BET)).map_or("", |text| text)
    }

    /// Captions wait for the reader, so a drawn scene continues without a press only after a beat that has none.
    pub(crate) fn continues_by_itself(&self) -> bool {
        let next = self.scene.beats.get(self.beat + 1);
        let is_silent =
            self.scene.stage == Stage::Theatre && !self.waits && self.current_beat().say.is_empty();
        is_silent && next.is_some_and(|next| next.cue == Cue::Last || !next.ask.is_empty())
    }

    /// All buttons. `own` are the caller's buttons for knobs.
    pub fn buttons(&self, mut own: Vec<Button>) -> Vec<Button> {
        let beat = self.current_beat();
        if self.waits {
            return match &beat.cue {
                Cue::Press(say) | Cue::Turn(say) => {
                    own.push(Button::new(say, Press::Go, true));
                    own
                }
                Cue::Bet(answers) => {
                    let answers = answers.iter().enumerate();
                    answers
                        .filter(|(_, answer)| answer.seat.is_none())
                        .map(|(index, answer)| Button::new(&answer.say, Press::Answer(index), false))
                        .collect()
                }
                Cue::Try => self.settings(),
                Cue::Goal(_) => own,
                // Progress that was stored for an older version of the scene can wait here.
                Cue::Last => vec![Button::new(texts::NEXT_STEP, Press::Go, true)],
                Cue::Cut(..) | Cue::Slide(_) | Cue::Spend(_) => Vec::new(),
            };
        }
        if !self.ended {
            return vec![Button::skip()];
        }
        let mut buttons = if beat.cue == Cue::Try { self.settings() } else { own };
        if self.is_over() && self.scene.play.is_some() && buttons.len() < 2 {
            buttons.push(Button::new(texts::PLAY, Press::Play, false));
        }
        // A beat that only has text has nothing to replay.
        let is_task = self.scene.stage == Stage::Cluster && beat.act.until.is_some();
        let shows = self.scene.stage == Stage::Theatre || beat.act.lasts > Span::ZERO;
        if (beat.reveals_bet() || is_task) && shows && !self.is_over() {
            buttons.push(Button::new(texts::AGAIN, Press::Again, false));
        }
        let is_first = !buttons.iter().any(|button| button.is_primary);
        // On the cluster, the reader tries settings until the prediction can be checked.
        let next = self.scene.beats.get(self.beat + 1);
        let is_open = beat.cue == Cue::Try && self.scene.stage == Stage::Cluster && !self.is_decided();
        match next.filter(|_| !is_open) {
            Some(Beat { cue: Cue::Press(say), ask, .. }) if ask.is_empty() => {
                buttons.push(Button::new(say, Press::Go, is_first));
            }
            Some(_) if !self.continues_by_itself() => {
                buttons.push(Button::new(texts::NEXT_STEP, Press::Go, is_first));
            }
            None if next.is_none() && !self.scene.next.is_empty() => {
                buttons.push(Button::new(&self.scene.next, Press::Next, is_first));
            }
            None if next.is_none() && self.scene.stage != Stage::Cluster => {
                buttons.push(Button::new(texts::FINISH, Press::Next, is_first));
            }
            _ => {}
        }
        buttons
    }

    /// The press for a presenter's clicker. It skips bets, because a class votes by show of hands.
    pub fn next_press(&self, buttons: &[Button]) -> Option<Press> {
        let main = buttons.iter().rev().find(|button| button.is_primary);
        let tries = self.current_beat().cue == Cue::Try;
        // It tries every setting before it continues.
        let is_new = |press| matches!(press, Press::Try(option) if !self.tried.contains(&option));
        let button = buttons.iter().find(|button| tries && is_new(button.press)).or(main);
        let cue = match &self.current_beat().cue {
            Cue::Spend(_) => Press::Spend,
            // Nothing happens unless a seat is picked.
            Cue::Bet(answers) if answers.iter().all(|answer| answer.seat.is_some()) => Press::Answer(0),
            _ => Press::Go,
        };
        button.map(|button| button.press).or(self.waits.then_some(cue))
    }

    /// The press for Enter and Space. Unlike a clicker, they never skip a prediction or solve a task.
    pub fn default_press(&self, buttons: &[Button]) -> Option<Press> {
        let asks =
            self.waits && matches!(self.current_beat().cue, Cue::Bet(_) | Cue::Goal(_) | Cue::Spend(_));
        self.next_press(buttons).filter(|_| !asks || buttons.iter().any(|button| button.is_primary))
    }

    /// Whether a clicker has nothing more to show here.
    pub fn is_finished(&self, buttons: &[Button]) -> bool {
        self.is_over() && self.next_press(buttons).is_none_or(|press| press == Press::Next)
    }

    /// Whether the time to bet is over, with or without an answer.
    pub fn is_past_bet(&self) -> bool {
        let begun = &self.scene.beats[..self.beat + usize::from(!self.waits)];
        begun.iter().any(|beat| matches!(beat.cue, Cue::Bet(_)))
    }

    /// A button for each setting. Those that were tried stay, so that the reader can return to one.
    fn settings(&self) -> Vec<Button> {
        let options = self.scene.knobs.iter().flat_map(|knob| &knob.options).enumerate();
        options.map(|(index, setting)| Button::new(&setting.say, Press::Try(index), false)).collect()
    }
}
