import { expect, test } from "vitest"
import type { ApiObject, Status } from "../../../core/api/meta.ts"
import { builtinRegistry } from "../../../core/api/kinds/index.ts"
import { casesOf, describeTable, type Row } from "../../../dev/testing/tables.ts"
import { resourcesOf } from "../resources.ts"
import { admit, type Attributes } from "./plugin.ts"
import { podSecurity } from "./pod-security.ts"

const levels = (levelsByMode: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(Object.entries(levelsByMode).map(([mode, level]) => [`pod-security.kubernetes.io/${mode}`, level]))
const everyMode = (level: string) => levels({ enforce: level, warn: level, audit: level })

/** The fixture of upstream's test. */
const labelsByNamespace: Readonly<Record<string, Record<string, string>>> = {
  "exempt-ns": everyMode("restricted"),
  "privileged-ns": everyMode("privileged"),
  "baseline-ns": everyMode("baseline"),
  "baseline-warn-ns": levels({ warn: "baseline" }),
  "baseline-audit-ns": levels({ audit: "baseline" }),
  "restricted-ns": everyMode("restricted"),
  "invalid-ns": levels({ enforce: "not-a-valid-level" }),
}
const configuration = {
  defaults: {},
  namespaces: ["exempt-ns"],
  usernames: ["exempt-user"],
  runtimeClasses: ["exempt-runtimeclass"],
}

const resources = resourcesOf(builtinRegistry)

function review(
  resource: string,
  fields: Partial<Attributes>,
): { status: Status | undefined; warnings: string; audited: string } {
  const attributes = {
    operation: "CREATE",
    subresource: "",
    resource: resources.byId(resource),
    podSecurity: configuration,
    warnings: [],
    reinvocation: {},
    ...fields,
  } as Attributes
  const flow = admit([podSecurity], "validate", attributes)
  let audited = ""
  let turn = flow.next()
  while (!turn.done) {
    const ask = turn.value
    if (ask.type === "step" && ask.step.outcome === "audited") audited = ask.step.detail
    turn = flow.next(ask.type === "cached" ? { metadata: { labels: labelsByNamespace[attributes.namespace] } } : null)
  }
  return { status: turn.value, warnings: attributes.warnings.join(), audited }
}

const levelIn = (text: string): string => /PodSecurity "(\w+):/.exec(text)?.[1] ?? ""

describeTable("pod-security", (cases) => {
  // An object that cannot be decoded never reaches an admission plugin here.
  const rows = casesOf(cases, "TestValidatePodAndController")
    .map(({ value }) => value as Row)
    .filter((row) => !/decode|invalid (old )?object/.test(row["desc"] ?? ""))
  test.each(rows)("$desc", (row) => {
    const object: ApiObject = row["obj"] ?? ({} as ApiObject)
    const { status, warnings, audited } = review(object.kind === "Deployment" ? "apps/v1/deployments" : "/v1/pods", {
      operation: row["operation"] || "CREATE",
      subresource: row["subresource"] ?? "",
      namespace: row["namespace"] ?? "",
      user: { name: row["username"] ?? "", groups: [] },
      object,
      old: row["oldObj"],
    })
    expect([status?.reason ?? "", levelIn(warnings), levelIn(audited)]).toEqual(
      ["expectReason", "expectWarning", "expectAudit"].map((field) => row[field] ?? ""),
    )
  })

  test.each(casesOf(cases, "TestExemptNamespaceWarning").map(({ value }) => value as Row))("$name", (row) => {
    const object = { metadata: { name: "exempt-ns", labels: row["labels"] } } as unknown as ApiObject
    const { warnings } = review("/v1/namespaces", { object })
    expect(warnings !== "").toBe(row["expectWarning"])
    expect(warnings).toContain(row["expectWarningContains"])
  })
})
