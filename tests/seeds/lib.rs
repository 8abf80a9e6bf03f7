//! One scale factor for all random tests. They run a fifth of their seeds by default, and all with `make test ALL=1`.

use std::fmt::Debug;

const VARIABLE: &str = "NETSPLIT_SEED_PERCENT";

/// The part of `full` that this run uses, rounded up. Use it for a test's number of seeds, and for any total that the test
/// expects from those seeds.
pub fn scaled<T: TryFrom<u64, Error: Debug> + TryInto<u64, Error: Debug>>(full: T) -> T {
    let percent = percent(std::env::var(VARIABLE).ok().as_deref()).unwrap_or_else(|why| panic!("{why}"));
    let count = (full.try_into().expect("a count is not negative") * percent).div_ceil(100);
    T::try_from(count).expect("the scaled count fits its type")
}

/// Whether all seeds run. It may widen a sweep, but never switch on an assertion, which CI couldn't fail then.
pub fn runs_all_seeds() -> bool {
    scaled(100) == 100
}

fn percent(setting: Option<&str>) -> Result<u64, String> {
    let Some(text) = setting else { return Ok(20) };
    let percent = text.parse().ok().filter(|percent| (1..=100).contains(percent));
    percent.ok_or_else(|| format!("{VARIABLE} is “{text}”; expected a whole number from 1 to 100"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fifth_of_the_seeds_run_by_default_and_no_setting_runs_none() {
        assert_eq!([None, Some("100")].map(percent), [Ok(20), Ok(100)]);
        for wrong in ["0", "0.2", "", "101"] {
            assert!(percent(Some(wrong)).is_err_and(|why| why.contains("from 1 to 100")), "{wrong}");
        }
        assert_eq!(scaled(1), 1);
    }
}
