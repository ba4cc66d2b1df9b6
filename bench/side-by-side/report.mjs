// The results of the side-by-side benchmark as Markdown tables, with the ratios to the latest release beside their targets.
import { NANO_BPM } from './products.mjs';
import { LATEST_RELEASE } from './released.mjs';

const REST = { transport: 'rest', brokers: 1 };
const GRPC = { transport: 'grpc', brokers: 1 };

/** The most that a figure of Grevy may be, as a share of the same figure of another product. */
const LOAD_TARGETS = [
  { title: 'Server CPU per instance', of: REST, figure: 'serverCpuMs', to: LATEST_RELEASE, atMost: 0.5 },
  { title: 'Server CPU per instance', of: GRPC, figure: 'serverCpuMs', to: LATEST_RELEASE, atMost: 0.6 },
  {
    title: 'Server CPU per instance',
    of: { brokers: 3 },
    figure: 'serverCpuMs',
    to: LATEST_RELEASE,
    atMost: 0.6,
  },
  { title: 'p50 at 10/s', of: REST, figure: 'p50Ms', to: NANO_BPM, atMost: 1 },
];
const START_TARGETS = [
  { title: 'Start → first instance, CPU', figure: 'cpuMs', to: LATEST_RELEASE, atMost: 0.6 },
  { title: 'Start → first instance, wall time', figure: 'wallMs', to: LATEST_RELEASE, atMost: 0.6 },
];

const LOAD_COLUMNS = {
  instancesPerSecond: 'Instances/s',
  serverCpuMs: 'Server CPU each, ms',
  p50Ms: 'p50 at 10/s, ms',
  loadedMb: 'Loaded, MB',
  retries: 'Retries',
};
const START_COLUMNS = {
  wallMs: 'Start → first instance, ms',
  cpuMs: 'CPU until then, ms',
  idleMb: 'Idle, MB',
};

export const titleOf = ({ transport, model, brokers }) =>
  `${transport}, ${model}${brokers === 1 ? '' : `, ${brokers} brokers`}`;

const table = (head, rows) =>
  [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');

function cellsOf(result, columns) {
  const figures = Object.keys(columns);
  if (result.failure === undefined) return figures.map((figure) => result[figure]);
  return figures.map((_, i) => (i === 0 ? `Cannot run it: ${result.failure}` : ''));
}

/** No row if one of the two products has not been measured. */
function ratioRows(title, { figure, to, atMost }, results) {
  const ratio = results.grevy?.[figure] / results[to]?.[figure];
  if (Number.isNaN(ratio)) return [];
  return [[title, to, ratio.toFixed(2), `≤ ${atMost}`, ratio <= atMost ? 'met' : 'missed']];
}

export function report({ start, scenarios }) {
  const loadRows = scenarios.flatMap((scenario) =>
    Object.entries(scenario.results).map(([name, result]) => [
      titleOf(scenario),
      name,
      ...cellsOf(result, LOAD_COLUMNS),
    ]),
  );
  const startRows = Object.entries(start).map(([name, result]) => [name, ...cellsOf(result, START_COLUMNS)]);
  const ratios = [
    ...LOAD_TARGETS.flatMap((target) =>
      scenarios
        .filter((scenario) => Object.entries(target.of).every(([key, value]) => scenario[key] === value))
        .flatMap((scenario) => ratioRows(`${target.title}: ${titleOf(scenario)}`, target, scenario.results)),
    ),
    ...START_TARGETS.flatMap((target) => ratioRows(target.title, target, start)),
  ];
  return [
    table(['Scenario', 'Product', ...Object.values(LOAD_COLUMNS)], loadRows),
    table(['Product', ...Object.values(START_COLUMNS)], startRows),
    table(['Grevy', 'Compared with', 'Ratio', 'Target', ''], ratios),
  ].join('\n\n');
}
