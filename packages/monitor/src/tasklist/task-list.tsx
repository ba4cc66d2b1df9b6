/** The rows of the inbox. They update live, but keep their positions while the mouse is over the list. */
import type { InboxItem } from '@grevy/api';
import type { ComponentChildren } from 'preact';
import { useContext, useRef, useState } from 'preact/hooks';
import { CurrentUser } from '../sign-in/permissions.js';
import { texts } from '../texts/texts.js';
import { toTask } from './address.js';
import { mayClaim } from './permissions.js';
import { TaskActions } from './task-actions.js';
import { hasEnded, linesOf, RowFacts } from './task-facts.js';

interface TaskListProps {
  readonly items: readonly InboxItem[];
  readonly username: string;
  readonly openKey: string | undefined;
  readonly whenEmpty: ComponentChildren;
  /** The content to show after the last row. */
  readonly children: ComponentChildren;
}

const keyOf = ({ task }: InboxItem) => task.userTaskKey;

export function TaskList({ items, username, openKey, whenEmpty, children }: TaskListProps) {
  const [isPointedAt, setPointedAt] = useState(false);
  const [selectedKeys, setSelectedKeys] = useState<ReadonlySet<string>>(new Set());
  const latest = new Map(items.map((item) => [keyOf(item), item]));
  const shown = useRef(latest);
  // While the mouse is over the list, rows must not move. So the rows already shown keep their positions, and new rows are
  // appended.
  shown.current = isPointedAt ? new Map([...shown.current, ...latest]) : latest;
  const user = useContext(CurrentUser);
  // A task can be selected if the user may perform any action on it. Checking `mayClaim` is enough, because every permission to
  // change a task also allows claiming it.
  const isSelectable = ({ task, isSuspended }: InboxItem) =>
    !hasEnded(task) && !isSuspended && mayClaim(user, task);
  const selectable = items.filter(isSelectable);
  const selected = selectable.filter((item) => selectedKeys.has(keyOf(item))).map(({ task }) => task);
  const toggle = (key: string) => {
    const keys = new Set(selectedKeys);
    if (!keys.delete(key)) keys.add(key);
    setSelectedKeys(keys);
  };
  const hasAll = selected.length === selectable.length;
  return (
    <>
      <div
        class="list-rows"
        onPointerMove={({ pointerType }) => setPointedAt(pointerType === 'mouse')}
        onPointerLeave={() => setPointedAt(false)}
      >
        {shown.current.size === 0 && <div class="nothing">{whenEmpty}</div>}
        <ul>
          {[...shown.current].map(([key, item]) => (
            <li key={key} class={latest.has(key) ? '' : 'gone'}>
              <a data-row href={toTask(key)} aria-current={key === openKey ? 'true' : undefined}>
                <Row item={item} username={username} />
              </a>
              {isSelectable(item) && latest.has(key) && (
                <label>
                  <input
                    type="checkbox"
                    aria-label={texts.inbox.select(linesOf(item).join(', '))}
                    checked={selectedKeys.has(key)}
                    onChange={() => toggle(key)}
                  />
                </label>
              )}
            </li>
          ))}
        </ul>
        {children}
      </div>
      {selected.length > 0 && (
        <footer class="selection">
          <label class="check">
            <input
              type="checkbox"
              aria-label={texts.inbox.selectAll}
              checked={hasAll}
              onChange={() => setSelectedKeys(new Set(hasAll ? [] : selectable.map(keyOf)))}
            />
            <b>{texts.inbox.selected(selected.length)}</b>
          </label>
          <TaskActions tasks={selected} username={username} />
        </footer>
      )}
    </>
  );
}

function Row({ item, username }: { item: InboxItem; username: string }) {
  const [main, below] = linesOf(item);
  return (
    <>
      <b class="cut">{main}</b>
      <span class="cut">{below}</span>
      <RowFacts {...item} username={username} />
    </>
  );
}
