//! The code in the editor. It is either the reader's draft or a solution from a link, which never replaces a draft by itself.

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Draft {
    starter: String,
    /// `None` until the reader has written something.
    own: Option<String>,
    shared: Option<String>,
    /// The two texts before the last reset or adoption, until the next edit.
    undo: Option<(Replacement, Option<String>, Option<String>)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Replacement {
    Reset,
    Adoption,
}

impl Draft {
    pub fn open(starter: &str, own: Option<String>, shared: Option<String>) -> Self {
        let shared = shared.map(|text| with_newlines(&text)).filter(|text| Some(text) != own.as_ref());
        Self { starter: with_newlines(starter), own, shared, undo: None }
    }

    pub fn text(&self) -> &str {
        self.shared.as_ref().or(self.own.as_ref()).unwrap_or(&self.starter)
    }

    /// The draft to save.
    pub fn own(&self) -> Option<&str> {
        self.own.as_deref()
    }

    pub fn is_shared(&self) -> bool {
        self.shared.is_some()
    }

    /// A reader without a draft has nothing to lose, so their first edit of a shared solution makes it their draft.
    pub fn edit(&mut self, text: String) {
        self.undo = None;
        if self.shared.is_some() && self.own.is_some() {
            self.shared = Some(text);
        } else {
            (self.own, self.shared) = (Some(text), None);
        }
    }

    /// Follows another tab, which has changed the stored draft from `before` to `now`. Code that would be lost,
    /// because it was never stored or has been deleted, stays in the editor as a shared solution does.
    pub fn follow(&mut self, before: Option<&str>, now: Option<String>) {
        let only_copy = self.own.take().filter(|own| now.is_none() || Some(own.as_str()) != before);
        self.shared = self.shared.take().or(only_copy).filter(|text| Some(text) != now.as_ref());
        (self.own, self.undo) = (now, None);
    }

    pub fn can_reset(&self) -> bool {
        !self.is_shared() && self.text() != self.starter
    }

    pub fn reset(&mut self) {
        if self.can_reset() {
            self.undo = Some((Replacement::Reset, self.own.take(), None));
        }
    }

    /// Makes the shared solution the draft.
    pub fn adopt(&mut self) {
        if let Some(shared) = self.shared.take() {
            self.undo = Some((Replacement::Adoption, self.own.replace(shared.clone()), Some(shared)));
        }
    }

    pub fn close_shared(&mut self) {
        self.shared = None;
    }

    /// The change that [`Self::undo`] would take back.
    pub fn replacement(&self) -> Option<Replacement> {
        self.undo.as_ref().map(|(replacement, ..)| *replacement)
    }

    pub fn undo(&mut self) {
        if let Some((_, own, shared)) = self.undo.take() {
            (self.own, self.shared) = (own, shared);
        }
    }
}

/// The editor does the same, and the page would otherwise take its text for an edit.
fn with_newlines(text: &str) -> String {
    text.replace("\r\n", "\n").replace('\r', "\n")
}
