import { expect, test } from "vitest"
import { openCatalogue } from "../../../messages/catalogue.ts"
import { inspectDraft } from "../../../worker/session/inspect-draft.ts"
import type { Edit } from "./yaml-edit.ts"

openCatalogue()
const { emptyDraft } = await import("./draft-store.ts")
const { firstManifestError } = await import("./manifest-error.ts")
const { specOf, withSpecEdits } = await import("./spec.ts")

const inSetup: Edit = [["manifests"], ["app.yaml"]]
const inStep: Edit = [["timeline"], [{ name: "start", at: "0s", do: { apply: "app.yaml" } }]]
const valid = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n"

function errorOf(manifest: string, use: Edit): string | undefined {
  const draft = withSpecEdits({ ...emptyDraft, manifests: { "app.yaml": manifest } }, [use])
  return firstManifestError({ draft, spec: specOf(draft), problems: inspectDraft(draft).problems })
}

test.each<[string, string, Edit]>([
  ["invalid YAML", `${valid}data: a: b\n`, inSetup],
  ["invalid YAML that a step applies", `${valid}data: a: b\n`, inStep],
  ["an unknown field", `${valid}date: {}\n`, inSetup],
])("%s is reported with its file and line", (_, manifest, use) => {
  expect(errorOf(manifest, use)).toMatch(/^app\.yaml has an error in line 5: ./)
})

test("a valid or empty manifest has no error", () => {
  expect([errorOf(valid, inSetup), errorOf("", inSetup)]).toEqual([undefined, undefined])
})
