//! Compares two versions of a solution line by line, by their longest common subsequence.

/// A larger changed part counts as replaced, because the table for it would take too long to fill after each key press.
const MAX_CELLS: usize = 250_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChangedLine<'a> {
    /// Otherwise it was removed.
    pub is_added: bool,
    /// In its own version, counted from 1.
    pub number: u32,
    pub text: &'a str,
}

/// The numbers of each unchanged line in the old and in the new text, counted from 1. Indentation is ignored.
pub fn common_lines(old: &str, new: &str) -> Vec<(u32, u32)> {
    let [old, new] = [old, new].map(|text| text.lines().map(str::trim).collect::<Vec<_>>());
    let first = old.iter().zip(&new).take_while(|(a, b)| a == b).count();
    let last = old[first..].iter().rev().zip(new[first..].iter().rev()).take_while(|(a, b)| a == b).count();
    let (a, b) = (&old[first..old.len() - last], &new[first..new.len() - last]);
    let mut pairs: Vec<_> = (0..first).map(|index| (index, index)).collect();
    if a.len().saturating_mul(b.len()) <= MAX_CELLS {
        let mut lengths = vec![vec![0_u16; b.len() + 1]; a.len() + 1];
        for (i, j) in (0..a.len()).rev().flat_map(|i| (0..b.len()).rev().map(move |j| (i, j))) {
            lengths[i][j] = if a[i] == b[j] {
                lengths[i + 1][j + 1] + 1
            } else {
                lengths[i + 1][j].max(lengths[i][j + 1])
            };
        }
        let (mut i, mut j) = (0, 0);
        while i < a.len() && j < b.len() {
            if a[i] == b[j] {
                pairs.push((first + i, first + j));
                (i, j) = (i + 1, j + 1);
            } else if lengths[i + 1][j] >= lengths[i][j + 1] {
                i += 1;
            } else {
                j += 1;
            }
        }
    }
    pairs.extend((old.len() - last..old.len()).zip(new.len() - last..));
    pairs.into_iter().map(|(i, j)| (i as u32 + 1, j as u32 + 1)).collect()
}

/// The removed and added lines in order, without the blank ones.
pub fn changed_lines<'a>(old: &'a str, new: &'a str) -> Vec<ChangedLine<'a>> {
    let mut sides = [(false, old), (true, new)].map(|(is_added, text)| (is_added, (1..).zip(text.lines())));
    let mut changes = Vec::new();
    for (i, j) in common_lines(old, new).into_iter().chain([(u32::MAX, u32::MAX)]) {
        for ((is_added, lines), common) in sides.iter_mut().zip([i, j]) {
            // This also consumes the common line.
            let changed =
                lines.take_while(|(number, _)| *number < common).filter(|(_, text)| !text.trim().is_empty());
            changes.extend(changed.map(|(number, text)| ChangedLine { is_added: *is_added, number, text }));
        }
    }
    changes
}
