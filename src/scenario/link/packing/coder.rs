//! A binary arithmetic coder: a decision of probability p takes log2(1/p) bits (Witten, Neal and Cleary, 1987). As in
//! Mahoney's PAQ, a byte is emitted when both ends of the range agree on it, so there is never a carry.
//!
//! Encoding and decoding go through the same code, so they can't drift apart.

pub(super) struct Coder<'a> {
    low: u32,
    high: u32,
    /// `None` while writing.
    given: Option<&'a [u8]>,
    written: Vec<u8>,
}

impl<'a> Coder<'a> {
    pub(super) fn new(given: Option<&'a [u8]>) -> Self {
        Self { low: 0, high: u32::MAX, given, written: Vec::new() }
    }

    /// Encodes `answer`, or ignores it and decodes one. The probability of `true` is `yes / all`.
    pub(super) fn bit(&mut self, yes: u64, all: u64, answer: bool) -> bool {
        let share = ((yes << 16) / all).clamp(1, 0xFFFF);
        let middle = self.low + ((u64::from(self.high - self.low) * share) >> 16) as u32;
        let answer = self.given.map_or(answer, |given| {
            let byte = |place: usize| given.get(self.written.len() + place).copied().unwrap_or(0);
            u32::from_be_bytes([byte(0), byte(1), byte(2), byte(3)]) <= middle
        });
        if answer {
            self.high = middle;
        } else {
            self.low = middle + 1;
        }
        while (self.low ^ self.high) >> 24 == 0 {
            self.written.push((self.low >> 24) as u8);
            (self.low, self.high) = (self.low << 8, self.high << 8 | 0xFF);
        }
        answer
    }

    /// Codes one of `count` equally likely numbers.
    pub(super) fn uniform(&mut self, count: u32, number: u32) -> u32 {
        let (mut least, mut count) = (0, count);
        while count > 1 {
            let half = count / 2;
            if self.bit(half.into(), count.into(), number < least + half) {
                count = half;
            } else {
                (least, count) = (least + half, count - half);
            }
        }
        least
    }

    /// Whether decoding has run past the end of the input.
    pub(super) fn is_past_the_end(&self) -> bool {
        self.given.is_some_and(|given| self.written.len() >= given.len())
    }

    /// The encoded bytes. `None` if the input differs from them, so that no two links decode to the same content.
    pub(super) fn finish(mut self) -> Option<Vec<u8>> {
        // Followed by zeros, this byte is within the range.
        self.written.push((self.low >> 24) as u8 + 1);
        self.given.is_none_or(|given| given == self.written).then_some(self.written)
    }
}
