//! Texts that say whether a guarantee applies to a run, and why not.

use netsplit_texts::texts;

texts! {
    LAST_WRITER_WINS = "Not guaranteed: under last-write-wins, the write with the newer timestamp replaces the other, even if that was acknowledged.";
    CACHED = "Not promised, because a client serves reads from its cache.";
    PROMISED = "Promised by this protocol.";
    PROMISED_AT_A_SITE = "Promised only to clients that stay at one site, because writes made elsewhere may not have arrived yet.";
    WANDERS = "Promised only to clients that stick to one site. Here, some clients might use more than one.";
    NOT_PROMISED = "Not promised with these settings.";
    AFTER_A_WIPE = "Not guaranteed in this run, because a disk was wiped. This protocol guarantees nothing after a wipe.";
    TOO_MANY_WIPES = "Not guaranteed in this run, because more disks were wiped than these settings tolerate.";
    AFTER_A_LIE = "Not guaranteed in this run, because a node lied. These settings don’t tolerate Byzantine nodes.";
    TOO_MANY_LIARS = "Not guaranteed in this run, because more nodes lied than these settings tolerate.";
    AFTER_SKEW = "Not guaranteed in this run, because a node’s clock was wrong. These settings rely on synchronized clocks.";
    AFTER_DRIFT = "Not guaranteed in this run, because a node’s clock drifted. These settings rely on clocks that run at the same rate.";
    AFTER_A_RETRY = "Not guaranteed in this run, because a client retried a write. With these settings, a retried write can be applied twice.";
}
