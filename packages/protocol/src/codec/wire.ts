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
 * In a batch that stores repeated JSON texts only once, this value takes the place of a text's length and marks a reference to an
 * earlier text. It is followed by the real length in bytes and, unless the text is empty, by the text's offset in the batch.
 */
export const TEXT_REFERENCE = 0;
/** The number of an object's fields that one field mask covers. */
export const FIELDS_PER_MASK = 30;
/**
 * The mask bit that says that another mask follows after this mask's fields. It is only written from feature level GREVY_1_1 on.
 */
export const MASK_CONTINUES = 1 << FIELDS_PER_MASK;
