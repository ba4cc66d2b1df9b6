/** What the heat map measures, and which colour each element gets. */
import type { ElementTime, HeatMap } from '@grevy/api';
import { isPassed, isScope, type Model } from '../diagram/model.js';
import { shortNumber } from '../format/numbers.js';
import { roughDurationText } from '../format/times.js';
import { intervalsOf, type Period, rangeOf } from '../performance/periods.js';
import { get } from '../server/request.js';
import { countBounds, timeBounds } from './heat-scale.js';

/**
 * The measures by which the heat map can be coloured. The average is the default, because a median hides long waits as long as
 * most instances pass quickly.
 */
export const COLOURINGS = [
  { id: 'time', name: 'average time', valueOf: ({ meanMs }: ElementTime) => meanMs ?? 0 },
  { id: 'median', name: 'median time', valueOf: ({ p50Ms }: ElementTime) => p50Ms ?? 0 },
  { id: 'p95', name: '95th percentile', valueOf: ({ p95Ms }: ElementTime) => p95Ms ?? 0 },
  {
    id: 'count',
    name: 'number of tokens',
    valueOf: ({ finished, waiting }: ElementTime) => finished + waiting,
  },
] as const;

export type Colouring = (typeof COLOURINGS)[number];

export interface Heat {
  readonly elements: readonly {
    readonly elementId: string;
    /** The element's colour on the scale, from 1 to 5. */
    readonly step: number;
    readonly shown: number | string;
    readonly waiting: number;
  }[];
  /** The legend's label for each colour. */
  readonly labels: readonly string[];
  readonly isSampled: boolean;
}

export function colouringOf(query: URLSearchParams): Colouring {
  return COLOURINGS.find(({ id }) => id === query.get('by')) ?? COLOURINGS[0];
}

export function heatMapOf(
  processDefinitionKey: string,
  allVersions: boolean,
  period: Period | undefined,
  signal: AbortSignal,
): Promise<HeatMap> {
  const query = new URLSearchParams({
    allVersions: String(allVersions),
    ...(period && rangeOf(intervalsOf(period))),
  });
  return get(`/grevy/process-definitions/${processDefinitionKey}/heat-map?${query.toString()}`, signal);
}

export function heatOf({ elements, isSampled }: HeatMap, { id, valueOf }: Colouring, model: Model): Heat {
  // Sub-processes are skipped, because the elements inside have their own numbers. Gateways and other pass-through elements are
  // shown only while a token waits there.
  const drawn = elements.filter(
    ({ elementId, waiting }) =>
      model.elements.has(elementId) &&
      !isScope(model, elementId) &&
      (waiting > 0 || !isPassed(model, elementId)),
  );
  const isCount = id === 'count';
  const bounds = (isCount ? countBounds : timeBounds)(drawn.map(valueOf));
  return {
    elements: drawn.map((element) => {
      const value = valueOf(element);
      return {
        elementId: element.elementId,
        step: 1 + bounds.slice(0, -1).filter((bound) => value > bound).length,
        shown: isCount ? value : roughDurationText(value),
        waiting: element.waiting,
      };
    }),
    labels:
      drawn.length === 0
        ? []
        : bounds.map((bound) => `≤ ${(isCount ? shortNumber : roughDurationText)(bound)}`),
    isSampled,
  };
}
