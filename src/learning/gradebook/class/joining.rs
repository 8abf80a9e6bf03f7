//! Gives the participants in Moodle's worksheet the folders, mails and form responses that are theirs.

use super::{Class, Student};
use crate::index::Index;
use crate::sites::Key;
use crate::sites::moodle::{self, Participant};

/// Whatever belongs to no participant stays a student of its own.
pub(super) fn join_worksheet(class: &mut Class) {
    let is_listed = |student: &Student| matches!(student.key, Some(Key::Moodle(_)));
    let (listed, others): (Vec<_>, Vec<_>) =
        std::mem::take(&mut class.students).into_iter().partition(is_listed);
    let rows = listed.iter().filter_map(|student| class.rows(student).next_back());
    let (participants, emails): (Vec<Participant<'_>>, Vec<String>) = rows
        .filter_map(|(table, cells)| {
            Some((table.participant(cells)?, table.email(cells).unwrap_or_default().to_lowercase()))
        })
        .unzip();
    assert_eq!(participants.len(), listed.len(), "a participant's key comes from a worksheet's row");
    let mut by_email = Index::default();
    for (index, email) in emails.iter().enumerate() {
        by_email.add(email, index);
    }
    let owners_of = |other: &Student| match &other.key {
        Some(Key::MoodleFolder { number, name }) => moodle::submitters(number, name, &participants),
        Some(Key::Account(address)) if by_email.get(address).len() == 1 => by_email.get(address).to_vec(),
        _ => Vec::new(),
    };
    let owners: Vec<Vec<usize>> = others.iter().map(owners_of).collect();
    class.students = listed;
    for (other, owners) in others.into_iter().zip(owners) {
        for owner in &owners {
            class.students[*owner].entries.extend_from_slice(&other.entries);
        }
        if owners.is_empty() {
            class.students.push(other);
        }
    }
}
