//! The program of the scenes, the practice page, the exercises and their worker. They share one program, so that a reader
//! downloads the simulator only once.

fn main() {
    if web_sys::window().is_none() {
        return netsplit_workbench_page::serve();
    }
    netsplit_protocols::on_demand::provide_all();
    // Each of these starts only if the page has its root element.
    netsplit_scenes_page::start_any();
    netsplit_practice_page::start();
    netsplit_workbench_page::start();
}
