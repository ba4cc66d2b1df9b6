/** Badges: the counts and status icons that are shown on the elements of a diagram. */
import { shortNumber } from '../format/numbers.js';
import type { RegistryService, Shape } from './services.js';

export type BadgeKind = 'incident' | 'idle' | 'active' | 'wait' | 'plain';

export interface Badge {
  readonly elementId: string;
  readonly kind: BadgeKind;
  /**
   * The badge's content: a count, which can be summed with other counts, or a text. With an empty text, only the icon is shown.
   */
  readonly shown: number | string;
  /** Whether the badge represents tokens that the user can drag to another element. */
  readonly isToken?: boolean;
}

const ORDER: readonly BadgeKind[] = ['incident', 'idle', 'active', 'wait', 'plain'];
/**
 * bpmn-js draws the content of a collapsed sub-process on a separate plane, whose ID is the sub-process's ID with this suffix.
 */
const PLANE = /_plane$/;
const GAP_PX = 2;

/** Groups badges by the element that shows them. A badge inside a collapsed sub-process is also shown on the sub-process. */
export function badgesByElement(
  badges: readonly Badge[],
  registry: RegistryService,
): ReadonlyMap<string, readonly Badge[]> {
  const found = new Map<string, Badge[]>();
  for (const badge of badges) {
    for (const elementId of placesOf(badge.elementId, registry)) {
      const there = found.get(elementId) ?? [];
      const same = there.findIndex(({ kind }) => kind === badge.kind);
      const known = there[same];
      if (known === undefined) there.push({ ...badge, elementId });
      else if (typeof known.shown === 'number' && typeof badge.shown === 'number') {
        there[same] = { ...known, shown: known.shown + badge.shown };
      }
      found.set(elementId, there);
    }
  }
  for (const there of found.values()) there.sort((a, b) => ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind));
  return found;
}

/** Returns the IDs of the element and of every collapsed sub-process that contains it. */
export function placesOf(elementId: string, registry: RegistryService): readonly string[] {
  const places: string[] = [];
  let shape = registry.get(elementId);
  while (shape !== undefined) {
    places.push(shape.id);
    const root = rootOf(shape);
    shape = PLANE.test(root.id) ? registry.get(root.id.replace(PLANE, '')) : undefined;
  }
  return places;
}

function rootOf(shape: Shape): Shape {
  let root = shape;
  while (root.parent !== undefined && root.parent !== null) root = root.parent;
  return root;
}

/** Creates the HTML for a group of badges. Text from models is untrusted, so it is set with `textContent`. */
export function badgeElement(badges: readonly Badge[]): HTMLElement {
  const group = document.createElement('div');
  group.className = 'badges';
  for (const { elementId, kind, shown, isToken } of badges) {
    const badge = document.createElement('span');
    badge.className = `badge b-${kind}`;
    if (isToken === true) badge.dataset['token'] = elementId;
    badge.textContent = typeof shown === 'number' ? shortNumber(shown) : shown;
    group.append(badge);
  }
  return group;
}

/**
 * Returns where an element's badges go: on the upper right corner of a shape, or in the middle of a connection's longest segment.
 */
export function badgePosition(shape: Shape): {
  readonly top: number;
  readonly left: number;
  readonly place: '' | 'middle' | 'middle over';
} {
  const points = shape.waypoints;
  if (points === undefined) return { top: 0, left: shape.width, place: '' };
  const parts = points.slice(1).map((to, index) => {
    const from = points[index] ?? to;
    return { from, to, length: Math.abs(to.x - from.x) + Math.abs(to.y - from.y) };
  });
  const longest = parts.reduce((best, part) => (part.length > best.length ? part : best));
  return {
    left: (longest.from.x + longest.to.x) / 2 - Math.min(...points.map(({ x }) => x)),
    top: (longest.from.y + longest.to.y) / 2 - Math.min(...points.map(({ y }) => y)),
    place: longest.from.y === longest.to.y ? 'middle over' : 'middle',
  };
}

/**
 * Moves overlapping groups of badges apart. They can overlap because badges keep their size when the diagram is zoomed out. A
 * group moves one row up or down. If neither row is free, heat map badges and flow counts are hidden until the user zooms in.
 */
export function separateBadges(groups: readonly HTMLElement[]): void {
  for (const { style } of groups) style.translate = style.visibility = '';
  const placed: DOMRect[] = [];
  const isFree = (box: DOMRect) =>
    placed.every(
      ({ left, right, top, bottom }) =>
        box.left >= right + GAP_PX || left >= box.right + GAP_PX || box.top >= bottom || top >= box.bottom,
    );
  // All boxes are measured before any is moved, so that the browser computes the layout only once.
  for (const [group, box] of groups.map((each) => [each, each.getBoundingClientRect()] as const)) {
    const free = [0, 1, -1]
      .map((rows) => new DOMRect(box.x, box.y + rows * (box.height + GAP_PX), box.width, box.height))
      .find(isFree);
    if (free === undefined && group.querySelector('.b-plain') !== null) group.style.visibility = 'hidden';
    else if (box.width > 0) placed.push(free ?? box);
    if (free !== undefined && free.y !== box.y) group.style.translate = `0 ${free.y - box.y}px`;
  }
}
