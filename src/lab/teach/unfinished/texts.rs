//! The texts of unfinished work.

use netsplit_texts::texts;

texts! {
    HAS_CHANGED_RUN = "You changed a run on an earlier visit. You can also find it under “More”.";
    ATTEMPT_DELETED = "The attempt was deleted.";
    DRAFT_DELETED = "The draft was deleted.";
    RUN_DELETED = "The run was deleted.";
    NO_ROOM = "Your work isn’t being saved, because your other attempts and drafts have filled the lab’s storage. Delete some of them, or copy this page’s address before you close the tab.";
    NOT_STORED = "Your work isn’t being saved, because this browser’s storage is full or turned off. To keep your work, copy this page’s address before you close the tab.";
}
