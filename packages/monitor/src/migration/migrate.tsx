/** The dialog that migrates one or many instances. A dry run first shows which of them can be migrated. */
import type { MigrationDryRun, MigrationResult, ProcessDefinition } from '@grevy/api';
import {
  formatKeptProperty,
  formatTokenConflict,
  listedProperties,
  REMEDY_OPTIONS,
} from '@grevy/api/migration-words';
import { shellWord } from '@grevy/api/shell-word';
import type { ComponentChildren } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { modelOf } from '../diagram/model.js';
import { ActionDialog } from '../dialogs/action-dialog.js';
import { useBatch } from '../dialogs/use-batch.js';
import { callText, wordsOf } from '../format/commands.js';
import { counted, numberText } from '../format/numbers.js';
import { formatRejection } from '../format/rejections.js';
import type { Selection } from '../instances/selection.js';
import { SameAs } from '../parts/copy.js';
import { useTokens } from '../process/use-tokens.js';
import { jsonOf } from '../server/json-text.js';
import { post } from '../server/request.js';
import { never, useQuery } from '../server/use-query.js';
import { NEEDS } from '../sign-in/needs.js';
import { DefinitionChoice, definitionName, definitionsOf, type ProcessScope } from './definitions.js';
import { DryRun } from './dry-run.js';
import { isOwnForm, KeptModels } from './kept-models.js';
import { type Choice, KeptProperties } from './kept-properties.js';
import { type Mapping, MappingTable, SideBySide } from './mapping-editor.js';
import { mappableIn, type Proposal, proposeMapping } from './proposal.js';
import { tenantTerms } from '../instances/filter.js';
import { useNamedTenant } from '../sign-in/tenants.js';

interface MigrateProps {
  readonly scope: ProcessScope;
  /**
   * The single instance to migrate. If neither this nor `selection` is set, all running instances of the source version are
   * migrated.
   */
  readonly processInstanceKey?: string;
  readonly selection?: Selection;
  /** The number of selected instances. */
  readonly count?: number;
}

const NO_PROPOSALS: ReadonlyMap<string, Proposal> = new Map();
const NO_CHOICES: Mapping = new Map();

export function Migrate({ scope, processInstanceKey, selection, count = 0 }: MigrateProps) {
  const ownId = scope.processDefinitionId;
  const { source, target, choice } = useVersionChoice(scope, selection);
  const tenantId = useNamedTenant(source?.tenantId);
  const [sourceKey, targetKey] = [source?.processDefinitionKey, target?.processDefinitionKey];
  const pair = source && target && `${sourceKey} ${targetKey}`;
  const { models, proposals, mapping, onMap } = useMapping(pair, sourceKey, targetKey);
  const [selectedId, setSelectedId] = useState<string>();
  const [remedies, setRemedies] = useTicked<Choice>(pair);
  const [acceptedIds, setAcceptedIds] = useTicked<string>(pair);

  const isSingle = processInstanceKey !== undefined;
  const needs = (isSingle ? NEEDS.migrateInstance : NEEDS.batchMigrate)(ownId, target?.processDefinitionId);
  const filter = isSingle
    ? { processInstanceKey }
    : { ...selection?.filter, processDefinitionKey: sourceKey };
  const tokens = useTokens(sourceKey, filter);
  // The engine maps elements with the same ID automatically, so instructions are sent only where the mapping differs from that.
  const instructions = [...mapping].filter(
    ([id, targetId]) => targetId !== (proposals.get(id)?.reason === 'Same ID' ? id : ''),
  );
  const plan = {
    targetProcessDefinitionKey: targetKey,
    mappingInstructions: instructions.map(([sourceElementId, targetElementId]) => ({
      sourceElementId,
      targetElementId,
    })),
    ...fieldsOf(remedies),
    ...(acceptedIds.length > 0 && { acceptedConflictIds: acceptedIds }),
  };
  const path = `/grevy/process-instances/${isSingle ? `${processInstanceKey}/` : ''}migration`;
  const { snapshot, status, start } = useBatch(
    path,
    isSingle ? undefined : source && filter,
    selection?.onStarted,
  );
  const isCounted = isSingle || snapshot !== undefined;
  const dryRun = useQuery(
    isCounted ? models && jsonOf({ filter, ...plan }) : undefined,
    (signal) =>
      post<MigrationDryRun>(
        '/grevy/process-instances/migration-dry-run',
        { filter, snapshot, ...plan },
        signal,
      ),
    never,
  );

  const body = isSingle ? plan : { filter, ...plan };
  const {
    migratable = 0,
    checked = 0,
    isIncomplete = true,
    keptProperties = [],
    keptModels = [],
  } = dryRun.value ?? {};
  const some = migratable > 0 && migratable < checked ? `${numberText(migratable)} of ` : '';
  const what = isIncomplete || migratable === 0 ? 'instances' : some + counted(checked, 'instance');
  const migrateOne = async () => {
    const fingerprint = dryRun.value?.fingerprints[0]?.fingerprint;
    const result = await post<MigrationResult | ''>(path, { ...body, fingerprint });
    const found =
      result === ''
        ? []
        : [
            ...result.tokenConflicts.map(formatTokenConflict),
            ...result.keptProperties.map(formatKeptProperty),
          ];
    return { text: [`Migrated to version ${String(target?.version)}.`, ...found].join(' ') };
  };
  const words = source === undefined ? '' : selectionWords(source, processInstanceKey, selection, tenantId);
  const editor = models && { ...models, mapping, tokens, selectedId, onSelect: setSelectedId, onMap };
  return (
    <ActionDialog
      isWide
      title={isSingle ? 'Migrate this instance' : 'Migrate instances'}
      action={`Migrate ${what}`}
      {...(migratable > 0 &&
        checked > migratable && {
          effect: 'The other instances stay on their version and are reported as failed.',
        })}
      needs={needs}
      isReady={migratable > 0}
      send={async () => ({
        text: `Migrating ${what}`,
        held: isSingle ? migrateOne : () => start(body),
      })}
    >
      {choice}
      {editor !== undefined && source !== undefined && target !== undefined && (
        <>
          <SideBySide
            {...editor}
            sourceName={definitionName(source, ownId)}
            targetName={definitionName(target, ownId)}
          />
          <div class="migration-plan">
            <MappingTable {...editor} proposals={proposals} />
            <section aria-label="Dry run" class="dry-run">
              <h3>Dry run</h3>
              {isCounted ? (
                <DryRun
                  dryRun={dryRun}
                  selection={words}
                  acceptedIds={acceptedIds}
                  onAccept={setAcceptedIds}
                />
              ) : (
                <p>{status}</p>
              )}
              {!isIncomplete && checked < count && (
                <p class="soft">
                  Skips {numberText(count - checked)} of the {numberText(count)} selected. Only running
                  instances of version {source.version} are migrated.
                </p>
              )}
              <KeptModels models={keptModels} />
              <KeptProperties
                properties={listedProperties({ keptProperties, keptModels })}
                offered={keptModels
                  .filter(isOwnForm)
                  .map(({ elementId }) => ({ remedy: 'REPLACE_FORM', elementId }))}
                chosen={remedies}
                onChange={setRemedies}
              />
              <SameAs
                command={`grevy migrate ${words} ${optionsOf(source, target, instructions, remedies, acceptedIds)}`}
                call={callText('POST', path, jsonOf(body, 2))}
              />
            </section>
          </div>
        </>
      )}
    </ActionDialog>
  );
}

/** Holds the remedies or the conflicts that the user has ticked for this pair of versions. */
function useTicked<Item>(pair: string | undefined) {
  const [ticked, setTicked] = useState({ pair, items: [] as readonly Item[] });
  return [
    ticked.pair === pair ? ticked.items : [],
    (items: readonly Item[]) => setTicked({ pair, items }),
  ] as const;
}

function fieldsOf(remedies: readonly Choice[]): Readonly<Record<string, readonly string[]>> {
  const fields: Record<string, string[]> = {};
  for (const { remedy, elementId } of remedies) (fields[REMEDY_OPTIONS[remedy].field] ??= []).push(elementId);
  return fields;
}

interface VersionChoice {
  readonly source: ProcessDefinition | undefined;
  readonly target: ProcessDefinition | undefined;
  readonly choice: ComponentChildren;
}

/**
 * Manages the choice of source and target version. The defaults are the oldest version that has instances, and the newest
 * version. A downgrade is never proposed.
 */
function useVersionChoice(scope: ProcessScope, selection: Selection | undefined): VersionChoice {
  const ownId = scope.processDefinitionId;
  const { value, rejection } = useQuery(
    ownId,
    (signal) => definitionsOf(scope, selection?.filter, signal),
    never,
  );
  const [sourceKey, setSourceKey] = useState<string>();
  const [targetKey, setTargetKey] = useState<string>();
  const sources = value?.sources ?? [];
  const source = sources.find((each) => each.processDefinitionKey === sourceKey) ?? sources.at(-1);
  const targets = value?.targets.filter((each) => each !== source) ?? [];
  const own = targets.filter((each) => each.processDefinitionId === ownId);
  const isOlder = (each: ProcessDefinition) => own.includes(each) && each.version < (source?.version ?? 0);
  const target =
    targets.find((each) => each.processDefinitionKey === targetKey) ?? own.find((each) => !isOlder(each));
  const choice = (
    <div class="versions">
      {rejection !== undefined && <p class="red">{formatRejection(rejection)}</p>}
      {value !== undefined && source === undefined && <p>There are no running instances to migrate.</p>}
      {source !== undefined && (
        <>
          <DefinitionChoice
            label="From"
            definitions={sources}
            chosen={source}
            ownId={ownId}
            onChange={setSourceKey}
          />
          <DefinitionChoice
            label="To"
            definitions={targets}
            chosen={target}
            ownId={ownId}
            onChange={setTargetKey}
          />
          {target !== undefined && isOlder(target) && (
            <p class="red" role="status">
              This is a downgrade: version {target.version} is older than version {source.version}.
            </p>
          )}
          <p class="soft">
            {target === undefined
              ? 'This process has no newer version. Deploy one, or choose another target.'
              : 'To change the mapping, click an element and then its counterpart, or use the table.'}
          </p>
        </>
      )}
    </div>
  );
  return { source, target, choice };
}

/**
 * Returns the mapping from source elements to target elements for a pair of process versions. It is the proposed mapping,
 * overridden by the user's choices.
 */
function useMapping(pair: string | undefined, sourceKey = '', targetKey = '') {
  const load = async () => {
    const [source, target] = await Promise.all([modelOf(sourceKey), modelOf(targetKey)]);
    return { source, target };
  };
  const models = useQuery(pair, load, never).value;
  const proposals =
    useMemo(() => models && proposeMapping(models.source, models.target), [models]) ?? NO_PROPOSALS;
  const [chosen, setChosen] = useState({ pair, choices: NO_CHOICES });
  const choices = chosen.pair === pair ? chosen.choices : NO_CHOICES;
  const mapping: Mapping = new Map(
    (models === undefined ? [] : mappableIn(models.source)).map(({ id }) => [
      id,
      choices.get(id) ?? proposals.get(id)?.targetId ?? '',
    ]),
  );
  const onMap = (id: string, targetId: string) =>
    setChosen({ pair, choices: new Map(choices).set(id, targetId) });
  return { models, proposals, mapping, onMap };
}

function selectionWords(
  source: ProcessDefinition,
  processInstanceKey: string | undefined,
  selection: Selection | undefined,
  tenantId: string | undefined,
): string {
  const terms =
    processInstanceKey === undefined
      ? [
          { name: 'process', value: source.processDefinitionId },
          { name: 'version', value: String(source.version) },
          ...(selection === undefined
            ? tenantTerms(tenantId)
            : selection.terms.filter(({ name }) => name !== 'process' && name !== 'version')),
        ]
      : [{ name: 'key', value: processInstanceKey }];
  return wordsOf(terms).map(shellWord).join(' ');
}

function optionsOf(
  source: ProcessDefinition,
  target: ProcessDefinition,
  instructions: readonly (readonly [string, string])[],
  remedies: readonly Choice[],
  acceptedIds: readonly string[],
): string {
  const process =
    target.processDefinitionId === source.processDefinitionId ? '' : `${target.processDefinitionId}:`;
  const options = [
    ...['--to', `${process}${target.version}`],
    ...instructions.flatMap(([sourceId, targetId]) => ['--map', `${sourceId}=${targetId}`]),
    ...remedies.flatMap(({ remedy, elementId }) => [REMEDY_OPTIONS[remedy].flag, elementId]),
    ...acceptedIds.flatMap((id) => ['--accept', id]),
  ];
  return options.map(shellWord).join(' ');
}
