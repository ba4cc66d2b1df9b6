/** Lets the user move tokens by dragging the badge of an active element onto another element. */

export interface Moves {
  /** Whether a token may be dropped on this element. */
  canStart(elementId: string): boolean;
  move(fromElementId: string, toElementId: string): void;
}

/** A pointer movement shorter than this counts as a click, not as a drag. */
const MIN_DISTANCE_PX = 5;
const MOVABLE = '.badge[data-token]';
const TARGET_CLASS = 'is-target';

/** Makes the token badges inside `box` draggable. Returns a function that removes the listener. */
export function letTokensBeDragged(
  box: HTMLElement,
  moves: () => Moves | undefined,
  pick: (elementId: string) => void,
): () => void {
  const begin = (event: PointerEvent) => {
    const badge = event.target instanceof Element ? event.target.closest<HTMLElement>(MOVABLE) : null;
    const from = badge?.dataset['token'];
    if (badge === null || from === undefined || event.button !== 0) return;
    // Keeps the event from bpmn-js, which would pan the whole diagram.
    event.preventDefault();
    event.stopPropagation();
    drag(badge, event, {
      isTarget: (to) => to !== from && moves()?.canStart(to) === true,
      drop: (to) => moves()?.move(from, to),
      click: () => pick(from),
    });
  };
  box.addEventListener('pointerdown', begin, { capture: true });
  return () => box.removeEventListener('pointerdown', begin, { capture: true });
}

interface Dragging {
  isTarget(elementId: string): boolean;
  drop(elementId: string): void;
  click(): void;
}

function drag(
  badge: HTMLElement,
  { clientX, clientY }: PointerEvent,
  { isTarget, drop, click }: Dragging,
): void {
  const end = new AbortController();
  const { signal } = end;
  let shadow: HTMLElement | undefined;
  let target: Element | undefined;
  const aim = (next: Element | undefined) => {
    target?.classList.remove(TARGET_CLASS);
    target = next;
    target?.classList.add(TARGET_CLASS);
  };
  const stop = () => {
    end.abort();
    shadow?.remove();
    aim(undefined);
  };
  const onMove = (event: PointerEvent) => {
    const isFar = Math.hypot(event.clientX - clientX, event.clientY - clientY) >= MIN_DISTANCE_PX;
    if (shadow === undefined && !isFar) return;
    shadow ??= shadowOf(badge);
    shadow.style.left = `${event.clientX}px`;
    shadow.style.top = `${event.clientY}px`;
    aim(
      document
        .elementsFromPoint(event.clientX, event.clientY)
        .map((each) => each.closest('.djs-shape[data-element-id]'))
        .find((each) => each !== null && isTarget(idOf(each))) ?? undefined,
    );
  };
  const onUp = () => {
    const to = target === undefined ? undefined : idOf(target);
    const isClick = shadow === undefined;
    stop();
    if (to !== undefined) drop(to);
    else if (isClick) click();
  };
  document.addEventListener('pointermove', onMove, { signal });
  document.addEventListener('pointerup', onUp, { signal });
  document.addEventListener('pointercancel', stop, { signal });
  document.addEventListener('keydown', ({ key }) => key === 'Escape' && stop(), { signal });
}

function shadowOf(badge: HTMLElement): HTMLElement {
  const shadow = badge.cloneNode(true) as HTMLElement;
  shadow.classList.add('dragged');
  document.body.append(shadow);
  return shadow;
}

function idOf(shape: Element): string {
  return shape.getAttribute('data-element-id') ?? '';
}
