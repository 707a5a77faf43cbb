import { expect, test, vi } from "vitest"
import { MemoryStore } from "../../../../../core/git/objects.ts"
import type { Commit } from "../../../../../core/git/types.ts"
import { CommitIndex, type MadeCommit } from "./made-commit.ts"

const estimate = { seconds: 1, expectedSeconds: 1, waitedSeconds: 0, lastInput: 0, source: "clock" } as const
const objects = new MemoryStore()

function commit(index: CommitIndex, text: string, earlier: readonly MadeCommit[]): MadeCommit {
  const id = objects.add({ type: "blob", text })
  const tree = objects.add({ type: "tree", entries: [{ name: "f", mode: "100644", id }] })
  const madeAt = (seconds: number): Commit => {
    const author = { name: "a", email: "a", seconds, zone: "+0000" }
    return { type: "commit", tree, parents: [], author, committer: author, message: "a" }
  }
  return index.add({ key: "a", madeAt, objects }, estimate, earlier)
}

test("a commit needs those of its own branch that its files quote", () => {
  const index = new CommitIndex()
  const first = commit(index, "a", [])
  const text = `image: web:${first.id.slice(0, 8)}`
  expect(commit(index, text, []).needs).toEqual([])
  expect(commit(index, text, [first]).needs).toEqual([first])
})

test("an unchanged file is not read again", () => {
  const index = new CommitIndex()
  const first = commit(index, "1000000", [])
  const get = vi.spyOn(objects, "get")
  index.add({ key: "b", madeAt: first.madeAt, objects }, estimate, [first])
  expect(get).not.toHaveBeenCalledWith(first.files.get("f")?.id)
})
