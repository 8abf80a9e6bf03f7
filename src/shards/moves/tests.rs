//! Tests moving keys on real runs.
