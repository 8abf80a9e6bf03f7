//! Finds the student to whom a file belongs: in the name that Moodle or Canvas gives it, or in a saved mail's sender.
//!
//! Anyone's file can have a name like Canvas's, such as `lab_2_20261234_ana.txt`. So one name proves nothing, and the names in
//! a folder are judged together.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::collections::sorting::gathered;

use super::table::is_sheet;
use super::{Key, Site, is_number};

/// A student's key and name.
pub(crate) type Owner = (Key, String);

/// The result of looking for a file's owner in its path.
pub(crate) enum Naming {
    Owned(Owner),
    /// The name is like this site's, but nothing confirms that the site gave it.
    Perhaps(Site),
    Unknown,
}

/// `roster` has the ids and names in Canvas's tables.
pub(crate) fn namings(
    paths: &[&str],
    chosen: Option<Site>,
    roster: &[(String, String)],
    has_worksheet: bool,
) -> Vec<Naming> {
    let mut names: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for (folder, name) in paths.iter().copied().flat_map(parts) {
        names.entry(folder).or_default().insert(name);
    }
    let judge = |folder: &str, names: &BTreeSet<&str>| {
        // Two classes' zips can be named like two students' uploads.
        let has_files = !folder.is_empty() || names.iter().any(|name| paths.contains(name));
        Folder::new(names, has_files, roster)
    };
    let folders: BTreeMap<&str, Folder> =
        gathered(names.iter().map(|(folder, names)| (*folder, judge(folder, names))));
    let may_be = |site: Site| chosen.is_none_or(|chosen| chosen == site);
    let naming = |path: &&str| {
        let candidates = parts(path).filter_map(|(folder, name)| {
            // The lecturer names the outermost zip or folder, so the names inside it come first.
            let is_outermost = folder.is_empty() && name != *path;
            let Folder { is_confirmed, is_plausible, students, has_moodle_names } = folders[folder];
            let is_canvas = is_confirmed || chosen.is_some() && (students > 1 || !is_outermost);
            let (naming, is_class) = match canvas(name).filter(|_| may_be(Site::Canvas)) {
                Some(file) if is_canvas => {
                    (Naming::Owned((Key::Canvas(file.id.to_owned()), file.student.to_owned())), students > 1)
                }
                Some(_) if is_plausible && !is_outermost => (Naming::Perhaps(Site::Canvas), students > 1),
                _ => {
                    let owner = moodle(name).filter(|_| may_be(Site::MoodleWorksheet))?;
                    let is_confirmed = chosen.is_some() || has_worksheet || has_moodle_names && !is_outermost;
                    (
                        if is_confirmed {
                            Naming::Owned(owner)
                        } else {
                            Naming::Perhaps(Site::MoodleWorksheet)
                        },
                        !is_outermost,
                    )
                }
            };
            Some(((!is_class, is_outermost), naming))
        });
        // Of equals this is the first, so the names in a student's own zip don't count.
        candidates.min_by_key(|(rank, _)| *rank).map_or(Naming::Unknown, |(_, naming)| naming)
    };
    paths.iter().map(naming).collect()
}

/// Each name in a path, after the folder that it is in.
fn parts(path: &str) -> impl Iterator<Item = (&str, &str)> {
    let mut start = 0;
    let all = path.split('/').map(move |name| {
        let folder = &path[..start];
        start += name.len() + 1;
        (folder, name)
    });
    all.filter(|(_, name)| !name.is_empty())
}

/// The evidence that a site named the files in a folder. All but the last field are about Canvas.
#[derive(Clone, Copy)]
struct Folder {
    is_confirmed: bool,
    is_plausible: bool,
    students: usize,
    has_moodle_names: bool,
}

impl Folder {
    fn new(names: &BTreeSet<&str>, has_files: bool, roster: &[(String, String)]) -> Self {
        let files: Vec<CanvasName<'_>> = names.iter().filter_map(|name| canvas(name)).collect();
        let others = names.iter().filter(|name| canvas(name).is_none() && !is_sheet(name)).count();
        let students = distinct(files.iter().map(|file| file.id));
        let is_plausible = files.len() > others;
        let has_text_entry = files.iter().any(|file| file.number.is_none());
        let is_numbered = has_files
            && others == 0
            && distinct(files.iter().map(|file| file.student)) > 1
            && distinct(files.iter().filter_map(|file| file.number)) == files.len();
        // Names alone never join two files, because the files may be two students'.
        let has_one_each = is_plausible && students == files.len() && (has_text_entry || is_numbered);
        let is_confirmed = has_one_each || files.iter().any(|file| file.is_in(roster));
        // Moodle's names are unusual enough, unless several files all have the same owner, as a class with a template would.
        let owners: Vec<Owner> = names.iter().filter_map(|name| moodle(name)).collect();
        let has_moodle_names = owners.len() == 1 || owners.iter().any(|owner| *owner != owners[0]);
        Self { is_confirmed, is_plausible, students, has_moodle_names }
    }
}

fn distinct<'t>(texts: impl Iterator<Item = &'t str>) -> usize {
    gathered::<_, BTreeSet<&str>>(texts).len()
}

/// Such as `Kim Aho_17_assignsubmission_onlinetext`. The group of students who have no other group has no number.
fn moodle(name: &str) -> Option<Owner> {
    let (owner, plugin) = name.split_once("_assignsubmission_")?;
    let is_plugin = plugin.starts_with("file") || plugin.starts_with("onlinetext");
    let numbered = owner.rsplit_once('_').filter(|(_, number)| is_number(number));
    let (owner, number) = numbered.or(is_plugin.then_some((owner, "")))?;
    Some((Key::MoodleFolder { number: number.to_owned(), name: owner.to_owned() }, owner.to_owned()))
}

struct CanvasName<'n> {
    student: &'n str,
    id: &'n str,
    /// An uploaded file's own number.
    number: Option<&'n str>,
}

impl CanvasName<'_> {
    fn is_in(&self, roster: &[(String, String)]) -> bool {
        roster.iter().filter(|(id, _)| id == self.id).any(|(_, name)| {
            let name = name.to_lowercase();
            name.split(|c: char| !c.is_alphanumeric())
                .any(|word| !word.is_empty() && self.student.contains(word))
        })
    }
}

/// Such as `ahokim_LATE_71_text.html`, or `ahokim_71_4096_essay.txt`.
fn canvas(name: &str) -> Option<CanvasName<'_>> {
    let parts: Vec<&str> = name.split('_').filter(|part| *part != "LATE").collect();
    let (student, id, number) = match parts[..] {
        [student, id, "text.html" | "link.html"] => (student, id, None),
        // A student's own `essay_2026_12_01.txt` must not be taken for user 2026.
        [student, id, number, _, ..] if is_number(number) && number.len() > 2 => (student, id, Some(number)),
        _ => return None,
    };
    let is_name = student != "anon" && !student.contains(|c: char| c.is_uppercase() || c == ' ');
    (is_number(id) && is_name).then_some(CanvasName { student, id, number })
}

/// Only for a text that is one mail.
pub(crate) fn sender(text: &str) -> Option<Owner> {
    let mut senders = text.lines().filter_map(|line| line.strip_prefix("From: "));
    let from = senders.next().filter(|_| senders.next().is_none())?;
    let is_in_header =
        text.lines().take_while(|line| !line.trim().is_empty()).any(|line| line.ends_with(from));
    let (name, address) = from.trim().trim_end_matches('>').rsplit_once('<').unwrap_or(("", from.trim()));
    let name = name.trim().trim_matches('"');
    // An encoded name (RFC 2047) would be unreadable.
    let name = if name.is_empty() || name.starts_with("=?") { address } else { name };
    (is_in_header && address.contains('@')).then(|| (Key::Account(address.to_lowercase()), name.to_owned()))
}
