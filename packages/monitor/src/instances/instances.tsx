/** The screen that lists the instances of all processes. */
import { anyChange } from '../server/use-query.js';
import { useJobTypes } from '../server/use-job-types.js';
import { useProblems } from '../server/use-problems.js';
import { filterTextOf } from './filter.js';
import { InstanceTable } from './instance-table.js';

export function Instances({ query }: { query: URLSearchParams }) {
  return (
    <main class="process all">
      <div class="title-bar">
        <h1>Instances</h1>
        <p class="counts">in all processes</p>
      </div>
      <InstanceTable
        text={filterTextOf(query)}
        within={{}}
        withinTerms={[]}
        where="All processes"
        showsProcess
        jobTypes={useJobTypes(anyChange)}
        problems={useProblems().value?.items}
        concerns={anyChange}
      />
    </main>
  );
}
