/** The arguments below `index` that keep variables and whole processes out of the search server (spec 04 §B11). */
import type { ExportedRecord, ExporterConfiguration, ExporterLogger } from '@grevy/exporter-api';
import type { ValueOf, ValueType } from '@grevy/protocol';

type Test<Subject> = (subject: Subject) => boolean;
type Direction = 'Inclusion' | 'Exclusion';
type Variable = ValueOf<'VARIABLE'>;

/** Maps each variable type to a pattern that matches the start of its JSON. A list counts as an object. */
const JSON_TYPES = new Map([
  ['string', /^"/],
  ['number', /^[-\d]/],
  ['boolean', /^[tf]/],
  ['object', /^[[{]/],
  ['null', /^n/],
]);

/** The records of these value types also contain variables, which the content filters do not inspect. */
const WITH_VARIABLES: readonly ValueType[] = [
  'JOB',
  'MESSAGE',
  'PROCESS_INSTANCE_CREATION',
  'USER_TASK',
  'VARIABLE_DOCUMENT',
];

/**
 * Returns the content filter, or undefined if none is configured, so that no record has to be decoded.
 * @throws {Error} for an unknown variable type
 */
export function contentFilter(
  configuration: ExporterConfiguration,
  valueTypes: ReadonlySet<ValueType>,
  logger: ExporterLogger,
): Test<ExportedRecord> | undefined {
  const ofProcesses = rule<string>((direction) =>
    listOf(configuration, `bpmnProcessId${direction}`).map((listed) => (id) => id === listed),
  );
  const { index } = configuration.instantiate({ index: { exportLocalVariablesEnabled: true } });
  const ofAll = variableRules(configuration, 'variable');
  const ofRoot = [...ofAll, ...variableRules(configuration, 'rootVariable')];
  const ofLocal = [...ofAll, ...variableRules(configuration, 'localVariable')];
  if (!index.exportLocalVariablesEnabled) ofLocal.push(() => false);
  const filtersVariables = ofRoot.length + ofLocal.length > 0;
  if (!filtersVariables && ofProcesses.length === 0) return undefined;
  const unfiltered = WITH_VARIABLES.filter((valueType) => valueTypes.has(valueType));
  if (filtersVariables && unfiltered.length > 0)
    logger.info(
      `The filters of variables apply only to VARIABLE records. Others, such as ${unfiltered.join(', ')}, can contain variables too`,
    );
  return ({ record: { valueType, value } }) => {
    const processId = 'bpmnProcessId' in value ? value.bpmnProcessId : '';
    if (processId !== '' && !ofProcesses.every((accepts) => accepts(processId))) return false;
    if (valueType !== 'VARIABLE') return true;
    return (value.scopeKey === value.processInstanceKey ? ofRoot : ofLocal).every((accepts) =>
      accepts(value),
    );
  };
}

function variableRules(configuration: ExporterConfiguration, prefix: string): readonly Test<Variable>[] {
  const testsOf = (argument: string, testFor: (listed: string) => Test<Variable>) =>
    listOf(configuration, prefix + argument).map(testFor);
  return [
    ...rule((direction) => [
      ...testsOf(`Name${direction}Exact`, (listed) => (each) => each.name === listed),
      ...testsOf(`Name${direction}StartWith`, (listed) => (each) => each.name.startsWith(listed)),
      ...testsOf(`Name${direction}EndWith`, (listed) => (each) => each.name.endsWith(listed)),
    ]),
    ...rule((direction) => testsOf(`ValueType${direction}`, hasType)),
  ];
}

function hasType(name: string): Test<Variable> {
  const beginning = JSON_TYPES.get(name.toLowerCase());
  if (beginning !== undefined) return ({ value }) => beginning.test(value);
  throw new Error(
    `Expected the types in the filters of variables to be String, Number, Boolean, Object or Null, but one is '${name}'.`,
  );
}

/** Builds a filter that accepts a subject if it matches an inclusion, or there are no inclusions, and matches no exclusion. */
function rule<Subject>(
  testsOf: (direction: Direction) => readonly Test<Subject>[],
): readonly Test<Subject>[] {
  const included = testsOf('Inclusion');
  return [
    ...(included.length === 0 ? [] : [(subject: Subject) => included.some((matches) => matches(subject))]),
    ...testsOf('Exclusion').map((matches) => (subject: Subject) => !matches(subject)),
  ];
}

/** Reads a list argument. Environment variables supply a list as a map by index, or as a comma-separated string. */
function listOf(configuration: ExporterConfiguration, name: string): readonly string[] {
  const defaults: Record<string, object | string | undefined> = { [name]: undefined };
  const given = configuration.instantiate({ index: defaults }).index[name] ?? [];
  return (typeof given === 'object' ? Object.values(given) : [given])
    .flatMap((item) => String(item).split(','))
    .map((item) => item.trim())
    .filter((item) => item !== '');
}
