import { describe, expect, it } from "vitest"
import { requestInfo } from "../../../core/api/path.ts"
import { startupWithFile } from "../../../dev/testing/startup.ts"
import { appliesTo, loadPolicy, type AuditRule } from "./policy.ts"

const load = (rules: string): readonly AuditRule[] =>
  loadPolicy(startupWithFile(`{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [${rules}]}`), "/policy.yaml")

const log = "/api/v1/namespaces/shop/pods/web/log"

describe("an audit policy", () => {
  it.each([
    ["resources: [{resources: [pods]}]", log, false],
    ["resources: [{resources: [pods/*]}]", log, true],
    ["resources: [{resources: ['*/log'], resourceNames: [web]}]", log, true],
    ["resources: [{resources: [deployments]}]", "/apis/apps/v1/deployments", false],
    ["resources: [{group: apps}]", "/apis/apps/v1/deployments", true],
    ["namespaces: ['']", "/api/v1/nodes", true],
    ["namespaces: ['']", "/version", false],
    ["nonResourceURLs: ['/api*']", "/apis", true],
    ["nonResourceURLs: ['*']", log, false],
    ["userGroups: [staff], verbs: [get]", log, true],
    ["users: [joe]", log, false],
  ])("with %s, for GET %s: %s", (fields, path, expected) => {
    const user = { name: "jane", groups: ["staff"] }
    const rules = load(`{level: Metadata, ${fields}}`)
    expect(rules.map((rule) => appliesTo(rule, user, requestInfo("GET", path)))).toEqual([expected])
  })

  it.each([
    ["", "loading audit policy file: loaded illegal policy with 0 rules: from file /policy.yaml"],
    ["{level: metadata}", 'rules[0].level: Unsupported value: "metadata"'],
    ["{verbs: [get]}", "rules[0].level: Required value"],
    ["{level: None, resources: [secrets]}", "cannot unmarshal string into Go struct field Policy.rules.resources"],
    ["{level: None, resources: [{group: apps/v1}]}", "rules[0].resources.group: Invalid value"],
    ["{level: None, omitStages: [Received]}", "allowed stages are"],
  ])("is refused with the rules %s", (rules, error) => {
    expect(() => load(rules)).toThrow(error)
  })
})
