/** One cycle in a graph of modules and their imports, with its first module repeated at the end. */
export function findCycle(imports: ReadonlyMap<string, readonly string[]>): readonly string[] | undefined {
  const acyclic = new Set<string>()
  function search(modules: Iterable<string>, importers: readonly string[]): readonly string[] | undefined {
    for (const module of modules) {
      if (acyclic.has(module)) continue
      if (importers.includes(module)) return [...importers.slice(importers.indexOf(module)), module]
      const cycle = search(imports.get(module) ?? [], [...importers, module])
      if (cycle) return cycle
      acyclic.add(module)
    }
    return undefined
  }
  return search(imports.keys(), [])
}
