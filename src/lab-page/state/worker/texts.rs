//! The texts of the workers.

use netsplit_texts::texts;

texts! {
    OTHER_VERSION = "Netsplit was updated after this page loaded. Reload the page.";
}
