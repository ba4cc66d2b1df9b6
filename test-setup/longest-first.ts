// Without the times of an earlier run, Vitest starts large files first. Some of the longest tests are in small files, and would
// run alone at the end while a core is idle.
import { BaseSequencer, type TestSpecification } from 'vitest/node';

const LONG_FILES = [
  /\/install\//,
  /\/journey\./,
  /\/docs\/examples\./,
  /\/search-servers\./,
  /\/node-versions\./,
  /\/camunda-process-test\./,
  /\/durability\./,
  /\/random-processes\./,
  /\/whole-cluster\./,
];

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const isLong = ({ moduleId }: TestSpecification) => LONG_FILES.some((pattern) => pattern.test(moduleId));
    // Vitest runs one project after the other, so their order stays.
    return [...new Set(sorted.map(({ project }) => project))].flatMap((project) => {
      const own = sorted.filter((file) => file.project === project);
      return [...own.filter(isLong), ...own.filter((file) => !isLong(file))];
    });
  }
}
