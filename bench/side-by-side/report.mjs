// The results of the side-by-side benchmark as Markdown tables, with the ratios of Grevy to the other products.
const COLUMNS_OF_PHASES = {
  saturated: {
    instancesPerSecond: 'Instances/s',
    cpuMs: 'CPU each, ms',
    logKb: 'Log each, kB',
    historyKb: 'History each, kB',
    writtenKb: 'Written each, kB',
    contextSwitches: 'Context switches each',
    rssMb: 'Memory, MB',
    retries: 'Retries',
  },
  steady: {
    cpuMs: 'CPU each, ms',
    writtenKb: 'Written each, kB',
    contextSwitches: 'Context switches each',
    p50Ms: 'p50, ms',
  },
  sustained: {
    instancesPerSecond: 'Instances/s',
    p50Ms: 'p50, ms',
    p99Ms: 'p99, ms',
    cpuMs: 'CPU each, ms',
    rssMb: 'Memory, MB',
  },
  paced: {
    instancesPerSecond: 'Instances/s',
    p50Ms: 'p50, ms',
    p99Ms: 'p99, ms',
    maxMs: 'Slowest, ms',
    appends: 'Appends each',
    cpuMs: 'CPU each, ms',
    contextSwitches: 'Context switches each',
  },
  idle: { cpuMs: 'CPU, ms/s', contextSwitches: 'Context switches/s' },
};
const CLUSTER_COLUMNS = {
  cpuMsOfBroker0: 'CPU of broker 0',
  cpuMsOfBroker1: 'CPU of broker 1',
  cpuMsOfBroker2: 'CPU of broker 2',
};
const TITLES_OF_PHASES = {
  saturated: 'Saturated',
  steady: '10 per second',
  sustained: 'Highest rate',
  paced: 'Fixed rate',
  idle: 'Idle',
};
const START_COLUMNS = {
  wallMs: 'Start → first instance, ms',
  cpuMs: 'CPU until then, ms',
  idleMb: 'Idle, MB',
};
const NEW_CLUSTER_COLUMNS = { idleMb: 'Idle, MB' };

export const titleOf = ({ transport, model, brokers }) =>
  `${transport}, ${model}${brokers === 1 ? '' : `, ${brokers} brokers`}`;

const table = (head, rows) =>
  [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');

/** The figure of another product is followed by the share of it that Grevy has. */
function cellOf(figure, ofGrevy) {
  if (!Number.isFinite(figure)) return '';
  const ratio = ofGrevy / figure;
  return Number.isFinite(ratio) ? `${figure} (${ratio.toFixed(2)})` : figure;
}

/** One row for each product. `figuresOf` takes the figures out of its result. */
function rowsOf(title, results, columns, figuresOf) {
  return Object.entries(results).map(([name, result]) => {
    if (result.failure !== undefined) return [title, name, `Cannot run it: ${result.failure}`];
    const grevy = name === 'grevy' ? undefined : figuresOf(results.grevy ?? {});
    const cells = Object.keys(columns).map((figure) => cellOf(figuresOf(result)?.[figure], grevy?.[figure]));
    return [title, name, ...cells];
  });
}

export function report({ start = {}, newCluster = {}, scenarios }, phases) {
  const hasCluster = scenarios.some(({ brokers }) => brokers > 1);
  const tables = phases.map((phase) => {
    const columns = { ...COLUMNS_OF_PHASES[phase], ...(hasCluster && CLUSTER_COLUMNS) };
    const rows = scenarios.flatMap((scenario) =>
      rowsOf(titleOf(scenario), scenario.results, columns, (result) => result[phase]),
    );
    return table([TITLES_OF_PHASES[phase], 'Product', ...Object.values(columns)], rows);
  });
  const startRows = rowsOf('rest, one-task', start, START_COLUMNS, (result) => result);
  if (startRows.length > 0)
    tables.push(table(['Start', 'Product', ...Object.values(START_COLUMNS)], startRows));
  const memoryRows = rowsOf('3 brokers', newCluster, NEW_CLUSTER_COLUMNS, (result) => result);
  if (memoryRows.length > 0)
    tables.push(table(['New cluster', 'Product', ...Object.values(NEW_CLUSTER_COLUMNS)], memoryRows));
  return [...tables, "In brackets: Grevy's figure as a ratio to this one."].join('\n\n');
}
