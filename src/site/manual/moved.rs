//! Where the manual's earlier pages and sections are now.

use super::{Manual, PATH};

/// Each page that was split or merged, and the pages that have its subjects now. A link to one of its sections leads to the section
/// with the same anchor. If the page itself is gone, any other link leads to the first of those pages.
const MOVED: &[(&str, &[&str])] = &[
    ("accessibility", &["browsers#accessibility"]),
    ("add-and-remove", &["lab-reference#change-the-design"]),
    ("challenges", &["follow-the-course#design-challenges"]),
    ("client-failover", &["sharding#client-failover"]),
    ("compare-modes", &["lab-reference#compare-all-modes"]),
    ("embed", &["publish#embed-a-scene-or-a-run"]),
    ("exercises", &["follow-the-course#write-your-own-protocol"]),
    ("find-a-failure", &["command-line#find-a-failure"]),
    ("follow-a-request", &["lab-reference#find-out-why"]),
    ("grade-submissions", &["create-an-assignment#grade-submissions"]),
    ("histories", &["models"]),
    ("lab-reference", &["interfaces", "definitions"]),
    ("load-and-throughput", &["lab-reference#change-the-load"]),
    ("membership", &["sharding#failover-with-a-controller"]),
    ("metrics", &["definitions"]),
    ("move-your-progress", &["browsers#move-your-progress"]),
    ("names", &["interfaces#names"]),
    ("offline", &["browsers#work-offline"]),
    ("other-protocols", &["protocols"]),
    ("overload", &["scenario-file#model-overload"]),
    ("practice", &["follow-the-course#practise"]),
    ("protocols", &["scenario-file"]),
    ("protocols-with-a-leader", &["protocols"]),
    ("protocols-without-a-leader", &["protocols"]),
    ("recovery", &["lab-reference#find-out-why"]),
    ("revisions", &["interfaces#revisions"]),
    ("run-a-year", &["lab-reference#run-a-year"]),
    ("scenario-clients", &["scenario-fields#clients", "scenario-file"]),
    ("scenario-file", &["scenario-fields", "interfaces"]),
    ("scenario-network", &["scenario-fields#network-and-links", "scenario-file"]),
    ("scenario-nodes", &["scenario-fields#sites", "scenario-file"]),
    ("scenario-script", &["scenario-file#write-the-script"]),
    ("sharding-in-the-lab", &["lab-reference#shard-the-data"]),
    ("space-time-diagram", &["lab-reference#the-space-time-diagram"]),
    ("the-lab", &["lab-reference", "interfaces"]),
    ("translate", &["browsers#read-it-in-your-language"]),
    ("two-designs", &["lab-reference#change-the-design"]),
    ("watch-a-key", &["lab-reference#watch-one-key"]),
];

/// The address of a place in [`MOVED`], from the site's root.
fn address(place: &str) -> String {
    let (id, fragment) = place.split_at(place.find('#').unwrap_or(place.len()));
    format!("{PATH}{id}/{fragment}")
}

impl Manual {
    /// The path of each page that is gone, and the address that replaces it.
    pub(crate) fn former_pages(&self) -> impl Iterator<Item = (String, String)> {
        let all = MOVED.iter().map(|(id, places)| (address(id), address(places[0])));
        all.filter(|(path, _)| self.articles.iter().all(|article| article.path != *path))
    }

    /// The fragment of each section that has left the page at this path, and its new address.
    pub(crate) fn moved_from(&self, path: &str) -> Vec<(String, String)> {
        let places = MOVED.iter().filter(|(id, _)| address(id) == path).flat_map(|(_, places)| *places);
        let article = |address: &str| self.articles.iter().skip(1).find(|one| address.starts_with(&one.path));
        let kept = article(path).map_or(&[][..], |old| &old.sections);
        let mut moved = Vec::new();
        for new in places.filter_map(|place| article(&address(place))) {
            for anchor in new.sections.iter().map(|section| &section.anchor) {
                if kept.iter().all(|section| section.anchor != *anchor) {
                    moved.push((format!("#{anchor}"), format!("{}#{anchor}", new.path)));
                }
            }
        }
        moved
    }
}
