// A short notation for the elements and flows of a scope.

const GATEWAYS = { and: 'parallel', xor: 'exclusive', or: 'inclusive' };

/** From paths such as `start and1 a and2, and1 b and2`. Elements that are not declared are gateways, ends or service tasks. */
export function scope(paths: string, ...declared: string[]): string {
  const rows = paths.split(', ').map((path) => path.split(' '));
  const typeOf = (id: string) => {
    const kind = id.replace(/\d/, '');
    if (kind in GATEWAYS) return `${GATEWAYS[kind]}Gateway`;
    return ['start', 'end'].includes(kind) ? `${kind}Event` : 'serviceTask type=work';
  };
  const ids = [...new Set(rows.flat())].filter((id) => !declared.some((line) => line.startsWith(`${id}:`)));
  const flows = rows.flatMap((row) =>
    row.slice(1).map((to, index) => {
      const from = row[index];
      return `${from}_${to}: ${from} -> ${to}${/^x?or1$/.test(from) ? ` if "=${to} != false"` : ''}`;
    }),
  );
  return [...ids.map((id) => `${id}: ${typeOf(id)}`), ...declared, ...flows].join('\n');
}
