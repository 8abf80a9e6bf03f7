//! The texts about scripts that users read.

netsplit_sim::refusals! {
    /// These reasons are part of the run hash.
    pub(crate) enum Refusal {
        NoHandler = "the script has no handler for this kind of request",
        Refused = "the script refused the request",
        GaveUp = "the script gave up",
    }
}

netsplit_texts::texts! {
    failed(node, message) = "{node} failed: {message}";
    failed_on_line(node, line, message) = "{node} failed on line {line}: {message}";
    INVALID_EFFECT = "The script produced an invalid effect. Has it changed a built-in object, such as JSON or Array.prototype?";
    other_kinds(found, expected) = "Every node must call node.on with the same kinds each time it starts. This node has {found}, but n1 first had {expected}.";
    not_a_value(number) = "A read returned {number}, which no client wrote. Reply with the value of a write request, or with null.";
    TOO_MUCH_COMPUTATION = "This node computes too much, turn after turn. Look for a loop over data that keeps growing.";
    too_many_turns(turns) = "This node has handled {turns} events, which is the limit for a script in one run.";
    flood(events) = "This node sent more than {events} messages and timers within one second. Look for a handler that sends more messages than it receives, or that starts another node.every.";

    engine_failed(why) = "the JavaScript engine failed: {why}";

    MESSAGE_SUMMARY = "A kind of message that the script handles with node.on.";
    REPLY_SUMMARY = "The reply to a message from node.ask or node.gather.";
    reply_kind(kind) = "{kind} (reply)";
    REPLY = "reply";
    MOVE_SUMMARY = "Calls the script's node.onMove handler, which should hand the shard to another node.";

    ROLE = "node";
    LABEL = "label";
    LAST_LOG = "last log";
    STORE = "node.store";
    STORE_SUMMARY = "This node's replica. A crash can undo the entries that aren't synced.";
    DISK = "node.disk";
    DISK_SUMMARY = "The other state that the script keeps on disk.";
    KEY = "key";
    ENTRY = "entry";
    SYNCED = "synced";
    YES = "yes";
    NO = "no";
}

#[cfg(target_family = "wasm")]
netsplit_texts::texts! {
    browser_error(error) = "{error}; reload the page, or try a newer browser if this happens again";
}

#[cfg(not(target_family = "wasm"))]
netsplit_texts::texts! {
    NODE_EXITED = "Node exited unexpectedly; scripts need Node 20 or newer";
    with_address_space_limit(failure) = "{failure}; the limit on address space may be the cause, so raise `ulimit -v`, and check that Node is 20.15 or newer";
    no_node(why) = "scripts need Node 20 or newer, but `node` can't be started ({why}); install it from https://nodejs.org";
    no_engine(install) = "scripts need a JavaScript engine; to install it in this folder, run: {install}";
    no_engine_at(path, install) = "NETSPLIT_ENGINE should name the file quickjs.wasm, but there is no file {path}; unset it, and run: {install}";
    wrong_engine(problem, install) = "{problem}; to install the right engine in this folder, run: {install}";
}
