import { spawnSync } from "node:child_process"

/** The paths that a Git command lists under lessons/. Empty outside a repository. */
const pathsFrom = (...args: readonly string[]): readonly string[] =>
  spawnSync("git", [...args, "--", "lessons"], { encoding: "utf8" }).stdout?.match(/lessons\/.*/g) ?? []

const uncommitted = pathsFrom("status", "--porcelain", "--untracked-files=all")
const committed = pathsFrom("log", "--max-count=100", "--name-only", "--format=")

/**
 * Every item with uncommitted changes, and then those that were committed last, up to `count` in all. `prefixOf` gives
 * the start of the paths of an item's files, relative to lessons/.
 */
export function lastEdited<Item>(
  items: readonly Item[],
  count: number,
  prefixOf: (item: Item) => string,
): readonly Item[] {
  const itemsIn = (paths: readonly string[]): readonly Item[] =>
    paths.flatMap((path) => items.filter((item) => path.startsWith(`lessons/${prefixOf(item)}`)))
  const changed = new Set(itemsIn(uncommitted))
  return [...new Set([...changed, ...itemsIn(committed), ...items])].slice(0, Math.max(count, changed.size))
}
