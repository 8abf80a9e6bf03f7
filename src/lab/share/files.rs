//! What the card that shares a run can do: links, locks, files and pictures. And opening a scenario file.

use netsplit_experiments::work::{Report, Task};
use netsplit_scenario::format::text;
use netsplit_scenario::metrics::Series;
use netsplit_scenario::model::Lock;
use netsplit_sim::time::Time;

use crate::geometry::Size;
use crate::map::flights::Flight;
use crate::map::picture::Stage;
use crate::page::effect::Effect;
use crate::page::job_queue::Desk;
use crate::page::route::Route;
use crate::results::meters::with_meters;
use crate::share::captioned::captioned;
use crate::share::{Card, hex};
use crate::shell::{Lab, Tone};
use crate::texts;
use crate::units;
use crate::views::spacetime::{drawing, narration};

impl Lab {
    pub fn make_share(&mut self) {
        self.clock.playing = false;
        let (route, locks) = (self.own_route(), self.locks().clone());
        let card = Card::new(&self.page.base, route, &self.run.session, locks);
        if !card.address.is_empty() {
            self.effects.push(Effect::Copy(card.address.clone()));
        }
        self.share = Some(card);
    }

    /// Closes the full-screen code, or else the card.
    pub fn close_share(&mut self) {
        self.share =
            self.share.take().filter(|card| card.showing).map(|card| Card { showing: false, ..card });
    }

    /// Whether the browser has copied the link or the snippet.
    pub fn copied(&mut self, text: &str, taken: bool) {
        let is_snippet = self.snippet().is_some_and(|snippet| snippet == text);
        let said = match (taken, is_snippet) {
            (true, false) => texts::LINK_COPIED,
            (true, true) => texts::SNIPPET_COPIED,
            (false, _) => texts::COPY_IT_YOURSELF,
        };
        if let Some(card) = &mut self.share {
            card.said = said;
        } else if self.task().is_some() {
            return self.notice(Tone::Plain, if taken { texts::COPIED } else { said });
        }
        self.say(said);
    }

    pub fn show_code(&mut self, showing: bool) {
        if let Some(card) = &mut self.share {
            card.showing = showing && card.code.is_ok();
        }
    }

    /// Adds or removes a lock in the link. The open run stays as it is.
    pub fn toggle_lock(&mut self, lock: Lock) {
        let Some(card) = &self.share else { return };
        let mut locks = card.locks.clone();
        if !locks.remove(&lock) {
            locks.insert(lock);
        }
        let session = &self.run.session;
        let route = session.link_with(locks.clone()).map(Route::Run).map_err(|problem| problem.to_string());
        self.share = Some(Card { embed: card.embed, ..Card::new(&self.page.base, route, session, locks) });
    }

    /// Saves the scenario, with a comment for people above it.
    pub fn save_scenario(&mut self) {
        let session = &self.run.session;
        let text = texts::scenario_file(
            units::playhead(session.now()),
            hex(session.hash()),
            text::write(session.scenario()),
        );
        self.effects.push(Effect::Save { name: format!("{}.toml", self.file_name()), text });
    }

    /// The title, in letters that every system allows in a file name.
    pub(crate) fn file_name(&self) -> String {
        let title = self.run.session.scenario().title.to_lowercase();
        let words = title.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
        let name: String = ["netsplit"].into_iter().chain(words).collect::<Vec<_>>().join("-");
        name.get(..49).unwrap_or(&name).trim_end_matches('-').to_owned()
    }

    pub fn save_stage(&mut self, form: &str, draw: fn(&Stage, &[Flight]) -> String) {
        let (stage, mut flights) = (self.stage(), Vec::new());
        self.flights(&mut flights);
        let map = draw(&stage, &flights);
        let (svg, size) = if self.shows_meters() {
            with_meters(&map, stage.size, &self.meters())
        } else {
            (map, stage.size)
        };
        self.save_picture("", form, svg, size);
    }

    pub fn save_diagram(&mut self, form: &str) {
        let diagram = self.diagram();
        let svg = drawing::svg(&diagram, &narration::whole(&self.run, &diagram));
        self.save_picture("-space-time", form, svg, diagram.size);
    }

    fn save_picture(&mut self, of: &str, form: &str, svg: String, size: Size) {
        let title = texts::step_at(self.title(), units::playhead(self.run.session.now()));
        let caption = self.bookmark_here().map_or_else(|| self.sentence(), str::to_owned);
        let (svg, Size { width, height }) = captioned(&svg, size, &title, &caption);
        let name = format!("{}{of}.{form}", self.file_name());
        self.effects.push(match form {
            "svg" => Effect::Save { name, text: svg },
            _ => Effect::SavePixels { name, svg, width, height },
        });
    }

    pub fn save_csv(&mut self, name: &str, data: Series) {
        let end = Time(self.run.session.now().0.saturating_add(1));
        let text = self.run.session.metrics().csv(data, Time::ZERO, end);
        self.effects.push(Effect::Save { name: format!("netsplit-{name}.csv"), text });
    }

    /// Hands a scenario file to a worker, since the page has no parser for TOML.
    pub fn open_file(&mut self, name: &str, text: Result<String, String>) {
        let is_submission = self.task().is_some() && !name.ends_with(".toml");
        match text {
            Ok(text) if is_submission => self.take_answers(name, &text),
            Err(why) if is_submission => self.add_answers(Vec::new(), vec![why]),
            Ok(text) => {
                self.say(texts::reading(name));
                let task = Task::ReadScenario { name: name.to_owned(), text };
                self.effects.push(Effect::Work(Desk::Scenario, task));
            }
            Err(why) => self.notice(Tone::Bad, texts::nothing_changed(&why)),
        }
    }

    pub fn file_report(&mut self, report: Report) {
        match report {
            Report::Scenario { name, link } => {
                let address = Route::Run(link).print();
                self.navigate(&address);
                self.effects.push(Effect::Address(address));
                self.page.notices.clear();
                self.notice(Tone::Good, texts::file_is_open(&name));
                self.share = None;
            }
            Report::Problems { name, lines } => {
                let first = lines.iter().take(3).map(|line| format!("{line}.")).collect::<Vec<_>>().join(" ");
                let more =
                    if lines.len() > 3 { texts::and_more_lines(lines.len() - 3) } else { String::new() };
                self.notice(Tone::Bad, texts::file_unreadable(&name, &first, &more));
            }
            Report::Failed(why) => self.notice(Tone::Bad, why),
            _ => {}
        }
    }
}
