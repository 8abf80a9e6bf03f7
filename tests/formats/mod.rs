//! Tests of the file formats with damaged input.

mod damaged;
