/** Computes the markers and badges of a process diagram for its token, heat map and flow views. */
import type { ElementStatistics, TakenFlow } from '@grevy/api';
import type { Badge } from '../diagram/badges.js';
import type { Marks } from '../diagram/canvas.js';
import { isScope, type Model } from '../diagram/model.js';
import type { Heat } from './heat.js';

export type View = 'tokens' | 'heat' | 'flows';

export interface Numbers {
  readonly elements: readonly ElementStatistics[];
  readonly heat: Heat['elements'];
  readonly flows: readonly TakenFlow[];
  /** The elements whose jobs no worker is polling for. */
  readonly idleElementIds: readonly string[];
  readonly running: number;
  readonly withIncident: number;
}

interface Picture {
  readonly marks: Marks;
  readonly badges: readonly Badge[];
}

const STEPS = 5;

export function pictureOf(
  view: View,
  numbers: Numbers | undefined,
  selected: string | undefined,
  model: Model | undefined,
): Picture {
  const marks: Record<string, string[]> = {};
  const badges: Badge[] = [];
  const mark = (id: string, name: string) => (marks[id] ??= []).push(name);
  if (numbers !== undefined) {
    // Sub-processes get no badges, because the elements inside them have their own.
    const elements = numbers.elements.filter(({ elementId }) => !isScope(model, elementId));
    SHOW[view]({ ...numbers, elements }, mark, badges);
  }
  if (selected !== undefined) mark(selected, 'is-selected');
  return { marks, badges };
}

type Show = (numbers: Numbers, mark: (id: string, name: string) => void, badges: Badge[]) => void;

const SHOW: Readonly<Record<View, Show>> = {
  tokens({ elements, idleElementIds }, mark, badges) {
    for (const { elementId, active, incidents } of elements) {
      const isIdle = idleElementIds.includes(elementId);
      if (incidents > 0) {
        mark(elementId, 'm-incident');
        badges.push({ elementId, kind: 'incident', shown: incidents });
      }
      if (active > 0) {
        if (isIdle && incidents === 0) mark(elementId, 'm-idle');
        badges.push({ elementId, kind: isIdle ? 'idle' : 'active', shown: active });
      }
    }
  },
  heat({ heat }, mark, badges) {
    for (const { elementId, step, shown, waiting } of heat) {
      mark(elementId, `heat-${step}`);
      badges.push({ elementId, kind: 'plain', shown });
      if (waiting > 0) badges.push({ elementId, kind: 'active', shown: waiting });
    }
  },
  flows({ flows }, mark, badges) {
    const most = Math.max(1, ...flows.map(({ taken }) => taken));
    for (const { sequenceFlowId, taken } of flows) {
      mark(sequenceFlowId, `flow-${Math.max(1, Math.ceil((taken / most) * STEPS))}`);
      badges.push({ elementId: sequenceFlowId, kind: 'plain', shown: taken });
    }
  },
};
