//! Completes the lab with the sharding feature, which [loads on demand](crate::state::on_demand).

use crate::results::{meters, status};
use crate::state::run;
use crate::{design, map};

/// Provides the tables of all folders. A WebAssembly program has to call it before it opens a sharded run.
pub fn provide_sharding() {
    run::sharding_code::provide();
    map::sharding_code::provide();
    status::sharding_code::provide();
    meters::sharding_code::provide();
    design::sharding_code::provide();
}

#[cfg(test)]
mod tests {
    use crate::Lab;
    use crate::Side;
    use crate::design::load::capacity;
    use crate::results::status::tests::said;
    use crate::shell::tests::{page, play_on, settle};
    use crate::state::on_demand::before_download;

    fn example(id: &str, change: fn(&mut Lab)) -> Lab {
        let mut lab = page(&format!("#/example/{id}"));
        settle(&mut lab);
        change(&mut lab);
        play_on(&mut lab, 3_000);
        lab
    }

    fn overload(lab: &mut Lab) {
        lab.dispatch(crate::To::A, &|lab, side| {
            lab.design.load_controls.release(&mut lab.workspace, side, "11");
            capacity::set(&mut lab.workspace, side);
        });
        lab.workspace.clock.pause();
        settle(lab);
    }

    #[test]
    fn an_unsharded_run_looks_the_same_before_the_download() {
        for id in ["three-cities", "first-one-fails"] {
            let look = || {
                let mut lab = example(id, |_| ());
                (
                    lab.picture(Side::A),
                    said(&mut lab),
                    lab.meters_view().meters.map(|meter| meter.strip.paths),
                )
            };
            assert_eq!(before_download(look), look(), "{id}");
        }
    }

    #[test]
    fn an_overload_is_reported_before_the_download_and_explained_after_it_even_while_paused() {
        let mut lab = before_download(|| {
            let mut lab = example("three-cities", overload);
            assert_eq!(said(&mut lab), "A node is overloaded.");
            assert!(lab.workspace.shows_load() && lab.meters_view().throughput.is_none());
            lab
        });
        lab.workspace.clock.pause();
        lab.tick(16.0, &mut || true);
        assert!(said(&mut lab).starts_with("The cluster is overloaded"), "{}", said(&mut lab));
        assert!(lab.meters_view().throughput.is_some());
    }
}
