//! Links from before the stack could name several views. They open on the view that was shown then.

use super::*;

#[test]
fn every_combination_of_a_links_views_opens_the_one_that_won_before() {
    let mut source = with_incident();
    open(&mut source, Kind::Table);
    let link = hash(&source);
    let (run, table) = link.split_once('?').unwrap();
    // Each part of the later lists beats those of the earlier ones.
    let designs = [
        (String::new(), Kind::Meters),
        (table.to_owned(), Kind::Table),
        ("pin=cache_ms".to_owned(), Kind::Trend),
        ("pin=cache_ms&column=meters".to_owned(), Kind::Meters),
        ("pin=cache_ms&column=table".to_owned(), Kind::Meters),
        (format!("{table}&pin=cache_ms"), Kind::Table),
        (format!("{table}&pin=cache_ms&column=table"), Kind::Table),
        (format!("{table}&pin=cache_ms&column=trend"), Kind::Trend),
        (format!("{table}&pin=cache_ms&column=meters"), Kind::Meters),
    ];
    let others = [
        ("", None),
        ("year=99", Some(Kind::Year)),
        ("key=x", Some(Kind::Watch)),
        ("year=99&key=1", Some(Kind::Watch)),
    ];
    let explanations =
        [("", None), ("request=3", Some(Kind::Request)), ("request=3&step=1", Some(Kind::Steps))];
    let mut lab = page(run);
    for (design, below) in &designs {
        for (other, top) in others {
            for (explanation, front) in explanations {
                let view = Suffix(format!("{design}&{other}&{explanation}"));
                lab.workspace.open_linked_views(&view);
                let top = top.unwrap_or(*below);
                assert_eq!(
                    (lab.workspace.top(), lab.workspace.front()),
                    (top, front.unwrap_or(top)),
                    "{}",
                    view.0
                );
            }
        }
    }
}

#[test]
fn a_link_says_that_x_is_not_watched_while_another_view_covers_it() {
    let mut lab = first_screen(1_000);
    lab.apply(|lab| crate::explain::watch::open(&mut lab.workspace));
    lab.act(Action::Operate(ClientId(0), netsplit_sim::history::Call::Read { key: Key::QUIET }));
    assert!(hash(&lab).ends_with("?key=x"));
    lab.apply(|lab| year::open(&mut lab.workspace));
    assert!(hash(&lab).ends_with("?year=90&site-uptime=99.9&key=none"), "{}", hash(&lab));
    assert_eq!(page(&hash(&lab)).workspace.top(), Kind::Year);
}
