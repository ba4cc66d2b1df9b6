/**
 * Texts of the engine in words for people. Clients compare rejections, incidents and warnings with those of the reference,
 * so these have the words of its XML parser and of its language; here the same things are said without them.
 */

type Replacement = readonly [found: RegExp, plain: string | ((...groups: string[]) => string)];

/** What may stand between the braces of a schema error: `"http://www.omg.org/…/MODEL":flowElement, …` */
const NAMES = String.raw`(?:(?:"[^"{}\s]*":[\w.-]+|WC\[[^\]]*\])(?:, )?)+`;

const XML: readonly Replacement[] = [
  [/(?:Fatal )?Error: URI=\S+ Line=(\d+): /g, 'line $1: '],
  [/\b(?:(?:cvc|s4s|src)-[\w.-]+|UndeclaredPrefix): /g, ''],
  [new RegExp(String.raw`One of '\{(${NAMES})\}' is expected`, 'g'), (_, names = '') => expected(names)],
  [/'\{"[^"{}\s]*":([\w.-]+)\}'/g, "'$1'"],
  [/There is no ID\/IDREF binding for IDREF '([^']*)'/g, "Something refers to '$1', but nothing has this id"],
  [/There are multiple occurrences of ID value '([^']*)'/g, "Several elements have the id '$1'"],
  [/Cannot find the declaration of element '([^']*)'/g, "A BPMN file does not begin with an element '$1'"],
  [
    /'([^']*)' is not a valid value for 'NCName'/g,
    "'$1' is no id: an id has letters, digits, '_', '-' and '.', and begins with a letter or '_'",
  ],
  [/'([^']*)' is not a valid value for 'QName'/g, "'$1' is no reference to another element"],
  [/Value '([^']*)' is not facet-valid with respect to enumeration '\[(.*?)\]'\. .*/g, "'$1' is none of: $2"],
  [/is not facet-valid with respect to (\w+) '([^']*)' for type '\w+'/g, 'is beyond the $1, $2'],
  [
    /cannot have character \[children\], because the type's content type is element-only/g,
    'cannot have text, only elements',
  ],
  [
    /must have no character or element information item \[children\], because the type's content type is empty/g,
    'must be empty',
  ],
  [
    /Content is not allowed in prolog/g,
    'The file does not begin as XML does, with "<", or has another encoding than its first line says',
  ],
  [
    /The processing instruction target matching "\[xX\]\[mM\]\[lL\]" is not allowed/g,
    'Something stands before "<?xml"',
  ],
  [/Content is not allowed in trailing section/g, 'Something follows the end of the model'],
  [/Premature end of file/g, 'The file is empty or ends too early'],
  [
    /XML document structures must start and end within the same entity/g,
    'The file ends in the middle of an element',
  ],
  [/DOCTYPE is disallowed when the feature "[^"]*" set to true/g, 'A DOCTYPE is not allowed'],
  [
    /(?:Invalid|Expected) byte \d of \d-byte UTF-8 sequence/g,
    'A character is not saved as UTF-8, though the file says so: save it again in this encoding',
  ],
];

const MODELS: readonly Replacement[] = [
  [/\bCommand '\w+' rejected with code '\w+': /g, ''],
  [
    /Cannot invoke "String\.getBytes\(.*?\)" because "value" is null/g,
    'An element that needs an id has none',
  ],
  [/Unable to find a model element instance for id null/g, 'A reference to another element is empty'],
  [
    /Unable to find a model element instance for id (\S+)/g,
    "Something refers to '$1', but nothing has this id",
  ],
  [
    /^('.*'): null$/gm,
    '$1: A call activity calls a process of this file that has no start event without a trigger',
  ],
  [
    /Must contain at least one executable process/g,
    'No process is executable (isExecutable="true"; "Executable" in Camunda Modeler)',
  ],
  [/unknown resource type/g, 'its name must end with .bpmn, .dmn or .form'],
  [/The expression 'null' must not be empty/g, 'An expression without an id must not be empty'],
  [
    /'org\.camunda\.bpm\.model\.dmn\.impl\.instance\.(\w+)Impl@([\da-f]+)'/g,
    (_, name = '', line = '') =>
      `'${name.charAt(0).toLowerCase()}${name.slice(1)}' in line ${Number.parseInt(line, 16)}`,
  ],
];

/** Names that messages have for types of values. */
const TYPES: Readonly<Record<string, string>> = {
  ARRAY: 'a list',
  BOOLEAN: 'true or false',
  NULL: 'null',
  NUMBER: 'a number',
  OBJECT: 'a context',
  STRING: 'a text',
};

const FEEL: readonly Replacement[] = [
  [
    /Expected result of the expression '(.*?)' to be '([A-Z]+)', but was '([A-Z]+)'\./gs,
    (_, expression = '', expected = '', actual = '') =>
      `'${expression}' has to be ${TYPES[expected] ?? expected}, but is ${TYPES[actual] ?? actual}.`,
  ],
  [/ The evaluation reported the following warnings:\n\[[A-Z_]+\] /g, ' '],
  [
    /java\.lang\.StringIndexOutOfBoundsException: begin -?\d+, end -?\d+, length (\d+)/g,
    'the part begins or ends outside of the text, which has $1 characters',
  ],
  [
    /java\.lang\.NumberFormatException: Character (.) is neither a decimal digit number, .*? exponential mark\./gsu,
    "'$1' is no part of a number",
  ],
  [/java\.lang\.NumberFormatException$/gm, 'an empty text is no number'],
  [/\b(?:java|org\.camunda|io\.camunda)\.(?:\w+\.)*\w+(?:Exception|Error): /g, ''],
  [/ZonedTime\(([^(),]+),[^(),]+,Some\(([^()]+)\)\)/g, '$1@$2'],
  [/ZonedTime\(([^(),]+),([^(),]+),None\)/g, '$1$2'],
  [/Invalid range definition 'ConstRange\(.*?\)'/g, 'The bounds of a range cannot be compared'],
];

/** As in `ENOENT: no such file or directory, open 'order.bpmn'`. */
const SYSTEM: readonly Replacement[] = [
  [/\bE[A-Z]{3,}: ([^,\n]+), [a-z]+( '[^'\n]*')?/g, '$1$2'],
  [/\blisten EADDRINUSE: address already in use \S+/g, 'another program listens there'],
  [/\blisten EACCES: permission denied \S+/g, 'only administrators may use this port'],
];

const ALL = [...XML, ...MODELS, ...FEEL, ...SYSTEM];

export function inPlainWords(text: string): string {
  return ALL.reduce(
    // The overloads of `replace` take a text or a function, not either.
    (each, [found, plain]) =>
      typeof plain === 'string' ? each.replace(found, plain) : each.replace(found, plain),
    text,
  );
}

/** The message of an incident. What a worker has reported is its own text and stays as it is. */
export function incidentInPlainWords(errorType: string, message: string): string {
  return errorType === 'JOB_NO_RETRIES' || errorType === 'UNHANDLED_ERROR_EVENT'
    ? message
    : inPlainWords(message);
}

function expected(names: string): string {
  const plain = names
    .split(', ')
    .map((name) => (name.startsWith('WC[') ? 'elements of other tools' : name.replace(/^".*":/, '')));
  return plain.length === 1 ? `Expected is '${plain.join()}'` : `Expected is one of: ${plain.join(', ')}`;
}
