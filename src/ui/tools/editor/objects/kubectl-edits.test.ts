import { expect, test } from "vitest"
import { discardedEdit, fieldToOpen, openEditsAt, rememberEdit } from "./kubectl-edits.ts"

const manifest = (replicas: number, namespace = "shop"): string =>
  `kind: Deployment\nmetadata:\n  name: web\n  namespace: ${namespace}\nspec:\n  replicas: ${replicas}\n`

test("only the open task's object opens at its field, and not when there are errors to read", () => {
  const close = openEditsAt(manifest(1), ["spec"])
  expect(fieldToOpen(manifest(2))).toEqual(["spec"])
  expect(fieldToOpen(manifest(2, "other"))).toBeUndefined()
  expect(fieldToOpen(`# deployments.apps "web" was not valid:\n${manifest(2)}`)).toBeUndefined()
  close()
  expect(fieldToOpen(manifest(2))).toBeUndefined()
})

test("the edits of one branch are offered together on another", () => {
  rememberEdit(manifest(1), manifest(2), 0)
  rememberEdit(manifest(2), manifest(3), 0)
  expect(discardedEdit(manifest(3), 0)).toBeUndefined()
  expect(discardedEdit(manifest(1, "other"), 1)).toBeUndefined()
  expect(discardedEdit(manifest(1), 1)).toMatchObject({ earlier: [manifest(1), manifest(2)], text: manifest(3) })
})
