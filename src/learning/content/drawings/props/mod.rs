//! Small objects that several drawings share.

pub(crate) mod bet;
pub(crate) mod buy;
pub(crate) mod bystander;
pub(crate) mod cable;
pub(crate) mod calendar;
pub(crate) mod card;
pub(crate) mod clock;
pub(crate) mod flight;
pub(crate) mod fog;
pub(crate) mod grab;
pub(crate) mod ground;
pub(crate) mod hall;
pub(crate) mod machine;
pub(crate) mod person;
pub(crate) mod route;
pub(crate) mod seat;
pub(crate) mod shop;
pub(crate) mod ticket;
