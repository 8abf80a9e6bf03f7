//! Round numbers for axes and scales: 1, 2 or 5 times a power of ten. The argument must be positive.

pub fn round_up(value: f64) -> f64 {
    let [.., highest] = around(value);
    around(value).into_iter().find(|round| *round >= value).unwrap_or(highest)
}

pub fn round_down(value: f64) -> f64 {
    let [lowest, ..] = around(value);
    around(value).into_iter().rfind(|round| *round <= value).unwrap_or(lowest)
}

fn around(value: f64) -> [f64; 4] {
    let power = libm::pow(10.0, libm::floor(libm::log10(value)));
    [1.0, 2.0, 5.0, 10.0].map(|step| step * power)
}
