//! Reads the files that a command is given, up to a size limit.

use std::fs::File;
use std::io::{self, ErrorKind, Read};
use std::path::Path;

use netsplit_checkers::formats::jsonl::BYTES_LIMIT;
use netsplit_files::text;

/// The size of the first buffer for a pipe, whose length isn't known.
const FIRST_BUFFER: usize = 1 << 16;

/// The text of a file, or of standard input if the name is `-`. Returns `None` if there is no such file.
pub(crate) fn read_file(name: &str) -> Result<Option<String>, String> {
    if name != "-" && std::fs::metadata(name).map_or(true, |file| file.is_dir()) {
        return Ok(None);
    }
    let bytes = read_bytes(Path::new(name)).map_err(|error| format!("{name} can't be read: {error}\n"))?;
    text::decode(&bytes).exact().map(Some).map_err(|why| format!("{name} can't be read: {why}\n"))
}

/// The contents of a file, or of standard input if the path is `-`.
pub(crate) fn read_bytes(path: &Path) -> io::Result<Vec<u8>> {
    if path == "-" {
        return read_at_most(io::stdin().lock(), 0, BYTES_LIMIT);
    }
    let file = File::open(path)?;
    let size = file.metadata()?.len();
    read_at_most(file, size, BYTES_LIMIT)
}

pub(crate) fn is_too_large(path: &str) -> bool {
    std::fs::metadata(path).is_ok_and(|file| file.len() > BYTES_LIMIT as u64)
}

/// `size` is the expected length, which is 0 for a pipe. The buffer never grows past the limit, whereas
/// `read_to_end` alone would double it.
fn read_at_most(mut source: impl Read, size: u64, limit: usize) -> io::Result<Vec<u8>> {
    let too_large = || {
        let message = format!("it is larger than the limit of {} MB", limit >> 20);
        Err(io::Error::new(ErrorKind::FileTooLarge, message))
    };
    if size > limit as u64 {
        return too_large();
    }
    let (mut bytes, mut wanted) = (Vec::new(), FIRST_BUFFER.max(size as usize + 1));
    while bytes.len() <= limit {
        let room = wanted.min(limit + 1 - bytes.len());
        bytes.try_reserve_exact(room).map_err(|_| ErrorKind::OutOfMemory)?;
        if source.by_ref().take(room as u64).read_to_end(&mut bytes)? < room {
            return Ok(bytes);
        }
        wanted = bytes.len();
    }
    too_large()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::perform;

    const LIMIT: usize = 1 << 20;

    #[test]
    fn a_pipe_is_read_up_to_the_limit_and_no_further() {
        for length in [0, 1, FIRST_BUFFER, LIMIT] {
            let bytes = read_at_most(io::repeat(b'x').take(length as u64), 0, LIMIT).expect("it fits");
            assert!(bytes.len() == length && bytes.capacity() <= LIMIT + 1, "{length}");
        }
        let mut long = io::repeat(b'x').take(9 * LIMIT as u64);
        let error = read_at_most(&mut long, 0, LIMIT).expect_err("it is too long");
        assert_eq!(error.to_string(), "it is larger than the limit of 1 MB");
        assert_eq!(long.limit(), 8 * LIMIT as u64 - 1);
    }

    #[test]
    fn a_file_over_the_limit_is_rejected_unread() {
        let mut source = io::repeat(b'x').take(5);
        assert!(read_at_most(&mut source, LIMIT as u64 + 1, LIMIT).is_err());
        assert_eq!(source.limit(), 5);
    }

    #[test]
    fn commands_honour_a_byte_order_mark_and_name_another_encoding() {
        let folder = std::env::temp_dir().join(format!("netsplit-encodings-{}", std::process::id()));
        std::fs::create_dir_all(&folder).expect("a folder");
        let scenario = "title = 'Tür'\nprotocol = { name = 'raft' }\nnodes = [{ name = 'n1' }]";
        for (command, text) in
            [("check", "client,start,end,op,key,value\na,1,2,write,Tür,3"), ("link", scenario)]
        {
            let utf16 = format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
            let [plain, marked, latin1] =
                [text.into(), utf16, text.chars().map(|c| c as u8).collect()].map(|bytes: Vec<u8>| {
                    let file = folder.join(command);
                    std::fs::write(&file, bytes).expect("a file");
                    perform(&[command.to_owned(), file.display().to_string()], &read_file)
                });
            assert!(plain.code == 0 && plain.out == marked.out, "{}", marked.error);
            assert!(latin1.code == 64 && latin1.error.contains(text::OTHER_ENCODING), "{}", latin1.error);
        }
        std::fs::remove_dir_all(&folder).expect("it was there");
    }

    #[test]
    fn a_comment_in_a_json_scenario_is_named() {
        for (text, line) in [("// mine\n{}", 1), ("/* my\nown */ {}", 1), ("{\n  # mine\n}", 2)] {
            let reply = perform(&["run".to_owned(), "a.json".to_owned()], &|_| Ok(Some(text.to_owned())));
            assert!(
                reply.error.contains(&format!("line {line}"))
                    && reply.error.contains("JSON doesn't allow comments"),
                "{}",
                reply.error
            );
        }
    }

    #[test]
    fn commands_reject_a_file_over_the_limit() {
        let folder = std::env::temp_dir().join(format!("netsplit-large-{}", std::process::id()));
        std::fs::create_dir_all(&folder).expect("a folder");
        let file = folder.join("large.csv");
        File::create(&file).and_then(|file| file.set_len(BYTES_LIMIT as u64 + 1)).expect("a sparse file");
        let commands =
            [("check", &file), ("check", &folder), ("run", &file), ("link", &file), ("text", &file)];
        let replies = commands
            .map(|(command, path)| perform(&[command.to_owned(), path.display().to_string()], &read_file));
        std::fs::remove_dir_all(&folder).expect("it was there");
        for reply in replies {
            let expected = "large.csv can't be read: it is larger than the limit of 1024 MB\n";
            assert!(reply.code == 64 && reply.error.ends_with(expected), "{}", reply.error);
        }
    }
}
