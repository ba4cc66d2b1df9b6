/** The hook that claims a task when the user first edits its form, and completes the task. */
import type { UserTask } from '@grevy/api';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { SendForm } from '../forms/form-viewer.js';
import { tell } from '../parts/stage.js';
import { useIsMounted } from '../parts/use-is-mounted.js';
import { get, Rejection, Unreachable } from '../server/request.js';
import { useQuery } from '../server/use-query.js';
import { texts } from '../texts/texts.js';
import { claim, complete } from './commands.js';
import { formatProblem } from './problems.js';
import { hasEnded, nameOf } from './task-facts.js';

/** The HTTP statuses with which a gateway or proxy leaves open whether the request was executed. */
const UNDECIDED_STATUSES: ReadonlySet<number> = new Set([502, 503, 504]);

export interface Completion {
  /** Whether the completion is in progress and its outcome is not known yet. */
  readonly isPending: boolean;
  /** Whether the completion was sent, and its response has left the outcome open. */
  readonly isUndecided: boolean;
  readonly problem: string | undefined;
  /** Claims the task at the first change of its form. */
  readonly onEdit: () => void;
  /** Completes the task. `submitWith` has to pass the form's variables to the function that it gets. */
  readonly submit: (submitWith: (send: SendForm<void>) => Promise<void>) => Promise<void>;
}

/**
 * Manages the completion of a task.
 * @param claimsFirst whether to claim the task first; false for a user who may complete the task but not claim it
 */
export function useCompletion(
  task: UserTask,
  username: string,
  claimsFirst: boolean,
  onCompleted: () => void,
): Completion {
  /**
   * The completion's phase. `watching` means that the request timed out or its response was lost, so the outcome is read from the
   * task's state.
   */
  const [phase, setPhase] = useState<'idle' | 'sending' | 'watching'>('idle');
  const [problem, setProblem] = useState<string>();
  /** The claim that was sent at the first edit. It resolves with whether the server accepted it. */
  const claimed = useRef<Promise<boolean> | undefined>(undefined);
  const isSending = useRef(false);
  const isMounted = useIsMounted();
  const latest = useRef({ task, onCompleted });
  latest.current = { task, onCompleted };

  useEffect(() => {
    // The assignee has changed and the page shows it, so the earlier claim and its "already taken" message are obsolete.
    claimed.current = undefined;
    setProblem((shown) => (shown === texts.problems.taken ? undefined : shown));
  }, [task.assignee]);

  // After a completion request, the task is loaded again to learn the outcome. `attempt` forces a fresh request each time,
  // because the task that the page already has may be older than the completion request.
  const [attempt, setAttempt] = useState(0);
  const { value: watched } = useQuery(phase === 'watching' ? `attempt ${attempt}` : undefined, (signal) =>
    get<UserTask>(`/user-tasks/${task.userTaskKey}`, signal),
  );
  useEffect(() => {
    if (watched === undefined) return;
    setProblem(undefined);
    if (watched.state === 'COMPLETING') return;
    setPhase('idle');
    if (watched.state === 'COMPLETED' && (watched.assignee ?? (claimsFirst ? null : username)) === username)
      onCompleted();
    else if (!hasEnded(watched)) setProblem(texts.problems.notCompleted);
  }, [watched?.state]);
  useEffect(() => {
    // A server that has just restarted may report an outdated task state, which looks like a failed completion. If the task turns
    // out to be completing after all, watch it again.
    if (task.state !== 'COMPLETING' || problem !== texts.problems.notCompleted) return;
    setAttempt((count) => count + 1);
    setPhase('watching');
  }, [task.state]);

  const report = (error: unknown) => {
    const text = formatProblem(error);
    // The form itself says that it is outdated, and offers to show the changes.
    if (text === texts.form.outdated) return;
    setProblem(text === texts.problems.taken && latest.current.task.assignee !== null ? undefined : text);
  };

  const submit: Completion['submit'] = async (submitWith) => {
    if (isSending.current) return;
    isSending.current = true;
    setPhase('sending');
    setAttempt((count) => count + 1);
    setProblem(undefined);
    let isSent = false;
    try {
      await submitWith(async (submission) => {
        const isMine = (await claimed.current) ?? latest.current.task.assignee === username;
        if (!isMine && claimsFirst) await claim(task, username);
        isSent = true;
        await complete(task, submission);
      });
      latest.current.onCompleted();
    } catch (error) {
      if (!isMounted()) return tell({ text: `${nameOf(task)}: ${formatProblem(error)}` });
      const isUndecided =
        isSent &&
        (error instanceof Unreachable ||
          (error instanceof Rejection && UNDECIDED_STATUSES.has(error.status)));
      setPhase(isUndecided ? 'watching' : 'idle');
      if (!isUndecided) report(error);
      else if (error instanceof Unreachable) setProblem(texts.problems.undecided);
    } finally {
      isSending.current = false;
    }
  };

  return {
    isPending: phase !== 'idle',
    isUndecided: phase === 'watching',
    problem,
    onEdit: () => {
      if (task.assignee === null && claimsFirst)
        claimed.current ??= claim(task, username).then(
          () => true,
          (error: unknown) => {
            report(error);
            return false;
          },
        );
    },
    submit,
  };
}
