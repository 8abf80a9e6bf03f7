//! Lists a zip's files, and unpacks one of them, without reading the rest of the zip (PKWARE's APPNOTE, section 4.3).

use std::io::{Error, ErrorKind};
use std::ops::Range;

use miniz_oxide::inflate::decompress_to_vec_with_limit;
use rawzip::{CompressionMethod, RECOMMENDED_BUFFER_SIZE, ReaderAt, ZipLocator};

use super::{MOST_BYTES, Slice, name_from};
use crate::texts;

pub(super) const SIGNATURE: &[u8] = b"PK\x03\x04";
/// The list of files is at a zip's end. This is enough for about 100,000 files.
const TAIL_BYTES: u64 = 16 << 20;
/// The fixed part of the header before each file. It ends with the lengths of the two variable parts.
const HEADER_BYTES: u64 = 30;

pub(super) struct Entry {
    pub(super) path: String,
    /// When it is unpacked.
    pub(super) size: u64,
    packed_size: u64,
    header_offset: u64,
    method: CompressionMethod,
    checksum: u32,
}

pub(super) async fn entries(
    length: u64,
    source: &impl AsyncFn(Range<u64>) -> Slice,
) -> Result<Vec<Entry>, String> {
    let start = length.saturating_sub(TAIL_BYTES);
    let tail = Tail { start, bytes: source(start..length).await? };
    list(tail, length).ok_or_else(|| texts::DAMAGED_ZIP.to_owned())
}

fn list(tail: Tail, length: u64) -> Option<Vec<Entry>> {
    let mut buffer = vec![0; RECOMMENDED_BUFFER_SIZE];
    let archive = ZipLocator::new().locate_in_reader(tail, &mut buffer, length).ok()?;
    let (mut records, mut entries, mut unclaimed) = (archive.entries(&mut buffer), Vec::new(), length);
    while let Some(record) = records.next_entry().ok()? {
        // Files that share their bytes would let a small zip take forever to unpack.
        unclaimed = unclaimed.checked_sub(record.compressed_size_hint())?;
        if !record.is_dir() {
            entries.push(Entry {
                path: name_from(record.file_path().as_bytes()).replace('\\', "/"),
                size: record.uncompressed_size_hint(),
                packed_size: record.compressed_size_hint(),
                header_offset: record.local_header_offset().min(length),
                method: record.compression_method(),
                checksum: record.crc32(),
            });
        }
    }
    Some(entries)
}

impl Entry {
    pub(super) async fn read(&self, source: &impl AsyncFn(Range<u64>) -> Slice) -> Slice {
        if self.size.max(self.packed_size) > MOST_BYTES {
            return Err(texts::too_large(MOST_BYTES >> 20));
        }
        let end = self.header_offset + HEADER_BYTES;
        let [.., a, b, c, d] = source(self.header_offset..end).await?[..] else {
            return Err(texts::UNREADABLE_ENTRY.to_owned());
        };
        let start = end + u64::from(u16::from_le_bytes([a, b])) + u64::from(u16::from_le_bytes([c, d]));
        let packed = source(start..start + self.packed_size).await?;
        self.unpacked(packed).ok_or_else(|| texts::UNREADABLE_ENTRY.to_owned())
    }

    fn unpacked(&self, packed: Vec<u8>) -> Option<Vec<u8>> {
        let bytes = match self.method {
            CompressionMethod::STORE if self.size == self.packed_size => packed,
            CompressionMethod::DEFLATE => {
                decompress_to_vec_with_limit(&packed, self.size.max(1) as usize).ok()?
            }
            _ => return None,
        };
        (rawzip::crc32(&bytes) == self.checksum).then_some(bytes)
    }
}

/// The end of a file.
struct Tail {
    start: u64,
    bytes: Vec<u8>,
}

impl ReaderAt for Tail {
    fn read_at(&self, buffer: &mut [u8], offset: u64) -> std::io::Result<usize> {
        let offset = offset.checked_sub(self.start).ok_or_else(|| Error::from(ErrorKind::UnexpectedEof))?;
        self.bytes.read_at(buffer, offset)
    }
}
