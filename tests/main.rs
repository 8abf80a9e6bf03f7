//! Native tests that span several crates, in one binary. Their shared code is in `support/`.

mod exercises;
mod formats;
mod goldens;
mod kernel;
mod protocols;
mod repo;
mod scripting;
mod sharding;
mod stored;
mod textbook;
