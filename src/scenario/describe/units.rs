//! Formats numbers with their units. All such texts are made here, so that a quantity always looks the same.

use netsplit_sim::time::{Span, Time};

use crate::describe::texts;

/// Shown where there is no sample yet, so that it can't be mistaken for a measured zero.
pub const NO_SAMPLE: &str = "–";

/// Milliseconds with about three significant digits: `0.42 ms`, `4.2 ms`, `142 ms`, `12.3 s`.
pub fn ms(value: f64) -> String {
    if value >= 10_000.0 {
        texts::seconds(three_digits(value / 1_000.0))
    } else {
        texts::milliseconds(three_digits(value))
    }
}

/// For table cells whose header names the unit.
pub fn three_digits(value: f64) -> String {
    let size = value.abs();
    if size >= 99.95 {
        grouped(value)
    } else if size >= 9.995 {
        format!("{value:.1}")
    } else {
        format!("{value:.2}")
    }
}

/// Three significant digits, however small the price is.
pub fn price(value: f64) -> String {
    let shown = |places: &usize| value * libm::pow(10.0, *places as f64) >= 99.95;
    if value == 0.0 || value >= 1.0 {
        return three_digits(value);
    }
    let places = (3..12).find(shown).unwrap_or(12);
    format!("{value:.places$}")
}

pub fn span(span: Span) -> String {
    ms(span.as_ms())
}

/// Reads a span such as `30d`, `1.5h`, `5min`, `10s`, `500ms`, `20us` or `12345ns`, exact to the nanosecond.
pub fn read_span(text: &str) -> Option<Span> {
    let (digits, unit) = text.split_at(text.find(|c: char| c.is_ascii_alphabetic())?);
    let (places, factor): (usize, u64) = match unit {
        "d" => (9, 86_400),
        "h" => (9, 3_600),
        "min" => (9, 60),
        "s" => (9, 1),
        "ms" => (6, 1),
        "us" => (3, 1),
        "ns" => (0, 1),
        _ => return None,
    };
    let (whole, part) = digits.split_once('.').unwrap_or((digits, ""));
    if (digits.contains('.') && part.is_empty()) || part.len() > places || whole.is_empty() {
        return None;
    }
    let all = format!("{whole}{part:0<places$}");
    if !all.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    all.parse::<u64>().ok()?.checked_mul(factor).map(Span)
}

pub fn km(value: f64) -> String {
    texts::kilometres(grouped(value))
}

/// With thousands separators.
pub fn grouped(value: f64) -> String {
    let digits = format!("{:.0}", value.abs());
    let mut text = String::with_capacity(digits.len() + digits.len() / 3 + 1);
    if value <= -0.5 {
        text.push('−');
    }
    for (place, digit) in digits.chars().enumerate() {
        if place > 0 && (digits.len() - place).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

/// Rounded to the nearest value with this many decimals, so unlike [`percent`] it may show `100%` for less.
pub fn rounded_percent(fraction: f64, decimals: usize) -> String {
    texts::percent(format!("{:.decimals$}", 100.0 * fraction))
}

/// Never rounds up to 100%: 0.9999 is `99.99%`.
pub fn percent(share: f64) -> String {
    let value = share * 100.0;
    let text = if value == 0.0 || value == 100.0 {
        format!("{value:.0}")
    } else if value > 99.0 {
        // Two decimals at most, rounded down, so that a single failure stays visible.
        let down = (value * 100.0) as u64;
        format!("{}.{:02}", down / 100, down % 100)
    } else {
        format!("{value:.1}")
    };
    texts::percent(text)
}

/// Milliseconds while the run is short, then seconds.
pub fn playhead(at: Time) -> String {
    if at < Time(1_000_000_000) {
        texts::milliseconds(format_args!("{:.2}", at.as_ms()))
    } else {
        texts::seconds(format_args!("{:.3}", at.as_ms() / 1_000.0))
    }
}

/// The shortest text that is exact enough.
pub fn tick(value: f64) -> String {
    if value == 0.0 {
        "0".to_owned()
    } else if value.abs() >= 1.0 && (value - (value + 0.5) as i64 as f64).abs() < 1e-9 {
        grouped(value)
    } else {
        let text = format!("{value:.3}");
        text.trim_end_matches('0').trim_end_matches('.').to_owned()
    }
}

/// How fast virtual time passes: steps of 1, 2, 5 from 10 µs to 1 minute of virtual time per second.
pub const SPEEDS: [Span; 21] = [
    Span::from_us(10),
    Span::from_us(20),
    Span::from_us(50),
    Span::from_us(100),
    Span::from_us(200),
    Span::from_us(500),
    Span::from_ms(1),
    Span::from_ms(2),
    Span::from_ms(5),
    Span::from_ms(10),
    Span::from_ms(20),
    Span::from_ms(50),
    Span::from_ms(100),
    Span::from_ms(200),
    Span::from_ms(500),
    Span::from_s(1),
    Span::from_s(2),
    Span::from_s(5),
    Span::from_s(10),
    Span::from_s(20),
    Span::from_s(60),
];

/// Such as `1 s = 20 ms`.
pub fn speed(virtual_per_second: Span) -> String {
    let ms = virtual_per_second.0 / 1_000_000;
    texts::speed(match ms {
        0 => texts::microseconds(virtual_per_second.0 / 1_000),
        1..1_000 => texts::milliseconds(ms),
        _ => texts::seconds(ms / 1_000),
    })
}

/// `1 write`, `2 writes`, `2 entries`.
pub fn count(number: u64, singular: &str) -> String {
    let stem = singular.strip_suffix('y').filter(|stem| !stem.ends_with(['a', 'e', 'o', 'u']));
    let noun = match stem {
        _ if number == 1 => singular.to_owned(),
        Some(stem) => format!("{stem}ies"),
        None => format!("{singular}s"),
    };
    format!("{} {noun}", grouped(number as f64))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn milliseconds_keep_three_digits() {
        assert_eq!(ms(0.0), "0.00 ms");
        assert_eq!(ms(0.416), "0.42 ms");
        assert_eq!(ms(4.2), "4.20 ms");
        assert_eq!(ms(42.04), "42.0 ms");
        assert_eq!(ms(9.999), "10.0 ms");
        assert_eq!(ms(142.4), "142 ms");
        assert_eq!(ms(1_424.4), "1,424 ms");
        assert_eq!(ms(12_340.0), "12.3 s");
    }

    #[test]
    fn little_money_is_not_nothing() {
        let prices = [0.0, 0.002_847, 0.0999_96, 0.339, 12.0, 1_234.0].map(price);
        assert_eq!(prices, ["0.00", "0.00285", "0.100", "0.339", "12.0", "1,234"]);
    }

    #[test]
    fn thousands_are_apart() {
        assert_eq!(km(5_570.2), "5,570 km");
        assert_eq!(km(999.6), "1,000 km");
        assert_eq!(grouped(1_234_567.0), "1,234,567");
        assert_eq!(grouped(-1_000.0), "−1,000");
    }

    #[test]
    fn a_percentage_never_hides_a_failure() {
        assert_eq!(percent(1.0), "100%");
        assert_eq!(percent(0.999_99), "99.99%");
        assert_eq!(percent(0.5), "50.0%");
        assert_eq!(percent(0.0), "0%");
    }

    #[test]
    fn the_playhead_changes_unit_at_a_second() {
        assert_eq!(playhead(Time(438_214_000)), "438.21 ms");
        assert_eq!(playhead(Time(12_438_000_000)), "12.438 s");
    }

    #[test]
    fn speeds_are_said_as_an_equation() {
        assert_eq!(speed(SPEEDS[0]), "1 s = 10 µs");
        assert_eq!(speed(SPEEDS[10]), "1 s = 20 ms");
        assert_eq!(speed(SPEEDS[18]), "1 s = 10 s");
        assert!(SPEEDS.is_sorted());
    }

    #[test]
    fn ticks_are_short() {
        assert_eq!(tick(0.0), "0");
        assert_eq!(tick(20.0), "20");
        assert_eq!(tick(2.5), "2.5");
        assert_eq!(tick(1_500.0), "1,500");
    }
}
