/** Constants that the writer and the reader of a batch share. They are stored: never change one. */

/**
 * The size of the table of recent keys. If the first byte of an encoded key is below this number, it is an index into that table.
 */
export const RECENT_KEYS = 64;
/** First byte of `NO_KEY`. */
export const KEY_ABSENT = 0xff;
/** First byte of a key that follows in full: 7 bytes, the low ones first. */
export const KEY_LITERAL = 0xfe;
/**
 * In a batch that shares texts, this length of a JSON text announces a reference: the length in bytes follows, and unless that is 0
 * too, the offset of the bytes in the batch.
 */
export const TEXT_REFERENCE = 0;
/** The number of an object's fields that one field mask covers. */
export const FIELDS_PER_MASK = 30;
/** The bit of a mask which says that another mask follows its fields. From feature level GREVY_1_1 on. */
export const MASK_CONTINUES = 1 << FIELDS_PER_MASK;
