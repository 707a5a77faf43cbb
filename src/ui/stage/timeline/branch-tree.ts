import type { BranchView } from "../../../worker/protocol/time.ts"

/** A branch of the simulation's history, and its depth in the tree of branches. */
export interface BranchRow {
  readonly branch: BranchView
  readonly depth: number
  /** The index of its parent's row; undefined if it has no parent or the parent was deleted. */
  readonly parent: number | undefined
}

/** Orders the branches as a tree, with siblings sorted by fork time. */
export function branchRows(branches: readonly BranchView[]): readonly BranchRow[] {
  const ids = new Set(branches.map(({ id }) => id))
  const rows: BranchRow[] = []
  const add = (branch: BranchView, depth: number, parent: number | undefined): void => {
    const row = rows.push({ branch, depth, parent }) - 1
    const children = branches
      .filter((each) => each.parent === branch.id)
      .sort((a, b) => a.forkedAt - b.forkedAt || a.id - b.id)
    for (const child of children) add(child, depth + 1, row)
  }
  for (const branch of branches) if (branch.parent === undefined || !ids.has(branch.parent)) add(branch, 0, undefined)
  return rows
}
