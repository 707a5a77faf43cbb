// Builds drafts as the scenario builder's buttons do, on the example with three web servers.
import { readFileSync } from "node:fs"
import type { JsonObject } from "../../src/core/base/json.ts"
import type { DraftFiles } from "../../src/worker/protocol/builder.ts"
import { goalAddition, stepAddition } from "../../src/ui/instructor/builder/additions.ts"
import { emptyDraft } from "../../src/ui/instructor/builder/draft-store.ts"
import type { GoalKind } from "../../src/ui/instructor/builder/goal-kinds.ts"
import { inventoryOf } from "../../src/ui/instructor/builder/inventory.ts"
import { objectOf, under } from "../../src/ui/instructor/builder/spec.ts"
import { editYaml, readYaml, type Edit } from "../../src/ui/instructor/builder/yaml-edit.ts"

const web = readFileSync(new URL("../../lessons/examples/web.yaml", import.meta.url), "utf8")
const inventory = inventoryOf([web])
export const specOf = ({ scenario }: DraftFiles): JsonObject => objectOf(readYaml(scenario)?.["spec"])
export const edited = (draft: DraftFiles, edits: readonly Edit[]): DraftFiles => ({
  ...draft,
  scenario: editYaml(draft.scenario, under(["spec"], edits)),
})
export const start = edited({ ...emptyDraft, manifests: { "web.yaml": web } }, [[["manifests"], ["web.yaml"]]])
export const withGoal = (draft: DraftFiles, kind: GoalKind): DraftFiles =>
  edited(draft, goalAddition(kind, specOf(draft), inventory, 3))
export const withStep = (draft: DraftFiles, action: JsonObject): DraftFiles =>
  edited(draft, [stepAddition(specOf(draft), "failure", "5s", action)])
