/**
 * Rewords the engine's messages for people. Clients compare rejections, incidents and warnings with those of Zeebe, so the
 * originals keep the wording of Zeebe's XML parser and of Java.
 *
 * Invariant: a rule matches a whole message from its first character to its last, and passes the ids, values and expressions in
 * it on unchanged. No rule searches within a text, because any part of the text may come from a user.
 */
import type { KeptJobResult } from '@grevy/protocol';

type Rule = readonly [whole: RegExp, plain: (...groups: string[]) => string];

/** Rewords the text by the first rule that matches. If no rule matches, the text is returned unchanged. */
function reworded(text: string, rules: readonly Rule[]): string {
  for (const [whole, plain] of rules) {
    const match = whole.exec(text);
    if (match !== null) return plain(...match.slice(1).map((group: string | undefined) => group ?? ''));
  }
  return text;
}

/** The rule that removes the code from a violation of the schema. */
const SCHEMA_CODE: readonly Rule[] = [
  [/^(?:cvc-[\w.-]+|UndeclaredPrefix): (.*)$/, (violation) => reworded(violation, SCHEMA)],
];

/** The rules for the XML reader's errors about a file that violates the schema. */
const SCHEMA: readonly Rule[] = [
  [
    /^(Invalid content was found starting with element )'(?:\{"[^"]*":)?([^'{}]*)\}?'\. (.*)$/,
    (start, name, rest) => `${start}'${name}'. ${reworded(rest, EXPECTATION)}`,
  ],
  [
    /^(The content of element '[^']*' is not complete\. )(.*)$/,
    (start, rest) => start + reworded(rest, EXPECTATION),
  ],
  [
    /^There is no ID\/IDREF binding for IDREF '(.*)'\.$/,
    (id) => `Something refers to '${id}', but nothing has this id.`,
  ],
  [/^There are multiple occurrences of ID value '(.*)'\.$/, (id) => `Several elements have the id '${id}'.`],
  [
    /^Cannot find the declaration of element '((?:.*:)?definitions)'\.$/,
    (name) => `This is no BPMN file: '${name}' is not in the namespace of BPMN 2.0.`,
  ],
  [
    /^Cannot find the declaration of element '(.*)'\.$/,
    (name) => `A BPMN file does not begin with an element '${name}'.`,
  ],
  [
    /^'(.*)' is not a valid value for 'NCName'\.$/,
    (id) => `'${id}' is no id: an id has letters, digits, '_', '-' and '.', and begins with a letter or '_'.`,
  ],
  [/^'(.*)' is not a valid value for 'QName'\.$/, (id) => `'${id}' is no reference to another element.`],
  [
    /^Value '(.*)' is not facet-valid with respect to enumeration '\[([^\]]*)\]'\. It must be a value from the enumeration\.$/,
    (value, allowed) => `'${value}' is none of: ${allowed}`,
  ],
  [
    /^(Value '.*') is not facet-valid with respect to (\w+) '([^']*)' for type '\w+'\.$/,
    (value, bound, limit) => `${value} is beyond the ${bound}, ${limit}.`,
  ],
  [
    /^(Element '[^']*') cannot have character \[children\], because the type's content type is element-only\.$/,
    (element) => `${element} cannot have text, only elements.`,
  ],
  [
    /^(Element '[^']*') must have no character or element information item \[children\], because the type's content type is empty\.$/,
    (element) => `${element} must be empty.`,
  ],
];

/**
 * The rules for lists of expected elements, which have the schema's qualified names: `"http://www.omg.org/…/MODEL":flowElement,
 * …`
 */
const EXPECTATION: readonly Rule[] = [
  [/^One of '\{(.*)\}' is expected\.$/, expected],
  [/^'\{?"[^"]*":([\w.-]+)\}?'( is expected to occur .*)$/, (name, rest) => `'${name}'${rest}`],
];

/** The rules for the errors that the BPMN and DMN readers report about one file. */
const MODEL: readonly Rule[] = [
  [/^(?:Fatal )?Error: URI=\S+ Line=(\d+): (.*)$/, inLine],
  [/^line (\d+): (.*)$/, inLine],
  [
    /^Cannot invoke "String\.getBytes\([\w.]*\)" because "value" is null$/,
    () => 'An element that needs an id has none',
  ],
  [/^Unable to find a model element instance for id null$/, () => 'A reference to another element is empty'],
  [
    /^Unable to find a model element instance for id (\S+)$/,
    (id) => `Something refers to '${id}', but nothing has this id`,
  ],
  [/^The expression 'null' must not be empty\.$/, () => 'An expression without an id must not be empty.'],
  [
    /^Failed to parse DMN: org\.camunda\.bpm\.model\.dmn\.DmnModelException: (Unable to parse model)$/,
    (reason) => `Failed to parse DMN: ${reason}`,
  ],
  [
    /^([a-z ]+ found )'org\.camunda\.bpm\.model\.dmn\.impl\.instance\.(\w)(\w*)Impl@([\da-f]+)'$/,
    (start, initial, rest, line) =>
      `${start}'${initial.toLowerCase()}${rest}' in line ${Number.parseInt(line, 16)}`,
  ],
];

const VIOLATION: readonly Rule[] = [
  [
    /^Must contain at least one executable process$/,
    () => 'No process is executable (isExecutable="true"; "Executable" in Camunda Modeler)',
  ],
];

/** The rules for one line of a deployment's rejection. */
const DEPLOYMENT: readonly Rule[] = [
  [/^( {4}- ERROR: )(.*)$/, (start, violation) => start + reworded(violation, VIOLATION)],
  [
    /^('.*'): null$/,
    (file) =>
      `${file}: A call activity calls a process of this file that has no start event without a trigger`,
  ],
  [/^('.*'): unknown resource type$/, (file) => `${file}: its name must end with .bpmn, .dmn, .form or .rpa`],
  [/^('.*?': )(.*)$/, (file, problem) => file + reworded(problem, MODEL)],
  ...MODEL,
];

/** The readable wording for the type names that occur in messages. */
const TYPES: Readonly<Record<string, string>> = {
  ARRAY: 'a list',
  BOOLEAN: 'true or false',
  NULL: 'null',
  NUMBER: 'a number',
  OBJECT: 'a context',
  STRING: 'a string',
};

const JAVA_EXCEPTION: readonly Rule[] = [
  [
    /^java\.lang\.StringIndexOutOfBoundsException: begin -?\d+, end -?\d+, length (\d+)$/,
    (length) => `the part begins or ends outside of the string, which has ${length} characters`,
  ],
  [
    /^java\.lang\.NumberFormatException: Character (.) is neither a decimal digit number, decimal point, nor "e" notation exponential mark\.$/su,
    (character) => `'${character}' is no part of a number`,
  ],
  [/^java\.lang\.NumberFormatException$/, () => 'an empty string is not a number'],
  [/^java\.(?:\w+\.)+\w+Exception: (.*)$/s, (detail) => detail],
];

const FEEL_WARNING: readonly Rule[] = [
  // This rule replaces the notation `ZonedTime(…)` in a warning with a readable time. A user's string with the same text does not
  // match, because warnings put strings in double quotes.
  [
    /^(Can't subtract '.*' from )'ZonedTime\(([\d:.]+),([^(),]+),(?:None|Some\(([^()]+)\))\)'$/s,
    (start, time, offset, zone) => `${start}'${time}${zone === '' ? offset : `@${zone}`}'`,
  ],
  [
    /^(Failed to invoke function '[^']*': )?Invalid range definition 'ConstRange\(.*\)'$/s,
    (start) => `${start}The bounds of a range cannot be compared`,
  ],
];

const FEEL: readonly Rule[] = [
  [
    /^(.*?) The evaluation reported the following warnings:\n\[[A-Z_]+\] (.*)$/s,
    (failure, warnings) => `${reworded(failure, FEEL)} ${reworded(warnings, FEEL_WARNING)}`,
  ],
  [
    /^Expected result of the expression '(.*)' to be '([A-Z]+)', but was '([A-Z]+)'\.$/s,
    (expression, wanted, actual) =>
      `'${expression}' has to be ${TYPES[wanted] ?? wanted}, but is ${TYPES[actual] ?? actual}.`,
  ],
  [
    /^((?:Expected to evaluate decision '[^']*', but )?failed to evaluate expression '.*' : )(java\..*)$/s,
    (start, exception) => start + reworded(exception, JAVA_EXCEPTION),
  ],
  ...FEEL_WARNING,
];

/** Matches the beginning of the remaining FEEL failures. They quote a user's expression, whose lines must not be reworded. */
const FEEL_FAILURE = /^(?:failed to (?:parse|evaluate)|Assertion failure on evaluate the) expression '/;

/** The rules for the errors of Node.js about a file or a port, with or without the prefix that a command adds. */
const SYSTEM: readonly Rule[] = [
  [
    /^(.*? cannot be (?:read|written): )?E(?:NOENT|ACCES|ISDIR|NOTDIR|PERM|EXIST|NOSPC|ROFS): ([a-z -]+), [a-z]+( '.*')?$/,
    (start, problem, path) => start + problem + path,
  ],
  [
    /^(Cannot listen on \S+: )?listen EADDRINUSE: address already in use \S+$/,
    (start) => `${start}another program listens there`,
  ],
  [
    /^(Cannot listen on \S+: )?listen EACCES: permission denied \S+$/,
    (start) => `${start}only administrators may use this port`,
  ],
];

const DEPLOYMENT_REJECTED = 'Expected to deploy new resources, but encountered the following errors:';

/** Rewords a rejection, a FEEL failure or warning, or the error of a command. */
export function inPlainWords(text: string): string {
  const [, rejection, message = text] = /^(Command '\w+' rejected with code '\w+': )(.*)$/s.exec(text) ?? [];
  if (rejection !== undefined && !message.startsWith(DEPLOYMENT_REJECTED)) return message;
  const feel = reworded(message, FEEL);
  if (feel !== message || FEEL_FAILURE.test(message)) return feel;
  const rules = message.includes(DEPLOYMENT_REJECTED) ? DEPLOYMENT : [...SYSTEM, ...DEPLOYMENT];
  return message
    .split('\n')
    .map((line) => reworded(line, rules))
    .join('\n');
}

/** Rewords the message of one problem in a file. The message does not include the location. */
export function problemInPlainWords(message: string): string {
  return reworded(message, [...VIOLATION, ...SCHEMA_CODE, ...MODEL]);
}

/** Whether an incident is that of a job that has no retries left. Each kind of job has its own type for that. */
export function isOutOfRetries(errorType: string): boolean {
  return errorType.endsWith('_NO_RETRIES');
}

/** Rewords the message of an incident. A message that a worker has reported is returned unchanged. */
export function incidentInPlainWords(errorType: string, message: string): string {
  return isOutOfRetries(errorType) || errorType === 'UNHANDLED_ERROR_EVENT'
    ? message
    : reworded(message, [...JAVA_EXCEPTION, ...FEEL]);
}

function inLine(line: string, problem: string): string {
  return `line ${line}: ${reworded(problem, SCHEMA_CODE)}`;
}

function expected(names: string): string {
  const plain = names
    .split(', ')
    .map((name) =>
      name.startsWith('WC[') ? 'elements of other tools' : name.slice(name.lastIndexOf(':') + 1),
    );
  return plain.length === 1 ? `Expected is '${plain.join()}'.` : `Expected is one of: ${plain.join(', ')}.`;
}

/** The event type of a listener's job as a model writes it: `BEFORE_ALL` is `beforeAll`. */
export function formatListenerEvent(listenerEventType: string): string {
  return listenerEventType.toLowerCase().replace(/_(.)/g, (_match, letter: string) => letter.toUpperCase());
}

/** What a worker has reported for a job of a suspended instance. */
export const KEPT_RESULT_NAMES: Readonly<Record<KeptJobResult, string>> = {
  COMPLETION_KEPT: 'completion',
  FAILURE_KEPT: 'failure',
  ERROR_KEPT: 'BPMN error',
};
