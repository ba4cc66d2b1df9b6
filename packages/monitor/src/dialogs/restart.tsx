/**
 * The dialog that restarts an ended process instance. It first shows where the new instance will continue, and how it will
 * differ.
 */
import type {
  RestartDifference,
  RestartPoint,
  RestartPreview,
  RestartRefusal,
  RestartResult,
} from '@grevy/api';
import { useState } from 'preact/hooks';
import { go, toInstance } from '../address.js';
import { type Model, nameIn } from '../diagram/model.js';
import { callText, commandLine } from '../format/commands.js';
import { formatRejection } from '../format/rejections.js';
import { Checkbox } from '../parts/checkbox.js';
import { SameAs } from '../parts/copy.js';
import { jsonOf } from '../server/json-text.js';
import { post } from '../server/request.js';
import { useIsMounted } from '../parts/use-is-mounted.js';
import { never, useQuery } from '../server/use-query.js';
import { ActionDialog } from './action-dialog.js';

const POINTS: readonly (readonly [RestartPoint, string])[] = [
  ['CANCELLATION', 'Where it stood, with its last variables'],
  ['BEGINNING', 'From the beginning, with its first variables'],
];

interface RestartInstanceProps {
  readonly processInstanceKey: string;
  readonly isCanceled: boolean;
  readonly model: Model | undefined;
}

export function RestartInstance({ processInstanceKey, isCanceled, model }: RestartInstanceProps) {
  const path = `/grevy/process-instances/${processInstanceKey}/restart`;
  const [from, setFrom] = useState<RestartPoint>(isCanceled ? 'CANCELLATION' : 'BEGINNING');
  const [accepted, setAccepted] = useState<readonly string[]>([]);
  const rerunElementIds = from === 'BEGINNING' ? [] : accepted;
  const [isLossChecked, setLossChecked] = useState(false);
  const acceptLostCompensation = isLossChecked && from === 'CANCELLATION';
  const body = {
    from,
    ...(rerunElementIds.length > 0 && { rerunElementIds }),
    ...(acceptLostCompensation && { acceptLostCompensation }),
  };
  const { value, rejection } = useQuery(
    `${path} ${jsonOf(body)}`,
    (signal) => post<RestartPreview>(`${path}-dry-run`, body, signal),
    never,
  );
  const preview = value?.from === from ? value : undefined;
  const { refusals = [], differences = [], elementIds = [], restartedAs = null } = preview ?? {};
  const partlyDone = refusals.flatMap(({ kind, elementId }) =>
    kind === 'PARTLY_DONE' ? (elementId ?? []) : [],
  );
  const nameOf = (id: string) => nameIn(model, id);
  const named = ({ elementId: id, message }: RestartDifference | RestartRefusal) =>
    id === null ? message : message.replaceAll(`'${id}'`, () => `'${nameOf(id)}'`);
  const isMounted = useIsMounted();
  const send = async () => {
    const result = await post<RestartResult>(path, body);
    const to = toInstance(result.processInstanceKey);
    const text = result.isRepeated ? 'The instance was already restarted.' : 'Instance restarted.';
    if (!isMounted()) return { text, link: { to, text: 'View instance' } };
    go(to);
    return { text };
  };
  const flags =
    from === 'BEGINNING' ? ['--from-beginning'] : rerunElementIds.flatMap((id) => ['--rerun', id]);
  if (acceptLostCompensation) flags.push('--accept-lost-compensation');
  const isReady = preview !== undefined && refusals.length === 0 && restartedAs === null;
  return (
    <ActionDialog
      title="Restart this instance"
      close="Go back"
      action="Restart instance"
      isReady={isReady}
      send={send}
    >
      <div class="spaced">
        <p>Creates a new instance with the same version, business ID, tags and requester.</p>
        {POINTS.filter(([point]) => isCanceled || point === from).map(([point, label]) => (
          <label key={point} class="check">
            <input type="radio" name="from" checked={from === point} onChange={() => setFrom(point)} />
            {label}
          </label>
        ))}
        {!isCanceled && <p class="red">This instance has completed. All its work runs a second time.</p>}
        {preview === undefined && <p>{rejection === undefined ? 'Checking…' : formatRejection(rejection)}</p>}
        {restartedAs !== null && refusals.length === 0 && <p>It was already restarted as {restartedAs}.</p>}
        {refusals.map((refusal) => (
          <p key={refusal.message} class="red" role="alert">
            {named(refusal)}
          </p>
        ))}
        {[...new Set([...partlyDone, ...rerunElementIds])].sort().map((id) => (
          <Checkbox
            key={id}
            isChecked={accepted.includes(id)}
            onChange={(isChecked) =>
              setAccepted(isChecked ? [...accepted, id] : accepted.filter((each) => each !== id))
            }
          >
            Run {nameOf(id)} again as a whole
          </Checkbox>
        ))}
        {(acceptLostCompensation || refusals.some(({ kind }) => kind === 'COMPENSATION_LOST')) && (
          <Checkbox isChecked={isLossChecked} onChange={setLossChecked}>
            Accept the loss of these compensations
          </Checkbox>
        )}
        {elementIds.length > 0 && (
          <p>
            Continues at <b>{elementIds.map(nameOf).join(', ')}</b>.
            {differences.length > 0 && ' What differs:'}
          </p>
        )}
        <ul class="plain soft">
          {differences.map((difference) => (
            <li key={difference.message}>{named(difference)}</li>
          ))}
        </ul>
      </div>
      <SameAs
        command={commandLine('restart', processInstanceKey, ...flags)}
        call={callText('POST', path, jsonOf(body))}
      />
    </ActionDialog>
  );
}
