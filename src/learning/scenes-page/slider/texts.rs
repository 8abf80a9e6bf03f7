//! The words on the slider stage.

use netsplit_texts::texts;

texts! {
    PICTURE = "People, servers and their messages";
    REQUEST = "request, reply";
    BETWEEN_SERVERS = "server to server";
    DROPPED = "lost";
    PAUSE = "Pause";
    PLAY = "Play";
    LAB = "Lab";
    MET = "target met";
    MISSED = "target missed";
    PREDICT_FIRST = " (predict first)";
}
