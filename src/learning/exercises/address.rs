//! The address of an exercise's page, with or without a solution in it.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use netsplit_protocols::scripted::SOURCE_BYTES;

use crate::texts;

/// The name of the fragment's part that holds a solution.
pub const CODE: &str = "code";
const BEST_COMPRESSION: u8 = 9;

/// The page's path, from the site's root.
pub fn page(id: &str) -> String {
    format!("exercises/{id}/")
}

/// The address, from the site's root, that opens an exercise with this source in the editor.
pub fn solution_address(id: &str, source: &str) -> String {
    format!("{}#{CODE}={}", page(id), pack_solution(source))
}

/// The source as base64url, for an address or an assignment's token.
pub fn pack_solution(source: &str) -> String {
    // Unlike raw deflate, zlib has a checksum, which finds a link that was cut off or changed.
    URL_SAFE_NO_PAD.encode(miniz_oxide::deflate::compress_to_vec_zlib(source.as_bytes(), BEST_COMPRESSION))
}

/// The source in the text that follows `#code=`.
pub fn unpack_solution(packed: &str) -> Result<String, String> {
    let bytes = URL_SAFE_NO_PAD.decode(packed).ok();
    // A draft can be shared while it is still too long to run.
    let inflate = |bytes: Vec<u8>| {
        miniz_oxide::inflate::decompress_to_vec_zlib_with_limit(&bytes, 4 * SOURCE_BYTES).ok()
    };
    let source = bytes.and_then(inflate).and_then(|bytes| String::from_utf8(bytes).ok());
    source.ok_or_else(|| texts::DAMAGED_SOLUTION.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_solution_survives_its_link_and_a_damaged_link_is_refused() {
        let source = "// Größe ✓\nnode.serve('read', (request) => request.reply(null));\n";
        let address = solution_address("paxos", source);
        let packed = address.strip_prefix("exercises/paxos/#code=").expect("the address has this form");
        assert_eq!(unpack_solution(packed).as_deref(), Ok(source));
        assert!((0..packed.len()).all(|length| unpack_solution(&packed[..length]).is_err()));
        let huge = solution_address("paxos", &" ".repeat(1_000_000));
        assert!(unpack_solution(huge.split_once('=').expect("it has a fragment").1).is_err());
    }
}
