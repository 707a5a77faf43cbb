import { isDeepStrictEqual } from "node:util"
import { expect, test } from "vitest"
import { applyConfigurationExpression, applyPatchExpression } from "../../../../core/api/cel/mutation.ts"
import { deployment } from "../../../../core/api/kinds/apps/deployment.ts"
import type { ApiObject } from "../../../../core/api/meta.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import { fromJson } from "../../../../core/cel/json.ts"
import { casesOf, describeRows, describeTable, type Row } from "../../../../dev/testing/tables.ts"
import { mergeTypeOf } from "../../field-manager/scope.ts"
import { modifiedLabels } from "../node-restriction.ts"
import { matchSelectors, ruleMatches, type Rule } from "./match.ts"

const everything: Rule = { operations: ["*"], apiGroups: ["*"], apiVersions: ["*"], resources: ["*/*"] }

/** Each upstream test covers one field of a rule, so the others match everything. */
function judgeRule(row: Row): boolean {
  const matches = ({ operation, resource, subresource, name, namespace }: Row): boolean => {
    const { Group: group, Version: version, Resource } = resource ?? ({} as Row)
    const target = { operation, group, version, resource: Resource, subresource, name, namespaced: namespace !== "" }
    const rule: Rule = row["rule"] ?? {}
    return ruleMatches({ ...everything, ...(rule.scope ? { scope: rule.scope } : rule) }, target as never)
  }
  const requests = (field: string): readonly Row[] => row[field] ?? []
  return requests("match").every(matches) && !requests("noMatch").some(matches)
}

describeRows(
  "admission-webhook-rules",
  {
    TestGroup: judgeRule,
    TestVersion: judgeRule,
    TestResource: judgeRule,
    TestScope: judgeRule,
    TestObjectSelector({ attrs, objectSelector = {}, expectCall }) {
      const { object, oldObject }: Partial<Record<string, ApiObject>> = attrs ?? {}
      const judged = { metadata: { name: "" }, ...(object ?? oldObject) } as ApiObject
      return matchSelectors({ objectSelector }, { object: judged, old: oldObject }, undefined) === expectCall
    },
  },
  [],
)

const judgePatch =
  (apply: typeof applyConfigurationExpression) =>
  (row: Row): boolean => {
    // The table leaves out empty metadata.
    const complete = (field: string): JsonObject => ({ metadata: {}, ...(row[field] as JsonObject | undefined) })
    const object = complete("object")
    const result = apply(
      row["expression"] ?? "",
      (name) => fromJson(row[name] ?? null, "dyn"),
      object,
      mergeTypeOf(deployment as never),
    )
    const expectedError: string = row["expectedErr"] ?? ""
    if (!result.ok) return expectedError !== "" && result.error.includes(expectedError)
    return isDeepStrictEqual(JSON.parse(JSON.stringify(result.value)), complete("expectedResult"))
  }

describeRows(
  "mutating-admission-policy-patches",
  { TestJSONPatch: judgePatch(applyPatchExpression), TestApplyConfiguration: judgePatch(applyConfigurationExpression) },
  [],
)

describeTable("admission-plugins", (cases) => {
  test.each(casesOf(cases, "Test_getModifiedLabels"))("NodeRestriction: $case", ({ value }) => {
    expect(modifiedLabels(value?.["a"], value?.["b"])).toEqual(value?.["want"])
  })
})
