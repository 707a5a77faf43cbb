import { expect, test } from "vitest"
import { roleOfText } from "./text-role.ts"

test.each([
  ["/web/templates/service.yaml", "kind: Service\nmetadata:\n  name: a-{{ .Release.Name }}", "template"],
  [undefined, "kind: Service\nmetadata:\n  name: {{ .Release.Name }}", "template"],
  ["/web/values.yaml", "replicas: 2", "data"],
  ["/production.yaml", "replicas: 2", "data"],
  ["/web/Chart.yaml", "apiVersion: v2\nname: web", "data"],
  ["/kustomization.yaml", "kind: Kustomization", "data"],
  ["/values.yaml", "apiVersion: v1\nkind: ConfigMap", "manifest"],
  ["/alerts.yaml", "kind: ConfigMap\ndata:\n  a: |\n    text: {{ $labels.job }}", "manifest"],
  [undefined, "replicas: 2", "manifest"],
  ["/run.sh", "kind: a", "other"],
] as const)("%s with %j is %s", (name, text, role) => expect(roleOfText(name, text)).toBe(role))

test("a Dockerfile in the scratch tab is not a manifest", () => {
  expect(roleOfText(undefined, "# The server\n\nFROM node:22\n")).toBe("other")
  expect(roleOfText(undefined, "kind: ConfigMap\ndata:\n  Dockerfile: |\n    FROM node:22\n")).toBe("manifest")
})
