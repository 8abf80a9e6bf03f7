//! What a tile says about its node's data: large chips for the shards that it leads, and words for those that it only copies.

use netsplit_geometry::Rect;
use netsplit_scenario::describe::units;
use netsplit_sim::frame::Status;

use super::chips::{MOST_CHIPS, slot};
use super::label::{Align, Label, SMALLEST_FONT, text_width};
use super::{Chip, Content, Form, Replica, Role, Tile, texts};

/// The font sizes of words, from the largest.
const FONTS: [f64; 6] = [19.0, 17.0, 15.0, 14.0, 13.0, SMALLEST_FONT];
const COUNT_FONT: f64 = 21.0;
/// The room around a letter among words, which makes it easier to pick up.
const LETTER_MARGIN: f64 = 7.0;
const GAP: f64 = 4.0;

/// The shards that a node only copies, in words.
struct Phrase<'a> {
    /// From the longest to the shortest.
    wordings: Vec<String>,
    /// The shards that follow the words. Empty if the words count them.
    letters: &'a [&'a Replica],
}

impl<'a> Phrase<'a> {
    fn new(copies: &'a [&'a Replica], is_counted: bool, is_alone: bool) -> Self {
        let count = copies.len();
        let wordings = match (is_counted, is_alone) {
            (true, true) => vec![texts::copies(shards(count)), texts::copies(count), shards(count)],
            (true, false) => vec![texts::copies_more(count), texts::more(count)],
            (false, true) => vec![texts::COPIES.to_owned(), String::new()],
            (false, false) => {
                [texts::ALSO_COPIES, texts::COPIES, texts::PLUS, ""].map(str::to_owned).to_vec()
            }
        };
        Self { wordings, letters: if is_counted { &[] } else { copies } }
    }

    fn width(&self, words: &str, size: f64) -> f64 {
        text_width(words, size) + self.letters.iter().map(|replica| letter_width(replica, size)).sum::<f64>()
    }

    /// The longest wording that fits, with its font size.
    fn fit(&self, room: Rect) -> Option<(&str, f64)> {
        let sizes = FONTS.into_iter().filter(|size| *size <= (room.height / 2.0).max(15.0));
        self.wordings.iter().find_map(|words| {
            Some((words.as_str(), sizes.clone().find(|size| self.width(words, *size) <= room.width)?))
        })
    }
}

fn letter_width(replica: &Replica, size: f64) -> f64 {
    text_width(&replica.label, size) + LETTER_MARGIN
}

fn shards(count: usize) -> String {
    units::count(count as u64, texts::SHARD)
}

impl Content {
    /// A follower has a chip too if something is wrong with it, or if it is still being copied.
    fn has_chip(&self, replica: &Replica) -> bool {
        replica.role != Role::Follower
            || self.status == Status::Down
            || !replica.obstacle.is_empty()
            || replica.copied.is_some()
    }

    /// Whether the tile could use a line of words below its chips.
    pub(super) fn has_copies(&self) -> bool {
        self.value.is_none() && self.keys.is_none() && !self.replicas.iter().all(|one| self.has_chip(one))
    }
}

impl Tile {
    /// `line` is the room for words below `room`. Without it, they go beside the chips.
    pub(super) fn put_holdings(&mut self, content: &Content, room: Rect, line: Option<Rect>) {
        let align = if self.shape.form <= Form::Full { Align::Centre } else { Align::Left };
        if let Some(value) = &content.value {
            return self.put_value(content, value, room);
        }
        if let Some(keys) = &content.keys {
            let count = keys.now.to_string();
            let text =
                if text_width(&keys.label, SMALLEST_FONT) <= room.width { &keys.label } else { &count };
            return self.labels.push(Label::new("count", text, 14.0, align, room));
        }
        let all: Vec<&Replica> = content.replicas.iter().collect();
        let (own, copies): (Vec<&Replica>, Vec<&Replica>) = all.iter().partition(|one| content.has_chip(one));
        let has_many_shards = all.iter().any(|replica| replica.colour.is_muted);
        let is_counted = |group: &[&Replica]| has_many_shards || group.len() > MOST_CHIPS;
        if content.is_selected && (is_counted(&own) || is_counted(&copies)) {
            self.put_grid(&all, Rect { height: line.map_or(room.bottom(), Rect::bottom) - room.y, ..room });
        } else {
            let count = (is_counted(&own) && !own.is_empty()).then_some(own.len());
            // A counted replica that is selected, failing or moving still has a chip, so that it can be found.
            let mut chips = all.clone();
            chips.retain(|one| match content.has_chip(one) {
                true => count.is_none() || one.rank().is_some(),
                false => is_counted(&copies) && one.rank().is_some(),
            });
            let phrase =
                (!copies.is_empty()).then(|| Phrase::new(&copies, is_counted(&copies), own.is_empty()));
            let mut room = room;
            match (phrase, line) {
                (None, _) => {}
                (Some(phrase), _) if count.is_none() && chips.is_empty() => {
                    self.put_phrase(&phrase, align, room);
                }
                (Some(phrase), Some(line)) => self.put_phrase(&phrase, Align::Centre, line),
                (Some(phrase), None) => {
                    let needed = chips.len() as f64 * slot(&chips).max(room.height.min(34.0) + 2.0)
                        + count.map_or(0.0, |count| text_width(&shards(count), 14.0) + GAP);
                    if let Some((words, size)) = phrase.fit(Rect { width: room.width - needed - 2.0, ..room })
                    {
                        let width = phrase.width(words, size);
                        let x =
                            if align == Align::Left { room.x + needed + 2.0 } else { room.right() - width };
                        self.put_phrase(&phrase, Align::Left, Rect { x, width: width + 0.01, ..room });
                        room.width = x - room.x - 2.0;
                    }
                }
            }
            self.put_count_and_chips(count, &chips, align, room);
        }
    }

    fn put_count_and_chips(
        &mut self,
        count: Option<usize>,
        chips: &[&Replica],
        align: Align,
        mut room: Rect,
    ) {
        if let Some(count) = count {
            let width = room.width - if chips.is_empty() { 0.0 } else { slot(chips) + GAP };
            let fits = |text: &String| text_width(text, SMALLEST_FONT) <= width;
            if let Some(text) = [shards(count), count.to_string()].into_iter().find(fits) {
                let (size, align) = if chips.is_empty() {
                    (COUNT_FONT.min(0.7 * room.height), align)
                } else {
                    (14.0, Align::Left)
                };
                let label = Label::new("shard-count", &text, size.max(14.0), align, Rect { width, ..room });
                let left = label.area.right() + GAP;
                room = Rect { x: left, width: room.right() - left, ..room };
                self.labels.push(label);
            }
        }
        self.put_chips(chips, align, room);
    }

    fn put_phrase(&mut self, phrase: &Phrase<'_>, align: Align, room: Rect) {
        let Some((words, size)) = phrase.fit(room) else { return };
        let spare = if align == Align::Centre { room.width - phrase.width(words, size) } else { 0.0 };
        let (height, width) = (room.height.min(size + 5.0), text_width(words, size));
        let mut area = Rect::new(room.x + spare / 2.0, room.centre().y - height / 2.0, width, height);
        self.labels.extend((!words.is_empty()).then(|| Label::new("quiet", words, size, Align::Right, area)));
        for replica in phrase.letters {
            area = Rect { x: area.right(), width: letter_width(replica, size), ..area };
            let letter = Label::new("", &replica.label, size, Align::Centre, area);
            self.chips.push(Chip { letter, is_bare: true, ..Chip::new(replica, area) });
        }
    }
}
