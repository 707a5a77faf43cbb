import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import type { CommitChange, Excerpt, ObjectChange } from "./contract.ts"
import { foldIntoCommits } from "./deployed.ts"

const adding = (heading: string, ...texts: string[]): Excerpt[] => [
  { heading, lines: texts.map((text) => ({ sign: "+", text })) },
]
const commit: CommitChange = {
  type: "commit",
  repository: "shop",
  id: "1234567",
  subject: "Scale",
  author: "Ada",
  at: seconds(1),
  excerpts: adding("web.yaml", "  replicas: 3"),
}
const object: ObjectChange = {
  type: "object",
  key: "deployments/shop/web",
  kind: "Deployment",
  name: "shop/web",
  verb: "changed",
  writer: { manager: "argocd-controller" },
  excerpts: adding("spec.replicas", "3"),
}

test.each<[string, Partial<CommitChange>, Partial<ObjectChange>, boolean]>([
  ["the committed field", {}, {}, true],
  [
    "the committed object",
    { excerpts: adding("all.yaml", "kind: Deployment", "  name: web") },
    { verb: "created" },
    true,
  ],
  ["the field of an unread commit", { excerpts: undefined }, {}, false],
  ["a change by hand", {}, { writer: { manager: "kubectl" } }, false],
  ["another object", {}, { name: "shop/api" }, false],
  ["another field", {}, { excerpts: adding("spec.minReadySeconds", "3") }, false],
])("folding %s", (_, ofCommit, ofObject, isFolded) => {
  const changes = [
    { ...commit, ...ofCommit },
    { ...object, ...ofObject },
  ]
  expect(foldIntoCommits(changes)).toEqual(isFolded ? [{ ...changes[0], appliedTo: ["Deployment shop/web"] }] : changes)
})

test.each([
  ["web.yaml", true],
  ["staging/web.yaml", false],
  ["web-admin.yaml", false],
])("a later commit of the same line to %s is named as the source: %s", (path, isNamed) => {
  const later = { ...commit, id: "89abcde", excerpts: adding(path, "  replicas: 3") }
  expect(foldIntoCommits([commit, later, object])).toEqual(
    isNamed ? [commit, { ...later, appliedTo: ["Deployment shop/web"] }] : [commit, later, object],
  )
})
