import { expect, test } from "vitest"
import type { Change } from "../protocol/changes.ts"
import { knownChanges } from "./looked-at.ts"

const excerpts = [{ heading: "", lines: [{ sign: "+", text: "  replicas: 9" }] }]
const commit = { type: "commit", id: "5f78c1d", excerpts } as unknown as Change
const file = { type: "file", path: "/etc/a.yaml", excerpts } as unknown as Change

const shownAfter = (printed: string) =>
  knownChanges({ changes: [commit, file], statuses: [] }, "Commands", { objects: new Map(), printed })
    .changes.filter((change) => change.excerpts)
    .map(({ type }) => type)

test("a commit or a file is compared only once a command has printed its change", () => {
  expect(shownAfter("fatal: ambiguous argument '5f78c1d'\ncat: /etc/a.yaml: No such file")).toEqual([])
  expect(shownAfter("spec:\n    replicas: 9\n")).toEqual(["file"])
  expect(shownAfter("commit 5f78c1d0aa\n+  replicas: 9\n")).toContain("commit")
})
