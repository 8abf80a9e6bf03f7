//! Draws the measured values below a picture as bars.

use netsplit_content::markup::escaped;

use super::answer::Answer;
use super::play::Played;

const LEFT: f64 = 174.0;
const LENGTH: f64 = 136.0;

/// One row for each bar of a moment, centred on y = 0.
pub(super) fn rows(answer: &Answer, played: &[Played], moment: usize) -> Vec<String> {
    let bars = |index: usize| answer.moments[index].picture.bars.iter().zip(&played[index].bars);
    let rows = bars(moment).map(|((label, value), reading)| {
        let own = unit(&value.words);
        let alike = (0..played.len()).flat_map(bars).filter(|((_, other), _)| unit(&other.words) == own);
        let whole = if own == "percent" { 1.0 } else { f64::MIN_POSITIVE };
        let most = alike.filter_map(|(_, reading)| reading.value).fold(whole, f64::max);
        let length = (LENGTH * reading.value.unwrap_or_default().max(0.0) / most).ceil();
        let meaning = if reading.value.is_some() { meaning(&value.words) } else { "plain" };
        let bar = |class, length| format!(r#"<rect class="{class}" x="{LEFT}" y="-7" width="{length}" height="14"/>"#);
        format!(
            r#"<g class="measured-{meaning}"><text class="word" x="10" y="5">{}</text>{}{}<text class="amount" x="378" y="5">{}</text></g>"#,
            escaped(label),
            bar("rest", LENGTH),
            bar("part", length),
            escaped(&reading.text)
        )
    });
    rows.collect()
}

fn unit(value: &str) -> &str {
    match value.rsplit([' ', '.', '_']).next() {
        Some("share" | "percent") => "percent",
        Some(unit @ ("ms" | "km" | "times")) => unit,
        _ => "count",
    }
}

/// Chooses the colour that the lab's meters have for this kind of value.
fn meaning(value: &str) -> &'static str {
    let has = |words: &[&str]| words.iter().any(|word| value.contains(word));
    match unit(value) {
        "ms" => "latency",
        // A difference can mean the opposite of its measure.
        _ if value.contains(" - ") => "plain",
        _ if has(&["stale"]) => "stale",
        _ if has(&["thrown_away", "overwritten", "lost", "diverged"]) => "lost",
        "percent" if has(&["success", "availab"]) => "served",
        _ => "plain",
    }
}
