import { EndlessCommand, orEndless } from "../world/cluster/work-limit.ts"

/** Runs a check and returns its exit code. A command that does not end fails it at once, without the other seeds. */
export function failingIfEndless(check: () => number): number {
  const result = orEndless(check)
  if (!(result instanceof EndlessCommand)) return result
  console.log(`  ✗ ${result.message}`)
  return 1
}
