//! The settings of write-all replication.

netsplit_sim::settings! {
    pub(crate) struct Settings {
        /// How long the primary waits for a backup before it sends a write again.
        resend: netsplit_sim::time::Span = time("Resend interval", ms(10)..=seconds(10), ms(100)),
        ..super::Flaw
    }
}
