/**
 * Lists the instances that have recently activated the most elements. Ordinary instances stay below the threshold, so the section
 * is usually hidden.
 */
import type { BusyInstance, Items } from '@grevy/api';
import { DEFAULT_TENANT, toInstance } from '../address.js';
import { numberText } from '../format/numbers.js';
import { ListTable } from '../parts/list-table.js';
import { get } from '../server/request.js';
import { useQuery } from '../server/use-query.js';

const MIN_SHOWN_ELEMENTS = 500;

export function BusiestInstances() {
  const { value } = useQuery('busiest', (signal) =>
    get<Items<BusyInstance>>('/grevy/busiest-instances', signal),
  );
  const busiest =
    value?.items.filter(({ activatedElements }) => activatedElements >= MIN_SHOWN_ELEMENTS) ?? [];
  if (busiest.length === 0) return null;
  return (
    <>
      <h2>Busiest instances</h2>
      <ListTable headings={['Instance', ['Elements, last 5 min', 'r']]}>
        {busiest.map(({ processInstanceKey: key, processDefinitionId, tenantId, activatedElements }) => (
          <tr key={key} data-row tabIndex={-1} data-open={toInstance(key)}>
            <td>
              <a href={toInstance(key)}>
                {processDefinitionId} <span class="soft num">{key}</span>
              </a>
              {tenantId !== DEFAULT_TENANT && <span class="soft"> · {tenantId}</span>}
            </td>
            <td class="r num">at least {numberText(activatedElements)}</td>
          </tr>
        ))}
      </ListTable>
    </>
  );
}
