import { isDeepStrictEqual } from "node:util"
import { describeRows, type Row } from "../../../dev/testing/tables.ts"
import { allGrantsOf, findGrant, grantsOf, type Binding, type Identity, type Policy, type Role } from "./policy.ts"
import { compact, ruleAllows, simpleTarget, type Action, type PolicyRule } from "./rules.ts"

type Fields = Readonly<Record<string, string>>

const list = <T>(row: Row, field: string): readonly T[] => row[field] ?? []

const policyOf = (row: Row): Policy => ({
  roles: [...list<Role>(row, "clusterRoles"), ...list<Role>(row, "roles")],
  bindings: [...list<Binding>(row, "clusterRoleBindings"), ...list<Binding>(row, "roleBindings")].map((binding) => ({
    ...binding,
    metadata: { ...binding.metadata },
  })),
})

/** Upstream's tests describe a request with one of two Go types, whose fields differ in case. */
function actionOf(request: Row): Action {
  const fields: Fields = Object.fromEntries(Object.entries(request).map(([name, value]) => [name.toLowerCase(), value]))
  const {
    verb = "",
    resource = "",
    subresource = "",
    namespace = "",
    apigroup: apiGroup = "",
    name = "",
    path = "",
  } = fields
  const isResourceRequest = request["ResourceRequest"] ?? true
  return { verb, resource, subresource, namespace, apiGroup, name, path, isResourceRequest }
}

function userOf(request: Row): Identity {
  const { Name = request["user"] ?? "", Groups }: { Name?: string; Groups?: readonly string[] } = request["User"] ?? {}
  return { name: Name, groups: Groups ?? String(request["groups"] ?? "").split(",") }
}

const sorted = (rules: readonly PolicyRule[]): readonly string[] => rules.map((rule) => JSON.stringify(rule)).toSorted()

describeRows(
  "rbac",
  {
    TestAuthorizer(row) {
      const allows = (fields: Row): boolean => findGrant(policyOf(row), userOf(fields), actionOf(fields)) !== undefined
      return list<Row>(row, "shouldPass").every(allows) && !list<Row>(row, "shouldFail").some(allows)
    },
    TestRuleMatches: (row) =>
      list<{ expected: boolean; request: Row }>(row, "requestsToExpected").every(
        ({ expected, request }) => ruleAllows(row["rule"] ?? { verbs: [] }, actionOf(request)) === expected,
      ),
    TestCompactRules: (row) => isDeepStrictEqual(sorted(compact(list(row, "Rules"))), sorted(list(row, "Expected"))),
    TestIsSimpleResourceRule: (row) => (simpleTarget(row["Rule"] ?? { verbs: [] }) !== undefined) === row["Simple"],
    TestAppliesTo(row) {
      const { Name: name = "", Groups: groups = [] } = row["user"] ?? ({} as Row)
      const namespace = row["namespace"] ?? ""
      const binding = {
        metadata: { name: "b", namespace },
        roleRef: { kind: "Role", name: "r" },
        subjects: list(row, "subjects"),
      }
      const policy = { roles: [], bindings: [binding as Binding] }
      const [grant] = grantsOf(policy, { name, groups }, namespace)
      return row["appliesTo"]
        ? grant?.subject === binding.subjects[row["index"] ?? 0]
        : allGrantsOf(policy, { name, groups }).length === 0
    },
  },
  // No API lists the subjects that have a permission.
  ["TestSubjectLocator"],
)
