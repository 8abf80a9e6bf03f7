//! The program of the start page.

fn main() {
    netsplit_scenes_page::start::<netsplit_content::Player>(&netsplit_content::player::bundle::START_PAGE);
}
