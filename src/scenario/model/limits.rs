//! The limits on all input. A scenario within them can be run, drawn and shared.

use netsplit_sim::time::{Span, Time};

pub const NODES: usize = 256;
pub const CLIENTS: usize = 32;
pub const SITES: usize = 64;
pub const KEYS: u32 = 1_000;
pub const STEPS: usize = 2_000;
pub const BOOKMARKS: usize = 100;
/// The length of a bookmark's caption, in characters.
pub const CAPTION: usize = 280;
/// Groups of a partition, and endpoints in one.
pub(crate) const ENDPOINTS: usize = NODES + CLIENTS;
/// Every pair of endpoints.
pub const LINKS: usize = ENDPOINTS * (ENDPOINTS - 1) / 2;
/// The length of the name of a node, a client or a site, in characters.
pub const NAME: usize = 40;
/// In characters.
pub const TITLE: usize = 120;
/// In characters.
pub const NOTE: usize = 4_000;
/// The length of a link's payload.
pub(crate) const LINK_CHARACTERS: usize = 64 * 1024;
/// The size of a scenario file, or of an unpacked link.
pub const TEXT_BYTES: usize = 1024 * 1024;
/// The latest instant of a run: a day.
pub const TIME: Time = Time(24 * 3_600 * 1_000_000_000);
/// A timeout or a pause: an hour.
pub const SPAN: Span = Span(3_600 * 1_000_000_000);
/// The mean time between random faults, or their mean duration. It may be far longer than a run, but has to fit in a [`Span`].
pub const MEAN_HOURS: u64 = 5_000_000;
pub const MEAN: Span = Span(MEAN_HOURS * 3_600 * 1_000_000_000);
/// A link's extra delay, or the work on one message: a minute.
pub const DELAY: Span = Span(60 * 1_000_000_000);
/// The shortest delay of a link. With no delay at all, infinitely many events could share one instant.
pub(crate) const BASE_LEAST: Span = Span::from_us(1);
pub(crate) const TIMEOUT_LEAST: Span = Span::from_ms(1);
/// The distance from the origin, along each axis.
pub const KM: i32 = 100_000;
/// Path length over straight distance.
pub(crate) const STRETCH: f64 = 100.0;
/// Bytes per second: a terabit.
pub(crate) const BANDWIDTH: u64 = 125_000_000_000;
/// Bytes per second: a kilobit.
pub(crate) const BANDWIDTH_LEAST: u64 = 125;
/// Operations per second of a client.
pub(crate) const RATE: f64 = 100_000.0;
/// The shape parameter of a jitter, or the exponent of Zipf's law.
pub const SHAPE: f64 = 20.0;
/// The largest integer, such as a seed. A 64-bit float, and therefore every tool, holds it exactly.
pub const WHOLE: u64 = (1 << 53) - 1;
/// The largest value that a scenario may name. Byzantine nodes forge larger ones.
pub(crate) const VALUE: u64 = (1 << 52) - 1;
/// The amount that one operation may add or subtract.
pub const AMOUNT: i64 = 1_000_000;
/// Clock drift, in parts per million: 50% faster or slower.
pub const DRIFT_PPM: i32 = 500_000;
/// How many times slower a node may get.
pub const SLOW: u32 = 1_000;
/// The rate of each kind of fault in a plan.
pub const FAULTS_PER_MINUTE: f64 = 60_000.0;
/// Operations in one message.
pub const BATCH: u16 = 1_000;
/// Operations in one round of a job.
pub(crate) const ACCESSES: u32 = 100_000;
pub(crate) const RETRIES: u8 = 100;
/// Values from here on are free for the script: the kernel gives an operation its number as the value,
/// and a run has fewer operations than that, because each leaves two events in a trace of two million.
pub(crate) const SCRIPT_VALUES: u64 = 1_000_001;
/// Changes that a session remembers.
pub const UNDO: usize = 500;
pub(crate) const CHECKPOINTS: usize = 64;
/// Once the record is thinned, so that a step back takes no longer than before.
pub(crate) const CHECKPOINTS_WHEN_LONG: usize = 256;
/// The total size of a session's checkpoints.
pub(crate) const CHECKPOINT_BYTES: usize = 64 * 1024 * 1024;
