//! Rectangles, and texts that are fitted into them.

/// Text that would have to be smaller than this is cut short instead.
const SMALLEST_FONT: f64 = 12.0;

/// A rectangle, by its upper left corner.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Area {
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
}

impl Area {
    pub fn new(x: f64, y: f64, width: f64, height: f64) -> Self {
        Self { x, y, width, height }
    }

    pub fn right(self) -> f64 {
        self.x + self.width
    }

    pub fn bottom(self) -> f64 {
        self.y + self.height
    }

    pub fn centre(self) -> (f64, f64) {
        (self.x + self.width / 2.0, self.y + self.height / 2.0)
    }

    pub fn contains(self, x: f64, y: f64) -> bool {
        (self.x..=self.right()).contains(&x) && (self.y..=self.bottom()).contains(&y)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Align {
    Left,
    Centre,
    Right,
}

/// One line of text.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    pub class: &'static str,
    pub text: String,
    pub size: f64,
    pub align: Align,
    /// The space that the text takes.
    pub area: Area,
}

impl Label {
    /// Centres the text vertically in `room`. If it is too wide, it gets a slightly smaller font, and then an ellipsis.
    pub fn new(class: &'static str, text: &str, size: f64, align: Align, room: Area) -> Self {
        let size = (room.width / text_width(text, 1.0).max(0.1)).clamp(SMALLEST_FONT.min(size), size);
        let text = shortened(text, size, room.width);
        let width = text_width(&text, size);
        let x = match align {
            Align::Left => room.x,
            Align::Centre => room.x + (room.width - width) / 2.0,
            Align::Right => room.right() - width,
        };
        Self { class, text, size, align, area: Area::new(x, room.centre().1 - size / 2.0, width, size) }
    }

    pub fn baseline(&self) -> f64 {
        self.area.y + 0.83 * self.size
    }
}

/// An estimate, because there are no fonts to measure with.
pub fn text_width(text: &str, size: f64) -> f64 {
    let em = |letter: char| match letter {
        ' ' | 'i' | 'l' | 'j' | 't' | 'f' | 'r' | '.' | ',' | '·' | '-' | 'I' => 0.33,
        'm' | 'w' | 'M' | 'W' | '→' | '…' | '%' => 0.88,
        'A'..='Z' => 0.67,
        _ => 0.54,
    };
    text.chars().map(em).sum::<f64>() * size
}

/// The text, with an ellipsis in place of whatever is wider than `room`.
pub fn shortened(text: &str, size: f64, room: f64) -> String {
    let mut text = text.to_owned();
    // The small addend makes up for rounding, when the font was chosen to fill the room.
    if text_width(&text, size) <= room + 0.01 {
        return text;
    }
    while text_width(&text, size) + text_width("…", size) > room && text.pop().is_some() {}
    if text.is_empty() { text } else { text + "…" }
}
